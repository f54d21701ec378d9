//! The order in which a tab saves, asks and keeps versions before it replaces text. The page and
//! the seeded model of its tests share it.

use std::rc::Rc;

use lesson::{Notebook, Sentence};

use crate::lesson_page::state::{PageMessage, StateRef};
use crate::site::work::merge;

/// A page with its storage and its learner.
pub(in crate::lesson_page) trait Tab {
    fn with_state<T>(&self, read: impl FnOnce(StateRef<'_>) -> T) -> T;
    fn update(&mut self, message: PageMessage);
    fn save_now(&mut self);
    fn confirm(&mut self, question: &Sentence) -> bool;

    /// Whether a message may go to the state. Saves what it replaces, and asks before a loss.
    fn admits(&mut self, message: &PageMessage) -> bool {
        if self.with_state(|state| state.notebook_state.is_replaced_by(message)) {
            self.save_now();
        }
        let loss = self.with_state(|state| state.loss(message));
        loss.is_none_or(|question| self.confirm(&question))
    }

    /// Returns the message that opens a file's work, merged with the page's.
    fn prepare_import(&mut self, file: Rc<Notebook>) -> PageMessage {
        // Saving may bring in another tab's work, which the merge must include.
        self.save_now();
        let merged = Rc::new(self.with_state(|state| {
            let is_starter = |id: &str, text: &str| state.notebook_state.is_starter(id, text);
            let versions = &state.notebook_state.history.versions;
            merge::imported(&file, &state.notebook(), versions, &is_starter)
        }));
        self.update(PageMessage::Importing(file, merged.clone()));
        PageMessage::Open(merged)
    }

    /// Keeps a block's text as a version, and returns the message that replaces it.
    fn prepare_replacement(&mut self, block: &str, text: &str) -> Option<PageMessage> {
        self.save_now();
        let message = self.with_state(|state| {
            let state = state.notebook_state;
            match state.cells.iter().position(|cell| cell.id == block) {
                _ if state.text_of(block) == Some(text) => None,
                Some(cell) => Some(PageMessage::Edit(cell, text.to_owned())),
                None => Some(PageMessage::EditAttempt(block.to_owned(), text.to_owned())),
            }
        })?;
        let loss = self.with_state(|state| state.loss_by_replacing());
        if loss.is_some_and(|question| !self.confirm(&question)) {
            return None;
        }
        self.update(PageMessage::Replacing(block.to_owned()));
        Some(message)
    }
}
