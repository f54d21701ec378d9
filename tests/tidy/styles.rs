//! Style sheet lints: all sheets are listed, and none uses another page's class.

use std::collections::BTreeSet;
use std::fs;
use std::path::PathBuf;

use super::pages::{pages, values};
use super::{files, read, read_if_there, shown};

fn stage_sheets() -> Vec<PathBuf> {
    [
        files("crates/algorithms", ".css"),
        files("crates/systems", ".css"),
    ]
    .concat()
}

/// The sheets of the site and of every stage.
fn all_sheets() -> Vec<PathBuf> {
    let stages = stage_sheets();
    assert_eq!(stages.len(), labs::worlds::NAMES.len(), "a sheet per world");
    [files("web/css", ".css"), stages].concat()
}

#[test]
fn the_index_lists_every_style_sheet() {
    let index = read("web/css/index.css");
    let listed: BTreeSet<&str> = index
        .lines()
        .filter_map(|line| line.strip_circumfix("@import url(\"", "\");"))
        .collect();
    for stage in stage_sheets() {
        let world = stage.file_stem().unwrap_or_default().to_string_lossy();
        assert!(labs::worlds::NAMES.contains(&&*world), "{}", shown(&stage));
    }
    let there: Vec<String> = files("web/css", ".css")
        .iter()
        .map(|file| shown(file).replace("web/css/", ""))
        .filter(|name| name != "index.css")
        .collect();
    assert_eq!(
        listed,
        there.iter().map(String::as_str).collect(),
        "index.css (left) and the folder (right)"
    );
}

/// Most sheets load on every page, so a rule meant for one page also applies to any element with the same class on
/// another.
#[test]
fn a_class_of_one_page_is_named_in_no_other_style_sheet() {
    // These laboratories extend the shared laboratory styles, and scope their rules under `.load` and `.shuffle-lab`.
    // The lists extend home's cards and the glossary's layout, and another test scopes their rules.
    let builds_on = |file: &str, page: &str| match page {
        "lab" => file.ends_with("/lab-load.css") || file.ends_with("/lab-shuffle.css"),
        "home" | "terms" => file.ends_with("/lists.css"),
        _ => false,
    };
    let sheets: Vec<(String, String)> = all_sheets()
        .iter()
        .map(|file| (shown(file), without_comments(&read_if_there(file))))
        .collect();
    for page in ["home", "first-picture", "terms", "lab", "failure"] {
        let name = format!("web/css/{page}.css");
        let (_, own) = sheets
            .iter()
            .find(|(file, _)| *file == name)
            .expect("it is there");
        for class in selectors(own).filter_map(lone_class) {
            for (file, sheet) in sheets.iter().filter(|(file, _)| {
                *file != name && !file.ends_with("print.css") && !builds_on(file, page)
            }) {
                let taken =
                    selectors(sheet).find(|selector| classes(selector).any(|other| other == class));
                assert_eq!(
                    taken, None,
                    "{file} names .{class}, which belongs to {name}"
                );
            }
        }
    }
}

fn without_comments(css: &str) -> String {
    let mut parts = css.split("/*");
    let first = parts.next().unwrap_or_default();
    let rest = parts.filter_map(|part| part.split_once("*/").map(|(_, rest)| rest));
    std::iter::once(first).chain(rest).collect()
}

/// The selectors: the text between each opening brace and the preceding brace.
fn selectors(css: &str) -> impl Iterator<Item = &str> {
    css.split('{')
        .filter_map(|text| text.rsplit('}').next())
        .flat_map(|list| list.split(','))
        .map(str::trim)
}

fn classes(selector: &str) -> impl Iterator<Item = &str> {
    let is_name = |c: char| c.is_ascii_alphanumeric() || c == '-';
    selector
        .split('.')
        .skip(1)
        .map(move |text| text.split(|c| !is_name(c)).next().unwrap_or_default())
}

/// The class of a selector that matches by class alone: `mine` for `.mine` and `.mine:hover`.
fn lone_class(selector: &str) -> Option<&str> {
    let class = selector.strip_prefix('.')?.split(':').next()?;
    (!class.contains([' ', '.', '>', '[', '+', '~'])).then_some(class)
}

#[test]
fn no_style_asks_another_origin() {
    for file in all_sheets() {
        let text = fs::read_to_string(&file).expect("a style sheet can be read");
        assert!(
            !text.contains("http"),
            "{} names another origin",
            shown(&file)
        );
    }
}

