//! The key by which a search knows a state again. It is a few words, because comparing keys takes much of a search.

use crate::message::Proposal;
use crate::nodes::{ACCEPTORS, Acceptor, Phase, Proposer};

use super::State;

/// A state without the names of its acceptors: a word for each, sorted, and one for the proposers.
pub(super) type Key = [u64; ACCEPTORS + 1];

pub(super) fn key(state: &State) -> Key {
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
