//! Aligns text in monospace columns, where a Chinese character is two columns wide.

use std::fmt;

/// The width of a text in columns.
fn width(text: &str) -> usize {
    text.chars().map(|c| if c.is_ascii() { 1 } else { 2 }).sum()
}

/// Writes a text left-aligned in a field of width `column`.
pub(super) fn left(f: &mut fmt::Formatter<'_>, text: &str, column: usize) -> fmt::Result {
    let rest = column.saturating_sub(width(text));
    write!(f, "{text}{:rest$}", "")
}

/// Writes a text right-aligned in a field of width `column`.
pub(super) fn right(f: &mut fmt::Formatter<'_>, text: &str, column: usize) -> fmt::Result {
    let rest = column.saturating_sub(width(text));
    write!(f, "{:rest$}{text}", "")
}
