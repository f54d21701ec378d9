//! The whole system: it passes copies from part to part, takes faults, and compares a search with
//! the truth, which is the sites' own text.

use balance::generator::{Generator as Random, Kind};
use raft::{NodeId, Term};
use sim::Action;

use crate::fault::{Bugs, Fault, Machine, Part};
use crate::fetching::{CLOCK_STEP, Fetcher, Outcome, Visit};
use crate::indexing::{Indexer, Search};
use crate::storage::{NODES, Storage};
use crate::town::{NEWS, PAGES, Page, SITES};
use crate::{SECOND, Tick, stream};

/// The age that a copy may reach, and the time within which a search must find an edit.
pub const FRESH: Tick = 30 * SECOND;

/// The time between two edits by the owners.
const EDIT_INTERVAL: Tick = 6 * SECOND;
/// The time that a copy takes from its worker to the leader.
const SEND_TIME: Tick = SECOND / 2;

/// A fetched copy whose text was new, and what has become of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PageCopy {
    /// Its Snowflake ID.
    pub id: i64,
    /// The page's text.
    pub text: String,
    /// The visit that has fetched it.
    pub visit: Visit,
    /// When that ended.
    pub fetched: Tick,
    /// The latest leader that it was sent to.
    pub sent_to: Option<(NodeId, Term)>,
    /// Its acknowledgement.
    pub stored: Option<Stored>,
    /// When the indexer read it.
    pub indexed: Option<Tick>,
    /// What a bug has done to it.
    pub damage: Option<Damage>,
}

/// The acknowledgement of a write.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stored {
    /// When it came.
    pub at: Tick,
    /// The nodes whose logs had the write then.
    pub nodes: Vec<NodeId>,
    /// The write's revision.
    pub revision: i64,
}

/// What can happen to an acknowledged copy, but only with a bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Damage {
    /// A copy of another page has the same ID.
    Overwritten {
        /// That page.
        by: Page,
        /// The revision of its write.
        revision: i64,
    },
    /// A new leader does not have it.
    Lost {
        /// That leader.
        leader: NodeId,
        /// Since when it serves clients.
        since: Tick,
    },
    /// The indexer has jumped over its revision.
    Skipped {
        /// The last revision that it read before.
        after: i64,
        /// The first that it asked for then.
        resumed: i64,
    },
}

/// Whether a search finds a page by its present words.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It does.
    Found,
    /// Not yet, but the page was edited no longer than [`FRESH`] ago.
    OnItsWay,
    /// It does not, although there was time.
    Missing,
}

/// What a tick reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Event {
    /// A page has this news now.
    Edited(Page, String),
    /// A fault has begun or ended.
    Fault(Fault),
    /// A visit has ended.
    Visited(Page, Outcome),
    /// A node serves clients, as the leader of this term.
    Elected(NodeId, Term),
    /// The write of a copy with this ID was acknowledged.
    Stored(Page, i64),
    /// A bug has hit a page's copy.
    Damaged(Page, Damage),
    /// A search now finds a page by this news.
    Found(Page, String),
}

/// The town, and the search engine that crawls it.
#[derive(Clone, Debug, PartialEq)]
pub struct Crawler {
    /// The time.
    pub now: Tick,
    /// The word of each page that its owner edits.
    pub news: [String; PAGES],
    /// When each page was last edited; 0 if never.
    pub edited: [Tick; PAGES],
    /// Whether the owners edit their pages by themselves.
    pub has_busy_owners: bool,
    /// Parts 1 to 3.
    pub fetcher: Fetcher,
    /// Parts 4 and 5.
    pub storage: Storage,
    /// Parts 5 and 6.
    pub indexer: Indexer,
    /// Each page's latest copy with a new text.
    pub copies: [Option<PageCopy>; PAGES],
    /// All damage so far.
    pub damages: Vec<Damage>,
    pub(crate) bugs: Bugs,
    is_found: [bool; PAGES],
    owners: Random,
}

impl Crawler {
    /// A system that has just started: it has no leader, and has fetched nothing.
    #[must_use]
    pub fn new(seed: u64) -> Crawler {
        Crawler {
            now: 0,
            news: std::array::from_fn(|page| NEWS[page % NEWS.len()].to_owned()),
            edited: [0; PAGES],
            has_busy_owners: false,
            fetcher: Fetcher::new(seed),
            storage: Storage::new(seed),
            indexer: Indexer::new(),
            copies: Default::default(),
            damages: Vec::new(),
            bugs: Bugs::default(),
            is_found: [false; PAGES],
            owners: Kind::Pcg32.seeded(stream(seed, "owners")),
        }
    }

