//! The simulation's event loop: arrivals, interleaved with scheduled events.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use fastrand::Rng;

use super::balancer::{Balancer, Call};
use super::choose::Chooser;
use super::guard::{Admission, Guard, Guards};
use super::proxy::Proxy;
use super::queue::Queue;
use super::request::{Event, Request, ScheduledEvent};
use super::retry::{budgets, doubling};
use super::settings::{Arrivals, Fault, FaultKind, Settings};
use super::tally::Tally;
use super::watch::Watch;
use crate::Outcome;
use crate::breaker::State;
use crate::budget::RetryBudget;

/// The result of a request. It is known as soon as the request joins a queue, so results are not ordered by `at`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RequestResult {
    /// The request's number, from 0.
    pub number: u64,
    /// The arrival time.
    pub came: u64,
    /// When the client got a response, or gave up.
    pub at: u64,
    /// The server that responded. `None` if none did in time.
    pub server: Option<usize>,
    /// The number of retries.
    pub retries: u32,
}

/// An attempt of the request that is [followed](Simulation::follow).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Attempt {
    /// The start time.
    pub at: u64,
    /// When the client got a response, was rejected, or gave up.
    pub until: u64,
    /// When the server finished the work, even if the client had given up. `None` if no server accepted it.
    pub done: Option<u64>,
}

/// A running simulation of a service.
#[derive(Clone, Debug)]
pub struct Simulation {
    pub(super) settings: Settings,
    pub(super) now: u64,
    pub(super) queues: Vec<Queue>,
    /// The faults during which each server refuses or drops calls.
    pub(super) outages: Vec<Vec<Fault>>,
    /// The time of the next open-loop arrival.
    pub(super) next: Option<u64>,
    pub(super) due: BinaryHeap<Reverse<ScheduledEvent>>,
    pub(super) sequence: u64,
    pub(super) requests: u64,
    /// Draws inter-arrival times and work, so that they are the same for all services with one seed.
    pub(super) load: Rng,
    /// Draws all other randomness.
    pub(super) random: Rng,
    /// One for ordinary requests, and one for special ones.
    pub(super) choosers: [Chooser; 2],
    pub(super) balancer: Option<Box<dyn Balancer>>,
    pub(super) proxy: Option<Box<Proxy>>,
    /// How often the proxy was configured.
    pub(super) generation: u32,
    pub(super) guards: Guards,
    pub(super) watch: Option<Box<Watch>>,
    /// One for each layer, the one next to the servers first.
    pub(super) budgets: Vec<RetryBudget>,
    pub(super) tally: Tally,
    /// Whether there are no faults, guards or custom balancer, so that the built-in policy chooses among all servers.
    pub(super) is_plain: bool,
    /// The followed request, and its attempts.
    pub(super) followed: Option<(u64, Vec<Attempt>)>,
    /// The calls routed to each server.
    pub(super) routed: Vec<u64>,
}

impl Simulation {
    /// Creates a simulation at time 0.
    ///
    /// # Errors
    /// Those of [`Settings::check`].
    pub fn new(settings: &Settings) -> Result<Simulation, String> {
        settings.check()?;
        let speeds = |server: usize| {
            let faults = settings.faults.iter().filter(|it| it.server == server);
            let slow = faults.filter_map(|fault| match fault.trouble {
                FaultKind::Works(speed) => Some((fault.from, fault.to, speed)),
                FaultKind::Refuses | FaultKind::Loses => None,
            });
            let mut slow: Vec<_> = slow.collect();
            slow.sort_by_key(|(from, ..)| *from);
            slow
        };
        let queue = |server| Queue::new(settings.workers, settings.room, speeds(server));
        let mut outages = vec![Vec::new(); settings.servers];
        for fault in &settings.faults {
            if !matches!(fault.trouble, FaultKind::Works(_)) {
                outages[fault.server].push(*fault);
            }
        }
        let pool = settings.guard.pool;
        let mut simulation = Simulation {
            now: 0,
            queues: (0..settings.servers).map(queue).collect(),
            outages,
            next: None,
            due: BinaryHeap::new(),
            sequence: 0,
            requests: 0,
            load: Rng::with_seed(settings.seed),
            random: Rng::with_seed(!settings.seed),
            choosers: [settings.servers - pool, pool].map(Chooser::new),
            balancer: None,
            proxy: None,
            generation: 0,
            guards: Guards::new(&settings.guard, settings.servers, 0),
            watch: None,
            budgets: budgets(settings),
            tally: Tally::default(),
            followed: None,
            routed: vec![0; settings.servers],
            is_plain: is_plain(settings),
            settings: settings.clone(),
        };
        match settings.arrivals {
            Arrivals::Open(gap) => simulation.next = Some(gap.draw(&mut simulation.load)),
            Arrivals::Closed(clients, thinks) => {
                for _ in 0..clients {
                    let at = thinks.draw(&mut simulation.load);
                    simulation.schedule(at, Event::ClientArrives);
                }
            }
        }
        Ok(simulation)
    }

