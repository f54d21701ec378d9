//! A learner's work on a lesson, as readable Markdown that can be imported again.
//!
//! The file is the lesson in the learner's language, with their input inserted:
//!
//! ````md
//! ```counter #first edited
//! mine:
//!   add 4
//! printed:
//!   now 4
//! ```
//!
//! ```predict #p1 answered
//! What does halving an odd number do?
//! mine: refused
//! ```
//! ````
//!
//! Importing reads the marked blocks (`edited`, `added`, `answered`, `tried`) and the branches at the end; the rest is
//! for human readers. The last line is an end marker, so that a truncated file does not silently lose work. The front
//! matter holds the lesson's version, so the page can detect that the lesson has changed.

mod journal;
mod parse;
mod render;

use serde::{Deserialize, Serialize};

use crate::erased::{AnyWorld, WorldType, world_type};
use crate::lesson::Lesson;
use crate::player::SavedBranch;
use crate::{Refusal, Sentence, Verdict, World};

/// The end marker: the last line of a file.
const END: &str = "<!-- end of the notebook -->";

/// A learner's work on a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedWork {
    /// The lesson's id.
    pub lesson: String,
    /// The lesson's version when the work was done.
    pub version: String,
    /// Edited cells and programs, and cells that the learner added, in order.
    pub cells: Vec<SavedCell>,
    /// Answers to predictions.
    pub answers: Vec<SavedAnswer>,
    /// Work on challenges.
    pub attempts: Vec<SavedAttempt>,
    /// The branches of the run, if it differs from the lesson's script; see [`crate::Player::restore`].
    pub branches: Vec<SavedBranch>,
    /// The index of the current branch.
    pub branch: usize,
    /// The position on that branch.
    pub position: usize,
    /// The lesson cells that the learner has ever run to the end. Rewinding does not reset this progress.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub reached: Vec<String>,
}

/// A cell with the learner's text.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedCell {
    /// Its id.
    pub id: String,
    /// The learner's text, ending in a line break unless it is empty.
    pub text: String,
    /// Its last output, only for readers of the file.
    pub printed: String,
    /// For an added cell: the id of the lesson block that it follows, or empty at the start of the lesson.
    pub added_after: Option<String>,
    /// Whether its last run was stopped before its end.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub stopped: bool,
}

/// An answer to a prediction.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAnswer {
    /// The id of the prediction.
    pub id: String,
    /// A choice's id, a number, or the name of a stage element; see [`crate::Predict::grade`].
    pub answer: String,
}

/// Work on a challenge.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedAttempt {
    /// The id of the challenge.
    pub id: String,
    /// The current commands or program, ending in a line break unless empty.
    pub text: String,
    /// How many hints were shown.
    pub hints: usize,
    /// The number of submissions.
    pub tries: usize,
    /// Whether it was ever solved.
    pub solved: bool,
    /// The latest answer that solved it, which a grader replays: `text` may have been edited since. It ends in a line break.
    /// Empty if there is none, and in work from earlier releases. For a guide's exercise, it is the run since the setup.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub accepted: String,
    /// The outcome of the last submission. Stored in the browser but not in files, since the text can be submitted
    /// again.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub last: Option<SavedSubmission>,
}

impl SavedAttempt {
    /// In an exercise's accepted answer, the comment line before each command that the playground's clock ran.
    pub const CLOCK_MARK: &str = "# clock\n";
}

/// The outcome of one submission.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedSubmission {
    /// How many commands were used.
    pub commands: usize,
    /// The output of each, or why it was refused.
    pub printed: Vec<Result<Sentence, Refusal>>,
    /// The verdict, with findings in the order of the challenge's conditions.
    pub verdict: Option<Verdict>,
}

/// How saved work relates to a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Compatibility {
    /// It belongs to the current version of this lesson.
    Same,
    /// It belongs to an earlier or later version of this lesson.
    Updated,
    /// It belongs to another lesson.
    Other,
}

impl SavedWork {
    /// The end of a command whose file did not fit in the browser's storage; see [`World::with_unsaved_file`].
    pub const NOT_SAVED: &str = " --not-saved";

    /// The names of the imported tables and scripts whose data this work lacks.
    #[must_use]
    pub fn unsaved_files(&self) -> Vec<&str> {
        let steps = self.branches.iter().flat_map(|branch| &branch.steps);
        let mut names = Vec::new();
        for line in steps.flat_map(|step| step.script.lines()) {
            // Earlier releases saved a bare `import <table>`.
            let bare = || {
                Some(line).filter(|it| it.starts_with("import ") && it.split(' ').nth(2).is_none())
            };
            let command = line.strip_suffix(Self::NOT_SAVED).or_else(bare);
            if let Some(name) = command.and_then(|it| it.split(' ').nth(1))
                && !names.contains(&name)
            {
                names.push(name);
            }
        }
        names
    }

    /// How this work relates to `lesson`.
    #[must_use]
    pub fn fit(&self, lesson: &Lesson) -> Compatibility {
        match (self.lesson == lesson.id, self.version == lesson.version) {
            (false, _) => Compatibility::Other,
            (true, true) => Compatibility::Same,
            (true, false) => Compatibility::Updated,
        }
    }

    /// The initial world of the saved run, given the lesson's seed.
    #[must_use]
    pub fn start<W: World>(&self, seed: u64) -> W {
        world_type::<W>().saved_start(self, seed).into_typed()
    }

    /// Whether it holds any text, answer, attempt or run.
    #[must_use]
    pub fn has_work(&self) -> bool {
        let blocks = self.cells.len() + self.answers.len() + self.attempts.len();
        blocks > 0 || !self.branches.is_empty()
    }

    /// Whether both hold the same work, ignoring the position, the progress and the last outputs.
    #[must_use]
    pub fn is_same_work(&self, other: &Self) -> bool {
        let work = |saved_work: &Self| {
            let mut work = saved_work.clone();
            (work.branch, work.position) = (0, 0);
            work.reached.clear();
            work.cells.iter_mut().for_each(|cell| cell.printed.clear());
            work
        };
        work(self) == work(other)
    }
}

impl dyn WorldType {
    /// See [`SavedWork::start`].
    pub fn saved_start(&self, saved_work: &SavedWork, seed: u64) -> AnyWorld {
        let steps = saved_work
            .branches
            .iter()
            .take(1)
            .flat_map(|main| &main.steps);
        let mut first = steps.filter_map(|step| {
            let at = self.commands(&step.script).into_iter().next()?;
            Some(&step.script[at])
        });
        self.stored(seed, first.next().unwrap_or_default())
    }
}
