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

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use raft::quorum::VoteResult;
use raft::{
    ConfState, EntryId, EventKind, Index, Message, MessageKind, Node, NodeId, Rules, Storage, Term,
    fingerprint,
};

use crate::event::SimEvent;

/// A property that Raft guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Invariant {
    /// At most one leader per term.
    ElectionSafety,
    /// One vote per node and term.
    OneVote,
    /// A leader only appends.
    AppendOnlyLeader,
    /// Logs that agree at an entry agree before it.
    LogMatching,
    /// A leader has every entry committed in earlier terms.
    LeaderCompleteness,
    /// All nodes apply the same entries.
    StateMachineSafety,
    /// All nodes commit the same entries, and commit indexes never decrease.
    Commit,
    /// Committed entries are durable on a quorum.
    DurableQuorum,
    /// All nodes have the same membership at an index, and successive quorums overlap.
    Configuration,
    /// Reads are not stale.
    Reads,
    /// A node's indexes are consistent with each other.
    Positions,
    /// The cluster makes progress once all faults are healed.
    Progress,
}

/// A violated invariant.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Violation {
    /// The invariant that does not hold.
    pub invariant: Invariant,
    /// A description with the nodes, terms and indexes involved.
    pub details: String,
    /// The same in Chinese.
    pub details_zh: String,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}: {}", self.invariant, self.details)
    }
}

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

