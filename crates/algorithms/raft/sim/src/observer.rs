//! Checks Raft's invariants across all nodes.
//!
//! | invariant            | statement                                                                              |
//! |----------------------|----------------------------------------------------------------------------------------|
//! | election safety      | at most one leader per term                                                            |
//! | one vote             | a node votes for one candidate per term, across restarts                               |
//! | append-only leader   | a leader never loses or replaces its own entries                                       |
//! | log matching         | the same term at an index: the same entry, and the same before it                      |
//! | leader completeness  | a new leader has every entry that was committed in an earlier term                     |
//! | state machine safety | no two nodes apply different entries at an index, and none leaves a gap                |
//! | commit               | nodes agree on what is committed, and a node's commit index only grows                 |
//! | durable quorum       | what a leader commits is on the disks of a quorum                                      |
//! | configuration        | nodes agree on the membership at an index, successive quorums overlap, and no          |
//! |                      | log holds two changes that are not committed                                           |
//! | reads                | a read sees everything that was committed anywhere when it was issued                  |
//! | positions            | applied <= committed <= last index, and the progress of each peer is consistent        |
//!
//! Election safety, append-only leader, log matching, leader completeness and state machine safety are from the paper's
//! figure 3. Progress (liveness) is checked by [`Cluster::settle`](crate::Cluster::settle).

mod logs;
mod machines;

use std::collections::BTreeMap;

use raft::{
    ConfState, EntryId, EventKind, Index, Message, MessageKind, Node, NodeId, Rules, Storage, Term,
};

use crate::event::SimEvent;
use crate::violation::{Invariant, Violation};

/// The observer's read-only view of a member.
pub trait Observed {
    /// The node's id.
    fn id(&self) -> NodeId;
    /// Its node, if it is up.
    fn node(&self) -> Option<&Node>;
    /// Its storage, whether it is up or down.
    fn storage(&self) -> &Storage;
    /// The last entry that its state machine has applied.
    fn applied(&self) -> Index;
    /// The membership after that entry.
    fn conf_state(&self) -> &ConfState;
}

/// The history observed so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Observer {
    leaders: BTreeMap<Term, NodeId>,
    granted: BTreeMap<(NodeId, Term), NodeId>,
    /// Every entry that was ever in a log: its payload's fingerprint, and the term of the entry before it.
    entries: BTreeMap<EntryKey, (u64, Term)>,
    /// The term of each committed entry, and the highest term in which it may have been committed.
    committed: BTreeMap<Index, (Term, Term)>,
    /// Each node's commit index, since its start.
    commits: BTreeMap<NodeId, Index>,
    /// Each node's last entry when its log was last checked.
    looked_at: BTreeMap<NodeId, EntryId>,
    /// Each leader's last index.
    leader_last: BTreeMap<NodeId, (Term, Index)>,
    /// The state machine's digest after each entry.
    applied: BTreeMap<Index, u64>,
    /// Each node's applied index.
    applied_to: BTreeMap<NodeId, Index>,
    /// The membership after each entry that changed it.
    memberships: BTreeMap<Index, ConfState>,
    /// The highest commit index anywhere when each read was issued.
    reads: BTreeMap<u64, Index>,
    confirmed_reads: u64,
    violation: Option<Violation>,
}

type EntryKey = (Index, Term);
type Check = Result<(), Violation>;

fn violated(invariant: Invariant, details: String, details_zh: String) -> Check {
    Err(Violation {
        invariant,
        details,
        details_zh,
    })
}

impl Observer {
    /// Creates an observer of the initial members, which have just started.
    #[must_use]
    pub fn new(members: &BTreeMap<NodeId, impl Observed>) -> Observer {
        let mut observer = Observer::default();
        if let Some(first) = members.values().next() {
            observer
                .memberships
                .insert(first.applied(), first.conf_state().clone());
        }
        observer.applied_to = members
            .iter()
            .map(|(&id, member)| (id, member.applied()))
            .collect();
        observer
    }

    /// The first violation.
    #[must_use]
    pub fn violation(&self) -> Option<&Violation> {
        self.violation.as_ref()
    }

    /// The highest index committed anywhere.
    #[must_use]
    pub fn committed(&self) -> Index {
        self.committed
            .last_key_value()
            .map_or(0, |(&index, _)| index)
    }

    /// The leader of each term.
    #[must_use]
    pub fn leaders(&self) -> &BTreeMap<Term, NodeId> {
        &self.leaders
    }

    /// The memberships that were applied, by the index of the change.
    #[must_use]
    pub fn memberships(&self) -> &BTreeMap<Index, ConfState> {
        &self.memberships
    }

