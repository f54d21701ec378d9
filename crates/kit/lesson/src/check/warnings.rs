//! Finds the typos that leave a lesson valid. A command that fails is recorded like any other, and a misspelt field is
//! read as prose, so without a warning an author would publish them.

use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::erased::{DynWorld, WorldType, world_type};
use crate::format::{EXPECT_ERROR, FenceDelimiter, misspelt_field, query_of};
use crate::say;
use crate::{Block, Challenge, ChallengeKind, Lesson, Test, World};

/// The most characters of a command or of its error that a warning quotes.
const QUOTED_MAX: usize = 120;

/// Plays the cells and challenges, and warns of each command that fails in a block without `expect-error`, of each block
/// with that attribute in which none fails, and of prose that was probably meant as a field. `source` is the text that
/// the lesson was parsed from.
#[must_use]
pub fn warnings<W: World>(lesson: &Lesson, source: &str) -> Vec<Diagnostic> {
    warnings_of_any(world_type::<W>(), lesson, source)
}

fn warnings_of_any(world_type: &dyn WorldType, lesson: &Lesson, source: &str) -> Vec<Diagnostic> {
    let mut warnings = Diagnostics::in_file(&lesson.file);
    let lines: Vec<&str> = source.lines().collect();
    let mut world = world_type.new_world(lesson.seed);
    for block in &lesson.blocks {
        let (id, line, failures) = match block {
            Block::Cell(cell) => {
                let failures = play(&mut *world, &cell.input, cell.line + 1);
                (&cell.id, cell.line, failures)
            }
            Block::Challenge(challenge) => {
                misspelt_fields(&lines, challenge.line, &mut warnings);
                let failures = of_challenge(world_type, lesson, challenge);
                (&challenge.id, challenge.line, failures)
            }
            Block::Predict(predict) => {
                misspelt_fields(&lines, predict.line, &mut warnings);
                continue;
            }
            _ => continue,
        };
        let fence = lines.get(line - 1).unwrap_or(&"");
        if !fence.split_whitespace().any(|word| word == EXPECT_ERROR) {
            for (line, failure) in failures {
                let advice = format!("If that is intended, add `{EXPECT_ERROR}` after `#{id}`.");
                warnings.add(line, format!("{failure}\n  {advice}"));
            }
        } else if failures.is_empty() {
            let message = format!("`#{id}` has `{EXPECT_ERROR}`, but none of its commands fails");
            warnings.add(line, message);
        }
    }
    warnings.into_vec()
}

/// Runs commands that start at `first_line`, and describes each that fails, with its line.
fn play(world: &mut dyn DynWorld, text: &str, first_line: usize) -> Vec<(usize, String)> {
    let world_type = world.world_type();
    // The lesson check reports commands that do not parse.
    let commands = world_type.parse_script(text).unwrap_or_default();
    let failures = commands
        .into_iter()
        .zip(world_type.commands(text))
        .filter_map(|(command, at)| {
            let entry = world.apply(command);
            let error = match entry.refusal() {
                None => world.error_reply(&*entry)?,
                Some(refusal) => refusal.to_string(),
            };
            let line = first_line + text[..at.start].matches('\n').count();
            Some((
                line,
                format!("`{}` fails: {}", quoted(&text[at]), quoted(&error)),
            ))
        });
    failures.collect()
}

/// The failures in a challenge's sample answers, and in what the judge runs after its solution.
fn of_challenge(
    world_type: &dyn WorldType,
    lesson: &Lesson,
    challenge: &Challenge,
) -> Vec<(usize, String)> {
    let start = world_type.world_after(lesson, lesson.seed, challenge.cells_before(lesson));
    let (ChallengeKind::Commands { solution, line, .. }, Ok(start)) = (&challenge.work, start)
    else {
        return Vec::new();
    };
    let mut world = start.clone();
    let mut failures = play(&mut *world, solution, *line);
    for condition in &challenge.conditions {
        match &condition.test {
            Test::Probe(probe) => {
                let found = play(&mut *world, &probe.command, probe.line);
                // With `prints:`, the author has said what the output is.
                failures.extend(found.into_iter().filter(|_| probe.prints.is_none()));
            }
            // A query that fails measures nothing, which would meet the goal `none` whatever the answer.
            Test::Expect(goal) if let Some(query) = query_of(&goal.metric) => {
                failures.extend(play(&mut *world.clone(), query, goal.line));
            }
            _ => {}
        }
    }
    for example in challenge.accepts.iter().chain(&challenge.rejects) {
        failures.extend(play(&mut *start.clone(), &example.text, example.line));
    }
    failures
}

/// Warns of lines such as `Forbid: set` in the block that opens at line `fence`.
pub(super) fn misspelt_fields(lines: &[&str], fence: usize, warnings: &mut Diagnostics) {
    let Some((delimiter, _)) = lines
        .get(fence - 1)
        .and_then(|it| FenceDelimiter::opens(it))
    else {
        return;
    };
    let body = lines[fence..].iter().take_while(|it| !delimiter.closes(it));
    for (line, text) in (fence + 1..).zip(body) {
        if let Some(key) = misspelt_field(delimiter.inside(text)) {
            let message = say!(
                "this line is not a field, so it continues the text above. A field starts with `{key}: `, in lower case",
                "这一行不是字段，会被当成上文的一部分。字段应以小写的 `{key}: ` 开头，用半角冒号加空格"
            );
            warnings.add(line, message);
        }
    }
}

/// The start of a text's first line.
fn quoted(text: &str) -> String {
    let text = text.trim();
    let line = text.lines().next().unwrap_or_default();
    let start: String = line.chars().take(QUOTED_MAX).collect();
    match start.len() < text.len() {
        true => start + "…",
        false => start,
    }
}
