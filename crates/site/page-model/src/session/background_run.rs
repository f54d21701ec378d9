//! Background runs: long work is done incrementally on a copy of the run, so the page stays unchanged and responsive.
//!
//! ```text
//!   Run, Open, OpenLink, ..  ──> short: done at once
//!                            └─> long:  background ──> Ran: the page adopts its run, and the oldest queued action starts
//!                                                  └─> Stop, or any other message that changes the run:
//!                                                        a cell keeps its progress; any other run is discarded
//! ```
//!
//! The page, which has timers, calls [`RunDriver::advance`] and reports completion.

use std::cell::RefCell;
use std::rc::Rc;
use std::vec::IntoIter;

use lesson::{
    AnyCommand, AnyPlayer, AnyReplay, AnyStepInProgress, Link, SavedWork, Sentence, WorldType,
};

use super::attempt_run::AttemptRun;
use super::cells::RunPlan;
use super::deferred::{interaction, playground};
use super::{CellState, Conflict, Input, Notice, RunScript, Session};
use crate::event::{OpenEvent, PlaygroundEvent};
use crate::setup::SLICE_MS;

/// The total cost above which commands run in the background. They would take a large part of a frame, or several
/// frames.
const BACKGROUND_COST: u64 = 4_000;
/// Work that looked short also moves to the background after this many milliseconds: a script's cost is not known in
/// advance.
const MAX_BLOCKING_MS: f64 = 250.0;
/// Up to this length a run is cheap to clone, as a background run requires.
const CHEAP_TO_COPY: usize = 1_000;

/// The purpose of a background run.
#[derive(Clone, Debug, PartialEq)]
pub enum Task {
    /// A cell, or an attempt at a challenge: its ID, and its text when the run began.
    Cell(String, String),
    /// Saved work, whose texts are already loaded.
    Work(Rc<SavedWork>),
    /// A share link.
    Link(Rc<Link>),
    /// A run opened by a control on the page.
    Run(Rc<RunScript>),
    /// Commands from the terminal or the stage.
    Input,
}

/// An action queued behind a background run.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum QueuedAction {
    /// A cell, by its id.
    Cell(String),
    /// A share link opened in the meantime.
    Link(Rc<Link>),
    /// Terminal input entered in the meantime.
    Input(Rc<Input>),
}

/// The result of advancing a background run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// There is more to do.
    More,
    /// It is complete: send `Ran`.
    Done,
    /// It was stopped, and its result is not needed.
    Gone,
}

/// A long run in progress, of any world. Clones share its progress.
#[derive(Clone, Debug)]
pub struct RunDriver {
    /// The run's task.
    pub task: Task,
    /// Its work, until the run ends.
    going: Rc<RefCell<Option<PendingWork>>>,
}

impl RunDriver {
    /// Executes the next command, or the next part of a long one.
    pub fn advance(&self) -> Progress {
        match self.going.borrow_mut().as_mut().map(PendingWork::advance) {
            Some(true) => Progress::More,
            Some(false) => Progress::Done,
            None => Progress::Gone,
        }
    }

    /// How far the command in progress has come, if its world reports that.
    pub fn progress(&self) -> Option<Sentence> {
        match self.going.borrow().as_ref()? {
            PendingWork::Steps(steps) => steps.progress(),
            PendingWork::Attempt(attempt) => attempt.progress(),
            PendingWork::Saved(_) => None,
        }
    }

    fn is_attempt(&self) -> bool {
        matches!(*self.going.borrow(), Some(PendingWork::Attempt(_)))
    }
}

/// Compares by identity, not by progress.
impl PartialEq for RunDriver {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.going, &other.going)
    }
}

/// A background run's player and its remaining work.
#[derive(Clone, Debug)]
pub(super) enum PendingWork {
    /// Steps that are added to the page's run.
    Steps(Box<Steps>),
    /// The replay of all branches of a saved run.
    Saved(Box<AnyReplay>),
    /// An attempt at a challenge.
    Attempt(Box<AttemptRun>),
}

