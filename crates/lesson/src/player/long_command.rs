//! A command that takes long, done part by part.
//!
//! The parts are done on a copy of the world, which takes the world's place with the last of them: until then nothing has
//! happened, and whoever drops it has not asked for it.
//!
//! Then what it prints is worked out, part by part too, for who is about to look.

use super::Player;
use crate::{Refusal, World};

/// A command below this cost is not worth a copy of the world: it is done at once.
const LONG: u64 = 1_000;

/// A command under way: what it has made of the world so far.
#[derive(Clone, Debug)]
pub(super) struct LongCommand<W: World> {
    command: W::Command,
    world: W,
    events: Vec<W::Event>,
    /// Whether all that is left is to work out what it prints.
    is_done: bool,
}

/// The recipient of a long command's output.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Audience {
    /// It is shown as soon as it is done.
    Waits,
    /// Nobody looks yet.
    Later,
}

/// The outcome of a command.
type Outcome<W> = Result<Vec<<W as World>::Event>, Refusal>;

impl<W: World> LongCommand<W> {
    /// Begins a command in a world. One that is short is given back.
    pub(super) fn of(command: W::Command, world: &W) -> Result<Self, W::Command> {
        if W::cost(&command) < LONG {
            return Err(command);
        }
        Ok(Self {
            command,
            world: world.clone(),
            events: Vec::new(),
            is_done: false,
        })
    }

    /// Does the next part. What came of the command, when it is done; `before` is the world that it was begun in.
    pub(super) fn advance(&mut self, before: &W, audience: Audience) -> Option<Outcome<W>> {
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
        if audience == Audience::Waits && self.events.iter().any(W::work_out) {
            return None;
        }
        Some(Ok(std::mem::take(&mut self.events)))
    }
}

impl<W: World> Player<W> {
    /// Writes a long command down that is done, at the end of the branch.
    pub(super) fn take(&mut self, long: LongCommand<W>, outcome: Outcome<W>) {
        if outcome.is_ok() {
            self.now.world = long.world;
        }
        self.branches[self.current].record(&mut self.now, long.command, outcome);
    }
}
