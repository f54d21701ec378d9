//! Compares a page with what a release showed, by the rules of tests/compat/open.mjs: work must be exact, but wording may change.

use std::collections::BTreeMap;
use std::sync::LazyLock;

use regex_lite::{Captures, Regex};
use serde::Deserialize;
use serde_json::Value;

use super::Form;
use super::page::Page;
use super::spelling::respelled;

/// Commands, each with the end of a line that it prints.
type Prints = BTreeMap<String, String>;

/// What a page showed. 9d9359a recorded no table, run or IDs, and only the number of answered and solved blocks.
#[derive(Deserialize)]
pub(super) struct Recorded {
    position: usize,
    commands: usize,
    words: String,
    table: Option<Vec<Vec<String>>>,
    cells: Vec<Cell>,
    answers: Vec<Answer>,
    answered: Value,
    solved: Value,
    #[serde(default)]
    exercises: Vec<Exercise>,
    #[serde(default)]
    run: Vec<String>,
    #[serde(default)]
    runs: Vec<Fork>,
    #[serde(default)]
    figures: Vec<Figure>,
    #[serde(default)]
    prints: Prints,
}

#[derive(Deserialize)]
struct Cell {
    text: String,
    #[serde(default)]
    mine: bool,
    #[serde(default)]
    prints: Prints,
}

#[derive(Deserialize)]
struct Figure {
    /// Its last commands.
    ends: Vec<String>,
}

#[derive(Deserialize)]
struct Exercise {
    id: String,
    text: String,
}

#[derive(Deserialize)]
struct Answer {
    id: Option<String>,
    answer: String,
}

#[derive(Deserialize)]
struct Fork {
    name: Option<String>,
    run: Vec<String>,
}

/// Describes what is missing or different.
pub(super) fn differences(was: &Recorded, now: &Page, form: Form) -> Vec<String> {
    let mut wrong = run_differences(was, now, form);
    if matches!(form, Form::Storage | Form::SavedWork) {
        wrong.extend(lost_work(was, now));
        wrong.extend(lost_forks(was, now));
    }
    if now.sheet.is_embedded != (form == Form::Embed) {
        wrong.push("is embedded where it should not be, or the reverse".to_owned());
    }
    if let Some(notice) = now
        .sheet
        .notices
        .notice
        .as_ref()
        .filter(|_| !wrong.is_empty())
    {
        wrong.push(format!("notice: {notice:?}"));
    }
    wrong
}

fn lost_work(was: &Recorded, now: &Page) -> Vec<String> {
    let mut lost = Vec::new();
    let sheet = &now.sheet;
    let mut answers = now.answers();
    let mut texts: Vec<&str> = sheet.work.cells.iter().map(|cell| &*cell.text).collect();
    texts.extend(
        sheet
            .work
            .attempts
            .iter()
            .map(|(_, attempt)| &*attempt.text),
    );
    // A playground has no cells. Its recorded texts are editors in the picture, which only the browser reads.
    for Cell { text, .. } in was.cells.iter().filter(|cell| cell.mine) {
        if !sheet.lesson.is_blank() && !take(&mut texts, |now| now == text) {
            lost.push(format!("a text is gone: `{text}`"));
        }
    }
    for Exercise { id, text } in &was.exercises {
        if sheet
            .work
            .attempts
            .get(id)
            .is_none_or(|now| now.text != *text)
        {
            lost.push(format!("the code of {id} is gone or has changed"));
        }
    }
    for Answer { id, answer } in &was.answers {
        let is_same =
            |now: &(&str, &str)| now.1 == answer && id.as_ref().is_none_or(|id| id == now.0);
        if !take(&mut answers, is_same) {
            lost.push(format!("the answer `{answer}` is gone"));
        }
    }
    let answered: Vec<&str> = sheet.work.predictions.iter().map(|(id, _)| id).collect();
    let solved = sheet
        .work
        .attempts
        .iter()
        .filter(|(_, attempt)| attempt.solved);
    let solved: Vec<&str> = solved.map(|(id, _)| id).collect();
    for (done, was, now) in [
        ("answered", &was.answered, answered),
        ("solved", &was.solved, solved),
    ] {
        let is_kept = match was.as_array() {
            Some(ids) => ids.iter().all(|id| now.iter().any(|now| id == now)),
            None => now.len() as u64 >= was.as_u64().expect("a count"),
        };
        if !is_kept {
            lost.push(format!("{now:?} are {done}, not {was}"));
        }
    }
    lost
}

