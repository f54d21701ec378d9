//! Separates Rust code from its comments and literals, so that a lint searches only code.
//!
//! A lint reads the whole repository in an unoptimised build. A parser would be too slow, and so
//! would iterators over every byte, which is why the loops here use indices.

/// The text with spaces for comments, strings and characters.
pub(super) fn code(text: &str) -> String {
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
    code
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

#[test]
fn comments_and_literals_are_no_code() {
    for (text, expected) in [
        ("a // \"\nb / c // 注", "a b / c"),
        ("a /* /* } */ \" */ b", "a b"),
        (r#"a "\" // \\" b"#, "a b"),
        (r##"r"\" a r#"x"y"# b"##, "r a r# b"),
        (
            r#"'"' a '\'' '\\' b '中' '\u{7b}' <'c, 'd>"#,
            "a b <'c, 'd>",
        ),
    ] {
        let code = code(text);
        let words: Vec<&str> = code.split_whitespace().collect();
        assert_eq!(words.join(" "), expected);
        assert_eq!(code.len(), text.len());
    }
}
