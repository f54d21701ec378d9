//! Cells: their text, their status, and how to bring the run to the end of one.

use std::ops::Range;

use lesson::{AnyCommand, Cell, DynEntry, Entry, Lang, Refusal, Sentence, World};

use super::{QueuedAction, Session};

/// The learner's copy of a cell.
#[derive(Clone, Debug, PartialEq)]
pub struct CellState {
    /// Its id, which is the name of its step.
    pub id: String,
    /// The current text.
    pub text: String,
    /// Whether the lesson or the learner created it.
    pub origin: Origin,
    /// The parse error from its last run.
    pub failure: Option<ParseFailure>,
    /// Texts that were run, oldest first: for the arrow keys.
    pub history: Vec<String>,
    /// The text that `restore` replaced, so that it can be undone.
    pub replaced: Option<String>,
    /// How long the last run took, in milliseconds, if it was measured.
    pub took_ms: Option<f64>,
    /// Whether the run has ever reached its end.
    pub reached: bool,
    /// Whether its last run was stopped.
    pub stopped: bool,
    /// Whether it was added since the page was opened, in which case its editor takes focus.
    pub fresh: bool,
    /// Whether the full output is shown instead of one line per command.
    pub whole: bool,
}

/// The ID prefix of the learner's own cells.
pub(super) const LEARNER_CELL_PREFIX: &str = "mine-";

/// Where a cell comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The lesson: its text and recorded output.
    Lesson {
        /// The lesson's original text.
        input: String,
        /// The output that the lesson records.
        output: String,
    },
    /// The learner, who added it after another cell.
    Learner {
        /// The id of the cell before it.
        after: String,
    },
}

/// A parse error and its location.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseFailure {
    /// Byte range in the cell's text.
    pub span: Range<usize>,
    /// The message: what is wrong and what was expected.
    pub message: Sentence,
}

/// The status of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The run has not reached it.
    NotRun,
    /// The cell is waiting for the background run to finish.
    Queued,
    /// The cell is running.
    Running,
    /// It was stopped before its end; the commands already executed are kept.
    Stopped,
    /// The text differs from what was run.
    Edited,
    /// Something before it changed since it was run.
    InputsChanged,
    /// The current position is inside it.
    Partly {
        /// The number of commands executed.
        done: usize,
        /// The total number of commands.
        of: usize,
    },
    /// It did not parse, or its last command was refused.
    Failed,
    /// The cell has run.
    Done,
}

/// The output of one command of a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CommandOutput {
    /// The text of the events that the command produced; may be empty.
    Events(Sentence),
    /// A refusal.
    Refused(Refusal),
}

impl CommandOutput {
    /// The output as plain text.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            CommandOutput::Events(text) => text.to_string(),
            CommandOutput::Refused(refusal) => as_error(&refusal.printed(Lang::En)),
        }
    }
}

/// Formats a refusal as a terminal shows it, adding `Error: ` unless the message already contains it, as etcdctl's do,
/// or redis-cli's mark of an error reply.
#[must_use]
pub fn as_error(message: &str) -> String {
    if is_marked_as_error(message) || message.contains("(error) ") {
        message.to_string()
    } else {
        format!("Error: {message}")
    }
}

/// Whether a text has etcdctl's error prefix. Saved work stores outputs as plain text, and marks refusals in the same way.
pub(super) fn is_marked_as_error(text: &str) -> bool {
    text.contains("Error: ")
}

impl CellState {
    pub(super) fn of_lesson(cell: &Cell) -> Self {
        let input = cell.input.trim_end().to_string();
        let origin = Origin::Lesson {
            input: input.clone(),
            output: cell.output.clone().unwrap_or_default(),
        };
        CellState {
            whole: cell.whole,
            ..Self::new(cell.id.clone(), input, origin)
        }
    }

    pub(super) fn new(id: String, text: String, origin: Origin) -> Self {
        Self {
            id,
            text,
            origin,
            failure: None,
            history: Vec::new(),
            replaced: None,
            took_ms: None,
            reached: false,
            stopped: false,
            fresh: false,
            whole: false,
        }
    }

    /// The lesson's recorded output, or nothing if the cell was edited. A refusal that appears in it is expected, not
    /// an error.
    #[must_use]
    pub fn recorded(&self) -> &str {
        match &self.origin {
            Origin::Lesson { output, .. } if self.is_original() => output,
            _ => "",
        }
    }

    /// Whether the text is still the lesson's.
    #[must_use]
    pub fn is_original(&self) -> bool {
        matches!(&self.origin, Origin::Lesson { input, .. } if *input == self.text)
    }
}

/// The plan that brings the run to the end of a cell.
pub(super) struct RunPlan {
    /// The position at which it diverges from what was played.
    pub start: usize,
    /// The steps from there: cells' ids, and their commands.
    pub steps: Vec<(String, Vec<AnyCommand>)>,
}

