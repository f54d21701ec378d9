//! Cells: their text, what became of it, and how to bring the run to their end.

use std::ops::Range;
use std::rc::Rc;

use lesson::{Cell, Entry, Lang, Refusal, Sentence, World};

use super::{State, Waiting};

/// A cell as the learner has it.
#[derive(Clone, Debug, PartialEq)]
pub struct CellState {
    /// Its id, which is the name of its step.
    pub id: String,
    /// The text as it stands.
    pub text: String,
    /// Where it comes from.
    pub origin: Origin,
    /// Why the text could not be read when it was run last.
    pub failure: Option<Failure>,
    /// Texts that were run, oldest first: for the arrow keys.
    pub history: Vec<String>,
    /// The text that `restore` replaced, so that it can be undone.
    pub replaced: Option<String>,
    /// How long the last run took, in milliseconds, if somebody measured it.
    pub took_ms: Option<f64>,
    /// Whether the run was ever at its end.
    pub reached: bool,
    /// Whether its last run was stopped.
    pub stopped: bool,
    /// Whether it was put in since the page was opened: who did so types on in it.
    pub fresh: bool,
    /// Whether all that its commands printed is shown, not one line for each.
    pub whole: bool,
}

/// How the ids of the learner's own cells begin.
pub(super) const OWN: &str = "mine-";

/// Where a cell comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The lesson: its text and recorded output.
    Lesson {
        /// The text as the lesson has it.
        input: String,
        /// The output that the lesson records.
        output: String,
    },
    /// The learner, who put it after that cell.
    Learner {
        /// The id of the cell before it.
        after: String,
    },
}

/// A text that is not commands: where, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Failure {
    /// Byte range in the cell's text.
    pub span: Range<usize>,
    /// The message: what is wrong and what was expected.
    pub message: Sentence,
}

/// The status of a cell.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Status {
    /// The run has not come to it.
    NotRun,
    /// It runs when what is running now is done.
    Queued,
    /// It is running.
    Running,
    /// It was stopped before its end; what was done stays.
    Stopped,
    /// The text differs from what was run.
    Edited,
    /// Something before it changed since it was run.
    InputsChanged,
    /// The run is inside it: so many of its commands are done.
    Partly {
        /// Commands done.
        done: usize,
        /// Commands in all.
        of: usize,
    },
    /// It could not be read, or its last command was refused.
    Failed,
    /// It ran.
    Done,
}

/// The output of one command of a cell.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Printed {
    /// Its events.
    Events(Sentence),
    /// A refusal.
    Refused(Refusal),
}

impl Printed {
    /// As text alone.
    #[must_use]
    pub fn text(&self) -> String {
        match self {
            Printed::Events(text) => text.to_string(),
            Printed::Refused(refusal) => as_error(&refusal.printed(Lang::En)),
        }
    }
}

/// A refusal as a terminal shows it. What etcdctl prints says so itself, at its beginning or further down.
#[must_use]
pub fn as_error(message: &str) -> String {
    match message.contains("Error: ") {
        true => message.to_string(),
        false => format!("Error: {message}"),
    }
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

    /// The output that the lesson records, as long as the text is the lesson's: a refusal that stands there is an answer, and nobody's
    /// mistake.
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
pub(super) struct Way<W: World> {
    /// The position from which it differs from what was played.
    pub start: usize,
    /// The steps from there: cells' ids, and their commands.
    pub steps: Vec<(String, Vec<W::Command>)>,
}

impl<W: World> State<W> {
    /// The status of a cell.
    #[must_use]
    pub fn status(&self, cell: usize) -> Status {
        let state = &self.sheet.cells[cell];
        if self.is_running(cell) {
            return Status::Running;
        }
        if self.queue.contains(&Waiting::Cell(state.id.clone())) {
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
        if !self.agreed.as_played(cell) {
            let done = self.player.position().clamp(range.start, range.end) - range.start;
            return match self.agreed.cut_short(cell) {
                _ if state.stopped => Status::Stopped,
                // Something else was done in the middle of it: nobody has touched the text.
                Some(_) if done == 0 => Status::NotRun,
                Some(of) => Status::Partly { done, of },
                None => Status::Edited,
            };
        }
        if !self.agreed.reaches(cell) {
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
            .last()
            .map(|last| &self.player.branch().log()[last].outcome);
        let refused = matches!(last, Some(Err(refusal)) if !is_expected(refusal, state.recorded()));
        if refused {
            Status::Failed
        } else {
            Status::Done
        }
    }

    /// The output of a cell's commands on the current branch, as far as the run has come.
    #[must_use]
    pub fn printed(&self, cell: usize) -> Vec<Printed> {
        self.done(cell).iter().map(|entry| print(entry)).collect()
    }

    /// The commands of a cell that were done on the current branch, as far as the run has come.
    #[must_use]
    pub fn done(&self, cell: usize) -> &[Rc<Entry<W>>] {
        let Some(range) = self.range_of(&self.sheet.cells[cell].id) else {
            return &[];
        };
        let done = range.start..range.end.min(self.player.position()).max(range.start);
        &self.player.branch().log()[done]
    }

    /// The positions that a step occupies on the current branch.
    #[must_use]
    pub fn range_of(&self, id: &str) -> Option<Range<usize>> {
        let branch = self.player.branch();
        branch.step_named(id).map(|step| branch.step_range(step))
    }

    /// The way to the end of a cell, which is about to run. What was played already is not played again, the rest is, and
    /// forks if there was another future. None if the cell cannot be read.
    pub(super) fn way_to(&mut self, cell: usize) -> Option<Way<W>> {
        let state = &mut self.sheet.cells[cell];
        state.failure = None;
        state.took_ms = None;
        state.stopped = false;
        if let Err(failure) = self.commands_of(cell) {
            self.sheet.cells[cell].failure = Some(failure);
            return None;
        }
        let state = &mut self.sheet.cells[cell];
        if state.history.last() != Some(&state.text) {
            state.history.push(state.text.clone());
        }
        let agreement = self.agreement(cell + 1);
        let steps = (agreement.cells..=cell).map(|next| {
            let commands = self.wanted(next).commands().to_vec();
            (self.sheet.cells[next].id.clone(), commands)
        });
        let steps = steps.filter(|(_, commands)| !commands.is_empty());
        Some(Way {
            start: agreement.position,
            steps: steps.collect(),
        })
    }

    /// Marks the cells whose end the run has come to.
    pub(super) fn note_reached(&mut self) {
        let position = self.player.position();
        for cell in 0..self.sheet.cells.len() {
            let ended = self
                .range_of(&self.sheet.cells[cell].id)
                .is_some_and(|range| range.end <= position);
            self.sheet.cells[cell].reached |= ended;
        }
        self.sheet.note_done();
    }
}

/// Whether a refusal is what the lesson shows there.
#[must_use]
pub fn is_expected(refusal: &Refusal, recorded: &str) -> bool {
    // On a Chinese page what is recorded is Chinese.
    recorded.contains(refusal.message.en()) || recorded.contains(refusal.message.zh())
}

/// The output of an entry.
pub fn print<W: World>(entry: &Entry<W>) -> Printed {
    match &entry.outcome {
        Ok(_) => Printed::Events(Sentence::new(entry.told(Lang::En), entry.told(Lang::Zh))),
        Err(refusal) => Printed::Refused(refusal.clone()),
    }
}