    /// The number of confirmed reads.
    #[must_use]
    pub fn confirmed_reads(&self) -> u64 {
        self.confirmed_reads
    }

    /// Records that a read with this ID was issued. It must see everything that is committed by now.
    pub fn asked(&mut self, read: u64) {
        self.reads.insert(read, self.committed());
    }

    pub(crate) fn report(&mut self, violation: Violation) {
        self.violation.get_or_insert(violation);
    }

    /// Checks the node that an action affected, and the action's events.
    pub fn see(
        &mut self,
        members: &BTreeMap<NodeId, impl Observed>,
        acted: Option<NodeId>,
        happenings: &[SimEvent],
    ) {
        if let Err(violation) = self.check(members, acted, happenings) {
            self.report(violation);
        }
    }

    fn check(
        &mut self,
        members: &BTreeMap<NodeId, impl Observed>,
        acted: Option<NodeId>,
        happenings: &[SimEvent],
    ) -> Check {
        for happening in happenings {
            match happening {
                SimEvent::Sent(message) => self.check_vote(message)?,
                SimEvent::ReadConfirmed { node, read, index } => {
                    self.check_read(members, *node, *read, *index)?
                }
                SimEvent::Crashed(node) => {
                    self.commits.remove(node);
                    self.leader_last.remove(node);
                }
                SimEvent::Started(node) => {
                    self.applied_to.insert(*node, members[node].applied());
                }
                SimEvent::Installed(node, index) => self.check_installed(&members[node], *index)?,
                SimEvent::Applied(node, entry) => self.check_applied(*node, entry)?,
                SimEvent::Reconfigured(node, index, state) => {
                    self.check_membership(*node, *index, state)?
                }
                _ => {}
            }
        }
        let Some(node) = acted.and_then(|id| members[&id].node()) else {
            return Ok(());
        };
        if node.config().rules == Rules::ALL {
            node.validate();
        }
        if !(happenings.is_empty() && self.is_as_last_seen(node)) {
            self.check_log(node)?;
            self.check_commit(members, node)?;
        }
        // This check is off while any rule is, so even an unchanged log may not have had it.
        self.check_changes(node)?;
        for happening in happenings {
            if let SimEvent::Node(event) = happening
                && event.kind == EventKind::BecameLeader
            {
                self.check_new_leader(node, event.term)?;
            }
        }
        self.check_leader(node)
    }

    /// Whether checking this node again would find nothing and record nothing.
    pub(crate) fn has_approved(&self, node: &Node) -> bool {
        self.violation.is_none() && self.is_as_last_seen(node) && self.check_changes(node).is_ok()
    }

    /// Whether its log and its commit index are those that were last checked, as they are after most ticks. With a rule
    /// off, the last entry says nothing about those before it.
    fn is_as_last_seen(&self, node: &Node) -> bool {
        let (id, log) = (node.id(), node.log());
        node.config().rules == Rules::ALL
            && !node.has_ready()
            && self.looked_at.get(&id) == Some(&log.last())
            && self.commits.get(&id) == Some(&log.committed())
    }

    fn check_vote(&mut self, message: &Message) -> Check {
        if message.kind != MessageKind::VoteResp || message.is_rejection {
            return Ok(());
        }
        let (node, term, candidate) = (message.from, message.term, message.to);
        let first = *self.granted.entry((node, term)).or_insert(candidate);
        if first == candidate {
            return Ok(());
        }
        violated(
            Invariant::OneVote,
            format!("in term {term}, {node} voted for {first} and for {candidate}"),
            format!("n{node} 在任期 {term} 里既投给了 n{first}，又投给了 n{candidate}"),
        )
    }

    fn check_read(
        &mut self,
        members: &BTreeMap<NodeId, impl Observed>,
        node: NodeId,
        read: u64,
        index: Index,
    ) -> Check {
        self.confirmed_reads += 1;
        let needed = self.reads.get(&read).copied().unwrap_or(0);
        let is_leased = members[&node]
            .node()
            .is_some_and(|node| node.config().read_option == raft::ReadOption::LeaseBased);
        if index >= needed || is_leased {
            return Ok(()); // A lease guarantees nothing when clocks drift, as they do here.
        }
        violated(
            Invariant::Reads,
            format!(
                "read {read} at {node} got read index {index}, but {needed} was committed when it began"
            ),
            format!("n{node} 上的读取 {read} 只能看到 {index}，而请求发出时已经提交到 {needed}"),
        )
    }
}
