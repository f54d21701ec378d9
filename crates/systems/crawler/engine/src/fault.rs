//! What can go wrong: faults, which the system survives, and bugs, with which it does not.

use raft::NodeId;

/// One of the six algorithms, in the order in which a page passes them. Each names its bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// A delay that is longer than a rotation fires in the first one.
    Wheel,
    /// Every visit is shuffled with the same seed.
    Shuffle,
    /// The third and the fourth worker have the worker IDs of the first two.
    Ids,
    /// A node votes without comparing logs.
    Raft,
    /// A restarted indexer watches from now, and not from its revision.
    Mvcc,
    /// Both cursors advance after a mismatch.
    Postings,
}

impl Part {
    /// All six.
    pub const ALL: [Part; 6] = [
        Part::Wheel,
        Part::Shuffle,
        Part::Ids,
        Part::Raft,
        Part::Mvcc,
        Part::Postings,
    ];
}

/// The parts whose bug is switched on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Bugs {
    is_on: [bool; 6],
    /// Whether they have their [second bugs](Bugs::has_second) instead.
    pub(crate) are_second: bool,
}

impl Bugs {
    /// Whether this part's is.
    #[must_use]
    pub fn has(self, part: Part) -> bool {
        self.is_on[part as usize]
    }

    /// Whether it has the bug that [`Part`] names.
    pub(crate) fn has_first(self, part: Part) -> bool {
        self.has(part) && !self.are_second
    }

    /// Whether it has its other bug, which only an incident switches on.
    ///
    /// | Part | Bug |
    /// | --- | --- |
    /// | wheel | The hand never looks at the last slot. |
    /// | shuffle | The first worker of the order gets the visit, even if it is down. |
    /// | IDs | A worker's clock is coarse, and its sequence stays at 0. |
    /// | MVCC | A restarted indexer watches from one revision too late. |
    /// | posting lists | The merge stops before the last entry of a list. |
    #[must_use]
    pub fn has_second(self, part: Part) -> bool {
        self.has(part) && self.are_second
    }

    pub(crate) fn set(&mut self, part: Part, is_on: bool) {
        self.is_on[part as usize] = is_on;
    }
}

/// A process that can crash.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Machine {
    /// A worker, from 0.
    Worker(usize),
    /// A Raft node, from 1.
    Node(NodeId),
    /// The indexer. Searches go on meanwhile, on the index as it was.
    Indexer,
}

/// A fault, or the end of one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    /// The machine stops.
    Crash(Machine),
    /// It starts again, with what it had on disk.
    Restart(Machine),
    /// The link between two nodes loses every message.
    Cut(NodeId, NodeId),
    /// Both links of a node do.
    Isolate(NodeId),
    /// All links work again.
    Heal,
    /// A worker's clock is set back.
    ClockBack(usize),
}