/// A sequence of steps to execute.
#[derive(Clone, Debug)]
pub(super) struct Steps {
    player: AnyPlayer,
    /// The position at which the first step begins, until the player has reached it.
    start: Option<usize>,
    steps: IntoIter<(String, Vec<AnyCommand>)>,
    /// The step in progress.
    course: Option<AnyStepInProgress>,
    /// A command to apply after the steps, for as long as it [pauses](lesson::World::has_paused).
    repeated: Option<AnyCommand>,
    /// Whether a step forks even at the end of the branch.
    is_apart: bool,
}

impl PendingWork {
    /// Steps for `player` to execute from position `start`.
    pub(super) fn steps(
        player: AnyPlayer,
        start: usize,
        steps: Vec<(String, Vec<AnyCommand>)>,
    ) -> Self {
        let mut steps = Steps::new(player, steps, false);
        steps.start = Some(start);
        PendingWork::Steps(Box::new(steps))
    }

    /// Repeats a command that has paused, until it is done.
    pub(super) fn repeating(player: AnyPlayer, command: AnyCommand) -> Self {
        let mut steps = Steps::new(player, Vec::new(), false);
        steps.repeated = Some(command);
        PendingWork::Steps(Box::new(steps))
    }

    fn is_repeating(&self) -> bool {
        matches!(self, PendingWork::Steps(steps) if steps.repeated.is_some())
    }

    /// Returns `false` if no work was left.
    fn advance(&mut self) -> bool {
        match self {
            PendingWork::Steps(steps) => steps.advance(),
            PendingWork::Saved(rehearsal) => rehearsal.advance(),
            PendingWork::Attempt(attempt) => (interaction().advance_attempt)(attempt),
        }
    }

    fn is_long(&self) -> bool {
        let cost = match self {
            PendingWork::Steps(steps) => cost(steps.player.world_type(), steps.steps.as_slice()),
            PendingWork::Saved(rehearsal) => rehearsal.cost(),
            PendingWork::Attempt(attempt) => attempt.cost(),
        };
        cost > BACKGROUND_COST || self.is_repeating()
    }

    /// Returns the player with the progress made so far.
    fn end(self) -> AnyPlayer {
        match self {
            PendingWork::Steps(steps) => steps.end(),
            PendingWork::Saved(rehearsal) => rehearsal.finish(),
            PendingWork::Attempt(_) => unreachable!("an attempt has more than a player to show"),
        }
    }
}

fn cost(world_type: &dyn WorldType, steps: &[(String, Vec<AnyCommand>)]) -> u64 {
    let commands = steps.iter().flat_map(|(_, commands)| commands);
    commands
        .map(|command| world_type.cost(command.as_ref()))
        .sum()
}

impl Steps {
    /// Steps for `player` to execute from where it is.
    pub(super) fn new(
        player: AnyPlayer,
        steps: Vec<(String, Vec<AnyCommand>)>,
        is_apart: bool,
    ) -> Self {
        Self {
            player,
            start: None,
            steps: steps.into_iter(),
            course: None,
            repeated: None,
            is_apart,
        }
    }

    pub(super) fn progress(&self) -> Option<Sentence> {
        self.course.as_ref()?.progress()
    }

    /// Returns the player with the progress made so far.
    pub(super) fn end(mut self) -> AnyPlayer {
        self.end_step();
        self.player
    }

    /// Returns `false` if no work was left.
    pub(super) fn advance(&mut self) -> bool {
        if let Some(start) = self.start {
            if self.player.approach(start) {
                return true;
            }
            self.start = None;
        }
        loop {
            if let Some(course) = &mut self.course
                && self.player.advance(course)
            {
                return true;
            }
            self.end_step();
            let Some((name, commands)) = self.steps.next().or_else(|| self.repetition()) else {
                return false;
            };
            let course = self.player.begin(&name, commands);
            self.course = Some(if self.is_apart {
                course.apart()
            } else {
                course
            });
        }
    }

