//! Splits a script or a pasted transcript into commands, and reads each.
//!
//! ```text
//! CREATE TABLE t (v INT); INSERT INTO t VALUES (1);      SQL ends with `;`, `\G` or `\gset`
//! B: UPDATE t SET v = 2;                                 a prefix names the session; so does a final `-- T2`
//! program A, B retry { SELECT v FROM t \gset
//!                      UPDATE t SET v = :v + 1; }
//! invariant SELECT v = 3 FROM t;
//! explore                                                any other command ends with its line
//! ```
//!
//! A missing `;` is forgiven before a line that can only start another command. Comments, the prompts of psql and mysql,
//! and their output are skipped.

mod lines;
use std::ops::Range;

use crate::SessionId;
use lines::{
    continues, heads_columns, output_length, prompt_length, session_comment, session_prefix,
    starts_with_sql,
};

/// The names of the sessions.
pub const SESSIONS: [&str; 4] = ["A", "B", "C", "D"];

/// One command.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Item {
    /// Statements, each on one line and without its semicolon. A session's name alone has none.
    Sql(Option<SessionId>, Vec<String>),
    /// `program`: its sessions, whether it retries, and its lines.
    Program(Vec<SessionId>, bool, Vec<String>),
    /// `invariant`, and its query.
    Invariant(String),
    /// Anything else.
    Other,
}

/// Why a command cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Malformed {
    /// A quote or a comment is not closed.
    Unclosed,
    /// It is not `program <sessions> [retry] { <statements> }`.
    Program,
    /// `invariant` is not followed by one query.
    Invariant,
    /// It is a transcript with a column for each session.
    Columns,
}

/// The byte ranges of the commands in a text.
pub fn commands(text: &str) -> Vec<Range<usize>> {
    let (mut ranges, mut at, mut is_transcript) = (Vec::new(), 0, false);
    loop {
        at = text.len()
            - text[at..]
                .trim_start_matches(|c: char| c.is_whitespace() || c == ';')
                .len();
        let rest = &text[at..];
        let Some(line) = rest.lines().next() else {
            return ranges;
        };
        let is_line_start = text[..at]
            .rsplit('\n')
            .next()
            .is_none_or(|it| it.trim().is_empty());
        if let Some(length) = prompt_length(line) {
            is_transcript |= !line.starts_with(['$', '>']);
            at += length;
            let typed = text[at..].trim_start_matches(' ');
            at = text.len() - typed.len();
        } else if heads_columns(line) {
            ranges.push(at..at + rest.trim_end().len());
            return ranges;
        } else if let Some(length) = output_length(rest, is_transcript).filter(|_| is_line_start) {
            at += length;
        } else if is_line_start && session_comment(line).is_some() {
            ranges.push(at..at + line.trim_end().len());
            at += line.len();
        } else if let Some(length) = comment_length(rest) {
            at += length;
        } else {
            is_transcript |= session_prefix(line)
                .is_some_and(|it| prompt_length(line[it.1..].trim_start()).is_some());
            let length = command_length(rest, line);
            ranges.push(at..at + rest[..length].trim_end().len());
            at += length;
        }
    }
}

fn command_length(rest: &str, line: &str) -> usize {
    let prefix = session_prefix(line).map(|it| it.1);
    match first_word(line).as_str() {
        "program" if rest.contains('{') => {
            let mut at = rest.find('{').unwrap_or(0) + 1;
            while at < rest.len() && !rest[at..].starts_with('}') {
                at += scan(&rest[at..]).length;
            }
            rest.len().min(at + 1)
        }
        "invariant" => scan(rest).length,
        _ if tagged_session(line).is_some() => line.len(),
        _ => match prefix {
            Some(length) if line[length..].trim().is_empty() => line.len(),
            Some(length) => length + scan(&rest[length..]).length,
            None if starts_with_sql(line) => scan(rest).length,
            None => line.len(),
        },
    }
}

/// Reads one command.
pub fn read(command: &str) -> Result<Item, Malformed> {
    let command = command.trim();
    let command = command[prompt_length(command).unwrap_or(0)..].trim_start();
    if heads_columns(command) {
        return Err(Malformed::Columns);
    }
    if let Some(session) = session_comment(command) {
        return Ok(Item::Sql(Some(session), Vec::new()));
    }
    if let Some((session, length)) = session_prefix(command) {
        let typed = command[length..].trim_start();
        let typed = &typed[prompt_length(typed).unwrap_or(0)..];
        return Ok(Item::Sql(Some(session), statements(typed)?));
    }
    let word = first_word(command);
    let rest = &command[word.len()..];
    match word.as_str() {
        "program" => program(rest),
        "invariant" => match &statements(rest)?[..] {
            [query] if first_word(query) == "select" => Ok(Item::Invariant(query.clone())),
            _ => Err(Malformed::Invariant),
        },
        _ if starts_with_sql(command) => {
            Ok(Item::Sql(tagged_session(command), statements(command)?))
        }
        _ => Ok(Item::Other),
    }
}

fn program(text: &str) -> Result<Item, Malformed> {
    let (head, body) = text.split_once('{').ok_or(Malformed::Program)?;
    let lines = statements(body.strip_suffix('}').ok_or(Malformed::Program)?)?;
    let (mut sessions, mut retries) = (Vec::new(), false);
    for word in head
        .split([' ', ',', '\n', '\r', '\t'])
        .filter(|it| !it.is_empty())
    {
        match session_named(word) {
            Some(session) if !sessions.contains(&session) => sessions.push(session),
            None if word.eq_ignore_ascii_case("retry") => retries = true,
            _ => return Err(Malformed::Program),
        }
    }
    match sessions.is_empty() || lines.is_empty() {
        true => Err(Malformed::Program),
        false => Ok(Item::Program(sessions, retries, lines)),
    }
}

