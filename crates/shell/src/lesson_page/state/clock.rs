//! The clock of a playground: simulated time follows real time, and goes into the log like any other command.
//!
//! It logs a `World::idle` command five times a second, and merges quiet ones. It starts with your first command. It stops
//! when you rewind or step by hand, and after five minutes without input.

use lesson::internal::{DynCommand, DynEntry};

use super::{NotebookState, StateMut, StateRef};

/// The name of the steps that the clock adds. A terminal shows what happens in them, but not their command.
pub const IDLE: &str = "idle-time";

/// The maximum length of one merged idle command. Every tick simulates the whole command again.
const MAX_IDLE_MS: u64 = 5_000;
/// Without any input for this long, the clock stops, so that a forgotten tab does not fill the log.
const UNATTENDED_MS: u64 = 300_000;

/// The extra ticks for which a brief phase stays on the stage.
const LINGER_TICKS: u8 = 3;

/// Whether simulated time passes by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// The page has no clock: it is a lesson, or its world has no [`World::idle`](lesson::World::idle).
    Absent,
    /// Stopped until the learner's next command.
    Held,
    /// Running, with the milliseconds since the learner's last command.
    Running(u64),
    /// Stopped until the learner starts it.
    Paused,
}

impl Clock {
    /// Whether it is running.
    #[must_use]
    pub fn is_running(self) -> bool {
        matches!(self, Clock::Running(_))
    }
}

impl NotebookState {
    /// Stops the clock until the next command.
    pub(super) fn hold_clock(&mut self) {
        if self.clock.is_running() {
            self.clock = Clock::Held;
        }
    }

    pub(super) fn toggle_clock(&mut self) {
        self.clock = match self.clock {
            Clock::Absent => Clock::Absent,
            Clock::Running(_) => Clock::Paused,
            Clock::Held | Clock::Paused => Clock::Running(0),
        };
    }
}

impl StateRef<'_> {
    pub(crate) fn is_idle(&self, position: usize) -> bool {
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(position)];
        begun.last().is_some_and(|step| step.name == IDLE)
    }
}

impl StateMut<'_> {
    /// Starts the clock after a learner's command, unless it is paused or the command is for manual stepping.
    pub(super) fn release_clock(&mut self, command: &dyn DynCommand) {
        if let Clock::Held | Clock::Running(_) = self.notebook_state.clock {
            self.notebook_state.clock = match self.world_type().pauses_clock(command) {
                true => Clock::Held,
                false => Clock::Running(0),
            };
        }
    }

    /// Lets time pass, in slow motion where the world has a phase that would be over between two ticks.
    pub(super) fn elapse(&mut self, ms: u64) {
        let Clock::Running(unattended) = self.notebook_state.clock else {
            return;
        };
        if self.background_run.is_some() {
            return;
        }
        self.notebook_state.clock = match unattended + ms {
            UNATTENDED_MS.. => Clock::Held,
            unattended => Clock::Running(unattended),
        };
        if self.notebook_state.lingering > 0 {
            self.notebook_state.lingering -= 1;
            return;
        }
        let frame = self.player.world().frame_ms(ms).unwrap_or(ms);
        self.notebook_state.lingering = if frame < ms { LINGER_TICKS } else { 0 };
        self.log_idle(frame);
    }

    /// Logs a wait, merging it into the previous idle command if nothing happened during that one.
    pub(super) fn log_idle(&mut self, ms: u64) {
        let before = self.extendable_idle_ms().filter(|_| self.player.retract());
        if let Some(command) = self.world_type().idle(before.unwrap_or(0) + ms) {
            self.player.run(IDLE, vec![command]);
            self.notebook_state.work += u64::from(!self.player.last().is_none_or(is_quiet));
        }
    }

    /// The length of the last idle command, if it can still be extended.
    fn extendable_idle_ms(&self) -> Option<u64> {
        let entry = self
            .player
            .last()
            .filter(|_| self.read().is_idle(self.player.position()))?;
        let ms = self.world_type().idle_ms(entry.command())?;
        (ms < MAX_IDLE_MS && is_quiet(entry)).then_some(ms)
    }
}

/// Whether its events only report that time has passed.
fn is_quiet(entry: &dyn DynEntry) -> bool {
    (0..entry.event_count()).all(|event| entry.is_quiet(event))
}
