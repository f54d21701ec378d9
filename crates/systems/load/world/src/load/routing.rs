//! Where requests and clients go, for the stage.

use ::load::service::{RequestResult, Simulation};
use ::load::{MS, SECOND};

use super::{Detail, LoadWorld};

/// How many of its latest requests a side remembers.
const RECENT_MAX: usize = 7;
/// How many requests are expected in the time that is simulated one request at a time.
const WINDOW_REQUESTS: u64 = 20;

/// The choice of a server for one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Routing {
    /// The request's number, which is the same at A and B.
    pub number: u64,
    /// The chosen server.
    pub server: usize,
    /// Whether the request joined that server's queue.
    pub is_accepted: bool,
    /// The requests in flight that it found there.
    pub ahead: usize,
    /// The servers that the algorithm compared, each with its requests in flight.
    pub compared: Vec<(usize, usize)>,
}

impl LoadWorld {
    /// Where a side sent its latest requests, oldest first.
    #[must_use]
    pub fn recent(&self, side: usize) -> &[Routing] {
        &self.recent[side]
    }

    /// The attempts that a side has routed to each server since the last reset.
    #[must_use]
    pub fn routed(&self, side: usize) -> &[u64] {
        self.sides[side].routed()
    }

    /// The number of clients.
    #[must_use]
    pub fn clients(&self) -> u64 {
        self.tuning.clients
    }

    /// The queue capacity per server, if it is bounded.
    #[must_use]
    pub fn queue_capacity(&self) -> Option<usize> {
        self.room
    }

    /// The servers that the first `clients` clients hash to, with one server removed or none. `None` if the side does not
    /// hash, or leaves that to nginx.
    #[must_use]
    pub fn placement(
        &self,
        side: usize,
        clients: u64,
        without: Option<usize>,
    ) -> Option<Vec<usize>> {
        self.ways()[side].placement(&self.speeds(), &self.tuning, clients, without)
    }

    /// The server of a client's long-lived connection, and the millisecond in which it was opened.
    #[must_use]
    pub fn connection(&self, side: usize, client: u64) -> Option<(usize, u64)> {
        let (server, opened) = self.sides[side].connection(client)?;
        Some((server, opened / MS))
    }

    /// The server that began to restart most recently, and the millisecond in which it did.
    #[must_use]
    pub fn latest_restart(&self) -> Option<(usize, u64)> {
        let starts = self.restarts.iter().map(|it| (it.0, it.1));
        let begun = starts.filter(|(_, from)| *from <= self.now_ms);
        begun.max_by_key(|(_, from)| *from)
    }

    /// The nanoseconds before a stop in which requests are recorded.
    pub(super) fn window(&self) -> u64 {
        WINDOW_REQUESTS * SECOND / self.requests_per_second().max(1)
    }

    /// Simulates both sides up to a time in nanoseconds, and records the last requests before it.
    pub(super) fn play_until(&mut self, until: u64) {
        while let Some(at) = self.changes.next_due(until) {
            self.record_until(at);
            self.apply_next_change();
        }
        self.record_until(until);
    }

    fn record_until(&mut self, until: u64) {
        let window_start = until.saturating_sub(self.window());
        let results_start = until.saturating_sub(self.recent_ms() * MS);
        for (at, side) in self.sides.iter_mut().enumerate() {
            if self.details[at] < Detail::Requests {
                // Only a simple side is sure not to reach a limit, which would end the run for both.
                if self.details[at] == Detail::Totals || !side.is_simple() {
                    side.run_until(until);
                }
                continue;
            }
            let (recent, results) = (&mut self.recent[at], &mut self.results[at]);
            side.run_until(window_start.min(results_start));
            side.collect_until(window_start, results);
            while let Some(at) = side.next_request().filter(|at| *at <= until) {
                recent.extend(route_next(side, at, results));
            }
            recent.drain(..recent.len().saturating_sub(RECENT_MAX));
            side.collect_until(until, results);
            results.retain(|it| it.came > results_start);
        }
    }
}

/// Simulates up to the request that arrives `at` this time. `None` if nginx does not pass it on at once.
fn route_next(side: &mut Simulation, at: u64, results: &mut Vec<RequestResult>) -> Option<Routing> {
    side.collect_until(at.saturating_sub(1), results);
    let (lengths, routed) = (side.queue_lengths(), side.routed().to_vec());
    let (number, refused) = (side.tally().requests, side.tally().refused);
    side.collect_until(at, results);
    let server = (0..routed.len()).find(|&server| side.routed()[server] > routed[server])?;
    let compared = side.compared().into_iter();
    Some(Routing {
        number,
        server,
        is_accepted: side.tally().refused == refused,
        ahead: lengths[server],
        compared: compared.map(|server| (server, lengths[server])).collect(),
    })
}
