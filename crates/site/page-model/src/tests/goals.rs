//! Goals while you play: what they show, and what wins without a button.

use lesson::PlaygroundGoal;
use raft_world::raft::RaftWorld;

use super::playground::playground;
use super::running::PACE;
use super::visits::{Storage, Visit, staged};
use super::*;

const GAMES: &str = "\
---
id: games
world: raft
seed: 1
minutes: 4
needs: []
sources: []
summary: Four games.
---
# Games

A lesson for tests.

```raft #five
start 5
```

```challenge #running clock=runs play=picture
Make n4 the leader.
given: Five nodes.
forbid: campaign
expect: term >= 0
expect: leader = n4
goal: n4 leads / n4 当选
solution:
  crash 2
  run 20
why: It times out next.
```

```challenge #slider drag=\"tick 4 {1..30}\" label=Ticks
Make n4 the leader.
given: Five nodes.
then: deliver all
expect: term >= 0
expect: leader = n4
draft: tick 4 1
solution: tick 4 15
why: It times out first.
```

```challenge #menu drag=\"campaign {1..5}\" label=Node
Elect the fourth node.
given: Five nodes.
then: deliver all
expect: leader = n4
miss: Another node leads.
draft: campaign 1
solution: campaign 4
why: It asks first.
```
";

fn open<'a>(storage: &'a Storage, block: &str) -> Visit<'a> {
    let lesson = Lesson::parse(GAMES, "games/en.md").expect("the fixture is a lesson");
    let page = staged(session_of::<RaftWorld>(lesson), GAMES, Some(PACE));
    let mut visit = Visit::open(&page, storage, 1);
    visit.scroll_to(block, false);
    visit
}

/// Each goal that is not folded, as `label (target): value state`.
fn goals(visit: &Visit) -> Vec<String> {
    let goals = visit.page.goals(false).expect("the stage has goals");
    let line = |GoalEntry { goal, state }: &GoalEntry| match state {
        GoalState::Unknown => format!("{} ({})", goal.label, goal.target),
        _ => format!("{} ({}): {} {state:?}", goal.label, goal.target, goal.value),
    };
    goals.entries[..goals.shown].iter().map(line).collect()
}

fn states(visit: &Visit) -> Vec<GoalState> {
    let goals = visit.page.goals(false).expect("the stage has goals");
    goals.entries.iter().map(|it| it.state).collect()
}

fn drag(visit: &mut Visit, id: &str, text: &str) {
    visit.send(FigureEvent::DragAnswer(id.into(), text.into()));
}

fn wait(visit: &mut Visit, beats: usize) {
    for _ in 0..beats {
        visit.send(ClockEvent::Pass(1.0));
    }
}

#[test]
fn a_drag_shows_the_judged_run_and_wins_only_where_it_rests() {
    use GoalState::{Met, Missed};
    let storage = Storage::new();
    let mut visit = open(&storage, "slider");
    assert_eq!(visit.picture(), ["start 5", "tick 4", "deliver all"]);
    assert_eq!(states(&visit), [Missed, Met], "what fails comes first");
    drag(&mut visit, "slider", "tick 4 15");
    assert_eq!(visit.picture(), ["start 5", "tick 4 15", "deliver all"]);
    assert_eq!(states(&visit), [Met, Met]);
    drag(&mut visit, "slider", "tick 4 2");
    visit.send(FigureEvent::Rested("slider".into()));
    let attempt = &visit.sheet.work.attempts["slider"];
    assert_eq!((attempt.solved, attempt.tries), (false, 0));

    drag(&mut visit, "slider", "tick 4 15");
    visit.send(FigureEvent::Rested("slider".into()));
    assert_eq!(visit.accepted("slider"), "tick 4 15");
    assert_eq!(visit.page.own().player.branches().count(), 1);
    assert!(visit.save());
    let reloaded = open(&storage, "slider");
    assert!(reloaded.sheet.work.attempts["slider"].solved);
    assert_eq!(reloaded.picture(), visit.picture());
}

#[test]
fn after_a_reload_undo_takes_back_each_move_with_the_time_after_it() {
    let storage = Storage::new();
    let mut visit = open(&storage, "running");
    for script in ["crash 1", "crash 3"] {
        visit.send(FigureEvent::Touch(script.into()));
        wait(&mut visit, 1);
    }
    visit.send(FigureEvent::Touch("crash 5".into()));
    assert!(visit.save());
    let mut visit = open(&storage, "running");
    for text in ["crash 1\nrun 1\ncrash 3\nrun 1", "crash 1\nrun 1", ""] {
        assert!(visit.page.can_undo());
        visit.send(RunEvent::Undo);
        assert_eq!(visit.sheet.work.attempts["running"].text, text);
    }
    assert!(!visit.page.can_undo());
}

