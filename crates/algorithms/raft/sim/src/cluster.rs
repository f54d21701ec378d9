//! The cluster, and how actions are applied to it.

use std::collections::BTreeMap;
use std::fmt;

use raft::{Change, Config, Form, Message, Node, NodeId, Rules, StepError, Storage, StorageError};

use crate::action::Action;
use crate::event::SimEvent;
use crate::member::Member;
use crate::network::{Link, Network};
use crate::observer::Observer;
use crate::violation::Violation;

/// The initial settings of a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Settings {
    /// The configuration of every node, except for its ID and seed.
    pub config: Config,
    /// How many nodes there are, with ids from 1.
    pub nodes: NodeId,
    /// The number of initial voters, which have the lowest IDs. The other nodes start with an empty configuration.
    pub voters: NodeId,
    /// The seed from which each node's seed is derived.
    pub seed: u64,
}

/// Nodes, their disks and the network between them. Clone it to explore another continuation of a run.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    members: BTreeMap<NodeId, Member>,
    network: Network,
    observer: Observer,
    /// The number of reads so far, which is also the last read ID.
    reads: u64,
}

/// Why an action is invalid in the current state. The cluster is unchanged.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionError {
    /// There is no node of that id.
    NoNode(NodeId),
    /// The node is down.
    Down(NodeId),
    /// The node is up already.
    Up(NodeId),
    /// There is no such message, or its link is cut.
    NothingInFlight(Link),
    /// The node, or its storage thread, has nothing to do.
    Idle(NodeId),
    /// The proposal was dropped. The events give the reason.
    Dropped(Vec<SimEvent>),
    /// Storage rejected the operation.
    Storage(StorageError),
}

impl fmt::Display for ActionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ActionError::NoNode(id) => write!(f, "there is no node {id}"),
            ActionError::Down(id) => write!(f, "node {id} is down"),
            ActionError::Up(id) => write!(f, "node {id} is up"),
            ActionError::NothingInFlight(link) => write!(
                f,
                "no such message is in flight over {link}, or the link is cut"
            ),
            ActionError::Idle(id) => write!(f, "node {id} has nothing to do"),
            ActionError::Dropped(_) => write!(f, "{}", StepError::ProposalDropped),
            ActionError::Storage(error) => write!(f, "{error}"),
        }
    }
}

impl std::error::Error for ActionError {}

impl Cluster {
    /// A cluster whose nodes have just started.
    ///
    /// # Panics
    /// If there are no voters, or more voters than nodes.
    #[must_use]
    pub fn new(settings: &Settings) -> Cluster {
        let Settings {
            config,
            nodes,
            voters,
            seed,
        } = settings;
        assert!(
            1 <= *voters && voters <= nodes,
            "{voters} voters of {nodes} nodes"
        );
        let member = |id: NodeId| {
            let storage = if id <= *voters {
                Storage::founded_by(1..=*voters)
            } else {
                Storage::new()
            };
            Member::new(
                Config {
                    id,
                    seed: raft::fingerprint(&(seed, id)),
                    ..config.clone()
                },
                storage,
            )
        };
        let members: BTreeMap<NodeId, Member> = (1..=*nodes).map(|id| (id, member(id))).collect();
        let observer = Observer::new(&members);
        Cluster {
            members,
            network: Network::default(),
            observer,
            reads: 0,
        }
    }

    /// Applies an action, checks the invariants (see [`Cluster::violation`]), and returns the events.
    ///
    /// # Errors
    /// If the action is invalid in the current state. The cluster is unchanged, except that a node may count a dropped
    /// proposal.
    pub fn apply(&mut self, action: &Action) -> Result<Vec<SimEvent>, ActionError> {
        let mut see = Vec::new();
        let node = self.perform(action, &mut see)?;
        self.observer.see(&self.members, node, &see);
        Ok(see)
    }

