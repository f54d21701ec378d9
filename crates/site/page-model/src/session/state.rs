//! Everything in a session but its run.

use std::rc::Rc;

use lesson::{
    Block, Cell, Challenge, Goal, Lesson, Predict, SavedAnswer, SavedWork, Sentence, is_replaced,
    predecessors,
};

use super::{
    Attempt, CellState, ChangedResult, Clock, Conflict, Drawing, Echo, Figure, Guide, History,
    Input, Notice, Prediction, RejectedLine,
};
use crate::by_id::ById;

/// Everything in a session but its run.
#[derive(Clone, Debug)]
pub struct PageState {
    /// The lesson, in the page's language.
    pub lesson: Rc<Lesson>,
    /// What the learner has written and achieved.
    pub work: Work,
    /// What the stage shows beside the run, and how the run moves.
    pub playback: Playback,
    /// A playground's command line, and a laboratory's guide beside it.
    pub terminal: Terminal,
    /// What the page tells or asks the learner about their work.
    pub notices: Notices,
    /// What this state draws, if it is not the learner's but derived from that.
    pub drawing: Option<Drawing>,
    /// The prediction that a review asks, and its position in the lesson's run. The page then shows nothing else, and saves no work.
    pub reviewing: Option<(String, usize)>,
    /// The challenge that the learner is working on. The stage shows its starting state.
    pub working: Option<String>,
    /// Whether the page is embedded in another site, where it shows only the run.
    pub is_embedded: bool,
}

/// What the learner has written and achieved.
#[derive(Clone, Debug)]
pub struct Work {
    /// All cells in page order: the lesson's, and those that the learner added.
    pub cells: Vec<CellState>,
    /// Answers to predictions, by the id of the block.
    pub predictions: ById<Prediction>,
    /// Work on challenges and programs, by the id of the block. An exercise keeps its calls here too, an experiment its fields, and a playground its workshop's text.
    pub attempts: ById<Attempt>,
    /// Those that they have had explained without answering.
    pub revealed: Vec<String>,
    /// The figures in which they have dragged or done something.
    pub(crate) changed_figures: Vec<Figure>,
    /// The blocks that were ever completed, whatever the current position, so that progress never decreases. A playground
    /// lists its reached goals.
    pub(crate) ever: Vec<String>,
    /// Answers to questions that the lesson no longer asks. They stay in the saved work.
    pub homeless: Vec<SavedAnswer>,
    /// The work that starting over or opening other work replaced last.
    pub before: Option<Rc<SavedWork>>,
    /// The earlier versions of the work, and its stored copy.
    pub history: History,
    /// Counts the changes. The work is saved after each. Seeking does not change it.
    pub revision: u64,
    /// The value of `revision` right after a link was opened. The link's run is saved only once the learner works on it.
    pub(super) visited: Option<u64>,
    /// The value of `revision` right after a file replaced other work.
    pub(super) imported: Option<u64>,
}

/// What the stage shows beside the run, and how the run moves.
#[derive(Clone, Debug)]
pub struct Playback {
    /// Whether playback is running.
    pub playing: bool,
    /// The playback speed, in commands per second.
    pub speed: u32,
    /// The timeline's axis. It is a view preference, not part of the work.
    pub axis: AxisMode,
    /// Counts the moves made with the player's controls. The article scrolls to follow each one.
    pub moves: u64,
    /// Whether simulated time passes by itself.
    pub clock: Clock,
    /// The ticks for which the clock still shows a brief phase, such as that of an election.
    pub(super) lingering: u8,
    /// Whether the playground has opened by itself, and has nothing stored that its opening must replace.
    pub(super) is_watching: bool,
    /// A branch that is shown beside the current one.
    pub beside: Option<usize>,
    /// The content of the drawer, if it is open.
    pub drawer: Option<Drawer>,
    /// The panels that a lesson has handed to its playground. They stay until you type, or use a control.
    pub kept_panels: Option<Vec<String>>,
    /// The prediction that is waiting for an item to be picked on the stage.
    pub pointing: Option<String>,
    /// The picked item, until the learner submits it.
    pub picked: Option<String>,
    /// The prediction whose panel the stage keeps, with the branch and the position at which it does.
    pub marked: Option<(String, (usize, usize))>,
    /// The unanswered prediction at which playback has just paused.
    pub asking: Option<String>,
    /// The predictions at which playback has already paused. It pauses only once at each.
    pub(super) asked: Vec<String>,
    /// The predictions that the learner has skipped since the page was opened.
    pub(super) skipped: Vec<String>,
}

