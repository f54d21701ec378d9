//! A player written down and made again: branches as text, nothing of the world.

use std::fmt;
use std::rc::Rc;

use serde::{Deserialize, Serialize};

use super::rehearsal::Scene;
use super::{Branch, Entry, Fork, Player, Rehearsal};
use crate::script::{ScriptError, parse_each};
use crate::{ParseError, World};

/// A branch as text. A fork holds only what it has of its own.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedBranch {
    /// Its name.
    pub name: String,
    /// Where it left another branch, which stands before it; `None` for the first.
    pub from: Option<Fork>,
    /// Its steps.
    pub steps: Vec<SavedStep>,
}

/// A step as text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SavedStep {
    /// The cell's id, or empty.
    pub name: String,
    /// Whether it began before the fork.
    pub continues: bool,
    /// Its commands, one after the other.
    pub script: String,
}

/// Why a player can't be made again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RestoreError {
    /// There is no branch, or the first left another.
    NoMain,
    /// The branch of that index left one that doesn't stand before it, or a place that one doesn't have.
    NoPlace {
        /// The index of the branch.
        branch: usize,
    },
    /// A step of the branch of that index isn't commands.
    Script {
        /// The index of the branch.
        branch: usize,
        /// The name of the step.
        step: String,
        /// The error in its script.
        error: ScriptError,
    },
}

/// A command of a saved run that its world does not understand any more.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeftOut {
    /// The index of the branch on which it was done.
    pub branch: usize,
    /// How many commands of the run that is made stand before its place.
    pub position: usize,
    /// Its text.
    pub command: String,
    /// The parse error.
    pub error: ParseError,
}

/// A saved run that is made again without the commands that can't be read.
#[derive(Clone, Debug)]
pub struct Kept<W: World> {
    /// The replay.
    pub rehearsal: Rehearsal<W>,
    /// The parts that were left out.
    pub left_out: Vec<LeftOut>,
    /// For each branch the places, as they were, of what is missing.
    gone: Vec<Vec<usize>>,
}

impl<W: World> Kept<W> {
    /// Where a position of the saved run is now.
    #[must_use]
    pub fn position(&self, branch: usize, was: usize) -> usize {
        was - before(self.gone.get(branch).map_or(&[], Vec::as_slice), was)
    }
}

/// How many of these places lie before a position.
fn before(gone: &[usize], position: usize) -> usize {
    gone.partition_point(|place| *place < position)
}

impl<W: World> Player<W> {
    /// All branches as text.
    #[must_use]
    pub fn save(&self) -> Vec<SavedBranch> {
        let start = self.start();
        let branches = self.branches.iter();
        branches.map(|branch| save(branch, &start)).collect()
    }

    /// A player with these branches, standing at the start of the first. Nothing of it can be undone.
    ///
    /// The outcomes are computed anew: a world that has changed since may refuse what it did, and the reverse.
    ///
    /// # Errors
    /// The first branch or step that can't be: nothing is done then.
    pub fn restore(world: W, saved: &[SavedBranch]) -> Result<Self, RestoreError> {
        Ok(Rehearsal::of_saved(world, saved)?.finish())
    }
}

impl<W: World> Rehearsal<W> {
    /// The same as [`Player::restore`], to be played a little at a time: a run may have taken its learner minutes.
    ///
    /// # Errors
    /// Those of [`Player::restore`], before anything is played.
    pub fn of_saved(world: W, saved: &[SavedBranch]) -> Result<Self, RestoreError> {
        let script = |(i, branch): (usize, &SavedBranch)| {
            branch.steps.iter().find_map(|step| {
                let error = parse_each::<W>(&step.script).find_map(Result::err)?;
                Some(RestoreError::Script {
                    branch: i,
                    step: step.name.clone(),
                    error,
                })
            })
        };
        let kept = Self::of_kept(world, saved)?;
        match kept.left_out.is_empty() {
            true => Ok(kept.rehearsal),
            false => Err(saved
                .iter()
                .enumerate()
                .find_map(script)
                .expect("something in it can't be read")),
        }
    }

    /// The same for a run that an earlier release has kept: what can't be read any more is left out, and told.
    ///
    /// # Errors
    /// A branch that has no place.
    pub fn of_kept(world: W, saved: &[SavedBranch]) -> Result<Kept<W>, RestoreError> {
        let mut player = Player::starting_at(world);
        let mut scenes = Vec::new();
        // How many commands each branch held, with those that it shares.
        let mut lengths: Vec<usize> = Vec::new();
        let mut gone: Vec<Vec<usize>> = Vec::new();
        let mut left_out = Vec::new();
        match saved.first() {
            Some(main) if main.from.is_none() => drop(player.branches[0].rename(&main.name)),
            _ => return Err(RestoreError::NoMain),
        }
        for (i, branch) in saved.iter().enumerate() {
            let mut length = 0;
            let mut missing = Vec::new();
            if i > 0 {
                let exists = |from: &Fork| {
                    let left = lengths.get(from.branch);
                    left.is_some_and(|&length| from.position <= length)
                };
                let from = branch.from.filter(exists);
                let from = from.ok_or(RestoreError::NoPlace { branch: i })?;
                length = from.position;
                let shared = before(&gone[from.branch], length);
                missing.extend_from_slice(&gone[from.branch][..shared]);
                let position = from.position - shared;
                scenes.push(Scene::Branch(
                    Fork { position, ..from },
                    branch.name.clone(),
                ));
            }
            for step in &branch.steps {
                let begins = !step.continues || length == missing.len();
                let mut commands = Vec::new();
                for read in parse_each::<W>(&step.script) {
                    match read {
                        Ok(command) => commands.push(command),
                        Err(ScriptError { at, error, .. }) => {
                            left_out.push(LeftOut {
                                branch: i,
                                position: length - missing.len(),
                                command: step.script[at].to_owned(),
                                error,
                            });
                            missing.push(length);
                        }
                    }
                    length += 1;
                }
                scenes.push(Scene::Commands(begins.then(|| step.name.clone()), commands));
            }
            lengths.push(length);
            gone.push(missing);
        }
        Ok(Kept {
            rehearsal: Rehearsal::of(player, scenes),
            left_out,
            gone,
        })
    }
}

fn save<W: World>(branch: &Branch<W>, start: &W) -> SavedBranch {
    let own = branch.from().map_or(0, |fork| fork.position);
    let mut steps = Vec::new();
    for (i, step) in branch.steps().iter().enumerate() {
        let range = branch.step_range(i);
        let entries = &branch.log()[range.start.max(own).min(range.end)..range.end];
        if entries.is_empty() {
            continue;
        }
        let line = |(i, entry): (usize, &Rc<Entry<W>>)| {
            let line = entry.command.to_string();
            let is_first = branch.from().is_none() && range.start + i == 0;
            let line = if is_first { start.signed(line) } else { line };
            line + "\n"
        };
        let script = entries.iter().enumerate().map(line).collect();
        steps.push(SavedStep {
            name: step.name.clone(),
            continues: range.start < own,
            script,
        });
    }
    SavedBranch {
        name: branch.name().to_owned(),
        from: branch.from(),
        steps,
    }
}

impl fmt::Display for RestoreError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            RestoreError::NoMain => f.write_str("the first branch is missing"),
            RestoreError::NoPlace { branch } => {
                write!(f, "branch {branch} leaves a place that isn't there")
            }
            RestoreError::Script {
                branch,
                step,
                error,
            } => {
                write!(f, "branch {branch}, step `{step}`, {error}")
            }
        }
    }
}

impl std::error::Error for RestoreError {}
