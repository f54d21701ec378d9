//! Advances time: ticks nodes, and delivers the messages that become due.

use lesson::{Film, Refusal, Sentence};
use raft::progress::ProgressState;
use raft::{EventKind, NodeId};
use sim::{Action, ActionError, Link, SimEvent};

use super::RaftWorld;
use super::command::Command;
use super::event::Event;
use super::refusal;

/// The maximum number of messages delivered in a row. With a rule disabled, messages may trigger each other forever.
pub(super) const DELIVERIES_MAX: usize = 5000;

/// `settle` gives up after this many ticks, or after [`SETTLE_TIMEOUTS`] if that is longer.
pub(super) const SETTLE_TICKS: u64 = 500;

/// The minimum election timeouts that `settle` waits at least.
pub(super) const SETTLE_TIMEOUTS: u64 = 5;

/// `tick` is refused while this many messages are in flight.
pub(super) const IN_FLIGHT_MAX: usize = 20_000;

/// The ticks in one part of `run`: a few milliseconds of work with nine nodes. A part of `run until leader` does not count
/// its quiet ticks.
pub(super) const TICKS_PER_PART: u64 = 10;

impl RaftWorld {
    pub(super) fn tick(
        &mut self,
        command: &Command,
        node: Option<NodeId>,
        times: u64,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> Result<(), Refusal> {
        if let Some(id) = node {
            self.check_node(id)?;
            if self.cluster.node(id).is_none() {
                return Err(refusal::refused(command, self, ActionError::Down(id)));
            }
        }
        if self.sent.values().map(|queue| queue.len()).sum::<usize>() >= IN_FLIGHT_MAX {
            return Err(Refusal::new(Sentence::new(
                format!(
                    "{IN_FLIGHT_MAX} or more messages are in flight: deliver or drop them first"
                ),
                format!("在途消息已达 {IN_FLIGHT_MAX} 条：请先送达或丢弃它们"),
            ))
            .fix("drop all"));
        }
        for _ in 0..times {
            let start = events.len();
            self.offer_wait(node, start, film);
            let mut are_idle = false;
            for id in node.map_or(1..=self.setup.nodes, |id| id..=id) {
                self.tick_one(id, &mut are_idle, events);
            }
            self.offer_wave(events, start, film);
        }
        Ok(())
    }

    /// Ticks one node, unless it is down. `are_idle` is set once no node has automatic work left,
    /// so that the next tick of a round need not ask the others.
    fn tick_one(&mut self, id: NodeId, are_idle: &mut bool, events: &mut Vec<Event>) {
        if let Ok(happenings) = self.cluster.apply(&Action::Tick(id)) {
            self.record_events(happenings, events);
            if *are_idle {
                self.work_on(id..=id, false, events);
            } else {
                self.work(false, events);
                *are_idle = true;
            }
        }
    }

    /// Delivers messages in send order until none is deliverable. Manual work stays pending.
    pub(super) fn deliver_all(&mut self, events: &mut Vec<Event>, film: &mut Film<Self>) {
        self.deliver_until_quiet(false, &RaftWorld::first_to_arrive, events, film);
    }

    fn first_to_arrive(&self) -> Option<Link> {
        self.first_sent(true)
    }

    /// Delivers the messages that `next` selects until there are none. Returns `false` if `DELIVERIES_MAX` is reached.
    fn deliver_until_quiet(
        &mut self,
        by_hand_too: bool,
        next: &dyn Fn(&RaftWorld) -> Option<Link>,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> bool {
        // A wave consists of the messages that were in flight when it began.
        let (mut start, mut last_of_wave) = (events.len(), self.sent_count);
        // After the first round, only the latest receiver can have work.
        let mut busy = 1..=self.setup.nodes;
        for _ in 0..DELIVERIES_MAX {
            self.work_on(busy, by_hand_too, events);
            let link = next(self);
            if film.is_recording() && link.is_none_or(|it| self.sent[&it][0].number > last_of_wave)
            {
                self.offer_wave(events, start, film);
                (start, last_of_wave) = (events.len(), self.sent_count);
            }
            let Some(link) = link else {
                return true;
            };
            self.move_message(&Action::Deliver(link, 0), events);
            busy = link.to..=link.to;
            self.work_on(busy.clone(), false, events);
        }
        events.push(Event::Endless(DELIVERIES_MAX));
        false
    }

    /// Executes the next few ticks of a `run` that began in `before`. Returns true while ticks remain.
    pub(super) fn run_part(
        &mut self,
        ticks: u64,
        before: &Self,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> bool {
        let left = before.clock + ticks - self.clock;
        let now = left.min(TICKS_PER_PART);
        self.run(now, events, film);
        let is_endless = matches!(events.last(), Some(Event::Endless(_)));
        now < left && !is_endless
    }

    pub(super) fn run(&mut self, ticks: u64, events: &mut Vec<Event>, film: &mut Film<Self>) {
        let end = self.clock + ticks;
        while self.clock < end && self.run_towards(end, None, events, film) {}
    }

    /// Passes the quiet ticks, in which no timeout expires and no message moves, and then runs one more like
    /// [`RaftWorld::run_one_without`]. The clock must be before `end`, and goes no further.
    pub(super) fn run_towards(
        &mut self,
        end: u64,
        ignored: Option<NodeId>,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> bool {
        let next = self.next_move(ignored).map_or(end, |due| due.min(end));
        let quiet = self
            .cluster
            .pass_quiet_ticks(next.saturating_sub(self.clock + 1));
        self.clock += quiet;
        if quiet > 0 && self.working_leader().is_none() {
            self.leaderless_ticks += quiet;
        }
        self.run_one_without(ignored, events, film)
    }

    /// The earliest tick at which a message in flight is due, or is dropped because its receiver is down.
    fn next_move(&self, ignored: Option<NodeId>) -> Option<u64> {
        let moves = self.sent.iter().filter_map(|(&link, queue)| {
            if self.cluster.node(link.to).is_none() {
                return Some(self.clock + 1);
            }
            let arrives = !self.cluster.network().is_cut(link) && ignored != Some(link.to);
            arrives.then(|| queue[0].due)
        });
        moves.min()
    }

    /// Ticks all nodes once, and delivers every message that is or becomes due, without printing network events.
    /// Returns `false` if `DELIVERIES_MAX` is reached.
    fn run_one(&mut self, events: &mut Vec<Event>, film: &mut Film<Self>) -> bool {
        self.run_one_without(None, events, film)
    }

    /// Like [`RaftWorld::run_one`], and delivers nothing to `ignored`.
    fn run_one_without(
        &mut self,
        ignored: Option<NodeId>,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> bool {
        let start = events.len();
        self.offer_wait(None, start, film);
        self.clock += 1;
        self.leaderless_ticks += u64::from(self.working_leader().is_none());
        let mut are_idle = false;
        for id in 1..=self.setup.nodes {
            let (timeout, told) = (self.expiring_timeout(id), events.len());
            self.tick_one(id, &mut are_idle, events);
            // A node that may not campaign lets its timeout pass in silence.
            if let Some(ticks) = timeout.filter(|_| events.len() > told) {
                self.note_timeout(id, ticks);
            }
        }
        self.offer_wave(events, start, film);
        let is_quiet = self.deliver_until_quiet(true, &|it| it.first_due(ignored), events, film);
        self.drop_messages_to_crashed_nodes();
        events[start..].iter_mut().for_each(hide_network_event);
        is_quiet
    }

    fn drop_messages_to_crashed_nodes(&mut self) {
        let dead = |link: &&Link| self.cluster.node(link.to).is_none();
        let links: Vec<_> = self.sent.keys().filter(dead).copied().collect();
        let mut unreported = Vec::new();
        for link in links {
            while self.sent.contains_key(&link) {
                self.move_message(&Action::Drop(link, 0), &mut unreported);
            }
        }
    }

    /// Heals all links, restarts crashed nodes and runs until all members have caught up.
    pub(super) fn settle(&mut self, events: &mut Vec<Event>, film: &mut Film<Self>) {
        for link in self.cuts().collect::<Vec<_>>() {
            self.act(&Command::Settle, &Action::Heal(link), events)
                .expect("a link can always be healed");
            events.push(Event::Healed(link));
        }
        for id in 1..=self.setup.nodes {
            if self.cluster.node(id).is_none() {
                self.act(&Command::Settle, &Action::Restart(id), events)
                    .expect("a node that is down starts");
            }
        }
        let ticks_max = SETTLE_TICKS.max(SETTLE_TIMEOUTS * self.setup.election);
        for ticks in 1..=ticks_max {
            if !self.run_one(events, film) {
                return;
            }
            if self.is_settled() {
                events.push(Event::Settled(ticks));
                return;
            }
            if self.sent.is_empty() {
                self.report_lost_snapshots(events);
            }
        }
        events.push(Event::Unsettled(ticks_max));
    }

    /// Elects a leader, and runs until all members have caught up. Only role changes are reported.
    pub(super) fn elect_initial_leader(&mut self, leader: NodeId, events: &mut Vec<Event>) {
        let (mut seen, latency) = (Vec::new(), self.setup.latency);
        // If a round trip outlasts a timeout, another node may win. Stored runs depend on that, but
        // none of them sets `heartbeat=`.
        if self.setup.heartbeat > 1 {
            self.setup.latency = (0, 0);
        }
        self.act(&Command::Settle, &Action::Campaign(leader), &mut seen)
            .expect("a fresh node is up");
        while !self.is_settled() && self.clock < SETTLE_TICKS {
            self.run_one(&mut seen, &mut Film::off());
        }
        self.setup.latency = latency;
        // A cluster that has lost this leader already must not look as if it had always had one.
        if self.working_leader() == Some(leader) {
            self.leaderless_ticks = 0;
        }
        let became = |event: &Event| match event {
            Event::Happened(SimEvent::Node(event)) => matches!(
                event.kind,
                EventKind::BecameFollower
                    | EventKind::BecamePreCandidate
                    | EventKind::BecameCandidate
                    | EventKind::BecameLeader
            ),
            _ => false,
        };
        events.extend(seen.into_iter().filter(became));
    }

    /// Whether there is a leader, and all members of its configuration have applied its whole log.
    fn is_settled(&self) -> bool {
        let Some(leader) = self.cluster.leader().and_then(|id| self.cluster.node(id)) else {
            return false;
        };
        let last = leader.log().last_index();
        let configuration = &leader.tracker().configuration;
        let mut members = self.cluster.members().iter();
        members.all(|(&id, member)| {
            !configuration.contains(id)
                || member.machine() == self.cluster.members()[&leader.id()].machine()
        }) && self.cluster.members()[&leader.id()].machine().index == last
    }

    /// Reports pending snapshots as failed. The leader waits for their outcome, and with nothing in flight they were
    /// lost.
    fn report_lost_snapshots(&mut self, events: &mut Vec<Event>) {
        let Some(leader) = self.cluster.leader().and_then(|id| self.cluster.node(id)) else {
            return;
        };
        let progress = leader.tracker().progress.iter();
        let waiting = progress.filter(|(_, peer)| peer.state == ProgressState::Snapshot);
        let waiting: Vec<NodeId> = waiting.map(|(id, _)| id).collect();
        let leader = leader.id();
        for peer in waiting {
            self.act(
                &Command::Settle,
                &Action::Reported(leader, peer, false),
                events,
            )
            .expect("a node that leads is up");
        }
    }
}

/// Marks a network event as not printed, because a long run has too many.
fn hide_network_event(event: &mut Event) {
    if let Event::Happened(
        happening @ (SimEvent::Sent(_) | SimEvent::Delivered(_) | SimEvent::Lost(_)),
    ) = event
    {
        // The placeholder is dropped at once.
        *event = Event::Passed(std::mem::replace(happening, SimEvent::Started(0)));
    }
}
