//! The history so far: a snapshot of the nodes at every tick, and the user's actions.

use raft::{NodeId, Role};

use super::cluster::{Cluster, MAJORITY, NODES, NodeSnapshot, SentMessage, node_index};

/// The highest term that the playground takes over. It needs a command for each.
const TERMS_MAX: u64 = 10;

/// A run of the cluster, tick by tick.
pub(crate) struct Run {
    cluster: Cluster,
    moments: Vec<[NodeSnapshot; NODES]>,
    /// The tick and the node of each kill or restart.
    acts: Vec<(usize, NodeId)>,
}

/// The cluster's status, for the sentence under the picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClusterStatus {
    /// There is a leader, and a majority is up.
    HasLeader {
        /// The leader.
        by: NodeId,
        term: u64,
    },
    /// There is no leader and no candidate yet.
    Waiting,
    /// An election is in progress.
    Voting {
        /// The candidate with the most votes.
        candidate: NodeId,
        /// Its number of votes.
        votes: usize,
    },
    /// Too few nodes are up for a majority.
    NoQuorum {
        /// The number of nodes that are up.
        up: usize,
    },
}

impl Run {
    /// The run that the page shows first: a leader, with its heartbeats halfway to the followers.
    pub(crate) fn opening() -> Run {
        let cluster = Cluster::new();
        let mut run = Run {
            moments: vec![cluster.snapshots()],
            cluster,
            acts: Vec::new(),
        };
        while run.last() < Run::OPENING {
            run.step();
        }
        run
    }

    /// The tick that the page shows first.
    pub(crate) const OPENING: usize = 166;

    /// The last simulated tick.
    pub(crate) fn last(&self) -> usize {
        self.moments.len() - 1
    }

    /// Simulates one more tick.
    pub(crate) fn step(&mut self) {
        self.cluster.step();
        self.moments.push(self.cluster.snapshots());
    }

    /// Kills or restarts a node.
    pub(crate) fn toggle(&mut self, id: NodeId) {
        let at = self.last();
        self.cluster.toggle(id);
        self.acts.push((at, id));
        self.moments[at] = self.cluster.snapshots();
    }

    /// The nodes at a tick.
    pub(crate) fn nodes(&self, at: usize) -> &[NodeSnapshot; NODES] {
        &self.moments[at]
    }

    /// Every message, in send order.
    pub(crate) fn flights(&self) -> &[SentMessage] {
        self.cluster.flights()
    }

    /// The user's actions, with their ticks.
    pub(crate) fn actions(&self) -> &[(usize, NodeId)] {
        &self.acts
    }

    /// The cluster's status at a tick.
    pub(crate) fn status(&self, at: usize) -> ClusterStatus {
        let nodes = self.nodes(at);
        let of = |role: Role| {
            let nodes = nodes.iter().zip(1..);
            nodes.filter(move |(node, _)| node.role == Some(role))
        };
        let up = nodes.iter().filter(|node| node.role.is_some()).count();
        if up < MAJORITY {
            return ClusterStatus::NoQuorum { up };
        }
        if let Some((leader, by)) = of(Role::Leader).max_by_key(|(node, _)| node.term) {
            let term = leader.term;
            return ClusterStatus::HasLeader { by, term };
        }
        match of(Role::Candidate).max_by_key(|(node, _)| (node.votes, node.term)) {
            Some((node, candidate)) => ClusterStatus::Voting {
                candidate,
                votes: node.votes,
            },
            None => ClusterStatus::Waiting,
        }
    }

    /// The commands that give the playground's cluster the same nodes down, and the same leader.
    /// That cluster opens with n1 as the leader of term 1.
    pub(crate) fn as_moves(&self, at: usize) -> String {
        let down = (1..).zip(self.nodes(at)).filter(|it| it.1.role.is_none());
        let mut moves = Vec::from_iter(down.map(|(id, _)| format!("crash {id}")));
        if let ClusterStatus::HasLeader { by: by @ 2.., term } = self.status(at) {
            moves.extend((1..term.clamp(2, TERMS_MAX)).map(|_| format!("campaign {by}")));
            moves.push("run 4".to_owned());
        }
        moves.join("\n")
    }

    /// The tick since which the status has been unchanged.
    pub(crate) fn since(&self, at: usize) -> usize {
        let story = self.status(at);
        let earlier = (0..at).rev().find(|&earlier| self.status(earlier) != story);
        earlier.map_or(0, |earlier| earlier + 1)
    }

    /// Whether the last action has played out: the followers have heard from a leader, or there is no majority and the
    /// remaining nodes have tried to elect one.
    pub(crate) fn has_settled(&self, at: usize) -> bool {
        let long = match self.status(at) {
            ClusterStatus::HasLeader { .. } => 40,
            ClusterStatus::NoQuorum { .. } => 240,
            ClusterStatus::Waiting | ClusterStatus::Voting { .. } => return false,
        };
        let acted = self.acts.last().map_or(0, |(when, _)| *when);
        at >= self.since(at).max(acted) + long
    }

    /// The last leader that the user killed at or before this tick.
    pub(crate) fn last_killed_leader(&self, at: usize) -> Option<NodeId> {
        let done = self.acts.iter().rev().filter(|(when, _)| *when <= at);
        let led = |when: usize, id: NodeId| {
            when > 0 && self.nodes(when - 1)[node_index(id)].role == Some(Role::Leader)
        };
        done.copied()
            .find(|&(when, id)| led(when, id))
            .map(|(_, id)| id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn after(run: &mut Run) -> ClusterStatus {
        while !run.has_settled(run.last()) {
            run.step();
            assert!(run.last() < 5_000, "{:?}", run.status(run.last()));
        }
        run.status(run.last())
    }

    fn leader(run: &Run) -> NodeId {
        match run.status(run.last()) {
            ClusterStatus::HasLeader { by, .. } => by,
            story => panic!("{story:?}"),
        }
    }

    #[test]
    fn another_takes_over_within_seconds_until_too_few_are_left() {
        let mut run = Run::opening();
        for _ in 0..2 {
            let (killed, at) = (leader(&run), run.last());
            run.toggle(killed);
            after(&mut run);
            assert_ne!(leader(&run), killed);
            assert!(run.last() - at < 250, "{} moments", run.last() - at);
        }
        let killed = leader(&run);
        run.toggle(killed);
        assert_eq!(after(&mut run), ClusterStatus::NoQuorum { up: 2 });
        let nodes = run.nodes(run.last());
        assert!(nodes.iter().all(|node| node.role != Some(Role::Leader)));
        run.toggle(killed);
        assert_matches!(after(&mut run), ClusterStatus::HasLeader { .. });
    }
}