    /// Ticks every running node up to `most` times, and stops before a tick that would do more than advance timers.
    /// Returns the number of ticks, which is 0 while a node has work left or the observer has anything to check.
    ///
    /// The result is that of as many [`Action::Tick`]s, without checking the same state after each.
    pub fn pass_quiet_ticks(&mut self, most: u64) -> u64 {
        let mut ticks = most;
        for member in self.members.values() {
            let Some(node) = member.node() else { continue };
            ticks = ticks.min(node.quiet_ticks());
            let is_idle = member.append_work().is_empty() && member.apply_work().is_empty();
            if ticks == 0 || !is_idle || !self.observer.has_approved(node) {
                return 0;
            }
        }
        for node in self.members.values_mut().filter_map(Member::node_mut) {
            (0..ticks).for_each(|_| node.tick());
        }
        ticks
    }

    /// The violated invariant of Raft, if any.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.observer.violation()
    }

    /// The members, by ID.
    #[must_use]
    pub fn members(&self) -> &BTreeMap<NodeId, Member> {
        &self.members
    }

    /// The node of that id, if there is one and it is up.
    #[must_use]
    pub fn node(&self, id: NodeId) -> Option<&Node> {
        self.members.get(&id)?.node()
    }

    /// The network, with the messages in flight.
    #[must_use]
    pub fn network(&self) -> &Network {
        &self.network
    }

    /// The observer of all nodes.
    #[must_use]
    pub fn observer(&self) -> &Observer {
        &self.observer
    }

    /// The leader of the highest term among the nodes that are up.
    #[must_use]
    pub fn leader(&self) -> Option<NodeId> {
        let nodes = self.members.values().filter_map(Member::node);
        nodes
            .filter(|node| node.is_leader())
            .max_by_key(|node| node.term())
            .map(Node::id)
    }

    /// Performs an action, and returns the affected node, if any.
    fn perform(
        &mut self,
        action: &Action,
        see: &mut Vec<SimEvent>,
    ) -> Result<Option<NodeId>, ActionError> {
        match *action {
            Action::Tick(id) => self.on_node(id, see, Node::tick),
            Action::Campaign(id) => self.on_node(id, see, Node::campaign),
            Action::Forget(id) => self.on_node(id, see, Node::forget_leader),
            Action::Transfer(id, to) => self.on_node(id, see, |node| node.transfer_leader(to)),
            Action::Unreachable(id, peer) => {
                self.on_node(id, see, |node| node.report_unreachable(peer))
            }
            Action::Reported(id, peer, arrived) => {
                self.on_node(id, see, |node| node.report_snapshot(peer, arrived))
            }
            Action::Propose(id, ref data) => {
                let data = data.as_bytes().into();
                self.propose(id, see, |node| node.propose(data))
            }
            Action::Change(id, transition, ref operations) => {
                let change = Change {
                    form: Form::V2,
                    transition,
                    operations: operations.clone(),
                    ..Change::default()
                };
                self.propose(id, see, |node| node.propose_conf_change(change))
            }
            Action::Read(id, again) => {
                let read = again.unwrap_or(self.reads + 1);
                let node = self.on_node(id, see, |node| {
                    node.read_index(read.to_le_bytes().as_slice().into())
                })?;
                self.reads = self.reads.max(read);
                self.observer.asked(read);
                Ok(node)
            }
            Action::Deliver(link, at) => {
                self.up(link.to)?;
                let message = self
                    .network
                    .take(link, at)
                    .ok_or(ActionError::NothingInFlight(link))?;
                see.push(SimEvent::Delivered(message.clone()));
                self.member(link.to)?.step(message, see);
                Ok(Some(link.to))
            }
            Action::Drop(link, at) => {
                let message = self
                    .network
                    .discard(link, at)
                    .ok_or(ActionError::NothingInFlight(link))?;
                see.push(SimEvent::Lost(message));
                Ok(None)
            }
            Action::Duplicate(link, at) => {
                if self.network.duplicate(link, at) {
                    Ok(None)
                } else {
                    Err(ActionError::NothingInFlight(link))
                }
            }
            Action::Cut(link) => {
                self.network.cut(link);
                Ok(None)
            }
            Action::Heal(link) => {
                self.network.heal(link);
                Ok(None)
            }
            Action::Work(id) => self.run_member(id, see, Member::work),
            Action::Write(id) => self.run_member(id, see, Member::write),
            Action::Apply(id) => self.run_member(id, see, Member::apply),
            Action::Crash(id) => {
                if !self.member(id)?.crash() {
                    return Err(ActionError::Down(id));
                }
                see.push(SimEvent::Crashed(id));
                Ok(Some(id))
            }
            Action::Restart(id) => {
                if !self.member(id)?.start() {
                    return Err(ActionError::Up(id));
                }
                see.push(SimEvent::Started(id));
                self.member(id)?.take_events(see);
                Ok(Some(id))
            }
            Action::PreVote(id, on) => {
                let member = self.member(id)?;
                if member.node().is_some() {
                    return Err(ActionError::Up(id));
                }
                member.config_mut().pre_vote = on;
                Ok(None)
            }
            Action::Snapshot(id) => {
                self.up(id)?.save_snapshot().map_err(ActionError::Storage)?;
                Ok(Some(id))
            }
            Action::Rule(ref name, on) => {
                for member in self.members.values_mut() {
                    let mut rules = member.config_mut().rules;
                    let known = rules.set(name, on);
                    assert!(known, "an action with a rule {name} that there is not");
                    member.config_mut().rules = rules;
                    if let Some(node) = member.node_mut() {
                        node.set_rules(rules);
                    }
                }
                Ok(None)
            }
        }
    }

    fn member(&mut self, id: NodeId) -> Result<&mut Member, ActionError> {
        self.members.get_mut(&id).ok_or(ActionError::NoNode(id))
    }

    fn up(&mut self, id: NodeId) -> Result<&mut Member, ActionError> {
        let member = self.member(id)?;
        if member.node().is_some() {
            Ok(member)
        } else {
            Err(ActionError::Down(id))
        }
    }

    fn on_node(
        &mut self,
        id: NodeId,
        see: &mut Vec<SimEvent>,
        call: impl FnOnce(&mut Node),
    ) -> Result<Option<NodeId>, ActionError> {
        let member = self.up(id)?;
        call(member.node_mut().expect("it is up"));
        member.take_events(see);
        Ok(Some(id))
    }

    fn propose(
        &mut self,
        id: NodeId,
        see: &mut Vec<SimEvent>,
        call: impl FnOnce(&mut Node) -> Result<(), StepError>,
    ) -> Result<Option<NodeId>, ActionError> {
        let member = self.up(id)?;
        let result = call(member.node_mut().expect("it is up"));
        member.take_events(see);
        match result {
            Ok(()) => Ok(Some(id)),
            Err(_) => Err(ActionError::Dropped(std::mem::take(see))),
        }
    }

    /// Runs one of a member's workers, and sends the resulting messages.
    fn run_member(
        &mut self,
        id: NodeId,
        see: &mut Vec<SimEvent>,
        work: impl FnOnce(&mut Member, &mut Vec<SimEvent>) -> Option<Vec<Message>>,
    ) -> Result<Option<NodeId>, ActionError> {
        let member = self.up(id)?;
        let messages = work(member, see).ok_or(ActionError::Idle(id))?;
        for message in messages {
            see.push(SimEvent::Sent(message.clone()));
            if !self.members.contains_key(&message.to) || !self.network.send(message.clone()) {
                see.push(SimEvent::Lost(message));
            }
        }
        Ok(Some(id))
    }

    pub(crate) fn network_mut(&mut self) -> &mut Network {
        &mut self.network
    }

    /// The rules in force.
    #[must_use]
    pub fn rules(&self) -> Rules {
        self.members
            .values()
            .next()
            .map_or(Rules::ALL, |member| member.rules())
    }
}
