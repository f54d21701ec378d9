//! A figure names a picture: a block, the run that it starts from, what you have dragged or done there, and a frame.
//!
//! ```text
//!   the reader's place ──> choice ──> Figure ──> plan ──> a derived session ──> stage, image
//!                                       └──────> address ──> saved work, link, embed
//! ```
//!
//! The derived session is made through a shared reference to the learner's. So showing a figure cannot log, save, answer or
//! finish anything, and nothing that you do in it reaches another block.

use std::rc::Rc;

use lesson::{decode_text, encode_text, without_trailing_punctuation};

use super::{PageState, PointRun};
use crate::work::figures;
use crate::work::versions::{Reason, Version};

mod choice;
mod outcome;
mod plan;
pub use choice::ReadingPlace;
pub use plan::Drawing;
pub(crate) use plan::lines;

/// The name of a picture.
#[derive(Clone, Debug, PartialEq)]
pub struct Figure {
    /// The ID of a cell, a prediction, a challenge or an experiment.
    pub block: String,
    /// Which of its two pictures it is.
    pub moment: Moment,
    /// The learner's branch that it starts from; `None` for the lesson's run.
    pub branch: Option<usize>,
    /// In an experiment, the run that it shows. That is no part of the learner's work, and neither are its changes.
    pub run: Option<Rc<PointRun>>,
    /// What has been done to it.
    pub changes: Changes,
    /// How many of its commands have run; `None` for all.
    pub frame: Option<usize>,
}

/// A moment of a block.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Moment {
    /// A cell's first frame, what a prediction asks about, or a challenge's starting state.
    Before,
    /// A cell's result, a prediction's outcome, or the judged attempt at a challenge.
    After,
}

/// What the learner has dragged and done. In a challenge, they have done one thing: their [answer](Changes::answer).
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Changes {
    /// The value of each of the cell's sliders; empty for one that has not moved.
    pub values: Vec<String>,
    /// How many of the block's own commands precede the actions; `None` for all.
    pub kept: Option<usize>,
    /// The commands of each action, one per line.
    pub actions: Vec<String>,
    /// The commands that a challenge's judge runs after the answer, one per line.
    pub follow_up: String,
    /// The seed of the judge's run, if it is not the lesson's.
    pub seed: Option<u64>,
}

impl Changes {
    /// Whether the figure is as the lesson has it.
    pub fn is_empty(&self) -> bool {
        self.values.iter().all(String::is_empty) && self.actions.is_empty() && self.seed.is_none()
    }

    /// The answer in a challenge's figure. In a game, the clock's commands are the actions after it.
    pub fn answer(&self) -> Option<&str> {
        self.actions.first().map(String::as_str)
    }

    /// The actions, and then the judge's commands.
    pub(crate) fn scripts(&self) -> impl Iterator<Item = &String> {
        let follow_up = Some(&self.follow_up).filter(|it| !it.is_empty());
        self.actions.iter().chain(follow_up)
    }

    pub(crate) fn clear_actions(&mut self) {
        self.kept = None;
        self.actions.clear();
        self.follow_up.clear();
    }
}

impl Figure {
    /// A block's figure in the lesson's run, unchanged.
    pub fn of(block: &str, moment: Moment) -> Figure {
        Figure {
            block: block.to_owned(),
            moment,
            branch: None,
            run: None,
            changes: Changes::default(),
            frame: None,
        }
    }

    /// Whether both are the figure of one block at one moment, whatever was done to them.
    pub(crate) fn is_same(&self, other: &Figure) -> bool {
        (&self.block, self.moment) == (&other.block, other.moment)
    }

