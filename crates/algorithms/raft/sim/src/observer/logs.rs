//! Checks a node's log, its commit index and its leadership.

use std::collections::BTreeMap;

use raft::quorum::VoteResult;
use raft::{EntryId, Index, Node, NodeId, Rules, Term, fingerprint};

use super::{Check, Observed, Observer, violated};
use crate::violation::Invariant;

/// How many already checked entries are checked again. An action adds fewer, and a truncation shows in the last entry.
const RECHECKED_ENTRIES: u64 = 8;

impl Observer {
    /// Checks a log's new entries and a few before them. Older ones were checked before and change only by truncation.
    /// The whole log is checked if its previous last entry is gone, or if a rule is off.
    pub(super) fn check_log(&mut self, node: &Node) -> Check {
        let log = node.log();
        let before = self.looked_at.insert(node.id(), log.last());
        let known = before
            .filter(|&before| node.config().rules == Rules::ALL && log.contains(before))
            .map_or(0, |before| before.index);
        let first = log
            .first_index()
            .max(known.saturating_sub(RECHECKED_ENTRIES));
        let Ok(entries) = log.iter_from(first) else {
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
    pub(super) fn check_changes(&self, node: &Node) -> Check {
        let log = node.log();
        let committed = self.committed();
        if node.config().rules != Rules::ALL {
            return Ok(());
        }
        let first = log.first_index().max(committed + 1);
        let entries = log.iter_from(first).into_iter().flatten();
        let changes = entries.filter(|entry| entry.change().is_some());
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

    pub(super) fn check_commit(
        &mut self,
        members: &BTreeMap<NodeId, impl Observed>,
        node: &Node,
    ) -> Check {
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

    pub(super) fn check_new_leader(&mut self, node: &Node, term: Term) -> Check {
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

    pub(super) fn check_leader(&mut self, node: &Node) -> Check {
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
}
