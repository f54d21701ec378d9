//! The kinds of read, from local to linearizable.

use std::fmt;

/// How a read is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// From the node's own state, at once: it may be stale.
    Local,
    /// As an entry of the log, when it is applied.
    Log,
    /// When a quorum has confirmed that the leader still leads (ReadIndex).
    Index,
    /// By the leader's lease.
    Lease,
}

pub(super) const WAYS: [(&str, Way); 4] = [
    ("local", Way::Local),
    ("log", Way::Log),
    ("index", Way::Index),
    ("lease", Way::Lease),
];

impl fmt::Display for Way {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = WAYS.iter().find(|(_, way)| way == self);
        f.write_str(name.expect("every way has a name").0)
    }
}