    /// Also keeps counts for each `slice` of time.
    #[must_use]
    pub fn by_time(mut self, slice: u64) -> Simulation {
        self.tally.slice = slice;
        self
    }

    /// Uses `balancer` to choose servers.
    #[must_use]
    pub fn balanced_by(mut self, balancer: Box<dyn Balancer>) -> Simulation {
        self.balancer = Some(balancer);
        self.is_plain = false;
        self
    }

    /// Applies new settings for arrivals, clients, balancing and guards. The servers, their work and their faults are
    /// unchanged.
    ///
    /// # Errors
    /// Those of [`Settings::check`].
    pub fn change(&mut self, settings: &Settings) -> Result<(), String> {
        let old = &self.settings;
        let settings = Settings {
            seed: old.seed,
            work: old.work,
            servers: old.servers,
            workers: old.workers,
            speeds: old.speeds.clone(),
            room: old.room,
            faults: old.faults.clone(),
            ..settings.clone()
        };
        settings.check()?;
        let guards = [&old.guard, &settings.guard];
        self.guards.change(guards, settings.servers, self.now);
        if (settings.client.budget, settings.layers) != (old.client.budget, old.layers) {
            self.budgets = budgets(&settings);
        }
        if let (Some(_), Arrivals::Open(gap)) = (self.next, settings.arrivals)
            && settings.arrivals != old.arrivals
        {
            self.next = Some(self.now + gap.draw(&mut self.load));
        }
        self.is_plain = self.balancer.is_none() && is_plain(&settings);
        self.settings = settings;
        Ok(())
    }

    /// Sends `requests` extra requests now.
    pub fn burst(&mut self, requests: u64) {
        for _ in 0..requests {
            let mut request = self.request();
            self.attempt(&mut request);
        }
    }

    /// Records the attempts of this request from now on.
    pub fn follow(&mut self, request: u64) {
        self.followed = Some((request, Vec::new()));
    }

    /// The attempts of the followed request.
    #[must_use]
    pub fn followed(&self) -> &[Attempt] {
        self.followed.as_ref().map_or(&[], |it| &it.1)
    }

    /// The current simulated time.
    #[must_use]
    pub fn now(&self) -> u64 {
        self.now
    }

    /// The tally of all requests so far.
    #[must_use]
    pub fn tally(&self) -> &Tally {
        &self.tally
    }

    /// The breaker's state changes, with their times. Empty without a breaker.
    #[must_use]
    pub fn breaker(&self) -> &[(u64, State)] {
        &self.guards.states
    }

    /// The time of the next arrival, if arrivals are open-loop.
    #[must_use]
    pub fn next_request(&self) -> Option<u64> {
        self.next
    }

    /// The number of requests currently at a server.
    pub fn open(&mut self, server: usize) -> usize {
        self.queues[server].len(self.now)
    }

    /// The utilisation of a server's workers, from 0 to 1. Queued work counts too.
    #[must_use]
    pub fn busy(&self, server: usize) -> f64 {
        let all = self.now.max(1) as f64 * self.settings.workers as f64;
        self.queues[server].busy as f64 / all
    }

    pub(super) fn schedule(&mut self, at: u64, what: Event) {
        self.sequence += 1;
        let sequence = self.sequence;
        let what = Box::new(what);
        self.due
            .push(Reverse(ScheduledEvent { at, sequence, what }));
    }

    /// Runs until `requests` more requests have arrived.
    pub fn run(&mut self, requests: u64) {
        let until = self.requests + requests;
        self.run_if_simple(u64::MAX, requests);
        while self.requests < until {
            self.step();
        }
    }

    /// Runs until the given time.
    pub fn run_until(&mut self, until: u64) {
        self.run_if_simple(until, u64::MAX);
        while self.next_at() <= until {
            self.step();
        }
        self.now = self.now.max(until);
    }

    /// Like [`Self::run_until`], and collects the results that become known meanwhile.
    pub fn collect_until(&mut self, until: u64, results: &mut Vec<RequestResult>) {
        while self.next_at() <= until {
            results.extend(self.step());
        }
        self.now = self.now.max(until);
    }

    fn next_at(&self) -> u64 {
        let due = self.due.peek().map(|due| due.0.at);
        due.unwrap_or(u64::MAX).min(self.next.unwrap_or(u64::MAX))
    }

