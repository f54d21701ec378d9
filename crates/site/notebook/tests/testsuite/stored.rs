//! The library, and what the first release of notebooks has stored.

use notebook::{Part, Saved, Writer, library, link};
use page_model::work::Disk;

use super::{Storage, TALK};

const KEY: &str = "3f9a0c71be";

fn released() -> Storage {
    let storage = Storage::default();
    let lines = Vec::from_iter(include_str!("../format-1/storage.txt").lines());
    for [key, text] in lines.as_chunks().0 {
        storage.write(key, text);
    }
    storage
}

#[test]
fn a_link_and_a_library_of_format_1_open() {
    assert_eq!(
        link::decode(include_str!("../format-1/link.txt").trim()).unwrap(),
        TALK
    );
    let storage = released();
    assert_eq!(library::list(&storage)[0].1.text, TALK);
    assert!(
        library::versions(&storage, KEY)[0]
            .text
            .ends_with("# Counters\n")
    );
}

#[test]
fn two_tabs_that_edit_give_two_notebooks_and_an_idle_one_follows() {
    let storage = released();
    let [mut first, mut second, mut idle] =
        [(); 3].map(|()| Writer::new(TALK, Some(KEY.to_owned())));
    first.type_in(Part::Title, "First");
    second.type_in(Part::Title, "Second");
    assert_eq!(first.save(&storage, "redis", 1), Saved::Done);
    assert!(!second.pull(&storage));
    assert_eq!(second.save(&storage, "redis", 2), Saved::AsCopy);
    assert_eq!(idle.save(&storage, "redis", 3), Saved::Done);
    assert!(idle.pull(&storage));
    assert_eq!(idle.draft().title_text(), "First");
    let titles = Vec::from_iter(library::list(&storage).into_iter().map(|it| it.1.title));
    assert_eq!(titles, ["Second", "First"]);
}

#[test]
fn a_notebook_of_a_later_format_is_neither_listed_nor_replaced() {
    let storage = released();
    let mut writer = Writer::new(TALK, Some(KEY.to_owned()));
    let later = r#"{"format":2,"pages":[]}"#;
    storage.write(&library::entry_key(KEY), later);
    assert_eq!(library::list(&storage), []);
    writer.type_in(Part::Title, "Mine");
    assert_eq!(writer.save(&storage, "redis", 1), Saved::AsCopy);
    assert!(
        library::export(&storage)
            .iter()
            .any(|(_, text)| text == later)
    );
}

#[test]
fn importing_twice_adds_a_notebook_once() {
    let exported = library::export(&released());
    let entry = |name: &str| {
        exported
            .iter()
            .find(|it| it.0 == name)
            .map(|it| it.1.as_str())
    };
    let storage = Storage::default();
    assert_eq!(
        Writer::new(&TALK.replace("Counters", "Other"), None).store(&storage, "redis", 1),
        Saved::Done
    );
    for _ in 0..2 {
        library::import(&storage, KEY, &entry).unwrap();
    }
    assert_eq!(
        library::keys(&storage),
        [KEY.to_owned(), format!("{KEY}-2")]
    );
    assert_eq!(library::versions(&storage, &format!("{KEY}-2")).len(), 1);
}

#[test]
fn only_the_latest_versions_are_kept() {
    let storage = released();
    let mut writer = Writer::new(TALK, Some(KEY.to_owned()));
    for number in 0..40 {
        writer.restore(&TALK.replace("Counters", &format!("Take {number}")));
        writer.save(&storage, "redis", 1_800_000_000 + number);
    }
    let versions = library::versions(&storage, KEY);
    assert_eq!(versions.len(), library::VERSIONS_MAX);
    assert!(versions.last().unwrap().text.contains("Take 38,"));
}
