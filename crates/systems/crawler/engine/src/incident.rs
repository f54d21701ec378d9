//! Incidents: a minute in which one part has a hidden bug, among edits and harmless faults.
//!
//! The number seeds a draft, which is rehearsed with the bug and without. A draft is kept only if
//! the bug then causes one symptom, and nothing else does. So a symptom is always computed.
//!
//! An address names an incident by its number, so its culprit and script must never change. In the first [`PLAIN_INCIDENTS`], some
//! symptoms name their part. All later ones have the same symptom, a search that misses an edit, which any of the six can cause.

use balance::generator::{Generator as Random, Kind};

use crate::fault::{Fault, Machine, Part};
use crate::fetching::{Outcome, WORKERS};
use crate::storage::NODES;
use crate::system::{Crawler, Damage, Event, FRESH, Standing};
use crate::town::{NEWS, PAGES, Page, SITES};
use crate::{SECOND, Tick, stream};

/// The first incidents, which fall into [`LEVELS`] equal groups.
pub const PLAIN_INCIDENTS: u32 = 120;
/// The later ones have this many for each level, so that nobody meets one twice.
pub const PER_LEVEL: u32 = 100_000;
/// The incidents are numbered from 1 to this.
pub const INCIDENTS: u32 = PLAIN_INCIDENTS + LEVELS * PER_LEVEL;
/// Each level has more harmless faults than the one before.
pub const LEVELS: u32 = 3;
/// When the bug is switched on. Every page is searchable by then.
pub const START: Tick = 30 * SECOND;
/// When the minute is over.
pub const END: Tick = START + 60 * SECOND;

/// The edits of an incident.
const EDITS: usize = 4;
/// They are fetched in this time, which leaves them more than [`FRESH`] to become searchable.
const FETCH_WINDOW: std::ops::Range<Tick> = 40 * SECOND..58 * SECOND;
/// No visit of a healthy system waits this long.
const LONG_WAIT: Tick = 20 * SECOND;

/// What happens in the minute, apart from the bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// An owner edits a page.
    Edit(Page, &'static str),
    /// A fault begins or ends.
    Fault(Fault),
}

/// What a user reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Symptom {
    /// The site has refused visits.
    Refused(Page),
    /// The page has not been fetched for longer than [`FRESH`].
    Stale(Page),
    /// A search for these words misses the page, which has had them for longer than that.
    Missing(Page, [String; 2]),
}

impl Symptom {
    /// The page that it is about.
    #[must_use]
    pub fn page(&self) -> Page {
        match *self {
            Symptom::Refused(page) | Symptom::Stale(page) | Symptom::Missing(page, _) => page,
        }
    }

    /// Whether the system has it now.
    #[must_use]
    pub fn shows(&self, crawler: &Crawler) -> bool {
        match self {
            Symptom::Refused(page) => crawler.fetcher.refused[*page] > 0,
            Symptom::Stale(page) => crawler.age(*page) > FRESH,
            Symptom::Missing(page, [news, topic]) => {
                let is_found = crawler.search(&[news, topic]).hits.contains(page);
                !is_found && crawler.standing(*page) == Standing::Missing
            }
        }
    }
}

/// A minute with a hidden bug.
#[derive(Clone, Debug, PartialEq)]
pub struct Incident {
    /// The part with the bug.
    pub culprit: Part,
    /// What a user sees at the end.
    pub symptom: Symptom,
    /// The edits and faults, in the order of their times.
    pub script: Vec<(Tick, Change)>,
    /// Whether the report says which page it is about. At the last level, you must find that out.
    pub names_page: bool,
    /// Whether it is one of the [`PLAIN_INCIDENTS`].
    pub is_plain: bool,
    /// The system at the start of the minute.
    healthy: Crawler,
}

