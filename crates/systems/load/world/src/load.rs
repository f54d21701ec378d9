//! The load balancing world: two services, A and B, receive the same requests and differ only in their algorithm.
//! [`World::verbs`] lists the commands, [`Policy`] the algorithms, and [`nginx`] handles pasted configuration.
//!
//! Changing a setting resets the simulation, so runs can be compared request by request. Only `change` lets it go on. Arrivals are Poisson and service times
//! exponential, which makes each server an M/M/1 queue under `random`.

use crate::simulation::{budget, nginx};
use std::ops::Range;

use lesson::{Film, JudgedRun, Measurement, Offer, Reference, Refusal, Verb, World};

use ::load::backoff::Jitter;
use ::load::exact::MmcQueue;
use ::load::nginx::Method;
use ::load::service::{
    Arrivals, Client, Distribution, Fault, FaultKind, RequestResult, Settings, Simulation,
};
use ::load::{MS, SECOND};

/// The engine, for the stages.
pub use ::load::{breaker, exact, service};

mod command;

pub use command::Command;

mod changes;
use changes::Changes;

mod policy;
use policy::Tuning;
pub use policy::{Policy, SAMPLED_CLIENTS};

mod ring;
pub use ring::Ring;

mod routing;
pub use routing::Routing;

mod detail;
use detail::Detail;

mod effects;
mod film;
mod last_second;
mod metrics;
mod proxied;
mod reference;
mod shuffled;

mod event;
pub use event::{Event, LISTED_MAX, LatencyStats};

pub use crate::simulation::nginx::values::{milliseconds, seconds};
pub use changes::Change;
pub use last_second::LastSecond;

/// Two services and their requests.
#[derive(Clone, Debug)]
pub struct LoadWorld {
    seed: u64,
    servers: usize,
    work_ms: u64,
    percent: u64,
    ways: [Policy; 2],
    tuning: Tuning,
    plans: nginx::Plans,
    /// The servers' relative speeds; empty if all are equal.
    sizes: Vec<u64>,
    /// The queue capacity per server.
    room: Option<usize>,
    /// Pauses: the server, the start and the end.
    stops: Vec<(usize, u64, u64)>,
    /// Restarts, during which a server refuses connections.
    restarts: Vec<(usize, u64, u64)>,
    changes: Changes,
    now_ms: u64,
    /// How far the services have been simulated; a new fault replays them from the start.
    played_ms: u64,
    sides: [Simulation; 2],
    /// Where each side sent its latest requests, oldest first.
    recent: [Vec<Routing>; 2],
    /// The results of each side's requests of the last second.
    results: [Vec<RequestResult>; 2],
    /// How much of each side is read.
    details: [Detail; 2],
}

/// Ignores the simulations and their latest requests, which the other fields determine.
impl PartialEq for LoadWorld {
    fn eq(&self, other: &LoadWorld) -> bool {
        let all = |it: &LoadWorld| {
            let settings = (it.seed, it.servers, it.work_ms, it.percent, it.ways);
            (settings, it.now_ms)
        };
        all(self) == all(other)
            && (&self.tuning, &self.plans) == (&other.tuning, &other.plans)
            && (&self.sizes, self.room) == (&other.sizes, other.room)
            && (&self.stops, &self.restarts) == (&other.stops, &other.restarts)
            && (&self.changes, self.details) == (&other.changes, other.details)
    }
}

/// Requests simulated between two yields.
const REQUESTS_PER_SLICE: u64 = 20_000;

/// Accessors for the stage.
impl LoadWorld {
    /// The number of servers in each service.
    #[must_use]
    pub fn servers(&self) -> usize {
        self.servers
    }

    /// The servers' relative speeds; empty if all are equal.
    #[must_use]
    pub fn sizes(&self) -> &[u64] {
        &self.sizes
    }

