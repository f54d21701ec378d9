//! Shorter loops for a simple service: Poisson arrivals, exponential work, equal servers with one worker each, one of the
//! built-in policies, and clients that wait forever and never retry.
//!
//! Such a service schedules nothing, so a request is only a choice and a place in a queue. The results are those of
//! [`Simulation::step`], without asking about every other feature for each request. Requests are drawn, served and
//! counted in batches, because a processor overlaps the rounds of a short loop better than those of a long one.

use super::distribution::Distribution::Exponential;
use super::exponential::Ziggurat;
use super::settings::{Arrivals, BalancingPolicy};
use super::simulation::Simulation;

/// The most requests in a batch.
const BATCH: usize = 256;

impl Simulation {
    /// Whether it is only Poisson arrivals, a built-in policy, and equal servers with one worker and exponential work.
    /// It then never has anything [pending](Self::pending), and runs faster.
    #[must_use]
    pub fn is_simple(&self) -> bool {
        self.means_if_simple().is_some()
    }

    /// The mean gap between arrivals and the mean work, if the service is simple.
    fn means_if_simple(&self) -> Option<[f64; 2]> {
        let settings = &self.settings;
        let (Arrivals::Open(Exponential(gap)), Exponential(work)) =
            (settings.arrivals, settings.work)
        else {
            return None;
        };
        let is_simple = self.is_plain
            && self.due.is_empty()
            && self.proxy.is_none()
            && self.watch.is_none()
            && self.followed.is_none()
            && self.budgets.is_empty()
            && self.tally.slice == 0
            && settings.workers == 1
            && settings.special.is_none()
            && settings.client.timeout.is_none()
            && settings.client.retries == 0;
        is_simple.then_some([gap, work])
    }

    /// If the service is simple, simulates the requests that arrive up to `until`, but at most `requests_max`.
    pub(super) fn run_if_simple(&mut self, until: u64, mut requests_max: u64) {
        let Some(means) = self.means_if_simple() else {
            return;
        };
        let (mut requests, mut latencies) = ([(0, 0); BATCH], [0; BATCH]);
        loop {
            let most = requests_max.min(BATCH as u64) as usize;
            let drawn = self.draw_batch(means, until, &mut requests[..most]);
            if drawn == 0 {
                return;
            }
            self.now = requests[drawn - 1].0;
            let served = self.serve_batch(&requests[..drawn], &mut latencies);
            self.tally.count_batch(drawn as u64, &latencies[..served]);
            requests_max -= drawn as u64;
        }
    }

    /// Draws the arrival time and the work of the requests up to `until` that fit, and returns their number.
    #[inline(never)]
    fn draw_batch(
        &mut self,
        [gap, work]: [f64; 2],
        until: u64,
        requests: &mut [(u64, u64)],
    ) -> usize {
        let Some(mut next) = self.next else {
            return 0;
        };
        let (ziggurat, mut drawn) = (Ziggurat::new(), 0);
        while next <= until && drawn < requests.len() {
            let gap = ziggurat.duration(gap, &mut self.load);
            requests[drawn] = (next, ziggurat.duration(work, &mut self.load));
            next += gap;
            drawn += 1;
        }
        self.next = Some(next);
        self.requests += drawn as u64;
        drawn
    }

    /// Sends requests to the servers. Stores the latencies of those that are not refused, and returns their number.
    #[inline(never)]
    fn serve_batch(&mut self, requests: &[(u64, u64)], latencies: &mut [u64; BATCH]) -> usize {
        // With a constant policy, the compiler leaves the others out of the loop.
        match self.settings.choice {
            choice @ BalancingPolicy::Random => self.serve_by(choice, requests, latencies),
            BalancingPolicy::Best(2) => {
                self.serve_by(BalancingPolicy::Best(2), requests, latencies)
            }
            choice => self.serve_by(choice, requests, latencies),
        }
    }

    #[inline(always)]
    fn serve_by(
        &mut self,
        choice: BalancingPolicy,
        requests: &[(u64, u64)],
        latencies: &mut [u64; BATCH],
    ) -> usize {
        let queues = &mut self.queues[..];
        let routed = &mut self.routed[..queues.len()];
        let mut served = 0;
        for &(now, work) in requests {
            let server = self.choosers[0].choose_inline(choice, now, queues, &mut self.random);
            routed[server] += 1;
            if let Some(start) = queues[server].join_simple(now, work) {
                self.tally.waited += start - now;
                latencies[served] = start - now + work;
                served += 1;
            }
        }
        served
    }
}
