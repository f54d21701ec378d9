//! The effects of an action: automatic node work, sequence numbers for sent messages, and responses to clients.

use std::ops::RangeInclusive;
use std::rc::Rc;

use lesson::Refusal;
use raft::{Entry, MessageKind, NodeId, Payload, Random, Term};
use sim::{Action, Link, SimEvent};

use super::command::Command;
use super::event::Event;
use super::history::{Operation, Request};
use super::refusal;
use super::setup::StorageMode;
use super::{Machine, RaftWorld, SendRecord};

impl RaftWorld {
    /// Applies an action to the cluster, then runs the automatic work.
    pub(super) fn act(
        &mut self,
        command: &Command,
        action: &Action,
        events: &mut Vec<Event>,
    ) -> Result<(), Refusal> {
        let happenings = self.try_act(command, action)?;
        self.process_effects(action, happenings, events);
        Ok(())
    }

    /// Applies an action to the cluster; the caller passes its events to [`RaftWorld::process_effects`]. A refusal
    /// changes nothing: a node only counts a dropped proposal when it exceeds a byte limit, and no setup has one.
    pub(super) fn try_act(
        &mut self,
        command: &Command,
        action: &Action,
    ) -> Result<Vec<SimEvent>, Refusal> {
        if matches!(*action, Action::Crash(id) if self.working_leader() == Some(id)) {
            self.leaderless_before_crash = Some(self.leaderless_ticks);
        }
        let happenings = self.cluster.apply(action);
        happenings.map_err(|refused| refusal::refused(command, self, refused))
    }

    /// Records the events of an action, then runs the automatic work.
    pub(super) fn process_effects(
        &mut self,
        action: &Action,
        happenings: Vec<SimEvent>,
        events: &mut Vec<Event>,
    ) {
        self.record_action(action, happenings, events);
        self.work(false, events);
    }

    /// Applies an action on a message in flight and records its events. The caller runs the work that it causes.
    pub(super) fn move_message(&mut self, action: &Action, events: &mut Vec<Event>) {
        let happenings = self.cluster.apply(action).expect("it is in flight");
        self.record_action(action, happenings, events);
    }

    fn record_action(
        &mut self,
        action: &Action,
        happenings: Vec<SimEvent>,
        events: &mut Vec<Event>,
    ) {
        if let Action::Deliver(link, at) | Action::Drop(link, at) = *action {
            let numbers = self.sent.get_mut(&link).expect("it was in flight");
            numbers.remove(at);
            if numbers.is_empty() {
                self.sent.remove(&link);
            }
        }
        self.record_events(happenings, events);
    }

    /// Runs all pending node work that the storage mode makes automatic, and the manual work too if `by_hand_too`.
    pub(super) fn work(&mut self, by_hand_too: bool, events: &mut Vec<Event>) {
        self.work_on(1..=self.setup.nodes, by_hand_too, events);
    }

    /// [`RaftWorld::work`] for some of the nodes. One node's work never gives another node work,
    /// since it delivers no message.
    pub(super) fn work_on(
        &mut self,
        nodes: RangeInclusive<NodeId>,
        by_hand_too: bool,
        events: &mut Vec<Event>,
    ) {
        let (ready, threads) = match self.setup.storage {
            StorageMode::Instant => (true, false),
            StorageMode::Ready => (by_hand_too, false),
            StorageMode::Threads => (true, by_hand_too),
        };
        let mut busy = Some(nodes);
        while let Some(nodes) = busy.take() {
            for id in nodes {
                let mut has_worked = ready && self.repeat(&Action::Work(id), events);
                if threads {
                    has_worked |= self.repeat(&Action::Write(id), events);
                    has_worked |= self.repeat(&Action::Apply(id), events);
                }
                if has_worked {
                    busy = Some(busy.map_or(id, |before| *before.start())..=id);
                }
            }
        }
    }

    /// Applies an action until it is refused. Returns whether it was ever accepted.
    fn repeat(&mut self, action: &Action, events: &mut Vec<Event>) -> bool {
        let mut is_accepted = false;
        while let Ok(happenings) = self.cluster.apply(action) {
            is_accepted = true;
            self.record_events(happenings, events);
        }
        is_accepted
    }

    pub(super) fn note_sent(&mut self, link: Link) {
        self.sent_count += 1;
        let number = self.sent_count;
        let (from, to) = self.setup.latency;
        let seed = self.setup.seed.unwrap_or(self.seed);
        let mut random = Random::new(raft::fingerprint(&(seed, number)));
        let due = self.clock + from + random.below(to - from + 1);
        let queue = self.sent.entry(link).or_default();
        let due = queue.back().map_or(due, |before| due.max(before.due));
        queue.push_back(SendRecord { number, due });
    }