impl Incident {
    /// The incident with a number from 1 to [`INCIDENTS`].
    #[must_use]
    pub fn new(number: u32) -> Incident {
        // Each six in a row have each culprit once.
        let mut random = Kind::Pcg32.seeded(stream(u64::from(number - 1) / 6, "culprit"));
        let culprit = shuffled(Part::ALL.to_vec(), &mut random)[((number - 1) % 6) as usize];
        let is_plain = number <= PLAIN_INCIDENTS;
        let level = match is_plain {
            true => (number - 1) / (PLAIN_INCIDENTS / LEVELS) + 1,
            false => (number - PLAIN_INCIDENTS - 1) / PER_LEVEL + 1,
        };
        let mut random = Kind::Pcg32.seeded(stream(number.into(), "incident"));
        // The wheel's first bug hides no edit, and Raft has only one.
        let has_second_bug = match culprit {
            _ if is_plain => false,
            Part::Wheel => true,
            Part::Raft => false,
            _ => random.below(2) == 0,
        };
        loop {
            let mut healthy = Crawler::new(random.next_u32().into());
            healthy.bugs.are_second = has_second_bug;
            let incident = Incident {
                culprit,
                symptom: Symptom::Stale(0),
                script: Vec::new(),
                names_page: is_plain || level < LEVELS,
                is_plain,
                healthy,
            };
            let incident = incident.draft(level as usize, &mut random);
            if let Some(incident) = incident.and_then(Incident::rehearsed) {
                return incident;
            }
        }
    }

    /// The system at the start of the minute, with the bug unless that part is repaired.
    #[must_use]
    pub fn start(&self, repaired: Option<Part>) -> Crawler {
        let mut crawler = self.healthy.clone();
        crawler.switch(self.culprit, true);
        if let Some(part) = repaired {
            crawler.switch(part, false);
        }
        crawler
    }

    /// Lets one tick of the minute pass.
    pub fn tick(&self, crawler: &mut Crawler, events: &mut Vec<Event>) {
        crawler.tick(events);
        let now = crawler.now;
        for (_, change) in self.script.iter().filter(|(at, _)| *at == now) {
            match *change {
                Change::Edit(page, word) => crawler.edit(page, word, events),
                Change::Fault(fault) => crawler.cause(fault, events),
            }
        }
    }

    /// The system at the end of the minute.
    #[must_use]
    pub fn end(&self, repaired: Option<Part>) -> Crawler {
        let mut crawler = self.start(repaired);
        while crawler.now < END {
            self.tick(&mut crawler, &mut Vec::new());
        }
        crawler
    }

    /// Whether the culprit has its [second bug](crate::Bugs::has_second).
    #[must_use]
    pub fn has_second_bug(&self) -> bool {
        self.healthy.bugs.are_second
    }

    /// Gives a new system its first half minute, and a script. The symptom is still unknown.
    fn draft(self, level: usize, random: &mut Random) -> Option<Incident> {
        let (culprit, mut incident) = (self.culprit, self);
        while incident.healthy.now < START {
            incident.healthy.tick(&mut Vec::new());
        }
        if incident.healthy.count(Standing::Found) < PAGES {
            return None;
        }
        let exposing = match culprit {
            Part::Raft => Some(Trouble::Partition),
            Part::Mvcc => Some(Trouble::IndexerCrash),
            _ => None,
        };
        let mut troubles = shuffled(Trouble::ALL.to_vec(), random);
        troubles.retain(|it| Some(*it) != exposing);
        // The number of faults must not tell whether one of them matters.
        troubles.splice(0..0, exposing);
        troubles.truncate(level + 1);
        if culprit == Part::Shuffle && incident.has_second_bug() {
            // That bug shows only while a worker stays down.
            troubles.retain(|it| *it != Trouble::WorkerCrash);
            let crash = Fault::Crash(Machine::Worker(random.below(WORKERS as u32) as usize));
            incident
                .script
                .push((FETCH_WINDOW.start, Change::Fault(crash)));
        }
        // Only a worker's trouble changes when pages are fetched, so it is planned before the edits.
        let (early, late): (Vec<Trouble>, _) = troubles.iter().partition(|it| it.hits_worker());
        for trouble in early {
            let at = FETCH_WINDOW.start + random.below(15 * SECOND);
            incident.plan(trouble, at, random)?;
        }
        let fetches = incident.fetches_to_edit(random)?;
        for &(page, at) in &fetches {
            let word = incident.other_word(page, random);
            let edited = (at / SECOND - 2 - random.below(3)) * SECOND;
            incident.script.push((edited, Change::Edit(page, word)));
        }
        if !incident.is_plain && incident.harms_visits() {
            incident.edit_unvisited_page(&fetches, random)?;
        }
        // The others hit a copy in transit, whether they harm it or not.
        for (trouble, &(_, at)) in late.into_iter().zip(&fetches) {
            incident.plan(trouble, at, random)?;
        }
        incident.script.sort_by_key(|(at, _)| *at);
        Some(incident)
    }

