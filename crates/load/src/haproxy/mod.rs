//! HAProxy's backends, after the sources of version 2.6.
//!
//! A request that was refused is tried again on the **same** server, unless `option redispatch` lets it go: with turns and
//! counts at once, with hashes at the last retry. Other errors are retried only if `retry-on` names them. Nobody is left out for
//! failures, unless `observe` watches the answers.
//!
//! Left out: queues (who finds every server full gets none, and waits at the caller's), health checks of HAProxy's own, cookies,
//! `slowstart`, and the methods `uri`, `url_param`, `rdp-cookie` and `random`.

mod hash;
mod least;
mod observe;
mod retry;
mod ring;
mod round_robin;
mod table;

pub use hash::{Function, HashType};
pub use observe::{Layer, Observe, OnError};
pub use retry::RetryOn;

use crate::{Key, Outcome, Reaction};
use least::Arrivals;
use observe::Health;
use ring::Ring;
use round_robin::RoundRobin;
use table::Table;

/// `balance`: how a backend chooses among its servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Balance {
    /// `roundrobin`: each in its turn, as often as its weight says.
    RoundRobin,
    /// `static-rr`: the same from a table.
    StaticRr,
    /// `leastconn`: the fewest open requests for its weight.
    LeastConn,
    /// `first`: the first one with a free slot, so that the last ones can be switched off.
    First,
    /// `source`: by the client's address.
    Source,
    /// `hdr(name)`: by the value of a header. Without one, in turn.
    Header,
}

/// A line `server` of a backend.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Server {
    /// Its share, up to 256; with 0 it gets nothing.
    pub weight: u32,
    /// No more open requests than this; 0 is any number.
    pub maxconn: u32,
    /// Used only when none of the others can be.
    pub backup: bool,
    /// `disabled`: never used.
    pub disabled: bool,
}

impl Default for Server {
    fn default() -> Self {
        Server {
            weight: 1,
            maxconn: 0,
            backup: false,
            disabled: false,
        }
    }
}

/// The settings of a backend.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Settings {
    /// `balance`
    pub balance: Balance,
    /// `hash-type`
    pub hash: HashType,
    /// `hash-balance-factor`: no server of a ring has more than this percentage of its share; 0 is off.
    pub balance_factor: u32,
    /// `option allbackups`: not only the first backup works.
    pub all_backups: bool,
    /// `retries`
    pub retries: u32,
    /// `option redispatch`: at which retries another server may be chosen. 3 is at every third, -1 at the last one.
    pub redispatch: Option<i32>,
    /// `retry-on`
    pub retry_on: RetryOn,
    /// `observe` on every server
    pub observe: Option<Observe>,
}

impl Settings {
    /// The defaults of a backend with this method.
    #[must_use]
    pub fn new(balance: Balance) -> Self {
        Settings {
            balance,
            hash: HashType::default(),
            balance_factor: 0,
            all_backups: false,
            retries: 3,
            redispatch: None,
            retry_on: RetryOn::default(),
            observe: None,
        }
    }
}

/// HAProxy counts weights in sixteenths, so that a slow start can be smooth.
const SCALE: u32 = 16;

/// The largest weight, in sixteenths.
const MAX_WEIGHT: u32 = 256 * SCALE;

#[derive(Clone, Debug)]
struct Member {
    weight: u32,
    maxconn: u32,
    backup: bool,
    is_up: bool,
    open: u32,
    health: Health,
}

impl Member {
    fn has_room(&self) -> bool {
        self.maxconn == 0 || self.open < self.maxconn
    }
}

/// The lookup structure of the method: of the main servers, and of the backups.
#[derive(Clone, Debug)]
enum Lookup {
    RoundRobin([RoundRobin; 2]),
    /// One table for both, of those who have the requests now.
    Table(Table),
    LeastConn(Arrivals),
    First,
    Ring([Ring; 2]),
}

/// The servers, and what is known of them.
#[derive(Clone, Debug)]
pub struct Backend {
    settings: Settings,
    members: Vec<Member>,
    lookup: Lookup,
    open: u32,
}

/// The state of a request between its attempts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Request {
    /// The server that has it, or will have it again.
    server: Option<usize>,
    /// The one that it was taken from.
    left: Option<usize>,
    retries: u32,
    redispatched: bool,
}

impl Request {
    /// How often it was tried again.
    #[must_use]
    pub fn retries(&self) -> u32 {
        self.retries
    }

    /// Whether it has changed its server.
    #[must_use]
    pub fn was_redispatched(&self) -> bool {
        self.redispatched
    }
}

impl Backend {
    /// A backend on which nothing has happened yet.
    ///
    /// # Panics
    /// If a weight is above 256, which HAProxy refuses too.
    #[must_use]
    pub fn new(settings: Settings, servers: &[Server]) -> Self {
        let member = |server: &Server| {
            assert!(server.weight <= 256, "a weight of {}", server.weight);
            Member {
                weight: server.weight * SCALE,
                maxconn: server.maxconn,
                backup: server.backup,
                is_up: !server.disabled && server.weight > 0,
                open: 0,
                health: Health::new(),
            }
        };
        let members: Vec<Member> = servers.iter().map(member).collect();
        let is_hash = matches!(settings.balance, Balance::Source | Balance::Header);
        let lookup = match settings.balance {
            Balance::RoundRobin => {
                Lookup::RoundRobin([false, true].map(|backup| RoundRobin::new(&members, backup)))
            }
            Balance::LeastConn => Lookup::LeastConn(Arrivals::new(members.len())),
            Balance::First => Lookup::First,
            _ if is_hash && settings.hash.consistent => {
                Lookup::Ring([false, true].map(|backup| Ring::new(&members, backup)))
            }
            _ => Lookup::Table(Table::new(&members, settings.all_backups)),
        };
        Backend {
            settings,
            members,
            lookup,
            open: 0,
        }
    }

