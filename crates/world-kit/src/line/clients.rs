//! Shared parsing for worlds with several clients and a clock: client prefixes, names and durations.

use std::ops::Range;

use lesson::{ParseError, Sentence, Verb};

use super::{Line, one_of, suggest_verbs};

/// The default client, for a line without an `@name` prefix.
pub const CLIENT: &str = "a";

/// Returns the client that issues a line and the offset of its command. `@b get x` is issued by `b`.
///
/// # Errors
/// If the client name is invalid.
pub fn typed_by(text: &str) -> Result<(String, usize), ParseError> {
    let start = text.len() - text.trim_start().len();
    let Some(named) = text[start..].strip_prefix('@') else {
        return Ok((CLIENT.to_string(), start));
    };
    let name: String = named.chars().take_while(|c| !c.is_whitespace()).collect();
    let end = start + 1 + name.len();
    Ok((client(&name, start + 1..end)?, end))
}

/// A "did you mean" hint for a line that the simulated tool does not recognize.
#[must_use]
pub fn did_you_mean(line: &str, verbs: &[Verb]) -> Option<Sentence> {
    let first = line.split_whitespace().next()?;
    let near = one_of(suggest_verbs(&first.to_lowercase(), verbs));
    (!near.en().is_empty()).then(|| {
        Sentence::new(
            format!("did you mean {near}?"),
            format!("是不是想用 {}？", near.zh()),
        )
    })
}

/// Formats milliseconds as seconds: `2`, `2.5`.
#[must_use]
pub fn seconds(ms: i64) -> String {
    let text = format!("{}.{:03}", ms / 1000, ms % 1000);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

/// Validates a client name.
///
/// # Errors
/// If it is not 1 to 8 ASCII letters or digits.
pub fn client(name: &str, at: Range<usize>) -> Result<String, ParseError> {
    let is_name =
        (1..=8).contains(&name.len()) && name.bytes().all(|byte| byte.is_ascii_alphanumeric());
    match is_name {
        true => Ok(name.to_string()),
        false => Err(ParseError::new(
            at,
            [
                "expected the name of a client: `a`, `b`, up to 8 letters or digits",
                "应为客户端的名字：`a`、`b`，最多 8 个字母或数字",
            ],
        )),
    }
}

/// Parses the next argument as a duration (`3`, `2.5`, `3s`, `500ms`) and returns milliseconds.
///
/// # Errors
/// If it is missing, not a duration, below 1 ms or above `most`.
pub fn time(line: &mut Line, most: i64) -> Result<i64, ParseError> {
    let Some(word) = line.take() else {
        return Err(line.missing(["a duration: `3` seconds, `500ms`", "时间：`3` 秒，`500ms`"]));
    };
    let (digits, factor) = match word.text.strip_suffix("ms") {
        Some(digits) => (digits, 1.0),
        None => (word.text.strip_suffix('s').unwrap_or(word.text), 1000.0),
    };
    let is_plain = digits
        .bytes()
        .all(|byte| byte.is_ascii_digit() || byte == b'.');
    let ms = small_float::parse(digits).filter(|_| is_plain);
    match ms
        .map(|time| time * factor)
        .filter(|ms| (1.0..=most as f64).contains(ms))
    {
        Some(ms) => Ok(ms as i64),
        None => {
            let most = most / 1000;
            Err(ParseError::new(
                word.span,
                Sentence::new(
                    format!(
                        "`{}` is not a duration; expected `3` (seconds) or `500ms`, at most {most} seconds",
                        word.text
                    ),
                    format!(
                        "`{}` 不是时间；应为 `3`（秒）或 `500ms`，最多 {most} 秒",
                        word.text
                    ),
                ),
            ))
        }
    }
}
