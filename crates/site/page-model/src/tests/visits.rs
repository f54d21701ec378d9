//! Tabs over one storage. They carry out the model's effects, and read and write as the autosaver does.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use lesson::{Pace, SavedWork};

use super::*;
use crate::work::entry::Entry;
use crate::work::{self, Disk, Stored};

/// A storage with a quota, as a browser's.
pub(super) struct Storage {
    entries: RefCell<BTreeMap<String, String>>,
    quota: Cell<usize>,
    /// The time of the latest import.
    time: Cell<u64>,
    /// How many writes did not fit.
    pub refusals: Cell<usize>,
}

impl Storage {
    pub(super) fn new() -> Storage {
        Storage {
            entries: RefCell::default(),
            quota: Cell::new(usize::MAX),
            time: Cell::new(0),
            refusals: Cell::new(0),
        }
    }

    fn used(&self) -> usize {
        self.entries.borrow().values().map(String::len).sum()
    }

    /// Leaves this many bytes free, or any number.
    pub(super) fn leave_free(&self, bytes: Option<usize>) {
        self.quota
            .set(bytes.map_or(usize::MAX, |bytes| self.used() + bytes));
    }

    /// Imports work as the home page does.
    pub(super) fn import(&self, work: SavedWork) -> work::Imported {
        let work = Rc::new(work);
        let stored = Stored {
            work,
            versions: None,
        };
        self.time.set(self.time.get() + 1);
        work::import(self, &stored, self.time.get())
    }
}

impl Disk for Storage {
    fn read(&self, key: &str) -> Option<String> {
        self.entries.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        let old = self.read(key).map_or(0, |old| old.len());
        let fits = self.used() - old + text.len() <= self.quota.get();
        if fits {
            self.entries.borrow_mut().insert(key.into(), text.into());
        } else {
            self.refusals.set(self.refusals.get() + 1);
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }
}

/// The small lesson with a second challenge, `h`.
pub(super) fn two_challenges() -> Session {
    let lesson = LESSON.replace("limit: 3\n", "limit: 3\nforbid: new\n");
    let (_, challenge) = lesson.split_once("```challenge #g").unwrap();
    let page = read(&format!("{lesson}\n```challenge #h{challenge}"));
    let source = LESSON.replace("#a", "#a clock=runs");
    let source = source.replace("#b", r#"#b drag="swap 1 {0..3}" label=With"#);
    // A shuffle has no time, so a swap that no test makes stands for a beat.
    let pace = Pace {
        ms: 500,
        verb: "swap 3",
        amount: 1,
        unit: "",
    };
    staged(page, &source, Some(pace))
}

/// A page's session with the staging of this text, and a running picture of this pace.
pub(super) fn staged(mut page: Session, source: &str, pace: Option<Pace>) -> Session {
    page.setup = Rc::new(Setup {
        staging: Staging::parse(source),
        pace,
        ..*page.setup
    });
    page
}

/// One visit to a page.
pub(super) struct Visit<'a> {
    pub page: Model,
    /// A copy of the page's state, as of its latest event.
    pub sheet: PageState,
    pub number: u64,
    /// Whether the storage refused its latest save.
    pub was_refused: bool,
    /// The effects since the latest call of `send`.
    pub effects: Vec<Effect>,
    entry: Entry,
    storage: &'a Storage,
}

impl<'a> Visit<'a> {
    pub(super) fn open(page: &Session, storage: &'a Storage, number: u64) -> Self {
        Visit::of(Model::new(page.clone(), None), storage, number)
    }

    pub(super) fn of(page: Model, storage: &'a Storage, number: u64) -> Self {
        let sheet = page.own().page_state.clone();
        let id = &sheet.lesson.id.clone();
        let mut visit = Visit {
            entry: Entry::new(id, page.own().setup.language.without_file),
            page,
            sheet,
            number,
            was_refused: false,
            effects: Vec::new(),
            storage,
        };
        visit.update(StoreEvent::Visit(number));
        work::adopt_before(storage, id, 1);
        if let Some(work) = visit.read() {
            visit.update(OpenEvent::Open(work.clone()));
            visit.update(StoreEvent::Stored(work, None));
        }
        visit
    }

    fn read(&mut self) -> Option<Rc<SavedWork>> {
        let news = self.entry.news(self.storage, Stored::parse)?;
        let Stored { work, versions } = self.entry.accept(news)?;
        if let Some(versions) = versions {
            let versions = StoreEvent::Versions(versions);
            self.update(versions);
        }
        Some(work)
    }

    /// Takes in what other tabs have saved.
    pub(super) fn pull(&mut self) {
        if let Some(work) = self.read() {
            self.update(OpenEvent::Kept(work));
        }
    }

    /// Saves any changes, and returns whether none is left.
    pub(super) fn save(&mut self) -> bool {
        if self.entry.take_vanished(self.storage) {
            self.update(StoreEvent::Vanished);
        }
        // The page has had a storage event by now if the entry was created again.
        let stored = Stored::read(self.storage, &self.sheet.lesson.id);
        let epoch = stored.and_then(|stored| stored.versions?.epoch);
        if epoch != self.sheet.work.history.versions.epoch {
            self.pull();
        }
        if self.sheet.has_changes() && !self.page.own().holds_saving() {
            self.pull();
            let refusals = self.storage.refusals.get();
            let written = self.entry.write(self.storage, self.page.own(), 1);
            self.was_refused = written.is_none() && self.storage.refusals.get() > refusals;
            if let Some(stored) = written {
                self.update(stored);
                let sheet = &self.sheet;
                let stored = Stored::read(self.storage, &sheet.lesson.id).unwrap();
                let lacks_versions =
                    stored.versions.unwrap().texts != sheet.work.history.versions.texts;
                assert_eq!(
                    self.entry.lacks_versions, lacks_versions,
                    "the page must say so"
                );
            }
        }
        !self.sheet.has_changes()
    }

