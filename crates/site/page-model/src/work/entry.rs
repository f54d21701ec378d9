//! One tab's access to its lesson's entry in the storage. It never overwrites what it has not read.
//!
//! If the entry has vanished, or has another epoch because it was created again, the tab counts all
//! its work as unsaved.

use std::rc::Rc;

use super::files::{self, FileBudget};
use crate::event::StoreEvent;
use crate::session::Session;
use crate::work::versions::Versions;
use crate::work::{self, Disk, Stored};

/// Keeps the epochs of two visits apart.
const EPOCHS_PER_VISIT: u64 = 100;

/// The entry of a lesson, as one tab knows it.
pub struct Entry {
    lesson: String,
    /// Its text when this tab last read or wrote it.
    seen: Option<String>,
    /// Whether that text could not be parsed.
    is_unreadable: bool,
    /// The space for imported files in the work.
    pub files: FileBudget,
    /// How often this tab has tried to create the entry.
    epochs: u64,
    /// Whether the last write had no space for some of the versions.
    pub lacks_versions: bool,
    /// The versions that were written last, as JSON. Most writes leave them unchanged.
    written: Option<(Rc<Versions>, String)>,
}

/// The text of an entry that has changed, and its content.
pub struct News {
    text: String,
    /// Its work, if that can be read.
    pub stored: Option<Stored>,
}

impl Entry {
    /// `without_file` is [`lesson::World::without_file`].
    pub fn new(lesson: &str, without_file: fn(&str) -> Option<String>) -> Entry {
        Entry {
            lesson: lesson.to_owned(),
            seen: None,
            is_unreadable: false,
            files: FileBudget::new(without_file),
            epochs: 0,
            lacks_versions: false,
            written: None,
        }
    }

    fn unseen(&self, disk: &dyn Disk) -> Option<String> {
        disk.read(&work::key(&self.lesson))
            .filter(|text| self.seen.as_ref() != Some(text))
    }

    /// Whether the entry has changed since this tab last read or wrote it.
    pub fn has_news(&self, disk: &dyn Disk) -> bool {
        self.unseen(disk).is_some()
    }

    /// Whether the entry was deleted since this tab last read or wrote it. It says so only once.
    pub fn take_vanished(&mut self, disk: &dyn Disk) -> bool {
        self.seen
            .take_if(|_| disk.read(&work::key(&self.lesson)).is_none())
            .is_some()
    }

    /// The entry, if it has changed. `parse` is [`Stored::parse`], which is in an optional part.
    pub fn news(&self, disk: &dyn Disk, parse: fn(&str) -> Option<Stored>) -> Option<News> {
        let text = self.unseen(disk)?;
        let stored = parse(&text).map(|stored| stored.with_files(disk));
        Some(News { text, stored })
    }

    /// Records that the page takes in this news, and returns its work.
    pub fn accept(&mut self, news: News) -> Option<Stored> {
        self.seen = Some(news.text);
        self.is_unreadable = news.stored.is_none();
        news.stored
    }

    /// Writes the work and its versions, and returns the event that tells the model so. `None` if
    /// the entry [has news](Entry::has_news) or the storage refuses it; it is then unchanged.
    pub fn write(&mut self, disk: &dyn Disk, state: &Session, now: u64) -> Option<StoreEvent> {
        let unreadable = self.seen.as_ref().filter(|_| self.is_unreadable);
        if self.has_news(disk)
            || unreadable.is_some_and(|text| !work::keep_unread(disk, &self.lesson, text))
        {
            return None;
        }
        let unsaved = |line: &str| Some(files::shelve(line, state.with_unsaved_file(line)?, disk));
        let mut versions = state.page_state.work.history.versions.clone();
        if versions.has_unsaved() {
            Rc::make_mut(&mut versions).stamp(now);
        }
        if self.seen.is_none() {
            let visit = state.page_state.work.history.visit;
            self.epochs += 1;
            Rc::make_mut(&mut versions).epoch = Some(visit * EPOCHS_PER_VISIT + self.epochs);
        }
        let all = match self.written.take() {
            Some((written, json)) if Rc::ptr_eq(&written, &versions) => json,
            _ => self.files.trimmed(&versions, true, &unsaved).to_json(),
        };
        let (key, budget) = (work::key(&self.lesson), self.files.clone());
        let mut seen = None;
        let mut write = |work: &_, versions: &str| {
            let text = work::entry(work, versions);
            seen = disk.write(&key, &text).then_some(text);
            self.lacks_versions = versions != all;
            seen.is_some()
        };
        let work = self
            .files
            .store(state.saved_work(), &unsaved, &mut |work| {
                write(work, &all) || {
                    let mut few = budget.trimmed(&versions, false, &unsaved);
                    few.drop_superseded();
                    let few = few.to_json();
                    few != all && write(work, &few)
                }
            })?;
        self.seen = seen;
        self.is_unreadable = false;
        self.written = Some((versions.clone(), all));
        let mut work = Rc::new(work);
        files::unshelve(&mut work, disk);
        Some(StoreEvent::Stored(work, Some(versions)))
    }
}
