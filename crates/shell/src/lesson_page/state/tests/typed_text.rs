//! Typed text is never discarded without a question, and follows Undo.

use super::*;

fn edit(cell: usize, text: &str) -> Message {
    Message::Edit(cell, text.into())
}

fn asks(state: &State<ShuffleWorld>, message: &Message) -> bool {
    state.read().loss(&message.clone().into()).is_some()
}

#[test]
fn removing_a_cell_asks_only_if_it_has_text() {
    let mut state = after([Message::Add(0)]);
    assert!(!asks(&state, &Message::Remove(1)));
    state.update(edit(1, "show"));
    assert!(asks(&state, &Message::Remove(1)));
}

#[test]
fn undo_and_redo_give_a_cell_the_text_that_the_run_has() {
    let run = Message::Run(1);
    let mut state = after([edit(1, "swap 0 2"), run.clone(), edit(1, "swap 0 3"), run]);
    for (message, text, replaced) in [
        (Message::Undo, "swap 0 2", Some("swap 0 3")),
        (Message::Undo, "swap 1 2\nswap 2 3", Some("swap 0 2")),
        (Message::Redo, "swap 0 2", None),
    ] {
        state.update(message);
        let cell = &state.sheet.cells[1];
        assert_eq!((&*cell.text, cell.replaced.as_deref()), (text, replaced));
    }
    state.update(edit(1, "never run"));
    state.update(Message::Undo);
    assert_eq!(state.sheet.cells[1].text, "never run");
}

#[test]
fn a_restored_cell_keeps_the_learners_text_in_its_history() {
    let state = after([edit(0, "mine"), Message::Restore(0), edit(0, "new 4")]);
    assert_eq!(state.sheet.cells[0].history, ["mine"]);
}
