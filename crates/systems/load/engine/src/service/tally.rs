//! The metrics of a simulation.

use std::array::from_fn;

use super::histogram::Histogram;
use super::{ProxyCounts, RequestResult};

/// The counts and latencies of all requests so far.
#[derive(Clone, Debug, Default)]
pub struct Tally {
    /// Requests that arrived.
    pub requests: u64,
    /// Attempts that reached a server, or were rejected there.
    pub calls: u64,
    /// Requests whose client got a response in time.
    pub answered: u64,
    /// Requests whose client got no response in time.
    pub failed: u64,
    /// Attempts that a server rejected immediately.
    pub refused: u64,
    /// Attempts that a limit rejected.
    pub limited: u64,
    /// Requests that an open breaker rejected.
    pub spared: u64,
    /// The outcomes of ordinary requests, and of [special](super::Special) ones.
    pub kinds: [ClassCounts; 2],
    /// Attempts after the first.
    pub retries: u64,
    /// The retries of each layer, starting with the one next to the servers.
    pub retries_by_layer: [u64; 5],
    /// The calls that were retries.
    pub retry_calls: u64,
    /// Requests that got a degraded response in time.
    pub degraded: u64,
    /// Ordinary and special requests that will never finish: a server dropped them, and their client has no timeout.
    pub hung: [u64; 2],
    /// The calls routed to each server. Counted only [by time](super::Simulation::by_time), and only up to the last server used.
    pub traffic: Vec<Traffic>,
    /// What nginx did, if it is in front of the servers.
    pub proxy: ProxyCounts,
    /// The total queueing time of successful attempts, in nanoseconds.
    pub waited: u64,
    /// The total latency of successful requests, in nanoseconds.
    pub responded: u64,
    /// A histogram of latencies in microseconds, accurate to 0.1%.
    times: Histogram,
    /// The special ones among `requests`.
    special_requests: u64,
    /// The length of a time slice in nanoseconds. 0 disables `moments`.
    pub(super) slice: u64,
    moments: Vec<SliceCounts>,
}

/// The outcomes of requests of one kind.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ClassCounts {
    /// Requests that succeeded in time.
    pub answered: u64,
    /// Requests that failed or timed out.
    pub failed: u64,
}

/// The calls that one server received.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Traffic {
    /// All calls routed to the server.
    pub routed: u64,
    /// Those that succeeded.
    pub served: u64,
}

impl Traffic {
    /// The difference between two counts of the same servers.
    #[must_use]
    pub fn since(now: &[Traffic], before: &[Traffic]) -> Vec<Traffic> {
        let difference = |(server, now): (usize, &Traffic)| {
            let before = before.get(server).copied().unwrap_or_default();
            Traffic {
                routed: now.routed - before.routed,
                served: now.served - before.served,
            }
        };
        now.iter().enumerate().map(difference).collect()
    }
}

/// The counts of a slice of time.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SliceCounts {
    /// Requests that arrived.
    pub came: u32,
    /// Attempts that reached the servers.
    pub calls: u32,
    /// Attempts that a limit rejected.
    pub limited: u32,
    /// Requests that succeeded in time.
    pub answered: u32,
}

impl Tally {
    /// A latency percentile of the successful requests, in nanoseconds. Accurate to 0.1%, and to a microsecond.
    #[must_use]
    pub fn percentile(&self, percent: f64) -> u64 {
        self.times.percentile(percent, self.answered) * 1000
    }

    /// The difference from an earlier tally of the same service. The time slices are all kept.
    #[must_use]
    pub fn since(&self, before: &Tally) -> Tally {
        let kind = |at: usize| ClassCounts {
            answered: self.kinds[at].answered - before.kinds[at].answered,
            failed: self.kinds[at].failed - before.kinds[at].failed,
        };
        Tally {
            requests: self.requests - before.requests,
            calls: self.calls - before.calls,
            answered: self.answered - before.answered,
            failed: self.failed - before.failed,
            refused: self.refused - before.refused,
            limited: self.limited - before.limited,
            spared: self.spared - before.spared,
            kinds: [kind(0), kind(1)],
            retries: self.retries - before.retries,
            retries_by_layer: from_fn(|at| self.retries_by_layer[at] - before.retries_by_layer[at]),
            retry_calls: self.retry_calls - before.retry_calls,
            degraded: self.degraded - before.degraded,
            hung: from_fn(|at| self.hung[at] - before.hung[at]),
            traffic: Traffic::since(&self.traffic, &before.traffic),
            proxy: self.proxy.since(&before.proxy),
            waited: self.waited - before.waited,
            responded: self.responded - before.responded,
            times: self.times.since(&before.times),
            special_requests: self.special_requests - before.special_requests,
            slice: self.slice,
            moments: self.moments.clone(),
        }
    }