    /// Its stored form, which later releases must read too: `block.moment.values.kept.actions.branch.frame.version`.
    /// Lists are separated by `;`, and `None` is empty. The version ends it with a digit, as a link must end.
    /// A judge's seed is stored as a value, and its commands as the last action.
    /// An experiment's figure has the moment `run`, and its seed, starting cell and commands as values.
    pub fn address(&self) -> String {
        let list = |texts: &[String]| {
            let texts: Vec<String> = texts.iter().map(|text| encode_text(text)).collect();
            texts.join(";")
        };
        let number = |number: Option<usize>| number.map(|it| it.to_string()).unwrap_or_default();
        let moment = match self.moment {
            _ if self.run.is_some() => "run",
            Moment::Before => "before",
            Moment::After => "after",
        };
        let seed = self.changes.seed.map(|it| it.to_string());
        let values = match &self.run {
            Some(run) => vec![run.seed.to_string(), run.from.clone(), run.commands.clone()],
            None => Vec::from_iter(self.changes.values.iter().cloned().chain(seed)),
        };
        [
            encode_text(&self.block),
            moment.to_owned(),
            list(&values),
            number(self.changes.kept),
            list(&Vec::from_iter(self.changes.scripts().cloned())),
            number(self.branch),
            number(self.frame),
            VERSION.to_owned(),
        ]
        .join(".")
    }

    /// Reads an address. It cannot tell a challenge's, which is the job of `Model::figure_at`.
    pub fn parse(address: &str) -> Option<Figure> {
        let fields: Vec<&str> = without_trailing_punctuation(address).split('.').collect();
        let [block, moment, values, kept, actions, branch, frame, VERSION] = fields[..] else {
            return None;
        };
        let list = |field: &str| match field {
            "" => Some(Vec::new()),
            field => field.split(';').map(decode_text).collect(),
        };
        let number = |field: &str| match field {
            "" => Some(None),
            field => field.parse::<u32>().ok().map(|it| Some(it as usize)),
        };
        let mut values = list(values)?;
        let mut run = None;
        if moment == "run" {
            let [seed, from, commands] = std::mem::take(&mut values).try_into().ok()?;
            let seed = seed.parse().ok()?;
            run = Some(Rc::new(PointRun {
                seed,
                from,
                commands,
            }));
        }
        Some(Figure {
            run,
            block: decode_text(block)?,
            moment: match moment {
                "before" => Moment::Before,
                "after" | "run" => Moment::After,
                _ => return None,
            },
            branch: number(branch)?,
            changes: Changes {
                values,
                kept: number(kept)?,
                actions: list(actions)?,
                ..Changes::default()
            },
            frame: number(frame)?,
        })
    }
}

const VERSION: &str = "1";

impl PageState {
    /// Whether the learner has changed a block's text or its figure.
    #[must_use]
    pub fn has_changed(&self, block: &str) -> bool {
        self.own_text(block).is_some()
            || self.work.changed_figures.iter().any(|it| it.block == block)
    }

    /// What the learner has left in a figure.
    pub(crate) fn changes_of(&self, figure: &Figure) -> Changes {
        let left = self
            .work
            .changed_figures
            .iter()
            .find(|it| it.is_same(figure));
        left.map(|it| it.changes.clone()).unwrap_or_default()
    }

    /// A figure of the lesson's run with those changes, as the work has it.
    #[must_use]
    pub fn as_left(&self, figure: &Figure) -> Figure {
        Figure {
            changes: self.changes_of(figure),
            ..Figure::of(&figure.block, figure.moment)
        }
    }

    /// Keeps what they have left in a figure as an earlier version.
    pub(crate) fn keep_changes(&mut self, figure: &Figure, reason: Reason) {
        if let Some(left) = self
            .work
            .changed_figures
            .iter()
            .find(|it| it.is_same(figure))
        {
            let address = left.address();
            let version = Version {
                visit: self.work.history.visit,
                ..Version::new(&figures::key(&address), &address, reason)
            };
            self.work.history.versions_mut().add(version);
        }
    }

    /// Makes a figure's changes part of the work.
    pub(crate) fn remember(&mut self, figure: &Figure) {
        if self.changes_of(figure) == figure.changes || figure.run.is_some() {
            return;
        }
        self.work.revision += 1;
        self.work.changed_figures.retain(|it| !it.is_same(figure));
        if !figure.changes.is_empty() {
            self.work.changed_figures.push(Figure {
                changes: figure.changes.clone(),
                ..Figure::of(&figure.block, figure.moment)
            });
        }
    }
}
