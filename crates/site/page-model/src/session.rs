//! A run, with the cells, answers and notices around it. The page has the learner's, and derives
//! another to draw each figure.
//!
//! The lesson is a script, and its cells are the script's steps. Running a cell brings the run to the end of that cell:
//!
//! ```text
//!   cells      a      b      c'     d          c was edited
//!   this run   a      b      c      d          what was played
//!              └ match ┘└ differs: run c' here, which forks; what followed stays on its own branch
//! ```
//!
//! | Modules | Job |
//! | --- | --- |
//! | `state`, `update` | the fields, and what each event does to them |
//! | `cells`, `common_prefix`, `undo`, `background_run` | bring the run to the end of a cell |
//! | `figure` | derives the session that draws a figure |
//! | `questions`, `attempts`, `attempt_run`, `judged_state` | pause at a prediction; record its answer, or judge a challenge |
//! | `saved`, `texts`, `history`, `other_tab`, `migrate`, `changed`, `runs` | save and open work and links |
//! | `input`, `play`, `clock`, `guide`, `sections` | a playground's terminal, gestures, time and guide |
//!
//! After an attempt at a challenge, the run is the one that the verdict describes (`lesson::Evidence`). If that is another
//! seed's, it gets a branch with its own initial world (`Player::fork_with_seed`), which is saved with an empty first step
//! named `seed-<n>`. Commands that only look (`World::INSPECTIONS`, `World::QUERIES`) print their output and count as no
//! attempt, unless they solve the challenge.

use std::rc::Rc;

use lesson::{AnyPlayer, AnyReplay, AnyWorld, Lesson, Link, SavedWork, Staging, WorldType};

use crate::setup::Setup;

mod attempt_run;
mod attempts;
mod background_run;
mod cells;
mod changed;
mod clock;
mod common_prefix;
mod deferred;
mod experiments;
mod figure;
mod guide;
mod history;
mod input;
mod judged_state;
mod migrate;
mod other_tab;
mod outputs;
mod play;
mod questions;
mod run_origin;
mod runs;
mod saved;
mod sections;
mod state;
mod texts;
mod undo;
mod update;

pub use attempts::{
    Attempt, Outcome, Prediction, Recheck, VerdictSubject, is_exercise, is_program,
};
use background_run::QueuedAction;
pub use background_run::{Progress, RunDriver, Task};
pub use cells::{
    CellState, CommandOutput, Origin, ParseFailure, Status, as_error, is_expected, print, shortened,
};
pub use changed::ChangedResult;
pub use clock::{Clock, IDLE};
use common_prefix::PrefixCache;
pub use deferred::{link_interaction_handlers, link_playground_handlers};
pub use experiments::{PointRun, plot_id};
pub(crate) use figure::lines;
pub use figure::{Changes, Drawing, Figure, Moment, ReadingPlace};
pub use guide::{ExerciseVerdict, Guide, GuideMessage, TourStep};
pub use history::History;
pub use input::{Echo, Input, RejectedLine};
pub(crate) use judged_state::goals_at_start;
pub use migrate::EARLIER;
pub use play::Source;
pub use run_origin::RunOrigin;
pub use runs::{RunScript, Variation};
pub use saved::{Conflict, Notice};
pub use sections::{Section, Tab, button_of};
pub use state::{
    AxisMode, DRAFT_ID, Drawer, EARLIER_DRAFTS_ID, Notices, PageState, Playback, SPEEDS, Terminal,
    Work, calls_ids,
};

/// Starts to play a lesson's own run.
///
/// # Panics
/// If a cell does not parse. The lesson's test catches that first.
pub fn rehearse(world_type: &dyn WorldType, lesson: &Lesson) -> AnyReplay {
    world_type.rehearsal(lesson).unwrap_or_else(|error| {
        panic!(
            "{}: {error}; the lesson's own test finds that first",
            lesson.file
        )
    })
}

/// A run of any world, and everything around it.
#[derive(Clone, Debug)]
pub struct Session {
    /// The cells, answers and notices.
    pub page_state: PageState,
    /// The run, with all its branches.
    pub player: AnyPlayer,
    /// The lesson's own, unmodified run, at its start.
    pub script: Rc<AnyPlayer>,
    /// The long run that is in progress.
    pub background_run: Option<RunDriver>,
    /// What the page and its world have given it.
    pub setup: Rc<Setup>,
    /// The actions queued behind the background run, in order.
    queue: Vec<QueuedAction>,
    prefix_cache: PrefixCache,
}

impl Session {
    /// A lesson's initial state: its script is played, and the position is after the first step.
    pub fn new(lesson: Rc<Lesson>, script: Rc<AnyPlayer>, setup: Setup) -> Session {
        let mut session = Session {
            page_state: PageState::new(lesson),
            player: AnyPlayer::clone(&script),
            script,
            background_run: None,
            setup: Rc::new(setup),
            queue: Vec::new(),
            prefix_cache: PrefixCache::default(),
        };
        session.begin();
        session
    }

