//! Durations: parsed from options, and formatted for commands and prose.

use lesson::{Lang, ParseError};
use world_kit::line::{Line, Options, Word, time};

/// Parses an option as a duration in milliseconds.
pub(crate) fn option_ms(options: &Options, name: &str) -> Result<Option<u64>, ParseError> {
    option_ms_up_to(options, name, 60_000)
}

pub(crate) fn option_ms_up_to(
    options: &Options,
    name: &str,
    most: i64,
) -> Result<Option<u64>, ParseError> {
    let ms = |word: &Word| {
        time(&mut Line::new(word.text), most)
            .map(|ms| ms as u64)
            .map_err(|error| ParseError::new(word.span.clone(), error.message))
    };
    options.get(name).map(ms).transpose()
}

/// Formats microseconds as milliseconds: `9.5`, `911`.
#[must_use]
pub fn ms(us: u64) -> String {
    match us < 10_000 {
        true => format!("{:.1}", us as f64 / 1000.0),
        false => (us / 1000).to_string(),
    }
}

/// Formats a duration for prose: `500 ms`, `2 s`.
pub(crate) fn format_duration(ms: u64, lang: Lang) -> String {
    match ms.is_multiple_of(1000) && ms > 0 {
        true => lang.say(format!("{} s", ms / 1000), format!("{} 秒", ms / 1000)),
        false => lang.say(format!("{ms} ms"), format!("{ms} 毫秒")),
    }
}

/// Formats a duration for a command: `500ms`, `2s`.
pub(crate) fn duration_argument(ms: u64) -> String {
    format_duration(ms, Lang::En).replace(' ', "")
}
