//! Decodes and normalises text files, whichever editor, spreadsheet or mail client saved them.
//!
//! A Windows code page, such as GBK, cannot be detected, because most byte
//! sequences are valid in all of them. A wrong guess would corrupt the learner's work, so such files are rejected.

use crate::Sentence;

/// Decodes a file and strips its byte order mark. Lines end in `\n` or `\r\n`.
///
/// # Errors
/// The file is neither UTF-8 nor UTF-16. The error is the 1-based line of the first invalid byte.
pub fn read(bytes: &[u8]) -> Result<String, usize> {
    let file = text_file::decode(bytes);
    // UTF-16 without a mark is valid UTF-8, with a NUL in every other byte.
    let invalid_at = file.invalid_at.or_else(|| file.content.find('\0'));
    if let Some(at) = invalid_at {
        return Err(1 + file.content[..at].matches('\n').count());
    }
    let text = file.content;
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    Ok(match text.contains('\n') {
        true => text.to_owned(),
        // Classic Mac OS line endings.
        false => text.replace('\r', "\n"),
    })
}

/// The message for a file that [`read`] rejects.
#[must_use]
pub fn refusal(line: usize) -> Sentence {
    Sentence::new(
        format!("line {line} is not in UTF-8: save the file again as UTF-8, and open that"),
        format!("第 {line} 行不是 UTF-8 编码：请把文件另存为 UTF-8，再打开"),
    )
}

const BYTE_ORDER_MARK: char = '\u{feff}';

/// Converts line endings to `\n` and strips the byte order mark.
#[must_use]
pub fn normalize(text: &str) -> String {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Zero-width characters, which web pages insert to allow or prevent line breaks.
const ZERO_WIDTH: [char; 3] = ['\u{200b}', '\u{2060}', BYTE_ORDER_MARK];

/// Trims whitespace and zero-width characters from a line of syntax.
pub(crate) fn trim_invisible(line: &str) -> &str {
    line.trim_matches(|c: char| c.is_whitespace() || ZERO_WIDTH.contains(&c))
}

/// Replaces non-breaking spaces and removes zero-width characters, as in text copied from a web page. `None` if there
/// are none.
pub(crate) fn normalize_spaces(text: &str) -> Option<String> {
    let is_other = |c: char| c == '\u{a0}' || c == '\u{202f}' || ZERO_WIDTH.contains(&c);
    text.contains(is_other).then(|| {
        let letters = text.chars().filter(|c| !ZERO_WIDTH.contains(c));
        letters.map(|c| if is_other(c) { ' ' } else { c }).collect()
    })
}

/// Replaces a non-breaking space after a Markdown heading or list marker with a plain one. Some keyboard layouts make
/// it easy to type by accident.
pub(crate) fn normalize_markers(text: &str) -> String {
    let line = |line: &str| {
        let sign = line.find('\u{a0}').filter(|&at| {
            let sign = line[..at].trim_start();
            ["#", "##", "###", "-", "*", "1."].contains(&sign)
        });
        match sign {
            Some(at) => format!("{} {}", &line[..at], &line[at + '\u{a0}'.len_utf8()..]),
            None => line.to_owned(),
        }
    };
    text.split_inclusive('\n').map(line).collect()
}

/// Strips trailing whitespace from each line: terminals add it, editors remove it, and it is invisible.
pub(crate) fn trim_line_ends(text: &str) -> String {
    text.lines()
        .map(str::trim_end)
        .collect::<Vec<_>>()
        .join("\n")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_file_in_any_unicode_says_the_same() {
        let text = "---\nput 名字 é\r\n";
        let units = || text.encode_utf16();
        let little: Vec<u8> = units().flat_map(u16::to_le_bytes).collect();
        let big: Vec<u8> = units().flat_map(u16::to_be_bytes).collect();
        for (mark, bytes) in [
            (&[][..], text.as_bytes()),
            (&[0xef, 0xbb, 0xbf], text.as_bytes()),
            (&[0xff, 0xfe], &little),
            (&[0xfe, 0xff], &big),
        ] {
            assert_eq!(
                read(&[mark, bytes].concat()).as_deref(),
                Ok(text),
                "{mark:x?}"
            );
        }
        assert_eq!(read(b"a\rb\r").as_deref(), Ok("a\nb\n"));
        assert_eq!(read(b"").as_deref(), Ok(""));
    }

    #[test]
    fn a_code_page_is_refused_and_never_guessed() {
        // `put 名字 1` in GBK, and `é` in Windows-1252.
        assert_eq!(read(b"---\n\nput \xc3\xfb\xd7\xd6 1\n"), Err(3));
        assert_eq!(read(b"caf\xe9"), Err(1));
        assert_eq!(read(b"a\0b\0"), Err(1), "UTF-16 without its mark");
        assert_eq!(read(b"\xff\xfea\0b"), Err(1), "the last letter was cut");
        assert!(refusal(3).en().contains("line 3") && refusal(3).zh().contains("UTF-8"));
    }
}
