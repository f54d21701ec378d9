//! What Enter, Tab and `}` do in the code editor. Positions are in UTF-16 units, as in the browser.

use std::ops::Range;

const NEWLINE: u16 = b'\n' as u16;
const TAB: u16 = b'\t' as u16;
const SPACE: u16 = b' ' as u16;

/// A replacement.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Edit {
    pub range: Range<usize>,
    pub text: String,
    /// The selection afterwards.
    pub selection: Range<usize>,
}

/// The keys that the editor handles itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Key {
    Enter,
    Indent,
    Outdent,
    ClosingBrace,
}

/// What a key does, or `None` if the browser's default is right.
pub(super) fn edit(text: &[u16], selection: Range<usize>, key: Key) -> Option<Edit> {
    let start = text[..selection.start]
        .iter()
        .rposition(|unit| *unit == NEWLINE)
        .map_or(0, |at| at + 1);
    let before = String::from_utf16_lossy(&text[start..selection.start]);
    let indent = &before[..before.len() - before.trim_start_matches([' ', '\t']).len()];
    let insert = |range: Range<usize>, text: String| {
        let end = range.start + text.encode_utf16().count();
        Some(Edit {
            range,
            text,
            selection: end..end,
        })
    };
    match key {
        Key::Enter => {
            let deeper = if before.trim_end().ends_with(['{', '(', ':']) {
                "\t"
            } else {
                ""
            };
            insert(selection, format!("\n{indent}{deeper}"))
        }
        Key::ClosingBrace if before == indent && before.ends_with('\t') => {
            insert(selection.start - 1..selection.end, "}".to_owned())
        }
        Key::ClosingBrace => None,
        Key::Indent if !text[selection.clone()].contains(&NEWLINE) => {
            insert(selection, "\t".to_owned())
        }
        Key::Indent | Key::Outdent => Some(shift_lines(text, start, selection, key == Key::Indent)),
    }
}

/// Indents or outdents the lines of the selection, of which the first begins at `start`.
fn shift_lines(text: &[u16], start: usize, selection: Range<usize>, is_deeper: bool) -> Edit {
    // A selection that ends with a line break does not include the next line.
    let last =
        selection.end - usize::from(!selection.is_empty() && text[selection.end - 1] == NEWLINE);
    let end = text[last..]
        .iter()
        .position(|unit| *unit == NEWLINE)
        .map_or(text.len(), |at| last + at);
    let shift = |line: &[u16]| match line {
        [] => Vec::new(),
        _ if is_deeper => [&[TAB], line].concat(),
        [TAB, rest @ ..] => rest.to_vec(),
        _ => line[line
            .iter()
            .take(4)
            .take_while(|unit| **unit == SPACE)
            .count()..]
            .to_vec(),
    };
    let shifted = text[start..end]
        .split(|unit| *unit == NEWLINE)
        .map(shift)
        .collect::<Vec<_>>()
        .join(&NEWLINE);
    let caret = (selection.start + shifted.len())
        .saturating_sub(end - start)
        .max(start);
    Edit {
        range: start..end,
        text: String::from_utf16_lossy(&shifted),
        selection: if selection.is_empty() {
            caret..caret
        } else {
            start..start + shifted.len()
        },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `[` and `]` mark the selection.
    fn press(marked: &str, key: Key) -> Option<String> {
        let units = |text: &str| Vec::from_iter(text.encode_utf16());
        let position = |mark| units(&marked[..marked.find(mark).unwrap()]).len();
        let mut text = units(&marked.replace(['[', ']'], ""));
        let edit = edit(&text, position('[')..position(']') - 1, key)?;
        text.splice(edit.range, units(&edit.text));
        text.insert(edit.selection.end, b']'.into());
        text.insert(edit.selection.start, b'['.into());
        String::from_utf16(&text).ok()
    }

    #[test]
    fn the_keys_keep_go_indented() {
        for (before, key, after) in [
            (
                "// 🙂\n\tif x {[]",
                Key::Enter,
                Some("// 🙂\n\tif x {\n\t\t[]"),
            ),
            ("  a[bc]d", Key::Enter, Some("  a\n  []d")),
            ("{\n\t\t[]", Key::ClosingBrace, Some("{\n\t}[]")),
            ("\tT{[]", Key::ClosingBrace, None),
            ("a[]b", Key::Indent, Some("a\t[]b")),
            ("a[b\n\nc\n]d", Key::Indent, Some("[\tab\n\n\tc]\nd")),
            ("x\n\t\ta[]b", Key::Outdent, Some("x\n\ta[]b")),
            ("[]      a", Key::Outdent, Some("[]  a")),
            ("[]", Key::Outdent, Some("[]")),
        ] {
            assert_eq!(press(before, key).as_deref(), after, "{before:?}");
        }
    }
}
