//! Writes the current output of a lesson's cells into its file. The rest of the file, its line endings and its encoding
//! stay as they are.

use lesson::{Diagnostic, Lesson};
use std::fs;
use std::path::Path;

/// Does [`record`] for several lessons at once. The results are in their order.
#[must_use]
pub fn record_all(folder: &Path, lessons: &[&Lesson]) -> Vec<Result<bool, Vec<Diagnostic>>> {
    crate::parallel::map(lessons, |lesson| record(folder, lesson))
}

/// Updates the file that `lesson` was parsed from, whose name is relative to `folder`. Returns whether it changed.
///
/// # Errors
/// The file cannot be read or written, or a cell does not parse. The file is then unchanged.
pub fn record(folder: &Path, lesson: &Lesson) -> Result<bool, Vec<Diagnostic>> {
    let error = |line, message: String| {
        let (file, message) = (lesson.file.clone(), message.into());
        vec![Diagnostic {
            file,
            line,
            message,
        }]
    };
    let path = folder.join(&lesson.file);
    let bytes =
        fs::read(&path).map_err(|cause| error(1, format!("could not read the file: {cause}")))?;
    let source = lesson::text::read(&bytes)
        .map_err(|line| error(line, lesson::text::refusal(line).to_string()))?;
    let recorded = labs::worlds::record(&source, lesson)?;
    if recorded == source {
        return Ok(false);
    }
    fs::write(&path, encode_like(&bytes, &recorded))
        .map_err(|cause| error(1, format!("could not write the file: {cause}")))?;
    Ok(true)
}

/// Undoes [`lesson::text::read`]: encodes `text` with the byte order mark, encoding and line endings of `original`.
fn encode_like(original: &[u8], text: &str) -> Vec<u8> {
    const MARKS: [&[u8]; 3] = [b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"];
    let mark = MARKS.into_iter().find(|mark| original.starts_with(mark));
    let text = match original.contains(&b'\n') {
        true => text.to_owned(),
        false => text.replace('\n', "\r"),
    };
    let units = text.encode_utf16();
    let body: Vec<u8> = match original {
        [0xff, 0xfe, ..] => units.flat_map(u16::to_le_bytes).collect(),
        [0xfe, 0xff, ..] => units.flat_map(u16::to_be_bytes).collect(),
        _ => text.into_bytes(),
    };
    [mark.unwrap_or_default(), &body].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_decoded_file_is_encoded_as_it_was() {
        for text in ["---\n名字\n", "\u{feff}---\r\n名字\r\n", "---\r名字\r"] {
            let marked = format!("\u{feff}{}", text.trim_start_matches('\u{feff}'));
            let little = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
            let big = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
            for bytes in [text.as_bytes().to_vec(), little, big] {
                let decoded = lesson::text::read(&bytes).unwrap();
                assert_eq!(encode_like(&bytes, &decoded), bytes, "{text:?}");
            }
        }
    }
}