impl Session {
    /// The status of a cell.
    pub fn status(&self, cell: usize) -> Status {
        let state = &self.page_state.work.cells[cell];
        if self.is_running(cell) {
            return Status::Running;
        }
        if self.queue.contains(&QueuedAction::Cell(state.id.clone())) {
            return Status::Queued;
        }
        if state.failure.is_some() {
            return Status::Failed;
        }
        let Some(range) = self.range_of(&state.id) else {
            return if state.stopped {
                Status::Stopped
            } else if state.reached {
                Status::InputsChanged
            } else if state.is_original() {
                Status::NotRun
            } else {
                Status::Edited
            };
        };
        if !self.prefix_cache.as_played(cell) {
            let done = self.player.position().clamp(range.start, range.end) - range.start;
            return match self.prefix_cache.cut_short(cell) {
                _ if state.stopped => Status::Stopped,
                // Another command interrupted the step; the text itself was not edited.
                Some(_) if done == 0 => Status::NotRun,
                Some(of) => Status::Partly { done, of },
                None => Status::Edited,
            };
        }
        if !self.prefix_cache.reaches(cell) {
            return Status::InputsChanged;
        }
        let position = self.player.position();
        if position <= range.start {
            return Status::NotRun;
        }
        if position < range.end && state.stopped {
            return Status::Stopped;
        }
        if position < range.end {
            return Status::Partly {
                done: position - range.start,
                of: range.len(),
            };
        }
        let last = range
            .clone()
            .next_back()
            .and_then(|last| self.player.branch().log()[last].refusal());
        let refused = last.is_some_and(|refusal| !is_expected(refusal, state.recorded()));
        if refused {
            Status::Failed
        } else {
            Status::Done
        }
    }

    /// The output of a cell's commands on the current branch, up to the current position.
    pub fn printed(&self, cell: usize) -> Vec<CommandOutput> {
        let log = self.player.branch().log();
        log.range(self.done(cell)).map(output_of).collect()
    }

    /// The indexes of a cell's log entries on the current branch, up to the current position.
    pub fn done(&self, cell: usize) -> Range<usize> {
        let Some(range) = self.range_of(&self.page_state.work.cells[cell].id) else {
            return 0..0;
        };
        range.start..range.end.min(self.player.position()).max(range.start)
    }

    /// How many of a cell's first commands only set it up. None do, once you have edited them.
    pub fn setup_of(&self, id: &str) -> usize {
        let count = self.staging().of(id).map_or(0, |focus| focus.setup);
        let is_intact = || {
            let last = count.checked_sub(1)?;
            let cell = self.page_state.work.cells.iter().find(|it| it.id == id)?;
            let Origin::Lesson { input, .. } = &cell.origin else {
                return None;
            };
            let commands = self.world_type().commands(input);
            let end = commands.get(last + 1).map_or(input.len(), |it| it.start);
            Some(count <= commands.len() && cell.text.starts_with(&input[..end]))
        };
        if is_intact() == Some(true) { count } else { 0 }
    }

    /// The positions that a step occupies on the current branch.
    pub fn range_of(&self, id: &str) -> Option<Range<usize>> {
        let branch = self.player.branch();
        branch.step_named(id).map(|step| branch.step_range(step))
    }

    /// Plans the run to the end of a cell that is about to run. The matching prefix is reused; the rest is played, and
    /// forks if the branch continued differently. `None` if the cell does not parse.
    pub(super) fn plan_run_to(&mut self, cell: usize) -> Option<RunPlan> {
        let state = &mut self.page_state.work.cells[cell];
        state.failure = None;
        state.took_ms = None;
        state.stopped = false;
        if let Err(failure) = self.commands_of(cell) {
            self.page_state.work.cells[cell].failure = Some(failure);
            return None;
        }
        let state = &mut self.page_state.work.cells[cell];
        if state.history.last() != Some(&state.text) {
            state.history.push(state.text.clone());
        }
        let agreement = self.common_prefix(cell + 1);
        let steps = (agreement.cells..=cell).map(|next| {
            let commands = self.cell_commands(next).commands().to_vec();
            (self.page_state.work.cells[next].id.clone(), commands)
        });
        let steps = steps.filter(|(_, commands)| !commands.is_empty());
        Some(RunPlan {
            start: agreement.position,
            steps: steps.collect(),
        })
    }

    /// Marks the cells whose end the run has reached.
    pub(super) fn note_reached(&mut self) {
        let position = self.player.position();
        for cell in 0..self.page_state.work.cells.len() {
            let ended = self
                .range_of(&self.page_state.work.cells[cell].id)
                .is_some_and(|range| range.end <= position);
            self.page_state.work.cells[cell].reached |= ended;
        }
        self.page_state.note_done();
    }
}

/// Whether the lesson's recorded output contains this refusal.
#[must_use]
pub fn is_expected(refusal: &Refusal, recorded: &str) -> bool {
    // A Chinese page's recorded output is in Chinese.
    recorded.contains(refusal.message.en()) || recorded.contains(refusal.message.zh())
}

/// The output of an entry.
pub fn print<W: World>(entry: &Entry<W>) -> CommandOutput {
    output_of(entry)
}

pub(super) fn output_of(entry: &dyn DynEntry) -> CommandOutput {
    match entry.refusal() {
        None => CommandOutput::Events(Sentence::new(
            entry.output(Lang::En),
            entry.output(Lang::Zh),
        )),
        Some(refusal) => CommandOutput::Refused(refusal.clone()),
    }
}

/// The most characters of a command that a list shows; pasted commands can be very long.
const MAX_COMMAND_CHARS: usize = 600;

/// Truncates a command for display in a list.
pub fn shortened(mut command: String) -> String {
    if let Some((at, _)) = command.char_indices().nth(MAX_COMMAND_CHARS) {
        command.truncate(at);
        command.push('…');
    }
    command
}
