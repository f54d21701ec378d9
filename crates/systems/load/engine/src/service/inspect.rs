//! The current state of a simulation's queues, rate limiter and outlier detection, for charts and budgets.

use super::guard::RateLimit;
use super::simulation::Simulation;

impl Simulation {
    /// The rate limit and its level: the requests counted in a window, the tokens in a token bucket, or the requests queued in
    /// a leaky bucket.
    #[must_use]
    pub fn limiter(&self) -> Option<(RateLimit, f64)> {
        let level = self.guards.limiter_level(self.now);
        self.settings.guard.limit.zip(level)
    }

    /// Whether outlier detection has ejected a server, or nginx skips it after `max_fails` failures.
    pub fn is_ejected(&mut self, server: usize) -> bool {
        match self.proxy.as_ref().and_then(|it| it.upstream.as_ref()) {
            Some(upstream) => upstream.has_failed(self.now, server),
            None => self.guards.is_ejected(self.now, server),
        }
    }

    /// The requests in flight at each server.
    #[must_use]
    pub fn queue_lengths(&self) -> Vec<usize> {
        self.queues.iter().map(|it| it.count(self.now)).collect()
    }

    /// The most requests that have been in flight at one server.
    #[must_use]
    pub fn peak_queue(&self) -> usize {
        self.queues.iter().map(|it| it.peak()).max().unwrap_or(0)
    }

    /// The calls routed to each server so far, including those that it refused.
    #[must_use]
    pub fn routed(&self) -> &[u64] {
        &self.routed
    }

    /// The servers whose queues were compared for the latest ordinary call. Empty with a custom balancer or a proxy.
    #[must_use]
    pub fn compared(&self) -> Vec<usize> {
        if self.balancer.is_some() || self.proxy.is_some() || self.tally.calls == 0 {
            return Vec::new();
        }
        let servers = self.settings.servers - self.settings.guard.pool;
        self.choosers[0].compared(self.settings.choice, servers)
    }

    /// The server of a client's long-lived connection, and when it was opened.
    #[must_use]
    pub fn connection(&self, client: u64) -> Option<(usize, u64)> {
        self.balancer.as_ref()?.connection(client)
    }

    /// How many timeouts, retries, delays and responses are scheduled. Memory grows with this number.
    #[must_use]
    pub fn pending(&self) -> usize {
        self.due.len()
    }
}
