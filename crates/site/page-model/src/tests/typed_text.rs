//! Typed text is never discarded without a question, and follows Undo.

use super::*;

fn edit(cell: usize, text: &str) -> PageEvent {
    CellEvent::Edit(cell, text.into()).into()
}

fn asks(state: &Session, message: &PageEvent) -> bool {
    let effects = Model::new(state.clone(), None).update(message.clone());
    matches!(effects[..], [Effect::Confirm(..)])
}

#[test]
fn removing_a_cell_asks_only_if_it_has_text() {
    let mut state = after([CellEvent::Add(0).into()]);
    assert!(!asks(&state, &CellEvent::Remove(1).into()));
    state.send(edit(1, "show"));
    assert!(asks(&state, &CellEvent::Remove(1).into()));
}

#[test]
fn undo_and_redo_give_a_cell_the_text_that_the_run_has() {
    let run = PageEvent::from(CellEvent::Run(1));
    let mut state = after([edit(1, "swap 0 2"), run.clone(), edit(1, "swap 0 3"), run]);
    for (message, text, replaced) in [
        (
            PageEvent::from(RunEvent::Undo),
            "swap 0 2",
            Some("swap 0 3"),
        ),
        (
            RunEvent::Undo.into(),
            "swap 1 2\nswap 2 3",
            Some("swap 0 2"),
        ),
        (RunEvent::Redo.into(), "swap 0 2", None),
    ] {
        state.send(message);
        let cell = &state.page_state.work.cells[1];
        assert_eq!((&*cell.text, cell.replaced.as_deref()), (text, replaced));
    }
    state.send(edit(1, "never run"));
    state.send(RunEvent::Undo);
    assert_eq!(state.page_state.work.cells[1].text, "never run");
}

#[test]
fn a_restored_cell_keeps_the_learners_text_in_its_history() {
    let state = after([
        edit(0, "mine"),
        CellEvent::Restore(0).into(),
        edit(0, "new 4"),
    ]);
    assert_eq!(state.page_state.work.cells[0].history, ["mine"]);
}