    /// The counts of each time slice. Empty unless they were enabled.
    #[must_use]
    pub fn moments(&self) -> &[SliceCounts] {
        &self.moments
    }

    /// The mean latency of successful requests, in nanoseconds.
    #[must_use]
    pub fn mean_response(&self) -> f64 {
        self.responded as f64 / self.answered.max(1) as f64
    }

    /// The mean queueing time of successful requests, in nanoseconds.
    #[must_use]
    pub fn mean_wait(&self) -> f64 {
        self.waited as f64 / self.answered.max(1) as f64
    }

    fn moment(&mut self, at: u64) -> Option<&mut SliceCounts> {
        let slice = usize::try_from(at.checked_div(self.slice)?).ok()?;
        if slice >= self.moments.len() {
            self.moments.resize(slice + 1, SliceCounts::default());
        }
        self.moments.get_mut(slice)
    }

    /// The ordinary (0) or special (1) requests that have neither ended nor hung.
    pub fn unfinished(&self, class: usize) -> u64 {
        let arrived = [self.requests - self.special_requests, self.special_requests][class];
        let ended = self.kinds[class].answered + self.kinds[class].failed;
        arrived.saturating_sub(ended + self.hung[class])
    }

    #[inline]
    pub(super) fn came(&mut self, at: u64, is_special: bool) {
        self.requests += 1;
        self.special_requests += u64::from(is_special);
        if let Some(moment) = self.moment(at) {
            moment.came += 1;
        }
    }

    #[inline]
    pub(super) fn called(&mut self, at: u64) {
        self.calls += 1;
        if let Some(moment) = self.moment(at) {
            moment.calls += 1;
        }
    }

    #[inline]
    pub(super) fn routed(&mut self, server: usize) {
        if self.slice == 0 {
            return;
        }
        if server >= self.traffic.len() {
            self.traffic.resize(server + 1, Traffic::default());
        }
        self.traffic[server].routed += 1;
    }

    pub(super) fn limited(&mut self, at: u64) {
        self.limited += 1;
        if let Some(moment) = self.moment(at) {
            moment.limited += 1;
        }
    }

    #[inline]
    pub(super) fn ended(&mut self, ended: &RequestResult, is_special: bool) {
        let kind = &mut self.kinds[usize::from(is_special)];
        if ended.server.is_none() {
            self.failed += 1;
            kind.failed += 1;
            return;
        }
        self.answered += 1;
        kind.answered += 1;
        if let Some(traffic) = ended.server.and_then(|at| self.traffic.get_mut(at)) {
            traffic.served += 1;
        }
        self.record_latency(ended.at - ended.came);
        if let Some(moment) = self.moment(ended.at) {
            moment.answered += 1;
        }
    }

    #[inline(always)]
    fn record_latency(&mut self, latency: u64) {
        self.responded += latency;
        self.times.record(latency / 1000);
    }

    /// Counts requests to a [simple](super::Simulation::is_simple) service. Each is one call, and those without a
    /// latency were refused.
    #[inline(never)]
    pub(super) fn count_batch(&mut self, requests: u64, latencies: &[u64]) {
        for &latency in latencies {
            self.record_latency(latency);
        }
        let refused = requests - latencies.len() as u64;
        self.requests += requests;
        self.calls += requests;
        self.answered += requests - refused;
        self.kinds[0].answered += requests - refused;
        self.refused += refused;
        self.failed += refused;
        self.kinds[0].failed += refused;
    }
}