/// A playground's command line, and a laboratory's guide beside it.
#[derive(Clone, Debug)]
pub struct Terminal {
    /// The latest lines that the terminal could not parse.
    pub rejected: Vec<Rc<RejectedLine>>,
    /// The commands of the terminal input that is running.
    pub running: Vec<Echo>,
    /// The latest commands that the terminal ran since the page was opened.
    pub typed: Rc<Vec<Echo>>,
    /// The last input that did not run, and went back to the command line.
    pub returned: Option<Rc<Input>>,
    /// The tour and the exercises of a laboratory.
    pub guide: Guide,
    /// The goals of its exercise in progress: at the start, and now.
    pub(crate) exercise_goals: [Vec<Goal>; 2],
}

/// What the page tells or asks the learner about their work.
#[derive(Clone, Debug, Default)]
pub struct Notices {
    /// A notice about the work as a whole.
    pub notice: Option<Notice>,
    /// A choice that only the learner can make about saved work.
    pub question: Option<Conflict>,
    /// The commands of opened work or a shared run whose results have changed since.
    pub changed: Vec<ChangedResult>,
    /// How an update of the lesson has affected the place and the cells of opened work.
    pub update_notes: Vec<Sentence>,
    /// Whether the notice about them was dismissed. The timeline's marks remain.
    pub seen: bool,
    /// The number of commands before the saved position that were skipped when the work was opened.
    pub(super) missing: usize,
}

/// The content of the drawer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Drawer {
    /// The trace of all commands.
    Trace,
    /// The causes of the named item's state.
    Why(String),
}

/// How commands are spaced on the timeline.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum AxisMode {
    /// All commands have the same width.
    #[default]
    Events,
    /// A command's width is proportional to its duration.
    Time,
}

/// The ID of a workshop's text among the cells of saved work.
pub const DRAFT_ID: &str = "workshop";
/// The ID of the texts that it has replaced.
pub const EARLIER_DRAFTS_ID: &str = "workshop-earlier";

/// The ids under which an exercise's calls are saved: the learner's own, and the last failing case.
pub fn calls_ids(exercise: &str) -> [String; 2] {
    ["--calls", "--case"].map(|suffix| [exercise, suffix].concat())
}

/// The available playback speeds, in commands per second.
pub const SPEEDS: [u32; 3] = [1, 4, 16];

impl PageState {
    pub(crate) fn new(lesson: Rc<Lesson>) -> PageState {
        let attempts = lesson.blocks.iter().filter_map(|block| match block {
            Block::Challenge(challenge) => {
                Some((challenge.id.clone(), Attempt::of_challenge(challenge)))
            }
            Block::Program(program) => Some((program.id.clone(), Attempt::of_program(program))),
            _ => None,
        });
        let drafts = [DRAFT_ID, EARLIER_DRAFTS_ID].map(|id| (id.to_owned(), Attempt::from("")));
        let drafts = drafts.into_iter().filter(|_| lesson.is_blank());
        let calls = lesson::exercise::all(&lesson).flat_map(|exercise| calls_ids(&exercise.id));
        let calls = calls.map(|id| (id, Attempt::from("")));
        let experiments = super::experiments::texts(&lesson);
        PageState {
            work: Work {
                cells: lesson.cells().map(CellState::of_lesson).collect(),
                predictions: ById::default(),
                attempts: attempts
                    .chain(calls)
                    .chain(drafts)
                    .chain(experiments)
                    .collect(),
                revealed: Vec::new(),
                changed_figures: Vec::new(),
                ever: Vec::new(),
                homeless: Vec::new(),
                before: None,
                history: History::default(),
                revision: 0,
                visited: None,
                imported: None,
            },
            playback: Playback {
                playing: false,
                speed: SPEEDS[0],
                axis: AxisMode::Events,
                moves: 0,
                clock: Clock::Absent,
                lingering: 0,
                is_watching: false,
                beside: None,
                drawer: None,
                kept_panels: None,
                pointing: None,
                picked: None,
                marked: None,
                asking: None,
                asked: Vec::new(),
                skipped: Vec::new(),
            },
            terminal: Terminal {
                rejected: Vec::new(),
                running: Vec::new(),
                typed: Rc::default(),
                returned: None,
                guide: Guide::new(&lesson),
                exercise_goals: Default::default(),
            },
            notices: Notices::default(),
            lesson,
            drawing: None,
            reviewing: None,
            working: None,
            is_embedded: false,
        }
    }

    /// The item that the drawer explains.
    #[must_use]
    pub fn inspected(&self) -> Option<&str> {
        match &self.playback.drawer {
            Some(Drawer::Why(thing)) => Some(thing),
            _ => None,
        }
    }

