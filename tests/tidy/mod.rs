//! Repository lints: dependencies follow ARCHITECTURE.md, lessons are listed and complete, no file is unused, pages
//! obey the content security policy, and no file contains a path from a developer's machine.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

mod dependencies;
mod engines;
mod imports;
mod pages;
mod panels;
mod portable;
mod profiles;
mod readme;
mod source;
mod styles;
mod subjects;
mod targets;
mod unused;
mod versions;
mod vocabulary;
mod worlds;

use lesson::prose::plain_all;
use lesson::{LABORATORY_IDS, SummaryEntry};
use pages::pages;

use crate::book::BOOK;

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .parent()
        .expect("tests/ lies in the workspace")
}

fn read(path: impl AsRef<Path>) -> String {
    let path = root().join(path);
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", shown(&path)))
}

/// A path from the root, with slashes on every system.
fn shown(path: &Path) -> String {
    folders::relative(root(), path)
}

/// Every file under a folder whose name ends with `ending`.
fn files(folder: &str, ending: &str) -> Vec<PathBuf> {
    let mut found = folders::files(root().join(folder)).expect("a folder can be listed");
    found.retain(|path| path.to_string_lossy().ends_with(ending));
    found
}

fn read_if_there(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_default()
}

/// Loading the book reports unlisted lessons, missing files, mismatched ids and broken links.
#[test]
fn the_book_has_no_mistakes_and_all_its_lessons_are_listed() {
    let book = &*BOOK;
    let listed = book.summary.lessons().count();
    assert!(listed >= 27, "the curriculum has only {listed} lessons");
    let written = book
        .summary
        .lessons()
        .filter(|listed| listed.id.is_some())
        .count();
    assert_eq!(book.lessons.len(), written);
}

#[test]
fn names_in_the_curriculum_and_the_glossary_are_in_their_languages() {
    let chinese = |text: &str| {
        text.chars()
            .any(|letter| ('\u{4e00}'..='\u{9fff}').contains(&letter))
    };
    let book = &*BOOK;
    for part in &book.summary.parts {
        for [en, zh] in [&part.title, &part.about] {
            assert!(!chinese(en) && chinese(zh), "{en} / {zh}");
        }
        for SummaryEntry {
            title: [en, zh], ..
        } in &part.lessons
        {
            assert!(!chinese(en) && en != zh, "{en} / {zh}");
        }
    }
    for term in &book.glossary.terms {
        let [en, zh] = [0, 1].map(|lang| plain_all(&term.meaning[lang]));
        assert!(!chinese(&en), "{}: its English paragraph is {en}", term.id);
        assert!(chinese(&zh), "{}: its Chinese paragraph is {zh}", term.id);
    }
}

/// The lesson crate does not know the site, so it checks links against a list, which must match.
#[test]
fn the_laboratories_that_lessons_may_link_to_are_those_of_the_site() {
    let names = pages().iter().filter_map(|(path, _)| {
        let (name, _) = path.strip_prefix("lab/")?.split_once('/')?;
        Some(name)
    });
    assert_eq!(names.collect::<Vec<_>>(), LABORATORY_IDS);
}

/// On 32-bit targets `number as usize` truncates, so a remainder taken afterwards differs between WebAssembly and
/// native code. Write `(number % n as u64) as usize`.
#[test]
fn a_remainder_is_taken_before_casting_to_usize() {
    for path in files("crates", ".rs") {
        if !shown(&path).contains("/src/") {
            continue;
        }
        let text = read(&path);
        let words: Vec<&str> = text.split_whitespace().collect();
        let found = words.windows(3).find(|three| {
            three[0] == "as" && ["usize", "usize)"].contains(&three[1]) && three[2] == "%"
        });
        assert!(
            found.is_none(),
            "{}: a number is cast `as usize` and then `%`: take the remainder first",
            shown(&path)
        );
    }
}

/// If site data is blocked, merely accessing the storage throws, so a single module handles it.
#[test]
fn only_one_module_asks_for_the_browser_s_storage() {
    let asks = |file: &PathBuf| {
        let text = read(file);
        [
            "local_storage()",
            "session_storage()",
            "LocalStorage",
            "SessionStorage",
        ]
        .iter()
        .any(|name| text.contains(name))
    };
    let asking: Vec<String> = ["web/src", "crates"]
        .map(|folder| files(folder, ".rs"))
        .concat()
        .iter()
        .filter(|file| asks(file))
        .map(|file| shown(file))
        .collect();
    assert_eq!(asking, ["crates/site/shell/src/storage.rs"]);
}

#[test]
fn nothing_names_the_machine_it_was_written_on() {
    let output = Command::new("git")
        .args(["ls-files", "-z"])
        .current_dir(root())
        .output();
    let Ok(output) = output.map(|output| output.stdout) else {
        // A source archive has no git history, and so no list of tracked files to check.
        return;
    };
    let folders = ["work", "root", "tmp", "home"].map(|name| format!("/{name}/"));
    for name in String::from_utf8_lossy(&output)
        .split('\0')
        .filter(|name| !name.is_empty())
    {
        let Ok(text) = fs::read_to_string(root().join(name)) else {
            continue;
        };
        for (at, line) in text.lines().enumerate() {
            let found = folders.iter().find(|folder| names_path(line, folder));
            assert!(found.is_none(), "{name}:{}: {line}", at + 1);
        }
    }
}

/// A run passes without `cargo deny`, because it takes minutes to compile. A release must not.
#[test]
fn the_workflow_installs_the_check_of_advisories_and_licences() {
    let workflow = read(".github/workflows/ci.yml");
    let (set_up, _) = workflow.split_once("- run: .ci/run").expect("it runs CI");
    assert!(set_up.contains("run: cargo install --locked cargo-deny"));
}

#[test]
fn a_link_into_another_project_names_a_tag_or_a_commit() {
    let moving = ["main", "master", "trunk", "develop", "unstable"];
    for file in ["lessons", "docs", "crates/algorithms", "crates/systems"]
        .iter()
        .flat_map(|folder| files(folder, ".md"))
    {
        for link in read(&file).split("https://github.com/").skip(1) {
            let parts: Vec<&str> = link.splitn(5, '/').collect();
            if let [owner, name, "blob" | "tree", branch, _] = parts[..] {
                let file = shown(&file);
                assert!(!moving.contains(&branch), "{file}: {owner}/{name}");
            }
        }
    }
}

/// Whether the folder appears at the start of a path; `lessons/tmp/` does not count.
fn names_path(line: &str, folder: &str) -> bool {
    line.match_indices(folder).any(|(at, _)| {
        let before = line[..at].chars().next_back();
        !before.is_some_and(|letter| letter.is_alphanumeric() || "._-/*}".contains(letter))
    })
}
