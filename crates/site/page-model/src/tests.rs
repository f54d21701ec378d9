//! The page's state on a small lesson of the shuffle world, without a browser.

use std::assert_matches;
use std::rc::Rc;

use lesson::{Lesson, Player, Staging, World, world_type};
use shuffle_world::shuffle::ShuffleWorld;

use crate::*;

mod admission;
mod background_runs;
mod earlier_release;
mod experiments;
mod figures;
mod goals;
mod guidance;
mod guide;
mod judged_run;
mod migrated;
mod no_loss;
mod playground;
mod practice;
mod released;
mod running;
mod running_lesson;
mod saved_work;
mod shared_figures;
mod typed_text;
mod versions;
mod visits;

const LESSON: &str = "\
---
id: small
world: shuffle
seed: 7
minutes: 4
needs: []
sources: []
summary: A small one.
---
# Small

A lesson for tests.

```shuffle #a
new 4
swap 0 1
```

```shuffle #b
swap 1 2
swap 2 3
```

```shuffle #c
show
```

```predict #p number
How likely is element 0 to be first?
answer: 0.25
tolerance: 0.01
probe: exact p0
why: There are four.
```

```challenge #g
Bring element 3 to the front.
from: a
limit: 3
trace: ...-> 3...
hint: A swap.
hint: Of position 0.
solution: swap 0 3
why: One swap is enough.
```
";

fn page() -> Session {
    read(LESSON)
}

fn read(text: &str) -> Session {
    let lesson = Lesson::parse(text, "small/en.md").expect("the fixture is a lesson");
    session_of::<ShuffleWorld>(lesson)
}

fn session_of<W: World>(lesson: Lesson) -> Session {
    let script = Rc::new(rehearse(world_type::<W>(), &lesson).finish());
    let setup = Setup {
        staging: Staging::default(),
        language: CommandLanguage::of::<W>(),
        opening: None,
        goals: &[],
        pace: None,
        host: Host::NATIVE,
    };
    Session::new(Rc::new(lesson), script, setup)
}

impl Session {
    /// Applies an event, and leaves a long attempt running.
    fn start(&mut self, event: impl Into<PageEvent>) {
        match event.into() {
            PageEvent::Session(event) => self.update(event),
            event => panic!("only a model takes {event:?}"),
        }
    }

    /// Applies an event, and waits for the verdict on an attempt.
    fn send(&mut self, event: impl Into<PageEvent>) {
        self.start(event);
        self.finish_attempt();
    }

    fn world<W: World>(&self) -> &W {
        self.player.world().typed()
    }

    fn typed_player<W: World>(&self) -> Player<W> {
        self.player.clone().into_typed()
    }

    fn markdown(&self) -> String {
        self.saved_work().to_markdown(&self.page_state.lesson)
    }
}

fn after(messages: impl IntoIterator<Item = PageEvent>) -> Session {
    let mut state = page();
    for message in messages {
        state.send(message);
    }
    state
}

fn statuses(state: &Session) -> Vec<Status> {
    (0..state.page_state.work.cells.len())
        .map(|cell| state.status(cell))
        .collect()
}

#[test]
fn a_refusal_is_called_an_error_once() {
    assert_eq!(
        as_error("there is no position 9"),
        "Error: there is no position 9"
    );
    let etcd = "Error: etcdserver: mvcc: required revision has been compacted";
    assert_eq!(as_error(etcd), etcd);
    let usage = "NAME:\n\tget - Gets the key\n\nError: invalid argument";
    assert_eq!(as_error(usage), usage);
    for redis in ["(error) ERR syntax error", "1) OK\n2) (error) WRONGTYPE"] {
        assert_eq!(as_error(redis), redis);
    }
}

