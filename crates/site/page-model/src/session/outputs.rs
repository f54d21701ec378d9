//! Finds the commands of a saved cell whose result has changed. Wording is ignored, since the site's own sentences get
//! reworded.
//!
//! A result differs if a command is refused and was not (or the reverse), if a real tool's output or the learner's data differs,
//! or if a sentence has the same words and other numbers.

use lesson::Sentence;

use super::cells::{CommandOutput, is_marked_as_error};

/// The indexes of the commands whose output differs from `saved`, the text that all of them printed when the cell was saved.
pub(super) fn differing(now: &[CommandOutput], saved: &str) -> Vec<usize> {
    let saved = lines(saved);
    let texts: Vec<String> = now.iter().map(CommandOutput::text).collect();
    let message: Vec<Vec<&str>> = texts.iter().map(|text| lines(text)).collect();
    let errors = |lines: &[&str]| lines.iter().filter(|line| is_marked_as_error(line)).count();
    let (errors_then, errors_now) = (errors(&saved), errors(&message.concat()));
    let unmatched = unmatched(&message, &saved);
    let differs = |&i: &usize| {
        let status_differs = match errors(&message[i]) {
            0 => errors_now < errors_then,
            _ => errors_now > errors_then,
        };
        let is_new = |line: &&str| {
            !saved
                .iter()
                .any(|old| without_whitespace(old).eq(without_whitespace(line)))
        };
        let has_other_numbers = |line: &&str| saved.iter().any(|old| wording(old) == wording(line));
        let mut new = message[i].iter().copied().filter(is_new);
        let content_differs = match &now[i] {
            CommandOutput::Events(text) if is_verbatim(text) => new.next().is_some(),
            _ => new.any(|line| has_other_numbers(&line)),
        };
        status_differs || content_differs
    };
    // Leftover lines are blamed on a command that is silent now, unless rewording explains them.
    let is_silent = |i: &usize| message[*i].is_empty();
    let is_reworded = unmatched.iter().any(|i| !is_silent(i) && !differs(i));
    let changed = |i: &usize| {
        if is_silent(i) {
            !is_reworded
        } else {
            differs(i)
        }
    };
    unmatched.iter().copied().filter(changed).collect()
}

/// The commands whose lines are not in the saved text, in order; and a silent command where saved lines are left over.
fn unmatched(text: &[Vec<&str>], saved: &[&str]) -> Vec<usize> {
    let mut rest = saved;
    let mut unmatched = Vec::new();
    let mut silent = None;
    for (i, text) in text.iter().enumerate() {
        if text.is_empty() {
            silent = Some(i);
            continue;
        }
        let Some(at) = rest.windows(text.len()).position(|lines| lines == text) else {
            unmatched.push(i);
            continue;
        };
        if at > 0 {
            unmatched.extend(silent);
        }
        silent = None;
        rest = &rest[at + text.len()..];
    }
    if !rest.is_empty() {
        unmatched.extend(silent);
    }
    unmatched
}

/// Whether the text is a real tool's output or data. The site's own sentences differ between the languages.
fn is_verbatim(text: &Sentence) -> bool {
    text.en() == text.zh()
}

/// A line without its numbers.
fn wording(line: &str) -> String {
    let is_word = |c: &char| !c.is_ascii_digit() && !c.is_whitespace() && !['.', ','].contains(c);
    line.chars().filter(is_word).collect()
}

/// A line without whitespace, because a table's columns shift when a heading is reworded.
fn without_whitespace(line: &str) -> impl Iterator<Item = char> {
    line.chars().filter(|c| !c.is_whitespace())
}

/// The lines that are not blank; an export keeps no others.
fn lines(text: &str) -> Vec<&str> {
    let lines = text.lines().map(str::trim_end);
    lines.filter(|line| !line.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use lesson::Refusal;

    use super::*;

    fn ours(text: &str) -> CommandOutput {
        CommandOutput::Events(Sentence::new(text, "中文"))
    }

    fn tool(text: &str) -> CommandOutput {
        CommandOutput::Events(text.to_owned().into())
    }

    fn refused(text: &str) -> CommandOutput {
        CommandOutput::Refused(Refusal::new(Sentence::new(text, "中文")))
    }

    #[test]
    fn rewording_is_no_difference() {
        let saved = "a stands still\nOK\nError: nobody leads\n66.6 % answered in time";
        let now = [
            ours("a is paused"),
            tool(""),
            tool("OK"),
            refused("there is no leader"),
            ours("success rate 66.6%"),
        ];
        assert_eq!(differing(&now, saved), [0_usize; 0]);
        assert_eq!(differing(&[ours("load 95%")], "load 95 %"), [0_usize; 0]);
    }

    #[test]
    fn other_data_and_other_numbers_are_differences_beside_rewording() {
        let saved = "a stands still\n\"old\"\np99 148 ms";
        let now = [ours("a is paused"), tool("\"new\""), ours("p99 202 ms")];
        assert_eq!(differing(&now, saved), [1, 2]);
    }

    #[test]
    fn a_refusal_that_came_or_went_is_a_difference() {
        assert_eq!(differing(&[refused("too many arguments")], "OK"), [0]);
        assert_eq!(
            differing(&[ours("b is node 1")], "Error: no node is free"),
            [0]
        );
    }

    #[test]
    fn output_that_is_gone_is_a_difference() {
        assert_eq!(differing(&[tool("OK"), tool("")], "OK\nk\nv"), [1]);
    }
}
