//! Applies an expensive command incrementally.
//!
//! The parts run on a copy of the world, which replaces the original after the last part. Dropping the command before
//! then cancels it without any effect.
//!
//! If its output is about to be shown, that is then computed incrementally too.

use super::Player;
use crate::{Refusal, Sentence, World};

/// A command below this cost is applied at once, since copying the world would not pay off.
const MIN_LONG_COST: u64 = 1_000;

/// A partly applied command, with its copy of the world and its events so far.
#[derive(Clone, Debug)]
pub(crate) struct LongCommand<W: World> {
    command: W::Command,
    world: W,
    events: Vec<W::Event>,
    /// Whether the command is fully applied, and only its output remains to be computed.
    is_done: bool,
}

/// When a long command's output is computed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OutputMode {
    /// As part of the command, because it is shown immediately.
    Eager,
    /// On demand, because it is not shown yet.
    Lazy,
}

/// The outcome of a command.
type Outcome<W> = Result<Vec<<W as World>::Event>, Refusal>;

impl<W: World> LongCommand<W> {
    /// Starts a command on a copy of `world`. Returns a cheap command as `Err`.
    pub(crate) fn of(command: W::Command, world: &W) -> Result<Self, W::Command> {
        if W::cost(&command) < MIN_LONG_COST {
            return Err(command);
        }
        Ok(Self {
            command,
            world: world.clone(),
            events: Vec::new(),
            is_done: false,
        })
    }

    /// See [`World::progress`].
    pub(crate) fn progress(&self) -> Option<Sentence> {
        self.world.progress()
    }

    /// See [`World::is_overdue`].
    pub(crate) fn is_overdue(&self) -> bool {
        self.world.is_overdue()
    }

    /// The world after a command that is complete and was not refused.
    pub(crate) fn into_world(self) -> W {
        self.world
    }

    /// Runs the next part. Returns the outcome once the command is complete. `before` is the world in which it started.
    pub(crate) fn advance(&mut self, before: &W, audience: OutputMode) -> Option<Outcome<W>> {
        if !self.is_done {
            let more = self
                .world
                .apply_part(&self.command, before, &mut self.events);
            match more {
                Ok(true) => return None,
                Ok(false) => self.is_done = true,
                Err(refusal) => return Some(Err(refusal)),
            }
        }
        if audience == OutputMode::Eager && self.events.iter().any(W::work_out) {
            return None;
        }
        Some(Ok(std::mem::take(&mut self.events)))
    }
}

impl<W: World> Player<W> {
    /// Commits a completed long command and appends it to the branch.
    pub(super) fn commit(&mut self, long: LongCommand<W>, outcome: Outcome<W>) {
        if outcome.is_ok() {
            self.now.world = long.world;
        }
        self.branches[self.current].record(&mut self.now, long.command, outcome);
    }
}