    /// Lets a quarter of a second pass.
    pub fn tick(&mut self, events: &mut Vec<Event>) {
        self.now += 1;
        if self.has_busy_owners && self.now.is_multiple_of(EDIT_INTERVAL) {
            self.let_an_owner_edit(events);
        }
        if self.now.is_multiple_of(SECOND) {
            self.index(events);
        }
        for (page, outcome) in self.fetcher.tick(self.now, self.bugs) {
            events.push(Event::Visited(page, outcome));
            if let Outcome::Fetched(id) = outcome {
                self.keep_if_new(page, id);
            }
        }
        self.send_writes();
        let before = (self.storage.leader(), self.storage.store().revision());
        self.storage.tick();
        let Some((node, term)) = self.storage.leader() else {
            return;
        };
        if before.0 != Some((node, term)) {
            events.push(Event::Elected(node, term));
        }
        if before != (Some((node, term)), self.storage.store().revision()) {
            (0..PAGES).for_each(|page| self.look_up_copy(page, node, events));
        }
    }

    /// An unchanged page is not written again. So a later visit does not bring back a lost copy.
    fn keep_if_new(&mut self, page: Page, id: i64) {
        let text = SITES[page].text(&self.news[page]);
        if self.copies[page].as_ref().is_none_or(|it| it.text != text) {
            self.copies[page] = Some(PageCopy {
                id,
                text,
                visit: self.fetcher.visits[page].expect("it has just ended"),
                fetched: self.now,
                sent_to: None,
                stored: None,
                indexed: None,
                damage: None,
            });
        }
    }

    /// Sends each unacknowledged copy to the leader, and again to each new one.
    fn send_writes(&mut self) {
        let Some(leader) = self.storage.leader() else {
            return;
        };
        for (page, copy) in self.copies.iter_mut().enumerate() {
            let Some(copy) = copy.as_mut().filter(|it| it.stored.is_none()) else {
                continue;
            };
            if copy.sent_to != Some(leader) && self.now >= copy.fetched + SEND_TIME {
                self.storage.propose(leader.0, copy.id, page, &copy.text);
                copy.sent_to = Some(leader);
            }
        }
    }

    /// Acknowledges a copy once the leader has applied it, and notes it if that is undone later.
    fn look_up_copy(&mut self, page: Page, leader: NodeId, events: &mut Vec<Event>) {
        let Some(copy) = &mut self.copies[page] else {
            return;
        };
        let versions = self.storage.versions(copy.id);
        let own = versions.iter().find(|it| it.page == page);
        if let Some(own) = own.filter(|_| copy.stored.is_none()) {
            copy.stored = Some(Stored {
                at: self.now,
                nodes: self.storage.holders(copy.id, page),
                revision: own.revision,
            });
            events.push(Event::Stored(page, copy.id));
        }
        let damage = match (own, versions.last()) {
            (None, _) if copy.stored.is_some() => Damage::Lost {
                leader,
                since: self.now,
            },
            (Some(_), Some(last)) if last.page != page => Damage::Overwritten {
                by: last.page,
                revision: last.revision,
            },
            _ => return,
        };
        self.note(page, damage, events);
    }

    fn index(&mut self, events: &mut Vec<Event>) {
        if self.indexer.poll(&mut self.storage, self.bugs) {
            self.compare_with_sites(events);
        }
        for page in 0..PAGES {
            let Some(copy) = self.copies[page].as_mut().filter(|it| it.indexed.is_none()) else {
                continue;
            };
            let document = self.indexer.documents[page].as_ref();
            copy.indexed = document.filter(|it| it.id == copy.id).map(|_| self.now);
            let revision = copy.stored.as_ref().map_or(0, |it| it.revision);
            if let Some(gap) = self.indexer.gaps.iter().find(|it| it.contains(&revision)) {
                let (after, resumed) = (gap.start - 1, gap.end);
                self.note(page, Damage::Skipped { after, resumed }, events);
            }
        }
    }

    fn note(&mut self, page: Page, damage: Damage, events: &mut Vec<Event>) {
        if let Some(copy) = self.copies[page].as_mut().filter(|it| it.damage.is_none()) {
            copy.damage = Some(damage);
            self.damages.push(damage);
            events.push(Event::Damaged(page, damage));
        }
    }

    /// An owner leaves a page alone until a search finds it, so no edit covers up a bug's damage.
    fn let_an_owner_edit(&mut self, events: &mut Vec<Event>) {
        let page = self.owners.below(PAGES as u32) as Page;
        let word = NEWS[self.owners.below(NEWS.len() as u32) as usize];
        // A word that you have put on a page stays there.
        if self.is_found[page] && self.news[page] != word && NEWS.contains(&&*self.news[page]) {
            self.edit(page, word, events);
        }
    }

    /// Replaces a page's news by a word, which must be one term.
    pub fn edit(&mut self, page: Page, word: &str, events: &mut Vec<Event>) {
        (self.news[page], self.edited[page]) = (word.to_owned(), self.now);
        events.push(Event::Edited(page, word.to_owned()));
        self.compare_with_sites(events);
    }

