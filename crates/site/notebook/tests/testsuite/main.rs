//! The tests of notebooks that need no stage. Those of our lessons' copies are in the crate `course`.

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use labs::worlds;
use lesson::Diagnostic;
use lesson::format::notebook::{Notebook, NotebookWorld};
use page_model::work::Disk;

mod editing;
mod no_loss;
mod reading;
mod stored;

/// A notebook with every kind of block. Never edit it: it is also what the first release of notebooks has stored.
const TALK: &str = include_str!("../format-1/talk.md");

fn read(text: &str) -> Result<Notebook, Diagnostic> {
    let world = NotebookWorld {
        world_type: worlds::world_type("redis").unwrap(),
        language: "redis",
        names: &worlds::NAMES,
    };
    Notebook::read(text, "talk.md", world)
}

/// A browser's storage, which may be full.
#[derive(Default)]
struct Storage {
    entries: RefCell<BTreeMap<String, String>>,
    is_full: Cell<bool>,
}

impl Disk for Storage {
    fn read(&self, key: &str) -> Option<String> {
        self.entries.borrow().get(key).cloned()
    }

    fn write(&self, key: &str, text: &str) -> bool {
        let fits = !self.is_full.get() || self.read(key).is_some_and(|old| old.len() >= text.len());
        if fits {
            self.entries
                .borrow_mut()
                .insert(key.to_owned(), text.to_owned());
        }
        fits
    }

    fn remove(&self, key: &str) {
        self.entries.borrow_mut().remove(key);
    }

    fn keys(&self) -> Vec<String> {
        self.entries.borrow().keys().cloned().collect()
    }
}
