//! The frames inside a `run`: the moments at which a guard acts, and a few samples while the service is in trouble.

use lesson::Film;

use ::load::MS;
use ::load::breaker::State;

use super::{OverloadWorld, RunStats};

/// A queue of this length is worth a frame.
const LONG_QUEUE: usize = 10;
/// The time between two frames of a burst's retries.
const WAVE_MS: u64 = 500;

/// The film of a `run` that is being recorded.
pub(super) struct Camera<'a> {
    pub film: &'a mut Film<OverloadWorld>,
    /// When the run began.
    pub from_ms: u64,
    /// The number of the command's events.
    pub events: usize,
}

/// For each side, how often its breaker has changed state, and how many servers it has ejected.
pub(super) type GuardCounts = [(usize, usize); 2];

impl OverloadWorld {
    /// When the `run` in progress will end; the current time between two commands.
    #[must_use]
    pub fn horizon_ms(&self) -> u64 {
        self.horizon_ms.max(self.now_ms)
    }

    pub(super) fn guard_counts(&self) -> GuardCounts {
        [0, 1].map(|side| (self.sides[side].breaker().len(), self.ejected(side).len()))
    }

    /// Offers a frame if the last millisecond deserves one. `before` holds the counts at its start.
    pub(super) fn offer(&self, camera: &mut Camera, before: GuardCounts) {
        let kind = (self.guard_change(before)).or_else(|| self.sample(camera.from_ms));
        if let Some(kind) = kind.filter(|_| self.played_ms < self.now_ms) {
            camera.film.offer(kind, camera.events, || self.stopped());
        }
    }

    fn guard_change(&self, before: GuardCounts) -> Option<&'static str> {
        let now = self.guard_counts();
        let side = (0..2).find(|&side| now[side] != before[side])?;
        Some(match self.sides[side].breaker().last() {
            _ if now[side].1 > before[side].1 => "ejected",
            _ if now[side].1 < before[side].1 => "returned",
            Some((_, State::Open)) => "opened",
            Some((_, State::HalfOpen)) => "half-opened",
            _ => "closed",
        })
    }

    fn sample(&self, from_ms: u64) -> Option<&'static str> {
        let (elapsed, length) = (self.played_ms - from_ms, self.now_ms - from_ms);
        let retries = self.settings.iter().any(|it| it.client.retries > 0);
        if self.percent == 0 && retries {
            return self.burst_sample(elapsed);
        }
        let kind = match elapsed {
            500 => "early",
            2_000 => "middle",
            _ if length > 10_000 && elapsed == length / 2_000 * 1_000 => "late",
            _ => return None,
        };
        self.is_troubled().then_some(kind)
    }

    /// Without steady traffic, only the times at which retries arrive are shown.
    fn burst_sample(&self, elapsed: u64) -> Option<&'static str> {
        let (kind, since_ms) = match (self.settings[0].layers, elapsed) {
            (2.., 10) => ("early", 10),
            (2.., 20) => ("middle", 10),
            (2.., 40) => ("late", 20),
            (2.., _) => return None,
            (_, 500) => ("early", WAVE_MS),
            (_, 1_000) => ("middle", WAVE_MS),
            (_, 3_000) => ("late", WAVE_MS),
            (_, 2_000..) if elapsed.is_multiple_of(1_000) => ("late", WAVE_MS),
            _ => return None,
        };
        let latest = (self.sides.iter()).filter_map(|side| side.latest_attempts().next());
        let latest = latest.map(|it| it.at).max()?;
        (latest + since_ms * MS > self.played_ms * MS).then_some(kind)
    }

    fn is_troubled(&self) -> bool {
        let is_active = |ms: (u64, u64)| (ms.0..ms.1).contains(&self.played_ms);
        self.incidents.iter().any(|it| is_active(it.ms))
            || (0..2).any(|side| {
                let breaker = self.sides[side].breaker().last();
                breaker.is_some_and(|it| it.1 != State::Closed)
                    || self.queues(side).iter().any(|length| *length >= LONG_QUEUE)
            })
    }

    /// A copy in which the run ends at the time that has been simulated.
    fn stopped(&self) -> OverloadWorld {
        let mut copy = self.clone();
        (copy.now_ms, copy.horizon_ms) = (self.played_ms, self.now_ms);
        for (side, simulation) in copy.sides.iter_mut().enumerate() {
            copy.series[side].record(simulation, self.played_ms);
            let since = simulation.tally().since(&self.counted[side]);
            copy.last[side] = RunStats::new(&since, &self.settings[side], simulation);
        }
        copy
    }
}
