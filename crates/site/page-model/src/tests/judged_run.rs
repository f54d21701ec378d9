//! The stage shows the run that a verdict describes, and only answers are judged.

use lesson::{JudgedRun, SavedWork, Value};
use raft_world::raft::RaftWorld;

use super::*;

const SEEDS: &str = "\
---
id: seeds
world: raft
seed: 7
minutes: 4
summary: One that is judged on many seeds.
---
# Seeds

```raft #a
start 5 leader=5 latency=1..2 spread=20
```

```raft #b
show
```

```challenge #rare
Elect a leader in term 2.
from: a
over: 200 seeds
then: run 40
expect: leader.of 2 != none
solution: crash 5
why: It does.
```
";

fn lesson_of<W: World>(text: &str) -> Session {
    let lesson = Lesson::parse(text, "seeds/en.md").expect("the fixture is a lesson");
    session_of::<W>(lesson)
}

fn send(state: &mut Session, message: PageEvent) {
    state.send(message);
    while let Some(background) = state.background_run.clone() {
        while background.advance() == Progress::More {}
        state.send(SessionEvent::Ran(0.0));
    }
}

fn attempt(state: &mut Session, id: &str, text: &str) {
    state.send(ChallengeEvent::EditAttempt(id.into(), text.into()));
    state.send(ChallengeEvent::Try(id.into()));
}

#[test]
fn a_long_attempt_is_judged_in_the_background_and_a_stopped_one_changes_nothing() {
    let mut state = lesson_of::<RaftWorld>(SEEDS);
    send(&mut state, CellEvent::Run(1).into());
    let before = state.world::<RaftWorld>().clone();
    state.send(ChallengeEvent::EditAttempt("rare".into(), "crash 5".into()));
    state.start(ChallengeEvent::Try("rare".into()));
    let background = state.background_run.clone().expect("200 seeds take long");
    assert_eq!(background.advance(), Progress::More);
    assert!(state.page_state.work.attempts["rare"].judging.is_some());

    state.send(RunEvent::Halt);
    let stopped = &state.page_state.work.attempts["rare"];
    assert!(stopped.stopped && stopped.judging.is_none() && stopped.failure.is_none());
    assert_eq!((stopped.tries, state.player.branches().count()), (0, 1));
    assert!(*state.world::<RaftWorld>() == before);

    send(&mut state, ChallengeEvent::Try("rare".into()).into());
    let judged = &state.page_state.work.attempts["rare"];
    assert!(!judged.stopped && judged.outcome.is_some());
    assert_eq!(judged.tries, 1);
}

#[test]
fn the_stage_shows_the_seed_that_failed_also_after_a_reload_and_in_a_link() {
    let mut state = lesson_of::<RaftWorld>(SEEDS);
    attempt(&mut state, "rare", "crash 5");
    assert_eq!(state.whose(), RunOrigin::Try("rare".into()));
    let seed = state.player.branch().seed().unwrap_or(7);
    assert_ne!(seed, 7, "the lesson's own seed passes");
    let (world, log) = (state.world::<RaftWorld>(), &[]);
    let run = JudgedRun {
        start: world,
        world,
        log,
    };
    let leader = RaftWorld::measure("leader.of 2", &run).unwrap();
    assert_eq!(leader.value, Value::Missing);

    let file = SavedWork::parse(&state.markdown(), "seeds.md").unwrap();
    let link = state.link();
    for message in [
        OpenEvent::Open(Rc::new(file)).into(),
        OpenEvent::OpenLink(Rc::new(link)).into(),
    ] {
        let mut opened = lesson_of::<RaftWorld>(SEEDS);
        send(&mut opened, message);
        assert!(opened.world::<RaftWorld>() == world);
        opened.send(Move::First);
        opened.send(RunEvent::Switch(0));
        assert!(*opened.world::<RaftWorld>() == RaftWorld::new(7));
    }
}

#[test]
fn a_broken_always_is_shown_at_the_moment_that_it_broke() {
    let judge = "over: 200 seeds\nthen: run 40\nexpect: leader.of 2 != none";
    let mut state = lesson_of::<RaftWorld>(&SEEDS.replace(judge, "always: leaders = 1"));
    attempt(&mut state, "rare", "run 1\ncrash 5\nrun 100");
    assert_eq!(
        state.player.last().unwrap().command().to_string(),
        "crash 5"
    );
}

#[test]
fn a_cell_runs_in_the_lessons_run_after_an_attempt() {
    let mut state = page();
    attempt(&mut state, "g", "swap 0 1");
    state.send(RunEvent::Act("swap 1 2".into()));
    assert_eq!(state.whose(), RunOrigin::Own(2), "that was not judged");
    send(&mut state, CellEvent::Run(1).into());
    assert_eq!(
        (state.player.current(), state.whose()),
        (0, RunOrigin::Lesson)
    );
    assert_eq!(state.status(1), Status::Done);
}

