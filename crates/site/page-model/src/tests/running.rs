//! A running playground: its opening, its beats and your gestures.

use lesson::{Link, Pace};
use raft_world::raft::RaftWorld;

use super::playground::{enter, finish, log, playground};
use super::visits::staged;
use super::*;

pub(super) const PACE: Pace = Pace {
    ms: 500,
    verb: "run",
    amount: 1,
    unit: "",
};

fn arrived() -> Session {
    let mut state = staged(playground::<RaftWorld>(), "", Some(PACE));
    let opening = "start 3 leader=1\nwrite a 1 A".to_owned();
    state.start(PlaygroundEvent::Arrive(opening, Clock::Running(0)));
    finish(&mut state);
    state
}

/// Sends events through a page's model, which has the clock.
fn on_page(state: &mut Session, events: impl IntoIterator<Item = PageEvent>) {
    let mut page = Model::new(state.clone(), None);
    events
        .into_iter()
        .for_each(|event| drop(page.update(event)));
    *state = page.own().clone();
}

fn pass(state: &mut Session, beats: usize) {
    on_page(state, vec![ClockEvent::Pass(1.0).into(); beats]);
}

fn gesture(state: &mut Session, script: &str) {
    on_page(state, [FigureEvent::Touch(script.into()).into()]);
    finish(state);
}

/// The number of beats in the log.
fn beats(state: &Session) -> u64 {
    log(state).iter().filter_map(|line| PACE.beats(line)).sum()
}

#[test]
fn watching_is_no_work_and_ends_after_five_minutes() {
    let mut state = arrived();
    pass(&mut state, 599);
    assert!(state.page_state.playback.clock.is_running());
    pass(&mut state, 1);
    assert!(!state.page_state.playback.clock.is_running());
    assert!(state.holds_saving() && !state.has_unsaved_text());
    assert_eq!(beats(&state), 600);
    assert!(log(&state).len() < 70, "beats merge: {:?}", log(&state));
}

#[test]
fn a_typed_command_acts_on_the_opening_and_a_link_replaces_it() {
    let mut state = arrived();
    enter(&mut state, "crash 1");
    assert_eq!(log(&state), ["start 3 leader=1", "write a 1 A", "crash 1"]);
    assert!(!state.holds_saving());

    let mut state = arrived();
    pass(&mut state, 3);
    let link = Link::decode("#v1.raft.42.start+5.1", &["raft"]).unwrap();
    state.send(OpenEvent::OpenLink(Rc::new(link)));
    finish(&mut state);
    assert_eq!(log(&state), ["start 5"]);
    assert!(state.page_state.notices.question.is_none());
}

#[test]
fn merged_beats_give_the_run_that_you_watched_and_its_link_replays_it() {
    let (mut merged, mut single) = (arrived(), arrived());
    for (script, wait) in [("crash 1", 45), ("restart 1", 7), ("write a 2 B", 20)] {
        gesture(&mut merged, script);
        pass(&mut merged, wait);
        enter(&mut single, &format!("{script}{}", "\nrun 1".repeat(wait)));
    }
    assert!(log(&merged).len() < log(&single).len() / 2);
    let mut replayed = playground::<RaftWorld>();
    let link = merged.link();
    replayed.send(OpenEvent::OpenLink(Rc::new(link)));
    finish(&mut replayed);
    let statuses = [merged, single, replayed].map(|mut state| {
        enter(&mut state, "status\nrun 30");
        let log = state.player.branch().log();
        [2, 1].map(|back| log[state.player.len() - back].printed())
    });
    assert_eq!((&statuses[0], &statuses[2]), (&statuses[1], &statuses[1]));
}
