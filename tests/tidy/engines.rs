//! crates/README.md lists every engine with the subjects that use it. `UPDATE=1` rewrites that column.

use std::collections::{BTreeMap, BTreeSet};

use super::{NON_ENGINES, UTILITIES, dependencies, read, root};

const PAGE: &str = "crates/README.md";

/// The subject of a package that is a world or a stage.
fn subject_of(package: &str) -> Option<&str> {
    package
        .strip_suffix("-world")
        .or_else(|| package.strip_suffix("-stage"))
}

/// Links to the subjects whose world or stage depends directly on `engine`.
fn subjects_cell(engine: &str, needs: &BTreeMap<String, BTreeSet<String>>) -> String {
    let subjects: BTreeSet<&str> = needs
        .iter()
        .filter(|(_, needed)| needed.contains(engine))
        .filter_map(|(package, _)| subject_of(package))
        .collect();
    if subjects.is_empty() {
        return "none".to_owned();
    }
    let links: Vec<String> = subjects
        .iter()
        .map(|subject| format!("[{subject}](../subjects/{subject})"))
        .collect();
    links.join(", ")
}

#[test]
fn the_list_of_crates_has_every_engine_and_its_subjects() {
    let needs = dependencies();
    let page = read(PAGE);
    let mut expected = String::new();
    let mut listed = BTreeSet::new();
    let mut heading = "";
    for line in page.lines() {
        heading = line.strip_prefix("## ").unwrap_or(heading);
        if heading.starts_with("Engines") && line.starts_with("| `") {
            let engine = line.split('`').nth(1).expect("a row starts with a name");
            let (other_cells, _) = line.rsplit_once(" | ").expect("a row has several cells");
            expected += &format!("{other_cells} | {} |\n", subjects_cell(engine, &needs));
            listed.insert(engine);
        } else {
            expected += line;
            expected.push('\n');
        }
    }
    let engines: BTreeSet<&str> = needs
        .keys()
        .map(String::as_str)
        .filter(|name| !NON_ENGINES.contains(name) && !UTILITIES.contains(name))
        .filter(|name| subject_of(name).is_none())
        .collect();
    assert_eq!(listed, engines, "{PAGE} needs a row for each engine");
    test_kit::golden::assert_matches(&root().join(PAGE), &expected);
}
