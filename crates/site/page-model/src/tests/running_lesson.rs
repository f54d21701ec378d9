//! A lesson whose opening has `clock=runs`: its beats, and what you do between them.

use raft_world::raft::RaftWorld;

use super::running::PACE;
use super::visits::{Storage, Visit, staged};
use super::*;

const RUNNING: &str = "\
---
id: running
world: raft
seed: 7
minutes: 4
needs: []
sources: []
summary: It runs.
---
# Running

A lesson for tests.

```raft #opening clock=runs
start 3 leader=1
```

```raft #later
write a 1 A
```
";

const START: &str = "start 3 leader=1";

fn open(storage: &Storage) -> Visit<'_> {
    let lesson = Lesson::parse(RUNNING, "running/en.md").expect("the fixture is a lesson");
    let page = session_of::<RaftWorld>(lesson);
    Visit::open(&staged(page, RUNNING, Some(PACE)), storage, 1)
}

fn started(storage: &Storage) -> Visit<'_> {
    let mut visit = open(storage);
    visit.send(ClockEvent::Set(Clock::Running(0)));
    visit
}

fn wait(visit: &mut Visit, beats: usize) {
    for _ in 0..beats {
        visit.send(ClockEvent::Pass(1.0));
    }
}

#[test]
fn beats_go_into_the_figure_and_are_no_work() {
    let storage = Storage::new();
    let mut visit = started(&storage);
    wait(&mut visit, 2);
    assert_eq!(visit.picture(), [START, "run 1", "run 1"]);
    assert!(!visit.sheet.has_changes());
    visit.scroll_to("later", false);
    wait(&mut visit, 1);
    assert_eq!(visit.picture(), [START, "write a 1 A"]);
}

#[test]
fn a_pause_lasts_through_an_action_and_rewinding_holds_the_clock() {
    let storage = Storage::new();
    let mut visit = started(&storage);
    visit.send(ClockEvent::Set(Clock::Paused));
    visit.send(FigureEvent::Touch("crash 1".into()));
    wait(&mut visit, 1);
    assert_eq!(visit.picture(), [START, "crash 1"]);

    visit.send(ClockEvent::Set(Clock::Running(0)));
    wait(&mut visit, 2);
    visit.send(Move::Back);
    wait(&mut visit, 3);
    assert_eq!(visit.picture(), [START, "crash 1", "run 1"]);
    visit.send(Move::Next);
    assert!(visit.page.is_running());
}

#[test]
fn an_unattended_clock_stops_until_the_next_action() {
    let storage = Storage::new();
    let mut visit = started(&storage);
    wait(&mut visit, 599);
    assert!(visit.page.is_running());
    wait(&mut visit, 1);
    assert!(!visit.page.is_running());
    visit.send(FigureEvent::Touch("crash 1".into()));
    assert!(visit.page.is_running());
}

#[test]
fn undo_takes_back_an_action_and_the_time_after_it() {
    let storage = Storage::new();
    let mut visit = started(&storage);
    for action in ["crash 1", "crash 2"] {
        wait(&mut visit, 1);
        visit.send(FigureEvent::Touch(action.into()));
    }
    wait(&mut visit, 3);
    visit.send(RunEvent::Undo);
    assert_eq!(visit.picture(), [START, "run 1", "crash 1", "run 1"]);
    assert!(visit.page.is_running());
}

#[test]
fn a_link_has_every_beat_and_saved_work_those_before_the_last_action() {
    let storage = Storage::new();
    let mut visit = started(&storage);
    wait(&mut visit, 1);
    visit.send(FigureEvent::Touch("crash 1".into()));
    wait(&mut visit, 20);

    let elsewhere = Storage::new();
    let mut recipient = open(&elsewhere);
    recipient.open_link_of(&visit);
    assert_eq!(recipient.picture(), visit.picture());
    assert!(!recipient.page.is_running());

    assert!(visit.save());
    let reloaded = open(&storage);
    assert_eq!(reloaded.picture(), [START, "run 1", "crash 1"]);
    assert!(!reloaded.page.is_running());
}