#[test]
fn an_action_on_an_attempt_forks_and_the_next_continues_that_fork() {
    let mut state = page();
    attempt(&mut state, "g", "swap 0 3");
    let judged = state.player.len();
    state.send(RunEvent::Act("swap 1 2".into()));
    state.send(RunEvent::Act("swap 0 2".into()));
    let opened = after([OpenEvent::Open(Rc::new(state.saved_work())).into()]);
    let branches = opened.player.branches().iter().skip(1);
    let lengths = Vec::from_iter(branches.map(|run| (run.name(), run.len())));
    assert_eq!(lengths, [("g 1", judged), ("fork 1", judged + 2)]);
}

#[test]
fn a_question_leads_back_to_its_moment_from_any_run() {
    let mut state = page();
    attempt(&mut state, "g", "swap 0 3");
    state.send(ChallengeEvent::WorkOn("p".into()));
    assert_eq!(state.whose(), RunOrigin::Lesson);
    assert_eq!(state.player.position(), state.range_of("c").unwrap().end);
}

#[test]
fn looking_shows_its_output_and_is_no_attempt() {
    let mut state = page();
    attempt(&mut state, "g", "show\nhelp");
    let looked = &state.page_state.work.attempts["g"];
    let outcome = looked.outcome.as_ref().unwrap();
    assert_eq!(
        (looked.tries, &outcome.verdict, outcome.printed.len()),
        (0, &None, 2)
    );
    assert_eq!(state.whose(), RunOrigin::Start("g".into()));
    attempt(&mut state, "g", "show\nswap 0 1");
    assert_eq!(state.page_state.work.attempts["g"].tries, 1);
}

#[test]
fn starting_over_keeps_an_accepted_answer_and_twice_loses_nothing() {
    let mut state = page();
    attempt(&mut state, "g", "swap 0 3");
    let before = state.saved_work();
    state.send(RunEvent::StartOver);
    state.send(RunEvent::StartOver);
    let file = SavedWork::parse(&state.markdown(), "small.md").unwrap();
    let reloaded = after([OpenEvent::Open(Rc::new(file)).into()]).saved_work();
    let kept = &reloaded.attempts[0];
    assert_eq!(
        (&*kept.accepted, &*kept.text, kept.solved),
        ("swap 0 3\n", "", false)
    );
    state.send(OpenEvent::BringBack);
    assert!(state.saved_work().is_same_work(&before));
}

#[test]
fn an_error_reply_of_the_system_is_marked_like_a_refusal() {
    let text = "---\nid: a\nworld: redis\nminutes: 1\nsummary: A.\n---\n# A\n\n```challenge #c\nStore bob.\ngiven: Nothing.\n\
                expect: value user = bob\nmiss: The name is wrong.\nsolution: set user bob\nwhy: So.\n```\n";
    let mut state = lesson_of::<redis_world::redis::RedisWorld>(text);
    let mut refused_in = |answer: &str| {
        attempt(&mut state, "c", answer);
        let outcome = state.page_state.work.attempts["c"]
            .outcome
            .clone()
            .expect("it was judged");
        let is_refused = |printed| matches!(printed, &CommandOutput::Refused(_));
        (
            outcome.printed.iter().position(is_refused),
            outcome.verdict.expect("it is an answer"),
        )
    };
    assert_eq!(refused_in("set user al\nincr user").0, Some(1));
    assert_eq!(
        refused_in("set user bob\nincr user").0,
        None,
        "a solution stays as it ran"
    );
    let (refused, verdict) = refused_in("set user al");
    assert_eq!(refused, None);
    let measured = &verdict.findings[0].measured;
    assert!(
        measured.en().contains("“al”")
            && !measured.en().contains("bob")
            && !measured.zh().contains("bob"),
        "{measured}"
    );
}

#[test]
fn a_program_s_attempt_counts_only_once_it_is_judged() {
    let mut state = read(include_str!(concat!(
        env!("LOCKSTEP_ROOT"),
        "/lessons/fair-shuffle/en.md"
    )));
    let id = || "mend".to_owned();
    for (report, tries) in [
        (PageEvent::from(ChallengeEvent::Dismissed(id())), 0),
        (ChallengeEvent::Judged(id(), Vec::new()).into(), 1),
    ] {
        state.send(ChallengeEvent::Try(id()));
        state.send(report);
        assert_eq!(state.page_state.work.attempts["mend"].tries, tries);
    }
}
