//! Stored work in the browser. The crate `page-model` reads, merges and writes it.

use std::rc::Rc;

pub(crate) use page_model::work::*;

use crate::storage;

pub(crate) mod achievements;
pub(crate) mod rechecked;
pub(crate) mod shelf;

/// The browser's storage.
#[derive(Debug)]
pub struct Browser;

impl Disk for Browser {
    fn read(&self, key: &str) -> Option<String> {
        storage::text(key)
    }

    fn write(&self, key: &str, text: &str) -> bool {
        storage::set_text(key, text)
    }

    fn remove(&self, key: &str) {
        storage::remove(key);
    }

    fn keys(&self) -> Vec<String> {
        storage::names()
    }

    fn shelve(&self, line: &str) -> Option<String> {
        shelf::put(line)
    }

    fn shelved(&self, id: &str) -> Option<Rc<str>> {
        shelf::get(id)
    }
}
