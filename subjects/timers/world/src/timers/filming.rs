//! The frames inside a command. They are computed on copies, so filming cannot change a run.

use lesson::{Film, World};

use super::{Command, Event, FIRINGS_SHOWN, Snapshot, TimerWorld};

/// The kinds of the frames of a sift in a small binary heap, by the number of swaps so far. Each has the final world.
pub const SIFT_BEATS: [&str; 3] = ["placed", "swapped", "swapped-twice"];
/// The kinds of the frames of `resolution`: a timer that starts on a tick, halfway to the next, and just before it.
pub const START_BEATS: [&str; 3] = ["on-tick", "mid-tick", "before-tick"];

/// The most timers for which single sifts and ticks are filmed: four levels of the binary heap.
const TIMERS_MAX: usize = 15;
/// The longest `advance` that is filmed tick by tick.
const TICKS_MAX: u64 = 64;
/// The number of equal parts of any other `advance`.
const PARTS: u64 = 6;

impl TimerWorld {
    /// Offers the states that `command` will pass through.
    pub(super) fn offer_frames(&self, command: &Command, film: &mut Film<Self>) {
        let is_small = self.binary.pending() <= TIMERS_MAX;
        match *command {
            Command::Add { .. } | Command::Next if is_small => _ = self.offer_sift(command, film),
            Command::Advance(ticks) if is_small && ticks <= TICKS_MAX => {
                self.offer_ticks(1..ticks, film)
            }
            Command::Advance(ticks) if ticks >= PARTS => {
                self.offer_ticks((1..PARTS).map(|part| ticks * part / PARTS), film)
            }
            Command::Coarse { .. } => START_BEATS
                .into_iter()
                .for_each(|kind| film.offer(kind, 1, || self.clone())),
            _ => {}
        }
    }

    /// Offers a frame before each swap.
    fn offer_sift(&self, command: &Command, film: &mut Film<Self>) -> Option<()> {
        let mut after = self.clone();
        let events = after.apply(command).ok()?;
        let (old, new) = (self.binary.queue().array(), after.binary.queue().array());
        let (start, id) = match events[..] {
            [Event::Armed { id, .. }] if new.len() <= TIMERS_MAX => (old.len(), id),
            [Event::Fired { .. }, Event::Time { .. }] if new.len() < old.len() => {
                (0, old.last()?.id)
            }
            _ => return None,
        };
        let end = new.iter().position(|timer| timer.id == id)?;
        let swaps = (start + 1).ilog2().abs_diff((end + 1).ilog2());
        for kind in SIFT_BEATS.into_iter().take(swaps as usize) {
            film.offer(kind, events.len(), || after.clone());
        }
        Some(())
    }

    /// Offers the world after each of these numbers of ticks, if a structure has done any work since the last.
    fn offer_ticks(&self, ticks: impl Iterator<Item = u64>, film: &mut Film<Self>) {
        let mut world = self.clone();
        world.before = Snapshot::of(self);
        for ticks in ticks {
            let (counts, fired) = (world.counts(), world.fired);
            if world.advance(self.now() + ticks).is_ok() && world.counts() != counts {
                let kind = if world.fired > fired {
                    "fired"
                } else {
                    "visited"
                };
                let events = FIRINGS_SHOWN.min((world.fired - self.fired) as usize);
                film.offer(kind, events, || world.clone());
            }
        }
    }
}