    /// The blocks that count towards progress, each with whether it was ever completed: cells reached, predictions
    /// answered, challenges solved. Folded blocks and replaced challenges are optional.
    pub fn tasks(&self) -> impl Iterator<Item = (&Block, bool)> {
        let folds = lesson::folds(&self.lesson.blocks);
        let blocks = self.lesson.blocks.iter().enumerate();
        let blocks = blocks
            .filter(move |(at, _)| !folds.iter().any(|fold| fold.contains(at)))
            .map(|(_, block)| block)
            .filter(|block| block.id().is_none_or(|id| !is_replaced(&self.lesson, id)));
        // Scrolling plays the cells without running them. They count once nothing else is left.
        let is_challenge = |block: &Block| matches!(block, Block::Challenge(_));
        let asked = blocks
            .clone()
            .filter(|it| is_challenge(it) || matches!(it, Block::Predict(_)));
        let is_finished = !self.lesson.laboratory
            && blocks.clone().any(is_challenge)
            && asked.filter_map(Block::id).all(|id| self.was_completed(id));
        blocks.filter_map(move |block| {
            let id = match block {
                Block::Cell(Cell { id, .. })
                | Block::Predict(Predict { id, .. })
                | Block::Challenge(Challenge { id, .. }) => id,
                _ => return None,
            };
            Some((block, is_finished || self.was_completed(id)))
        })
    }

    /// Whether a block was ever completed, or else a challenge that it replaces.
    fn was_completed(&self, id: &str) -> bool {
        let is_done = |id: &str| self.work.ever.iter().any(|done| done == id);
        is_done(id) || predecessors(&self.lesson, id).any(is_done)
    }

    /// The tasks that the page counts for you, which are those that finish the lesson: its exercises, or else its questions and
    /// challenges. Only a lesson without a challenge needs its cells run too.
    #[must_use]
    pub fn counted_tasks(&self) -> Vec<(&Block, bool)> {
        let is_exercise = |block: &Block| matches!(block, Block::Challenge(it) if lesson::exercise::name_of(it).is_some());
        let mut tasks = Vec::from_iter(self.tasks());
        if tasks.iter().any(|(block, _)| is_exercise(block)) {
            tasks.retain(|(block, _)| is_exercise(block));
        } else if tasks
            .iter()
            .any(|(block, _)| matches!(block, Block::Challenge(_)))
        {
            tasks.retain(|(block, _)| !matches!(block, Block::Cell(_)));
        }
        tasks
    }

    /// The number of completed tasks, and the total. A lesson of exercises is complete once they
    /// are all solved, since its cell and its question only introduce them.
    #[must_use]
    pub fn progress(&self) -> (usize, usize) {
        let all = self.tasks().count();
        let mut exercises = lesson::exercise::all(&self.lesson)
            .filter(|it| !is_replaced(&self.lesson, &it.id))
            .peekable();
        match exercises.peek().is_some() && exercises.all(|it| self.was_completed(&it.id)) {
            true => (all, all),
            false => (self.tasks().filter(|(_, done)| *done).count(), all),
        }
    }

    /// Records the newly completed blocks.
    pub(super) fn note_done(&mut self) {
        let cells = self.work.cells.iter().filter(|cell| cell.reached);
        let answers = self.work.predictions.iter().map(|(id, _)| id);
        let solved = self
            .work
            .attempts
            .iter()
            .filter(|(_, attempt)| attempt.solved);
        let now = cells
            .map(|cell| cell.id.as_str())
            .chain(answers)
            .chain(solved.map(|(id, _)| id));
        let new: Vec<String> = now
            .filter(|id| !self.work.ever.iter().any(|done| done == id))
            .map(str::to_string)
            .collect();
        self.work.ever.extend(new);
    }

    /// Marks every block as completed, for progress stored by an earlier release.
    pub(super) fn was_done(&mut self) {
        let all = self.lesson.blocks.iter().filter_map(Block::id);
        self.work.ever = all.map(str::to_string).collect();
    }

    /// Whether autosave is enabled. A run that was not replayed is saved unchanged, with the current texts.
    #[must_use]
    pub fn is_kept(&self) -> bool {
        !matches!(self.notices.question, Some(Conflict::Elsewhere(_)))
    }

    /// Whether the page shows a link's run that the learner has only viewed. Such a run is not saved, so one that hangs
    /// the page cannot come back by itself.
    #[must_use]
    pub fn is_visiting(&self) -> bool {
        self.work.visited == Some(self.work.revision)
    }

    /// The commands of a branch whose results have changed.
    pub fn changed_in(&self, branch: usize) -> impl Iterator<Item = &ChangedResult> {
        self.notices
            .changed
            .iter()
            .filter(move |changed| changed.branch == branch)
    }
}
