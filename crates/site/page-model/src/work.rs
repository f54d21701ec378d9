//! A lesson's entry in the browser's storage: the learner's work, and its earlier versions.
//!
//! ```json
//! { "lesson": "build-timers", "version": "..", "cells": [], "attempts": [ .. ], ..,
//!   "versions": { "texts": [ { "block": "place", "text": "..", .. } ], "pages": [ .. ] } }
//! ```
//!
//! The entry is a [`SavedWork`] with one more field. Both are in one entry because a write is
//! atomic: the write that replaces a text also stores it as a version, or else it changes nothing.
//! Every writer first [merges](merge) what it finds there.

use std::rc::Rc;

use lesson::SavedWork;
use serde::Deserialize;

pub mod entry;
pub mod figures;
pub mod files;
pub mod merge;
pub mod place;
pub mod removal;
pub mod versions;

use versions::{Reason, Versions};

/// The browser's storage, or a test's.
pub trait Disk {
    /// The text under a key.
    fn read(&self, key: &str) -> Option<String>;
    /// Returns `false`, and changes nothing, if the storage is full or unavailable.
    fn write(&self, key: &str, text: &str) -> bool;
    /// Removes a key and its text.
    fn remove(&self, key: &str);

    /// Every key that has a text.
    fn keys(&self) -> Vec<String> {
        Vec::new()
    }

    /// Stores a line that carries a file outside the entries, and returns its ID, which has only digits.
    fn shelve(&self, _line: &str) -> Option<String> {
        None
    }

    /// The line with that ID.
    fn shelved(&self, _id: &str) -> Option<Rc<str>> {
        None
    }
}

/// The key of a lesson's entry.
pub fn key(lesson: &str) -> String {
    slot_key("work", lesson)
}

/// The key of what else is stored for a lesson, such as `before` and `aside`.
pub fn slot_key(slot: &str, lesson: &str) -> String {
    format!("lockstep.{slot}.{lesson}")
}

/// The content of an entry.
#[derive(Clone, Debug, Default)]
pub struct Stored {
    /// The work itself.
    pub work: Rc<SavedWork>,
    /// `None` if an earlier release wrote the entry.
    pub versions: Option<Versions>,
}

impl Stored {
    /// Reads the text of a slot. `None` if it is no stored work.
    pub fn parse(text: &str) -> Option<Stored> {
        #[derive(Deserialize)]
        struct Rest {
            versions: Option<Versions>,
        }
        Some(Stored {
            work: serde_json::from_str(text).ok()?,
            versions: serde_json::from_str::<Rest>(text).ok()?.versions,
        })
    }

    /// A lesson's stored work, if it has any that can be read.
    pub fn read(disk: &dyn Disk, lesson: &str) -> Option<Stored> {
        Some(Stored::parse(&disk.read(&key(lesson))?)?.with_files(disk))
    }

    /// Puts the files that are stored by themselves back into their commands.
    #[must_use]
    pub fn with_files(mut self, disk: &dyn Disk) -> Stored {
        let pages = self.versions.iter_mut().flat_map(|it| &mut it.pages);
        for work in pages.map(|page| &mut page.work).chain([&mut self.work]) {
            files::unshelve(work, disk);
        }
        self
    }
}

/// The text of an entry, given its versions as JSON.
pub fn entry(work: &SavedWork, versions: &str) -> String {
    let mut text = serde_json::to_string(work).expect("texts and numbers are written as JSON");
    text.pop();
    text + ",\"versions\":" + versions + "}"
}

/// Keeps a copy of an entry that this release cannot read, and is about to overwrite. Another
/// release may be able to read it. Returns whether the copy is stored.
pub fn keep_unread(disk: &dyn Disk, lesson: &str, text: &str) -> bool {
    disk.write(&slot_key("unread-work", lesson), text)
}

/// The outcome of [`import`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Imported {
    /// All of the work that was here is still in place.
    Added,
    /// Some of it has become an earlier version.
    Displaced,
    /// The storage has no space, so nothing was changed.
    Refused,
}

/// Merges work into a lesson's entry. [`merge::imported`] says which text wins.
pub fn import(disk: &dyn Disk, imported: &Stored, now: u64) -> Imported {
    let lesson = &imported.work.lesson;
    let own = match disk.read(&key(lesson)) {
        None => Stored::default(),
        Some(text) => match Stored::parse(&text) {
            Some(own) => own.with_files(disk),
            None if keep_unread(disk, lesson, &text) => Stored::default(),
            None => return Imported::Refused,
        },
    };
    let mut versions = own.versions.unwrap_or_default();
    if own.work.lesson.is_empty() {
        versions.epoch = Some(now);
    }
    // The starter texts are unknown here, but starting over leaves a mark without a try.
    let is_starter = |id: &str, text: &str| {
        let mut attempts = own.work.attempts.iter();
        attempts.any(|own| {
            own.id == id && own.text == text && own.tries == 0 && !own.accepted.is_empty()
        })
    };
    let mut merged = merge::imported(&imported.work, &own.work, &versions, &is_starter);
    if let Some(others) = &imported.versions {
        versions.add_older(others);
    }
    versions.keep_displaced(&imported.work, &merged, Reason::Imported);
    let has_displaced = versions.keep_displaced(&own.work, &merged, Reason::Replaced);
    versions.stamp(now);
    let pages = versions.pages.iter_mut();
    for work in pages
        .map(|page| Rc::make_mut(&mut page.work))
        .chain([&mut merged])
    {
        files::shelve_imports(work, disk);
    }
    let is_stored = disk.write(&key(lesson), &entry(&merged, &versions.to_json()));
    match (is_stored, has_displaced) {
        (false, _) => Imported::Refused,
        (true, false) => Imported::Added,
        (true, true) => Imported::Displaced,
    }
}

/// Moves the work that an earlier release kept in `before.<lesson>` into the lesson's versions.
/// If that fails, the slot stays as it is.
pub fn adopt_before(disk: &dyn Disk, lesson: &str, now: u64) {
    let slot = slot_key("before", lesson);
    let Some(before) = disk.read(&slot).and_then(|text| Stored::parse(&text)) else {
        return;
    };
    let Some(own) = Stored::read(disk, lesson) else {
        return;
    };
    let mut versions = own.versions.unwrap_or_default();
    versions.keep_page(&before.work, &own.work);
    versions.stamp(now);
    if disk.write(&key(lesson), &entry(&own.work, &versions.to_json())) {
        disk.remove(&slot);
    }
}

/// Why the work that was set aside stays there.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NotRestored {
    /// The storage has no space for it.
    Full,
    /// It cannot be read, so it cannot be merged with the lesson's own work.
    Unreadable,
}

/// Merges the work in `aside.<lesson>` into the lesson's own, and only then empties that slot.
pub fn restore_aside(disk: &dyn Disk, lesson: &str, now: u64) -> Result<(), NotRestored> {
    let slot = slot_key("aside", lesson);
    let Some(text) = disk.read(&slot) else {
        return Ok(());
    };
    let is_stored = if disk.read(&key(lesson)).is_none() {
        disk.write(&key(lesson), &text)
    } else {
        let aside = Stored::parse(&text).filter(|aside| aside.work.lesson == lesson);
        import(disk, &aside.ok_or(NotRestored::Unreadable)?, now) != Imported::Refused
    };
    if !is_stored {
        return Err(NotRestored::Full);
    }
    disk.remove(&slot);
    Ok(())
}
