//! Durations for the worlds whose real tools are written in Go, and so take `15m` or `1m30s`.

use std::ops::{Range, RangeInclusive};

use lesson::{ParseError, Sentence};

use crate::line::{Line, seconds, time};

/// Parses a Go duration, or a plain number of seconds, into milliseconds.
pub fn go_duration(
    text: &str,
    at: Range<usize>,
    allowed: RangeInclusive<u64>,
) -> Result<u64, ParseError> {
    let plain = time(&mut Line::new(text), i64::MAX).ok();
    let ms = plain.map(i64::unsigned_abs);
    let message = match ms.or_else(|| go_duration::parse_millis(text)) {
        Some(ms) if allowed.contains(&ms) => return Ok(ms),
        Some(_) => {
            let [min, max] = [allowed.start(), allowed.end()].map(|&ms| seconds(ms as i64));
            Sentence::new(
                format!("`{text}` is out of range; this simulation allows {min}s to {max}s"),
                format!("`{text}` 超出范围；本模拟支持 {min}s 到 {max}s"),
            )
        }
        None => Sentence::new(
            format!(
                "`{text}` is not a duration in whole milliseconds; expected `500ms`, `3s` or `1m30s`"
            ),
            format!("`{text}` 不是整毫秒的时长；应为 `500ms`、`3s` 或 `1m30s`"),
        ),
    };
    Err(ParseError::new(at, message))
}

/// Parses the next argument as a duration from 1 ms to `most`.
pub fn next_go_duration(line: &mut Line, most: u64) -> Result<u64, ParseError> {
    match line.take() {
        Some(word) => go_duration(word.text, word.span, 1..=most),
        None => Err(line.missing(["a duration: `3` seconds, `500ms`", "时间：`3` 秒，`500ms`"])),
    }
}