fn lost_forks(was: &Recorded, now: &Page) -> Vec<String> {
    let mut lost = Vec::new();
    let mut left: Vec<_> = now.own_player.branches().iter().enumerate().collect();
    for Fork { name, run } in &was.runs {
        let is_kept = take(&mut left, |(index, branch)| {
            let wanted = run.iter().filter(|command| !is_named(now, command));
            name.as_ref().is_none_or(|name| name == branch.name())
                && missing_command(wanted, &now.commands(&now.own_player, *index)).is_none()
        });
        if !is_kept {
            lost.push(format!("no branch has {run:?}, named {name:?}"));
        }
    }
    lost
}

/// Whether the page shows a game with the learner's moves, where the release showed the start of that game.
fn is_in_played_game(was: &Recorded, now: &Page) -> bool {
    let shown = now.commands(&now.player, now.player.current());
    was.figures.iter().any(|figure| {
        now.player.position() > was.position
            && now.player.position() == was.position + figure.ends.len()
            && missing_command(was.run.iter().chain(&figure.ends), &shown).is_none()
    })
}

/// A notice that names a changed command excuses only what it can explain.
fn run_differences(was: &Recorded, now: &Page, form: Form) -> Vec<String> {
    if matches!(form, Form::Storage | Form::SavedWork) && is_in_played_game(was, now) {
        return Vec::new();
    }
    let mut wrong = Vec::new();
    let position = now.player.position();
    let commands = now.player.len();
    if position != was.position {
        wrong.push(format!("is at command {position}, not {}", was.position));
    }
    if commands < was.commands {
        wrong.push(format!("has {commands} commands, not {}", was.commands));
    }
    // Every sentence would otherwise pass as reworded.
    if !was.words.is_empty() && now.caption.is_empty() && now.description.sentence().is_empty() {
        return vec!["its picture has no description".to_owned()];
    }
    let named = now.sheet.notices.changed.len();
    // Each command that is left out moves the position by one at most.
    let moved = was.position.abs_diff(position);
    let is_near = moved.max(was.commands.saturating_sub(commands)) <= named;
    let may_differ = is_near && form != Form::Embed;
    let mut typed = was.cells.iter().flat_map(|cell| cell.text.lines());
    if was.run.is_empty() && may_differ && typed.any(|line| is_named(now, line)) {
        return Vec::new();
    }
    if let Some(lost) = missing_command(&was.run, &now.commands(&now.player, now.player.current()))
    {
        if may_differ && is_named(now, lost) {
            return Vec::new();
        }
        wrong.push(format!("the run has no `{lost}`"));
    }
    let log = now.player.branch().log().range(0..position);
    let terminal: Vec<String> = log.map(|entry| entry.output(now.lang)).collect();
    wrong.extend(not_printed(&was.prints, &terminal.join("\n"), now));
    // A link has no cells.
    if matches!(form, Form::Storage | Form::SavedWork) {
        for Cell { text, prints, .. } in &was.cells {
            let cell = now
                .sheet
                .work
                .cells
                .iter()
                .position(|cell| cell.text == *text);
            wrong.extend(not_printed(
                prints,
                cell.map_or("", |cell| &now.outputs[cell]),
                now,
            ));
        }
    }
    if named == 0 || was.run.is_empty() {
        wrong.extend(sentence_differences(was, now));
        wrong.extend(missing_row(was, now).map(|row| format!("its table has no row {row:?}")));
    }
    wrong
}

fn not_printed(prints: &Prints, output: &str, now: &Page) -> Vec<String> {
    let is_printed = |end: &str| output.lines().any(|line| line.trim().ends_with(end));
    let missing = prints
        .iter()
        .filter(|(command, end)| !is_printed(end) && !is_named(now, command));
    missing
        .map(|(command, end)| format!("`{command}` does not print `{end}`"))
        .collect()
}

