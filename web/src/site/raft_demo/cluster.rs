//! Five Raft nodes and the network between them, slowed down enough to watch.
//!
//! Time advances in ticks. Every running node ticks once per step, and a message takes [`LATENCY`] ticks to arrive.
//! [`raft`] decides how a node handles ticks and messages.

use std::collections::VecDeque;

use raft::{Config, Message, MessageKind, Node, NodeId, Role, Storage};

/// The number of nodes.
pub(crate) const NODES: usize = 5;
/// The size of a majority.
pub(crate) const MAJORITY: usize = NODES / 2 + 1;
/// The ticks that a message takes from sender to receiver.
pub(crate) const LATENCY: usize = 12;
/// The heartbeat interval, in ticks.
const HEARTBEAT: u64 = 25;
/// The minimum election timeout, and the range of its random extension, in ticks.
const ELECTION_TIMEOUT: u64 = 50;
const ELECTION_SPREAD: u64 = 100;
/// With this seed, node 3 wins the first election.
const SEED: u64 = 1;

/// The nodes, their disks, and the messages in flight.
pub(crate) struct Cluster {
    computers: Vec<Machine>,
    /// In send order, which is also arrival order because latency is constant.
    under_way: VecDeque<Message>,
    flights: Vec<SentMessage>,
    now: usize,
}

struct Machine {
    config: Config,
    life: NodeState,
}

enum NodeState {
    Up(Box<Node>),
    Down(Box<Storage>),
}

/// A message that was sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SentMessage {
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// Its type.
    pub kind: MessageType,
    /// The tick at which it was sent.
    pub sent: usize,
    /// Whether the receiver was down when it arrived.
    pub lost: bool,
}

/// The type of a message, in as much detail as the picture needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MessageType {
    /// A heartbeat or a log append.
    Append,
    /// The response to a heartbeat or append.
    AppendResponse,
    /// A vote request.
    VoteRequest,
    /// A granted vote.
    VoteGranted,
    /// A rejected vote.
    VoteRejected,
}

/// A snapshot of a node, for drawing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct NodeSnapshot {
    /// Its role; none if it is down.
    pub role: Option<Role>,
    /// Its term, which is persisted and so survives a crash.
    pub term: u64,
    /// The votes that it has received, including its own.
    pub votes: usize,
    /// The ticks left until its election timeout, and the longest possible timeout.
    pub patience: [u64; 2],
}

impl Cluster {
    /// Five nodes that have just started, without a leader.
    pub(crate) fn new() -> Cluster {
        let computer = |id: NodeId| {
            let config = Config {
                election_timeout_ticks: ELECTION_TIMEOUT,
                election_spread_ticks: Some(ELECTION_SPREAD),
                heartbeat_timeout_ticks: HEARTBEAT,
                // A leader that no longer hears from a majority steps down.
                check_quorum: true,
                seed: SEED * 1000 + id,
                ..Config::new(id)
            };
            let disk = Storage::founded_by(1..=NODES as NodeId);
            Machine {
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

    /// Advances by one tick.
    pub(crate) fn step(&mut self) {
        self.now += 1;
        for at in 0..NODES {
            if let NodeState::Up(node) = &mut self.computers[at].life {
                node.tick();
            }
            self.handle_ready(at);
        }
        while let Some(arriving) = self.flights.len().checked_sub(self.under_way.len()) {
            let due = |flight: &SentMessage| flight.sent + LATENCY <= self.now;
            if !self.flights.get(arriving).is_some_and(due) {
                break;
            }
            let message = self.under_way.pop_front().expect("it is under way");
            let at = node_index(message.to);
            match &mut self.computers[at].life {
                // A node drops messages that it cannot use, such as stale responses.
                NodeState::Up(node) => drop(node.step(message)),
                NodeState::Down(_) => self.flights[arriving].lost = true,
            }
            self.handle_ready(at);
        }
    }

    /// Kills a node, or restarts it from its disk.
    pub(crate) fn toggle(&mut self, id: NodeId) {
        let Machine { config, life } = &mut self.computers[node_index(id)];
        *life = match life {
            NodeState::Up(node) => NodeState::Down(Box::new(node.storage().clone())),
            NodeState::Down(disk) => {
                // A new seed, so that the restarted node draws different election timeouts.
                config.seed += NODES as u64;
                start(config, (**disk).clone())
            }
        };
    }

    /// Handles a node's `Ready`: persists its state and sends its messages.
    fn handle_ready(&mut self, at: usize) {
        let NodeState::Up(node) = &mut self.computers[at].life else {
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
                self.flights.push(SentMessage {
                    from: message.from,
                    to: message.to,
                    kind: MessageType::of(&message),
                    sent: self.now,
                    lost: false,
                });
                self.under_way.push_back(message);
            }
            node.advance();
        }
    }

    /// Every message ever sent, in send order.
    pub(crate) fn flights(&self) -> &[SentMessage] {
        &self.flights
    }

    /// The current snapshots of the nodes.
    pub(crate) fn snapshots(&self) -> [NodeSnapshot; NODES] {
        std::array::from_fn(|at| match &self.computers[at].life {
            NodeState::Up(node) => {
                let (elapsed, timeout) = node.election_timer();
                let votes = node.tracker().votes.values().filter(|yes| **yes).count();
                NodeSnapshot {
                    role: Some(node.role()),
                    term: node.term(),
                    votes,
                    patience: [
                        timeout.saturating_sub(elapsed),
                        ELECTION_TIMEOUT + ELECTION_SPREAD,
                    ],
                }
            }
            NodeState::Down(disk) => NodeSnapshot {
                role: None,
                term: disk.hard_state().term,
                votes: 0,
                patience: [0, 1],
            },
        })
    }
}

fn start(config: &Config, disk: Storage) -> NodeState {
    let node = Node::new(config.clone(), disk).expect("a node starts from what it wrote");
    NodeState::Up(Box::new(node))
}

/// A node's index in the list of nodes.
pub(crate) fn node_index(id: NodeId) -> usize {
    id as usize - 1
}

impl MessageType {
    fn of(message: &Message) -> MessageType {
        match message.kind {
            MessageKind::Vote => MessageType::VoteRequest,
            MessageKind::VoteResp if message.is_rejection => MessageType::VoteRejected,
            MessageKind::VoteResp => MessageType::VoteGranted,
            kind if kind.is_response() => MessageType::AppendResponse,
            _ => MessageType::Append,
        }
    }
}
