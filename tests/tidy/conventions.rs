//! No file breaks three of CONTRIBUTING.md's code conventions more often than is recorded for it.
//!
//! The counts are per file, so that a failure can name the lines without git. `UPDATE=1` records
//! the current counts, unless a rule's total would rise.

use std::collections::BTreeMap;
use std::fs;

use super::source::{SOURCES, Source, Sources, is_in_name, sample, split_group, split_list};
use super::{read, root};

const RECORD: &str = "tests/tidy/conventions.txt";
const UPDATE: &str = "UPDATE=1 cargo test -p tests tidy::conventions";
const COLUMNS: usize = 100;

struct Rule {
    name: &'static str,
    advice: &'static str,
    /// The offsets at which a file breaks the rule.
    find: fn(&Source) -> Vec<usize>,
}

const RULES: [Rule; 3] = [
    Rule {
        name: "wide comments",
        advice: "Wrap comments at 100 columns, and put a diagram in a `text` fence",
        find: wide_comments,
    },
    Rule {
        name: "tuple `let`s",
        advice: "Write one binding per `let`",
        find: tuple_lets,
    },
    Rule {
        name: "uses of `from_iter`",
        advice: "Write `collect`",
        find: uses_of_from_iter,
    },
];

/// How often each file breaks each rule.
type Counts<'a> = BTreeMap<&'a str, [usize; RULES.len()]>;

#[test]
fn no_file_breaks_a_convention_more_often_than_recorded() {
    let is_updating = test_kit::golden::updating();
    match check(&SOURCES, &read(RECORD), is_updating) {
        Ok(counts) if is_updating => {
            fs::write(root().join(RECORD), format_record(&counts)).expect("the record is writable");
        }
        Ok(_) => {}
        Err(report) => panic!(
            "{report}Fix the lines that you wrote. If you only moved old code, run `{UPDATE}`, \
             which records the counts unless a total rises."
        ),
    }
}

/// The current counts, or a report of the files whose counts have risen.
fn check<'a>(sources: &'a Sources, record: &str, may_move: bool) -> Result<Counts<'a>, String> {
    let recorded = parse_record(record);
    let counts: Counts = sources
        .iter()
        .map(|(file, source)| (&**file, RULES.map(|rule| (rule.find)(source).len())))
        .filter(|(_, row)| *row != [0; RULES.len()])
        .collect();
    let mut report = String::new();
    for (column, rule) in RULES.iter().enumerate() {
        let total = |counts: &Counts| counts.values().map(|row| row[column]).sum::<usize>();
        if may_move && total(&counts) <= total(&recorded) {
            continue;
        }
        for (file, row) in &counts {
            let allowed = recorded.get(file).map_or(0, |row| row[column]);
            if row[column] > allowed {
                report += &describe(rule, file, &sources[*file], allowed);
            }
        }
    }
    report.is_empty().then_some(counts).ok_or(report)
}

fn describe(rule: &Rule, file: &str, source: &Source, allowed: usize) -> String {
    let Rule { name, advice, find } = rule;
    let offsets = find(source);
    let count = offsets.len();
    let mut text = format!("{file}: {name} rose from {allowed} to {count}. {advice}.\n");
    for at in offsets {
        let line = source.text[source.lines_around(&(at..at))].trim();
        text += &format!("  {file}:{}: {line}\n", source.line_number(at));
    }
    text
}

fn parse_record(record: &str) -> Counts<'_> {
    let mut counts = Counts::new();
    for line in record.lines().filter(|line| !line.starts_with('#')) {
        let mut words = line.split(' ');
        let file = words.next().unwrap_or_default();
        let row = RULES.map(|_| {
            let count = words.next().and_then(|word| word.parse().ok());
            count.unwrap_or_else(|| panic!("{RECORD}: `{line}` needs a path and a count per rule"))
        });
        counts.insert(file, row);
    }
    counts
}

fn format_record(counts: &Counts) -> String {
    let names = RULES.map(|rule| rule.name).join(", ");
    let mut record = format!("# Columns: file, {names}.\n# To lower the counts: {UPDATE}\n");
    for (file, row) in counts {
        record += &format!("{file} {}\n", row.map(|count| count.to_string()).join(" "));
    }
    record
}