    fn repetition(&self) -> Option<(String, Vec<AnyCommand>)> {
        let command = self.repeated.as_ref()?;
        let has_paused = self.player.world().has_paused(command.as_ref());
        has_paused.then(|| (String::new(), vec![command.clone()]))
    }

    fn end_step(&mut self) {
        if let Some(course) = self.course.take() {
            self.player.end(course);
        }
    }
}

impl Session {
    /// The purpose of the background run.
    pub fn task(&self) -> Option<&Task> {
        Some(&self.background_run.as_ref()?.task)
    }

    /// Whether the background run is running this cell.
    pub(super) fn is_running(&self, cell: usize) -> bool {
        self.running_cell() == Some(&self.page_state.work.cells[cell].id)
    }

    /// The ID of the cell that is running in the background, if any.
    fn running_cell(&self) -> Option<&String> {
        match self.task()? {
            Task::Cell(id, _) => Some(id),
            _ => None,
        }
    }

    /// Runs a cell: synchronously if it is short, otherwise in the background. If a background run is in progress,
    /// queues the cell.
    pub(super) fn run_cell(&mut self, cell: usize) {
        if self.background_run.is_some() {
            self.enqueue_cell(cell);
            return;
        }
        self.leave_attempt();
        let Some(RunPlan { start, steps }) = self.plan_run_to(cell) else {
            return;
        };
        if cost(self.world_type(), &steps) > BACKGROUND_COST || self.player.len() <= CHEAP_TO_COPY {
            let CellState { id, text, .. } = &self.page_state.work.cells[cell];
            let task = Task::Cell(id.clone(), text.clone());
            self.start_run(task, PendingWork::steps(self.player.clone(), start, steps));
            return;
        }
        // Cloning a run of ten thousand commands takes longer than appending a few to it.
        self.player.seek(start);
        for (name, commands) in steps {
            self.player.run(&name, commands);
        }
        // Format the output now, so that it counts towards the duration: some results are computed lazily.
        drop(self.printed(cell));
        self.note_reached();
    }

    /// Starts a run: synchronously if it is short, otherwise in the background.
    pub(super) fn start_run(&mut self, task: Task, going: PendingWork) {
        let is_long = going.is_long();
        let going = Rc::new(RefCell::new(Some(going)));
        self.background_run = Some(RunDriver { task, going });
        if !is_long {
            self.finish_within(MAX_BLOCKING_MS);
        }
    }

    /// Gives the background run its first slice at once. A cost is only an estimate, and a dragged value
    /// that is done by then needs neither a wait nor a second render.
    pub(super) fn finish_if_quick(&mut self) {
        if self.setup.host.stopwatch.is_some() {
            self.finish_within(SLICE_MS);
        }
    }

    /// Works on the background run for this many milliseconds, and adopts its result if it ends.
    fn finish_within(&mut self, ms: f64) {
        let host = self.setup.host;
        let start = host.now();
        while self.background_run.as_ref().map(RunDriver::advance) == Some(Progress::More) {
            if host.now() - start > ms {
                return;
            }
        }
        self.finish_run(true);
    }

    /// Queues a cell behind the background run, unless it is already queued or running.
    fn enqueue_cell(&mut self, cell: usize) {
        let CellState { id, text, .. } = &self.page_state.work.cells[cell];
        let task = Task::Cell(id.clone(), text.clone());
        let waiting = QueuedAction::Cell(id.clone());
        let runs = self
            .background_run
            .as_ref()
            .is_some_and(|background| background.task == task);
        if !runs && !self.queue.contains(&waiting) {
            self.queue.push(waiting);
        }
    }