    /// Causes or ends a fault. Crashing a machine that is down changes nothing, and likewise a restart.
    pub fn cause(&mut self, fault: Fault, events: &mut Vec<Event>) {
        let storage = &mut self.storage;
        match fault {
            Fault::Crash(Machine::Worker(worker)) => self.fetcher.crash(worker, self.bugs),
            Fault::Restart(Machine::Worker(worker)) => self.fetcher.workers[worker].is_up = true,
            Fault::Crash(Machine::Node(node)) => _ = storage.act(&Action::Crash(node)),
            Fault::Restart(Machine::Node(node)) => _ = storage.act(&Action::Restart(node)),
            Fault::Crash(Machine::Indexer) => self.indexer.crash(storage),
            Fault::Restart(Machine::Indexer) => self.indexer.is_up = true,
            Fault::Cut(a, b) => storage.set_link(a, b, false),
            Fault::Isolate(node) => {
                for other in NODES.into_iter().filter(|it| *it != node) {
                    storage.set_link(node, other, false);
                }
            }
            Fault::Heal => {
                for (a, b) in [(1, 2), (1, 3), (2, 3)] {
                    storage.set_link(a, b, true);
                }
            }
            Fault::ClockBack(worker) => self.fetcher.workers[worker].clock_lag += CLOCK_STEP,
        }
        events.push(Event::Fault(fault));
    }

    /// Whether a machine is running.
    #[must_use]
    pub fn is_up(&self, machine: Machine) -> bool {
        match machine {
            Machine::Worker(worker) => self.fetcher.workers[worker].is_up,
            Machine::Node(node) => self.storage.cluster.node(node).is_some(),
            Machine::Indexer => self.indexer.is_up,
        }
    }

    /// The bugs that are on.
    #[must_use]
    pub fn bugs(&self) -> Bugs {
        self.bugs
    }

    /// Switches a part's bug. Switching it off undoes none of its damage.
    pub fn switch(&mut self, part: Part, is_on: bool) {
        self.bugs.set(part, is_on);
        match part {
            Part::Ids => self.fetcher.share_worker_ids(self.bugs.has_first(part)),
            Part::Raft => self.storage.set_rule("votes-need-up-to-date-log", !is_on),
            Part::Postings => self.compare_with_sites(&mut Vec::new()),
            Part::Wheel | Part::Shuffle | Part::Mvcc => {}
        }
    }

    /// Answers an AND query of one or two terms from the index.
    #[must_use]
    pub fn search(&self, terms: &[&str]) -> Search {
        self.indexer.search(terms, self.bugs)
    }

    /// Whether a site's page has all of these words now.
    #[must_use]
    pub fn has_words(&self, page: Page, terms: &[&str]) -> bool {
        let has = |term: &&str| SITES[page].topics.contains(term) || self.news[page] == *term;
        terms.iter().all(has)
    }

    /// The search for a page's news with one of its topics: one that misses the page, if either does.
    #[must_use]
    pub fn search_for(&self, page: Page) -> Search {
        let search = |topic| self.search(&[&self.news[page], topic]);
        let [first, second] = SITES[page].topics.map(search);
        match first.hits.contains(&page) && !second.hits.contains(&page) {
            true => second,
            false => first,
        }
    }

    fn compare_with_sites(&mut self, events: &mut Vec<Event>) {
        for page in 0..PAGES {
            let is_found = self.search_for(page).hits.contains(&page);
            if is_found && !self.is_found[page] {
                events.push(Event::Found(page, self.news[page].clone()));
            }
            self.is_found[page] = is_found;
        }
    }

    /// Whether a search finds a page.
    #[must_use]
    pub fn standing(&self, page: Page) -> Standing {
        match self.is_found[page] {
            true => Standing::Found,
            false if self.now - self.edited[page] <= FRESH => Standing::OnItsWay,
            false => Standing::Missing,
        }
    }

    /// The number of pages with this standing.
    #[must_use]
    pub fn count(&self, standing: Standing) -> usize {
        let standings = (0..PAGES).map(|page| self.standing(page));
        standings.filter(|it| *it == standing).count()
    }

    /// The time since a page was last fetched, or since the start.
    #[must_use]
    pub fn age(&self, page: Page) -> Tick {
        self.now - self.fetcher.fetched[page].unwrap_or(0)
    }

    /// The greatest [age](Crawler::age).
    #[must_use]
    pub fn oldest(&self) -> Tick {
        (0..PAGES).map(|page| self.age(page)).fold(0, Tick::max)
    }

    /// The number of visits that sites have refused.
    #[must_use]
    pub fn too_early(&self) -> u32 {
        self.fetcher.refused.iter().sum()
    }
}
