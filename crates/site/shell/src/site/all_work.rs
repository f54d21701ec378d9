//! All work: the learner's work on all lessons, as one file that can be imported again.
//!
//! ```json
//! { "lockstep": 1, "course": "", "name": "Ada",
//!   "lessons": { "shuffle": { "work": { "lesson": "shuffle", .. }, "progress": { "done": false, .. } } },
//!   "journals": { "shuffle": { "answers": ["1767139200 first-wrong share even"], "notes": [ .. ] } },
//!   "entries": { "track": "\"hour\"", "last": "\"shuffle\"" } }
//! ```
//!
//! A single lesson is exported as readable Markdown (`lesson_page::saving::export`). This file is
//! for moving to another browser or machine, or for a backup. It holds the browser's stored work,
//! and importing it merges that with the work and the journals here (see `site::work`). Your own notebooks are among its entries.

use std::collections::BTreeMap;
use std::rc::Rc;

use gloo::file::futures::read_as_bytes;
use lesson::format::notebook::ID_PREFIX;
use lesson::format::{front_value, is_id};
use lesson::{Journal, SavedWork, Sentence};
use notebook::library;
use serde::{Deserialize, Serialize};
use web_sys::File;

use super::progress::{self, Progress};
use super::work::{self, Browser, Imported, Stored, slot_key};
use super::{journal, work::versions::Versions};
use crate::storage;

mod identity;
pub(crate) use identity::other_course;

mod marks;
pub(crate) mod section;
pub use section::open_export;
mod summary;

/// The version that this code writes, and the only one it reads.
const VERSION: u32 = 1;

/// All saved work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AllWork {
    /// The version of the format.
    lockstep: u32,
    /// The id of its course; empty for Lockstep's own site, and absent in files of earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    course: Option<String>,
    /// The name that the learner gave, if any.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    name: String,
    /// By the lesson's id.
    lessons: BTreeMap<String, SavedLesson>,
    /// The answers and notes, by the lesson's id. A lesson can have them without any work.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    journals: BTreeMap<String, Journal>,
    /// The other entries of the storage, unparsed, by their keys without `lockstep.`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    entries: BTreeMap<String, String>,
}

/// The names of the site's own entries, and of a lesson's that may not be in its [`SavedLesson`].
const SITE_ENTRIES: [&str; 7] = [
    "theme", "lang", "slash", "reading", "still", "track", "last",
];
const LESSON_ENTRIES: [&str; 9] = [
    "before",
    "aside",
    "view",
    "progress",
    "typed",
    "former-notes",
    "unread-notes",
    "unread-work",
    "followed",
];

/// The keys of [`AllWork::entries`].
fn entry_keys(lessons: &[&str]) -> Vec<String> {
    let of_lesson = |id| LESSON_ENTRIES.map(|name| format!("{name}.{id}"));
    let site = SITE_ENTRIES.map(str::to_owned).into_iter();
    site.chain(lessons.iter().flat_map(of_lesson)).collect()
}

/// Whether work under this ID is a reader's answers to a notebook.
fn is_of_notebook(id: &str) -> bool {
    id.strip_prefix(ID_PREFIX).is_some_and(is_id)
}

/// The IDs of the notebooks that this browser has answers or notes on.
fn answered_notebooks() -> Vec<String> {
    let mut ids = Vec::new();
    for name in storage::names() {
        let id = name.rsplit('.').next().unwrap_or_default().to_owned();
        if is_of_notebook(&id) && !ids.contains(&id) {
            ids.push(id);
        }
    }
    ids
}

/// The saved work of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct SavedLesson {
    work: SavedWork,
    #[serde(default)]
    progress: Progress,
    #[serde(default, skip_serializing_if = "Versions::is_empty")]
    versions: Versions,
    /// The entries named in [`EXTRAS`] that the lesson has.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    extras: BTreeMap<String, String>,
}

/// What else the browser stores per lesson, as `lockstep.<name>.<lesson>`: work that was replaced or set aside, and view settings.
const EXTRAS: [&str; 3] = ["before", "aside", "view"];

impl SavedLesson {
    /// Its work, with the slots of earlier releases among its versions.
    fn to_stored(&self) -> Stored {
        let mut versions = self.versions.clone();
        for slot in ["aside", "before"] {
            let earlier = self.extras.get(slot).and_then(|text| Stored::parse(text));
            if let Some(earlier) = earlier.filter(|it| it.work.lesson == self.work.lesson) {
                versions.add_older(&earlier.versions.unwrap_or_default());
                versions.keep_page(&earlier.work, &self.work);
            }
        }
        Stored {
            work: Rc::new(self.work.clone()),
            versions: Some(versions),
        }
    }
}

