//! Single attempts, for pictures: those in the servers' queues, the latest ones, and those that wait to be retried.

use std::collections::VecDeque;

use super::request::{Event, Request};
use super::simulation::Simulation;

/// How many of the latest attempts are kept.
const LATEST_MAX: usize = 60;

/// An attempt that reached a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WatchedAttempt {
    /// The server's index.
    pub server: usize,
    /// When it arrived there.
    pub at: u64,
    /// When its client stops waiting.
    pub gives_up: u64,
    /// When it leaves the queue; `None` if the server rejected it.
    pub done: Option<u64>,
    /// Whether an earlier attempt of its request failed.
    pub is_retry: bool,
    /// Whether its request is [special](super::Special).
    pub is_special: bool,
    /// Whether it gets a degraded response.
    pub is_degraded: bool,
}

/// The attempts that a simulation remembers.
#[derive(Clone, Debug)]
pub(super) struct Watch {
    queues: Vec<VecDeque<WatchedAttempt>>,
    latest: VecDeque<WatchedAttempt>,
}

impl Simulation {
    /// Also remembers the latest attempts, and those that are queued at the first `servers` servers.
    #[must_use]
    pub fn watched(mut self, servers: usize) -> Simulation {
        self.watch = Some(Box::new(Watch {
            queues: vec![VecDeque::new(); servers],
            latest: VecDeque::new(),
        }));
        self
    }

    /// The attempts at a [watched](Self::watched) server, oldest first.
    pub fn queued(&self, server: usize) -> impl Iterator<Item = &WatchedAttempt> {
        let queue = self.watch.as_ref().and_then(|it| it.queues.get(server));
        (queue.into_iter().flatten()).filter(|it| it.done > Some(self.now))
    }

    /// The latest attempts of a [watched](Self::watched) simulation, newest first.
    pub fn latest_attempts(&self) -> impl Iterator<Item = &WatchedAttempt> {
        self.watch.iter().flat_map(|it| it.latest.iter().rev())
    }

    /// The requests that are backing off, in no particular order: the number of each, and the time of its retry.
    pub fn backing_off(&self) -> impl Iterator<Item = (u64, u64)> {
        self.due.iter().filter_map(|due| match &*due.0.what {
            Event::Attempt(request) => Some((request.number, due.0.at)),
            _ => None,
        })
    }

    /// When outlier detection ejected a server, and when it will return.
    #[must_use]
    pub fn ejection(&self, server: usize) -> Option<(u64, u64)> {
        self.guards.outliers.as_ref()?.ejection(server)
    }

    /// Remembers an attempt that arrives now. `taken` is the start and end of its work, if the server accepted it.
    #[inline]
    pub(super) fn remember(
        &mut self,
        server: usize,
        request: &Request,
        gives_up: u64,
        taken: Option<(u64, u64)>,
        is_degraded: bool,
    ) {
        let Some(watch) = &mut self.watch else {
            return;
        };
        let attempt = WatchedAttempt {
            server,
            at: self.now,
            gives_up,
            done: taken.map(|(_, end)| end),
            is_retry: request.retries > 0,
            is_special: request.is_special,
            is_degraded,
        };
        if watch.latest.len() == LATEST_MAX {
            watch.latest.pop_front();
        }
        watch.latest.push_back(attempt);
        if let (Some(queue), Some(_)) = (watch.queues.get_mut(server), taken) {
            while queue.front().is_some_and(|it| it.done <= Some(self.now)) {
                queue.pop_front();
            }
            queue.push_back(attempt);
        }
    }
}