/// A sentence that is worded as it was must have the same numbers. A reworded one is compared only if no table was recorded:
/// each of its numbers must still be in the text or the table.
fn sentence_differences(was: &Recorded, now: &Page) -> Vec<String> {
    let words = format!("{} {}", now.caption, now.description.sentence());
    let before = sentences(&was.words);
    let said = sentences(&words);
    let shown = numbers(&format!(
        "{words} {}",
        now.description.table.rows.concat().join(" ")
    ));
    let mut wrong = Vec::new();
    for old in before.iter().filter(|old| !said.contains(old)) {
        let mut fresh = said.iter().filter(|new| !before.contains(new));
        if let Some(alike) = fresh.find(|new| wording(new) == wording(old)) {
            if numbers(alike) != numbers(old) {
                wrong.push(format!("says `{alike}`, not `{old}`"));
            }
        } else if was.table.is_none() {
            let gone = numbers(old)
                .into_iter()
                .filter(|number| !shown.contains(number));
            wrong.extend(gone.map(|number| format!("does not show {number} of `{old}`")));
        }
    }
    wrong
}

/// A recorded row holds only numbers and values that were typed. Rows and values keep their order, but there may be more.
fn missing_row<'a>(was: &'a Recorded, now: &Page) -> Option<&'a Vec<String>> {
    let mut rows = now.description.table.rows.iter();
    was.table.iter().flatten().find(|old| {
        !rows.any(|row| {
            let mut facts = row.iter().flat_map(|cell| {
                let parts = numbers(cell)
                    .into_iter()
                    .filter(|number| number != cell.trim());
                [cell.trim().to_owned()].into_iter().chain(parts)
            });
            old.iter().all(|value| facts.any(|fact| fact == *value))
        })
    })
}

/// The first of `wanted` that is not in `found`, in the same order.
fn missing_command<'a>(
    wanted: impl IntoIterator<Item = &'a String>,
    found: &[String],
) -> Option<&'a String> {
    let mut found = found.iter();
    wanted
        .into_iter()
        .find(|command| !found.any(|other| plain(other) == plain(respelled(command))))
}

/// Whether the page lists a command as changed.
fn is_named(now: &Page, command: &str) -> bool {
    let command = plain(command.trim_start_matches('!'));
    now.sheet
        .notices
        .changed
        .iter()
        .any(|changed| plain(&changed.command) == command)
}

/// Removes the first match, so that it cannot stand for two recorded items. Returns whether there was one.
fn take<T>(items: &mut Vec<T>, is_match: impl Fn(&T) -> bool) -> bool {
    let found = items.iter().position(is_match);
    found.map(|at| items.remove(at)).is_some()
}

/// A command without its quoting and spacing.
pub(super) fn plain(command: &str) -> String {
    let unquoted = command.replace(['\'', '"', '\\'], "");
    unquoted.split_whitespace().collect::<Vec<_>>().join(" ")
}

fn sentences(text: &str) -> Vec<&str> {
    let parts = text
        .split_inclusive(". ")
        .flat_map(|part| part.split_inclusive('。'));
    parts.map(str::trim).collect()
}

static NUMBER: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\d+(?:\.\d+)?").unwrap());
static GROUPED: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"\d+(?:,\d{3})+(?:\D|$)").unwrap());

fn without_separators(text: &str) -> String {
    let join = |found: &Captures<'_>| {
        let digits = found[0].trim_end_matches(',');
        digits.replace(',', "") + &found[0][digits.len()..]
    };
    GROUPED.replace_all(text, join).into_owned()
}

fn numbers(text: &str) -> Vec<String> {
    let text = without_separators(text);
    NUMBER
        .find_iter(&text)
        .map(|number| number.as_str().to_owned())
        .collect()
}

fn wording(text: &str) -> String {
    NUMBER
        .replace_all(&without_separators(text), "#")
        .into_owned()
}
