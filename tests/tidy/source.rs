//! Separates Rust code from its comments and literals, so that a lint searches only code.
//!
//! The lints read the whole repository in an unoptimised build. A parser would be too slow, and so
//! would iterators over every byte, which is why the loops here use indices.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use super::{files, read, shown};

/// Rust files by their paths, which have forward slashes.
pub(super) type Sources = BTreeMap<String, Source>;

pub(super) static SOURCES: LazyLock<Sources> = LazyLock::new(|| {
    ["crates", "subjects", "tests", "web"]
        .into_iter()
        .flat_map(|folder| files(folder, ".rs"))
        // Some npm packages ship Rust.
        .filter(|file| !file.iter().any(|name| name == "node_modules"))
        .map(|file| (shown(&file), Source::new(read(&file))))
        .collect()
});

pub(super) struct Source {
    pub text: String,
    /// The text with spaces for comments, strings and characters. Offsets are the same in both.
    pub code: String,
}

impl Source {
    pub(super) fn new(text: String) -> Self {
        let bytes = text.as_bytes();
        let length = bytes.len();
        let mut code = String::with_capacity(length);
        let spaces = " ".repeat(length);
        let mut at = 0;
        while at < length {
            let skipped = match bytes[at] {
                b'/' => comment_length(&text[at..]),
                b'"' => string_length(&text[..at], &text[at..]),
                b'\'' => character_length(&text[at..]),
                _ => None,
            };
            let Some(skipped) = skipped else {
                at += 1;
                continue;
            };
            code.push_str(&text[code.len()..at]);
            code.push_str(&spaces[..skipped]);
            at += skipped;
        }
        code.push_str(&text[code.len()..]);
        Source { text, code }
    }

    pub(super) fn line_number(&self, offset: usize) -> usize {
        self.text[..offset].matches('\n').count() + 1
    }
}

fn comment_length(text: &str) -> Option<usize> {
    if text.starts_with("//") {
        return text.find('\n').or(Some(text.len()));
    }
    text.strip_prefix("/*")?;
    let mut depth = 1;
    let mut at = 2;
    while depth > 0 {
        let change = match text.as_bytes().get(at..at + 2)? {
            b"/*" => 1,
            b"*/" => -1,
            _ => 0,
        };
        depth += change;
        at += if change == 0 { 1 } else { 2 };
    }
    Some(at)
}

fn string_length(before: &str, text: &str) -> Option<usize> {
    if let [.., b'r' | b'#'] = before.as_bytes() {
        let hashes = &before[before.trim_end_matches('#').len()..];
        return Some(text[1..].find(&format!("\"{hashes}"))? + 2 + hashes.len());
    }
    let bytes = text.as_bytes();
    let length = bytes.len();
    let mut at = 1;
    while at < length {
        match bytes[at] {
            b'"' => return Some(at + 1),
            b'\\' => at += 2,
            _ => at += 1,
        }
    }
    None
}

/// `None` for a lifetime or a label.
fn character_length(text: &str) -> Option<usize> {
    let first = text[1..].chars().next()?;
    if first == '\\' {
        return Some(text.get(3..)?.find('\'')? + 4);
    }
    let end = 1 + first.len_utf8();
    text[end..].starts_with('\'').then_some(end + 1)
}

/// Splits code that starts with a bracket into what the brackets enclose and what follows them.
pub(super) fn split_group(code: &str) -> Option<(&str, &str)> {
    let bytes = code.as_bytes();
    let length = bytes.len();
    let mut depth = 0;
    let mut at = 0;
    while at < length {
        match bytes[at] {
            b'(' | b'[' | b'{' => depth += 1,
            _ if depth == 0 => break,
            b')' | b']' | b'}' if depth == 1 => return Some((&code[1..at], &code[at + 1..])),
            b')' | b']' | b'}' => depth -= 1,
            _ => {}
        }
        at += 1;
    }
    None
}

/// Splits a list at the commas that are outside brackets.
pub(super) fn split_list(code: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let elements = code.split(move |sign| {
        match sign {
            '(' | '[' | '{' => depth += 1,
            ')' | ']' | '}' => depth -= 1,
            _ => {}
        }
        sign == ',' && depth == 0
    });
    elements.map(str::trim_ascii)
}

pub(super) fn is_in_name(letter: char) -> bool {
    letter.is_alphanumeric() || letter == '_'
}

/// Files for the test of a lint, from their paths and texts.
pub(super) fn sample(files: &[(&str, &str)]) -> Sources {
    files
        .iter()
        .map(|(path, text)| (path.to_string(), Source::new(text.to_string())))
        .collect()
}

#[test]
fn comments_and_literals_are_no_code() {
    for (text, code) in [
        ("a // \"\nb / c // 注", "a b / c"),
        ("a /* /* } */ \" */ b", "a b"),
        (r#"a "\" // \\" b"#, "a b"),
        (r##"r"\" a r#"x"y"# b"##, "r a r# b"),
        (
            r#"'"' a '\'' '\\' b '中' '\u{7b}' <'c, 'd>"#,
            "a b <'c, 'd>",
        ),
    ] {
        let source = Source::new(text.to_owned());
        let words: Vec<&str> = source.code.split_whitespace().collect();
        assert_eq!(words.join(" "), code);
        assert_eq!(source.code.len(), text.len());
    }
}
