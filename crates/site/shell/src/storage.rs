//! The site's browser storage: JSON values by key. No other Rust module accesses the storage; of the scripts,
//! `web/js/page/start.js` sets work aside after a crash, and `web/static/theme.js` and `language.js` read preferences.
//! `web/js/offline/export.js` exports the work when the site is gone, so it knows the keys too.
//!
//! Storage may be unavailable: if the user blocks site data, even accessing it throws. Reads then find nothing, writes
//! fail, and everything else works. Call these only in effects and click handlers: the pre-renderer has no storage.
//!
//! Storage belongs to the origin, which several courses may share. Callers name keys as on Lockstep's own site, and
//! [`stored_key`] moves them into the course's namespace.
//!
//! # Keys
//!
//! All keys start with `lockstep.`, a playground's `<lesson>` is `play-<world>`, and that of a notebook which you answer is `notebook_<id>`.
//!
//! | Key | Value | Written by |
//! | --- | --- | --- |
//! | `theme` | `"light"` or `"dark"`; absent to follow the system | `site::theme` |
//! | `lang` | `"en"` or `"zh"`, once chosen | `site::language` |
//! | `slash` | `"off"` if the `/` key should not open the search | `site::search` |
//! | `reading` | `true` after "Just let me read": no text is veiled | lesson page |
//! | `still` | `true` if the stage should not follow the text | lesson page |
//! | `track` | the track that "Next" follows; absent for the whole curriculum | home, through `site::track` |
//! | `last` | the lesson that you last worked on, for the home page | lesson page |
//! | `work.<lesson>` | cells, answers, the run and their earlier versions: see `site::work` | lesson page; home, on importing all work |
//! | `answers.<lesson>` | the log of first answers and reviews, as one string of lines | `site::journal` |
//! | `notes.<lesson>` | the learner's notes | `site::journal` |
//! | `former-notes.<lesson>` | hashes of the notes that were edited or deleted, as one string of lines | `site::journal` |
//! | `unread-notes.<lesson>` | an entry of notes that could not be read when a note was saved | `site::journal` |
//! | `followed.<lesson>` | what the lesson has inherited from one that was split, as one string of lines | `site::succession` |
//! | `rechecked.<lesson>` | which accepted answers pass the current judge | lesson page, through `site::work::rechecked` |
//! | `before.<lesson>` | replaced work, which the lesson page moves into the earlier versions | earlier releases |
//! | `unread-work.<lesson>` | an entry of work that could not be read when it was overwritten | `site::work` |
//! | `replaying.<lesson>` | set while the saved run is replayed | lesson page |
//! | `handoff` | a lesson's run, passed to the playground | "Continue in the playground" |
//! | `moves.play-<world>` | commands that the playground adds to its opening, once | home's cluster |
//! | `progress.<lesson>` | `{"done", "steps_done", "steps"}`, for the home page | lesson page |
//! | `view.<lesson>` | `"time"` if the timeline's axis is time; absent if it is events | lesson page |
//! | `typed.<lesson>` | the latest 40 KB of commands as they were typed, for the scrollback | a playground's terminal |
//! | `aside.<lesson>` | work set aside after a lesson failed twice, or that an import replaced | `web/js/page/start.js`; earlier releases |
//! | `notebook.<key>` | a notebook of yours: see `notebook::library` | its page; the list; home, on importing all work |
//! | `notebook-versions.<key>` | its earlier versions | the same |
//! | `notebook-handover` | a file or a run, on its way to a notebook's page (session storage) | `site::notebooks` |
//! | `figure.<path>` | the figure on the stage when this tab left the page (session storage) | `web/js/page/follow.js` |
//! | `settings.<path>` | a laboratory's settings, with what its address leaves out (session storage) | the laboratories |
//! | `failed.<path>` | how often a page has failed in this tab (session storage) | `web/js/page/start.js` |
//!
//! **Export my work** has every key but those of the tab, and `rechecked`, `replaying`, `handoff` and `moves`, which the page makes again.
//! A browser test reads this table to check that. [`large`] has the values that do not fit here.
//!
//! A course's namespace is `lockstep.course.<id>.`; this module and `web/js/page/start.js` take the id from `<html data-course>`.
//! The preferences `theme`, `lang`, `slash`, `reading` and `still` hold for the whole origin, and a key with a path needs no namespace.
//! `web/static/theme.js` reads `theme`, `reading` and `still` before the first paint, and `language.js` does so for the language on `/`.

pub mod large;

