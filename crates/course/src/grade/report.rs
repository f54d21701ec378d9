//! The marks of a class, as a CSV file and as a table for a terminal.
//!
//! File names and notes contain students' text, so both forms pass them through [`printable`].

use charts::Table;
use serde::{Deserialize, Serialize};
use world_kit::columns;

use super::questions::{self, FirstAnswer};

/// The most challenges that the terminal's table has a column for.
const MAX_SHOWN: usize = 20;

/// The marks of a class.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Report {
    /// The course's challenges, in order.
    pub columns: Vec<Column>,
    /// One row per file.
    pub rows: Vec<Row>,
}

/// The marks of a class, with the names that its students gave when they exported their work.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Gradebook {
    /// The marks.
    pub report: Report,
    /// A name per row, which is empty if the file has none.
    pub students: Vec<String>,
    pub(super) first_answers: Vec<FirstAnswer>,
}

impl Gradebook {
    /// A table of how many students missed each prediction at their first try, and how many answered it.
    #[must_use]
    pub fn questions(&self) -> String {
        questions::table(&self.first_answers)
    }

    /// [`Report::csv`], with the column `name` after `file` if any file has a name.
    #[must_use]
    pub fn csv(&self) -> String {
        self.report.csv_with(&self.students)
    }

    /// [`Report::table`], with the same column.
    #[must_use]
    pub fn table(&self) -> String {
        self.report.table_with(&self.students)
    }
}

/// Inserts the students' names into a header and its rows, unless they are all empty.
fn insert_names(lines: &mut [Vec<String>], students: &[String]) {
    if students.iter().any(|name| !name.is_empty()) {
        let names = students.iter().map(|name| printable(name));
        for (cells, name) in lines
            .iter_mut()
            .zip(["name".to_owned()].into_iter().chain(names))
        {
            cells.insert(1, name);
        }
    }
}

/// A challenge of the course.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The id of its lesson.
    pub lesson: String,
    /// Its id in that lesson.
    pub challenge: String,
}

/// The marks of one file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its path below the class's folder.
    pub file: String,
    /// One mark per column.
    pub marks: Vec<Mark>,
    /// Whether it is an export of this course. If not, it has no total, and a note says why.
    pub is_graded: bool,
    /// What the teacher should know about it.
    pub notes: Vec<String>,
}

/// The result of one challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Mark {
    /// An answer in the file solves it.
    Solved,
    /// The file has an answer, but none that solves it.
    Failed,
    /// The file has no answer.
    Unanswered,
}

/// What a teacher sees of a block: `lesson/block`. A notebook's ID would tell them nothing.
pub(super) fn name_in(lesson: &str, block: &str) -> String {
    if lesson.starts_with(lesson::format::notebook::ID_PREFIX) {
        return block.to_owned();
    }
    format!("{lesson}/{block}")
}

impl Column {
    /// Its heading.
    #[must_use]
    pub fn name(&self) -> String {
        name_in(&self.lesson, &self.challenge)
    }
}

impl Row {
    /// The number of solved challenges; `None` if the file could not be graded.
    #[must_use]
    pub fn total(&self) -> Option<usize> {
        let solved = self.marks.iter().filter(|mark| **mark == Mark::Solved);
        self.is_graded.then(|| solved.count())
    }

    fn note(&self) -> String {
        printable(&self.notes.join("; "))
    }
}

impl Report {
    /// The CSV file: `file`, a column per challenge (1, 0, or empty without an answer), `total` and `note`.
    #[must_use]
    pub fn csv(&self) -> String {
        self.csv_with(&[])
    }

