//! The guide of the etcd playground: its tour from any starting state, and its exercises with typed commands.

use lesson::prose::plain_all;
use lesson::{Block, ChallengeKind};
use mvcc_world::cluster::{ClusterWorld, Phase};

use super::*;

const TOUR: [&str; 8] = [
    "kill",
    "half",
    "outage",
    "durable",
    "dark",
    "alone",
    "no-quorum",
    "slow",
];

fn page() -> Session {
    let text = include_str!(concat!(env!("LOCKSTEP_ROOT"), "/lessons/etcd/en.md"));
    let lesson = Lesson::parse(text, "en.md").expect("a lesson");
    session_of::<ClusterWorld>(lesson)
}

fn settle(state: &mut Session) {
    while let Some(background) = state.background_run.clone() {
        while background.advance() == Progress::More {}
        state.send(SessionEvent::Ran(0.0));
    }
    state.send(PlaygroundEvent::Guide(GuideMessage::Judge));
}

/// Types commands, with a second on the clock after each. `;` separates them.
fn enter(state: &mut Session, text: &str) {
    for line in text.split([';', '\n']) {
        let text = format!("{}\n", line.trim());
        state.send(PlaygroundEvent::Enter(Rc::new(Input {
            text,
            client: None,
        })));
        settle(state);
        (0..5).for_each(|_| state.elapse(200));
    }
    settle(state);
}

/// Plays a step of the tour, and returns what it printed.
fn play(state: &mut Session, cell: &str) -> String {
    let start = state.player.position();
    state.send(PlaygroundEvent::Guide(GuideMessage::Play(cell.into())));
    while state.page_state.terminal.guide.playing.is_some() {
        state.send(PlaygroundEvent::Guide(GuideMessage::Advance));
    }
    let own = start + state.page_state.terminal.guide.prepared..state.player.position();
    let log = state.player.branch().log().range(own);
    log.map(|entry| entry.printed() + "\n").collect()
}

/// Asserts what the text after a step says.
fn assert_told(state: &Session, cell: &str, printed: &str, case: &str) {
    let world = state.world::<ClusterWorld>();
    let members = world.members();
    let count = |holds: fn(mvcc_world::cluster::EntryPresence) -> bool| {
        members.iter().filter(|it| holds(world.has(it))).count()
    };
    let holds = match cell {
        "kill" => printed.contains("is the leader") && printed.contains("greeting\nhello"),
        "half" => count(|has| has.logged) == 1 && !world.is_answered(),
        "outage" => printed.contains("the power is back") && !printed.contains("deadline"),
        "durable" => world.progress() == Some(Phase::Answered) && count(|has| has.stored) == 0,
        "dark" => printed.contains("color\npink"),
        "alone" => printed.contains("OK\ncolor\npink"),
        "no-quorum" => printed.contains("deadline exceeded"),
        _ => printed.ends_with("OK\n") && !world.has(world.cluster().member("m3").unwrap()).logged,
    };
    assert!(holds, "{case}, step {cell}:\n{printed}");
    assert!(
        !state.page_state.playback.clock.is_running(),
        "{case}, step {cell}"
    );
}

#[test]
fn the_tour_needs_no_preparation_when_you_only_follow_it() {
    let mut state = page();
    for (step, cell) in TOUR.into_iter().enumerate() {
        let printed = play(&mut state, cell);
        assert_told(&state, cell, &printed, "untouched");
        let guide = &state.page_state.terminal.guide;
        assert_eq!(
            (guide.prepared, guide.chosen),
            (0, Some(step + 1)),
            "{cell}"
        );
    }
}

#[test]
fn every_step_works_after_whatever_you_did_before_it() {
    let fresh = page();
    for detour in [
        "status",
        "kill m1; wait 3s; restart m1",
        "kill m2; partition m3; slow m1 2s",
        "power off",
        "@m2 del '' --prefix; @m2 put color black",
        "fill m2; @m2 put a 1",
        "start 1",
        "start 5; kill m1",
    ] {
        let mut state = fresh.clone();
        for cell in TOUR {
            enter(&mut state, detour);
            let printed = play(&mut state, cell);
            assert_told(&state, cell, &printed, detour);
        }
    }
}

#[test]
fn the_tour_keeps_your_data_and_gives_way_to_your_commands() {
    let mut state = page();
    enter(&mut state, "put fruit pear; kill m1");
    play(&mut state, "kill");
    assert_eq!(
        state.world::<ClusterWorld>().latest("fruit").as_deref(),
        Some("pear")
    );
    state.send(PlaygroundEvent::Guide(GuideMessage::Play("half".into())));
    enter(&mut state, "status");
    state.send(PlaygroundEvent::Guide(GuideMessage::Advance));
    assert_eq!(
        (
            &state.page_state.terminal.guide.playing,
            state.page_state.terminal.guide.chosen
        ),
        (&None, Some(1))
    );
}

/// The sentence on what the exercise in progress lacks; `None` once it is solved.
fn missing(state: &Session) -> Option<String> {
    let judged = state
        .page_state
        .terminal
        .guide
        .judged
        .as_ref()
        .expect("an exercise");
    let conditions = state
        .page_state
        .challenge(&judged.id)
        .unwrap()
        .conditions
        .iter();
    let (condition, _) = conditions
        .zip(&judged.verdict.findings)
        .find(|(_, it)| !it.holds)?;
    Some(plain_all(&condition.miss))
}

#[test]
fn exercises_are_judged_as_you_type_whatever_you_look_at_in_between() {
    let mut state = page();
    for block in &state.page_state.lesson.clone().blocks {
        let Block::Challenge(challenge) = block else {
            continue;
        };
        let ChallengeKind::Commands { solution, .. } = &challenge.work else {
            continue;
        };
        state.send(PlaygroundEvent::Guide(GuideMessage::Start(
            challenge.id.clone(),
        )));
        enter(
            &mut state,
            &"status; member list; get greeting; kill m9; ".repeat(3),
        );
        assert!(missing(&state).is_some() && !state.page_state.work.attempts[&challenge.id].solved);
        enter(&mut state, solution.trim_end());
        assert_eq!(missing(&state), None, "{}", challenge.id);
        assert!(state.page_state.work.attempts[&challenge.id].solved);
    }
}

#[test]
fn an_exercise_says_what_is_missing_and_goes_on_after_a_reload() {
    let mut state = page();
    state.send(PlaygroundEvent::Guide(GuideMessage::Start("room".into())));
    enter(&mut state, "alarm disarm");
    let mut reloaded = page();
    reloaded.send(OpenEvent::Open(Rc::new(state.saved_work())));
    settle(&mut reloaded);
    assert!(missing(&reloaded).unwrap().contains("still at its quota"));
    enter(&mut reloaded, "del greeting; defrag; put greeting hello");
    assert!(missing(&reloaded).unwrap().contains("was deleted"));
    assert!(!reloaded.page_state.work.attempts["room"].solved);
}