    /// Writes the position, as the autosaver does after a move. Returns whether that is stored.
    pub(super) fn save_position(&mut self) -> bool {
        let own = self.page.own();
        let written = (!own.holds_saving()).then(|| self.entry.write(self.storage, own, 1));
        written
            .flatten()
            .map(|stored| self.update(stored))
            .is_some()
    }

    /// Sends an event as the page does. Returns whether the page asked first; the learner agrees.
    pub(super) fn send<E: Into<PageEvent>>(&mut self, event: E) -> bool {
        self.effects.clear();
        self.update(event);
        self.effects
            .iter()
            .any(|it| matches!(it, Effect::Confirm(..)))
    }

    fn update(&mut self, event: impl Into<PageEvent>) {
        for effect in self.page.update(event.into()) {
            self.effects.push(effect.clone());
            match effect {
                Effect::Send(event) | Effect::Confirm(_, event) => self.update(event),
                Effect::Save => drop(self.save()),
                _ => {}
            }
        }
        self.finish_runs();
    }

    pub(super) fn saved_work(&self) -> SavedWork {
        self.page.own().saved_work()
    }

    pub(super) fn has_unsaved_text(&self) -> bool {
        self.page.own().has_unsaved_text()
    }

    /// Scrolls to a block, or with `is_ahead` to the heading above a cell. Nothing else is on the screen.
    pub(super) fn scroll_to(&mut self, block: &str, is_ahead: bool) {
        let place = ReadingPlace {
            block: block.into(),
            is_ahead,
            visible: block.into(),
            has_moved: true,
        };
        self.send(if self.page.is_inline() {
            ReaderEvent::Entered(self.page.slot_of(block), false)
        } else {
            ReaderEvent::Scrolled(place, false)
        });
    }

    /// The commands that have led to the picture.
    pub(super) fn picture(&self) -> Vec<String> {
        let link = self.page.shown().link();
        let actions = link.actions.into_iter().take(link.position);
        actions.map(|action| action.command).collect()
    }

    /// Opens the link that another page shares now.
    pub(super) fn open_link_of(&mut self, sender: &Visit) {
        let (link, figure) = sender.page.link();
        let link = Rc::new(link);
        self.send::<PageEvent>(match figure {
            Some(address) => FigureEvent::OpenFigure(link, address).into(),
            None => OpenEvent::OpenLink(link).into(),
        });
    }

    /// Does what the page's effects do with a background run.
    fn finish_runs(&mut self) {
        let own = self.page.own().background_run.clone();
        let drawn = self
            .page
            .figure()
            .and(self.page.shown().background_run.clone());
        let runs: [(_, PageEvent); 2] = [
            (own, SessionEvent::Ran(0.0).into()),
            (drawn, FigureEvent::Drawn.into()),
        ];
        for (run, done) in runs {
            if let Some(run) = run {
                while run.advance() == Progress::More {}
                self.page.update(done);
            }
        }
        self.sheet = self.page.own().page_state.clone();
    }

    pub(super) fn type_in(&mut self, block: &str, text: &str) {
        let cell = self.sheet.work.cells.iter().position(|it| it.id == block);
        self.send::<PageEvent>(match cell {
            Some(cell) => CellEvent::Edit(cell, text.into()).into(),
            None => ChallengeEvent::EditAttempt(block.into(), text.into()).into(),
        });
    }

    pub(super) fn check(&mut self, block: &str, text: &str) {
        self.type_in(block, text);
        self.send(ChallengeEvent::Try(block.into()));
    }

    /// Opens a file on the page.
    pub(super) fn import(&mut self, file: SavedWork) {
        self.send(OpenEvent::Import(Rc::new(file)));
    }

    pub(super) fn text(&self, block: &str) -> &str {
        self.sheet.text_of(block).unwrap()
    }

    /// The texts under "Earlier versions", oldest first.
    pub(super) fn versions<'b>(&'b self, block: &'b str) -> Vec<&'b str> {
        let versions = self.sheet.work.history.versions.of(block);
        versions.map(|version| &*version.text).collect()
    }

    pub(super) fn accepted(&self, block: &str) -> &str {
        let attempt = self.sheet.work.attempts.get(block);
        attempt.map_or("", |attempt| attempt.accepted.trim_end())
    }

    /// Whether the editor has this text, or a button can put it there.
    pub(super) fn reaches(&self, block: &str, text: &str) -> bool {
        let sheet = &self.sheet;
        if sheet.lesson.block(block).is_none() {
            // A merge may give an added cell another ID.
            let mut versions = sheet.work.history.versions.texts.iter();
            return sheet.work.cells.iter().any(|cell| cell.text == text)
                || versions.any(|version| version.text == text);
        }
        [self.text(block), self.accepted(block)].contains(&text)
            || self.versions(block).contains(&text)
    }
}
