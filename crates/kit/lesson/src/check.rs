//! Checks a lesson against its world by running every cell, prediction and challenge as a learner would.

use std::fmt;

use crate::answer::{is_near, numbers};
use crate::attempt::apply_and_print;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::erased::{AnyCommand, AnyWorld, DynWorld, WorldType, world_type};
use crate::format::unknown_block;
use crate::hint::Output;
use crate::say;
use crate::script::{ScriptError, parse_script};
use crate::text::trim_line_ends;
use crate::{Answer, Block, Cell, Figure, Lesson, Predict, Program, World};

mod challenge;
mod tasks;
pub use tasks::check_tasks;
mod warnings;
pub use warnings::warnings;
mod record;
pub use record::{record, record_tables};

/// Judges a program. Returns the lines of the verdict, or an error in the program.
pub type Judge<'a> = &'a dyn Fn(&str) -> Result<Vec<String>, ProgramError>;

/// An error that prevents a program from being judged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProgramError {
    /// The 1-based line in the program.
    pub line: usize,
    /// The 1-based column, in characters.
    pub column: usize,
    /// The error message, one sentence without a full stop.
    pub message: String,
}

impl fmt::Display for ProgramError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "line {}, column {}: {}",
            self.line, self.column, self.message
        )
    }
}

impl std::error::Error for ProgramError {}

/// The judge for worlds that have no programs.
///
/// # Errors
/// Always: there is nothing to judge.
pub fn no_judge(_: &str) -> Result<Vec<String>, ProgramError> {
    Err(ProgramError {
        line: 1,
        column: 1,
        message: "this world has no programs".to_owned(),
    })
}

/// Runs the whole lesson and checks that outputs match the recordings, probes confirm the answers, untouched challenges
/// fail and solutions pass. Returns every violation.
#[must_use]
pub fn check<W: World>(lesson: &Lesson, judge: Judge) -> Vec<Diagnostic> {
    check_with_metrics::<W>(lesson, judge, &|_| Vec::new())
}

/// Like [`check`]. `nearest` gives the metrics that the error about an unknown one suggests.
#[must_use]
pub fn check_with_metrics<W: World>(
    lesson: &Lesson,
    judge: Judge,
    nearest: &dyn Fn(&str) -> Vec<String>,
) -> Vec<Diagnostic> {
    check_report::<W>(lesson, judge, nearest).errors
}

/// The result of checking one or more lessons.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CheckReport {
    /// Every violation, by lesson and line.
    pub errors: Vec<Diagnostic>,
    /// Whether a recorded output is missing or out of date, which [`record()`] fixes.
    pub needs_recording: bool,
}

/// Errors that recording does not fix.
impl From<Vec<Diagnostic>> for CheckReport {
    fn from(errors: Vec<Diagnostic>) -> Self {
        Self {
            errors,
            needs_recording: false,
        }
    }
}

impl FromIterator<CheckReport> for CheckReport {
    fn from_iter<I: IntoIterator<Item = CheckReport>>(reports: I) -> Self {
        let mut all = Self::default();
        for report in reports {
            all.errors.extend(report.errors);
            all.needs_recording |= report.needs_recording;
        }
        all
    }
}

/// Like [`check_with_metrics`], and also tells whether recording would fix an error.
#[must_use]
pub fn check_report<W: World>(
    lesson: &Lesson,
    judge: Judge,
    nearest: &dyn Fn(&str) -> Vec<String>,
) -> CheckReport {
    let language = Language {
        name: W::LANGUAGE,
        debug_parse: |text| format!("{:?}", parse_script::<W>(text)),
        is_same_world: |a, b| a.typed::<W>() == b.typed::<W>(),
    };
    check_any(world_type::<W>(), language, lesson, judge, nearest)
}

/// What a check needs of a world beyond its [`WorldType`], which holds only what a page needs.
struct Language {
    /// See [`World::LANGUAGE`].
    name: &'static str,
    /// The result of parsing a text, in its `Debug` form.
    debug_parse: fn(&str) -> String,
    is_same_world: fn(&dyn DynWorld, &dyn DynWorld) -> bool,
}

fn check_any(
    world_type: &'static dyn WorldType,
    language: Language,
    lesson: &Lesson,
    judge: Judge,
    nearest: &dyn Fn(&str) -> Vec<String>,
) -> CheckReport {
    let mut diagnostics = Diagnostics::in_file(&lesson.file);
    if lesson.world != world_type.name() {
        diagnostics.add(
            1,
            format!(
                "the lesson is for the world `{}`, not `{}`",
                lesson.world,
                world_type.name()
            ),
        );
        return diagnostics.into_vec().into();
    }
    let mut checker = Checker {
        world_type,
        lesson,
        judge,
        nearest_metrics: nearest,
        worlds: vec![world_type.new_world(lesson.seed)],
        starts: Vec::new(),
        diagnostics,
        needs_recording: false,
    };
    // Keep going after a cell fails, so that the author sees every error.
    let played = lesson
        .cells()
        .map(|cell| checker.cell(cell, &language))
        .fold(true, |all, played| all & played);
    if played {
        checker.steps(&language);
        checker.blocks();
    }
    if lesson.became.is_empty() {
        checker.sources();
        checker.check_given();
    }
    CheckReport {
        errors: checker.diagnostics.into_vec(),
        needs_recording: checker.needs_recording,
    }
}

