//! The lesson page's state, independent of the browser: one value, updated by messages.
//!
//! The lesson is a script, and its cells are the script's steps. Running a cell brings the run to the end of that cell:
//!
//! ```text
//!   cells      a      b      c'     d          c was edited
//!   this run   a      b      c      d          what was played
//!              └ match ┘└ differs: run c' here, which forks; what followed stays on its own branch
//! ```
//!
//! Nothing here uses the browser's storage, clock or document. Code that needs them runs in the effects of
//! [`super::lesson_page`], which send messages.

use std::rc::Rc;

use lesson::{Lesson, Player, World};

use super::script::Script;

mod notebook;
pub use notebook::{Drawer, NotebookState, SPEEDS};

mod cells;
pub use cells::{
    CellState, CommandOutput, Origin, ParseFailure, Status, as_error, is_expected, print,
};

mod common_prefix;
use common_prefix::PrefixCache;

mod background_run;
use background_run::QueuedAction;
pub use background_run::{BackgroundRun, Progress, RunDriver, Task};

mod attempt_run;
mod attempts;
pub use attempts::{Attempt, Outcome, Prediction};

mod changed;
pub use changed::ChangedResult;

mod outputs;

mod migrate;
pub use migrate::EARLIER;

mod saved;
pub use saved::{Conflict, Notice};

mod texts;

mod runs;

mod clock;
pub use clock::{Clock, IDLE};

mod sections;
pub use sections::{Section, Tab, button_of};

mod guide;
pub use guide::{ExerciseVerdict, Guide, GuideMessage, TourStep};

mod input;
pub(super) use input::Echo;
pub use input::{Input, RejectedLine};

mod questions;

mod run_origin;
pub use run_origin::RunOrigin;

mod message;
pub use message::Message;

/// The state of a lesson page.
#[derive(Clone, Debug)]
pub struct State<W: World> {
    /// The state that does not depend on the world.
    pub sheet: NotebookState,
    /// The lesson's own, unmodified run.
    pub script: Script<W>,
    /// The run, with all its branches.
    pub player: Player<W>,
    /// The background run in progress.
    pub errand: Option<BackgroundRun<W>>,
    /// The actions queued behind it, in order.
    queue: Vec<QueuedAction>,
    agreed: PrefixCache<W>,
}

impl<W: World> State<W> {
    /// A lesson's initial state: its script is played, and the position is after the first step.
    #[must_use]
    pub fn new(lesson: Rc<Lesson>, script: Script<W>) -> Self {
        let mut player = script.player();
        player.next_step();
        let mut fresh = Self {
            sheet: NotebookState::new(lesson),
            script,
            player,
            errand: None,
            queue: Vec::new(),
            agreed: PrefixCache::default(),
        };
        if fresh.sheet.lesson.laboratory && W::idle(1).is_some() {
            fresh.sheet.clock = Clock::Held;
        }
        fresh.note_reached();
        fresh.refresh_prefix();
        fresh
    }

    /// The number of the lesson's cell that the run has reached, and the total: 'step 5 of 9'. On a fork, only the
    /// lesson's own cells count.
    #[must_use]
    pub fn step(&self) -> (usize, usize) {
        let branch = self.player.branch();
        let begun = branch.steps()[..branch.steps_begun(self.player.position())]
            .iter()
            .rev();
        let here = begun
            .filter_map(|step| {
                self.sheet
                    .lesson
                    .cells()
                    .position(|cell| cell.id == step.name)
            })
            .next();
        (
            here.map_or(0, |cell| cell + 1),
            self.sheet.lesson.cells().count(),
        )
    }

    /// The branch shown beside the current one: its index, its position (the current one, or its end) and its world
    /// there.
    #[must_use]
    pub fn neighbour(&self) -> Option<(usize, usize, W)> {
        let branch = self.sheet.beside?;
        let position = self
            .player
            .position()
            .min(self.player.branches()[branch].len());
        Some((branch, position, self.player.world_at(branch, position)))
    }

    /// The position at which the two side-by-side branches first differ.
    #[must_use]
    pub fn difference(&self) -> Option<usize> {
        self.player
            .first_difference(self.player.current(), self.sheet.beside?)
    }

    /// The first position at which both branches run the same command with different results.
    #[must_use]
    pub fn consequence(&self) -> Option<usize> {
        self.player
            .first_consequence(self.player.current(), self.sheet.beside?)
    }

    /// The seed of the run on the stage.
    pub(super) fn seed(&self) -> u64 {
        self.player
            .branch()
            .seed()
            .unwrap_or(self.sheet.lesson.seed)
    }

    /// The positions at which steps of the current branch end.
    #[must_use]
    pub fn step_ends(&self) -> Vec<usize> {
        let branch = self.player.branch();
        (0..branch.steps().len())
            .map(|step| branch.step_range(step).end)
            .collect()
    }
}

#[cfg(test)]
mod tests;

// Former names, kept for compatibility.
#[doc(hidden)]
pub use self::{
    BackgroundRun as Errand, ChangedResult as Changed, CommandOutput as Printed,
    Conflict as Question, ExerciseVerdict as Judged, NotebookState as Sheet,
    ParseFailure as Failure, RejectedLine as Rejected, RunDriver as Driver, RunOrigin as Whose,
    TourStep as Playing,
};
