//! Liveness: once all faults end, a cluster makes progress.

use raft::progress::ProgressState;
use raft::{NodeId, Transition};

use crate::action::Action;
use crate::cluster::Cluster;
use crate::network::Link;
use crate::violation::{Invariant, Violation};

/// How a cluster ended up after all faults ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Settled {
    /// All members converged after this many ticks.
    After(u64),
    /// No leader can be elected, as some voters do not know yet that they are voters: see [`Cluster::settle`].
    WaitsForMembership,
    /// A member is ahead of the leader in term and may not campaign: see [`Cluster::settle`].
    WaitsForTerm,
}

impl Cluster {
    /// Heals and restarts everything, then runs a fair schedule until all members have applied the same entries,
    /// including one proposed after healing, and the configuration is not joint.
    ///
    /// There are two ways in which etcd's Raft may never settle:
    ///
    /// * A membership change takes effect when it is *applied* (in the paper: when it is appended). If a leader commits
    ///   a change and fails before the remaining voters learn of the commit, they keep asking the old members for
    ///   votes, some of which are unavailable or have longer logs. The paper's rule would let them elect one of
    ///   themselves.
    /// * Without PreVote and CheckQuorum, followers do not tell a leader that its term is stale; it learns the higher
    ///   term only when such a node campaigns. A node that campaigned and then became a learner never does.
    ///
    /// # Errors
    /// If that takes more than `ticks_max`, or an invariant is violated meanwhile.
    pub fn settle(&mut self, ticks_max: u64) -> Result<Settled, Violation> {
        self.network_mut().heal_all();
        for id in self.ids() {
            let _ = self.apply(&Action::Restart(id));
        }
        let mut proposed_at = None;
        for tick in 0..ticks_max {
            for id in self.ids() {
                let _ = self.apply(&Action::Tick(id));
            }
            self.drain();
            if let Some(violation) = self.violation() {
                return Err(violation.clone());
            }
            let Some(leader) = self.leader() else {
                continue;
            };
            self.run_members_only(leader);
            self.report_lost_snapshots(leader);
            let is_joint = self
                .node(leader)
                .is_some_and(|node| node.tracker().configuration.voters.is_joint());
            if is_joint {
                let _ = self.apply(&Action::Change(leader, Transition::Auto, Vec::new()));
            } else if proposed_at.is_none()
                && self
                    .apply(&Action::Propose(leader, "settled".to_owned()))
                    .is_ok()
            {
                proposed_at = self.node(leader).map(|node| node.log().last_index());
            }
            self.drain();
            // The proposal may have been lost with its leader; it is then retried.
            if proposed_at.is_some_and(|index| self.has_settled(leader, index)) && !is_joint {
                return Ok(Settled::After(tick));
            }
            if tick % 50 == 49 {
                proposed_at = None;
            }
        }
        if self.leader().is_none() && self.newest_membership_is_unknown_to_its_voters() {
            return Ok(Settled::WaitsForMembership);
        }
        if self.has_a_learner_ahead_of_its_leader() {
            return Ok(Settled::WaitsForTerm);
        }
        let state: Vec<String> = self
            .members()
            .values()
            .map(|member| format!("{:?}", member.node()))
            .collect();
        Err(Violation {
            invariant: Invariant::Progress,
            details: format!("not settled after {ticks_max} ticks: {state:#?}"),
            details_zh: format!("过了 {ticks_max} 个刻度仍未恢复正常：{state:#?}"),
        })
    }

    /// Does all work and delivers all messages, until there are none.
    pub fn drain(&mut self) {
        loop {
            let mut is_done = true;
            for id in self.ids() {
                for action in [Action::Work(id), Action::Write(id), Action::Apply(id)] {
                    while self.apply(&action).is_ok() {
                        is_done = false;
                    }
                }
            }
            let links: Vec<Link> = self.network().links().map(|(link, _)| link).collect();
            for link in links {
                while self.apply(&Action::Deliver(link, 0)).is_ok() {
                    is_done = false;
                }
            }
            if is_done {
                return;
            }
        }
    }

    fn ids(&self) -> Vec<NodeId> {
        self.members().keys().copied().collect()
    }

    fn newest_membership_is_unknown_to_its_voters(&self) -> bool {
        let Some((&since, newest)) = self.observer().memberships().last_key_value() else {
            return false;
        };
        newest
            .voters
            .iter()
            .any(|id| self.members()[id].machine().index < since)
    }

    fn has_a_learner_ahead_of_its_leader(&self) -> bool {
        let Some(leader) = self.leader().and_then(|id| self.node(id)) else {
            return false;
        };
        let config = leader.config();
        let mut nodes = self.members().values().filter_map(|member| member.node());
        !config.check_quorum
            && !config.pre_vote
            && nodes.any(|node| {
                let voters = &node.tracker().configuration.voters;
                node.term() > leader.term() && !voters.contains(node.id())
            })
    }

    /// Reports pending snapshots as failed, since a leader waits for the transport's report. Nothing is in flight here,
    /// so any snapshot that has not arrived is lost.
    fn report_lost_snapshots(&mut self, leader: NodeId) {
        let Some(node) = self.node(leader) else {
            return;
        };
        let progress = &node.tracker().progress;
        let waiting = progress
            .iter()
            .filter(|(_, peer)| peer.state == ProgressState::Snapshot);
        let waiting = waiting.map(|(id, _)| id);
        for peer in waiting.collect::<Vec<NodeId>>() {
            let _ = self.apply(&Action::Reported(leader, peer, false));
        }
    }

    /// Stops non-members and restarts members, as an operator would. A removed node does not know it and would campaign
    /// forever, and a leader that has removed itself keeps leading but accepts no proposals.
    fn run_members_only(&mut self, leader: NodeId) {
        let Some(node) = self.node(leader) else {
            return;
        };
        let members = node.tracker().configuration.clone();
        for id in self.ids() {
            let action = if members.contains(id) {
                Action::Restart(id)
            } else {
                Action::Crash(id)
            };
            let _ = self.apply(&action);
        }
    }

    /// Whether all members of the leader's configuration have applied the same entries, including `index`.
    fn has_settled(&self, leader: NodeId, index: raft::Index) -> bool {
        let Some(node) = self.node(leader) else {
            return false;
        };
        let machine = self.members()[&leader].machine();
        let applied = machine.index;
        let mut ids = self
            .ids()
            .into_iter()
            .filter(|&id| node.tracker().configuration.contains(id));
        applied >= index
            && applied == node.log().last_index()
            && ids.all(|id| self.members()[&id].machine() == machine)
    }
}
