//! Undo and redo. They change the run, and the text of a cell follows it.

use super::cells::{CellState, Origin};
use super::{PageState, Session, common_prefix};

impl Session {
    pub(super) fn undo(&mut self) {
        // Undoing a command also removes the idle time after it.
        while self.is_idle(self.player.position()) && self.player.retract() {}
        if !self.undo_attempt() {
            self.player.undo();
        }
        // Undo may have removed the branch shown beside this one.
        let branches = self.player.branches().count();
        self.page_state.playback.beside = self
            .page_state
            .playback
            .beside
            .filter(|&branch| branch < branches);
        self.follow_run();
    }

    pub(super) fn redo(&mut self) {
        if self.player.redo() {
            self.follow_run();
        }
    }

    /// Gives each cell that matched the run until now the text that the run has for it. An edit that was never run stays.
    fn follow_run(&mut self) {
        self.page_state.work.revision += 1;
        for cell in 0..self.page_state.work.cells.len() {
            if self.prefix_cache.as_played(cell)
                && let Some(text) = self.played_text(cell)
                && text != self.page_state.work.cells[cell].text
            {
                self.page_state.replace_text(cell, text);
            }
        }
    }

    /// The text whose commands the run has for a cell: its current one, else the lesson's, else the latest that was run.
    fn played_text(&self, cell: usize) -> Option<String> {
        let state = &self.page_state.work.cells[cell];
        let range = self.range_of(&state.id)?;
        let original = match &state.origin {
            Origin::Lesson { input, .. } => Some(input),
            Origin::Learner { .. } => None,
        };
        let texts = [&state.text].into_iter().chain(original);
        let is_played = |text: &&String| {
            common_prefix::commands(self.world_type(), text)
                .is_ok_and(|commands| self.played(&range, &commands))
        };
        let mut texts = texts.chain(state.history.iter().rev());
        texts.find(is_played).cloned()
    }
}

impl PageState {
    /// Replaces a cell's text, which becomes a version.
    pub(super) fn replace_text(&mut self, cell: usize, text: String) {
        self.before_replacing(&self.work.cells[cell].id.clone());
        self.work.cells[cell].replace_text(text);
    }
}

impl CellState {
    /// Replaces the text. The learner's own stays within reach of a button, and after the next edit of the arrow keys.
    fn replace_text(&mut self, text: String) {
        let was_original = self.is_original();
        let old = std::mem::replace(&mut self.text, text);
        if !was_original && !self.history.contains(&old) {
            self.history.push(old.clone());
        }
        self.replaced = (!was_original).then_some(old);
        self.failure = None;
        self.stopped = false;
    }
}