/// How many already checked entries are checked again. An action adds fewer, and a truncation shows in the last entry.
const RECHECKED_ENTRIES: u64 = 8;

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
            if happenings.is_empty() && self.is_as_last_seen(node) {
                return self.check_leader(node);
            }
        }
        self.check_log(node)?;
        self.check_commit(members, node)?;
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

    /// Whether its log and its commit index are those that were last checked, as they are after most ticks.
    fn is_as_last_seen(&self, node: &Node) -> bool {
        let (id, log) = (node.id(), node.log());
        !node.has_ready()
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

    /// Checks a log's new entries and a few before them. Older ones were checked before and change only by truncation.
    /// The whole log is checked if its previous last entry is gone, or if a rule is off.
    fn check_log(&mut self, node: &Node) -> Check {
        let log = node.log();
        let last = log.last_index();
        let before = self.looked_at.insert(node.id(), log.last());
        let known = before
            .filter(|&before| node.config().rules == Rules::ALL && log.contains(before))
            .map_or(0, |before| before.index);
        let first = log
            .first_index()
            .max(known.saturating_sub(RECHECKED_ENTRIES));
        let Ok(entries) = log.slice(first, last + 1, u64::MAX) else {
            return Ok(());
        };
        let mut before = log.term(first - 1).unwrap_or(0);
        for entry in entries {
            let says = fingerprint(&entry.payload);
            let known = *self
                .entries
                .entry((entry.index, entry.term))
                .or_insert((says, before));
            if known != (says, before) {
                let (index, term, id) = (entry.index, entry.term, node.id());
                let elsewhere = known.1;
                return violated(
                    Invariant::LogMatching,
                    format!(
                        "entry {term}/{index} of {id} follows one of term {before}, elsewhere {elsewhere}"
                    ),
                    format!(
                        "n{id} 的条目 {term}/{index} 之前是任期 {before} 的条目，别处却是任期 {elsewhere}"
                    ),
                );
            }
            before = entry.term;
        }
        Ok(())
    }

    /// Checks that no log holds two uncommitted changes: a change is proposed only once the previous one is applied.
    fn check_changes(&self, node: &Node) -> Check {
        let log = node.log();
        let committed = self.committed();
        if node.config().rules != Rules::ALL {
            return Ok(());
        }
        let first = log.first_index().max(committed + 1);
        let entries = log.slice(first, (log.last_index() + 1).max(first), u64::MAX);
        let entries = entries.unwrap_or_default();
        let changes = entries.iter().filter(|entry| entry.change().is_some());
        match changes.count() {
            0 | 1 => Ok(()),
            count => violated(
                Invariant::Configuration,
                format!(
                    "{} holds {count} changes after {committed}, the last entry that is committed",
                    node.id()
                ),
                format!(
                    "n{} 的日志里，在最后一个已提交的条目 {committed} 之后有 {count} 次成员变更",
                    node.id()
                ),
            ),
        }
    }

    fn check_commit(&mut self, members: &BTreeMap<NodeId, impl Observed>, node: &Node) -> Check {
        let (id, commit) = (node.id(), node.log().committed());
        let before = self.commits.insert(id, commit).unwrap_or(0);
        if commit < before {
            return violated(
                Invariant::Commit,
                format!("{id} moved its commit index back from {before} to {commit}"),
                format!("n{id} 收回了提交，从 {before} 退到 {commit}"),
            );
        }
        if node.is_leader() && commit > self.committed() {
            self.check_durable(members, node, commit)?;
        }
        for index in before
            .max(node.log().first_index().saturating_sub(1))
            .max(1)..=commit
        {
            let Ok(term) = node.log().term(index) else {
                continue;
            };
            let (known, _) = *self.committed.entry(index).or_insert((term, node.term()));
            if known != term {
                return violated(
                    Invariant::Commit,
                    format!("{id} commits {term}/{index}, and {known}/{index} is committed"),
                    format!("n{id} 提交了 {term}/{index}，而已提交的是 {known}/{index}"),
                );
            }
        }
        Ok(())
    }

    /// Checks that newly committed entries are on the disks of a quorum, by the leader's membership.
    fn check_durable(
        &self,
        members: &BTreeMap<NodeId, impl Observed>,
        node: &Node,
        commit: Index,
    ) -> Check {
        let Ok(term) = node.log().term(commit) else {
            return Ok(());
        };
        let has = |id: NodeId| {
            let storage = members.get(&id)?.storage();
            Some(storage.first_index() > commit || storage.term(commit) == Ok(term))
        };
        let voters = &node.tracker().configuration.voters;
        if voters.vote_result(has) == VoteResult::Won {
            return Ok(());
        }
        let id = node.id();
        violated(
            Invariant::DurableQuorum,
            format!("{id} commits {term}/{commit}, which is not durable on a quorum of {voters}"),
            format!("n{id} 提交了 {term}/{commit}，而它还没有落盘到 {voters} 的多数派"),
        )
    }

    fn check_new_leader(&mut self, node: &Node, term: Term) -> Check {
        let id = node.id();
        let first = *self.leaders.entry(term).or_insert(id);
        if first != id {
            return violated(
                Invariant::ElectionSafety,
                format!("{first} and {id} both lead term {term}"),
                format!("n{first} 和 n{id} 都是任期 {term} 的领导者"),
            );
        }
        let log = node.log();
        let needed = self.committed.range(log.first_index().saturating_sub(1)..);
        for (&index, &(entry_term, known_in)) in needed {
            if known_in < term
                && !log.contains(EntryId {
                    term: entry_term,
                    index,
                })
            {
                return violated(
                    Invariant::LeaderCompleteness,
                    format!(
                        "{id} leads term {term} without {entry_term}/{index}, committed by term {known_in}"
                    ),
                    format!(
                        "n{id} 是任期 {term} 的领导者，却没有 {entry_term}/{index}，而它在任期 {known_in} 已经提交"
                    ),
                );
            }
        }
        Ok(())
    }

    fn check_leader(&mut self, node: &Node) -> Check {
        let id = node.id();
        if !node.is_leader() {
            self.leader_last.remove(&id);
            return Ok(());
        }
        let (term, last) = (node.term(), node.log().last_index());
        let before = self
            .leader_last
            .insert(id, (term, last))
            .filter(|&(before, _)| before == term);
        match before {
            Some((_, before)) if last < before => violated(
                Invariant::AppendOnlyLeader,
                format!("{id} leads term {term} and truncated its log from {before} to {last}"),
                format!("n{id} 是任期 {term} 的领导者，却把自己的日志从 {before} 截到 {last}"),
            ),
            _ => Ok(()),
        }
    }

    fn check_applied(&mut self, id: NodeId, entry: &raft::Entry) -> Check {
        let index = entry.index;
        let before = self.applied_to.insert(id, index).unwrap_or(0);
        if index != before + 1 {
            return violated(
                Invariant::StateMachineSafety,
                format!("{id} applied {index} after {before}"),
                format!("n{id} 在应用 {before} 之后应用了 {index}"),
            );
        }
        let says = fingerprint(&(entry.term, &entry.payload));
        let known = *self.applied.entry(index).or_insert(says);
        if known != says {
            return violated(
                Invariant::StateMachineSafety,
                format!("{id} applied {entry}, and another node another entry"),
                format!("n{id} 应用了 {entry}，别的节点在同一位置应用了另一个条目"),
            );
        }
        Ok(())
    }

    fn check_installed(&mut self, member: &impl Observed, index: Index) -> Check {
        self.applied_to.insert(member.id(), index);
        if index > self.committed() {
            let (id, committed) = (member.id(), self.committed());
            return violated(
                Invariant::StateMachineSafety,
                format!("{id} installed a snapshot at {index}, committed is {committed}"),
                format!("n{id} 安装了 {index} 处的快照，而已提交的只到 {committed}"),
            );
        }
        let known = self
            .memberships
            .range(..=index)
            .next_back()
            .map(|(_, state)| state);
        let state = member.conf_state();
        if known != Some(state) {
            let id = member.id();
            return violated(
                Invariant::Configuration,
                format!(
                    "{id} installed a snapshot at {index} with {state}, elsewhere it is {known:?}"
                ),
                format!("n{id} 安装的快照在 {index} 处的成员配置是 {state}，别处却是 {known:?}"),
            );
        }
        Ok(())
    }

    /// Checks that all nodes have the same membership at an index, and that the quorums of successive memberships
    /// overlap.
    fn check_membership(&mut self, id: NodeId, index: Index, state: &ConfState) -> Check {
        if let Some(known) = self.memberships.get(&index) {
            if known == state {
                return Ok(());
            }
            return violated(
                Invariant::Configuration,
                format!("{id} has {state} since {index}, elsewhere it is {known}"),
                format!("n{id} 从 {index} 起的成员配置是 {state}，别处却是 {known}"),
            );
        }
        let (before_index, before) = self
            .memberships
            .range(..index)
            .next_back()
            .expect("the founders are known");
        if self.memberships.range(index..).next().is_some() {
            return violated(
                Invariant::Configuration,
                format!(
                    "{id} has {state} since {index}, elsewhere it is {before} since {before_index}"
                ),
                format!(
                    "n{id} 从 {index} 起的成员配置是 {state}，别处从 {before_index} 起是 {before}"
                ),
            );
        }
        if let Some((a, b)) = disjoint_quorums(before, state) {
            let (before, state) = (joint_voters(before), joint_voters(state));
            return violated(
                Invariant::Configuration,
                format!("after {before}, with {state} the quorums {a:?} and {b:?} do not meet"),
                format!("从 {before} 变为 {state} 之后，多数派 {a:?} 和 {b:?} 没有交集"),
            );
        }
        self.memberships.insert(index, state.clone());
        Ok(())
    }
}

