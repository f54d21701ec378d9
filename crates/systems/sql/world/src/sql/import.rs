//! `import`: creates a table from CSV text that the command itself carries, so that the log can be replayed. If
//! the text is SQL, or the name ends in `.sql`, it runs as a script instead.
//!
//! You type the text as a here-document. The canonical spelling is one line, `import sales "a,b\n1,2"`, in which
//! escapes protect everything that an editor, a text field or an export might change.

use std::fmt::{self, Write};
use std::rc::Rc;

use lesson::{ParseError, Refusal, Sentence};
use sql::{Database, Type, csv};
use world_kit::line::Line;

use super::command::table_name;
use super::{csv_notes, dump, errors, script};

/// Data of up to this many bytes is short enough to be echoed.
const ECHOED_MAX: usize = 200;

/// The option with which a damaged line or statement does not stop the import.
pub(super) const SKIP: &str = "--skip-bad-lines";

/// Data of up to this many bytes is short enough for a refusal to offer the command again.
const OFFERED_MAX: u64 = 4000;

/// The longest name that a file gives its table.
const NAME_MAX: usize = 40;

/// Reserved words that are likely names of files.
const RESERVED: &str = "order group table index key keys select values range rank read release load match check column \
    condition database default desc function groups interval leave lines option out rows row schema show signal system \
    usage use write call case change drop from in int left right set to update";

/// The arguments of `import`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Import {
    /// The new table.
    pub table: String,
    /// `--skip-bad-lines`.
    pub(super) skips_bad_lines: bool,
    /// If it stands for an import whose data was not saved, the other tables which that import changed.
    pub(super) unsaved: Option<Vec<String>>,
    /// The escaped text; `None` if it was too large to be saved.
    data: Option<Rc<str>>,
}

/// The line that imports a file into a table named after it, or runs it if it is SQL.
#[must_use]
pub fn import_line(file_name: &str, text: &str) -> String {
    format!("import {} \"{}\"", name_for(file_name, text), escape(text))
}

/// Like [`import_line`], with `--skip-bad-lines`.
#[must_use]
pub fn import_line_skipping(file_name: &str, text: &str) -> String {
    format!(
        "import {} {SKIP} \"{}\"",
        name_for(file_name, text),
        escape(text)
    )
}

fn name_for(file_name: &str, text: &str) -> String {
    let stem = file_name.rsplit_once('.').map_or(file_name, |it| it.0);
    let words = stem.split(|c: char| !c.is_alphanumeric());
    let words: Vec<&str> = words.filter(|word| !word.is_empty()).collect();
    let name: String = words.join("_").chars().take(NAME_MAX).collect();
    let name = name.to_ascii_lowercase();
    let needs_quotes = name.starts_with(|c: char| c.is_ascii_digit())
        || RESERVED.split(' ').any(|word| word == name);
    let is_sql = file_name.to_ascii_lowercase().ends_with(dump::SUFFIX) || dump::is_sql(text);
    match name.as_str() {
        _ if is_sql => name + dump::SUFFIX,
        "" => "data".to_owned(),
        _ if needs_quotes => format!("t_{name}"),
        _ => name,
    }
}

/// The offset of the quote that opens the data of a one-line `import`.
pub(super) fn data_start(line: &str) -> Option<usize> {
    line.find(['"', '<', ';', '#'])
        .filter(|&at| line[at..].starts_with('"'))
}

/// A one-line `import` without its data, unless that is short.
pub(super) fn without_data(line: &str) -> Option<String> {
    let start = data_start(line).filter(|_| script::first_word(line) == "import")?;
    (line.len() - start > ECHOED_MAX).then(|| line[..start].trim_end().to_owned())
}

impl Import {
    /// Parses either spelling. The splitter has checked that a here-document ends with its tag.
    pub(super) fn parse(text: &str) -> Result<Import, ParseError> {
        let (first, document) = text.split_once('\n').unwrap_or((text, ""));
        let (head, data) = match (data_start(first), script::document_tag(first)) {
            (Some(start), _) => {
                let quoted = first[start + 1..].trim_end_matches(';');
                let Some(data) = quoted.strip_suffix('"') else {
                    let message = [
                        "the line must end with this quote's partner",
                        "这一行必须以配对的引号结束",
                    ];
                    return Err(ParseError::new(start..start + 1, message));
                };
                (&first[..start], Some(data.into()))
            }
            (None, Some(_)) => {
                let data = document.rsplit_once('\n').map_or("", |it| it.0);
                let head = first.split("<<").next().unwrap_or_default();
                (head, Some(escape(data).into()))
            }
            (None, None) => (first, None),
        };
        let unsaved = head.strip_suffix(lesson::SavedWork::NOT_SAVED);
        let unsaved = unsaved.filter(|_| data.is_none());
        let mut line = Line::new(unsaved.unwrap_or(head));
        line.take();
        let table = table_name(&mut line)?;
        let skips_bad_lines = line.takes(SKIP);
        let others = std::iter::from_fn(|| Some(line.take()?.text.to_owned()));
        let unsaved = unsaved.map(|_| others.collect());
        line.end()?;
        Ok(Import {
            table,
            skips_bad_lines,
            unsaved,
            data,
        })
    }

    /// Says how to get past the damaged line that a refusal names.
    pub(super) fn stopped(&self, message: Sentence) -> Refusal {
        let refusal = Refusal::new(message).why([
            "nothing was imported; correct the line, or leave such lines out: tick “Skip bad lines” and drop the file again, or add `--skip-bad-lines` after the table's name",
            "没有导入任何内容；请改正这一行，或者跳过这类行：勾选“跳过有问题的行”后重新拖入文件，或在表名后加上 `--skip-bad-lines`",
        ]);
        let again = Import {
            skips_bad_lines: true,
            ..self.clone()
        };
        match self.size() <= OFFERED_MAX {
            true => refusal.fix(again.to_string()),
            false => refusal,
        }
    }