/// Whether a client would ask for another line after this text. An empty line ends a statement.
pub fn is_unfinished(text: &str) -> bool {
    let Some(last) = commands(text).pop() else {
        return false;
    };
    let (command, has_blank_line) = (&text[last], text.ends_with("\n\n"));
    match read(command) {
        Err(Malformed::Unclosed) => true,
        Err(Malformed::Program) => command.contains('{') && !command.ends_with('}'),
        Ok(Item::Sql(_, statements))
            if statements.is_empty() || tagged_session(command).is_some() =>
        {
            false
        }
        Ok(Item::Sql(..) | Item::Invariant(_)) => !has_blank_line && !scan(command).is_terminated,
        _ => false,
    }
}

/// The session with this name: `A` to `D`, or `T1` to `T4`.
pub fn session_named(name: &str) -> Option<SessionId> {
    match name.to_ascii_uppercase().as_bytes() {
        [letter @ b'A'..=b'D'] => Some(usize::from(letter - b'A')),
        [b'T', digit @ b'1'..=b'4'] => Some(usize::from(digit - b'1')),
        _ => None,
    }
}

/// A statement with its semicolon, unless it ends with `\gset`.
pub fn terminated(statement: &str) -> String {
    format!(
        "{statement}{}",
        if statement.ends_with("\\gset") {
            ""
        } else {
            ";"
        }
    )
}

/// The ASCII letters, digits and underscores at the start of a text, in lower case.
pub fn first_word(text: &str) -> String {
    let word = text
        .chars()
        .take_while(|c| c.is_ascii_alphanumeric() || *c == '_');
    word.map(|c| c.to_ascii_lowercase()).collect()
}

/// The session that a comment names at the end of a line of statements, as in Hermitage: `commit; -- T1`.
fn tagged_session(line: &str) -> Option<SessionId> {
    let (statements, comment) = line.split_once("--")?;
    let name = first_word(comment.trim_start());
    session_named(&name).filter(|_| name.len() == 2 && statements.trim_end().ends_with(';'))
}

fn statements(mut text: &str) -> Result<Vec<String>, Malformed> {
    let mut all = Vec::new();
    while !text.is_empty() {
        let scanned = scan(text);
        if scanned.is_unclosed {
            return Err(Malformed::Unclosed);
        }
        all.extend(Some(scanned.text).filter(|it| !it.is_empty()));
        text = &text[scanned.length..];
    }
    Ok(all)
}

/// The first statement of a text.
#[derive(Default)]
struct Scanned {
    /// Without comments, prompts and repeated white space.
    text: String,
    /// The bytes that it took, at least one unless the text is empty.
    length: usize,
    is_terminated: bool,
    is_unclosed: bool,
}

fn scan(source: &str) -> Scanned {
    let (mut it, mut depth) = (Scanned::default(), 0);
    while let Some(c) = source[it.length..].chars().next() {
        let rest = &source[it.length..];
        if let Some(end) = [";", "；", "\\gset", "\\G"]
            .iter()
            .find(|end| rest.starts_with(**end))
        {
            it.text += if *end == "\\gset" { end } else { "" };
            (it.length, it.is_terminated) = (it.length + end.len(), true);
            break;
        }
        let mut length = c.len_utf8();
        if c == '}' && it.length > 0 {
            break;
        } else if c == '\n' {
            let line = rest[1..].lines().next().unwrap_or("");
            let next = line.trim_start();
            if !it.text.is_empty() && !continues(&it.text, next, depth > 0) {
                break;
            }
            length += line.len() - next.len() + prompt_length(next).unwrap_or(0);
        }
        if let Some(comment) = comment_length(rest) {
            it.is_unclosed |= rest.starts_with("/*") && !rest[..comment].ends_with("*/");
            length = comment;
        } else if matches!(c, '\'' | '"' | '`') {
            let closed = quoted_length(rest, c);
            it.is_unclosed |= closed.is_none();
            length = closed.unwrap_or(rest.len());
            it.text += &rest[..length];
            it.length += length;
            continue;
        } else if !c.is_whitespace() {
            depth += i32::from(c == '(') - i32::from(c == ')');
            it.text.push(c);
            it.length += length;
            continue;
        }
        if !it.text.is_empty() && !it.text.ends_with(' ') {
            it.text.push(' ');
        }
        it.length += length;
    }
    it.text.truncate(it.text.trim_end().len());
    it
}

fn comment_length(text: &str) -> Option<usize> {
    match text.strip_prefix("/*") {
        Some(body) => Some(body.find("*/").map_or(text.len(), |at| at + 4)),
        None if text.starts_with("--") || text.starts_with('#') => {
            Some(text.find('\n').unwrap_or(text.len()))
        }
        None => None,
    }
}

fn quoted_length(text: &str, quote: char) -> Option<usize> {
    let mut chars = text.char_indices().skip(1);
    while let Some((at, c)) = chars.next() {
        if c == quote {
            return Some(at + 1);
        } else if c == '\\' {
            chars.next();
        }
    }
    None
}
