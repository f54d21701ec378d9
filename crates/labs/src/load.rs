//! The world of load: the same requests come to two services, A and B, which differ in who gets a request.
//!
//! # The language
//!
//! | line | what it does |
//! | --- | --- |
//! | `run 60s` | time passes at both |
//! | `a any`, `b two` | who gets a request: any server, one after the other (`turns`), the shorter queue of `two` or `three`, the shortest of all (`fewest`), the first of a list that was badly `shuffled` |
//! | `load 95%` | how busy the servers are |
//! | `a weights`, `a best`, `a hash`, `a ring`, `a stay` | ways that look at no queue: at sizes, or at who asks |
//! | `sizes 5 1 1` | servers of which the first is five times as fast |
//! | `room 20` | a server takes so many requests, and drops the others |
//! | `restart 2s` | the servers restart one after the other |
//! | `next 7`, `without 8` | who gets the next requests; who moves if a server goes |
//! | `start 8 10ms` | so many servers, and the mean work of a request |
//! | `stop 3 2s` | server 3 stands still for that long, at both |
//! | `status` | how long each queue is |
//!
//! All lines but `run`, `stop` and `status` begin anew, with the same requests: what differs then is what was changed. Requests
//! come whenever they like and their work is exponential, so that for `any` there is an exact value.

use lesson::{Refusal, Sentence, Verb, World};

use ::load::backoff::Jitter;
use ::load::exact::ManyWorkers;
use ::load::service::{Arrivals, Client, Draw, Fault, Settings, Simulation, Trouble};
use ::load::{MS, SECOND};

/// The engine, for who draws what it tells.
pub use ::load::{breaker, exact, service};

mod command;
pub use command::Command;

use crate::overload::Figures;

mod way;
pub use way::Way;

mod shuffled;

mod event;
pub use event::{Event, Times, ms};

/// Two services and their requests.
#[derive(Clone, Debug)]
pub struct Load {
    seed: u64,
    servers: usize,
    work_ms: u64,
    percent: u64,
    ways: [Way; 2],
    /// How fast each server is; empty if all are alike.
    sizes: Vec<u64>,
    /// So many requests find room at a server.
    room: Option<usize>,
    /// Server, from when, until when.
    stops: Vec<(usize, u64, u64)>,
    /// The same of servers that refuse connections while they restart.
    restarts: Vec<(usize, u64, u64)>,
    now_ms: u64,
    /// The time that the services have simulated: they are played again when something goes wrong.
    played_ms: u64,
    sides: [Simulation; 2],
}

/// The simulations follow from all the rest.
impl PartialEq for Load {
    fn eq(&self, other: &Load) -> bool {
        let all = |it: &Load| {
            let settings = (it.seed, it.servers, it.work_ms, it.percent, it.ways);
            (settings, it.now_ms)
        };
        all(self) == all(other)
            && (&self.sizes, self.room) == (&other.sizes, other.room)
            && (&self.stops, &self.restarts) == (&other.stops, &other.restarts)
    }
}

/// Requests that one line lets come, at most.
const REQUESTS_MAX: u64 = 10_000_000;
/// Requests at one go.
const AT_ONCE: u64 = 20_000;

/// Accessors for the stage.
impl Load {
    /// How many servers each service has.
    #[must_use]
    pub fn servers(&self) -> usize {
        self.servers
    }

    /// How fast each server is; empty if all are alike.
    #[must_use]
    pub fn sizes(&self) -> &[u64] {
        &self.sizes
    }

    /// How busy they are, in percent.
    #[must_use]
    pub fn percent(&self) -> u64 {
        self.percent
    }

    /// The balancing policy, at A and at B.
    #[must_use]
    pub fn ways(&self) -> [Way; 2] {
        self.ways
    }

    /// Milliseconds since the start.
    #[must_use]
    pub fn now_ms(&self) -> u64 {
        self.now_ms
    }

    /// How many requests each server of a side has.
    #[must_use]
    pub fn queues(&self, side: usize) -> Vec<usize> {
        let mut side = self.sides[side].clone();
        (0..self.servers).map(|server| side.open(server)).collect()
    }

    /// Which server stands still.
    #[must_use]
    pub fn is_stopped(&self, server: usize) -> bool {
        let now = self.now_ms;
        let mut stops = self.stops.iter().chain(&self.restarts);
        stops.any(|&(other, from, to)| other == server && (from..to).contains(&now))
    }

    /// How long answers took at a side.
    #[must_use]
    pub fn times(&self, side: usize) -> Times {
        let tally = self.sides[side].tally();
        let queues = self.queues(side);
        Times {
            way: self.ways[side],
            requests: tally.requests,
            us: [50.0, 99.0, 99.9].map(|percent| tally.percentile(percent) / 1000),
            longest: queues.into_iter().max().unwrap_or(0),
            dropped: self
                .room
                .map(|_| tally.failed * 1000 / tally.requests.max(1)),
        }
    }

