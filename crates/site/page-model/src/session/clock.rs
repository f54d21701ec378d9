//! The clock of a running picture: simulated time follows real time, and goes into the log like any other command.
//!
//! | The world has | The clock logs | It starts |
//! | --- | --- | --- |
//! | a `Pace` | a command per beat, and merges the quiet ones in arrears, so that the picture always shows one beat | on arrival, or with Play |
//! | `World::idle` | that command five times a second, and extends it while it is quiet | also with any command |
//!
//! It stops when you rewind or step by hand, and after five minutes without input.

use lesson::{DynCommand, DynEntry, Pace};

use super::deferred::playground;
use super::{PageState, Session, Source};

/// The name of the steps that the clock adds. A terminal shows what happens in them, but not their command.
pub const IDLE: &str = "idle-time";

/// The maximum length of one merged idle command. Every tick simulates the whole command again.
const MAX_IDLE_MS: u64 = 5_000;
/// Without any input for this long, the clock stops, so that a forgotten tab does not fill the log.
const UNATTENDED_MS: u64 = 300_000;

/// This many beats merge into one command. A link writes repeats of that only once.
const MERGED_BEATS: u64 = 16;

/// The extra ticks for which a brief phase stays on the stage.
const LINGER_TICKS: u8 = 3;

/// Whether simulated time passes by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Clock {
    /// The page has no running picture, or has not started it.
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

    /// The clock after this many real milliseconds without input.
    pub(crate) fn after(self, ms: u64) -> Clock {
        match self {
            Clock::Running(unattended) if unattended + ms >= UNATTENDED_MS => Clock::Held,
            Clock::Running(unattended) => Clock::Running(unattended + ms),
            stopped => stopped,
        }
    }
}

impl PageState {
    /// Stops a playground's clock until the next command. A lesson's time is not in this run.
    pub(super) fn hold_clock(&mut self) {
        if self.playback.clock.is_running() && self.lesson.laboratory {
            self.playback.clock = Clock::Held;
        }
    }
}

impl Session {
    /// Whether the clock added the command that leads to a position.
    pub fn is_idle(&self, position: usize) -> bool {
        self.source(position) == Source::Clock
    }

    /// Starts the clock after a learner's command, unless it is paused or the command is for manual stepping.
    pub(super) fn release_clock(&mut self, command: &dyn DynCommand) {
        if let Clock::Held | Clock::Running(_) = self.page_state.playback.clock {
            self.page_state.playback.clock = match self.world_type().pauses_clock(command) {
                true => Clock::Held,
                false => Clock::Running(0),
            };
        }
    }

    /// Lets this many simulated milliseconds pass in a world that has `World::idle`.
    pub fn elapse(&mut self, ms: u64) {
        (playground().elapse)(self, ms);
        self.refresh_prefix();
    }

    /// Time passes in slow motion where the world has a phase that would be over between two ticks.
    pub(super) fn log_elapsed(&mut self, ms: u64) {
        if !self.page_state.playback.clock.is_running() || self.background_run.is_some() {
            return;
        }
        self.page_state.playback.clock = self.page_state.playback.clock.after(ms);
        if self.page_state.playback.lingering > 0 {
            self.page_state.playback.lingering -= 1;
            return;
        }
        let frame = self.player.world().frame_ms(ms).unwrap_or(ms);
        self.page_state.playback.lingering = if frame < ms { LINGER_TICKS } else { 0 };
        self.log_idle(frame);
    }

    /// Logs some beats, and returns whether the world has accepted them. They are no work, so
    /// watching alone saves nothing.
    pub(crate) fn pass(&mut self, pace: Pace, beats: u64) -> bool {
        self.merge_time(pace, MERGED_BEATS);
        self.player.keep_nearby();
        self.log_beats(pace, beats);
        if let Some(drawing) = &mut self.page_state.drawing {
            drawing.follow(&self.player);
        }
        self.refresh_prefix();
        !self.player.last().is_some_and(|it| it.is_refused())
    }

    /// Replaces the latest quiet beats by one command, if there are at least `least`.
    pub(crate) fn merge_time(&mut self, pace: Pace, least: u64) {
        // The terminal shows a rejected line at its position.
        let rejected = self.page_state.terminal.rejected.last();
        let first = rejected.map_or(0, |line| line.position);
        let (end, mut beats) = (self.player.position(), 0);
        let mut start = end;
        while start > first && beats < MERGED_BEATS && self.is_idle(start) {
            let entry = self.player.branch().entry(start);
            let entry = entry.filter(|it| is_quiet(*it) && !it.is_refused());
            match entry.and_then(|it| pace.beats(&it.command().to_string())) {
                Some(more) if more < MERGED_BEATS => (start, beats) = (start - 1, beats + more),
                _ => break,
            }
        }
        if beats >= least && end - start > 1 && self.player.retract_to(start) {
            self.log_beats(pace, beats);
        }
    }

    fn log_beats(&mut self, pace: Pace, beats: u64) {
        let command = self.world_type().parse(&pace.command(beats));
        let command = command.expect("a stage's tests run its beats");
        self.player.run(IDLE, vec![command]);
    }

    /// Logs a wait, merging it into the previous idle command if nothing happened during that one.
    pub(super) fn log_idle(&mut self, ms: u64) {
        let before = self.extendable_idle_ms().filter(|_| self.player.retract());
        if let Some(command) = self.world_type().idle(before.unwrap_or(0) + ms) {
            self.player.run(IDLE, vec![command]);
            self.page_state.work.revision += u64::from(!self.player.last().is_none_or(is_quiet));
        }
    }

    /// The length of the last idle command, if it can still be extended.
    fn extendable_idle_ms(&self) -> Option<u64> {
        let entry = self
            .player
            .last()
            .filter(|_| self.is_idle(self.player.position()))?;
        let ms = self.world_type().idle_ms(entry.command())?;
        (ms < MAX_IDLE_MS && is_quiet(entry)).then_some(ms)
    }
}

/// Whether its events only report that time has passed.
fn is_quiet(entry: &dyn DynEntry) -> bool {
    (0..entry.event_count()).all(|event| entry.is_quiet(event))
}
