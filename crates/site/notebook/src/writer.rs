//! The edits of one notebook in one tab, with Undo, and saving them.
//!
//! - An edit that removes text first keeps the notebook as an earlier version. So does the first save of a visit, and one every five minutes.
//! - A save never replaces what another tab has written. This tab's notebook then becomes a second one.

use lesson::experiment::Plan;
use lesson::format::FencedText;
use lesson::format::notebook::FORMAT;
use page_model::work::Disk;

use crate::draft::{closed, tidy};
use crate::library::{self, Entry, Version};
use crate::tables::{Tables, differ_in_writing};
use crate::{Draft, cell, typed};

const UNDO_MAX: usize = 200;

/// The longest time between two versions while you write, in seconds.
const VERSION_INTERVAL: u64 = 300;

/// Typing that removes more bytes at once keeps a version first.
const SMALL_DELETION: usize = 100;

/// What you can type in.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The front matter.
    Front,
    /// The title's words.
    Title,
    /// The Markdown of the piece with this key, without a recorded table.
    Block(usize),
    /// The commands of that piece, which is a cell.
    Commands(usize),
    /// The caption of that piece, which is an experiment.
    Caption(usize),
    /// The whole file.
    Whole,
}

impl Part {
    /// The key of its piece, if it has one.
    #[must_use]
    pub fn key(self) -> Option<usize> {
        match self {
            Part::Block(key) | Part::Commands(key) | Part::Caption(key) => Some(key),
            Part::Front | Part::Title | Part::Whole => None,
        }
    }
}

/// The outcome of a save.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Saved {
    /// Everything is stored.
    Done,
    /// The same, but as a second notebook, because another tab had changed the first.
    AsCopy,
    /// The text is stored, and the storage has no room for an earlier version.
    WithoutVersion,
    /// The storage is full or unavailable.
    Refused,
}

/// A notebook that is being written.
#[derive(Debug)]
pub struct Writer {
    draft: Draft,
    undo: Vec<Draft>,
    redo: Vec<Draft>,
    /// The part of the latest edit, if that was typing. Further typing in it is the same step for Undo.
    typing: Option<Part>,
    tables: Tables,
    /// Its key in the library; `None` until it is first saved.
    key: Option<String>,
    /// The text that it has last read or written.
    stored: String,
    /// The texts to keep as versions with the next save.
    replaced: Vec<String>,
    /// When it last kept a version.
    versioned: Option<u64>,
}

impl Writer {
    /// Opens a text, which has this key if it is from the library. A new notebook is stored once it is edited.
    #[must_use]
    pub fn new(text: &str, key: Option<String>) -> Writer {
        let mut writer = Writer {
            draft: Draft::parse(text),
            undo: Vec::new(),
            redo: Vec::new(),
            typing: None,
            tables: Tables::default(),
            key,
            stored: text.to_owned(),
            replaced: Vec::new(),
            versioned: None,
        };
        writer.tables.drop_outdated(&mut writer.draft);
        writer
    }

    /// Its pieces, as they are now.
    #[must_use]
    pub fn draft(&self) -> &Draft {
        &self.draft
    }

    /// Its key in the library, once it has been saved.
    #[must_use]
    pub fn key(&self) -> Option<&str> {
        self.key.as_deref()
    }

    /// The notebook as it is stored and shared.
    pub fn settled(&mut self) -> Draft {
        let mut draft = Draft::parse(&self.draft.text());
        self.tables.drop_outdated(&mut draft);
        draft
    }

    /// The text of a part, for its field.
    #[must_use]
    pub fn source(&self, part: Part) -> String {
        let draft = &self.draft;
        let fence = |key| draft.piece(key)?.fence();
        match part {
            Part::Front => draft.front.to_string(),
            Part::Title => draft.title_text().to_owned(),
            Part::Whole => draft.text(),
            Part::Caption(key) => {
                fence(key).map_or(String::new(), |it| it.fields()[0].trim().to_owned())
            }
            Part::Commands(key) => {
                fence(key).map_or(String::new(), |it| it.body.trim_end().to_owned())
            }
            Part::Block(key) => match fence(key).filter(|it| it.kind == "experiment") {
                Some(fence) => FencedText {
                    recorded: None,
                    ..fence
                }
                .to_string(),
                None => draft
                    .piece(key)
                    .map_or(String::new(), |it| it.text.to_string()),
            },
        }
    }

