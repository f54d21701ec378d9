//! Takes in the work that another tab has saved, or that this one finds after Back.
//!
//! A tab without changes of its own shows the stored work. Otherwise the two are merged, and this
//! tab wins, since the learner is working in it.

use std::rc::Rc;

use lesson::{Compatibility, SavedWork};

use super::cells::CellState;
use super::{PageState, PrefixCache, Session};
use crate::work::merge::{continues, merge, same_run, same_text, text_of, texts};
use crate::work::place::reached_blocks;
use crate::work::versions::Reason;

impl Session {
    pub(super) fn on_saved_elsewhere(&mut self, theirs: &Rc<SavedWork>) {
        let mine = self.saved_work();
        let state = &mut self.page_state;
        let base = std::mem::replace(&mut state.work.history.stored, theirs.clone());
        let has_changes = state.has_changes();
        let merged = if has_changes {
            let merged = merge(&base, &mine, theirs, &|id, text| state.is_starter(id, text));
            state.keep_conflicts(&base, theirs, &merged);
            Rc::new(merged)
        } else {
            theirs.clone()
        };
        // Two tabs can write at the same instant, and the other may never have seen this text.
        for (block, text) in texts(&mine) {
            let stays = text_of(&merged, block).is_some_and(|other| same_text(other, text));
            if !stays && state.work.history.release(block) {
                state.keep_text(block, Reason::Edited);
            }
        }
        let keeps_run = same_run(&merged, &mine) || same_run(theirs, &base);
        state.adopt_texts(&merged);
        if keeps_run {
            self.prefix_cache = PrefixCache::default();
        } else {
            self.adopt_run(&merged);
        }
        let state = &mut self.page_state;
        if !has_changes {
            state.work.history.stored_at = state.work.revision;
            state.work.revision += u64::from(state.work.history.versions.has_unsaved());
        }
    }

    /// Replaces the run with that of work whose texts the page already has.
    fn adopt_run(&mut self, work: &Rc<SavedWork>) {
        self.stop();
        let cells = self.page_state.work.cells.clone();
        // A judge may be working on one of them.
        let attempts = self.page_state.work.attempts.clone();
        if let Some(seed) = self.page_state.other_seed(work) {
            self.change_seed(seed);
        }
        let work = match work.fit(&self.page_state.lesson) {
            Compatibility::Updated => Rc::new(self.migrated(work)),
            Compatibility::Same | Compatibility::Other => work.clone(),
        };
        self.load_texts(&work);
        let state = &mut self.page_state;
        state.work.attempts = attempts;
        for (cell, old) in state.work.cells.iter_mut().zip(cells) {
            if cell.id == old.id {
                cell.text = old.text;
            }
        }
        state.notices.question = None;
        self.replay_saved_run(&work);
    }
}

impl PageState {
    /// Keeps the other tab's changes that lost against this tab's.
    fn keep_conflicts(&mut self, base: &SavedWork, theirs: &Rc<SavedWork>, merged: &SavedWork) {
        let mut changes = (**theirs).clone();
        let is_changed = |id: &str, text: &str| text_of(base, id) != Some(text);
        changes.cells.retain(|it| is_changed(&it.id, &it.text));
        changes.attempts.retain(|it| !base.attempts.contains(it));
        for attempt in &mut changes.attempts {
            if !is_changed(&attempt.id, &attempt.text)
                || self.is_starter(&attempt.id, &attempt.text)
            {
                attempt.text.clear();
            }
        }
        changes.branches.clear();
        changes.reached.retain(|it| !base.reached.contains(it));
        let versions = self.work.history.versions_mut();
        let has_lost_text = versions.keep_displaced(&Rc::new(changes), merged, Reason::OtherTab);
        let has_lost_run = !same_run(theirs, base) && !continues(merged, theirs);
        if has_lost_run {
            versions.add_page(theirs.clone(), Reason::OtherTab);
        }
        // In a lesson, the run only follows from the texts.
        let is_conflict = has_lost_text || has_lost_run && self.lesson.laboratory;
        self.work.history.conflicts += u32::from(is_conflict && !self.is_visiting());
    }

    /// Takes the texts and answers of `work`, and leaves the blocks that agree with it as they are.
    fn adopt_texts(&mut self, work: &SavedWork) {
        let mut fresh = PageState::new(self.lesson.clone());
        fresh.work.history.versions = self.work.history.versions.clone();
        fresh.put_texts(work);
        for cell in &mut fresh.work.cells {
            let Some(old) = self.work.cells.iter().find(|old| old.id == cell.id) else {
                continue;
            };
            if same_text(&old.text, &cell.text) {
                *cell = CellState {
                    origin: cell.origin.clone(),
                    ..old.clone()
                };
            } else {
                cell.reached = old.reached;
            }
        }
        for (id, old) in self.work.attempts.iter() {
            if let Some(attempt) = fresh.work.attempts.get_mut(id) {
                attempt.continue_from(old);
            }
        }
        self.work.cells = fresh.work.cells;
        self.work.attempts = fresh.work.attempts;
        self.work.predictions = fresh.work.predictions;
        self.work.homeless = fresh.work.homeless;
        self.work.changed_figures = fresh.work.changed_figures;
        let reached = reached_blocks(work).filter(|id| !self.work.ever.contains(id));
        let reached: Vec<String> = reached.cloned().collect();
        self.work.ever.extend(reached);
    }
}
