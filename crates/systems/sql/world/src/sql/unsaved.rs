//! `import <name> [<table>..] --not-saved`: what saved work holds in place of a file that did not fit in the browser's storage.
//!
//! A CSV file had replaced any table of its name, and a script had changed the tables that are listed, so this drops them.
//! Later queries then fail and ask for the file, instead of answering from an older table.

use std::collections::BTreeSet;

use lesson::{Refusal, SavedWork, Sentence};

use super::{Event, Focus, SqlWorld, import};

/// The verbs that change a table, and the words between them and its name.
const WRITES: &str = "create drop alter truncate rename insert replace update delete";
const FILLERS: &str = "table temporary if not exists into from ignore or replace";

/// The saved form of a line that carries a file.
pub(super) fn line(full: &str) -> Option<String> {
    let head = import::without_data(full)?;
    let mut line = head.trim_end_matches(import::SKIP).trim_end().to_owned();
    if line.ends_with(".sql") {
        let data = full[head.len()..].trim_start_matches([' ', '"']);
        let starts = data.split("\\n").flat_map(|it| it.split(';'));
        let mut seen = BTreeSet::new();
        for table in starts
            .filter_map(written_table)
            .filter(|it| seen.insert(*it))
        {
            line = format!("{line} {table}");
        }
    }
    Some(line + SavedWork::NOT_SAVED)
}

/// The table that a statement changes, judging by its first words.
fn written_table(statement: &str) -> Option<&str> {
    let is_among =
        |words: &str, word: &str| words.split(' ').any(|it| it.eq_ignore_ascii_case(word));
    let mut words = statement
        .split([' ', '(', ',', '\\'])
        .filter(|it| !it.is_empty());
    words.next().filter(|it| is_among(WRITES, it))?;
    let name = words.find(|it| !is_among(FILLERS, it))?;
    let name = name.rsplit('.').next()?.trim_matches('`');
    let is_plain = name
        .chars()
        .all(|c| c.is_alphanumeric() || "_-$".contains(c));
    (is_plain && !name.is_empty()).then_some(name)
}

impl SqlWorld {
    /// Drops the table `name`, or the `tables` of the script of that name.
    pub(super) fn drop_unsaved(&mut self, name: &str, tables: &[String]) -> Vec<Event> {
        let own = Some(name).filter(|it| !it.ends_with(".sql"));
        for table in tables.iter().map(String::as_str).chain(own) {
            self.database.discard_table(table);
            self.unsaved.push((table.to_owned(), name.to_owned()));
        }
        self.focus = Focus::Tables(None);
        vec![Event::Help(request(name))]
    }

    /// Asks for the file, if a refusal is about a table whose data was not saved.
    pub(super) fn explain_unsaved(&self, refusal: Refusal) -> Refusal {
        let message = refusal.message.en().to_lowercase();
        let is_missing = |table: &str| {
            message.contains(&format!(".{}'", table.to_lowercase()))
                && self.database.table(table).is_none()
        };
        match self.unsaved.iter().rfind(|(table, _)| is_missing(table)) {
            Some((_, file)) => Refusal::new(refusal.message).why(request(file)),
            None => refusal,
        }
    }
}

fn request(name: &str) -> Sentence {
    Sentence::new(
        format!(
            "the data of `{name}` is gone, because it did not fit in the browser's storage; import the file again"
        ),
        format!("`{name}` 的数据已不存在，因为浏览器存不下；请重新导入这个文件"),
    )
}
