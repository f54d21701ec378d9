//! Measures how long a cluster is without a leader, as section 9.3 of the Raft paper does.
//!
//! ```text
//!   heartbeat       crash          first timeout     votes
//!   ----|-------------x------------------|-------------|---->  ticks
//!       `crash leader`      `run until leader`
//!                     |<---------- `downtime` -------->|
//! ```

use lesson::{Film, Refusal};
use raft::quorum::VoteResult;
use raft::{MessageKind, NodeId, Random};
use sim::{Action, Link, SimEvent};

use super::time::TICKS_PER_PART;
use super::{Command, Event, RaftWorld, refusal};

/// `run until leader` gives up after this many minimum election timeouts, which bounds its output.
pub(super) const AWAIT_TIMEOUTS_MAX: u64 = 100;

/// It also gives up after this many ticks: the paper's 10 seconds, if a tick is 1 ms.
pub(super) const AWAIT_TICKS_MAX: u64 = 10_000;

impl RaftWorld {
    /// The leader, if a majority is running, linked to it both ways, and in no later term.
    pub(super) fn working_leader(&self) -> Option<NodeId> {
        let leader = self.cluster.node(self.cluster.leader()?)?;
        let works = |from, to| !self.cluster.network().is_cut(Link { from, to });
        let follows = |id| {
            let is_current = self.cluster.node(id)?.term() <= leader.term();
            Some(is_current && works(leader.id(), id) && works(id, leader.id()))
        };
        let voters = &leader.tracker().configuration.voters;
        (voters.vote_result(follows) == VoteResult::Won).then_some(leader.id())
    }

    /// The ticks without a working leader; `None` while there is none, because the wait is not over.
    pub(super) fn downtime(&self) -> Option<u64> {
        let is_over = self.trace.is_none() && self.working_leader().is_some();
        is_over.then_some(self.leaderless_ticks)
    }

    /// Those since a working leader last crashed; `None` if none has.
    pub(super) fn failover(&self) -> Option<u64> {
        Some(self.downtime()? - self.leaderless_before_crash?)
    }

    /// Runs to the leader's next heartbeat and for a random part of the interval, and crashes it.
    ///
    /// The leader receives nothing meanwhile. It would answer the responses with appends, which
    /// even out the followers' logs and restart their timers at different ticks.
    pub(super) fn crash_leader(
        &mut self,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> Result<(), Refusal> {
        let leader = self
            .cluster
            .leader()
            .ok_or_else(refusal::no_leader_to_crash)?;
        let (began, interval) = (self.clock, self.setup.heartbeat);
        let is_heartbeat = |event: &Event| {
            matches!(event.happening(), Some(SimEvent::Sent(message))
                if message.from == leader && message.kind == MessageKind::Heartbeat)
        };
        // A leader that is alone, or that steps down, sends none.
        let mut has_sent = false;
        while !has_sent && self.clock < began + interval {
            let start = events.len();
            self.run_towards(began + interval, Some(leader), events, film);
            has_sent = events[start..].iter().any(is_heartbeat);
        }
        let seed = self.setup.seed.unwrap_or(self.seed);
        let mut random = Random::new(raft::fingerprint(&(seed, self.sent_count, self.clock)));
        let ago = has_sent.then(|| random.below(interval));
        let end = self.clock + ago.unwrap_or(0);
        while self.clock < end {
            self.run_towards(end, Some(leader), events, film);
        }
        let ticks = self.clock - began;
        events.push(Event::LastHeartbeat { leader, ago, ticks });
        self.act(&Command::CrashLeader, &Action::Crash(leader), events)
    }

    /// Executes the next few ticks of a `run until leader`. Returns true while it must go on.
    pub(super) fn await_leader_part(
        &mut self,
        began: u64,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> bool {
        let end = began + AWAIT_TICKS_MAX.min(AWAIT_TIMEOUTS_MAX * self.setup.election);
        for _ in 0..TICKS_PER_PART {
            if self.working_leader().is_some()
                || self.clock == end
                || !self.run_towards(end, None, events, film)
            {
                events.push(Event::Awaited {
                    leader: self.working_leader(),
                    ticks: self.clock - began,
                });
                return false;
            }
        }
        true
    }
}
