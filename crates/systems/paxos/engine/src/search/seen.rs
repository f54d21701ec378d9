//! The states that a search has seen, in a hash table with linear probing.

use crate::message::Proposal;
use crate::nodes::{ACCEPTORS, Acceptor, Phase, Proposer};

use super::State;

/// A state without the names of its acceptors: a word for each, sorted, and one for the proposers.
type Key = [u64; ACCEPTORS + 1];

/// A set of states, in which those that differ only in the names of the acceptors count as one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Seen {
    keys: Vec<Key>,
    /// Indexes into `keys`, or [`FREE`]. The length is a power of two, and at least half are free.
    slots: Vec<u32>,
}

const FREE: u32 = u32::MAX;

impl Seen {
    /// Adds a state, and returns whether it is new.
    pub(super) fn insert(&mut self, state: &State) -> bool {
        if 2 * self.keys.len() >= self.slots.len() {
            self.grow();
        }
        let key = key(state);
        let slot = self.slot_of(&key);
        let is_new = self.slots[slot] == FREE;
        if is_new {
            self.slots[slot] = self.keys.len() as u32;
            self.keys.push(key);
        }
        is_new
    }

    /// The slot that has this key, or else the free one in which it belongs.
    fn slot_of(&self, key: &Key) -> usize {
        let hash = key.iter().fold(0, |hash, word| hashes::mix(hash ^ word));
        let mask = self.slots.len() - 1;
        let mut slot = hash as usize & mask;
        while self.slots[slot] != FREE && self.keys[self.slots[slot] as usize] != *key {
            slot = (slot + 1) & mask;
        }
        slot
    }

    fn grow(&mut self) {
        self.slots = vec![FREE; (2 * self.slots.len()).max(1024)];
        for (index, key) in self.keys.iter().enumerate() {
            let slot = self.slot_of(key);
            self.slots[slot] = index as u32;
        }
    }
}

fn key(state: &State) -> Key {
    let [first, second] = state.nodes.proposers;
    let mut key = [pack_proposer(first) << 32 | pack_proposer(second); ACCEPTORS + 1];
    for (index, &Acceptor { promised, accepted }) in state.nodes.acceptors.iter().enumerate() {
        let counted = |proposer: Proposer| proposer.replies >> index & 1;
        let bytes = [promised, pack(accepted), counted(first), counted(second)];
        key[index] = u64::from(state.sent[index]) << 32 | u64::from(u32::from_le_bytes(bytes));
    }
    for (left, right) in [(0, 1), (1, 2), (0, 1)] {
        (key[left], key[right]) = (key[left].min(key[right]), key[left].max(key[right]));
    }
    key
}

/// A proposer in 32 bits. Its replies name acceptors, so they go into the words of those.
fn pack_proposer(proposer: Proposer) -> u64 {
    let Proposer {
        ballot,
        phase,
        replies: _,
        outbid_by,
        has_switched,
    } = proposer;
    let (phase, detail) = match phase {
        Phase::Idle => (0, 0),
        Phase::Preparing(best) => (1, pack(best)),
        Phase::Proposing(value) => (2, value as u8),
        Phase::Decided(value) => (3, value as u8),
    };
    let bytes = [
        ballot,
        outbid_by,
        2 * phase + u8::from(has_switched),
        detail,
    ];
    u32::from_le_bytes(bytes).into()
}

/// A proposal in one byte, which the low ballots of a search fit into. No proposal has ballot 0.
fn pack(proposal: Option<Proposal>) -> u8 {
    proposal.map_or(0, |Proposal { ballot, value }| 2 * ballot + value as u8)
}
