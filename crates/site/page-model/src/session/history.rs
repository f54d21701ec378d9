//! The page's earlier versions, and what it knows about its stored copy.
//!
//! A text becomes a version when it is checked, when something replaces it or an edit removes much
//! of it, and when the learner first edits what another visit or tab has written.

use std::rc::Rc;

use lesson::{SavedWork, Sentence};

use super::EARLIER_DRAFTS_ID;
use super::cells::Origin;
use super::{PageState, Session};
use crate::work::figures;
use crate::work::merge::{same_text, text_of, texts};
use crate::work::removal::{is_much, removes_much};
use crate::work::versions::{Reason, Version, Versions};

/// It outlasts starting over and opening other work.
#[derive(Clone, Debug, Default)]
pub struct History {
    /// The texts and pages that have been replaced.
    pub versions: Rc<Versions>,
    /// How often another tab has changed something that this one had changed too.
    pub conflicts: u32,
    /// The work that this tab last read or wrote, which is the base of a merge.
    pub(super) stored: Rc<SavedWork>,
    /// The revision of the work at that time.
    pub(super) stored_at: u64,
    /// Whether the learner has deleted the versions, and that is not stored yet.
    is_cleared: bool,
    /// Whether the entry that this tab knew is gone, and the tab has not saved since.
    is_only_copy: bool,
    /// The text before the latest edits, if each of them has shortened it.
    shrinking: Option<Version>,
    /// Whether the next edit comes from a button. Its text then supersedes nothing that was typed.
    pub(super) is_replacing: bool,
    /// Tells this visit from others.
    pub visit: u64,
    /// The blocks whose current text was typed during this visit.
    typed: Vec<String>,
    /// The blocks that were edited at any time during it.
    edited: Vec<String>,
}

impl History {
    pub(super) fn versions_mut(&mut self) -> &mut Versions {
        Rc::make_mut(&mut self.versions)
    }

    /// Whether a block was ever edited, as far as this page knows.
    pub fn was_edited(&self, block: &str) -> bool {
        self.edited.iter().any(|it| it == block) || self.versions.of(block).next().is_some()
    }

    /// Forgets that a block's text was typed here, and returns whether it was.
    pub(super) fn release(&mut self, block: &str) -> bool {
        self.shrinking = None;
        let count = self.typed.len();
        self.typed.retain(|it| it != block);
        self.typed.len() < count
    }

    fn visit_of(&self, block: &str) -> u64 {
        let is_typed = self.typed.iter().any(|it| it == block);
        if is_typed { self.visit } else { 0 }
    }
}

impl PageState {
    /// The text of a cell, a challenge or a program.
    pub fn text_of(&self, block: &str) -> Option<&str> {
        let cell = self.work.cells.iter().find(|cell| cell.id == block);
        let text = cell.map(|cell| &cell.text);
        Some(text.or_else(|| Some(&self.work.attempts.get(block)?.text))?)
    }

    /// Whether this is the text that the lesson gives a block.
    pub fn is_starter(&self, block: &str, text: &str) -> bool {
        let start = match self.work.cells.iter().find(|cell| cell.id == block) {
            Some(cell) => match &cell.origin {
                Origin::Lesson { input, .. } => input,
                Origin::Learner { .. } => "",
            },
            None => self.work.attempts.get(block).map_or("", |it| &it.start),
        };
        same_text(start, text)
    }

    /// The text of a block, if the learner has written it.
    pub fn own_text(&self, block: &str) -> Option<&str> {
        self.text_of(block)
            .filter(|text| !self.is_starter(block, text))
    }

    /// Keeps a block's text as a version, if the learner has written it.
    pub(super) fn keep_text(&mut self, block: &str, reason: Reason) {
        if let Some(version) = self.as_version(block, reason) {
            self.work.history.versions_mut().add(version);
        }
    }

