//! The earlier versions of a lesson's work: of each cell, challenge and exercise, and of the whole
//! page, which includes the run.
//!
//! Both lists are bounded. A block first gives up what the learner has since built on, and never
//! what the latest replacement displaced. The last text that passed needs no protection, because
//! the work itself holds it ([`lesson::SavedAttempt::accepted`]).

use std::rc::Rc;

use lesson::SavedWork;
use serde::{Deserialize, Serialize};

use super::figures;
use super::merge::{accepted, continues, same_text, text_of, texts};

/// The most versions of one block, and the most bytes of their texts.
pub const TEXTS_MAX: usize = 20;
const BYTES_MAX: usize = 300_000;
/// The most versions of a whole page.
pub const PAGES_MAX: usize = 5;

/// A lesson's earlier versions, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Versions {
    /// Those of single blocks.
    pub texts: Vec<Version>,
    /// Those of the whole page.
    pub pages: Vec<PageVersion>,
    /// Tells the entry from an earlier one that was deleted, whose work it does not continue.
    /// The page or the import that creates the entry sets it; earlier releases did not.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub epoch: Option<u64>,
}

/// A text that a block once had.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Version {
    /// The block's ID.
    pub block: String,
    /// The text that it had.
    pub text: String,
    /// Why it was replaced.
    pub reason: Reason,
    /// When it was stored, in seconds since 1970; 0 while it is only in memory.
    pub time: u64,
    /// The visit during which it was typed; 0 if that is unknown.
    pub visit: u64,
    /// Whether it solved its challenge.
    pub passed: bool,
    /// The fingerprint of its verdict, which ties a saved verdict to its code; 0 if it has none.
    pub verdict: u32,
}

/// All the work on a page, as it once was.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct PageVersion {
    /// The work that the page had.
    pub work: Rc<SavedWork>,
    /// Why it was replaced.
    pub reason: Reason,
    /// As in [`Version`].
    pub time: u64,
}

/// Why a version was kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Reason {
    /// It was sent to the judge.
    Checked,
    /// The learner went on from it in another visit or tab.
    Edited,
    /// Another tab saved it while this one had changes of its own.
    OtherTab,
    /// It came with a file, and the work here took precedence.
    Imported,
    /// It was typed over the starter text before the saved text had loaded.
    Early,
    /// Starting over, a restore, an import or a large deletion replaced it.
    #[default]
    #[serde(other)]
    Replaced,
}

impl Reason {
    /// Whether something other than typing took the text's place.
    fn is_displacement(self) -> bool {
        !matches!(self, Reason::Checked | Reason::Edited)
    }
}

impl Version {
    /// A text that a block had, and why it was replaced.
    pub fn new(block: &str, text: &str, reason: Reason) -> Version {
        Version {
            block: block.to_owned(),
            text: text.trim_end_matches('\n').to_owned(),
            reason,
            ..Version::default()
        }
    }

    fn is_same(&self, other: &Version) -> bool {
        self.block == other.block && self.text == other.text
    }
}

impl Versions {
    /// The versions of one block.
    pub fn of<'a>(&'a self, block: &'a str) -> impl DoubleEndedIterator<Item = &'a Version> {
        self.texts.iter().filter(move |it| it.block == block)
    }

    /// Whether it has no version.
    pub fn is_empty(&self) -> bool {
        self.texts.is_empty() && self.pages.is_empty()
    }

    /// Adds a version. Each text is kept once.
    pub fn add(&mut self, mut new: Version) {
        if new.text.trim().is_empty() {
            return;
        }
        let mut at = self.texts.len();
        if let Some(found) = self.texts.iter().position(|old| old.is_same(&new)) {
            let old = self.texts.remove(found);
            at -= 1;
            if new.verdict == 0 {
                new.verdict = old.verdict;
                new.passed |= old.passed;
            }
            if old.visit != new.visit && old.reason != Reason::Checked {
                new.visit = 0;
            }
            // Checking or editing a text must not make it easier to lose, or the latest displaced.
            let is_weaker = match new.reason {
                Reason::Checked => old.reason != Reason::Checked,
                Reason::Edited => old.reason.is_displacement(),
                _ => false,
            };
            if is_weaker {
                new.reason = old.reason;
                at = found;
            }
            let unchanged = Version {
                time: old.time,
                ..new.clone()
            };
            if unchanged == old && (at == found || !new.reason.is_displacement()) {
                new = unchanged;
            }
        }
        let block = new.block.clone();
        self.texts.insert(at, new);
        self.prune(&block);
    }

    /// Keeps the whole of `work`, which `coming` replaces, and each text that differs.
    pub fn keep_page(&mut self, work: &Rc<SavedWork>, coming: &SavedWork) {
        self.keep_texts(work, coming, Reason::Replaced);
        self.add_page(work.clone(), Reason::Replaced);
    }

    /// Keeps what `merged` lacks of `work`, and returns whether it lacks anything.
    pub fn keep_displaced(
        &mut self,
        work: &Rc<SavedWork>,
        merged: &SavedWork,
        reason: Reason,
    ) -> bool {
        let lacks_texts = self.keep_texts(work, merged, reason);
        let lacks_run = !continues(merged, work);
        if lacks_run {
            self.add_page(work.clone(), reason);
        }
        lacks_texts || lacks_run
    }

    /// Keeps the changed figures of `work` that `coming` lacks, and returns whether there are any.
    pub fn keep_figures(&mut self, work: &SavedWork, coming: &SavedWork, reason: Reason) -> bool {
        let mut lacks_any = false;
        for address in figures::addresses(work) {
            if !figures::addresses(coming).any(|other| other == address) {
                lacks_any = true;
                self.add(Version::new(&figures::key(address), address, reason));
            }
        }
        lacks_any
    }

