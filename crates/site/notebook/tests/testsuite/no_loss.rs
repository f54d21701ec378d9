//! The seeded model of lost work, for notebooks. That of a lesson's work is in the crate `page-model`.
//!
//! Each thing that you write has a word of its own. The invariant: every such word is in a notebook, in one of its earlier
//! versions, or in a tab that would warn you before it closes. Only your agreement to lose a word ends that.

use fastrand::Rng;
use notebook::{Part, Saved, Writer, copy, library, link};

use super::{Storage, TALK};

/// So few that no notebook reaches its limit of versions.
const STEPS: usize = 40;

struct Browser {
    rng: Rng,
    storage: Storage,
    tabs: [Writer; 2],
    words: Vec<String>,
    /// The links that were shared, and the files of all work that were exported.
    links: Vec<String>,
    exports: Vec<Vec<(String, String)>>,
    now: u64,
}

fn stored_text(storage: &Storage) -> String {
    let with_versions = |(key, entry): (String, library::Entry)| {
        entry.text
            + String::from_iter(
                library::versions(storage, &key)
                    .into_iter()
                    .map(|it| it.text),
            )
            .as_str()
    };
    library::list(storage)
        .into_iter()
        .map(with_versions)
        .collect()
}

impl Browser {
    fn word(&mut self) -> String {
        let word = format!("word{}x", self.now);
        self.words.push(word.clone());
        word
    }

    fn save(&mut self, tab: usize) -> Saved {
        self.tabs[tab].save(&self.storage, "redis", self.now)
    }

    /// Goes to another notebook, unless the page warns.
    fn leave_for(&mut self, tab: usize, next: impl FnOnce(&mut Browser) -> Writer) {
        self.save(tab);
        if self.tabs[tab].is_safe() {
            self.tabs[tab] = next(self);
        }
    }

    fn any_stored(&mut self) -> Option<(String, library::Entry)> {
        self.rng.choice(library::list(&self.storage))
    }

    fn step(&mut self) {
        self.now += self.rng.u64(1..100);
        let tab = self.rng.usize(..2);
        let pieces = self.tabs[tab].draft().pieces.clone();
        let piece = self.rng.choice(&pieces).map_or(0, |it| it.key);
        match self.rng.u8(..18) {
            0..3 => {
                let (word, at) = (self.word(), self.rng.usize(..=pieces.len()));
                self.tabs[tab].finish();
                let key = self.tabs[tab].insert(at, "");
                self.tabs[tab].type_in(Part::Block(key), &word);
            }
            3 => {
                self.tabs[tab].finish();
                let text = format!("{}\n{}", self.tabs[tab].source(Part::Whole), self.word());
                self.tabs[tab].type_in(Part::Whole, &text);
            }
            4 => {
                self.tabs[tab].finish();
                let text = "---\nworld: redis\n---\n# Pasted over everything";
                self.tabs[tab].type_in(Part::Whole, text);
            }
            5 => self.tabs[tab].remove(piece),
            6 => self.tabs[tab].shift(piece, self.rng.bool()),
            7 => self.tabs[tab].duplicate(piece),
            8 => self.tabs[tab].undo(),
            9 => self.tabs[tab].redo(),
            10 => _ = self.tabs[tab].pull(&self.storage),
            11 => self.leave_for(tab, |this| match this.any_stored() {
                Some((key, entry)) => Writer::new(&entry.text, Some(key)),
                None => Writer::new(TALK, None),
            }),
            12 => self
                .links
                .push(link::encode(&self.tabs[tab].settled().text())),
            13 => self.leave_for(tab, |this| {
                let text = this
                    .rng
                    .choice(&this.links)
                    .map_or(TALK.to_owned(), |it| link::decode(it).unwrap());
                let file = copy::of_file(&text.replace('\n', "\r\n"), "talk.md", "redis", "redis")
                    .unwrap();
                let mut copy = Writer::new(&file.text(), None);
                copy.store(&this.storage, "redis", this.now);
                copy
            }),
            14 => self.storage.is_full.set(self.rng.u8(..3) == 0),
            15 => {
                if let Some((key, entry)) = self.any_stored() {
                    library::set_deleted(&self.storage, &key, !entry.is_deleted);
                    if let Some(version) = self.rng.choice(library::versions(&self.storage, &key)) {
                        self.tabs[tab].restore(&version.text);
                    }
                }
            }
            16 => self.exports.push(library::export(&self.storage)),
            _ => import(
                &self.storage,
                self.rng.choice(&self.exports).map_or(&[], Vec::as_slice),
            ),
        }
        if self.rng.bool() {
            self.save(tab);
        }
    }
}

fn import(storage: &Storage, entries: &[(String, String)]) {
    let entry = |name: &str| {
        entries
            .iter()
            .find(|it| it.0 == name)
            .map(|it| it.1.as_str())
    };
    for key in entries.iter().filter_map(|it| library::exported_key(&it.0)) {
        let is_refused = library::import(storage, key, &entry).is_err();
        assert!(!is_refused || storage.is_full.get());
    }
}

#[test]
fn no_word_is_lost_by_edits_tabs_links_files_reloads_or_full_storage() {
    for seed in test_kit::seeds(300) {
        let storage = Storage::default();
        let mut first = Writer::new(TALK, None);
        first.store(&storage, "redis", 0);
        let second = Writer::new(TALK, first.key().map(str::to_owned));
        let mut browser = Browser {
            rng: Rng::with_seed(seed),
            storage,
            tabs: [first, second],
            words: Vec::new(),
            links: Vec::new(),
            exports: Vec::new(),
            now: 0,
        };
        let assert_stored = |storage: &Storage, words: &[String], step: usize| {
            let stored = stored_text(storage);
            let lost = Vec::from_iter(words.iter().filter(|it| !stored.contains(*it)));
            assert!(lost.is_empty(), "seed {seed}, step {step}: {lost:?}");
        };
        for step in 0..STEPS {
            browser.step();
            if browser.tabs.iter_mut().all(Writer::is_safe) {
                assert_stored(&browser.storage, &browser.words, step);
            }
        }
        browser.storage.is_full.set(false);
        for tab in 0..2 {
            assert_ne!(browser.save(tab), Saved::Refused);
            assert!(browser.tabs[tab].is_safe(), "seed {seed}");
        }
        let elsewhere = Storage::default();
        import(&elsewhere, &library::export(&browser.storage));
        assert_stored(&elsewhere, &browser.words, STEPS);
    }
}