    /// The length of the escaped data.
    pub(super) fn size(&self) -> u64 {
        self.data.as_ref().map_or(0, |data| data.len() as u64)
    }

    /// The text, if it is SQL.
    pub(super) fn script(&self) -> Option<Rc<str>> {
        let data = self.data.as_ref()?;
        let start = &data[..data.floor_char_boundary(dump::HEAD)];
        (self.table.ends_with(dump::SUFFIX) || dump::is_sql(&unescape(start)))
            .then(|| unescape(data).into())
    }
}

impl fmt::Display for Import {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "import {}", self.table)?;
        if self.skips_bad_lines {
            write!(f, " {SKIP}")?;
        }
        if let Some(tables) = &self.unsaved {
            tables.iter().try_for_each(|it| write!(f, " {it}"))?;
            f.write_str(lesson::SavedWork::NOT_SAVED)?;
        }
        self.data
            .as_ref()
            .map_or(Ok(()), |data| write!(f, " \"{data}\""))
    }
}

/// What an import created.
#[derive(Clone, Debug, PartialEq)]
pub struct Imported {
    /// The name of the new table.
    pub table: String,
    /// The number of rows imported.
    pub rows: u64,
    /// Its columns, with their inferred types.
    pub columns: Vec<(String, Type)>,
    /// Whether it replaced a table of the same name.
    pub has_replaced: bool,
    /// What the reader skipped, converted or could not decide.
    pub notes: Vec<Sentence>,
}

/// An import in progress.
#[derive(Clone, Debug)]
pub(super) struct Importing {
    import: Import,
    text: Rc<str>,
    reader: csv::Reader,
}

impl Importing {
    pub(super) fn start(import: &Import) -> Result<Importing, Refusal> {
        let table = import.table.clone();
        let Some(data) = &import.data else {
            let message = Sentence::new(
                format!("there is no data for `{table}`"),
                format!("没有可导入 `{table}` 的数据"),
            );
            return Err(Refusal::new(message).why([
                "a large file is not saved with your work; drop it on the playground again, or type its text after `<<END`",
                "大文件不会随记录一起保存；请把文件重新拖进来，或在 `<<END` 之后输入其内容",
            ]));
        };
        let text: Rc<str> = unescape(data).into();
        let mut reader = csv_notes::reader(&text)?;
        if import.skips_bad_lines {
            reader = reader.skipping_bad_lines();
        }
        Ok(Importing {
            import: import.clone(),
            text,
            reader,
        })
    }

    pub(super) fn percent(&self) -> u8 {
        self.reader.percent()
    }

    /// Reads some more of the text, and creates the table at its end.
    pub(super) fn step(&mut self, database: &mut Database) -> Result<Option<Imported>, Refusal> {
        let read = self.reader.step(&self.text);
        let refuse = |error: csv::Error| match error.is_bad_line() {
            true => self.import.stopped(csv_notes::refusal(&error).message),
            false => csv_notes::refusal(&error),
        };
        let Some(read) = read.map_err(refuse)? else {
            return Ok(None);
        };
        let table = self.import.table.clone();
        let columns: Vec<_> = read
            .fields
            .iter()
            .map(|it| (it.name.clone(), it.ty))
            .collect();
        let notes = read
            .notes
            .iter()
            .map(|it| csv_notes::note(it, &read.fields, &self.reader));
        let notes = notes.collect();
        let has_replaced = database.table(&table).is_some();
        let create = || {
            database.discard_table(&table);
            database.create_table(&table, &columns)?;
            let rows = database.load(&table, read.columns)?.rows;
            database.execute(&format!("ANALYZE TABLE `{table}`"))?;
            Ok(rows)
        };
        let rows = create().map_err(|it| errors::refusal(&it, database))?;
        Ok(Some(Imported {
            table,
            rows,
            columns,
            has_replaced,
            notes,
        }))
    }
}

fn escape(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len() + text.len() / 8);
    for c in text.chars() {
        match c {
            '\n' => escaped.push_str("\\n"),
            '\r' => escaped.push_str("\\r"),
            '\t' => escaped.push_str("\\t"),
            '\\' | '"' => escaped.extend(['\\', c]),
            '\0'..='\x1f'
            | '\x7f'..='\u{a0}'
            | '\u{2000}'..='\u{200f}'
            | '\u{2028}'..='\u{202f}'
            | '\u{2060}'
            | '\u{feff}' => {
                write!(escaped, "\\u{:04x}", u32::from(c)).expect("a string accepts any text");
            }
            c => escaped.push(c),
        }
    }
    escaped
}

/// A backslash that starts no escape stands for itself.
fn unescape(mut rest: &str) -> String {
    let mut text = String::with_capacity(rest.len());
    while let Some((plain, after)) = rest.split_once('\\') {
        text.push_str(plain);
        let code = || char::from_u32(u32::from_str_radix(after.get(1..5)?, 16).ok()?);
        let (c, length) = match after.bytes().next() {
            Some(b'n') => ('\n', 1),
            Some(b'r') => ('\r', 1),
            Some(b't') => ('\t', 1),
            Some(b'u') => code().map_or(('\\', 0), |c| (c, 5)),
            Some(byte @ (b'\\' | b'"')) => (char::from(byte), 1),
            _ => ('\\', 0),
        };
        text.push(c);
        rest = &after[length..];
    }
    text.push_str(rest);
    text
}