struct Checker<'a> {
    world_type: &'static dyn WorldType,
    lesson: &'a Lesson,
    judge: Judge<'a>,
    nearest_metrics: &'a dyn Fn(&str) -> Vec<String>,
    /// The world before the first cell, and after each.
    worlds: Vec<AnyWorld>,
    /// The initial world of the current challenge on each seed, which all of its answers share.
    starts: Vec<AnyWorld>,
    diagnostics: Diagnostics,
    needs_recording: bool,
}

impl Checker<'_> {
    /// Runs a cell. Returns false if it does not parse.
    fn cell(&mut self, cell: &Cell, language: &Language) -> bool {
        if cell.language != language.name {
            let message = unknown_block(&cell.language, language.name);
            self.diagnostics.add(cell.line, message);
        }
        let mut world = self.worlds.last().expect("it begins with one").clone();
        let commands = match self.world_type.parse_script(&cell.input) {
            Ok(commands) => commands,
            Err(error) => {
                self.report_parse_error(cell.line, &cell.input, &error);
                return false;
            }
        };
        if commands.is_empty() {
            self.diagnostics.add(cell.line, "the cell has no command");
        }
        for command in &commands {
            self.check_round_trip(cell.line, command, language);
        }
        let printed = apply_and_print(&mut *world, commands);
        self.worlds.push(world);
        self.compare(cell.line, "the cell", cell.output.as_deref(), &printed);
        true
    }

    /// A command's canonical spelling must parse back to the same command: links and saved runs depend on it.
    fn check_round_trip(&mut self, line: usize, command: &AnyCommand, language: &Language) {
        let again = self.world_type.parse_script(&command.to_string());
        if again.as_deref() != Ok(std::slice::from_ref(command)) {
            let again = (language.debug_parse)(&command.to_string());
            let message = format!(
                "the command prints as `{command}`, which parses as a different command: {again}"
            );
            self.diagnostics.add(line, message);
        }
    }

    /// Steps to the end and back, as a learner does. Each position must have the same world in both directions.
    fn steps(&mut self, language: &Language) {
        let replay = self.world_type.rehearsal(self.lesson);
        let mut player = replay.expect("every cell was played before").finish();
        let lines: Vec<usize> = self
            .lesson
            .cells()
            .filter(|cell| self.has_commands(cell))
            .map(|cell| cell.line)
            .collect();
        let mut ends = vec![(player.position(), player.world().boxed())];
        while player.next_step() {
            ends.push((player.position(), player.world().boxed()));
        }
        let is_same = language.is_same_world;
        let played = self.worlds.last().expect("it begins with one");
        if !is_same(player.world(), played.as_ref()) {
            self.diagnostics.add(
                1,
                "stepping through the lesson ends in a different state than playing it",
            );
        }
        for (i, (position, world)) in ends.iter().enumerate().rev() {
            if player.position() != *position || !is_same(player.world(), world.as_ref()) {
                let line = lines.get(i).copied().unwrap_or(1);
                self.diagnostics.add(
                    line,
                    "seeking back to this cell gives a different state than playing up to it",
                );
            }
            player.previous_step();
        }
    }

    fn has_commands(&self, cell: &Cell) -> bool {
        !self.world_type.commands(&cell.input).is_empty()
    }

    fn blocks(&mut self) {
        let mut cells = 0;
        for block in &self.lesson.blocks {
            match block {
                Block::Cell(_) => cells += 1,
                Block::Predict(predict) => self.predict(predict, cells),
                Block::Challenge(challenge) => self.challenge(challenge),
                Block::Program(program) => self.program(program),
                Block::Figure(figure) => self.figure(figure),
                // An experiment may be of any world, so `labs` checks it.
                Block::Prose(_) | Block::Experiment(_) | Block::Callout(_) => {}
            }
        }
    }

    fn predict(&mut self, predict: &Predict, cells_before: usize) {
        let at = match &predict.at {
            Some(id) => self
                .lesson
                .cells()
                .position(|cell| cell.id == *id)
                .map_or(0, |i| i + 1),
            None => cells_before,
        };
        // The probes share one copy, so earlier ones can set up later ones.
        let mut world = self.worlds[at].clone();
        let mut last = None;
        for probe in &predict.probes {
            let printed = match probe.print_in(&mut *world) {
                Ok(printed) => printed,
                Err(error) => {
                    return self.report_parse_error(probe.line - 1, &probe.command, &error);
                }
            };
            if let Some(pattern) = probe
                .prints
                .as_ref()
                .filter(|pattern| !printed.matches(pattern))
            {
                let difference = diff(&pattern.0, &printed.text());
                let command = &probe.command;
                let message = say!(
                    "`{command}` prints something else:\n{difference}",
                    "`{command}` 的输出与 `prints:` 不同：\n{difference}"
                );
                self.diagnostics.add(probe.line, message);
            }
            last = Some((probe, printed));
        }
        if let (
            Answer::Number {
                value,
                tolerance,
                unit,
            },
            Some((probe, printed)),
        ) = (&predict.answer, last)
        {
            // The pattern was just matched against the output, so a number in it comes from the world.
            let found = match &probe.prints {
                Some(pattern) => numbers(&pattern.0, unit),
                None => printed
                    .readings()
                    .filter_map(|text| numbers(&text, unit).pop())
                    .collect(),
            };
            if !found
                .iter()
                .any(|number| is_near(*number, *value, *tolerance))
            {
                let command = &probe.command;
                let printed = printed.text();
                let message = say!(
                    "the answer is {value} within {tolerance}, and `{command}` prints:\n  {printed}",
                    "答案是 {value}，容差 {tolerance}，而 `{command}` 的输出是：\n  {printed}"
                );
                self.diagnostics.add(probe.line, message);
            }
        }
    }

    /// A figure shows a fresh world after its commands, so they must parse and be accepted.
    fn figure(&mut self, figure: &Figure) {
        let mut world = self.world_type.new_world(1);
        for source in figure.draw.split(';').map(str::trim) {
            let wrong = match self.world_type.parse(source) {
                Ok(command) => world
                    .apply(command)
                    .refusal()
                    .map(|refusal| refusal.to_string()),
                Err(error) => Some(error.to_string()),
            };
            if let Some(wrong) = wrong {
                let message = format!(
                    "expected commands of the world {} after `draw:`, with `;` between them; `{source}`: {wrong}",
                    self.world_type.name()
                );
                self.diagnostics.add(figure.line, message);
            }
        }
    }

    /// Every source needs a URL.
    fn sources(&mut self) {
        for source in &self.lesson.sources {
            if source.address.is_empty() {
                let message = format!(
                    "the source `{}` has no address: expected `  - [Title](https://..), author` below `sources:`",
                    source.title
                );
                self.diagnostics.add(source.line, message);
            }
        }
    }

    fn program(&mut self, program: &Program) {
        match (self.judge)(&program.text) {
            Ok(lines) => self.compare(
                program.line,
                "the program",
                program.verdict.as_deref(),
                &Output::from(&lines[..]),
            ),
            Err(error) => self.diagnostics.add(
                program.line + error.line,
                format!("column {}: {}", error.column, error.message),
            ),
        }
    }

    fn compare(&mut self, line: usize, what: &str, recorded: Option<&str>, printed: &Output) {
        let is_printed = |recorded: &str| {
            let recorded = trim_line_ends(recorded);
            printed.readings().any(|it| trim_line_ends(&it) == recorded)
        };
        let message = match recorded {
            Some(recorded) if is_printed(recorded) => return,
            Some(recorded) => format!(
                "{what} prints something other than its recorded output:\n{}",
                diff(recorded, &printed.text())
            ),
            None => format!("the output of {what} is not recorded yet"),
        };
        self.diagnostics.add(line, message);
        self.needs_recording = true;
    }

    /// Reports a parse error in `text`, the body of the block that opens at line `fence`.
    fn report_parse_error(&mut self, fence: usize, text: &str, error: &ScriptError) {
        let source = text[error.at.clone()].lines().next().unwrap_or_default();
        let before = source
            .get(..error.error.span.start)
            .unwrap_or(source)
            .chars()
            .count();
        let caret = format!("{}^", " ".repeat(before));
        self.diagnostics.add(
            fence + error.line,
            format!("{}\n  {source}\n  {caret}", error.error),
        );
    }
}