#[test]
fn typed_text_and_a_link_show_their_goals_but_never_win() {
    let (storage, elsewhere) = (Storage::new(), Storage::new());
    let mut visit = open(&storage, "slider");
    drag(&mut visit, "slider", "tick 4 3");
    visit.type_in("slider", "tick 4 15");
    visit.send(FigureEvent::Preview("slider".into()));
    visit.send(FigureEvent::Rested("slider".into()));
    assert_eq!(states(&visit), [GoalState::Met; 2]);
    assert!(!visit.sheet.work.attempts["slider"].solved);
    let awaited = visit.page.goals(false).and_then(|it| it.awaits_try);
    assert_eq!(awaited.as_deref(), Some("slider"));

    let mut recipient = open(&elsewhere, "five");
    recipient.open_link_of(&visit);
    assert_eq!(recipient.picture(), visit.picture());
    assert_eq!(states(&recipient), [GoalState::Met; 2]);
    assert!(!recipient.sheet.work.attempts["slider"].solved);

    visit.send(ChallengeEvent::Try("slider".into()));
    assert!(visit.sheet.work.attempts["slider"].solved);
    let is_filmed = |it: &Effect| matches!(it, Effect::Film { cue, .. } if *cue != Cue::End);
    assert!(!visit.effects.iter().any(is_filmed), "you have seen it");
}

#[test]
fn a_few_choices_are_judged_on_request_and_their_target_stays_hidden() {
    let storage = Storage::new();
    let mut visit = open(&storage, "menu");
    assert_eq!(goals(&visit), ["Leader (): n1 Missed"]);
    drag(&mut visit, "menu", "campaign 4");
    visit.send(FigureEvent::Rested("menu".into()));
    assert_eq!(goals(&visit), ["Leader ()"]);
    assert_eq!(visit.picture(), ["start 5", "campaign 4"]);
    assert!(!visit.sheet.work.attempts["menu"].solved);
    visit.send(ChallengeEvent::Try("menu".into()));
    assert_eq!(goals(&visit), ["Leader (): n4 Met"]);
}

#[test]
fn time_starts_with_the_first_move_and_its_beats_merge_in_the_answer() {
    let storage = Storage::new();
    let mut visit = open(&storage, "running");
    wait(&mut visit, 3);
    assert_eq!(visit.picture(), ["start 5"]);
    assert_eq!(goals(&visit), ["n4 leads (): none Open"]);
    visit.send(FigureEvent::Touch("crash 1".into()));
    wait(&mut visit, 3);
    visit.send(FigureEvent::Touch("crash 3".into()));
    wait(&mut visit, 2);
    visit.send(RunEvent::Undo);
    assert_eq!(visit.picture(), ["start 5", "crash 1", "run 3"]);
    assert!(!visit.page.is_running());

    visit.send(ClockEvent::Set(Clock::Running(0)));
    wait(&mut visit, 2);
    visit.send(FigureEvent::Touch("crash 2".into()));
    wait(&mut visit, 40);
    let accepted = visit.accepted("running");
    assert!(
        accepted.starts_with("crash 1\nrun 5\ncrash 2\nrun "),
        "{accepted}"
    );
    assert_eq!(accepted.lines().count(), 4);
    assert!(!visit.page.is_running(), "the winning picture stays");
    assert_eq!(goals(&visit), ["n4 leads (): n4 Met"]);
}

#[test]
fn one_drag_of_a_grip_leaves_one_value_in_an_answer_and_in_a_figure() {
    let slide = |script: &str, replaces, prefix: &str| {
        FigureEvent::Slide(Slide {
            script: script.into(),
            replaces,
            prefix: prefix.into(),
        })
    };
    for block in ["running", "five"] {
        let storage = Storage::new();
        let mut visit = open(&storage, block);
        visit.send(FigureEvent::Touch("crash 1".into()));
        visit.send(slide("tick 2 1", 1, "tick "));
        visit.send(slide("tick 2 2", 1, ""));
        visit.send(slide("tick 2 3", 1, "tick "));
        assert_eq!(visit.picture(), ["start 5", "crash 1", "tick 2 3"]);
        visit.send(RunEvent::Undo);
        assert_eq!(visit.picture(), ["start 5", "crash 1"]);
    }
}

const GOALS: [PlaygroundGoal; 1] = [PlaygroundGoal {
    id: "depose",
    title: ["", ""],
    hint: ["", ""],
    conditions: &[("term >= 3", ["A later term", ""])],
    lesson: "",
}];

fn arrive(storage: &Storage) -> Visit<'_> {
    arrive_with(storage, &GOALS)
}

fn arrive_with<'a>(storage: &'a Storage, goals: &'static [PlaygroundGoal]) -> Visit<'a> {
    let mut page = playground::<RaftWorld>();
    let opening = "start 3 leader=1";
    page.setup = Rc::new(Setup {
        staging: Staging::default(),
        opening: Some(opening),
        goals,
        pace: Some(PACE),
        ..*page.setup
    });
    let mut visit = Visit::open(&page, storage, 1);
    visit.send(PlaygroundEvent::Arrive(opening.into(), Clock::Running(0)));
    visit
}

