//! Parts 1 to 3: a timing wheel says when a page is visited, a shuffle says by which worker, and
//! that worker names the fetched copy with a Snowflake ID.
//!
//! A page is always either on the wheel or on a visit, so it is never fetched twice at once.

use std::collections::VecDeque;

use balance::generator::{Generator as Random, Kind};
use balance::{Shuffle, Trial};
use ids::generator::RollbackPolicy;
use ids::{Generator, Layout, Parts};
use timers::{HashedWheel, Timers};

use crate::fault::{Bugs, Part};
use crate::town::{PAGES, Page, SITES};
use crate::{SECOND, Tick, stream};

/// The slots of the wheel, of one second each.
pub const SLOTS: u32 = 8;
/// The number of workers.
pub const WORKERS: usize = 4;
/// The seconds by which a fault sets a clock back.
pub const CLOCK_STEP: i64 = 8;

/// The seconds between two ticks of a clock that has its bug.
const COARSE_CLOCK: i64 = 4;

/// Twitter's widths, but the timestamp counts seconds, so that you can read it.
fn layout() -> Layout {
    Layout::new(0, 10, 12).expect("those are the usual widths")
}

/// The second, the worker ID and the sequence of an ID.
#[must_use]
pub fn id_parts(id: i64) -> Parts {
    layout().parts(id)
}

/// One visit to a site, from the moment that its timer fires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Visit {
    /// When the timer was meant to fire.
    pub due: Tick,
    /// When it did.
    pub fired: Tick,
    /// The workers as they were shuffled. The first that is up gets the visit.
    pub order: [usize; WORKERS],
    /// That worker; `None` while all are down.
    pub worker: Option<usize>,
    /// When the worker took it from its queue.
    pub started: Option<Tick>,
    /// When and how it ended.
    pub ended: Option<(Tick, Outcome)>,
}

/// How a visit has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// It came before the site's crawl delay was over.
    Refused,
    /// The worker has fetched a copy, and given it this ID.
    Fetched(i64),
}

/// A process that fetches one page at a time.
#[derive(Clone, Debug, PartialEq)]
pub struct Worker {
    /// Whether it is running.
    pub is_up: bool,
    /// Its visits. It is working on the first.
    pub queue: VecDeque<Page>,
    /// The latest ID that it has made.
    pub last_id: Option<i64>,
    /// Whether it has fetched a copy, but waits for its clock to pass that ID.
    pub is_waiting_for_clock: bool,
    /// The seconds by which its clock is behind.
    pub clock_lag: i64,
    /// It survives a crash, as if the worker saved its last timestamp.
    ids: Generator,
}

/// The scheduler and its workers.
#[derive(Clone, Debug, PartialEq)]
pub struct Fetcher {
    /// The timers, whose IDs are pages. It ticks once a second.
    pub wheel: Timers<HashedWheel>,
    /// When each page's timer is meant to fire.
    pub due: [Tick; PAGES],
    /// Each page's latest visit.
    pub visits: [Option<Visit>; PAGES],
    /// When each page was last fetched.
    pub fetched: [Option<Tick>; PAGES],
    /// How many visits each site has refused.
    pub refused: [u32; PAGES],
    /// The workers.
    pub workers: [Worker; WORKERS],
    /// Visits that need a worker.
    unassigned: Vec<Page>,
    seed: u64,
    random: Random,
}

impl Fetcher {
    pub(crate) fn new(seed: u64) -> Fetcher {
        let seed = stream(seed, "shuffle");
        let worker = |index| Worker {
            is_up: true,
            queue: VecDeque::new(),
            last_id: None,
            is_waiting_for_clock: false,
            clock_lag: 0,
            ids: generator(index),
        };
        let mut fetcher = Fetcher {
            wheel: Timers::new(HashedWheel::new(SLOTS as usize)),
            due: [0; PAGES],
            visits: [None; PAGES],
            fetched: [None; PAGES],
            refused: [0; PAGES],
            workers: std::array::from_fn(worker),
            unassigned: Vec::new(),
            seed,
            random: Kind::Pcg32.seeded(seed),
        };
        for page in 0..PAGES {
            fetcher.schedule(page, 1 + page as u32 % SLOTS, Bugs::default());
        }
        fetcher
    }