/// Only the home page, the review and the pages that list lessons or playgrounds load these sheets.
#[test]
fn every_rule_for_the_home_page_names_a_class_that_no_other_page_has() {
    let is_home = |path: &str| {
        let path = path.trim_start_matches("zh/");
        [
            "index.html",
            "lessons/index.html",
            "review/index.html",
            "practice/index.html",
            "play/index.html",
            "notebooks/index.html",
            "notebooks/open/index.html",
        ]
        .contains(&path)
            || path.starts_with("algorithms/")
    };
    let others = pages().iter().filter(|(path, _)| !is_home(path));
    let taken: BTreeSet<&str> = others
        .flat_map(|(_, html)| values(html, " class=\""))
        .flat_map(str::split_whitespace)
        .collect();
    for sheet in ["home", "lists", "first-picture"] {
        let text = without_comments(&read(format!("web/css/{sheet}.css")));
        let is_one = |selector: &&str| !selector.is_empty() && !selector.starts_with('@');
        for selector in selectors(&text).filter(is_one) {
            assert!(
                classes(selector).any(|class| !taken.contains(class)),
                "{sheet}.css: {selector}"
            );
        }
    }
}

/// Fails if a sheet has a selector that `is_slow`. That must find the selector `slow`, and not the selector `quick`.
fn forbid(is_slow: fn(&[&str]) -> bool, slow: &str, quick: &str) {
    let find = |css: &str| {
        let is_found = |selector: &&str| is_slow(&Vec::from_iter(selector.split_whitespace()));
        selectors(&without_arguments(css))
            .find(is_found)
            .map(str::to_owned)
    };
    assert!(find(slow).is_some() && find(quick).is_none());
    for file in all_sheets() {
        let css = without_comments(&read_if_there(&file));
        assert_eq!(find(&css), None, "{}", shown(&file));
    }
}

/// When a `:has()` may have changed, Chromium restyles every descendant that any rule selects after
/// any `:has()`. So one rule that ends in an arbitrary element makes each step of a lesson restyle
/// whole subtrees.
#[test]
fn a_selector_that_goes_on_after_has_ends_in_a_named_element() {
    let is_slow = |compounds: &[&str]| {
        compounds.split_last().is_some_and(|(subject, ancestors)| {
            let is_arbitrary = subject.starts_with(['*', ':']) && !subject.starts_with(":is");
            is_arbitrary && ancestors.iter().any(|ancestor| ancestor.contains(":has"))
        })
    };
    forbid(is_slow, ".a:has(.b) > :not(.c)", ".a:has(.b) > .c");
}

/// The same restyling happens whenever a shape comes or goes below the element with the `:has()`. That element can set a
/// custom property instead.
#[test]
fn no_selector_goes_on_after_a_has_that_searches_a_picture() {
    const AROUND: [&str; 8] = [
        ":root", "body", "main", ".lesson", ".stage", ".pics", ".pic", ".scene",
    ];
    let is_slow = |compounds: &[&str]| {
        let is_around = |it: &str| {
            AROUND
                .iter()
                .any(|name| it.starts_with(&format!("{name}:")))
        };
        let mut ancestors = compounds.iter().rev().skip(1);
        ancestors.any(|it| it.contains(":has") && is_around(it))
    };
    forbid(is_slow, ".pic:has(.b) .c", ".pic:has(.b)");
}

/// With `p + p` anywhere in a sheet, Chromium restyles every `p` of an article that gains or loses a block. With
/// `.a + *` it restyles the whole article. `:not(:first-of-type)` is free of that.
#[test]
fn a_selector_of_siblings_starts_at_a_class_and_ends_in_a_named_element() {
    let is_slow = |compounds: &[&str]| {
        let has_class = |it: &str| it.contains(['.', '#', '[']) || it.starts_with(":is");
        let mut pairs = compounds.array_windows();
        matches!(compounds, [.., "+" | "~", "*"])
            || pairs.any(|[left, next]| ["+", "~"].contains(next) && !has_class(left))
    };
    forbid(is_slow, ".a p + p", ".a + p");
    forbid(is_slow, ".a ~ *", ".a ~ * b");
}

/// Removes all parentheses with their contents, but for the word `:has`.
fn without_arguments(css: &str) -> String {
    let mut depth = 0;
    let mut kept = String::new();
    for (at, letter) in css.char_indices() {
        match letter {
            '(' => depth += 1,
            ')' => depth -= 1,
            _ if depth == 0 => kept.push(letter),
            _ if css[at..].starts_with(":has(") => kept.push_str(":has"),
            _ => {}
        }
    }
    kept
}
