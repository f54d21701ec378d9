//! Five Raft nodes and the messages between them, so slow that one can watch.
//!
//! Time goes in moments. In each, every node that is up ticks once; a message travels for [`TRAVEL`] of them. What a node
//! does with a tick or a message is [`raft`]'s doing.

use std::collections::VecDeque;

use raft::{Config, Message, MessageKind, Node, NodeId, Role, Storage};

/// How many nodes there are.
pub const NODES: usize = 5;
/// How many make a majority.
pub const MAJORITY: usize = NODES / 2 + 1;
/// Moments from sender to receiver.
pub const TRAVEL: usize = 12;
/// Moments between two heartbeats of a leader.
const HEARTBEAT: u64 = 25;
/// The shortest time without a word from a leader after which a node asks for votes, and by how much it may be longer.
const ELECTION: u64 = 50;
const SPREAD: u64 = 100;
/// Gives node 3 the first term.
const SEED: u64 = 1;

/// Nodes, their disks, and what is under way.
pub struct Cluster {
    computers: Vec<Computer>,
    /// In the order of sending, which is that of arriving: all take as long.
    under_way: VecDeque<Message>,
    flights: Vec<Flight>,
    now: usize,
}

struct Computer {
    config: Config,
    life: Life,
}

enum Life {
    Up(Box<Node>),
    Down(Box<Storage>),
}

/// A message that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Flight {
    /// The sender.
    pub from: NodeId,
    /// The addressee.
    pub to: NodeId,
    /// Its type.
    pub kind: Kind,
    /// When it was sent.
    pub sent: usize,
    /// Nobody was there to take it.
    pub lost: bool,
}

/// The type of a message, as far as one has to know here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// 'I lead': a heartbeat, or an entry for the log.
    Leads,
    /// Its answer.
    Heard,
    /// 'Vote for me.'
    Asks,
    /// 'Yes.'
    Yes,
    /// 'No.'
    No,
}

/// A node as it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Seen {
    /// Its role; none if it is down.
    pub role: Option<Role>,
    /// Its term: on disk, so it outlives the node.
    pub term: u64,
    /// How many voted for it, itself among them.
    pub votes: usize,
    /// Moments until it asks for votes, and the longest there can be.
    pub patience: [u64; 2],
}

impl Cluster {
    /// Five nodes that have just started, without a leader.
    pub fn new() -> Cluster {
        let computer = |id: NodeId| {
            let config = Config {
                election_timeout_ticks: ELECTION,
                election_spread_ticks: Some(SPREAD),
                heartbeat_timeout_ticks: HEARTBEAT,
                // A leader that a majority no longer answers steps down.
                check_quorum: true,
                seed: SEED * 1000 + id,
                ..Config::new(id)
            };
            let disk = Storage::founded_by(1..=NODES as NodeId);
            Computer {
                life: start(&config, disk),
                config,
            }
        };
        Cluster {
            computers: (1..=NODES as NodeId).map(computer).collect(),
            under_way: VecDeque::new(),
            flights: Vec::new(),
            now: 0,
        }
    }

    /// Lets a moment pass.
    pub fn step(&mut self) {
        self.now += 1;
        for at in 0..NODES {
            if let Life::Up(node) = &mut self.computers[at].life {
                node.tick();
            }
            self.work(at);
        }
        while let Some(arriving) = self.flights.len().checked_sub(self.under_way.len()) {
            let due = |flight: &Flight| flight.sent + TRAVEL <= self.now;
            if !self.flights.get(arriving).is_some_and(due) {
                break;
            }
            let message = self.under_way.pop_front().expect("it is under way");
            let at = place(message.to);
            match &mut self.computers[at].life {
                // What a node can't use, it drops: an old answer, say.
                Life::Up(node) => drop(node.step(message)),
                Life::Down(_) => self.flights[arriving].lost = true,
            }
            self.work(at);
        }
    }

    /// Kills a node, or starts it again from its disk.
    pub fn toggle(&mut self, id: NodeId) {
        let Computer { config, life } = &mut self.computers[place(id)];
        *life = match life {
            Life::Up(node) => Life::Down(Box::new(node.storage().clone())),
            Life::Down(disk) => {
                // Another life, another series of random waits.
                config.seed += NODES as u64;
                start(config, (**disk).clone())
            }
        };
    }

    /// Does what a node asks for: writes to its disk, and posts its messages.
    fn work(&mut self, at: usize) {
        let Life::Up(node) = &mut self.computers[at].life else {
            return;
        };
        while node.has_ready() {
            let ready = node.ready();
            let disk = node.storage_mut();
            if let Some(hard_state) = ready.hard_state {
                disk.set_hard_state(hard_state);
            }
            disk.append(&ready.entries);
            for message in ready.messages {
                self.flights.push(Flight {
                    from: message.from,
                    to: message.to,
                    kind: Kind::of(&message),
                    sent: self.now,
                    lost: false,
                });
                self.under_way.push_back(message);
            }
            node.advance();
        }
    }

    /// Every message that was ever sent, in the order of sending.
    pub fn flights(&self) -> &[Flight] {
        &self.flights
    }

    /// The nodes as they are now.
    pub fn seen(&self) -> [Seen; NODES] {
        std::array::from_fn(|at| match &self.computers[at].life {
            Life::Up(node) => {
                let (elapsed, timeout) = node.election_timer();
                let votes = node.tracker().votes.values().filter(|yes| **yes).count();
                Seen {
                    role: Some(node.role()),
                    term: node.term(),
                    votes,
                    patience: [timeout.saturating_sub(elapsed), ELECTION + SPREAD],
                }
            }
            Life::Down(disk) => Seen {
                role: None,
                term: disk.hard_state().term,
                votes: 0,
                patience: [0, 1],
            },
        })
    }
}

fn start(config: &Config, disk: Storage) -> Life {
    let node = Node::new(config.clone(), disk).expect("a node starts from what it wrote");
    Life::Up(Box::new(node))
}

/// Where a node stands in a list of them.
pub fn place(id: NodeId) -> usize {
    id as usize - 1
}

impl Kind {
    fn of(message: &Message) -> Kind {
        match message.kind {
            MessageKind::Vote => Kind::Asks,
            MessageKind::VoteResp if message.is_rejection => Kind::No,
            MessageKind::VoteResp => Kind::Yes,
            kind if kind.is_response() => Kind::Heard,
            _ => Kind::Leads,
        }
    }
}