#[test]
fn a_fresh_page_stands_after_the_first_step_and_knows_its_future() {
    let state = page();
    assert_eq!((state.player.position(), state.player.len()), (2, 5));
    assert_eq!(state.step(), (1, 3));
    assert_eq!(
        statuses(&state),
        [Status::Done, Status::NotRun, Status::NotRun]
    );
    assert_eq!(
        state.printed(0),
        [
            CommandOutput::Events(["list 0 1 2 3", "列表 0 1 2 3"].into()),
            CommandOutput::Events("swap 0 1 -> 1 0 2 3".into())
        ]
    );
    assert!(
        state.printed(1).is_empty(),
        "what was not run prints nothing"
    );
}

#[test]
fn running_an_untouched_cell_only_moves_there() {
    let state = after([CellEvent::Run(2).into()]);
    assert_eq!(
        (state.player.position(), state.player.branches().count()),
        (5, 1)
    );
    assert_eq!(statuses(&state), [Status::Done; 3]);
    let back = after([CellEvent::Run(2).into(), CellEvent::Run(0).into()]);
    assert_eq!(
        back.player.position(),
        2,
        "running a cell again goes to its end"
    );
}

#[test]
fn stepping_inside_a_cell_shows_how_far_it_is() {
    let state = after([Move::Next.into()]);
    assert_eq!(state.status(1), Status::Partly { done: 1, of: 2 });
    assert_eq!(state.printed(1).len(), 1);
}