    /// Gives a part the text of its field.
    pub fn type_in(&mut self, part: Part, text: &str) {
        if self.typing != Some(part) {
            self.finish();
            self.begin_edit();
            self.typing = Some(part);
            if part == Part::Whole {
                self.keep_version();
            }
        }
        if self.source(part).len() > text.len() + SMALL_DELETION {
            self.keep_version();
        }
        match part {
            Part::Front => self.draft.front = tidy(text).into(),
            Part::Title => self.draft.set_title(text),
            Part::Whole => self.draft = Draft::undivided(text.trim_end()),
            Part::Commands(key) => self.change_fence(key, |fence| cell::set_commands(fence, text)),
            Part::Caption(key) => self.change_fence(key, |fence| typed::set_caption(fence, text)),
            Part::Block(key) => {
                let table = self.draft.piece(key).and_then(|it| it.fence()?.recorded);
                self.set_text(key, &typed::as_meant(&closed(text)));
                self.change_fence(key, |fence| {
                    if fence.kind == "experiment" && fence.recorded.is_none() {
                        fence.recorded = table;
                    }
                });
            }
        }
    }

    /// Ends the typing: each piece is one block again, and an empty text is gone.
    pub fn finish(&mut self) {
        if let Some(Part::Commands(key)) = self.typing.take() {
            self.change_fence(key, cell::mend_attributes);
        }
        self.draft.settle();
        self.tables.drop_outdated(&mut self.draft);
    }

    fn set_text(&mut self, key: usize, text: &str) {
        if let Some(at) = self.draft.position(key) {
            self.draft.pieces[at].text = text.into();
        }
    }

    fn change_fence(&mut self, key: usize, change: impl FnOnce(&mut FencedText)) {
        if let Some(before) = self.draft.piece(key).and_then(|it| it.fence()) {
            let mut after = before.clone();
            change(&mut after);
            if after != before {
                self.set_text(key, &after.to_string());
            }
        }
    }

    fn begin_edit(&mut self) {
        if self.undo.len() == UNDO_MAX {
            self.undo.remove(0);
        }
        self.undo.push(self.draft.clone());
        self.redo.clear();
    }

    /// Makes one step for Undo.
    fn edit(&mut self, change: impl FnOnce(&mut Writer)) {
        self.finish();
        self.begin_edit();
        change(self);
        self.finish();
    }

    fn keep_version(&mut self) {
        let text = self.settled().text();
        if !self.replaced.contains(&text) {
            self.replaced.push(text);
        }
    }

    /// Adds a piece at an index, and returns its key. An empty text stays only if you type in it next.
    pub fn insert(&mut self, at: usize, text: &str) -> usize {
        self.begin_edit();
        let piece = self.draft.new_piece(text);
        let key = piece.key;
        self.draft
            .pieces
            .insert(at.min(self.draft.pieces.len()), piece);
        self.draft.added.push(key);
        self.typing = Some(Part::Block(key));
        key
    }

    /// Changes a fenced block.
    pub fn change(&mut self, key: usize, change: impl FnOnce(&mut FencedText)) {
        self.edit(|this| this.change_fence(key, change));
    }

    /// Deletes a piece.
    pub fn remove(&mut self, key: usize) {
        self.edit(|this| {
            this.keep_version();
            this.draft.pieces.retain(|it| it.key != key);
        });
    }

    /// Puts a copy of a piece below it.
    pub fn duplicate(&mut self, key: usize) {
        self.edit(|this| {
            let Some(at) = this.draft.position(key) else {
                return;
            };
            let text = this.draft.pieces[at].text.clone();
            let copy = this.draft.new_piece(&text);
            let id = copy.fence().map(|it| this.draft.free_id(&it.id));
            let key = copy.key;
            this.draft.pieces.insert(at + 1, copy);
            this.change_fence(key, |fence| fence.id = id.unwrap_or_default());
        });
    }

    /// Exchanges a piece with the one below it, or above it.
    pub fn shift(&mut self, key: usize, is_down: bool) {
        self.edit(|this| {
            let from = this.draft.position(key);
            let to = from.and_then(|at| at.checked_add_signed(if is_down { 1 } else { -1 }));
            if let Some((from, to)) = from.zip(to.filter(|to| *to < this.draft.pieces.len())) {
                this.draft.pieces.swap(from, to);
            }
        });
    }

    /// Goes back to an earlier version. The present text becomes one.
    pub fn restore(&mut self, text: &str) {
        self.edit(|this| {
            this.keep_version();
            this.draft = Draft::parse(text);
        });
    }

    /// Whether there is a step to undo, and whether there is one to redo.
    #[must_use]
    pub fn has_steps(&self) -> [bool; 2] {
        [!self.undo.is_empty(), !self.redo.is_empty()]
    }