    /// Lets one tick pass, and returns the visits that have ended.
    pub(crate) fn tick(&mut self, now: Tick, bugs: Bugs) -> Vec<(Page, Outcome)> {
        let mut fired = Vec::new();
        let second = u64::from(now / SECOND);
        self.wheel.advance(second, |_, id| fired.push(id as Page));
        for page in fired {
            self.visits[page] = Some(Visit {
                due: self.due[page],
                fired: now,
                order: self.shuffled(bugs),
                worker: None,
                started: None,
                ended: None,
            });
            self.unassigned.push(page);
        }
        let ended = Vec::from_iter((0..WORKERS).filter_map(|worker| self.work(worker, now, bugs)));
        for &(page, _) in &ended {
            self.schedule(page, now.div_ceil(SECOND) + SITES[page].crawl_delay, bugs);
        }
        self.assign(bugs);
        ended
    }

    fn schedule(&mut self, page: Page, second: u32, bugs: Bugs) {
        self.due[page] = second * SECOND;
        let mut delay = i64::from(second) - self.wheel.now() as i64;
        if bugs.has_first(Part::Wheel) {
            // The slot is right, but the rotation is forgotten.
            delay = (delay - 1) % i64::from(SLOTS) + 1;
        }
        if bugs.has_second(Part::Wheel) && second % SLOTS == SLOTS - 1 {
            // It stays in its slot for longer than any run.
            delay += i64::from(SLOTS) * 100;
        }
        let added = self.wheel.add(page as u32, delay, None);
        added.expect("a page on a visit has no timer");
    }

    fn shuffled(&mut self, bugs: Bugs) -> [usize; WORKERS] {
        let mut reseeded = Kind::Pcg32.seeded(self.seed);
        let random = match bugs.has_first(Part::Shuffle) {
            true => &mut reseeded,
            false => &mut self.random,
        };
        let order = Trial::complete(Shuffle::FisherYates, WORKERS, random);
        let order = order.expect("four is a length that it takes");
        std::array::from_fn(|place| usize::from(order[place]))
    }

    fn assign(&mut self, bugs: Bugs) {
        self.unassigned.retain(|&page| {
            let visit = self.visits[page].as_mut().expect("its timer has fired");
            visit.started = None;
            visit.worker = visit
                .order
                .into_iter()
                .find(|&it| self.workers[it].is_up || bugs.has_second(Part::Shuffle));
            if let Some(worker) = visit.worker {
                self.workers[worker].queue.push_back(page);
            }
            visit.worker.is_none()
        });
    }

    /// One tick of a worker's first visit. Returns that if it has ended.
    fn work(&mut self, index: usize, now: Tick, bugs: Bugs) -> Option<(Page, Outcome)> {
        let worker = &mut self.workers[index];
        let page = *worker.queue.front().filter(|_| worker.is_up)?;
        let (site, visit) = (&SITES[page], self.visits[page].as_mut()?);
        let started = *visit.started.get_or_insert(now - 1);
        let is_early = self.fetched[page].is_some_and(|it| now < it + site.crawl_delay * SECOND);
        let outcome = if is_early {
            self.refused[page] += 1;
            Outcome::Refused
        } else if now < started + site.latency {
            return None;
        } else {
            let second = i64::from(now / SECOND) - worker.clock_lag;
            let id = match bugs.has_second(Part::Ids) {
                true => generator(index).next(second - second % COARSE_CLOCK),
                false => worker.ids.next(second),
            };
            worker.is_waiting_for_clock = id.is_err();
            let id = id.ok()?;
            worker.last_id = Some(id);
            self.fetched[page] = Some(now);
            Outcome::Fetched(id)
        };
        worker.queue.pop_front();
        visit.ended = Some((now, outcome));
        Some((page, outcome))
    }

    /// The scheduler notices at once, and retries each visit on the next worker of its order.
    pub(crate) fn crash(&mut self, worker: usize, bugs: Bugs) {
        let worker = &mut self.workers[worker];
        (worker.is_up, worker.is_waiting_for_clock) = (false, false);
        self.unassigned.extend(worker.queue.drain(..));
        self.assign(bugs);
    }

    /// Gives each worker its own worker ID, or makes the last two clones of the first two.
    pub(crate) fn share_worker_ids(&mut self, is_shared: bool) {
        for (index, worker) in self.workers.iter_mut().enumerate() {
            let last = worker.ids.time();
            worker.ids = generator(if is_shared { index % 2 } else { index });
            worker.ids.resume_after(last);
        }
    }
}

fn generator(index: usize) -> Generator {
    Generator::new(layout(), index as i64 + 1, RollbackPolicy::Wait).expect("the worker ID fits")
}