    /// Records simulation events, and responds to the clients whose requests they complete.
    pub(super) fn record_events(&mut self, happenings: Vec<SimEvent>, events: &mut Vec<Event>) {
        let mut just_sent = None;
        let mut rest = happenings.into_iter().peekable();
        while let Some(happening) = rest.next() {
            let sent = just_sent.take();
            self.note_leadership(&happening);
            self.note_overwrite(&happening);
            // It goes before the responses that it causes.
            let place = events.len();
            match happening {
                SimEvent::Sent(ref message) => {
                    let link = Link {
                        from: message.from,
                        to: message.to,
                    };
                    self.note_sent(link);
                    just_sent = Some(link);
                }
                SimEvent::Lost(_) => {
                    // Either it was just sent on a cut link, or it was dropped, which `record_action` has already
                    // recorded.
                    if let Some(link) = sent {
                        let numbers = self.sent.get_mut(&link).expect("it was just sent");
                        numbers.pop_back();
                        if numbers.is_empty() {
                            self.sent.remove(&link);
                        }
                    }
                }
                SimEvent::Applied(node, ref entry) => self.applied(node, entry, events),
                SimEvent::Installed(node, index) => {
                    // A snapshot holds a state that some node has applied, and all nodes apply the same entries.
                    let mut known = self.machines.range((index, 0)..=(index, Term::MAX));
                    let term = known.next_back().map_or(0, |(&(_, term), _)| term);
                    self.applied.insert(node, (index, term));
                    self.live.remove(&node);
                    self.answer_reads(node, events);
                }
                SimEvent::Started(node) => {
                    let machine = self.cluster.members()[&node].machine();
                    self.applied.insert(node, (machine.index, machine.term));
                }
                SimEvent::Crashed(node) => {
                    let snapshot = self.cluster.members()[&node].storage().snapshot();
                    self.applied.insert(node, (snapshot.index, snapshot.term));
                    self.live.remove(&node);
                    for operation in self.history.waiting_at(node) {
                        self.give_up(operation, Some(node), events);
                    }
                }
                SimEvent::ReadConfirmed { node, read, index } => {
                    let read = read as usize;
                    let operation = self.named.get(&read).copied().unwrap_or(read);
                    self.history.confirm(operation, index);
                    self.answer_reads(node, events);
                }
                _ => {}
            }
            let event = if is_redundant(&happening, rest.peek()) {
                Event::Passed(happening)
            } else {
                Event::Happened(happening)
            };
            events.insert(place, event);
        }
    }

    fn applied(&mut self, node: NodeId, entry: &Entry, events: &mut Vec<Event>) {
        let mut machine = self
            .machine(node)
            .map(|before| Machine::clone(before))
            .unwrap_or_default();
        machine.skipped = false;
        let mut asked = None;
        if let Payload::Normal(bytes) = &entry.payload
            && !bytes.is_empty()
        {
            let text = String::from_utf8_lossy(bytes);
            match text.split_once('#') {
                None => machine.register = text.into_owned(),
                Some((client, request)) => {
                    let (number, value) = match request.split_once('=') {
                        Some((number, value)) => (number, Some(value)),
                        None => (request.trim_end_matches('?'), None),
                    };
                    asked = number.parse::<usize>().ok();
                    let is_done = asked.is_some_and(|number| machine.has_done(client, number));
                    match (value, asked) {
                        (Some(_), Some(operation)) if is_done && self.setup.sessions => {
                            machine.skipped = true;
                            events.push(Event::Deduplicated {
                                client: client.to_string(),
                                operation,
                                node,
                            });
                        }
                        (Some(value), _) => machine.register = value.to_string(),
                        (None, _) => {}
                    }
                    if let Some(number) = asked {
                        machine.done.insert(client.to_string(), number);
                    }
                }
            }
        }
        let key = (entry.index, entry.term);
        let machine = Rc::new(machine);
        self.machines.insert(key, Rc::clone(&machine));
        self.live.insert(node, machine);
        self.applied.insert(node, key);
        let waiting = self.history.waiting_at(node);
        if let Some(operation) = asked.filter(|operation| waiting.contains(operation)) {
            self.answer(operation, events);
        }
        self.answer_reads(node, events);
    }

    /// Responds to a node's confirmed reads once it has applied their read index.
    fn answer_reads(&mut self, node: NodeId, events: &mut Vec<Event>) {
        let applied = self.applied.get(&node).map_or(0, |&(index, _)| index);
        for operation in self.history.waiting_at(node) {
            let confirmed = self.history.operation(operation).confirmed;
            if confirmed.is_some_and(|index| index <= applied) {
                self.answer(operation, events);
            }
        }
    }

    /// Responds to a client from the current state of the node that it contacted.
    pub(super) fn answer(&mut self, number: usize, events: &mut Vec<Event>) {
        let Operation {
            client,
            node,
            asked,
            ..
        } = Operation::clone(self.history.operation(number));
        let client = client.expect("somebody waits for it");
        let value = match asked {
            Request::Write(_) => None,
            Request::Read(_) => Some(self.register(node).to_string()),
        };
        let is_impossible = self
            .history
            .respond(number, value.clone().unwrap_or_default());
        self.note_operation(number);
        events.push(Event::Answered {
            client: client.clone(),
            operation: number,
            node,
            value,
        });
        if is_impossible {
            events.push(Event::NotLinearizable {
                client,
                operation: number,
            });
        }
    }

    pub(super) fn give_up(
        &mut self,
        number: usize,
        crashed: Option<NodeId>,
        events: &mut Vec<Event>,
    ) {
        let client = self.history.operation(number).client.clone();
        self.history.give_up(number);
        events.push(Event::GaveUp {
            client: client.expect("somebody waits for it"),
            operation: number,
            crashed,
        });
    }
}

/// Whether another line reports the same thing: the node has just logged its vote request, it is about to log the vote
/// response, or the sent message is lost at once.
fn is_redundant(happening: &SimEvent, next: Option<&SimEvent>) -> bool {
    use MessageKind::{PreVote, PreVoteResp, Vote, VoteResp};
    match (happening, next) {
        (SimEvent::Sent(message), Some(SimEvent::Lost(lost))) => message == lost,
        (SimEvent::Sent(message), _) => matches!(message.kind, Vote | PreVote),
        (SimEvent::Delivered(message), Some(SimEvent::Node(_))) => {
            matches!(message.kind, VoteResp | PreVoteResp)
        }
        _ => false,
    }
}

impl Machine {
    /// Whether a client's operation has been applied. A client has one operation at a time, so its numbers only
    /// increase.
    fn has_done(&self, client: &str, number: usize) -> bool {
        self.done.get(client).is_some_and(|&last| number <= last)
    }
}
