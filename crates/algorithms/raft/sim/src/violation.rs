//! Raft's invariants, and the report of one that does not hold.

use std::fmt;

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
