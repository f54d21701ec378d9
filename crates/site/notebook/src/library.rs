//! The notebooks in the browser's storage.
//!
//! ```text
//!   lockstep.notebook.<key>            { "format": 1, "world": "raft", "title": "..", "text": "..", "saved": 1767139200, "is_deleted": false }
//!   lockstep.notebook-versions.<key>   [ { "saved": 1767139000, "text": ".." } ]       the oldest first
//! ```
//!
//! Later releases must read these. Nothing here parses Markdown, so the home page can export and import them.

use lesson::format::is_id;
use lesson::format::notebook::FORMAT;
use page_model::work::{Disk, slot_key};
use serde::{Deserialize, Serialize};

const ENTRY: &str = "notebook";
const VERSIONS: &str = "notebook-versions";

/// The most earlier versions of a notebook.
pub const VERSIONS_MAX: usize = 30;

/// Their most bytes together. The latest is kept whatever its length.
const VERSIONS_BYTES_MAX: usize = 500_000;

/// A stored notebook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    /// The version of this format.
    pub format: u64,
    /// The world whose page opens it.
    pub world: String,
    /// Its title, for the list.
    pub title: String,
    /// Its Markdown.
    pub text: String,
    /// When it was saved, in seconds since 1970.
    pub saved: u64,
    /// Whether it is among the deleted ones, from where it can be restored.
    pub is_deleted: bool,
}

/// An earlier text of a notebook.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Version {
    /// When it was replaced, in seconds since 1970.
    pub saved: u64,
    /// Its Markdown.
    pub text: String,
}

/// The storage key of a notebook.
#[must_use]
pub fn entry_key(key: &str) -> String {
    slot_key(ENTRY, key)
}

fn parse(json: &str) -> Option<Entry> {
    let entry: Entry = serde_json::from_str(json).ok()?;
    // The world becomes part of an address.
    (entry.format <= FORMAT && is_id(&entry.world)).then_some(entry)
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("texts and numbers are written as JSON")
}

/// A notebook, if this release can read it.
pub fn read(disk: &dyn Disk, key: &str) -> Option<Entry> {
    parse(&disk.read(&entry_key(key))?)
}

/// Returns `false`, and changes nothing, if the storage is full.
pub fn write(disk: &dyn Disk, key: &str, entry: &Entry) -> bool {
    disk.write(&entry_key(key), &json(entry))
}

/// The keys of all notebooks, including those that this release cannot read.
pub fn keys(disk: &dyn Disk) -> Vec<String> {
    let prefix = entry_key("");
    let keys = disk.keys().into_iter();
    keys.filter_map(|it| Some(it.strip_prefix(&prefix)?.to_owned()))
        .collect()
}

/// Every notebook after its key, the latest first.
pub fn list(disk: &dyn Disk) -> Vec<(String, Entry)> {
    let mut all: Vec<(String, Entry)> = Vec::new();
    for key in keys(disk) {
        if let Some(entry) = read(disk, &key) {
            let at = all.partition_point(|(other, it)| (it.saved, other) > (entry.saved, &key));
            all.insert(at, (key, entry));
        }
    }
    all
}

/// A key that no notebook has: `wanted`, or that with a number.
pub fn free_key(disk: &dyn Disk, wanted: &str) -> String {
    let numbered = (2..).map(|number| format!("{wanted}-{number}"));
    let mut keys = std::iter::once(wanted.to_owned()).chain(numbered);
    let is_free = |key: &String| disk.read(&entry_key(key)).is_none();
    keys.find(is_free)
        .expect("there are more numbers than notebooks")
}

/// Moves a notebook to the deleted ones, or back. Returns whether that is stored.
pub fn set_deleted(disk: &dyn Disk, key: &str, is_deleted: bool) -> bool {
    read(disk, key).is_some_and(|entry| {
        write(
            disk,
            key,
            &Entry {
                is_deleted,
                ..entry
            },
        )
    })
}

/// Removes a deleted notebook for good, with its versions.
pub fn erase(disk: &dyn Disk, key: &str) {
    // Another tab may have restored it.
    if read(disk, key).is_some_and(|entry| entry.is_deleted) {
        disk.remove(&slot_key(VERSIONS, key));
        disk.remove(&entry_key(key));
    }
}

/// A notebook's earlier versions, the oldest first.
pub fn versions(disk: &dyn Disk, key: &str) -> Vec<Version> {
    let text = disk.read(&slot_key(VERSIONS, key)).unwrap_or_default();
    serde_json::from_str(&text).unwrap_or_default()
}

/// Adds versions, and drops the oldest beyond the limits. Returns `false`, and changes nothing, if the storage is full.
pub(crate) fn add_versions(disk: &dyn Disk, key: &str, new: &[Version]) -> bool {
    let mut all = versions(disk, key);
    for version in new {
        all.retain(|it| it.text != version.text);
        all.insert(
            all.partition_point(|it| it.saved <= version.saved),
            version.clone(),
        );
    }
    let bytes = |all: &[Version]| all.iter().map(|it| it.text.len()).sum::<usize>();
    while all.len() > VERSIONS_MAX || all.len() > 1 && bytes(&all) > VERSIONS_BYTES_MAX {
        all.remove(0);
    }
    new.is_empty() || disk.write(&slot_key(VERSIONS, key), &json(&all))
}

/// The entries of all notebooks as they are stored, each after its name without `lockstep.`.
pub fn export(disk: &dyn Disk) -> Vec<(String, String)> {
    let mut entries = Vec::new();
    for key in keys(disk) {
        for slot in [ENTRY, VERSIONS] {
            entries.extend(
                disk.read(&slot_key(slot, &key))
                    .map(|it| (format!("{slot}.{key}"), it)),
            );
        }
    }
    entries
}

/// The key of a notebook, given the name of its exported entry.
#[must_use]
pub fn exported_key(name: &str) -> Option<&str> {
    name.strip_prefix(ENTRY)?
        .strip_prefix('.')
        .filter(|key| is_id(key))
}

/// Adds an exported notebook, unless the storage has its text already. It never replaces one. `exported` looks up an entry by its name.
///
/// # Errors
/// The storage has no room for all of it. Either way, the result is its title.
pub fn import<'a>(
    disk: &dyn Disk,
    key: &str,
    exported: &dyn Fn(&str) -> Option<&'a str>,
) -> Result<String, String> {
    let text = exported(&format!("{ENTRY}.{key}")).unwrap_or_default();
    let entry = parse(text);
    let title = entry.as_ref().map_or(key, |it| &it.title).to_owned();
    let has_it = |own: &String| match (read(disk, own), &entry) {
        (Some(own), Some(entry)) => own.text == entry.text && (entry.is_deleted || !own.is_deleted),
        _ => disk.read(&entry_key(own)).as_deref() == Some(text),
    };
    let place = keys(disk).into_iter().find(has_it).or_else(|| {
        let place = free_key(disk, key);
        disk.write(&entry_key(&place), text).then_some(place)
    });
    let earlier = exported(&format!("{VERSIONS}.{key}")).unwrap_or_default();
    let earlier: Vec<Version> = serde_json::from_str(earlier).unwrap_or_default();
    match place {
        Some(place) if add_versions(disk, &place, &earlier) => Ok(title),
        _ => Err(title),
    }
}