    fn as_version(&self, block: &str, reason: Reason) -> Option<Version> {
        // A workshop keeps its own earlier texts there.
        let text = self
            .own_text(block)
            .filter(|_| block != EARLIER_DRAFTS_ID)?;
        Some(Version {
            visit: self.work.history.visit_of(block),
            ..Version::new(block, text, reason)
        })
    }

    /// Keeps a text if much of it goes, at once or under a key that is held down.
    fn keep_removed(&mut self, block: &str, new: &str) {
        let shrinking = self.work.history.shrinking.take();
        let Some(old) = self.as_version(block, Reason::Replaced) else {
            return;
        };
        let is_sudden = removes_much(&old.text, new);
        let is_shorter = self.text_of(block).is_some_and(|old| new.len() < old.len());
        let first = shrinking
            .filter(|first| first.block == block && !is_sudden)
            .unwrap_or(old);
        let length = first.text.len();
        if is_sudden || is_much(length.saturating_sub(new.len()), length) {
            self.work.history.versions_mut().add(first.clone());
        }
        self.work.history.shrinking = is_shorter.then_some(first);
    }

    /// Empties an editor whose text the page has written, so that no version keeps it.
    pub(super) fn discard(&mut self, block: &str) {
        if let Some(attempt) = self.work.attempts.get_mut(block) {
            attempt.text.clear();
        }
    }

    /// Call this before something other than typing replaces a block's text.
    pub(super) fn before_replacing(&mut self, block: &str) {
        self.keep_text(block, Reason::Replaced);
        self.work.history.release(block);
    }

    /// Call this before the learner edits a block.
    pub(super) fn before_editing(&mut self, block: &str, new: &str) {
        self.keep_removed(block, new);
        if !self.work.history.typed.iter().any(|it| it == block) {
            self.keep_text(block, Reason::Edited);
            self.work.history.typed.push(block.to_owned());
            self.work.history.edited.retain(|it| it != block);
            self.work.history.edited.push(block.to_owned());
        }
        // The work omits a starter text, so nothing would release its block when a file fills it.
        if std::mem::take(&mut self.work.history.is_replacing) || self.is_starter(block, new) {
            self.work.history.release(block);
        }
    }

    /// Call this before `coming` replaces `work`, which is all the work on the page.
    pub(super) fn before_replacing_all(&mut self, work: &Rc<SavedWork>, coming: &SavedWork) {
        self.work.history.versions_mut().keep_page(work, coming);
        for (block, text) in texts(work) {
            if !text_of(coming, block).is_some_and(|other| same_text(other, text)) {
                // This time with its visit, which saved work does not record.
                let visit = self.work.history.visit_of(block);
                let versions = self.work.history.versions_mut().texts.iter_mut();
                let mut kept = versions.filter(|it| it.block == block && same_text(&it.text, text));
                if let Some(version) = kept.next() {
                    version.visit = visit;
                }
                self.work.history.release(block);
            }
        }
    }

    /// Keeps a text that has been judged, with the fingerprint of its verdict.
    pub(super) fn keep_checked(&mut self, block: &str, text: &str, passed: bool, verdict: u32) {
        let version = Version {
            visit: self.work.history.visit_of(block),
            passed,
            verdict,
            ..Version::new(block, text, Reason::Checked)
        };
        self.work.history.versions_mut().add(version);
    }

    /// Keeps what was typed over a block's starter text before its saved text had loaded.
    pub(super) fn keep_early(&mut self, block: &str, text: &str) {
        self.work.revision += 1;
        let version = Version::new(block, text, Reason::Early);
        self.work.history.versions_mut().add(version);
    }

    pub(super) fn clear_versions(&mut self) {
        self.work.revision += 1;
        self.work.before = None;
        let versions = self.work.history.versions_mut();
        versions.texts.clear();
        versions.pages.clear();
        self.work.history.shrinking = None;
        self.work.history.is_cleared = true;
    }