    /// The exact median, 99th and 99.9th of a hundred, in microseconds, where there is a formula: any server is one queue
    /// of its own.
    #[must_use]
    pub fn exact(&self, side: usize) -> Option<[u64; 3]> {
        let queue = ManyWorkers {
            arrival_rate: self.percent as f64 / 100.0,
            service_rate: 1.0,
            workers: 1,
        };
        let us = |percent| (queue.response(percent) * self.work_ms as f64 * 1000.0) as u64;
        let is_plain = self.stops.is_empty() && self.restarts.is_empty() && self.sizes.is_empty();
        let is_known =
            self.ways[side] == Way::Any && is_plain && self.room.is_none() && self.percent < 100;
        is_known.then(|| [50.0, 99.0, 99.9].map(us))
    }

    /// The total capacity, in servers of size 1.
    fn size(&self) -> u64 {
        match self.sizes.is_empty() {
            true => self.servers as u64,
            false => self.sizes.iter().sum(),
        }
    }

    fn requests_per_second(&self) -> u64 {
        self.size() * self.percent * 10 / self.work_ms
    }
}

impl Load {
    /// The same requests come again.
    fn begin(&mut self) {
        (self.now_ms, self.played_ms) = (0, 0);
        self.stops.clear();
        self.restarts.clear();
        self.sides = [0, 1].map(|side| self.simulation(side));
    }

    fn simulation(&self, side: usize) -> Simulation {
        let work = (self.work_ms * MS) as f64;
        let gap = work * 100.0 / (self.percent * self.size()) as f64;
        let stands = |&(server, from, to): &(usize, u64, u64)| Fault {
            server,
            from: from * MS,
            to: to * MS,
            trouble: Trouble::Works(0.0),
        };
        let away = |&(server, from, to): &(usize, u64, u64)| Fault {
            trouble: Trouble::Refuses,
            ..stands(&(server, from, to))
        };
        let faults = self.stops.iter().map(stands);
        let faults = faults.chain(self.restarts.iter().map(away));
        let settings = Settings {
            seed: self.seed,
            servers: self.servers,
            speeds: self.sizes.iter().map(|size| *size as f64).collect(),
            room: self.room.unwrap_or(Settings::ROOM),
            client: Client {
                // Who finds a server restarting goes to another one at once.
                retries: if self.restarts.is_empty() { 0 } else { 9 },
                wait: (Jitter::None, MS as f64, MS as f64),
                ..Client::default()
            },
            faults: faults.collect(),
            ..Settings::new(
                Arrivals::Open(Draw::Exponential(gap)),
                Draw::Exponential(work),
            )
        };
        self.ways[side].service(settings)
    }

    fn is_there(&self, server: usize) -> Result<(), Refusal> {
        let last = self.servers;
        match server <= last {
            true => Ok(()),
            false => Err(Refusal::new(Sentence::new(
                format!("there is no server {server}: the last one is {last}"),
                format!("没有服务器 {server}，最后一台是 {last}"),
            ))),
        }
    }

    /// The servers of the next requests, from 0.
    fn next(&self, side: usize, requests: u64) -> Vec<usize> {
        let mut service = self.sides[side].clone();
        let until = service.tally().requests + requests;
        let mut servers = Vec::new();
        while service.tally().requests < until {
            servers.extend(service.step().and_then(|ended| ended.server));
        }
        servers
    }

    /// Who stands in a queue already waits longer too: so all is played again with what is known now.
    fn again(&mut self) {
        self.sides = [0, 1].map(|side| self.simulation(side));
        self.played_ms = 0;
    }

    /// Plays a part of what has not been played; whether anything is left.
    fn play(&mut self) -> bool {
        let part = (AT_ONCE * 1000 / self.requests_per_second().max(1)).max(1);
        self.played_ms = self.now_ms.min(self.played_ms + part);
        for side in &mut self.sides {
            side.run_until(self.played_ms * MS);
        }
        self.played_ms < self.now_ms
    }
}

impl World for Load {
    type Command = Command;
    type Event = Event;

    const NAME: &'static str = "load";

    fn new(seed: u64) -> Load {
        let (servers, work_ms, percent) = (8, 10, 95);
        let nobody = Settings::new(
            Arrivals::Open(Draw::Constant(SECOND as f64)),
            Draw::Constant(0.0),
        );
        let nobody = Simulation::new(&nobody).expect("one server is a service");
        let mut world = Load {
            seed,
            servers,
            work_ms,
            percent,
            ways: [Way::Any; 2],
            sizes: Vec::new(),
            room: None,
            stops: Vec::new(),
            restarts: Vec::new(),
            now_ms: 0,
            played_ms: 0,
            sides: [nobody.clone(), nobody],
        };
        world.begin();
        world
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        lesson::apply_whole(self, command)
    }

