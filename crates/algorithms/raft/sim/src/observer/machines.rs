//! Checks what state machines apply: entries, snapshots and membership changes.

use std::collections::BTreeSet;

use raft::quorum::VoteResult;
use raft::{ConfState, Index, NodeId, fingerprint};

use super::{Check, Observed, Observer, violated};
use crate::violation::Invariant;

impl Observer {
    pub(super) fn check_applied(&mut self, id: NodeId, entry: &raft::Entry) -> Check {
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

    pub(super) fn check_installed(&mut self, member: &impl Observed, index: Index) -> Check {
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
    pub(super) fn check_membership(
        &mut self,
        id: NodeId,
        index: Index,
        state: &ConfState,
    ) -> Check {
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