/// The error for a metric that a world lacks, with the `nearest` that it has.
#[must_use]
pub fn unknown_metric(world: &str, metric: &str, nearest: &[String]) -> String {
    let message = format!("the world {world} has no metric `{metric}`");
    match nearest.join("`, `").as_str() {
        "" => message,
        nearest => format!(
            "{message}\n  The nearest are `{nearest}`. `lockstep metrics {world}` lists them all."
        ),
    }
}

/// A diff of two texts without their common leading and trailing lines: `-` is expected, `+` is actual.
#[must_use]
pub fn diff(expected: &str, got: &str) -> String {
    let (expected, got) = (&trim_line_ends(expected), &trim_line_ends(got));
    let (expected, got): (Vec<&str>, Vec<&str>) =
        (expected.lines().collect(), got.lines().collect());
    let head = expected
        .iter()
        .zip(&got)
        .take_while(|(a, b)| a == b)
        .count();
    let (expected, got) = (&expected[head..], &got[head..]);
    let tail = expected
        .iter()
        .rev()
        .zip(got.iter().rev())
        .take_while(|(a, b)| a == b)
        .count();
    let minus = expected[..expected.len() - tail]
        .iter()
        .map(|line| format!("  - {line}"));
    let plus = got[..got.len() - tail]
        .iter()
        .map(|line| format!("  + {line}"));
    minus.chain(plus).collect::<Vec<_>>().join("\n")
}