/// Finds two disjoint quorums, one of each configuration. Tries all subsets: O(2^n) for n distinct voters.
fn disjoint_quorums(before: &ConfState, after: &ConfState) -> Option<(Vec<NodeId>, Vec<NodeId>)> {
    let (before, after) = (joint_voters(before), joint_voters(after));
    let ids: BTreeSet<NodeId> = before.ids().iter().chain(after.ids().iter()).collect();
    // Split the IDs in two: if each part is a quorum of one configuration, the quorums are disjoint.
    for bits in 0..1_u32 << ids.len() {
        let (some, rest): (Vec<(usize, NodeId)>, _) = ids
            .iter()
            .copied()
            .enumerate()
            .partition(|(at, _)| bits >> at & 1 == 1);
        let some: Vec<NodeId> = some.into_iter().map(|(_, id)| id).collect();
        let rest: Vec<NodeId> = rest.into_iter().map(|(_, id)| id).collect();
        let wins = |voters: &raft::quorum::Joint, ids: &[NodeId]| {
            voters.vote_result(|id| Some(ids.contains(&id))) == VoteResult::Won
        };
        if wins(&before, &some) && wins(&after, &rest) {
            return Some((some, rest));
        }
    }
    None
}

/// The voters, in both halves while they are joint.
fn joint_voters(state: &ConfState) -> raft::quorum::Joint {
    raft::quorum::Joint {
        incoming: state.voters.iter().copied().collect(),
        outgoing: state.voters_outgoing.iter().copied().collect(),
    }
}