#[test]
fn an_edited_cell_forks_and_what_followed_waits_on_its_own_branch() {
    let edited = after([
        CellEvent::Run(2).into(),
        CellEvent::Edit(1, "swap 0 3".into()).into(),
    ]);
    assert_eq!(
        statuses(&edited),
        [Status::Done, Status::Edited, Status::InputsChanged]
    );
    let state = after([
        CellEvent::Run(2).into(),
        CellEvent::Edit(1, "swap 0 3".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(state.player.branches().count(), 2);
    assert_eq!(
        statuses(&state),
        [Status::Done, Status::Done, Status::InputsChanged]
    );
    assert_eq!(state.world::<ShuffleWorld>().order(), [3, 0, 2, 1]);
    let all = after([
        CellEvent::Edit(1, "swap 0 3".into()).into(),
        CellEvent::Run(2).into(),
    ]);
    assert_eq!(
        statuses(&all),
        [Status::Done; 3],
        "running the last runs the edited one before it"
    );
    assert_eq!(
        all.player.branches()[0].len(),
        5,
        "the lesson's own run is kept whole"
    );
}

#[test]
fn a_cell_that_has_become_shorter_runs_as_it_stands() {
    let mut state = after([
        CellEvent::Edit(1, "swap 1 2".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(statuses(&state)[..2], [Status::Done; 2]);
    assert_eq!(state.printed(1).len(), 1);
    let there = (state.player.position(), state.player.branches().count());
    assert_eq!(there, (3, 2), "what followed waits on its own branch");
    state.send(CellEvent::Run(1));
    assert_eq!(state.player.branches().count(), 2, "once more is the same");
    state.send(CellEvent::Run(2));
    assert_eq!(statuses(&state), [Status::Done; 3]);
    let mut again = page();
    again.send(OpenEvent::Open(Rc::new(state.saved_work())));
    assert_eq!(statuses(&again), [Status::Done; 3]);
    state.send(RunEvent::Undo);
    state.send(RunEvent::Undo);
    assert_eq!(state.player.branches().count(), 1);
}

#[test]
fn a_cell_has_what_it_did_also_where_another_cell_does_the_same() {
    let longer = "new 4\nswap 0 1\nswap 1 2";
    for text in [longer.to_owned(), format!("{longer}\nswap 0 3")] {
        let state = after([
            CellEvent::Edit(0, text.clone()).into(),
            CellEvent::Run(0).into(),
        ]);
        assert_eq!(state.status(0), Status::Done);
        assert_eq!(state.printed(0).len(), text.lines().count());
    }
    let own = [
        CellEvent::Add(0).into(),
        CellEvent::Edit(1, "swap 1 2".into()).into(),
        CellEvent::Run(1).into(),
    ];
    let state = after(own);
    assert_eq!(state.status(1), Status::Done);
    assert_eq!(state.printed(1).len(), 1);
}

#[test]
fn a_text_that_cannot_be_read_is_told_with_its_place_and_changes_nothing() {
    let state = after([
        CellEvent::Edit(1, "swap 1 2\nswop 2 3".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(state.status(1), Status::Failed);
    let failure = state.page_state.work.cells[1].failure.clone().unwrap();
    assert_eq!(
        (
            failure.span,
            state.player.position(),
            state.player.branches().count()
        ),
        (9..13, 2, 1)
    );
    assert!(
        failure.message.en().starts_with("`swop` is not a command"),
        "{}",
        failure.message
    );
    let mended = after([
        CellEvent::Edit(1, "swop".into()).into(),
        CellEvent::Run(1).into(),
        CellEvent::Edit(1, "swap 1 2\nswap 2 3".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(mended.status(1), Status::Done, "red clears on recovery");
}

#[test]
fn a_refused_command_shows_why_and_its_fix_replaces_the_line() {
    let mut state = after([
        CellEvent::Edit(1, "draw\nswap 0 1".into()).into(),
        CellEvent::Run(1).into(),
    ]);
    assert_eq!(state.status(1), Status::Failed);
    let [_, CommandOutput::Refused(refusal)] = &state.printed(1)[..] else {
        panic!("{:?}", state.printed(1))
    };
    let fix = refusal.fix.clone().unwrap();
    state.send(CellEvent::Fix(1, 1, fix));
    assert_eq!(state.page_state.work.cells[1].text, "draw\ntrial\nswap 0 1");
    assert_eq!(state.status(1), Status::Done);
}

#[test]
fn restoring_the_original_can_be_taken_back() {
    let mut state = after([
        CellEvent::Edit(0, "new 5".into()).into(),
        CellEvent::Restore(0).into(),
    ]);
    assert!(state.page_state.work.cells[0].is_original());
    state.send(CellEvent::Unrestore(0));
    assert_eq!(state.page_state.work.cells[0].text, "new 5");
}

#[test]
fn a_cell_of_the_learners_own_runs_where_it_stands() {
    let mut state = after([CellEvent::Run(2).into(), CellEvent::Add(0).into()]);
    assert_eq!(state.page_state.work.cells[1].id, "mine-1");
    state.send(CellEvent::Edit(1, "swap 0 3".into()));
    state.send(CellEvent::Run(1));
    assert_eq!(state.world::<ShuffleWorld>().order(), [3, 0, 2, 1]);
    assert_eq!(
        statuses(&state)[1..],
        [Status::Done, Status::InputsChanged, Status::InputsChanged]
    );
    state.send(CellEvent::Remove(1));
    assert_eq!(state.page_state.work.cells.len(), 3);
    state.send(CellEvent::Run(1));
    assert_eq!(
        state.world::<ShuffleWorld>().order(),
        after([CellEvent::Run(1).into()])
            .world::<ShuffleWorld>()
            .order(),
        "what it did is gone with it"
    );
    state.send(CellEvent::Add(0));
    assert_eq!(state.printed(1), [], "a new cell has done nothing yet");
}

#[test]
fn what_the_stage_does_is_in_the_log_and_can_be_undone() {
    let here = after([]).player.position();
    let mut state = after([RunEvent::Act("swap 0 3".to_string()).into()]);
    let last = state.player.last().expect("something was done");
    assert_eq!(last.command().to_string(), "swap 0 3");
    assert_eq!(
        (state.player.current(), state.player.position()),
        (1, here + 1),
        "it forks the lesson's run"
    );
    assert_eq!(
        statuses(&state)[0],
        Status::Done,
        "the cells before it stand as they are"
    );
    state.send(RunEvent::Undo);
    assert_eq!((state.player.current(), state.player.position()), (0, here));
    let work = state.page_state.work.revision;
    state.send(RunEvent::Act("no line".to_string()));
    assert_eq!(
        (state.page_state.work.revision, state.player.position()),
        (work, here)
    );
}

#[test]
fn undo_takes_back_a_fork_and_whatever_looked_at_it() {
    let mut state = after([
        CellEvent::Edit(1, "swap 0 3".into()).into(),
        CellEvent::Run(1).into(),
        RunEvent::Switch(0).into(),
        PlayerEvent::Beside(Some(1)).into(),
    ]);
    assert_eq!(state.difference(), Some(2));
    state.send(RunEvent::Undo);
    assert_eq!(
        (
            state.player.branches().count(),
            state.page_state.playback.beside
        ),
        (1, None)
    );
}

#[test]
fn a_prediction_is_judged_once_and_can_be_asked_again() {
    let right = |text: &str| {
        after([QuestionEvent::Answer("p".into(), text.into()).into()])
            .page_state
            .work
            .predictions["p"]
            .right
    };
    assert!(
        right("0.25") && right("0.26") && right("24 %") && right("1/4"),
        "the tolerance is inclusive"
    );
    assert!(!right("0.262"));
    let no_number = after([QuestionEvent::Answer("p".into(), "a quarter".into()).into()]);
    assert!(
        no_number.page_state.work.predictions.is_empty(),
        "no number is no answer"
    );
    let mut state = after([
        QuestionEvent::Answer("p".into(), "0.5".into()).into(),
        QuestionEvent::Answer("p".into(), "0.25".into()).into(),
    ]);
    assert!(
        !state.page_state.work.predictions["p"].right,
        "the first answer stands"
    );
    state.send(QuestionEvent::Forget("p".into()));
    assert!(state.page_state.work.predictions.is_empty());
}

#[test]
fn a_challenge_is_tried_on_a_branch_of_its_own_and_counts_hints() {
    let mut state = after([
        ChallengeEvent::EditAttempt("g".into(), "swap 1 2".into()).into(),
        ChallengeEvent::Try("g".into()).into(),
    ]);
    assert!(!state.page_state.work.attempts["g"].solved);
    let outcome = state.page_state.work.attempts["g"]
        .outcome
        .as_ref()
        .unwrap();
    assert!(!outcome.verdict.as_ref().unwrap().findings[0].holds);
    state.send(ChallengeEvent::Hint("g".into()));
    state.send(ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()));
    state.send(ChallengeEvent::Try("g".into()));
    let attempt = &state.page_state.work.attempts["g"];
    assert_eq!(
        (
            attempt.solved,
            attempt.outcome.as_ref().unwrap().commands,
            attempt.hints,
            attempt.tries
        ),
        (true, 1, 1, 2)
    );
    assert_eq!(
        state.world::<ShuffleWorld>().order(),
        [3, 0, 2, 1],
        "it started after cell a"
    );
    assert_eq!(
        state.player.branches()[0].len(),
        5,
        "the lesson's own run is untouched"
    );
    assert_eq!(state.page_state.progress(), (2, 5));
}

#[test]
fn one_undo_takes_back_an_attempt_and_returns_to_the_lesson() {
    let attempt = [
        ChallengeEvent::EditAttempt("g".into(), "swap 1 2".into()).into(),
        ChallengeEvent::Try("g".into()).into(),
    ];
    let mut undone = after(attempt.clone());
    undone.send(RunEvent::Undo);
    let mut returned = after(attempt);
    returned.send(RunEvent::BackToLesson);
    assert_eq!(undone.player.branches().count(), 1);
    assert_eq!(undone.player.position(), returned.player.position());
}

#[test]
fn a_challenge_that_would_keep_the_page_waiting_is_not_tried() {
    let text = "swap 0 1\nrun 1000000\nswap 0 1";
    let state = after([
        ChallengeEvent::EditAttempt("g".into(), text.into()).into(),
        ChallengeEvent::Try("g".into()).into(),
    ]);
    let attempt = &state.page_state.work.attempts["g"];
    let failure = attempt.failure.as_ref().expect("it is refused");
    assert_eq!(&text[failure.span.clone()], "run 1000000");
    assert!(
        failure.message.en().starts_with("this takes too long"),
        "{}",
        failure.message
    );
    assert_eq!(attempt.tries, 0);
    assert_eq!(state.player.branches().count(), 1);
}

#[test]
fn a_tick_that_arrives_after_a_pause_does_nothing() {
    let paused = after([PlayerEvent::PlayOrPause.into(), PlayerEvent::Pause.into()]);
    let ticked = after([
        PlayerEvent::PlayOrPause.into(),
        PlayerEvent::Pause.into(),
        Move::Tick.into(),
    ]);
    assert_eq!(ticked.player.position(), paused.player.position());
}

#[test]
fn playing_goes_on_by_ticks_and_stops_at_the_end_or_when_someone_acts() {
    let mut state = after([PlayerEvent::PlayOrPause.into()]);
    assert!(state.page_state.playback.playing);
    state.send(Move::Tick);
    assert!(state.page_state.playback.playing && state.player.position() == 3);
    state.send(Move::Tick);
    state.send(Move::Tick);
    assert!(!state.page_state.playback.playing && state.player.position() == 5);
    state.send(PlayerEvent::PlayOrPause);
    assert!(
        state.page_state.playback.playing && state.player.position() == 0,
        "at the end it begins anew"
    );
    state.send(ChallengeEvent::Judging("g".into(), Vec::new()));
    state.send(OpenEvent::Kept(Rc::new(page().saved_work())));
    assert!(
        state.page_state.playback.playing,
        "others may speak meanwhile"
    );
    state.send(Move::Back);
    assert!(!state.page_state.playback.playing);
}

#[test]
fn messages_in_any_order_never_lose_the_lessons_own_run() {
    let texts = [
        "swap 0 1",
        "swap 0 9",
        "swop",
        "",
        "# nothing\ndraw",
        "new 3\ntrial",
    ];
    for seed in 0..200_u64 {
        let mut random = seed;
        let mut next =
            |below: usize| (balance::generator::splitmix64(&mut random) % below as u64) as usize;
        let mut state = page();
        for _ in 0..30 {
            let cell = next(state.page_state.work.cells.len());
            let message: PageEvent = match next(14) {
                0 => CellEvent::Run(cell).into(),
                1 => CellEvent::Edit(cell, texts[next(texts.len())].into()).into(),
                2 => RunEvent::Undo.into(),
                3 => RunEvent::Redo.into(),
                4 => RunEvent::Switch(next(4)).into(),
                5 => Move::Seek(next(8)).into(),
                6 => CellEvent::Add(cell).into(),
                7 => CellEvent::Remove(cell).into(),
                8 => CellEvent::Restore(cell).into(),
                9 => {
                    ChallengeEvent::EditAttempt("g".into(), texts[next(texts.len())].into()).into()
                }
                10 => ChallengeEvent::Try("g".into()).into(),
                11 => PlayerEvent::Beside(Some(next(4))).into(),
                12 => Move::NextStep.into(),
                _ => PlayerEvent::Explain(format!("position {}", next(5))).into(),
            };
            state.send(message.clone());
            let main = &state.player.branches()[0];
            assert!(
                main.len() >= 5 && main.steps()[0].name == "a",
                "seed {seed}: {message:?} lost the script"
            );
            let mut afresh = state.clone();
            afresh.send(SessionEvent::Reparse);
            assert_eq!(
                statuses(&state),
                statuses(&afresh),
                "seed {seed}: {message:?}"
            );
            let _ = (state.neighbour(), state.difference(), state.step_ends());
            assert_eq!(
                state.world::<ShuffleWorld>(),
                &state
                    .player
                    .world_at(state.player.current(), state.player.position())
                    .into_typed(),
                "seed {seed}"
            );
        }
    }
}

#[test]
fn a_program_waits_for_its_judge_and_a_mistake_is_told_with_its_place() {
    let lesson = LESSON.replace(
        "```challenge #g",
        "```challenge #m\nMend it.\nprogram:\n  let x = 1;\n  swap(a, x);\ntrace: verdict: fair\nhint: No.\nsolution:\n  swap(a, 0, rand(n));\nwhy: So.\n```\n\n```challenge #g",
    );
    let mut state = read(&lesson);
    state.send(ChallengeEvent::Try("m".into()));
    assert_eq!(
        state.page_state.work.attempts["m"].judging,
        Some(Vec::new())
    );
    state.send(ChallengeEvent::Wrong(
        "m".into(),
        2,
        6,
        "two positions are expected".into(),
    ));
    let failure = state.page_state.work.attempts["m"].failure.clone().unwrap();
    assert_eq!(
        &state.page_state.work.attempts["m"].text[failure.span.start..failure.span.start + 1],
        "a",
        "{failure:?}"
    );
    state.send(ChallengeEvent::Try("m".into()));
    state.send(ChallengeEvent::Judged(
        "m".into(),
        vec!["n = 3: ..".into(), "verdict: unfair".into()],
    ));
    assert!(
        !state.page_state.work.attempts["m"].solved
            && state.page_state.work.attempts["m"].judging.is_none()
    );
    state.send(ChallengeEvent::Judged(
        "m".into(),
        vec!["verdict: fair".into()],
    ));
    assert!(state.page_state.work.attempts["m"].solved);
    assert_eq!(
        state.player.branches().count(),
        1,
        "a program runs on no branch"
    );
}

#[test]
fn a_run_with_one_line_changed_opens_beside_it_where_it_stands() {
    let mut page = page();
    page.send(Move::Last);
    let position = page.player.position();
    let line = page.player.branch().log()[0].command().to_string();
    assert_ne!(line, "new 5");
    page.send(OpenEvent::Vary(Variation {
        name: "new 5".to_string(),
        at: 0,
        line: "new 5".to_string(),
    }));
    assert_eq!(
        (page.player.current(), page.player.branch().name()),
        (1, "new 5")
    );
    assert_eq!(
        (page.player.position(), page.page_state.playback.beside),
        (position, Some(0))
    );
    assert_eq!(page.difference(), Some(0));
    let logs = [0, 1].map(|branch| page.player.branches()[branch].log().typed());
    let rest = |log: &[Rc<lesson::Entry<ShuffleWorld>>]| {
        let lines = log[1..].iter().map(|entry| entry.command.to_string());
        lines.collect::<Vec<_>>()
    };
    assert_eq!(rest(logs[0]), rest(logs[1]));
}

#[test]
fn a_run_opens_on_a_branch_of_its_own_beside_the_old_one_and_only_once() {
    let mut page = page();
    let lines = |lines: &[&str]| lines.iter().map(ToString::to_string).collect::<Vec<_>>();
    let run = RunScript {
        name: "five".to_string(),
        steps: vec![
            ("a".to_string(), lines(&["new 5", "swap 0 1"])),
            ("b".to_string(), lines(&["swap 1 2"])),
        ],
        position: 2,
        beside: true,
    };
    page.send(OpenEvent::OpenRun(Rc::new(run.clone())));
    assert_eq!(
        (page.player.current(), page.player.branch().name()),
        (1, "five")
    );
    assert_eq!((page.player.position(), page.player.len()), (2, 3));
    assert_eq!(page.page_state.playback.beside, Some(0));
    assert_eq!(page.difference(), Some(0), "the line that was changed");
    assert_eq!(
        page.printed(1).len(),
        0,
        "the run stands before the second cell"
    );

    page.send(RunEvent::Switch(0));
    page.send(OpenEvent::OpenRun(Rc::new(run.clone())));
    assert_eq!(page.player.branches().count(), 2, "it was there already");
    assert_eq!(
        (page.player.current(), page.page_state.playback.beside),
        (1, Some(0))
    );

    let broken = RunScript {
        steps: vec![(String::new(), lines(&["new 5", "jump"]))],
        ..run
    };
    page.send(OpenEvent::OpenRun(Rc::new(broken)));
    assert_eq!(page.player.branches().count(), 2);
    assert_matches!(
        &page.page_state.notices.notice,
        Some(Notice::BadLink(lesson::LinkError::NoCommand {
            line: 2,
            ..
        }))
    );
}