    fn apply_part(
        &mut self,
        command: &Command,
        _: &Load,
        events: &mut Vec<Event>,
    ) -> Result<bool, Refusal> {
        if events.is_empty() {
            self.begin_command(command, events)?;
        }
        if self.play() {
            return Ok(true);
        }
        if let Some(Event::Passed(_, times)) = events.last_mut() {
            **times = [0, 1].map(|side| self.times(side));
        }
        Ok(false)
    }

    fn only_looks(command: &Command) -> bool {
        matches!(
            command,
            Command::Status
                | Command::Slo(_)
                | Command::Without(_)
                | Command::Next(_)
                | Command::Help(_)
        )
    }

    fn cost(command: &Command) -> u64 {
        match command {
            Command::Run(ms) => 1 + ms / 10,
            Command::Stop(..) | Command::Restart(_) => 100,
            _ => 1,
        }
    }

    fn verbs() -> &'static [Verb] {
        command::VERBS
    }
}

impl Load {
    /// The immediate effect of a command; the rest is a matter of time.
    fn begin_command(&mut self, command: &Command, events: &mut Vec<Event>) -> Result<(), Refusal> {
        match *command {
            Command::Run(ms) => {
                let rate = self.requests_per_second();
                if rate * ms / 1000 > REQUESTS_MAX {
                    let most = REQUESTS_MAX / rate;
                    return Err(Refusal::new(Sentence::new(
                        format!("that is more than {REQUESTS_MAX} requests at once"),
                        format!("这样一次会超过 {REQUESTS_MAX} 个请求"),
                    ))
                    .fix(format!("run {most}s")));
                }
                self.now_ms += ms;
                // How long answers took is known when the time has passed.
                let times = self.ways.map(|way| Times {
                    way,
                    requests: 0,
                    us: [0; 3],
                    longest: 0,
                    dropped: None,
                });
                events.push(Event::Passed(ms, Box::new(times)));
            }
            Command::Choose(side, way) => {
                self.ways[side] = way;
                self.begin();
                events.push(Event::Begins(side, way));
            }
            Command::Load(percent) => {
                self.percent = percent;
                self.begin();
                events.push(Event::Busy(percent));
            }
            Command::Start(servers, work_ms) => {
                (self.servers, self.work_ms) = (servers, work_ms);
                self.sizes.clear();
                self.room = None;
                self.begin();
                events.push(Event::Started(servers, work_ms));
            }
            Command::Stop(server, ms) => {
                self.is_there(server)?;
                let now = self.now_ms;
                self.stops.push((server - 1, now, now + ms));
                self.again();
                events.push(Event::Stands(server, ms));
            }
            Command::Sizes(ref sizes) => {
                (self.servers, self.sizes) = (sizes.len(), sizes.clone());
                self.begin();
                events.push(Event::Sizes(sizes.clone()));
            }
            Command::Room(room) => {
                self.room = room;
                self.begin();
                events.push(Event::Room(room));
            }
            Command::Restart(ms) => {
                let from = |server: usize| self.now_ms + server as u64 * ms;
                let away =
                    (0..self.servers).map(|server| (server, from(server), from(server) + ms));
                self.restarts.extend(away.collect::<Vec<_>>());
                self.again();
                events.push(Event::Restart(self.servers, ms));
            }
            Command::Without(server) => {
                self.is_there(server)?;
                let alike = vec![1; self.servers];
                let sizes = if self.sizes.is_empty() {
                    &alike
                } else {
                    &self.sizes
                };
                let moved = self.ways.map(|way| way.moved(sizes, server - 1));
                events.push(Event::Moved(server, moved));
            }
            Command::Next(requests) => {
                let next = [0, 1].map(|side: usize| self.next(side, requests));
                events.push(Event::Next(Box::new(next)));
            }
            Command::Slo(ref slo) => {
                let misses = |side: usize| {
                    let tally = self.sides[side].tally();
                    let figures = Figures {
                        kinds: tally.kinds,
                        p99_us: tally.percentile(99.0) / 1000,
                        calls: 100,
                        ..Figures::default()
                    };
                    figures.misses(slo)
                };
                events.push(Event::Slo([misses(0), misses(1)]));
            }
            Command::Status => {
                let queues = [0, 1].map(|side| self.queues(side));
                events.push(Event::Queues(Box::new(queues)));
            }
            Command::Help(ref help) => events.push(Event::Help(help.answer())),
        }
        Ok(())
    }
}