    /// Completes the background run, which took `ms` milliseconds: adopts its result and starts the queued actions.
    pub(crate) fn on_run_finished(&mut self, ms: f64) {
        let was_input = matches!(&self.background_run, Some(it) if it.task == Task::Input);
        if let Some(cell) = self.finish_run(true) {
            self.page_state.work.cells[cell].took_ms = Some(ms);
        }
        if was_input && self.queue.is_empty() {
            self.continue_paused();
        }
        while self.background_run.is_none() && !self.queue.is_empty() {
            match self.queue.remove(0) {
                QueuedAction::Link(link) => (interaction().open)(self, OpenEvent::OpenLink(link)),
                QueuedAction::Input(input) => {
                    (playground().update)(self, PlaygroundEvent::Enter(input))
                }
                QueuedAction::Cell(id) => {
                    if let Some(cell) = self
                        .page_state
                        .work
                        .cells
                        .iter()
                        .position(|cell| cell.id == id)
                    {
                        self.run_cell(cell);
                    }
                }
            }
        }
    }

    /// Judges the attempt in progress to its end, if there is one.
    pub fn finish_attempt(&mut self) {
        if self
            .background_run
            .as_ref()
            .is_some_and(RunDriver::is_attempt)
        {
            self.finish_within(f64::INFINITY);
        }
    }

    /// Stops the background run, if any, and clears the queue, because a queued cell would run the stopped one first.
    pub(crate) fn stop(&mut self) {
        let queue = std::mem::take(&mut self.queue);
        if let Some(cell) = self.finish_run(false) {
            self.page_state.work.cells[cell].stopped = true;
        }
        for action in queue {
            if let QueuedAction::Input(input) = action {
                self.page_state.drop_input(self.player.position(), &input);
            }
        }
    }

    /// Stops a cell, or removes it from the queue.
    pub(super) fn stop_cell(&mut self, cell: usize) {
        if self.is_running(cell) {
            self.stop();
        } else {
            let waiting = QueuedAction::Cell(self.page_state.work.cells[cell].id.clone());
            self.queue.retain(|other| *other != waiting);
        }
    }

    /// Whether the background run appends at the current position, so that seeking must stop it.
    pub(super) fn is_extending(&self) -> bool {
        let background = self.background_run.as_ref().filter(|it| !it.is_attempt());
        background.is_some_and(|background| matches!(background.task, Task::Cell(..) | Task::Input))
    }

    /// Ends the background run and adopts its result. A partial result is adopted only for a cell or terminal input.
    /// Returns the index of the cell that ran, if it still exists.
    fn finish_run(&mut self, done: bool) -> Option<usize> {
        let background = self.background_run.take()?;
        let going = background.going.take()?;
        match background.task {
            Task::Cell(id, _) if !matches!(going, PendingWork::Attempt(_)) => {
                self.player = going.end();
                self.page_state.work.revision += 1;
                self.note_reached();
                return self
                    .page_state
                    .work
                    .cells
                    .iter()
                    .position(|cell| cell.id == id);
            }
            // The program may be endless. Keeping its progress would make every reload replay all of it.
            Task::Input if !done && going.is_repeating() => {
                self.page_state.end_input(self.player.position());
            }
            Task::Input => {
                self.player = going.end();
                self.page_state.work.revision += 1;
                self.page_state.end_input(self.player.position());
            }
            task => (interaction().adopt)(self, task, going, done),
        }
        None
    }

    /// Adopts the result of an attempt or of a replay. Neither shows a partial result.
    pub(super) fn adopt_opened(&mut self, task: Task, going: PendingWork, done: bool) {
        match (task, going) {
            (Task::Cell(id, _), PendingWork::Attempt(attempt)) => {
                self.end_attempt(&id, done.then(|| attempt.end()).flatten(), !done);
            }
            (Task::Cell(..) | Task::Input, _) => unreachable!("`finish_run` adopts these"),
            (Task::Work(work), _) if !done => {
                self.page_state.notices.question = Some(Conflict::Unplayed(work));
            }
            (task, _) if !done => self.page_state.notices.notice = Some(Notice::Interrupted(task)),
            (Task::Work(saved_work), going) => {
                self.player = going.end();
                self.restore_position(&saved_work);
            }
            (Task::Link(link), going) => self.adopt_shared_run(&link, going.end()),
            (Task::Run(run), going) => self.adopt_generated_run(&run, going.end()),
        }
    }
}
