//! Which messages would discard text that the learner has typed, so that the page can ask first.

use lesson::Sentence;

use super::{NotebookState, PageMessage, StateRef};

impl StateRef<'_> {
    /// The question to ask before a message, if it would discard typed text for good.
    pub(crate) fn loss(&self, message: &PageMessage) -> Option<Sentence> {
        match message {
            PageMessage::Remove(cell)
                if !self.notebook_state.cells[*cell].text.trim().is_empty() =>
            {
                Some(["Remove this cell and its text?", "删除这个单元格及其内容？"].into())
            }
            _ if self.notebook_state.is_replaced_by(message) => self.loss_by_replacing(),
            _ => None,
        }
    }

    /// The question to ask before text is replaced, if the page has failed to save it.
    pub(crate) fn loss_by_replacing(&self) -> Option<Sentence> {
        let question = [
            "Your latest text is not saved in this browser. If you replace it, “Earlier versions” has it only until you leave this page. Replace it anyway?",
            "你最新输入的内容还没有存进浏览器。替换之后，它只在“历史版本”里保留到你离开本页为止。仍要替换吗？",
        ];
        self.shows_unsaved_text().then(|| question.into())
    }
}

impl NotebookState {
    /// Whether a message may replace typed text, which must therefore be saved first.
    pub(crate) fn is_replaced_by(&self, message: &PageMessage) -> bool {
        match message {
            PageMessage::StartOver
            | PageMessage::BringBack
            | PageMessage::Restore(_)
            | PageMessage::RestoreAttempt(_) => true,
            PageMessage::Open(coming) => coming.lesson == self.lesson.id,
            PageMessage::OpenLink(link) => self.lesson.is_blank() && link.seed != self.lesson.seed,
            _ => false,
        }
    }
}