/// Reads and decodes a chosen file. The browser's own decoding assumes UTF-8 and silently replaces invalid bytes.
///
/// # Errors
/// If the file cannot be read or decoded.
pub async fn text_of(file: &File) -> Result<String, Sentence> {
    let gone = || Sentence::new("the browser cannot read it", "浏览器读不了这个文件");
    let bytes = read_as_bytes(&file.clone().into()).await;
    lesson::text::read(&bytes.map_err(|_| gone())?).map_err(lesson::text::refusal)
}

/// Why a file can't be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImportError {
    /// It has a newer format version.
    TooNew(u32),
    /// It is not an export. Holds the parser's message.
    Malformed(String),
    /// It cannot be read as text.
    NoText(Sentence),
    /// Work is stored under another lesson's ID.
    Misfiled {
        /// The ID that it is stored under.
        under: String,
        /// The lesson that it belongs to.
        of: String,
    },
}

impl AllWork {
    /// The saved work of these lessons. Call it only in response to a click: the pre-renderer has no storage.
    fn from_storage<'a>(lessons: impl Iterator<Item = &'a str>, name: &str) -> AllWork {
        let answered = answered_notebooks();
        let ids: Vec<&str> = lessons
            .map(|it| -> &str { it })
            .chain(answered.iter().map(String::as_str))
            .collect();
        let journals = ids.iter().map(|id| ((*id).to_owned(), journal::read(id)));
        let journals = journals.filter(|(_, journal)| !journal.is_empty());
        let lessons = ids.iter().copied().filter_map(|id| {
            let Stored { work, versions } = Stored::read(&Browser, id)?;
            let progress = storage::get(&progress::key(id)).unwrap_or_default();
            let extra = |name: &str| Some((name.to_owned(), storage::text(&slot_key(name, id))?));
            let extras = EXTRAS.into_iter().filter_map(extra).collect();
            Some((
                id.to_owned(),
                SavedLesson {
                    work: Rc::unwrap_or_clone(work),
                    progress,
                    versions: versions.unwrap_or_default(),
                    extras,
                },
            ))
        });
        let lessons: BTreeMap<String, SavedLesson> = lessons.collect();
        let entry = |key: String| {
            let text = match key
                .split_once('.')
                .map(|(name, id)| (name, id, lessons.contains_key(id)))
            {
                Some((name, _, true)) if name == "progress" || EXTRAS.contains(&name) => None,
                // A later release may be able to read it.
                Some(("unread-work", id, false)) if storage::has(&work::key(id)) => {
                    storage::text(&work::key(id))
                }
                _ => storage::text(&format!("lockstep.{key}")),
            };
            Some((key, text?))
        };
        AllWork {
            lockstep: VERSION,
            course: Some(storage::course_id().unwrap_or_default()),
            name: name.trim().to_owned(),
            entries: entry_keys(&ids)
                .into_iter()
                .filter_map(entry)
                .chain(library::export(&Browser))
                .collect(),
            lessons,
            journals: journals.collect(),
        }
    }

    /// Parses an export.
    ///
    /// # Errors
    /// If any part of it is invalid; a file is never imported partially.
    pub fn parse(text: &str) -> Result<AllWork, ImportError> {
        #[derive(Deserialize)]
        struct Version {
            lockstep: u32,
        }
        let malformed = |error: serde_json::Error| ImportError::Malformed(error.to_string());
        // Check the version first: a newer file may differ in everything else.
        let Version { lockstep } = serde_json::from_str(text).map_err(malformed)?;
        if lockstep > VERSION {
            return Err(ImportError::TooNew(lockstep));
        }
        let whole: AllWork = serde_json::from_str(text).map_err(malformed)?;
        match whole
            .lessons
            .iter()
            .find(|(id, kept)| **id != kept.work.lesson)
        {
            None => Ok(whole),
            Some((under, kept)) => Err(ImportError::Misfiled {
                under: under.clone(),
                of: kept.work.lesson.clone(),
            }),
        }
    }

    /// The id of the course that it was exported from, which is empty for Lockstep's own site. `None` if it names none.
    #[must_use]
    pub fn course(&self) -> Option<&str> {
        self.course.as_deref()
    }

    /// The name that the learner gave; empty if none.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The work on one lesson.
    #[must_use]
    pub fn of_lesson(&self, id: &str) -> Option<&SavedWork> {
        Some(&self.lessons.get(id)?.work)
    }

    /// The answers and notes of one lesson.
    #[must_use]
    pub fn journal(&self, id: &str) -> Option<&Journal> {
        self.journals.get(id)
    }

    /// The keys of the learner's own notebooks.
    fn notebooks(&self) -> impl Iterator<Item = &str> {
        self.entries
            .keys()
            .filter_map(|name| library::exported_key(name))
    }

    /// Reads either export: all work, or one page's Markdown.
    fn of_any(text: &str, name: &str) -> Result<AllWork, ImportError> {
        if front_value(text, "lesson").is_none() {
            return AllWork::parse(text);
        }
        let work =
            SavedWork::parse(text, name).map_err(|it| ImportError::Malformed(it[0].to_string()))?;
        let (id, journal) = (work.lesson.clone(), Journal::from_markdown(text));
        let lesson = SavedLesson {
            work,
            progress: Progress::default(),
            versions: Versions::default(),
            extras: BTreeMap::new(),
        };
        let mut all = AllWork {
            lockstep: VERSION,
            course: SavedWork::course_of(text),
            name: String::new(),
            lessons: BTreeMap::new(),
            journals: BTreeMap::new(),
            entries: BTreeMap::new(),
        };
        if !journal.is_empty() {
            all.journals.insert(id.clone(), journal);
        }
        all.lessons.insert(id, lesson);
        Ok(all)
    }

    /// The ids of the lessons with work or a journal.
    fn ids(&self) -> impl Iterator<Item = &String> {
        let without_work = |id: &&String| !self.lessons.contains_key(*id);
        self.lessons
            .keys()
            .chain(self.journals.keys().filter(without_work))
    }

    /// The work on every lesson, ordered by the lesson's id.
    pub fn into_pages(self) -> impl Iterator<Item = SavedWork> {
        self.lessons.into_values().map(|saved| saved.work)
    }

    /// The content of the exported file.
    fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("texts and numbers are written as JSON") + "\n"
    }

    /// Imports it into the browser's storage.
    fn open<'a>(&self, known: impl Iterator<Item = &'a str>) -> ImportReport {
        let has_notebooks = storage::course_id().is_none();
        let answered = self.ids().filter(|id| has_notebooks && is_of_notebook(id));
        let known: Vec<&str> = known
            .map(|it| -> &str { it })
            .chain(answered.map(String::as_str))
            .collect();
        let mut opened = ImportReport::default();
        for key in self.notebooks().filter(|_| has_notebooks) {
            match library::import(&Browser, key, &|name| {
                self.entries.get(name).map(String::as_str)
            }) {
                Ok(title) => opened.opened.push(title),
                Err(title) => opened.refused.push(title),
            }
        }
        for id in self.ids() {
            let name = id.clone();
            if !known.contains(&id.as_str()) {
                opened.unknown.push(name);
                continue;
            }
            if self
                .journal(id)
                .is_some_and(|imported| !journal::import(id, imported))
            {
                opened.refused.push(name);
                continue;
            }
            let Some(kept) = self.lessons.get(id) else {
                opened.opened.push(name);
                continue;
            };
            match work::import(&Browser, &kept.to_stored(), journal::now()) {
                Imported::Added => {}
                Imported::Displaced => opened.displaced.push(name.clone()),
                Imported::Refused => {
                    opened.refused.push(name);
                    continue;
                }
            }
            // A failure is harmless: progress only marks the lesson list, and the lesson rewrites it.
            let own: Progress = storage::get(&progress::key(id)).unwrap_or_default();
            if kept.progress.steps > 0
                && (own.done, own.steps_done) <= (kept.progress.done, kept.progress.steps_done)
            {
                storage::set(&progress::key(id), &kept.progress);
            }
            // The slots that could be read are among the versions now.
            for (extra, text) in &kept.extras {
                let key = slot_key(extra, id);
                let is_left = EXTRAS.contains(&extra.as_str()) && Stored::parse(text).is_none();
                if is_left && !storage::has(&key) {
                    storage::set_text(&key, text);
                }
            }
            opened.opened.push(name);
        }
        // This browser's own choices stay.
        for key in entry_keys(&known) {
            let stored = format!("lockstep.{key}");
            if let Some(text) = self.entries.get(&key).filter(|_| !storage::has(&stored)) {
                storage::set_text(&stored, text);
            }
        }
        opened
    }
}