use gloo::storage::{LocalStorage, Storage as _};
use serde::Serialize;
use serde::de::DeserializeOwned;
use web_sys::Storage;

/// The storage, if it can be used. gloo would panic where it cannot, so every access starts here.
fn storage() -> Option<Storage> {
    // An embedded run must neither show nor change the reader's own work.
    if crate::frame::is_embedded() {
        return None;
    }
    readable(gloo::utils::window().local_storage().ok()??)
}

/// Some browsers hand out a storage, and then throw on every access.
fn readable(storage: Storage) -> Option<Storage> {
    storage.get_item("").is_ok().then_some(storage)
}

/// The reader's preferences, which hold for every course on the origin.
const SHARED: [&str; 5] = ["theme", "lang", "slash", "reading", "still"];

/// The key in the browser's storage: in a course, `lockstep.work.x` is stored as `lockstep.course.<id>.work.x`.
/// `web/js/page/start.js` does the same.
#[must_use]
pub fn stored_key(name: &str) -> String {
    match (course_id(), name.strip_prefix("lockstep.")) {
        (Some(id), Some(rest)) if !SHARED.contains(&rest) => format!("lockstep.course.{id}.{rest}"),
        _ => name.to_owned(),
    }
}

/// The id of the course that this page belongs to; `None` on Lockstep's own site.
pub(crate) fn course_id() -> Option<String> {
    gloo::utils::document_element().get_attribute("data-course")
}

/// Whether storage is available.
#[must_use]
pub fn is_available() -> bool {
    storage().is_some()
}

/// The value stored under `name`, if it parses as a `T`.
#[must_use]
pub fn get<T: DeserializeOwned>(name: &str) -> Option<T> {
    storage()?;
    LocalStorage::get(stored_key(name)).ok()
}

/// The string stored under `name`. The browser parses it, so that a page needs no JSON parser for its preferences.
pub(crate) fn string(name: &str) -> Option<String> {
    js_sys::JSON::parse(&text(name)?).ok()?.as_string()
}

/// Whether anything is stored under `name`.
#[must_use]
pub fn has(name: &str) -> bool {
    storage().is_some_and(|storage| matches!(storage.get_item(&stored_key(name)), Ok(Some(_))))
}

/// Stores a value under `name`. Returns `false` if storage is unavailable or full.
pub fn set(name: &str, value: &(impl Serialize + ?Sized)) -> bool {
    is_available() && LocalStorage::set(stored_key(name), value).is_ok()
}

/// The entry under a name, unparsed.
#[must_use]
pub fn text(name: &str) -> Option<String> {
    storage()?.get_item(&stored_key(name)).ok()?
}

/// Stores a raw entry, as returned by [`text`]. Returns `false` if storage is unavailable or full.
pub fn set_text(name: &str, text: &str) -> bool {
    storage().is_some_and(|storage| storage.set_item(&stored_key(name), text).is_ok())
}

/// Removes the entry under `name`.
pub fn remove(name: &str) {
    if let Some(storage) = storage() {
        // Removing a missing entry is not an error.
        let _ = storage.remove_item(&stored_key(name));
    }
}

/// Moves an entry to another name without parsing it. The original is removed only once the copy is stored.
pub fn rename(from: &str, to: &str) {
    if let Some(storage) = storage()
        && let Ok(Some(text)) = storage.get_item(&stored_key(from))
        && storage.set_item(&stored_key(to), &text).is_ok()
    {
        // A failure only leaves a duplicate.
        let _ = storage.remove_item(&stored_key(from));
    }
}

/// The names of all entries. Only Lockstep's own site needs them, so a course has none.
#[must_use]
pub fn names() -> Vec<String> {
    let Some(storage) = storage().filter(|_| course_id().is_none()) else {
        return Vec::new();
    };
    let indexes = 0..storage.length().unwrap_or(0);
    indexes
        .filter_map(|index| storage.key(index).ok()?)
        .collect()
}

fn of_tab() -> Option<Storage> {
    readable(gloo::utils::window().session_storage().ok()??)
}

/// The text that this tab keeps under a name.
#[must_use]
pub fn text_in_tab(name: &str) -> Option<String> {
    of_tab()?.get_item(name).ok()?
}

/// Keeps a text for as long as the tab, if the browser allows that.
pub fn set_text_in_tab(name: &str, text: &str) {
    of_tab().and_then(|storage| storage.set_item(name, text).ok());
}

/// Removes such a text.
pub(crate) fn remove_from_tab(name: &str) {
    of_tab().and_then(|storage| storage.remove_item(name).ok());
}