    /// The type of its world.
    pub fn world_type(&self) -> &'static dyn WorldType {
        self.player.world_type()
    }

    /// What the lesson's blocks show.
    pub fn staging(&self) -> &Staging {
        &self.setup.staging
    }

    /// Takes a new page state and a player at the script's start to the lesson's initial state.
    fn begin(&mut self) {
        self.player.next_step();
        if self.page_state.lesson.laboratory && self.world_type().idle(1).is_some() {
            self.page_state.playback.clock = Clock::Held;
        }
        self.note_reached();
        self.refresh_prefix();
    }

    /// Returns to the initial state of a lesson, whose script is the current one. Returns the
    /// previous page state.
    fn reset(&mut self, lesson: Rc<Lesson>) -> PageState {
        let mut old = std::mem::replace(&mut self.page_state, PageState::new(lesson));
        self.page_state.work.history = std::mem::take(&mut old.work.history);
        // A lesson's time passes in a figure, which other work does not replace.
        if !old.lesson.laboratory {
            self.page_state.playback.clock = old.playback.clock;
        }
        self.player = AnyPlayer::clone(&self.script);
        self.background_run = None;
        self.queue.clear();
        self.prefix_cache = PrefixCache::default();
        self.begin();
        old
    }

    /// The names of the steps before the current position, latest first.
    pub fn steps_begun(&self) -> impl Iterator<Item = &str> {
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(self.player.position())];
        begun.iter().rev().map(|step| step.name.as_str())
    }

    /// The position at which the latest of those steps begins.
    pub fn step_start(&self) -> usize {
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(self.player.position())];
        begun.last().map_or(0, |step| step.start)
    }

    /// The number of the lesson's cell that the run has reached, and the total: 'step 5 of 9'. On a fork, only the
    /// lesson's own cells count.
    pub fn step(&self) -> (usize, usize) {
        let cells = || self.page_state.lesson.cells();
        let mut begun = self.steps_begun();
        let here = begun.find_map(|step| cells().position(|cell| cell.id == step));
        (here.map_or(0, |cell| cell + 1), cells().count())
    }

    /// The positions at which steps of the current branch end.
    pub fn step_ends(&self) -> Vec<usize> {
        let branch = self.player.branch();
        (0..branch.steps().len())
            .map(|step| branch.step_range(step).end)
            .collect()
    }

    /// The branch shown beside the current one: its index, its position (the current one, or its end) and its world
    /// there.
    pub fn neighbour(&self) -> Option<(usize, usize, AnyWorld)> {
        let branch = self.page_state.playback.beside?;
        let end = self.player.branches()[branch].len();
        let position = self.player.position().min(end);
        Some((branch, position, self.player.world_at(branch, position)))
    }

    /// The position at which the two side-by-side branches first differ.
    pub fn difference(&self) -> Option<usize> {
        self.player
            .first_difference(self.player.current(), self.page_state.playback.beside?)
    }

    /// The first position at which both branches run the same command with different results.
    pub fn consequence(&self) -> Option<usize> {
        self.player
            .first_consequence(self.player.current(), self.page_state.playback.beside?)
    }

    /// The seed of the current branch.
    fn seed(&self) -> u64 {
        let own = self.player.branch().seed();
        own.unwrap_or(self.page_state.lesson.seed)
    }

    /// A share link to the current run.
    pub fn link(&self) -> Link {
        self.player.link(self.seed())
    }

    /// The run up to the current position, for the world's playground.
    pub fn handoff(&self) -> SavedWork {
        self.player.playground_work(self.seed())
    }

    /// The end of what has run: in a lesson's own run, of the furthest cell that has. Later cells would answer its questions.
    pub fn reached(&self) -> usize {
        let state = &self.page_state;
        if self.player.current() != 0 || state.is_embedded || state.lesson.laboratory {
            return self.player.len();
        }
        let branch = self.player.branch();
        let has_run = |step: &usize| {
            let step = &branch.steps()[*step];
            let cell = state.work.cells.iter().find(|cell| cell.id == step.name);
            step.start < self.player.position() || cell.is_none_or(|cell| cell.reached)
        };
        let last = (0..branch.steps().len()).rfind(has_run);
        last.map_or(0, |step| branch.step_range(step).end)
    }

    /// The line to save for a command whose file does not fit; `None` if the command was refused.
    pub(crate) fn with_unsaved_file(&self, line: &str) -> Option<String> {
        let branches = self.player.branches().iter();
        let entries = branches.flat_map(|branch| branch.log().iter());
        let mut refused = entries.filter(|entry| entry.is_refused());
        let is_refused = refused.any(|entry| entry.command().to_string() == line);
        let unsaved = self.world_type().with_unsaved_file(line);
        unsaved.filter(|_| !is_refused)
    }
}
