//! The state of any world.

use std::any::Any;
use std::fmt;

use super::{
    AnyCommand, AnyEntry, DynCommand, DynEntry, WorldType, downcast, downcast_mut, erase_commands,
    typed_commands, unbox, world_type,
};
use crate::{Entry, Sentence, World};

/// An owned state of any world.
pub type AnyWorld = Box<dyn DynWorld>;

/// A [`World`]. A method without docs is that of `World`.
pub trait DynWorld: Any {
    fn world_type(&self) -> &'static dyn WorldType;
    fn boxed(&self) -> AnyWorld;
    /// Applies the command of an entry, and stores the outcome there.
    fn apply_to(&mut self, entry: &mut dyn DynEntry);
    /// Applies a part of the command of an entry, and stores the outcome so far there. Returns true while parts remain.
    fn apply_part(&mut self, entry: &mut dyn DynEntry, before: &dyn DynWorld) -> bool;
    /// Applies the command of an entry again.
    fn replay(&mut self, entry: &dyn DynEntry);
    /// See [`World::error_reply`].
    fn error_reply(&self, entry: &dyn DynEntry) -> Option<String>;
    fn narrow_to(&mut self, metrics: &[&str]);
    fn progress(&self) -> Option<Sentence>;
    fn is_overdue(&self) -> bool;
    fn tag_variant(&self, first: String) -> String;
    fn has_paused(&self, command: &dyn DynCommand) -> bool;
    fn frame_ms(&self, most: u64) -> Option<u64>;
    fn preparation(&self, scripted: &dyn DynWorld, step: Vec<AnyCommand>) -> Vec<AnyCommand>;
}

/// Boxes a world.
pub fn erase_world<W: World>(world: W) -> AnyWorld {
    Box::new(Erased(world))
}

/// Implementing the trait for `W` itself would make the methods that it shares with [`World`] ambiguous.
struct Erased<W>(W);

impl<W: World> DynWorld for Erased<W> {
    fn world_type(&self) -> &'static dyn WorldType {
        world_type::<W>()
    }

    fn boxed(&self) -> AnyWorld {
        erase_world(self.0.clone())
    }

    fn apply_to(&mut self, entry: &mut dyn DynEntry) {
        let entry: &mut Entry<W> = downcast_mut(entry);
        entry.outcome = self.0.apply(&entry.command);
    }

    fn apply_part(&mut self, entry: &mut dyn DynEntry, before: &dyn DynWorld) -> bool {
        let entry: &mut Entry<W> = downcast_mut(entry);
        let Ok(events) = &mut entry.outcome else {
            return false;
        };
        match self.0.apply_part(&entry.command, before.typed(), events) {
            Ok(has_more) => has_more,
            Err(refusal) => {
                entry.outcome = Err(refusal);
                false
            }
        }
    }

    fn replay(&mut self, entry: &dyn DynEntry) {
        let entry = entry.typed::<W>();
        let outcome = self.0.apply(&entry.command);
        debug_assert_eq!(
            outcome, entry.outcome,
            "a replay of `{}` gave something else",
            entry.command
        );
    }

    fn error_reply(&self, entry: &dyn DynEntry) -> Option<String> {
        let entry = entry.typed::<W>();
        self.0.error_reply(&entry.command, entry.events())
    }

    fn narrow_to(&mut self, metrics: &[&str]) {
        self.0.narrow_to(metrics);
    }

    fn progress(&self) -> Option<Sentence> {
        self.0.progress()
    }

    fn is_overdue(&self) -> bool {
        self.0.is_overdue()
    }

    fn tag_variant(&self, first: String) -> String {
        self.0.tag_variant(first)
    }

    fn has_paused(&self, command: &dyn DynCommand) -> bool {
        self.0.has_paused(command.typed::<W>())
    }

    fn frame_ms(&self, most: u64) -> Option<u64> {
        self.0.frame_ms(most)
    }

    fn preparation(&self, scripted: &dyn DynWorld, step: Vec<AnyCommand>) -> Vec<AnyCommand> {
        let step = typed_commands::<W>(step);
        erase_commands::<W>(self.0.preparation(scripted.typed(), &step))
    }
}

impl dyn DynWorld {
    /// The world, which must be a `W`.
    pub fn typed<W: World>(&self) -> &W {
        &downcast::<Erased<W>>(self).0
    }

    /// Unboxes the world, which must be a `W`.
    pub fn into_typed<W: World>(self: Box<Self>) -> W {
        unbox::<Erased<W>>(self).0
    }

    /// Applies a command, and returns it with its outcome.
    pub fn apply(&mut self, command: AnyCommand) -> AnyEntry {
        let mut entry = self.world_type().entry(command);
        self.apply_to(&mut *entry);
        entry
    }
}

impl Clone for AnyWorld {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

impl fmt::Debug for dyn DynWorld {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct(self.world_type().name())
            .finish_non_exhaustive()
    }
}
