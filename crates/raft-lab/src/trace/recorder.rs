//! Collects a run's last events, and folds the earlier ones into the state before them.

use std::collections::{BTreeMap, VecDeque};

use super::{Cluster, EVENTS_MAX, Event, EventKind, MessageKind, Role, Trace};
use crate::{Class, Datum, Finding, Report};

#[derive(Clone)]
struct Timeline {
    start: Cluster,
    events: VecDeque<Event>,
    omitted: u64,
}

pub(crate) struct Recorder {
    timeline: Timeline,
    /// The state after all events.
    now: Cluster,
    /// For each server, whether its last part in an election was to ask for votes.
    is_campaigning: Vec<bool>,
    /// The finding that the trace is to end with, if it is not the most serious one.
    target: Option<Finding>,
    /// The timeline up to the finding that it is to end with so far.
    cut: Option<(Class, Timeline)>,
}

impl Recorder {
    pub(crate) fn new(servers: usize, target: Option<Finding>) -> Recorder {
        let timeline = Timeline {
            start: Cluster::new(servers),
            events: VecDeque::new(),
            omitted: 0,
        };
        Recorder {
            timeline,
            now: Cluster::new(servers),
            is_campaigning: vec![false; servers],
            target,
            cut: None,
        }
    }

    pub(crate) fn push(&mut self, event: Event) {
        self.now.apply(&event);
        let mut cuts = None;
        match (&event.kind, event.server) {
            (EventKind::Sent(it), Some(s)) if !it.is_reply && it.kind() == MessageKind::Vote => {
                self.is_campaigning[s] = true
            }
            (EventKind::Delivered(it), Some(s))
                if !it.is_reply && it.kind() != MessageKind::Vote =>
            {
                self.is_campaigning[s] &= it
                    .term()
                    .is_some_and(|term| term < self.now.servers[s].term);
            }
            (EventKind::Delivered(it), Some(s)) => {
                self.is_campaigning[s] &= it
                    .term()
                    .is_none_or(|term| term <= self.now.servers[s].term);
            }
            (EventKind::Booted, Some(s)) => self.is_campaigning[s] = false,
            (EventKind::Found(finding), _) => {
                let is_worst = self.cut.as_ref().is_none_or(|it| finding.class() < it.0);
                cuts = self
                    .target
                    .as_ref()
                    .map_or(is_worst, |it| it.is_like(finding))
                    .then_some(finding.class());
            }
            _ => {}
        }
        let timeline = &mut self.timeline;
        timeline.events.push_back(event);
        if timeline.events.len() > EVENTS_MAX {
            timeline
                .start
                .apply(&timeline.events.pop_front().expect("it is not empty"));
            timeline.omitted += 1;
        }
        if let Some(class) = cuts {
            self.cut = Some((class, timeline.clone()));
        }
    }

    /// Records a probe's result, if it is news.
    pub(crate) fn state(&mut self, time: i64, s: usize, term: i64, is_leader: bool) {
        self.is_campaigning[s] &= !is_leader;
        let role = match (is_leader, self.is_campaigning[s]) {
            (true, _) => Role::Leader,
            (_, true) => Role::Candidate,
            _ => Role::Follower,
        };
        if (term, role) != (self.now.servers[s].term, self.now.servers[s].role) {
            self.push(Event {
                time,
                server: Some(s),
                line: None,
                kind: EventKind::State { term, role },
            });
        }
    }

    /// Records the fields of the `Raft` struct that have changed.
    pub(crate) fn variables(&mut self, time: i64, s: usize, raft: Datum) {
        let Datum::Struct(_, mut fields) = raft else {
            return;
        };
        fields.retain(|it| !is_plumbing(&it.1) && !self.now.servers[s].variables.contains(it));
        // A timestamp that a polling loop updates would crowd out every other event, so it waits for one.
        let mut recent = self
            .timeline
            .events
            .iter()
            .rev()
            .take_while(|it| it.time == time);
        let is_eventful = recent.any(|it| it.server == Some(s));
        if fields
            .iter()
            .any(|it| is_eventful || !matches!(it.1, Datum::Other(_)))
        {
            self.push(Event {
                time,
                server: Some(s),
                line: None,
                kind: EventKind::Variables(fields),
            });
        }
    }

    /// The trace, in which faults and messages tell when they really end.
    pub(crate) fn finish(self, report: Report) -> Trace {
        let Timeline {
            mut start,
            events,
            omitted,
        } = self.cut.map_or(self.timeline, |it| it.1);
        let mut events = Vec::from(events);
        let ends: BTreeMap<u32, i64> = report.faults.iter().map(|it| (it.id, it.until)).collect();
        let mut arrivals = BTreeMap::new();
        // A message that is still held at the end arrives no earlier than that.
        let end = events.last().map_or(0, |it| it.time);
        let (mut faults, mut messages) = (
            Vec::from_iter(&mut start.faults),
            Vec::from_iter(&mut start.messages),
        );
        for event in &mut events {
            match &mut event.kind {
                EventKind::Fault(fault) => faults.push(fault),
                EventKind::Sent(message) => messages.push(message),
                EventKind::Delivered(it) | EventKind::Dropped(it, _) => {
                    arrivals.insert((it.rpc, it.is_reply), it.due);
                }
                _ => {}
            }
        }
        for fault in faults {
            fault.until = ends[&fault.id];
        }
        for it in messages {
            it.due = arrivals
                .get(&(it.rpc, it.is_reply))
                .copied()
                .unwrap_or(it.due.max(end + 1));
        }
        Trace {
            report,
            omitted,
            start,
            events,
        }
    }
}

/// Whether a value is the persister or the list of peers, which say nothing about the algorithm.
fn is_plumbing(value: &Datum) -> bool {
    match value {
        Datum::Struct(name, _) => name.ends_with("Persister") || name.ends_with("ClientEnd"),
        Datum::List(_, items) => items.first().is_some_and(is_plumbing),
        _ => false,
    }
}