    /// Takes the stored versions, and adds those that are only in this tab.
    pub(super) fn take_stored(&mut self, mut stored: Versions) {
        if stored.epoch != self.work.history.versions.epoch {
            self.note_vanished();
        }
        let history = &mut self.work.history;
        if history.is_cleared {
            history.versions_mut().epoch = stored.epoch;
            return;
        }
        if history.is_only_copy {
            stored.add_all(&history.versions);
        } else {
            stored.add_unsaved(&history.versions);
        }
        history.versions = Rc::new(stored);
    }

    /// Records that the entry which this tab knew was deleted, so that its work is unsaved again.
    pub(super) fn note_vanished(&mut self) {
        let stored = std::mem::take(&mut self.work.history.stored);
        if stored.has_work() || !self.work.history.versions.is_empty() {
            self.work.revision += 1;
            self.work.history.is_only_copy = true;
        }
    }

    /// Records that the storage holds `work`, and that the page has nothing newer.
    pub(super) fn note_stored(&mut self, work: Rc<SavedWork>, versions: Option<Rc<Versions>>) {
        self.work.history.stored = work;
        self.work.history.stored_at = self.work.revision;
        if let Some(versions) = versions {
            self.work.history.versions = versions;
            self.work.history.is_cleared = false;
            self.work.history.is_only_copy = false;
        }
    }

    /// Whether the work has changed since it was last read or written.
    pub fn has_changes(&self) -> bool {
        self.work.history.stored_at != self.work.revision
    }
}

impl Session {
    /// Whether saving would overwrite work that must stay: it awaits the learner's decision, or the
    /// page only shows a review's question, or a link's run or a playground's opening beside text that is already stored.
    pub fn holds_saving(&self) -> bool {
        let state = &self.page_state;
        !state.is_kept()
            || state.reviewing.is_some()
            || (state.is_visiting() || state.playback.is_watching && self.is_untouched())
                && !self.has_unsaved_text()
    }

    /// Whether the page shows text that the learner has typed, and that the storage lacks.
    pub(crate) fn shows_unsaved_text(&self) -> bool {
        let state = &self.page_state;
        if !state.has_changes() || state.reviewing.is_some() || state.is_embedded {
            return false;
        }
        let work = self.saved_work();
        if state.is_visiting() {
            let stored = &state.work.history.stored;
            let is_stored = |(id, text)| text_of(stored, id).is_some_and(|it| same_text(it, text));
            return !texts(&work).all(is_stored);
        }
        // After its opening, every command of a playground is the learner's own.
        let has_only_watched = state.playback.is_watching && self.is_untouched();
        let has_own_run = state.lesson.laboratory && !work.branches.is_empty() && !has_only_watched;
        has_own_run || texts(&work).next().is_some()
    }

    /// The question to ask before text is replaced, if the page has failed to save it.
    pub(crate) fn loss_by_replacing(&self) -> Option<Sentence> {
        let question = [
            "Your latest text is not saved in this browser. If you replace it, “Earlier versions” has it only until you leave this page. Replace it anyway?",
            "你最新输入的内容还没有存进浏览器。替换之后，它只在“历史版本”里保留到你离开本页为止。仍要替换吗？",
        ];
        self.shows_unsaved_text().then(|| question.into())
    }

    /// Whether leaving the page now would lose text that the learner has typed.
    pub fn has_unsaved_text(&self) -> bool {
        let state = &self.page_state;
        // Looking at a link stores nothing, so the work that it has replaced is still stored.
        let is_stored = |version: &Version| {
            let stored = text_of(&state.work.history.stored, &version.block);
            // Only typed text is worth a question.
            figures::is_item(&version.block)
                || version.time != 0
                || stored.is_some_and(|text| same_text(text, &version.text))
        };
        let versions = &state.work.history.versions;
        let has_unsaved_run = (versions.pages.iter())
            .any(|page| page.time == 0 && !page.work.is_same_work(&state.work.history.stored))
            && state.lesson.laboratory
            && !state.is_visiting();
        state.work.history.is_only_copy
            || self.shows_unsaved_text()
            || has_unsaved_run
            || !versions.texts.iter().all(is_stored)
    }
}