    /// Processes the next arrival or scheduled event. Returns the request's result, if that is now known.
    pub fn step(&mut self) -> Option<RequestResult> {
        let due = self.due.peek().map_or(u64::MAX, |due| due.0.at);
        match (self.next, self.settings.arrivals) {
            (Some(at), Arrivals::Open(gap)) if at <= due => {
                self.now = at;
                self.next = Some(at + gap.draw(&mut self.load));
                let mut request = self.request();
                self.attempt(&mut request)
            }
            _ => {
                let due = self.due.pop()?.0;
                self.now = due.at;
                match *due.what {
                    Event::Attempt(mut request) => self.attempt(&mut request),
                    Event::Released(mut request, since) => self.call(&mut request, since),
                    Event::TimedOut(mut request) => self.failed(&mut request, Outcome::TimedOut),
                    Event::Answered(promised, open) => {
                        self.report_outcome(promised, open, Outcome::Status(200));
                        None
                    }
                    Event::Proxied(flight) => self.resume(flight),
                    Event::ClientArrives => {
                        let mut request = self.request();
                        self.attempt(&mut request)
                    }
                }
            }
        }
    }

    #[inline(always)]
    fn request(&mut self) -> Request {
        let settings = &self.settings;
        let mut work = settings.work.draw(&mut self.load);
        let mut is_special = false;
        if let Some(special) = settings.special {
            is_special = self.load.f64() < special.share;
            if is_special {
                work = (work as f64 * special.work) as u64;
            }
        }
        let request = Request {
            number: self.requests,
            came: self.now,
            work,
            is_special,
            retries: 0,
            position: 0,
            wait: doubling(settings),
            promised: None,
            open: None,
        };
        self.requests += 1;
        self.tally.came(self.now, is_special);
        for budget in &mut self.budgets {
            budget.request(self.now);
        }
        request
    }

    /// Starts an attempt, which must first pass the guards.
    #[inline(always)]
    fn attempt(&mut self, request: &mut Request) -> Option<RequestResult> {
        if self.guards.has_limiter_or_breaker() {
            self.attempt_guarded(request)
        } else {
            self.call(request, self.now)
        }
    }

    /// Asks the limiter and the breaker, and calls the servers if both agree.
    fn attempt_guarded(&mut self, request: &mut Request) -> Option<RequestResult> {
        let now = self.now;
        match self.guards.admit(now) {
            Admission::After(wait, promised) => {
                request.promised = promised;
                if wait == 0 {
                    return self.call(request, now);
                }
                let timeout = self.settings.client.timeout.unwrap_or(u64::MAX);
                match wait < timeout {
                    true => self.schedule(now + wait, Event::Released(*request, now)),
                    false => self.schedule(now + timeout, Event::TimedOut(*request)),
                }
                None
            }
            Admission::Limited(promised) => {
                request.promised = promised;
                self.tally.limited(now);
                self.failed(request, Outcome::Status(503))
            }
            Admission::BreakerOpen => {
                self.tally.spared += 1;
                Some(self.end(request, now, None))
            }
        }
    }

    /// Reports the outcome of a call to the breaker, outlier detection and the balancer, where they track it.
    pub(super) fn report_outcome(
        &mut self,
        promised: Option<crate::breaker::gobreaker::Call>,
        open: Option<(Call, usize)>,
        outcome: Outcome,
    ) {
        if let Some(call) = promised {
            let is_ok = outcome == Outcome::Status(200);
            self.guards.report_to_breaker(self.now, call, is_ok);
        }
        if let Some((call, server)) = open {
            let is_ok = outcome == Outcome::Status(200);
            self.guards.report_to_outliers(self.now, server, is_ok);
            if let Some(balancer) = &mut self.balancer {
                balancer.ended(self.now, call, server, outcome);
            }
        }
    }

    /// Handles a failed attempt: the client, or a layer below it, either retries or gives up.
    pub(super) fn failed(
        &mut self,
        request: &mut Request,
        outcome: Outcome,
    ) -> Option<RequestResult> {
        let (promised, open) = (request.promised.take(), request.open.take());
        self.report_outcome(promised, open, outcome);
        let Some(wait) = self.next_retry_delay(request) else {
            return Some(self.end(request, self.now, None));
        };
        request.retries += 1;
        self.tally.retries += 1;
        self.schedule(self.now + wait, Event::Attempt(*request));
        None
    }

    #[inline(always)]
    pub(super) fn end(
        &mut self,
        request: &Request,
        at: u64,
        server: Option<usize>,
    ) -> RequestResult {
        let ended = RequestResult {
            number: request.number,
            came: request.came,
            at,
            server,
            retries: request.retries,
        };
        self.tally.ended(&ended, request.is_special);
        if let Arrivals::Closed(_, thinks) = self.settings.arrivals {
            let again = at + thinks.draw(&mut self.load);
            self.schedule(again, Event::ClientArrives);
        }
        ended
    }
}

fn is_plain(settings: &Settings) -> bool {
    settings.faults.is_empty() && settings.speeds.is_empty() && settings.guard == Guard::default()
}