    /// The utilisation, in percent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        self.percent
    }

    /// The balancing policies of A and B.
    #[must_use]
    pub fn ways(&self) -> [Policy; 2] {
        [0, 1].map(|side| {
            self.upstream(side)
                .map_or(self.ways[side], |_| Policy::Nginx)
        })
    }

    /// Milliseconds since the start.
    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// The in-flight requests at each server of a side.
    #[must_use]
    pub fn queues(&self, side: usize) -> Vec<usize> {
        self.sides[side].queue_lengths()
    }

    /// The servers' weights; empty if they equal the speeds.
    #[must_use]
    pub fn weights(&self) -> &[u64] {
        &self.tuning.weights
    }

    /// The hash ring: that of an nginx upstream with `hash .. consistent`, unless a side uses the world's own.
    #[must_use]
    pub fn ring(&self) -> Ring {
        let is_used = self
            .ways()
            .iter()
            .any(|policy| matches!(policy, Policy::Ring | Policy::Bounded(_)));
        let mut plans = self.plans.iter().flatten();
        match plans.find(|plan| plan.settings().method == Method::HashConsistent) {
            Some(plan) if !is_used => Ring::of_upstream(plan.servers()),
            _ => self.tuning.ring(&self.speeds()),
        }
    }

    /// Whether a server is paused or restarting. A pause that ends at this instant still counts: its backlog is untouched.
    #[must_use]
    pub fn is_stopped(&self, server: usize) -> bool {
        let now = self.now_ms;
        let is_paused = |&(other, from, to): &_| other == server && (from..=to).contains(&now);
        let is_down = |&(other, from, to): &_| other == server && (from..to).contains(&now);
        self.speed_percent(server) == 0
            || self.stops.iter().any(is_paused)
            || self.restarts.iter().any(is_down)
    }

    /// The latencies of a side.
    #[must_use]
    pub fn times(&self, side: usize) -> LatencyStats {
        let tally = self.sides[side].tally();
        let queues = self.queues(side);
        let can_fail =
            self.room.is_some() || self.has_had_outage() || self.plans.iter().any(Option::is_some);
        LatencyStats {
            way: self.ways()[side],
            requests: tally.requests,
            us: [50.0, 99.0, 99.9].map(|percent| tally.percentile(percent) / 1000),
            longest: queues.into_iter().max().unwrap_or(0),
            dropped: can_fail.then(|| tally.failed * 1000 / tally.requests.max(1)),
        }
    }

    /// The p50, p99 and p99.9 latency of an M/M/1 queue, in microseconds, if that model applies to the side.
    #[must_use]
    pub fn exact(&self, side: usize) -> Option<[u64; 3]> {
        let queue = MmcQueue {
            arrival_rate: self.percent as f64 / 100.0,
            service_rate: 1.0,
            workers: 1,
        };
        let us = |percent| (queue.response(percent) * self.work_ms as f64 * 1000.0) as u64;
        let is_plain = self.stops.is_empty()
            && self.restarts.is_empty()
            && self.sizes.is_empty()
            && self.changes.is_empty();
        let is_known = self.ways[side] == Policy::Any
            && self.plans[side].is_none()
            && is_plain
            && self.room.is_none()
            && self.percent < 100;
        is_known.then(|| [50.0, 99.0, 99.9].map(us))
    }

    /// The speed of each server.
    #[must_use]
    pub fn speeds(&self) -> Vec<u64> {
        let speed = |server| self.sizes.get(server).copied().unwrap_or(1);
        (0..self.servers).map(speed).collect()
    }

    /// The total capacity, in servers of speed 1.
    fn capacity(&self) -> u64 {
        self.speeds().iter().sum()
    }

    fn requests_per_second(&self) -> u64 {
        self.capacity() * self.percent * 10 / self.work_ms
    }
}

impl LoadWorld {
    /// Resets the simulation to time 0.
    fn reset(&mut self) {
        self.now_ms = 0;
        self.stops.clear();
        self.restarts.clear();
        self.changes = Changes::default();
        self.replay();
    }

    /// A side at time 0.
    fn simulation(&self, side: usize) -> Simulation {
        let (percent, ways) = self
            .changes
            .initial()
            .unwrap_or((self.percent, self.ways()));
        let mut service = ways[side].tuned_service(self.settings(side, percent), &self.tuning);
        service.set_proxy(self.nginx(side).map(nginx::Plan::settings), true);
        service
    }

