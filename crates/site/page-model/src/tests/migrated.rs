//! Work that was saved with an earlier version of its lesson.

use lesson::SavedWork;
use std::assert_matches;

use super::*;

/// Work with an edited cell `c` on a fork, a solved challenge and an answer.
fn work() -> Rc<SavedWork> {
    let state = after([
        QuestionEvent::Answer("p".into(), "1/4".into()).into(),
        ChallengeEvent::EditAttempt("g".into(), "swap 0 3".into()).into(),
        ChallengeEvent::Try("g".into()).into(),
        RunEvent::Switch(0).into(),
        CellEvent::Edit(2, "swap 0 2".into()).into(),
        CellEvent::Run(2).into(),
    ]);
    assert!(state.page_state.work.attempts["g"].solved);
    Rc::new(state.saved_work())
}

fn opened_after(from: &str, to: &str, work: &Rc<SavedWork>) -> Session {
    assert!(LESSON.contains(from));
    let mut state = read(&LESSON.replace(from, to));
    assert_ne!(state.page_state.lesson.version, work.version);
    state.send(OpenEvent::Open(work.clone()));
    state
}

fn commands(state: &Session, branch: usize) -> Vec<String> {
    let log = state.player.branches()[branch].log().iter();
    log.map(|entry| entry.command().to_string()).collect()
}

fn branch_names(state: &Session) -> Vec<&str> {
    state.player.branches().iter().map(|it| it.name()).collect()
}

#[test]
fn respelled_split_and_appended_cells_ask_nothing_and_change_nothing() {
    let work = work();
    let before = after([OpenEvent::Open(work.clone()).into()]);
    for (from, to) in [
        ("swap 1 2\n", "swap  1   2\n"),
        ("swap 1 2\n", "swap 1 2\n```\n\n```shuffle #b2\n"),
        ("```predict", "```shuffle #d\nswap 0 1\n```\n\n```predict"),
        ("limit: 3\n", "limit: 3\nforbid: swap\n"),
    ] {
        let state = opened_after(from, to, &work);
        assert_eq!(
            (
                &state.page_state.notices.question,
                &state.page_state.notices.notice
            ),
            (&None, &None),
            "{to}"
        );
        assert_eq!(state.page_state.notices.changed, []);
        assert_eq!(branch_names(&state), branch_names(&before), "{to}");
        assert_eq!(
            state.world::<ShuffleWorld>(),
            before.world::<ShuffleWorld>()
        );
        assert_eq!(
            statuses(&state)
                .iter()
                .filter(|it| **it == Status::Edited)
                .count(),
            0
        );
        let attempt = &state.page_state.work.attempts["g"];
        assert!(
            attempt.solved,
            "the mark stays, even under a stricter judge"
        );
        assert_eq!(attempt.outcome, None, "the old verdict does not");
    }
}

#[test]
fn a_changed_experiment_becomes_the_main_run_and_the_saved_one_stays_beside_it() {
    let work = work();
    let before = after([OpenEvent::Open(work.clone()).into()]);
    let state = opened_after("swap 2 3", "swap 1 3", &work);
    assert_eq!(state.page_state.notices.question, None);
    assert_eq!(branch_names(&state), ["main", "earlier 1", "g 1", "fork 1"]);
    assert!(commands(&state, 0).contains(&"swap 1 3".to_owned()));
    for branch in 0..3 {
        assert_eq!(commands(&state, branch + 1), commands(&before, branch));
    }
    assert_eq!(
        state.world::<ShuffleWorld>(),
        before.world::<ShuffleWorld>()
    );
}

#[test]
fn a_learner_on_the_earlier_script_is_told_and_can_switch() {
    let mut work = (*work()).clone();
    (work.branch, work.position) = (0, 2);
    let mut state = opened_after("swap 2 3", "swap 1 3", &Rc::new(work));
    assert_eq!(state.whose(), RunOrigin::Earlier);
    state.send(RunEvent::BackToLesson);
    assert_eq!((state.player.current(), state.player.position()), (0, 2));
}

#[test]
fn only_a_cell_that_both_sides_changed_is_a_question_and_the_axis_survives_it() {
    let work = work();
    let mut state = opened_after("show\n", "swap 0 0\n", &work);
    assert_eq!(
        state.page_state.notices.question,
        Some(Conflict::Updated(work.clone()))
    );
    state.send(PlayerEvent::TurnAxis);
    let axis = state.page_state.playback.axis;
    state.send(OpenEvent::Keep(work));
    assert_eq!(
        (
            state.page_state.work.cells[2].text.as_str(),
            state.page_state.playback.axis
        ),
        ("swap 0 2", axis)
    );
}

#[test]
fn a_place_stays_in_its_cell_or_the_page_says_that_it_is_lost() {
    let new_first = (
        "```shuffle #a",
        "```shuffle #z\nnew 3\n```\n\n```shuffle #a",
    );
    let longer = ("swap 1 2\n", "swap 1 2\nshow\n");
    for ((from, to), saved, expected, is_lost) in [
        (new_first, 0, 0, false),
        (new_first, 3, 4, false),
        (new_first, 5, 6, false),
        (longer, 4, 5, false),
        (longer, 3, 2, true),
        (("#c", "#d"), 5, 4, true),
    ] {
        let markdown = after([Move::Seek(saved).into()]).markdown();
        let work = Rc::new(SavedWork::parse(&markdown, "work.md").unwrap());
        let state = opened_after(from, to, &work);
        let found = (
            state.player.position(),
            !state.page_state.notices.update_notes.is_empty(),
        );
        assert_eq!(found, (expected, is_lost), "{to}, at {saved}");
    }
}

#[test]
fn a_bare_count_of_an_unknown_version_keeps_the_work_and_says_so() {
    let mut work = after([
        CellEvent::Run(1).into(),
        QuestionEvent::Answer("p".into(), "1".into()).into(),
    ])
    .saved_work();
    work.reached.pop();
    let state = opened_after("new 4\n", "new 4\nshow\n", &Rc::new(work.clone()));
    assert_eq!(state.saved_work().answers, work.answers);
    assert_eq!(state.player.position(), 5);
    assert!(
        state.page_state.notices.update_notes[0]
            .en()
            .contains("where you stopped")
    );
}

#[test]
fn a_command_that_moves_to_the_end_of_the_cell_above_is_named_for_an_edit_of_either() {
    let border = "```\n\n```shuffle #b\n";
    let (from, to) = (format!("{border}swap 1 2\n"), format!("swap 1 2\n{border}"));
    for (cell, expected) in [
        (0, "has gained `swap 1 2`"),
        (1, "now also runs `swap 1 2`"),
    ] {
        let edited = after([
            CellEvent::Edit(cell, "new 5".into()).into(),
            CellEvent::Run(cell).into(),
        ]);
        let state = opened_after(&from, &to, &Rc::new(edited.saved_work()));
        assert_matches!(
            state.page_state.notices.question,
            Some(Conflict::Updated(_))
        );
        let note = state.page_state.notices.update_notes[0].en();
        assert!(note.contains(expected), "{note}");
    }
}