/// The outcome of importing each lesson of a file, by ID.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ImportReport {
    opened: Vec<String>,
    /// Those of them in which some of the work here has become an earlier version.
    displaced: Vec<String>,
    /// The lessons that this site does not have.
    unknown: Vec<String>,
    /// The lessons that could not be stored.
    refused: Vec<String>,
    /// Whether the browser has refused an imported table's data.
    lacks_files: bool,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::strings::Lang;

    fn work(lesson: &str) -> SavedLesson {
        SavedLesson {
            work: SavedWork {
                lesson: lesson.to_owned(),
                version: "1".to_owned(),
                position: 3,
                ..SavedWork::default()
            },
            progress: Progress {
                done: false,
                steps_done: 2,
                steps: 9,
            },
            versions: Versions::default(),
            extras: [("view".to_owned(), "\"time\"".to_owned())].into(),
        }
    }

    fn filed_under(id: &str) -> AllWork {
        let journal = Journal {
            answers: vec!["7 first-wrong p x".to_owned()],
            notes: vec![lesson::Note::default()],
        };
        AllWork {
            lockstep: VERSION,
            course: Some("caching".to_owned()),
            name: "Ada".to_owned(),
            lessons: [(id.to_owned(), work("shuffle"))].into(),
            journals: [(id.to_owned(), journal)].into(),
            entries: [("track".to_owned(), "\"hour\"".to_owned())].into(),
        }
    }

    #[test]
    fn an_export_names_the_tables_that_it_lacks() {
        let mut whole = filed_under("shuffle");
        let mut sql = work("play-sql");
        sql.work.branches.push(lesson::SavedBranch {
            name: "main".to_owned(),
            from: None,
            steps: vec![lesson::SavedStep {
                name: String::new(),
                continues: false,
                script: "import small \"a\"\nimport sales --not-saved\nimport old\n".to_owned(),
            }],
        });
        whole.lessons.insert("play-sql".to_owned(), sql);
        let pages = [("play-sql", "SQL"), ("mvcc", "MVCC"), ("wheel", "Wheel")];
        let pages = pages.map(|(id, title)| (id.to_owned(), title.to_owned()));
        let status = summary::of_export(&whole, &pages, Lang::En);
        assert!(
            status.starts_with("Saved: one lesson and one playground. "),
            "{status}"
        );
        assert!(status.contains(": sales, old (SQL). "), "{status}");
    }

    #[test]
    fn what_is_written_is_read_again() {
        let whole = filed_under("shuffle");
        assert_eq!(AllWork::parse(&whole.to_json()), Ok(whole.clone()));
        assert_eq!(
            whole.of_lesson("shuffle").map(|work| work.position),
            Some(3)
        );
        assert_eq!(whole.of_lesson("mvcc"), None);
    }

    #[test]
    fn a_file_of_another_kind_says_what_is_wrong() {
        let malformed = |text: &str| match AllWork::parse(text) {
            Err(ImportError::Malformed(words)) => words,
            other => panic!("{text}: {other:?}"),
        };
        assert!(malformed("---\nlesson: shuffle\n").contains("line 1"));
        assert!(malformed("{}").contains("lockstep"));
        assert!(malformed(r#"{"lockstep":1}"#).contains("lessons"));
        assert!(malformed(r#"{"lockstep":1,"lessons":{"a":{"work":{}}}}"#).contains("lesson"));
        assert_eq!(
            AllWork::parse(r#"{"lockstep":2,"shelves":[]}"#),
            Err(ImportError::TooNew(2))
        );
        let misfiled = filed_under("mvcc");
        assert_eq!(
            AllWork::parse(&misfiled.to_json()),
            Err(ImportError::Misfiled {
                under: "mvcc".to_owned(),
                of: "shuffle".to_owned(),
            })
        );
    }

    #[test]
    fn no_damage_to_a_file_panics() {
        let whole = filed_under("shuffle");
        let text = whole.to_json();
        for at in 0..text.len() {
            for letter in *b"{9\" " {
                let mut bytes = text.clone().into_bytes();
                bytes[at] = letter;
                // Any result is fine, as long as it does not panic.
                let _ = AllWork::parse(&String::from_utf8_lossy(&bytes));
            }
            let _ = AllWork::parse(&text[..at]);
        }
    }
}