    fn settings(&self, side: usize, percent: u64) -> Settings {
        let work = (self.work_ms * MS) as f64;
        let gap = work * 100.0 / (percent * self.capacity()) as f64;
        let stands = |&(server, from, to): &(usize, u64, u64)| Fault {
            server,
            from: from * MS,
            to: to * MS,
            trouble: FaultKind::Works(0.0),
        };
        let away = |&(server, from, to): &(usize, u64, u64)| Fault {
            trouble: FaultKind::Refuses,
            ..stands(&(server, from, to))
        };
        let faults = self.stops.iter().map(stands);
        let faults = faults.chain(self.restarts.iter().map(away));
        let faults = faults.chain(self.changes.faults());
        Settings {
            seed: self.seed,
            servers: self.servers,
            speeds: self.sizes.iter().map(|size| *size as f64).collect(),
            room: self.room.unwrap_or(Settings::ROOM),
            client: Client {
                // A client that finds its server restarting retries at once, unless that is up to nginx.
                retries: if self.restarts.is_empty() && !self.has_had_outage()
                    || self.upstream(side).is_some()
                {
                    0
                } else {
                    9
                },
                wait: (Jitter::None, MS as f64, MS as f64),
                ..Client::default()
            },
            faults: faults.collect(),
            ..Settings::new(
                Arrivals::Open(Distribution::Exponential(gap)),
                Distribution::Exponential(work),
            )
        }
    }

    /// The number and the server of each of the next requests that is served, without sending them.
    fn upcoming(&self, side: usize, requests: u64) -> Vec<(u64, usize)> {
        let mut service = self.sides[side].clone();
        let until = service.tally().requests + requests;
        let mut served = Vec::new();
        while service.tally().requests < until {
            served.extend(service.step().and_then(|it| Some((it.number, it.server?))));
        }
        served
    }

    /// The 0-based servers that the next requests would go to.
    pub fn next_servers(&self, side: usize, requests: u64) -> Vec<usize> {
        let served = self.upcoming(side, requests).into_iter();
        served.map(|(_, server)| server).collect()
    }

    /// How many of the sampled clients removing a server would remap.
    fn remapped_clients(&self, side: usize, server: usize) -> Option<usize> {
        match self.upstream(side) {
            Some(plan) => proxied::remapped(plan.settings(), server),
            None => self.ways[side].remapped_clients(&self.speeds(), &self.tuning, server),
        }
    }

    /// Replays from the start, because a new fault also delays requests that are already queued.
    fn replay(&mut self) {
        self.sides = [0, 1].map(|side| self.simulation(side));
        self.recent = Default::default();
        self.results = Default::default();
        self.played_ms = 0;
        self.changes.rewind();
    }

    /// The limit that a side has reached, if any.
    fn exceeded(&self) -> Option<budget::Exceeded> {
        budget::exceeded(&self.sides, self.plans.each_ref().map(Option::is_some))
    }

    /// The end of the next slice of time.
    fn slice_end_ms(&self) -> u64 {
        let part = (REQUESTS_PER_SLICE * 1000 / self.requests_per_second().max(1)).max(1);
        self.now_ms.min(self.played_ms + part)
    }
}

impl World for LoadWorld {
    type Command = Command;
    type Event = Event;

    const NAME: &'static str = "load";
    const OPTIONAL_PART: Option<lesson::OptionalPart> = Some(lesson::OptionalPart {
        name: nginx::PART,
        is_needed_by: |text| nginx::parse(text, Self::verbs()).is_some(),
    });