    fn csv_with(&self, students: &[String]) -> String {
        let names = self.columns.iter().map(Column::name);
        let headers = ["file".to_owned()].into_iter().chain(names);
        let row = |row: &Row| {
            let mut cells = vec![printable(&row.file)];
            cells.extend(row.marks.iter().map(|it| it.sign("").to_owned()));
            cells.push(row.total().map(|it| it.to_string()).unwrap_or_default());
            cells.push(row.note());
            cells
        };
        let mut lines = vec![headers.chain(["total", "note"].map(String::from)).collect()];
        lines.extend(self.rows.iter().map(row));
        insert_names(&mut lines, students);
        let table = Table {
            caption: String::new(),
            headers: lines.remove(0),
            rows: lines,
        };
        table.csv()
    }

    /// The table for a terminal. Its columns are numbered, and a large course shows only the answered ones, or none.
    #[must_use]
    pub fn table(&self) -> String {
        self.table_with(&[])
    }

    fn table_with(&self, students: &[String]) -> String {
        let mut shown: Vec<usize> = (0..self.columns.len()).collect();
        if shown.len() > MAX_SHOWN {
            shown.retain(|&column| self.is_answered(column));
        }
        if shown.len() > MAX_SHOWN {
            shown.clear();
        }
        let mut header = vec!["file".to_owned()];
        header.extend((1..=shown.len()).map(|number| format!("#{number}")));
        header.extend(["total", "note"].map(String::from));
        let mut lines = vec![header];
        for row in &self.rows {
            let total = row.total().map(|it| format!("{it}/{}", self.columns.len()));
            let mut cells = vec![printable(&row.file)];
            cells.extend(shown.iter().map(|&at| row.marks[at].sign("-").to_owned()));
            cells.extend([total.unwrap_or_else(|| "-".to_owned()), row.note()]);
            lines.push(cells);
        }
        insert_names(&mut lines, students);
        let mut text = columns::table(&lines).join("\n") + "\n";
        text.push('\n');
        for (number, &column) in (1..).zip(&shown) {
            text.push_str(&format!("#{number} {}\n", self.columns[column].name()));
        }
        if !shown.is_empty() {
            text.push_str("1 solved, 0 not solved, - no answer\n");
        }
        if shown.len() < self.columns.len() {
            let all = self.columns.len();
            text.push_str(&format!(
                "The CSV has a column for each of the {all} challenges.\n"
            ));
        }
        text
    }

    fn is_answered(&self, column: usize) -> bool {
        self.rows
            .iter()
            .any(|row| row.marks[column] != Mark::Unanswered)
    }

    /// Removes a lesson's columns if no file has an answer in any of them.
    pub(super) fn drop_if_unanswered(&mut self, lesson: &str) {
        let is_its = |column: &Column| column.lesson == lesson;
        let start = self.columns.iter().position(is_its).unwrap_or(0);
        let range = start..start + self.columns.iter().filter(|it| is_its(it)).count();
        if !range.clone().any(|column| self.is_answered(column)) {
            for row in &mut self.rows {
                row.marks.drain(range.clone());
            }
            self.columns.drain(range);
        }
    }
}

impl Mark {
    fn sign(self, unanswered: &str) -> &str {
        match self {
            Mark::Solved => "1",
            Mark::Failed => "0",
            Mark::Unanswered => unanswered,
        }
    }
}

/// Whether a file begins as [`Report::csv`] writes it.
#[must_use]
pub fn is_report(content: &[u8]) -> bool {
    let text = String::from_utf8_lossy(content);
    let header = text.lines().next().unwrap_or_default();
    header.starts_with("\u{feff}file,") && header.ends_with(",total,note")
}

/// Spells out control characters and those that reverse the direction of text, so that it cannot steer a terminal or fake a row.
#[must_use]
pub fn printable(text: &str) -> String {
    let mut safe = String::new();
    for letter in text.chars() {
        if letter.is_control()
            || matches!(letter, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
        {
            safe.extend(letter.escape_default());
        } else {
            safe.push(letter);
        }
    }
    safe
}

/// The start of a message that may quote a file at any length.
pub(super) fn shortened(text: &str) -> String {
    const MAX_CHARS: usize = 160;
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