    /// Undoes the latest step that has changed anything.
    pub fn undo(&mut self) {
        self.finish();
        let text = self.draft.text();
        while let Some(earlier) = self.undo.pop() {
            if differ_in_writing(&earlier.text(), &text) {
                self.keep_version();
                self.redo.push(std::mem::replace(&mut self.draft, earlier));
                return self.finish();
            }
        }
    }

    /// Makes the step again that was undone last.
    pub fn redo(&mut self) {
        self.finish();
        if let Some(later) = self.redo.pop() {
            self.keep_version();
            self.undo.push(std::mem::replace(&mut self.draft, later));
        }
    }

    /// Records the table of an experiment whose runs are complete. That is no step, and does not store a new notebook.
    pub fn record(&mut self, id: &str, plan: &Plan, table: &str) {
        self.tables.record(&mut self.draft, id, plan, table);
    }

    /// Whether it has edits that are not stored.
    pub fn has_changes(&mut self) -> bool {
        differ_in_writing(&self.settled().text(), &self.stored)
    }

    /// Stores it if it has changed. `world` is the one whose page opens it, and `now` the seconds since 1970.
    pub fn save(&mut self, disk: &dyn Disk, world: &str, now: u64) -> Saved {
        if self.key.is_none() && !self.has_changes() && self.replaced.is_empty() {
            return Saved::Done;
        }
        self.store(disk, world, now)
    }

    /// Stores it even if it is new and has no edit.
    pub fn store(&mut self, disk: &dyn Disk, world: &str, now: u64) -> Saved {
        let draft = self.settled();
        let text = draft.text();
        let own = self
            .key
            .as_ref()
            .filter(|key| disk.read(&library::entry_key(key)).is_some());
        let found = own.and_then(|key| library::read(disk, key));
        let is_known = |it: &Entry| it.text == text || !differ_in_writing(&it.text, &self.stored);
        let is_taken = own.is_some() && !found.as_ref().is_some_and(is_known);
        let is_current = found.as_ref().is_some_and(|it| it.text == text);
        let needs_write = !is_current && (!is_taken || differ_in_writing(&text, &self.stored));
        let key = match &self.key {
            Some(key) if !is_taken || !needs_write => key.clone(),
            _ => library::free_key(disk, &key_for(&draft)),
        };
        if needs_write {
            let entry = Entry {
                format: FORMAT,
                world: world.to_owned(),
                title: draft.title_text().to_owned(),
                text: text.clone(),
                saved: now,
                is_deleted: found
                    .is_some_and(|it| it.is_deleted && !differ_in_writing(&it.text, &text)),
            };
            if !library::write(disk, &key, &entry) {
                return Saved::Refused;
            }
            let is_due = self
                .versioned
                .is_none_or(|then| now >= then + VERSION_INTERVAL);
            if is_due && self.key.is_some() && differ_in_writing(&text, &self.stored) {
                self.replaced.insert(0, self.stored.clone());
            }
            self.key = Some(key.clone());
        }
        if needs_write || is_current {
            self.stored = text;
        }
        let has_versions = self.store_versions(disk, &key, now);
        match (is_taken && needs_write, has_versions) {
            (true, _) => Saved::AsCopy,
            (false, true) => Saved::Done,
            (false, false) => Saved::WithoutVersion,
        }
    }

    fn store_versions(&mut self, disk: &dyn Disk, key: &str, now: u64) -> bool {
        self.replaced.retain(|text| *text != self.stored);
        let version = |text: &String| Version {
            saved: now,
            text: text.clone(),
        };
        let is_stored = library::add_versions(
            disk,
            key,
            &Vec::from_iter(self.replaced.iter().map(version)),
        );
        if is_stored && !std::mem::take(&mut self.replaced).is_empty() {
            self.versioned = Some(now);
        }
        is_stored
    }

    /// Whether leaving now would lose nothing.
    pub fn is_safe(&mut self) -> bool {
        self.replaced.is_empty() && !self.has_changes()
    }

    /// Takes over what another tab has saved, unless this one has edits of its own. Returns whether it has.
    pub fn pull(&mut self, disk: &dyn Disk) -> bool {
        let entry = self.key.as_ref().and_then(|key| library::read(disk, key));
        let Some(entry) = entry.filter(|it| differ_in_writing(&it.text, &self.stored)) else {
            return false;
        };
        if self.has_changes() {
            return false;
        }
        self.edit(|this| this.draft = Draft::parse(&entry.text));
        self.stored = entry.text;
        true
    }
}

/// The key that a new notebook asks for.
fn key_for(draft: &Draft) -> String {
    let identity = draft
        .front_value("notebook")
        .filter(|it| lesson::format::is_id(it));
    identity.unwrap_or_else(|| "notebook".to_owned())
}