    fn new(seed: u64) -> LoadWorld {
        let (servers, work_ms, percent) = (8, 10, 95);
        let placeholder = Settings::new(
            Arrivals::Open(Distribution::Constant(SECOND as f64)),
            Distribution::Constant(0.0),
        );
        let placeholder = Simulation::new(&placeholder).expect("one server is a service");
        let mut world = LoadWorld {
            seed,
            servers,
            work_ms,
            percent,
            ways: [Policy::Any; 2],
            tuning: Tuning::default(),
            plans: nginx::Plans::default(),
            sizes: Vec::new(),
            room: None,
            stops: Vec::new(),
            restarts: Vec::new(),
            changes: Changes::default(),
            now_ms: 0,
            played_ms: 0,
            sides: [placeholder.clone(), placeholder],
            recent: Default::default(),
            results: Default::default(),
            details: [Detail::Requests; 2],
        };
        world.reset();
        world
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        lesson::apply_whole(self, command)
    }

    fn apply_part(
        &mut self,
        command: &Command,
        before: &LoadWorld,
        events: &mut Vec<Event>,
    ) -> Result<bool, Refusal> {
        self.film_part(command, before, events, &mut Film::off())
    }

    fn film_part(
        &mut self,
        command: &Command,
        before: &LoadWorld,
        events: &mut Vec<Event>,
        film: &mut Film<LoadWorld>,
    ) -> Result<bool, Refusal> {
        if events.is_empty() {
            self.begin_command(command, events)?;
        }
        let until_ms = self.slice_end_ms();
        if film.is_recording() {
            self.film_slice(command, before.now_ms..until_ms, events.len(), film);
        }
        self.play_until(until_ms * MS);
        self.played_ms = until_ms;
        let is_unfinished = self.played_ms < self.now_ms;
        let Some(Event::Passed(ms, times)) = events.last_mut() else {
            return Ok(is_unfinished);
        };
        let exceeded = self.exceeded().filter(|_| is_unfinished);
        if is_unfinished && exceeded.is_none() {
            return Ok(true);
        }
        self.now_ms = self.played_ms;
        *ms = self.now_ms - before.now_ms;
        **times = [0, 1].map(|side| self.times(side));
        let stopped = exceeded.map(|limit| limit.stopped(*ms, "reset"));
        let notes = [nginx::Report::describe(&self.reports()), stopped];
        events.extend(notes.into_iter().flatten().map(Event::Note));
        Ok(false)
    }

    /// `next` is read-only too, but is not listed, so that a challenge can end on its picture.
    fn is_read_only(command: &Command) -> bool {
        matches!(command, Command::Nginx(it) if it.is_read_only())
            || matches!(
                command,
                Command::Status
                    | Command::Slo(_)
                    | Command::Without(_)
                    | Command::Ring
                    | Command::Help(_)
            )
    }

    fn cost(command: &Command) -> u64 {
        match command {
            Command::Run(ms) => 1 + ms / 10,
            Command::Stop(..) | Command::Restart(_) | Command::Change(_) => 100,
            _ => 1,
        }
    }

    fn verbs() -> &'static [Verb] {
        command::VERBS
    }

    fn verb(command: &Command) -> String {
        let line = match command {
            Command::Nginx(_) => nginx::VERB.name.to_string(),
            command => command.to_string(),
        };
        line.split(' ').next().unwrap_or_default().to_string()
    }

    const RENAMED_VERBS: &'static [(&'static str, &'static str)] = command::RENAMED_VERBS;

    fn pauses_clock(command: &Command) -> bool {
        matches!(
            command,
            Command::Run(_) | Command::Next(_) | Command::Without(_) | Command::Ring
        )
    }

    fn is_quiet(event: &Event) -> bool {
        matches!(event, Event::Passed(..))
    }

    fn completions() -> &'static [Offer] {
        nginx::OFFERS
    }

    fn commands(text: &str) -> Vec<Range<usize>> {
        nginx::commands(text, Self::verbs())
    }

    fn continuation(text: &str) -> Option<&'static str> {
        nginx::continuation(text, Self::verbs())
    }

    fn reference() -> Reference {
        reference::reference()
    }

    fn narrow_to(&mut self, metrics: &[&str]) {
        LoadWorld::narrow_to(self, metrics);
    }

    fn measure(metric: &str, run: &JudgedRun<'_, LoadWorld>) -> Option<Measurement> {
        metrics::measure(metric, run.world)
    }
}
