//! Splits a stream of bytes into records: a line each, or the lines of one list.
//!
//! Node and NumPy wrap a long list. Names stay bytes, so a file in any encoding that extends ASCII works.

use std::borrow::Cow;
use std::io::{BufRead, Read};

use crate::refusal::Refusal;
use crate::{HEAD, MAX_RECORD};

/// What may stand between the elements of a list.
const ARROWS: [(&str, &str); 3] = [(" -> ", ", "), ("->", ","), ("→", ",")];

/// What Chinese text and drawn tables have in place of plain punctuation.
const WIDE: [(&str, &str); 8] = [
    ("│", "|"),
    ("，", ","),
    ("、", ","),
    ("：", ": "),
    ("【", "["),
    ("】", "]"),
    ("\u{3000}", " "),
    ("\u{a0}", " "),
];

/// What starts a terminal's colour code, such as `ESC[31m`.
const ESCAPE: u8 = 0x1b;

/// A record without its line end, and the number of its first line.
pub(crate) type Record = (u64, Vec<u8>);

/// Turns UTF-16 into UTF-8, and passes other text on.
pub(crate) struct Decoder {
    /// For UTF-16: its byte order mark, followed by the bytes of an unfinished character.
    pending: Option<Vec<u8>>,
}

impl Decoder {
    /// For a stream that starts with `head`. Returns that without its byte order mark, too.
    pub(crate) fn of(head: &[u8]) -> (Decoder, &[u8]) {
        let (pending, rest) = match head {
            [0xef, 0xbb, 0xbf, rest @ ..] => (None, rest),
            [0xff, 0xfe, rest @ ..] | [0xfe, 0xff, rest @ ..] => (Some(head[..2].to_vec()), rest),
            _ => (None, head),
        };
        (Decoder { pending }, rest)
    }

    pub(crate) fn decode<'a>(&mut self, bytes: &'a [u8]) -> Result<Cow<'a, [u8]>, Refusal> {
        let Some(pending) = &mut self.pending else {
            return Ok(bytes.into());
        };
        pending.extend(bytes);
        let file = text_file::decode(pending);
        let text = file.before_invalid().unwrap_or(&file.content).to_owned();
        pending.drain(2..2 + 2 * text.encode_utf16().count());
        // An unfinished character has at most three bytes.
        if pending.len() >= 6 {
            return Err(Refusal::NotText);
        }
        Ok(text.into_bytes().into())
    }
}

/// What makes a record go on in the next line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Joining {
    None,
    /// The square brackets of a list.
    Brackets,
    /// The quotes of a cell of CSV.
    Quotes,
}

pub(crate) struct Records {
    joining: Joining,
    /// The byte that ends a line.
    end: u8,
    /// The punctuation that the head has, and what replaces it.
    narrowed: Vec<(&'static str, &'static str)>,
    has_colours: bool,
    pending: Vec<u8>,
    /// The brackets or quotes that are open.
    depth: isize,
    /// The line that is being read, and the one in which the record began.
    line: u64,
    start: u64,
}

impl Records {
    /// For a text that starts with `head`.
    pub(crate) fn like(head: &[u8], joining: Joining) -> Records {
        let text = String::from_utf8_lossy(head);
        let arrows = ARROWS.into_iter().filter(|_| joining == Joining::Brackets);
        let narrowed = Vec::from_iter(arrows.chain(WIDE));
        let has_wide = narrowed.iter().any(|(wide, _)| text.contains(wide));
        Records {
            joining,
            end: if head.contains(&b'\n') { b'\n' } else { b'\r' },
            narrowed: if has_wide { narrowed } else { Vec::new() },
            has_colours: head.contains(&ESCAPE),
            pending: Vec::new(),
            depth: 0,
            line: 1,
            start: 1,
        }
    }

    /// Visits each record that these bytes complete, unless it is blank.
    pub(crate) fn push(
        &mut self,
        mut bytes: &[u8],
        mut visit: impl FnMut(u64, &[u8]) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let most = if self.joining == Joining::None {
            HEAD
        } else {
            MAX_RECORD
        };
        while !bytes.is_empty() {
            let before = self.pending.len();
            let mut line = (&mut bytes).take(most as u64 + 1);
            line.read_until(self.end, &mut self.pending)
                .expect("a slice can be read");
            self.nest(before);
            if self.pending.len() > most {
                return Err(Refusal::TooLong(self.start, most));
            } else if self.pending.last() != Some(&self.end) {
                continue;
            }
            self.line += 1;
            if self.depth <= 0 {
                self.flush(&mut visit)?;
            }
        }
        Ok(())
    }

    /// Follows the brackets or quotes of the pending bytes, from an offset on.
    fn nest(&mut self, start: usize) {
        let added = self.pending[start..].iter();
        match self.joining {
            Joining::None => {}
            Joining::Quotes => self.depth ^= added.filter(|it| **it == b'"').count() as isize & 1,
            Joining::Brackets => {
                // A sum that fits in a byte is vectorized best.
                let nesting = |byte: &u8| i8::from(*byte == b'[') - i8::from(*byte == b']');
                for part in added.as_slice().chunks(96) {
                    self.depth += isize::from(part.iter().map(nesting).sum::<i8>());
                }
                if self.has_colours {
                    let openings = self.pending[start.saturating_sub(1)..].windows(2);
                    self.depth -= openings.filter(|it| *it == [ESCAPE, b'[']).count() as isize;
                }
            }
        }
    }

    /// Takes a whole text as one record, however long.
    pub(crate) fn take(&mut self, text: &[u8]) {
        self.pending.extend(text);
    }

    /// Visits what has been read of the current record.
    pub(crate) fn flush(
        &mut self,
        mut visit: impl FnMut(u64, &[u8]) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        if self.has_colours {
            self.pending = without_colours(&self.pending);
        }
        if !self.narrowed.is_empty() {
            let text = String::from_utf8_lossy(&self.pending).into_owned();
            let narrow = |text: String, (wide, ascii): &(&str, &str)| text.replace(wide, ascii);
            self.pending = self.narrowed.iter().fold(text, narrow).into_bytes();
        }
        // A spreadsheet writes an empty row as its separators.
        if self.pending.iter().any(|it| !b" \t\r\n,;\"".contains(it)) {
            visit(self.start, self.pending.trim_ascii_end())?;
        }
        self.pending.clear();
        (self.depth, self.start) = (0, self.line);
        Ok(())
    }
}

fn without_colours(record: &[u8]) -> Vec<u8> {
    let mut parts = record.split(|it| *it == ESCAPE);
    let mut plain = parts.next().unwrap_or_default().to_vec();
    for part in parts {
        // A code ends with its first letter.
        let end = part.iter().position(u8::is_ascii_alphabetic);
        plain.extend(&part[end.map_or(0, |at| at + 1)..]);
    }
    plain
}
