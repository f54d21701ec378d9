//! Guiding the learner: pausing at questions, showing whose run is on the stage, and tracking progress.

use super::*;

const ASKS: &str = "\
---
id: asks
world: shuffle
seed: 7
minutes: 4
summary: One that asks in between.
---
# Asks

```shuffle #a
new 4
swap 0 1
```

```predict #first number
How likely is element 0 to be first?
answer: 0.25
tolerance: 0.01
probe: exact p0
why: There are four.
```

```predict #second number
And element 1?
answer: 0.25
tolerance: 0.01
probe: exact p0
why: There are four.
```

```shuffle #b
swap 1 2
swap 2 3
```

```challenge #g
Bring element 3 to the front.
from: a
trace: ...-> 3...
solution: swap 0 3
why: One swap is enough.
```
";

#[test]
fn playback_pauses_once_at_each_open_question() {
    for goes_on in [
        PageEvent::from(Move::Next),
        Move::NextStep.into(),
        Move::Tick.into(),
    ] {
        let mut state = read(ASKS);
        let at = state.player.position();
        for question in ["first", "second"] {
            state.page_state.playback.playing = true;
            state.send(goes_on.clone());
            assert_eq!(state.page_state.playback.asking.as_deref(), Some(question));
            assert_eq!(
                (state.player.position(), state.page_state.playback.playing),
                (at, false)
            );
        }
        state.page_state.playback.playing = true;
        state.send(goes_on.clone());
        assert_eq!(state.page_state.playback.asking, None);
        assert!(state.player.position() > at, "{goes_on:?} goes on");
        state.send(Move::Seek(at));
        state.page_state.playback.playing = true;
        state.send(goes_on);
        assert!(state.player.position() > at, "it asks once");
    }
}

#[test]
fn an_answered_question_stops_nobody() {
    let mut state = read(ASKS);
    state.send(QuestionEvent::Answer("first".into(), "0.25".into()));
    state.send(QuestionEvent::Answer("second".into(), "0.5".into()));
    let at = state.player.position();
    state.send(Move::Next);
    assert_eq!(
        (state.player.position(), state.page_state.playback.asking),
        (at + 1, None)
    );
}

#[test]
fn the_stage_says_whose_run_it_shows_and_leads_back() {
    let mut state = page();
    assert_eq!(state.whose(), RunOrigin::Lesson);
    state.send(RunEvent::Act("swap 0 2".into()));
    assert_eq!(state.whose(), RunOrigin::Own(2));
    assert_eq!(state.status(1), Status::NotRun, "nobody has edited it");
    state.send(RunEvent::BackToLesson);
    assert_eq!(
        (state.whose(), state.player.position()),
        (RunOrigin::Lesson, 2)
    );
    state.send(Move::Last);
    state.send(ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()));
    assert_eq!(state.whose(), RunOrigin::Start("g".into()));
    assert_eq!(state.player.position(), 2, "it begins after the cell `a`");
    state.send(ChallengeEvent::Try("g".into()));
    assert_eq!(state.whose(), RunOrigin::Try("g".into()));
    state.send(ChallengeEvent::EditAttempt("g".into(), "swap 0 1".into()));
    assert_eq!(
        state.whose(),
        RunOrigin::Try("g".into()),
        "one looks at what came of it"
    );
    state.send(RunEvent::BackToLesson);
    assert_eq!(
        (state.whose(), state.player.position()),
        (RunOrigin::Lesson, 5)
    );
}

#[test]
fn a_cell_that_was_left_in_the_middle_says_how_far_it_is() {
    let mut state = page();
    state.send(Move::Next);
    state.send(RunEvent::Act("swap 0 2".into()));
    assert_eq!(state.status(1), Status::Partly { done: 1, of: 2 });
    assert_eq!(state.page_state.work.cells[1].text, "swap 1 2\nswap 2 3");
}

#[test]
fn a_cell_knows_that_it_ran_after_an_action() {
    let mut state = page();
    state.send(CellEvent::Run(1));
    assert!(!state.follows_action(1));
    state.send(CellEvent::Run(0));
    state.send(RunEvent::Act("swap 0 2".into()));
    state.send(CellEvent::Run(1));
    assert_eq!([0, 1].map(|cell| state.follows_action(cell)), [false, true]);
    state.send(RunEvent::BackToLesson);
    assert!(!state.follows_action(1));
}

