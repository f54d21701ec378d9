//! Opens all the work in lessons and playgrounds that earlier releases stored, without a browser.
//!
//! tests/compat/README.md describes the files, and says what is left to the browser.

mod compare;
mod page;
mod spelling;

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::rc::Rc;

use lesson::{Block, Lesson, SavedWork};
use serde::Deserialize;
use serde_json::Value;
use web::site::all_work::AllWork;

use compare::{Recorded, differences};

/// The state of one browser.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Entry {
    link: Option<String>,
    embed: Option<String>,
    stored: Option<BTreeMap<String, String>>,
    #[serde(rename = "notebook")]
    saved_work: Option<String>,
    /// The pages that its release left out of the exported file.
    #[serde(default, rename = "notInNotebook")]
    not_in_work: Vec<String>,
    shown: BTreeMap<String, Value>,
}

/// A form in which work was stored.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Form {
    Link,
    Embed,
    Storage,
    SavedWork,
}

/// The work of a page in one form: a link's hash, or an export.
enum Item<'a> {
    Link(&'a str),
    Embed(&'a str),
    Storage(SavedWork),
    SavedWork(SavedWork),
}

impl Item<'_> {
    fn form(&self) -> Form {
        match self {
            Item::Link(_) => Form::Link,
            Item::Embed(_) => Form::Embed,
            Item::Storage(_) => Form::Storage,
            Item::SavedWork(_) => Form::SavedWork,
        }
    }
}

impl Entry {
    /// Each form that holds the work of a page.
    fn items(&self, folder: &Path, path: &str, lesson: &Lesson) -> Vec<Item<'_>> {
        let mut items = Vec::from_iter(self.link.as_deref().map(Item::Link));
        if let Some(address) = &self.embed {
            let hash = address.strip_prefix(web::frame::QUERY);
            let hash = hash.expect("the query still asks for an embedded run");
            items.push(Item::Embed(hash));
        }
        if let Some(stored) = &self.stored {
            let json = &stored[&format!("lockstep.work.{}", lesson.id)];
            let work = serde_json::from_str(json).expect("the stored work parses");
            items.push(Item::Storage(work));
        }
        if let Some(name) = &self.saved_work
            && !self.not_in_work.iter().any(|left| left == path)
        {
            items.push(Item::SavedWork(import(&folder.join(name), &lesson.id)));
        }
        items
    }
}

/// A lesson's work in an exported file, which may hold all work.
fn import(file: &Path, lesson: &str) -> SavedWork {
    let text = lesson::text::read(&fs::read(file).unwrap()).expect("the file is text");
    if file.extension().is_some_and(|suffix| suffix == "json") {
        let whole = AllWork::parse(&text).expect("the export of all work parses");
        return whole.of_lesson(lesson).expect("it has the lesson").clone();
    }
    SavedWork::parse(&text, "work.md").expect("the export parses")
}

/// Since this release, nearly every sentence and many commands were reworded, but no result has
/// changed. So its saved work must open without a question or a notice.
const ONLY_REWORDED: &str = "fa12af9";

/// Opens each item of an entry. Returns their number, and how they differ from what the release showed.
fn open(folder: &Path, json: &str) -> (usize, Vec<String>) {
    let entry: Entry = serde_json::from_str(json).expect("the entry parses");
    let mut opened = 0;
    let mut wrong = Vec::new();
    // Home and the laboratories with settings of their own record no cells.
    let pages = entry.shown.iter();
    for (path, was) in pages.filter(|(_, was)| was.get("cells").is_some()) {
        let was = Recorded::deserialize(was).expect("the recording parses");
        let (lesson, lang) = page::at(path);
        let lesson = Rc::new(lesson);
        for item in entry.items(folder, path, &lesson) {
            let form = item.form();
            let now = page::open(&lesson, lang, item);
            opened += 1;
            let mut found = differences(&was, &now, form);
            let is_quiet = !now.has_asked && now.sheet.notices.changed.is_empty();
            if folder.ends_with(ONLY_REWORDED) && form == Form::Storage && !is_quiet {
                found.push("asks which version to keep, or reports a changed result".to_owned());
            }
            let found = found.into_iter();
            wrong.extend(found.map(|difference| format!("{form:?}, {path}: {difference}")));
        }
    }
    (opened, wrong)
}

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("compat")
}

fn children(folder: &Path) -> Vec<PathBuf> {
    let entries = folders::list(folder).unwrap();
    entries.into_iter().map(|entry| entry.into_path()).collect()
}

