//! Tells what a line is from its start: a prompt, a client's output, a session's name or a statement.

use super::{first_word, session_named};
use crate::SessionId;

/// The words that start a statement, and hardly ever a later line of one.
const OPENERS: &str = "begin start commit rollback abort savepoint release insert delete create drop alter truncate show \
    prepare xa assert explain unlock use replace";

/// The other words that start a statement. The engine refuses by name those that it lacks.
const OTHER_OPENERS: &str = "select update set lock end with values table merge replace vacuum analyze reset call do declare \
    describe desc grant fetch close";

/// The commands of scripts that are not SQL.
const COMMANDS: &str = "database program invariant explore replay switch rewind forget locks cycle wait disconnect crash help";

/// How the lines start that the clients print, and the shell command that starts a client in MySQL's manual.
const OUTPUTS: [&str; 12] = [
    "$> mysql",
    "+-",
    "|",
    "Query OK",
    "Rows matched",
    "Records:",
    "Empty set",
    "ERROR",
    "DETAIL:",
    "HINT:",
    "WARNING:",
    "CONTEXT:",
];

fn is_among(word: &str, words: &str) -> bool {
    words.split_whitespace().any(|it| it == word)
}

pub(super) fn starts_with_sql(line: &str) -> bool {
    let word = first_word(line);
    is_among(&word, OPENERS) || is_among(&word, OTHER_OPENERS)
}

/// The length of a prompt: `mysql>`, `MariaDB [test]>`, `->`, `postgres=*#`, `shop-#` or `$`.
pub(super) fn prompt_length(line: &str) -> Option<usize> {
    if let Some(prompt) = ["mysql>", "->", "$ ", "> "]
        .iter()
        .find(|it| line.starts_with(**it))
    {
        return Some(prompt.len());
    }
    if line.starts_with("MariaDB [") || line.starts_with("MySQL [") {
        return line.find("]>").map(|at| at + 2);
    }
    let name = first_word(line).len();
    let marks = line[name..].strip_prefix(['=', '-', '('])?;
    let rest = marks
        .trim_start_matches(['*', '!'])
        .strip_prefix(['#', '>'])?;
    rest.chars()
        .next()
        .is_none_or(char::is_whitespace)
        .then_some(line.len() - rest.len())
}

/// The session and the length of a prefix: `A:`, `T1:` or `@a`.
pub(super) fn session_prefix(line: &str) -> Option<(SessionId, usize)> {
    if let Some(rest) = line.strip_prefix('@') {
        let name = first_word(rest);
        return Some((session_named(&name)?, name.len() + 1));
    }
    let name = first_word(line);
    let rest = line[name.len()..].strip_prefix([':', '：'])?;
    Some((session_named(&name)?, line.len() - rest.len()))
}

/// The session of a comment or a heading such as `# Session 2:`, with which MySQL's manual changes sessions.
pub(super) fn session_comment(line: &str) -> Option<SessionId> {
    let comment = line
        .strip_prefix('#')
        .or(line.strip_prefix("--"))
        .unwrap_or(line)
        .to_ascii_lowercase();
    let name = comment
        .trim()
        .strip_prefix("session ")?
        .trim_end_matches(':');
    session_named(name).or(session_named(&format!("T{name}")))
}

/// Whether a text starts with the headings of sessions side by side: `Session A    Session B`.
pub(super) fn heads_columns(text: &str) -> bool {
    let line = text.lines().next().unwrap_or("");
    let mut headings = line.split_whitespace().step_by(2);
    (0..2).all(|_| {
        headings
            .next()
            .is_some_and(|it| it.eq_ignore_ascii_case("session"))
    })
}

/// The length of the client's output at the start of a text. In a transcript, what was typed follows a prompt.
pub(super) fn output_length(text: &str, is_transcript: bool) -> Option<usize> {
    let mut lines = text.split_inclusive('\n');
    let line = lines.next()?;
    let is_comment = line.starts_with(['-', '#', '/']);
    let is_command = starts_with_sql(line)
        || is_among(&first_word(line), COMMANDS)
        || session_prefix(line).is_some()
        || session_comment(line).is_some();
    let is_rule = |line: &str| {
        line.trim().starts_with("---") && line.trim().chars().all(|c| matches!(c, '-' | '+'))
    };
    // The rows of psql's tables and of `\G` can look like anything, so they are skipped together with their heading.
    if line.starts_with("***") || !is_command && !is_comment && lines.next().is_some_and(is_rule) {
        let is_row = |line: &&str| {
            !line.trim().is_empty()
                && prompt_length(line).is_none()
                && !line.trim_end().ends_with(';')
        };
        return Some(
            line.len()
                + text
                    .split_inclusive('\n')
                    .skip(1)
                    .take_while(is_row)
                    .map(str::len)
                    .sum::<usize>(),
        );
    }
    let is_count = line.contains(" in set") && line.starts_with(|c: char| c.is_ascii_digit());
    let is_tag = starts_with_sql(line)
        && line
            .trim()
            .chars()
            .all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == ' ');
    let is_printed = is_transcript && (is_tag || !is_command && !is_comment);
    (is_count || is_printed || OUTPUTS.iter().any(|it| line.starts_with(it))).then_some(line.len())
}

/// Whether `line` goes on with a statement that has no terminator yet.
pub(super) fn continues(statement: &str, line: &str, is_in_parentheses: bool) -> bool {
    if let Some(length) = prompt_length(line) {
        return line[..length].contains(['-', '(']) && !line[..length].contains('[');
    }
    if session_prefix(line).is_some() || session_comment(line).is_some() {
        return false;
    }
    let (verb, word) = (first_word(statement), first_word(line));
    let last = statement
        .split_whitespace()
        .next_back()
        .unwrap_or("")
        .to_ascii_lowercase();
    if is_in_parentheses
        || last.ends_with(',')
        || is_among(&last, "invariant select from where and or by set")
    {
        return true;
    }
    match word.as_str() {
        "select" => {
            is_among(&last, "union all as")
                || verb == "insert" && !statement.to_ascii_lowercase().contains("values")
        }
        "update" => is_among(&last, "for key do"),
        "set" => verb == "update" || last == "update",
        "lock" => line.to_ascii_lowercase().starts_with("lock in"),
        _ => !is_among(&word, OPENERS) && !is_among(&word, COMMANDS),
    }
}
