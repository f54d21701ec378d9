//! Timers and role transitions.

use super::{Node, Role};
use crate::entry::{Entry, Payload};
use crate::event::EventKind;
use crate::progress::Progress;
use crate::{NOBODY, NodeId, Term};

impl Node {
    /// Advances the election or heartbeat timer by one tick.
    #[inline]
    pub fn tick(&mut self) {
        self.election_elapsed += 1;
        match self.role {
            Role::Follower | Role::PreCandidate | Role::Candidate => {
                if self.election_elapsed >= self.randomized_timeout && self.is_promotable() {
                    self.election_elapsed = 0;
                    self.campaign();
                }
            }
            Role::Leader => self.tick_leader(),
        }
    }

    /// How many of the next ticks would only advance the timers. 0 while the node has a `Ready` or events to hand out.
    #[must_use]
    pub fn quiet_ticks(&self) -> u64 {
        if self.has_ready() || !self.events.is_empty() {
            return 0;
        }
        let before = |timeout: u64, elapsed: u64| timeout.saturating_sub(elapsed + 1);
        match self.role {
            Role::Leader => before(self.config.election_timeout_ticks, self.election_elapsed).min(
                before(self.config.heartbeat_timeout_ticks, self.heartbeat_elapsed),
            ),
            // Its timeout has passed without an effect.
            _ if self.election_elapsed >= self.randomized_timeout && !self.is_promotable() => {
                u64::MAX
            }
            _ => before(self.randomized_timeout, self.election_elapsed),
        }
    }

    #[inline]
    fn tick_leader(&mut self) {
        self.heartbeat_elapsed += 1;
        if self.election_elapsed >= self.config.election_timeout_ticks {
            self.election_elapsed = 0;
            if self.config.check_quorum {
                self.check_quorum();
            }
            if self.role == Role::Leader {
                // A transfer that outlasts an election timeout has failed; accept proposals again.
                self.transfer_target = NOBODY;
            }
        }
        if self.role == Role::Leader
            && self.heartbeat_elapsed >= self.config.heartbeat_timeout_ticks
        {
            self.heartbeat_elapsed = 0;
            self.broadcast_heartbeat();
        }
    }

    /// Steps down if no quorum was active since the last check: another node may already be leader.
    pub(super) fn check_quorum(&mut self) {
        if !self.tracker.is_quorum_active() {
            self.event(EventKind::QuorumInactive);
            self.become_follower(self.term, NOBODY);
        }
        for (id, peer) in self.tracker.progress.iter_mut() {
            if id != self.config.id {
                peer.is_recently_active = false;
            }
        }
    }

    /// Whether the node may become leader at all.
    pub(super) fn is_promotable(&self) -> bool {
        let rules = &self.config.rules;
        let may_stand = match self.tracker.progress.get(self.config.id) {
            Some(own) => !own.is_learner || !rules.learners_do_not_campaign,
            None => !rules.strangers_do_not_campaign,
        };
        may_stand && self.log.unstable.snapshot.is_none()
    }

    pub(super) fn become_follower(&mut self, term: Term, leader: NodeId) {
        self.reset(term);
        self.role = Role::Follower;
        self.leader = leader;
        self.event(EventKind::BecameFollower);
    }

    /// Leaves term, vote and timers unchanged: a pre-candidate stays in its term.
    pub(super) fn become_pre_candidate(&mut self) {
        assert!(
            self.role != Role::Leader,
            "a leader campaigns in term {}",
            self.term
        );
        self.role = Role::PreCandidate;
        self.leader = NOBODY;
        self.tracker.votes.clear();
        self.event(EventKind::BecamePreCandidate);
    }

    pub(super) fn become_candidate(&mut self) {
        assert!(
            self.role != Role::Leader,
            "a leader campaigns in term {}",
            self.term
        );
        self.reset(self.term + 1);
        self.role = Role::Candidate;
        self.vote = self.config.id;
        self.event(EventKind::BecameCandidate);
    }

    pub(super) fn become_leader(&mut self) {
        assert!(
            self.role == Role::Candidate,
            "{:?} becomes leader in term {}",
            self.role,
            self.term
        );
        self.reset(self.term);
        self.role = Role::Leader;
        self.leader = self.config.id;
        if let Some(own) = self.tracker.progress.get_mut(self.config.id) {
            own.become_replicate();
            own.is_recently_active = true;
        }
        // The unapplied log may hold membership changes anywhere; accept no other until it is all applied.
        self.pending_change = self.log.last_index();
        // An entry of its own term, by which it learns what is committed (section 8).
        let accepted = self.append_as_leader(vec![Entry::proposal(Payload::empty())]);
        assert!(
            accepted,
            "an empty entry counts nothing towards the uncommitted limit"
        );
        self.event(EventKind::BecameLeader);
    }

    /// Resets all state that belongs to a role or a term.
    fn reset(&mut self, term: Term) {
        // The vote lasts for its whole term, whatever the role. Otherwise a node could vote twice.
        if self.term != term {
            self.term = term;
            self.vote = NOBODY;
        }
        self.leader = NOBODY;
        self.election_elapsed = 0;
        self.heartbeat_elapsed = 0;
        let timeout = self.config.election_timeout_ticks;
        let spread = self.config.election_spread_ticks.unwrap_or(timeout);
        // With equal timeouts, candidates could split the vote again in every term (section 5.2).
        self.randomized_timeout = timeout + self.random.below(spread);
        self.transfer_target = NOBODY;
        self.tracker.votes.clear();
        let last = self.log.last_index();
        let window = self.tracker.window();
        // A new leader knows nothing of the other logs. It guesses that they equal its own, and
        // backtracks when an append is rejected (section 5.3).
        for (id, peer) in self.tracker.progress.iter_mut() {
            let matched = if id == self.config.id { last } else { 0 };
            *peer = Progress::new(matched, last + 1, peer.is_learner, window.clone());
        }
        self.pending_change = 0;
        self.uncommitted_bytes = 0;
        self.reads.clear();
    }
}