    /// The server for the next attempt of a request, which then has one more open request. Begin with `Request::default()`.
    /// `None` is a 503 if [nobody is up](Self::is_up), else all are full.
    pub fn choose(&mut self, request: &mut Request, key: Key) -> Option<usize> {
        if request.server.is_some() {
            return request.server;
        }
        let chosen = self.pick(key, request.left);
        if request.left.is_some() && chosen != request.left {
            request.redispatched = true;
        }
        let server = chosen?;
        self.members[server].open += 1;
        self.open += 1;
        self.moved(server);
        request.server = chosen;
        chosen
    }

    /// How the attempt went. The server keeps its open request while the request stays with it.
    ///
    /// # Panics
    /// If no server has the request.
    pub fn ended(&mut self, request: &mut Request, outcome: Outcome) -> Reaction {
        let server = request.server.expect("a server has the request");
        let again =
            self.settings.retry_on.lists(outcome) && request.retries < self.settings.retries;
        // An answer that is thrown away is not held against the server, a refused connection is.
        if !again || outcome == Outcome::Refused {
            self.observe(server, outcome);
        }
        if again {
            request.retries += 1;
            if self.may_leave(server, request.retries) {
                self.release(server);
                (request.server, request.left) = (None, Some(server));
            }
            return Reaction::Again;
        }
        self.release(server);
        request.server = None;
        Reaction::Answer(match outcome {
            Outcome::Refused => 503,
            Outcome::Cut => 502,
            Outcome::TimedOut => 504,
            Outcome::Status(status) => status,
        })
    }

    /// How many requests are open at a server.
    #[must_use]
    pub fn open(&self, server: usize) -> u32 {
        self.members[server].open
    }

    /// Whether a server takes part.
    #[must_use]
    pub fn is_up(&self, server: usize) -> bool {
        self.members[server].is_up
    }

    fn release(&mut self, server: usize) {
        self.members[server].open -= 1;
        self.open -= 1;
        self.moved(server);
    }

    fn moved(&mut self, server: usize) {
        if let Lookup::LeastConn(arrivals) = &mut self.lookup {
            arrivals.moved(server, &self.members[server]);
        }
    }

    fn up(&self, backup: bool) -> impl Iterator<Item = usize> {
        let members = self.members.iter().enumerate();
        members
            .filter(move |(_, member)| member.is_up && member.backup == backup)
            .map(|(server, _)| server)
    }

    /// Chooses; `left` comes again only if there is nobody else, or a table says so.
    fn pick(&mut self, key: Key, left: Option<usize>) -> Option<usize> {
        let backup = self.up(false).next().is_none();
        let first = self.up(backup).next()?;
        let is_lone_backup = backup && !self.settings.all_backups;
        if is_lone_backup && !matches!(self.lookup, Lookup::Table(_)) {
            return Some(first);
        }
        // Who is alone needs no hash.
        let is_alone = is_lone_backup || self.up(backup).nth(1).is_none();
        let hash = match self.settings.balance {
            Balance::Source | Balance::Header if is_alone => Some(0),
            Balance::Source | Balance::Header => self.settings.hash.of(key),
            _ => None,
        };
        let group = usize::from(backup);
        let members = &self.members;
        let has_room = |server: usize| members[server].has_room();
        match &mut self.lookup {
            Lookup::RoundRobin(groups) => groups[group].next(left, has_room),
            Lookup::Table(table) => match hash {
                Some(hash) => table.at(hash),
                None => table.next(left, has_room),
            },
            Lookup::Ring(groups) => match hash {
                Some(hash) => {
                    let limit = ring::Limit::new(self.settings.balance_factor, self.open, members);
                    groups[group].nearest(hash, left, |server| limit.allows(members, server))
                }
                None => groups[group].next(left, has_room),
            },
            Lookup::LeastConn(arrivals) => arrivals.fewest(members, backup, left),
            Lookup::First => {
                let mut free = (0..members.len()).filter(|server| {
                    let member = &members[*server];
                    member.is_up && member.backup == backup && member.has_room()
                });
                let first = free.next();
                match first {
                    Some(_) if first == left => free.next().or(first),
                    _ => first,
                }
            }
        }
    }

    fn observe(&mut self, server: usize, outcome: Outcome) {
        let Some(observe) = &self.settings.observe else {
            return;
        };
        let member = &mut self.members[server];
        if member.is_up && member.health.is_down_after(observe, outcome) {
            self.mark_down(server);
        }
    }

    /// A health check of a server has passed.
    pub fn passed_check(&mut self, server: usize) {
        if let Some(observe) = &self.settings.observe {
            self.members[server].health.passed(observe);
        }
    }

    /// Takes a server out for good, as an operator or too many errors do.
    pub fn mark_down(&mut self, server: usize) {
        if !std::mem::take(&mut self.members[server].is_up) {
            return;
        }
        let backup = self.members[server].backup;
        let group = usize::from(backup);
        match &mut self.lookup {
            Lookup::RoundRobin(groups) => groups[group].remove(server),
            Lookup::Table(table) => table.build(&self.members),
            Lookup::Ring(groups) => groups[group].remove(server),
            Lookup::LeastConn(_) | Lookup::First => {}
        }
    }
}