#[test]
fn a_reached_goal_of_a_playground_is_kept_and_its_link_replays_it_without_winning() {
    let (storage, elsewhere) = (Storage::new(), Storage::new());
    let mut visit = arrive(&storage);
    assert_eq!(states(&visit), [GoalState::Open]);
    for script in ["campaign 2", "campaign 3"] {
        visit.send(FigureEvent::Touch(script.into()));
        wait(&mut visit, 3);
    }
    assert_eq!(states(&visit), [GoalState::Met]);
    visit.send(RunEvent::StartOver);
    assert!(visit.save());
    let hash = arrive(&storage).sheet.solution_of(&GOALS[0]).unwrap();
    let exported = visit.page.own().markdown();
    let imported = lesson::SavedWork::parse(&exported, "play.md").unwrap();
    assert_eq!(imported.reached, visit.saved_work().reached);

    let mut recipient = arrive(&elsewhere);
    let link = lesson::Link::decode(&hash, &["raft"]).unwrap();
    recipient.send(OpenEvent::OpenLink(Rc::new(link)));
    recipient.send(FigureEvent::Touch("crash 1".into()));
    assert_eq!(states(&recipient), [GoalState::Met]);
    assert_eq!(recipient.sheet.solution_of(&GOALS[0]), None);
}

#[test]
fn an_imported_solution_is_offered_only_if_it_links_to_a_run_of_this_playground() {
    let offered = |link: &str| {
        let storage = Storage::new();
        let mut visit = arrive(&storage);
        let mut work = visit.saved_work();
        let encoded = lesson::encode_text(link);
        work.reached = vec![crate::model::goal_prefix(GOALS[0].id) + encoded.as_str()];
        visit.send(OpenEvent::Import(Rc::new(work)));
        visit.send(FigureEvent::ChooseGoal(0));
        visit.page.chosen_solution(false)
    };
    let run = "#v1.raft.1.start+3.1";
    assert_eq!(offered(run).as_deref(), Some(run));
    for other in [
        "https://example.com/",
        "javascript:alert(1)",
        "#v1.etcd.1.put+k+v.1",
        "v1.raft.1.start+3.1",
    ] {
        // The goal stays reached, without a link.
        assert_eq!(offered(other).as_deref(), Some(""), "{other}");
    }
}

#[test]
fn a_playground_counts_a_drag_where_it_rests_and_a_move_when_its_film_ends() {
    let storage = Storage::new();
    let mut visit = arrive(&storage);
    let slide = |script: &str| PlaygroundEvent::Gesture(script.into(), 0);
    visit.send(slide("campaign 2\ndeliver all\ncampaign 3"));
    assert_eq!(states(&visit), [GoalState::Met]);
    assert_eq!(visit.page.chosen_solution(false), None);
    visit.send(FigureEvent::Rested(String::new()));
    assert!(visit.page.chosen_solution(false).is_some());

    let elsewhere = Storage::new();
    let mut visit = arrive(&elsewhere);
    visit.send(FigureEvent::Touch(
        "campaign 2\ndeliver all\ncampaign 3".into(),
    ));
    let withheld = visit.page.goals(true).expect("the stage has goals");
    assert_eq!(withheld.entries[0].state, GoalState::Open);
    assert_eq!(visit.page.chosen_solution(true), None);

    let solved = visit.picture();
    visit.send(RunEvent::StartOver);
    let hash = visit.page.chosen_solution(false).unwrap();
    let link = lesson::Link::decode(&hash, &["raft"]).unwrap();
    visit.send(FigureEvent::ReplayGoal(Rc::new(link)));
    assert_eq!(visit.picture(), solved);
    let is_filmed = |it: &Effect| matches!(it, Effect::Film { cue, .. } if *cue == Cue::Since(1));
    assert!(visit.effects.iter().any(is_filmed));
    assert!(visit.sheet.notices.notice.is_none());
}

#[test]
fn a_playground_counts_a_goal_that_you_have_not_chosen_and_a_move_resumes_it_after_a_reload() {
    const BOTH: [PlaygroundGoal; 2] = [
        PlaygroundGoal {
            id: "far",
            conditions: &[("term >= 99", ["A far term", ""])],
            ..GOALS[0]
        },
        GOALS[0],
    ];
    let storage = Storage::new();
    let mut visit = arrive_with(&storage, &BOTH);
    visit.send(FigureEvent::Touch("campaign 2".into()));
    wait(&mut visit, 3);
    assert!(visit.save());

    let mut visit = arrive_with(&storage, &BOTH);
    assert!(!visit.page.is_running());
    visit.send(FigureEvent::Touch("campaign 3".into()));
    assert!(visit.page.is_running());
    wait(&mut visit, 3);
    assert_eq!(visit.page.chosen_goal(), 0);
    assert_eq!(
        BOTH.map(|goal| visit.sheet.solution_of(&goal).is_some()),
        [false, true]
    );
}

#[test]
fn a_move_in_the_cell_that_sets_up_a_game_counts_for_that_game() {
    let storage = Storage::new();
    let mut visit = open(&storage, "five");
    visit.send(CellEvent::Run(0));
    visit.send(FigureEvent::Touch("crash 2".into()));
    assert_eq!(visit.page.answer_so_far("running").trim(), "crash 2");
}
