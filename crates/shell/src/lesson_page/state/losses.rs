//! Which messages would discard text that the learner has typed, so that the page can ask first.

use lesson::{Notebook, Sentence};

use super::{Message, NotebookState, StateRef};

impl StateRef<'_> {
    /// The question to ask before a message, if it would discard typed text for good.
    pub(crate) fn loss(&self, message: &Message) -> Option<Sentence> {
        let question = match message {
            Message::Remove(cell) if !self.notebook_state.cells[*cell].text.trim().is_empty() => {
                ["Remove this cell and its text?", "删除这个单元格及其内容？"]
            }
            Message::RestoreAttempt(_) => [
                "Replace your text with the original? This cannot be undone.",
                "用原文替换你写的内容？此操作无法撤销。",
            ],
            _ if self.displaces_earlier_work(message) => [
                "This sets your current work aside. Only one earlier version is kept, so the work that was set aside before will be lost. Continue?",
                "这会把当前进度放到一边。旧进度只保留一份，所以之前放在一边的那份会丢失。要继续吗？",
            ],
            _ => return None,
        };
        Some(question.into())
    }

    /// Whether a message would set the current work aside, in the place of other work with typed text.
    fn displaces_earlier_work(&self, message: &Message) -> bool {
        let notebook_state = self.notebook_state;
        let Some(before) = &notebook_state.before else {
            return false;
        };
        let was_only_viewed = notebook_state.imported == Some(notebook_state.work);
        let sets_aside = match message {
            Message::StartOver => true,
            Message::Open(coming) => {
                coming.lesson == notebook_state.lesson.id
                    && !was_only_viewed
                    && !coming.is_same_work(before)
                    && !coming.is_same_work(&self.notebook())
            }
            Message::OpenLink(link) => {
                notebook_state.lesson.is_blank()
                    && link.seed != notebook_state.lesson.seed
                    && !was_only_viewed
            }
            _ => false,
        };
        sets_aside
            && notebook_state.has_typed_text(before)
            && notebook_state.has_new_work(&self.notebook())
    }
}

impl NotebookState {
    /// Whether work holds more than the clicks of a lesson. Every command of a playground is the learner's own.
    pub(crate) fn has_typed_text(&self, work: &Notebook) -> bool {
        let has_own_run = self.lesson.laboratory && !work.branches.is_empty();
        has_own_run || !work.cells.is_empty() || !work.attempts.is_empty()
    }

    /// Whether a cell offers to restore the learner's text, which is not saved.
    pub(crate) fn has_replaced_text(&self) -> bool {
        self.cells.iter().any(|cell| cell.replaced.is_some())
    }
}
