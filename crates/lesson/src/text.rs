//! The text of a file, however an editor, a spreadsheet or a mail program has saved it.
//!
//! UTF-8 and UTF-16 say what they are. Whatever else there is (the code pages of Windows, in China GBK) says nothing: most bytes
//! mean something in all of them. A guess would put other words into somebody's work, so those files are refused.

use crate::Sentence;

/// The text of a file, without a byte order mark. Lines end in `\n` or `\r\n`.
///
/// # Errors
/// It is neither UTF-8 nor UTF-16: the line, from 1, where that shows.
pub fn read(bytes: &[u8]) -> Result<String, usize> {
    let text = match bytes {
        [0xff, 0xfe, rest @ ..] => wide(rest, u16::from_le_bytes)?,
        [0xfe, 0xff, rest @ ..] => wide(rest, u16::from_be_bytes)?,
        // Without a mark: our files begin with a letter that has only one byte.
        [first, 0, ..] if *first > 0 => wide(bytes, u16::from_le_bytes)?,
        [0, second, ..] if *second > 0 => wide(bytes, u16::from_be_bytes)?,
        _ => std::str::from_utf8(bytes)
            .map_err(|error| line_at(&bytes[..error.valid_up_to()]))?
            .to_owned(),
    };
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    Ok(match text.contains('\n') {
        true => text.to_owned(),
        // Of an old Mac, or of a program that writes as they did.
        false => text.replace('\r', "\n"),
    })
}

/// The error for a file that [`read`] refuses.
#[must_use]
pub fn refusal(line: usize) -> Sentence {
    Sentence::new(
        format!("line {line} is not in UTF-8: save the file again as UTF-8, and open that"),
        format!("第 {line} 行不是 UTF-8 编码：请把文件另存为 UTF-8，再打开"),
    )
}

const BYTE_ORDER_MARK: char = '\u{feff}';

fn wide(bytes: &[u8], unit: fn([u8; 2]) -> u16) -> Result<String, usize> {
    let (pairs, rest) = bytes.as_chunks::<2>();
    let units = pairs.iter().map(|pair| unit(*pair));
    let mut text = String::new();
    for letter in char::decode_utf16(units) {
        text.push(letter.map_err(|_| line_at(text.as_bytes()))?);
    }
    match rest {
        [] => Ok(text),
        _ => Err(line_at(text.as_bytes())),
    }
}

fn line_at(before: &[u8]) -> usize {
    1 + before.iter().filter(|byte| **byte == b'\n').count()
}

/// A text whose lines end in `\n`, without a byte order mark.
pub(crate) fn normal(text: &str) -> String {
    let text = text.trim_start_matches(BYTE_ORDER_MARK);
    text.replace("\r\n", "\n").replace('\r', "\n")
}

/// Blanks without a width, which web pages put between letters so that lines may or may not break there.
const NO_WIDTH: [char; 3] = ['\u{200b}', '\u{2060}', BYTE_ORDER_MARK];

/// A line of the format's own, without the blanks around it that nobody sees.
pub(crate) fn bare(line: &str) -> &str {
    line.trim_matches(|c: char| c.is_whitespace() || NO_WIDTH.contains(&c))
}

/// A text as it was typed, where a web page it was copied from has put other blanks. `None` if it has none of them.
pub(crate) fn typed(text: &str) -> Option<String> {
    let is_other = |c: char| c == '\u{a0}' || c == '\u{202f}' || NO_WIDTH.contains(&c);
    text.contains(is_other).then(|| {
        let letters = text.chars().filter(|c| !NO_WIDTH.contains(c));
        letters.map(|c| if is_other(c) { ' ' } else { c }).collect()
    })
}

/// A Markdown text in which a heading or an item that was typed with a blank that does not break is one: some keyboards make it
/// by the way.
pub(crate) fn structured(text: &str) -> String {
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

/// A text without blanks at the ends of its lines: terminals add them, editors take them away, and nobody sees either.
pub(crate) fn unpadded(text: &str) -> String {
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
            (&[], &little),
            (&[0xff, 0xfe], &little),
            (&[], &big),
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
        // `put 名字 1` as Windows saves it in China, and `é` as it does in Europe.
        assert_eq!(read(b"---\n\nput \xc3\xfb\xd7\xd6 1\n"), Err(3));
        assert_eq!(read(b"caf\xe9"), Err(1));
        assert_eq!(read(b"\xff\xfea\0b"), Err(1), "the last letter was cut");
        assert!(refusal(3).en().contains("line 3") && refusal(3).zh().contains("UTF-8"));
    }
}
