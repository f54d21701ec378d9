//! What the state's tests need beyond its public items. It is not part of the API, and may change in any release.

use lesson::World;

use super::{Echo, Message, NotebookState, RejectedLine, State};

/// Like [`State::update`], but a long attempt is left to run in the background, as on the page.
pub fn dispatch<W: World>(state: &mut State<W>, message: Message) {
    state.dispatch(message);
}

/// The commands that the terminal ran, as they were typed, each with the position after it.
#[must_use]
pub fn typed(sheet: &NotebookState) -> Vec<(usize, &str)> {
    texts(&sheet.typed)
}

/// The same for the terminal input that is running.
#[must_use]
pub fn running(sheet: &NotebookState) -> Vec<(usize, &str)> {
    texts(&sheet.running)
}

/// Whether a line parsed, but was stopped or dropped before it took effect.
#[must_use]
pub fn is_stopped(line: &RejectedLine) -> bool {
    line.is_stopped()
}

fn texts(echoes: &[Echo]) -> Vec<(usize, &str)> {
    echoes
        .iter()
        .map(|echo| (echo.position, &*echo.text))
        .collect()
}