#[test]
fn progress_never_falls() {
    let mut state = page();
    let mut least = 0;
    for message in [
        PageEvent::from(QuestionEvent::Answer("p".into(), "0.25".into())),
        Move::Last.into(),
        ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()).into(),
        ChallengeEvent::Try("g".into()).into(),
        QuestionEvent::Forget("p".into()).into(),
        Move::First.into(),
        RunEvent::Act("swap 0 2".into()).into(),
        RunEvent::StartOver.into(),
        RunEvent::Undo.into(),
    ] {
        state.send(message.clone());
        let (done, all) = state.page_state.progress();
        assert!(done >= least && all == 5, "{done} after {message:?}");
        least = done;
    }
    assert_eq!(least, 5);
    let opened = after([OpenEvent::Open(Rc::new(state.saved_work())).into()]);
    assert_eq!(opened.page_state.progress(), (5, 5), "nor after a reload");
}

#[test]
fn a_challenge_and_the_one_that_replaces_it_are_one_task_that_either_completes() {
    let harder = "```challenge #h\nBring element 2 to the front.\nfrom: a\nreplaces: g\n\
        trace: ...-> 2...\nsolution: swap 0 2\nwhy: One swap.\n```\n\n```challenge #g";
    for (id, answer) in [("g", "swap 0 3"), ("h", "swap 0 2")] {
        let mut state = read(&LESSON.replace("```challenge #g", harder));
        state.send(QuestionEvent::Answer("p".into(), "0.25".into()));
        assert_eq!(state.page_state.progress(), (2, 5));
        state.send(ChallengeEvent::EditAttempt(id.into(), answer.into()));
        state.send(ChallengeEvent::Try(id.into()));
        assert_eq!(state.page_state.progress(), (5, 5), "after `#{id}`");
    }
}

#[test]
fn a_refusal_that_the_lesson_shows_is_no_failure() {
    let lesson = "```shuffle #c\nshow\n```";
    let refused = "```shuffle #c\nswap 0 9\n---\nthere is no position 9\n```";
    let mut state = read(&LESSON.replace(lesson, refused));
    state.send(CellEvent::Run(2));
    assert_eq!(state.status(2), Status::Done);
    state.send(CellEvent::Edit(2, "swap 0 8".into()));
    state.send(CellEvent::Run(2));
    assert_eq!(state.status(2), Status::Failed, "this one is the learner's");
}

#[test]
fn the_timeline_hides_what_would_answer_an_open_question() {
    let mut state = read(ASKS);
    let end = state.range_of("a").unwrap().end;
    assert_eq!(state.unseen(), Some(end));
    state.send(QuestionEvent::Answer("first".into(), "0.25".into()));
    assert_eq!(state.unseen(), Some(end), "the second one is open");
    state.send(QuestionEvent::Answer("second".into(), "3".into()));
    assert_eq!(state.unseen(), None, "any answer opens the future");
    let mut passed = read(ASKS);
    passed.send(Move::Seek(end + 1));
    assert_eq!(passed.unseen(), None, "who went past has seen it");
}

#[test]
fn a_try_at_the_end_of_the_lesson_does_not_make_its_run_longer() {
    let mut state = read(&ASKS.replace("from: a", "from: b"));
    let length = state.player.branches()[0].len();
    state.send(ChallengeEvent::EditAttempt("g".into(), "swap 0 1".into()));
    state.send(ChallengeEvent::Try("g".into()));
    assert_eq!(state.player.branches()[0].len(), length);
    assert_eq!(state.whose(), RunOrigin::Try("g".into()));
}

#[test]
fn a_question_is_awaited_until_it_is_answered_skipped_or_passed() {
    let awaited = |messages: &[PageEvent]| {
        let mut state = read(ASKS);
        messages
            .iter()
            .for_each(|message| state.send(message.clone()));
        state.awaited_questions().join(" ")
    };
    let first = || "first".to_owned();
    assert_eq!(awaited(&[]), "first second");
    assert_eq!(awaited(&[QuestionEvent::Skip(first()).into()]), "second");
    assert_eq!(
        awaited(&[
            QuestionEvent::Answer(first(), "1".to_owned()).into(),
            QuestionEvent::Forget(first()).into()
        ]),
        "second"
    );
    assert_eq!(awaited(&[Move::Next.into()]), "first second");
    assert_eq!(awaited(&[Move::Next.into(), Move::Next.into()]), "second");
    assert_eq!(awaited(&[CellEvent::Run(1).into(), Move::First.into()]), "");
}