/// A table's row starts with `|`. A diagram is in a `text` fence, or has box-drawing characters.
fn wide_comments(source: &Source) -> Vec<usize> {
    let mut found = Vec::new();
    let mut is_in_diagram = false;
    let mut at = 0;
    for comment in &source.comments {
        let lines = source.lines_around(comment);
        // A fence ends with its run of comment lines, even if it is not closed.
        is_in_diagram &= lines.start == at;
        at = lines.start;
        for line in source.text[lines].split('\n') {
            let content = line
                .trim_ascii()
                .trim_start_matches(['/', '!'])
                .trim_ascii();
            if content.starts_with("```") {
                is_in_diagram = content.ends_with("`text");
            }
            if line.len() > COLUMNS
                && !is_in_diagram
                && !content.starts_with('|')
                && is_wide_prose(line.trim_ascii_end())
            {
                found.push(at);
            }
            at += line.len() + 1;
        }
    }
    found.dedup();
    found
}

fn is_wide_prose(line: &str) -> bool {
    let mut width = 0;
    for letter in line.chars() {
        width += match letter {
            '─'..='╿' => return false,
            // Chinese characters and their punctuation.
            '\u{3000}'..='\u{9fff}' | '\u{ff01}'..='\u{ff60}' => 2,
            _ => 1,
        };
    }
    width > COLUMNS
}

fn tuple_lets(source: &Source) -> Vec<usize> {
    let binds_tuple = |code: &str| {
        let (_, rest) = split_group(code)?;
        let annotated = rest.strip_prefix(": ").and_then(split_group);
        let rest = annotated.map_or(rest, |(_, rest)| rest);
        let value = rest.trim_start().strip_prefix('=')?.trim_start();
        let (elements, rest) = split_group(value)?;
        // With `if let` or `let .. else`, the tuple tests several values at once.
        Some(rest.starts_with(';') && split_list(elements).count() > 1)
    };
    let mut found = offsets(&source.code, "let (");
    found.retain(|at| binds_tuple(&source.code[at + "let ".len()..]) == Some(true));
    found
}

fn uses_of_from_iter(source: &Source) -> Vec<usize> {
    const PATH: &str = "::from_iter";
    let mut found = offsets(&source.code, PATH);
    found.retain(|at| !source.code[at + PATH.len()..].starts_with(is_in_name));
    found
}

fn offsets(code: &str, text: &str) -> Vec<usize> {
    code.match_indices(text).map(|(at, _)| at).collect()
}

/// The counts of a text, in which `…` is 97 letters.
fn counts_of(text: &str) -> [usize; RULES.len()] {
    let source = Source::new(text.replace('…', &"x".repeat(97)));
    RULES.map(|rule| (rule.find)(&source).len())
}

#[test]
fn code_that_follows_the_conventions_is_not_counted() {
    for text in [
        "// …\r\n//é…",
        "    /// | … | table |",
        "//! ```text\n//! a --> …\n//! ```",
        "// a ──> …",
        "let go = \"\n    // …\nlet (a, b) = (1, 2);\";",
        "let (a, b) = pair(x, y); let (c, d) = (x, y).max(z); let (e, f) = (g(x, y));",
        "let (a, b); c = (x, y);",
        "if let (Some(a), 1) = (x, y) {} let (Some(a), 1) = (x, y) else { return };",
        "fn from_iter() { A::from_iterator() } // Vec::from_iter(x)",
    ] {
        assert_eq!(counts_of(text), [0, 0, 0], "{text}");
    }
}

#[test]
fn each_broken_convention_is_counted() {
    for (text, counts) in [
        ("/// …\nf(); // …\n/*\n    …\n*/", [3, 0, 0]),
        ("//! ```text\n//! ```\n//! …", [1, 0, 0]),
        ("//! ```text\n\n/// …", [1, 0, 0]),
        ("//中…", [1, 0, 0]),
        ("let (a, mut b) = (x, f(y));", [0, 1, 0]),
        ("let (a, b) = (\"x\", ')');", [0, 1, 0]),
        ("let (a, b): (u8, [u8; 2]) =\n(\nx,\ny,\n);", [0, 1, 0]),
        ("Vec::from_iter(x.map(String::from_iter))", [0, 0, 2]),
    ] {
        assert_eq!(counts_of(text), counts, "{text}");
    }
}

#[test]
fn a_count_may_fall_or_be_moved_but_never_rise() {
    let sources = sample(&[("a.rs", "\nVec::from_iter(x);"), ("b.rs", "")]);
    for (record, may_move) in [
        ("a.rs 0 0 1", false),
        ("a.rs 1 0 2", false),
        ("old.rs 0 0 1", true),
    ] {
        let updated = format_record(&check(&sources, record, may_move).unwrap());
        assert_eq!(parse_record(&updated), [("a.rs", [0, 0, 1])].into());
    }
    for (record, may_move) in [("", false), ("b.rs 0 0 1", false), ("a.rs 5 5 0", true)] {
        let report = check(&sources, record, may_move).unwrap_err();
        assert!(report.contains("a.rs:2: Vec::from_iter(x);"), "{report}");
    }
}
