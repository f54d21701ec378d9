//! Prints a result as the `mysql` client does: in a box, or one column per line after `\G`.

use std::fmt;

/// The most rows that a result prints.
pub const ROWS_SHOWN: usize = 40;

/// The most characters that a value prints.
pub(super) const CHARS_SHOWN: usize = 200;

/// The rows of a result that are printed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Table {
    /// Each column's name, and whether it holds numbers, which are aligned to the right.
    pub columns: Vec<(String, bool)>,
    /// The values as text.
    pub rows: Vec<Vec<String>>,
    /// Whether the statement ended with `\G`.
    pub is_vertical: bool,
}

impl Table {
    /// A table of the first [`ROWS_SHOWN`] rows.
    pub(super) fn new(
        columns: impl Iterator<Item = (String, bool)>,
        rows: impl Iterator<Item = Vec<String>>,
        is_vertical: bool,
    ) -> Table {
        let row = |row: Vec<String>| row.iter().map(|value| on_one_line(value)).collect();
        Table {
            columns: columns
                .map(|(name, is_number)| (on_one_line(&name), is_number))
                .collect(),
            rows: rows.take(ROWS_SHOWN).map(row).collect(),
            is_vertical,
        }
    }

    fn boxed(&self) -> Vec<String> {
        let widths: Vec<usize> = (self.columns.iter().enumerate())
            .map(|(at, (name, _))| {
                let values = self.rows.iter().map(|row| width(&row[at]));
                values.fold(width(name), usize::max)
            })
            .collect();
        let mut rule = String::from("+");
        let mut header = String::from("|");
        for ((name, _), &width) in self.columns.iter().zip(&widths) {
            rule.push_str(&"-".repeat(width + 2));
            rule.push('+');
            header.push_str(&format!(" {} |", padded(name, width, false)));
        }
        let mut lines = vec![rule.clone(), header, rule.clone()];
        for row in &self.rows {
            let mut line = String::from("|");
            for ((value, &width), (_, is_number)) in row.iter().zip(&widths).zip(&self.columns) {
                line.push_str(&format!(" {} |", padded(value, width, *is_number)));
            }
            lines.push(line);
        }
        lines.push(rule);
        lines
    }

    fn vertical(&self) -> Vec<String> {
        let names = self.columns.iter().map(|(name, _)| name);
        let widest = names.clone().map(|name| width(name)).max().unwrap_or(0);
        let (stars, mut lines) = ("*".repeat(27), Vec::new());
        for (number, row) in (1..).zip(&self.rows) {
            lines.push(format!("{stars} {number}. row {stars}"));
            for (name, value) in names.clone().zip(row) {
                let line = format!("{}: {value}", padded(name, widest, true));
                lines.push(line.trim_end().to_owned());
            }
        }
        lines
    }
}

impl fmt::Display for Table {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lines = match self.is_vertical {
            true => self.vertical(),
            false => self.boxed(),
        };
        f.write_str(&lines.join("\n"))
    }
}

/// Escapes line breaks and tabs, which would tear the box, and shortens a long value.
fn on_one_line(value: &str) -> String {
    let mut line = String::new();
    for (count, c) in value.chars().enumerate() {
        if count == CHARS_SHOWN {
            line.push('…');
            break;
        }
        match c {
            '\n' => line.push_str("\\n"),
            '\r' => line.push_str("\\r"),
            '\t' => line.push_str("\\t"),
            c if c.is_control() => line.push('\u{fffd}'),
            c => line.push(c),
        }
    }
    line
}

fn padded(text: &str, column: usize, is_right: bool) -> String {
    let blanks = " ".repeat(column - width(text));
    match is_right {
        true => format!("{blanks}{text}"),
        false => format!("{text}{blanks}"),
    }
}

/// The columns that a text takes in a terminal: two for CJK and emoji, none for combining marks, and one for the rest,
/// including the lines of a plan tree.
fn width(text: &str) -> usize {
    let of = |c: char| match u32::from(c) {
        0x300..=0x36f | 0x200b..=0x200f | 0xfe00..=0xfe0f => 0,
        0x1100..=0x115f
        | 0x2e80..=0xa4cf
        | 0xac00..=0xd7a3
        | 0xf900..=0xfaff
        | 0xfe30..=0xfe6f
        | 0xff01..=0xff60
        | 0xffe0..=0xffe6
        | 0x1f300..=0x1faff
        | 0x20000..=0x3fffd => 2,
        _ => 1,
    };
    text.chars().map(of).sum()
}