    fn other_word(&self, page: Page, random: &mut Random) -> &'static str {
        let others = NEWS.iter().filter(|it| **it != self.healthy.news[page]);
        shuffled(others.collect(), random)[0]
    }

    fn harms_visits(&self) -> bool {
        matches!(self.culprit, Part::Wheel | Part::Shuffle)
    }

    /// Scripts an edit of a page that the bug then keeps from being fetched.
    fn edit_unvisited_page(&mut self, edited: &[(Page, Tick)], random: &mut Random) -> Option<()> {
        let end = self.end(None);
        let last_fetch = |page: Page| end.fetcher.fetched[page].unwrap_or(0);
        let is_unvisited = |page: &Page| {
            last_fetch(*page) < FETCH_WINDOW.end - SECOND && edited.iter().all(|it| it.0 != *page)
        };
        let page = shuffled((0..PAGES).collect(), random)
            .into_iter()
            .find(is_unvisited)?;
        let first = last_fetch(page).max(FETCH_WINDOW.start) / SECOND + 1;
        let second = first + random.below(FETCH_WINDOW.end / SECOND - first);
        let word = self.other_word(page, random);
        self.script
            .push((second * SECOND, Change::Edit(page, word)));
        Some(())
    }

    /// The part that a page's way through the system accuses, at the end of the minute.
    #[must_use]
    pub fn suspect(broken: &Crawler, page: Page) -> Option<Part> {
        let text = SITES[page].text(&broken.news[page]);
        let Some(copy) = broken.copies[page].as_ref().filter(|it| it.text == text) else {
            let visit = broken.fetcher.visits[page].filter(|it| it.ended.is_none());
            return match visit.map(|it| it.started.unwrap_or(broken.now) - it.fired) {
                Some(waited) => (waited >= LONG_WAIT).then_some(Part::Shuffle),
                None => (broken.fetcher.due[page] + LONG_WAIT <= broken.now).then_some(Part::Wheel),
            };
        };
        match copy.damage {
            Some(Damage::Overwritten { .. }) => Some(Part::Ids),
            Some(Damage::Lost { .. }) => Some(Part::Raft),
            Some(Damage::Skipped { .. }) => Some(Part::Mvcc),
            None => copy.indexed.map(|_| Part::Postings),
        }
    }

    /// Scripts a fault that lasts from shortly before `at` until some time after it.
    fn plan(&mut self, trouble: Trouble, at: Tick, random: &mut Random) -> Option<()> {
        let (leader, _) = self.healthy.storage.leader()?;
        let worker = random.below(WORKERS as u32) as usize;
        let node = NODES[random.below(3) as usize];
        let follower = (leader + u64::from(random.below(2))) % 3 + 1;
        let outage = |machine| [Fault::Crash(machine), Fault::Restart(machine)].to_vec();
        let faults = match trouble {
            Trouble::WorkerCrash => outage(Machine::Worker(worker)),
            Trouble::ClockBack => vec![Fault::ClockBack(worker)],
            Trouble::NodeCrash => outage(Machine::Node(node)),
            Trouble::IndexerCrash => outage(Machine::Indexer),
            Trouble::Partition => vec![Fault::Isolate(follower), Fault::Heal],
        };
        let second = at / SECOND;
        let seconds = [second - 1 - random.below(3), second + 4 + random.below(2)];
        for (second, fault) in seconds.into_iter().zip(faults) {
            self.script.push((second * SECOND, Change::Fault(fault)));
        }
        Some(())
    }

    /// The fetches that will carry an edit. With shared worker IDs, two of them get the same ID.
    fn fetches_to_edit(&self, random: &mut Random) -> Option<Vec<(Page, Tick)>> {
        let (mut crawler, mut fetches) = (self.start(None), Vec::new());
        while crawler.now < FETCH_WINDOW.end {
            let mut events = Vec::new();
            self.tick(&mut crawler, &mut events);
            for event in events {
                if let Event::Visited(page, Outcome::Fetched(id)) = event
                    && FETCH_WINDOW.contains(&crawler.now)
                {
                    fetches.push((page, crawler.now, id));
                }
            }
        }
        let mut fetches = shuffled(fetches, random);
        if self.culprit == Part::Ids {
            let ids = Vec::from_iter(fetches.iter().map(|it| it.2));
            let is_repeated = |id: &&i64| ids.iter().filter(|it| it == id).count() > 1;
            let repeated = *ids.iter().find(is_repeated)?;
            let (twins, rest): (Vec<_>, _) = fetches.iter().partition(|it| it.2 == repeated);
            fetches = [twins, rest].concat();
        }
        let mut chosen: Vec<(Page, Tick)> = Vec::new();
        for (page, at, _) in fetches {
            if chosen.len() < EDITS && chosen.iter().all(|it| it.0 != page) {
                chosen.push((page, at));
            }
        }
        Some(chosen)
    }

    /// The incident with its symptom, if it is fair.
    fn rehearsed(mut self) -> Option<Incident> {
        let broken = self.end(None);
        let is_edited = |page: &Page| broken.edited[*page] > 0;
        let is_stale = |page: &Page| broken.age(*page) > FRESH;
        let is_missing = |page: &Page| broken.standing(*page) == Standing::Missing;
        // Several pages may have the symptom, and any of them is reported.
        let first = (self.script[0].0 / SECOND) as usize;
        let pages = || (first..first + PAGES).map(|it| it % PAGES);
        let mut edited = pages().filter(is_edited);
        let mut untouched = pages().filter(|it| !is_edited(it));
        self.symptom = match self.culprit {
            Part::Wheel if self.is_plain => {
                Symptom::Refused(untouched.find(|it| broken.fetcher.refused[*it] > 0)?)
            }
            Part::Shuffle if self.is_plain => Symptom::Stale(untouched.find(is_stale)?),
            _ => {
                let is_evidence = |page: &Page| {
                    self.is_plain || Incident::suspect(&broken, *page) == Some(self.culprit)
                };
                let page = edited.find(|page| is_missing(page) && is_evidence(page))?;
                let lists = broken.search_for(page).lists;
                Symptom::Missing(page, [0, 1].map(|at| lists[at].0.clone()))
            }
        };
        let may_be_stale = self.culprit == Part::Shuffle || self.harms_visits() && !self.is_plain;
        let is_stale_by_chance = !may_be_stale && broken.oldest() > FRESH;
        let mut repaired = self.start(Some(self.culprit));
        while repaired.now < END && repaired.oldest() <= FRESH {
            self.tick(&mut repaired, &mut Vec::new());
        }
        let is_cured = repaired.oldest() <= FRESH && repaired.count(Standing::Found) == PAGES;
        (is_cured && !is_stale_by_chance).then_some(self)
    }
}

/// A kind of fault.
#[derive(Clone, Copy, PartialEq)]
enum Trouble {
    WorkerCrash,
    ClockBack,
    NodeCrash,
    Partition,
    IndexerCrash,
}

impl Trouble {
    const ALL: [Trouble; 5] = [
        Trouble::WorkerCrash,
        Trouble::ClockBack,
        Trouble::NodeCrash,
        Trouble::Partition,
        Trouble::IndexerCrash,
    ];

    fn hits_worker(self) -> bool {
        matches!(self, Trouble::WorkerCrash | Trouble::ClockBack)
    }
}

fn shuffled<T>(mut items: Vec<T>, random: &mut Random) -> Vec<T> {
    for last in (1..items.len()).rev() {
        items.swap(last, random.below(last as u32 + 1) as usize);
    }
    items
}