#[test]
fn all_work_that_a_release_stored_opens_as_it_was() {
    /// The items of the first six releases.
    const AT_LEAST: usize = 240;
    let mut opened = 0;
    let mut wrong = Vec::new();
    for folder in children(&releases()).iter().filter(|path| path.is_dir()) {
        for file in children(folder) {
            let name = file.strip_prefix(releases()).unwrap().to_string_lossy();
            if name.ends_with(".json") && !name.ends_with(".notebook.json") {
                // A failed test prints this, which names the file that caused a panic.
                println!("{name}");
                let (count, found) = open(folder, &fs::read_to_string(&file).unwrap());
                opened += count;
                wrong.extend(found.iter().map(|found| format!("{name}, {found}")));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(opened >= AT_LEAST, "only {opened} items were opened");
}

/// The lessons have changed too little since these releases to need a migration, so this updates one.
#[test]
fn stored_work_follows_an_update_of_its_lesson() {
    let (lesson, lang) = page::at("lessons/elections/");
    let mut updated = lesson.clone();
    updated.version.push('+');
    let first = updated.blocks.iter_mut().find_map(|block| match block {
        Block::Cell(cell) => Some(cell),
        _ => None,
    });
    first.unwrap().input.push_str("\nstatus");
    let [lesson, updated] = [lesson, updated].map(Rc::new);
    let fresh = page::open(&updated, lang, Item::Link(""));
    let script = fresh.commands(&fresh.own_player, 0);
    for file in ["9d9359a/elections.en.json", "6cf24de/elections.en.json"] {
        let entry: Entry =
            serde_json::from_slice(&fs::read(releases().join(file)).unwrap()).unwrap();
        let json = &entry.stored.unwrap()["lockstep.work.elections"];
        let work: SavedWork = serde_json::from_str(json).unwrap();
        let open = |lesson, work: &SavedWork| page::open(lesson, lang, Item::Storage(work.clone()));
        let [before, after] = [&lesson, &updated].map(|lesson| open(lesson, &work));
        assert_eq!(after.commands(&after.own_player, 0), script, "{file}");
        let own_run =
            |page: &page::Page| page.commands(&page.own_player, page.own_player.current());
        assert_eq!(own_run(&after), own_run(&before), "{file}");

        // Work without forks has only its place, which is now one command later.
        let mut unforked = open(
            &lesson,
            &SavedWork {
                branches: Vec::new(),
                branch: 0,
                ..work
            },
        )
        .own_work;
        unforked.cells.clear();
        let [before, after] =
            [&lesson, &updated].map(|lesson| open(lesson, &unforked).own_player.position());
        assert_eq!(after, before + 1, "{file}");
    }
}

#[test]
fn a_changed_fact_is_reported() {
    const ETCD: &str = "0c8c20c/etcd.en.json";
    const OLDEST: &str = "9d9359a/elections.en.json";
    const REWORDED: &str = "fa12af9/revisions.en.json";
    const FORKED: &str = "6cf24de/elections.en.json";
    const BUILD: &str = "9bbcf18/build-timers.en.json";
    // In this file, replace a text with another, and expect a difference that says this.
    for [file, text, other, expected] in [
        [ETCD, "1000ms.14", "1000ms.13", "is at command 13, not 14"],
        [ETCD, ";wait+1000ms.14", ".14", "has 14 commands, not 15"],
        [ETCD, "restart+m1", "restart+m2", "has no `restart m1`"],
        [ETCD, "\"agreed\"", "\"vetoed\"", "does not print `vetoed`"],
        [ETCD, "\"12\"", "\"77\"", "its table has no row"],
        [ETCD, "in term 3.", "in term 9.", "says `m2 is the leader"],
        [OLDEST, "up to 4", "up to 77", "does not show 77"],
        [OLDEST, "\"text\": \"", "\"text\": \"x", "a text is gone"],
        [OLDEST, "\"n2\"", "\"n4\"", "the answer `n4` is gone"],
        [OLDEST, r#"solved\":true"#, r#"solved\":false"#, "solved"],
        [REWORDED, "revision 4", "revision 9", "a changed result"],
        [BUILD, r"sift(down)\\n", r"sift\\n", "the code of heap"],
        [FORKED, "\"cut 3\"", "\"cut 4\"", "no branch has"],
        [FORKED, "\"name\": \"n2", "\"name\": \"n9", "no branch has"],
        [
            "6cf24de/play-cluster.en.json",
            "” is on 3",
            "” is on 2",
            "says `m1 returns",
        ],
    ] {
        let file = releases().join(file);
        let changed = fs::read_to_string(&file).unwrap().replace(text, other);
        let (_, wrong) = open(file.parent().unwrap(), &changed);
        let is_reported = wrong.iter().any(|found| found.contains(expected));
        assert!(is_reported, "`{text}` as `{other}`: {wrong:#?}");
    }
}