    fn keep_texts(&mut self, work: &SavedWork, coming: &SavedWork, reason: Reason) -> bool {
        let mut lacks_any = self.keep_figures(work, coming, reason);
        for attempt in &work.attempts {
            let successor = coming.attempts.iter().find(|it| it.id == attempt.id);
            let successor = successor.map_or("", accepted);
            // Without a successor, the accepted answer stays in the work.
            if !successor.is_empty() && !same_text(successor, accepted(attempt)) {
                self.add(Version {
                    passed: true,
                    ..Version::new(&attempt.id, accepted(attempt), reason)
                });
            }
        }
        for (block, text) in texts(work) {
            // A merge may have given a learner's cell another ID.
            let is_own_cell = |cell: &lesson::SavedCell| cell.added_after.is_some();
            let has_moved = work
                .cells
                .iter()
                .any(|it| it.id == block && is_own_cell(it))
                && (coming.cells.iter()).any(|it| is_own_cell(it) && same_text(&it.text, text));
            let stays = text_of(coming, block).is_some_and(|other| same_text(other, text));
            if !stays && !has_moved && !text.trim().is_empty() {
                lacks_any = true;
                self.add(Version::new(block, text, reason));
            }
        }
        lacks_any
    }

    /// Adds a version of the whole page, in place of those that it only continues.
    pub fn add_page(&mut self, work: Rc<SavedWork>, reason: Reason) {
        self.pages.retain(|old| {
            let has_texts = texts(&old.work).all(|(id, text)| text_of(&work, id) == Some(text));
            let has_answers = old.work.answers.iter().all(|it| work.answers.contains(it));
            !(has_texts && has_answers && continues(&work, &old.work))
        });
        self.pages.push(PageVersion {
            work,
            reason,
            time: 0,
        });
        self.pages
            .drain(..self.pages.len().saturating_sub(PAGES_MAX));
    }

    /// Adds the versions of an imported file. They count as older than those here.
    pub fn add_older(&mut self, others: &Versions) {
        for other in others.texts.iter().rev() {
            if !self.texts.iter().any(|own| own.is_same(other)) {
                self.texts.insert(0, other.clone());
                self.prune(&other.block);
            }
        }
        for other in others.pages.iter().rev() {
            let is_known = |own: &PageVersion| own.work.is_same_work(&other.work);
            if self.pages.len() < PAGES_MAX && !self.pages.iter().any(is_known) {
                self.pages.insert(0, other.clone());
            }
        }
    }

    /// Adds those of a tab's versions that it has not stored yet.
    pub fn add_unsaved(&mut self, own: &Versions) {
        for version in own.texts.iter().filter(|it| it.time == 0) {
            self.add(version.clone());
        }
        for page in own.pages.iter().filter(|it| it.time == 0) {
            self.add_page(page.work.clone(), page.reason);
        }
    }

    /// Adds all of a tab's versions. Either list may be the older, so none supersedes another.
    pub fn add_all(&mut self, own: &Versions) {
        for version in &own.texts {
            self.add(Version {
                visit: 0,
                ..version.clone()
            });
        }
        for page in &own.pages {
            self.add_page(page.work.clone(), page.reason);
        }
    }

    /// Whether a version is not in the storage.
    pub fn has_unsaved(&self) -> bool {
        self.texts.iter().any(|it| it.time == 0) || self.pages.iter().any(|it| it.time == 0)
    }

    /// Marks every version as stored.
    pub fn stamp(&mut self, now: u64) {
        let times = self.texts.iter_mut().map(|it| &mut it.time);
        for time in times.chain(self.pages.iter_mut().map(|it| &mut it.time)) {
            if *time == 0 {
                *time = now.max(1);
            }
        }
    }

    /// Drops the versions that the learner has since built on, to make space.
    pub fn drop_superseded(&mut self) {
        let is_needed = |at| self.worth(at) > Worth::Superseded;
        let needed: Vec<bool> = (0..self.texts.len()).map(is_needed).collect();
        let mut needed = needed.into_iter();
        self.texts.retain(|_| needed.next() == Some(true));
    }

    /// The form in which they are stored.
    pub fn to_json(&self) -> String {
        serde_json::to_string(self).expect("texts and numbers are written as JSON")
    }

    fn prune(&mut self, block: &str) {
        while self.of(block).count() > TEXTS_MAX
            || self.of(block).map(|it| it.text.len()).sum::<usize>() > BYTES_MAX
        {
            let own = (0..self.texts.len()).filter(|at| self.texts[*at].block == block);
            match own.map(|at| (self.worth(at), at)).min() {
                Some((worth, at)) if worth < Worth::Protected => self.texts.remove(at),
                _ => return,
            };
        }
    }

    fn worth(&self, at: usize) -> Worth {
        let version = &self.texts[at];
        let later = self.texts[at + 1..].iter();
        let mut later = later.filter(|it| it.block == version.block);
        let is_last = |has: fn(&Version) -> bool| has(version) && !later.clone().any(has);
        if is_last(|it| it.reason.is_displacement()) || is_last(|it| it.verdict != 0) {
            Worth::Protected
        } else if version.reason == Reason::Checked && !version.passed {
            Worth::Failed
        } else if version.reason == Reason::Checked
            || version.visit != 0 && later.any(|it| it.visit == version.visit)
        {
            Worth::Superseded
        } else {
            Worth::LastOfItsSource
        }
    }
}

/// Versions are given up in this order, and the oldest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Worth {
    Failed,
    /// The same visit has written a later text.
    Superseded,
    LastOfItsSource,
    Protected,
}
