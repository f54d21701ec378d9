//! Serves calls to a generator in order, including calls that block on the clock.
//!
//! A generator serves one call at a time. While one call waits for the clock or sleeps, the process's other calls queue
//! behind it, as they do on the mutex in the Go libraries. They resume as the clock advances, each in the millisecond
//! that unblocks it:
//!
//! ```text
//!   two step bits     next a 6             tick 1
//!   time 1000         0 1 2 3 . .          the last two wait for 1001
//!   time 1001                              0 1
//! ```

use std::collections::BTreeSet;
use std::rc::Rc;

use ids::generator::NextError;
use lesson::{Refusal, Sentence};

use super::{DuplicateCause, Event, FirstOccurrence, IDS_MAX, IdWorld, Inversion, IssuedId};

/// A process's blocked calls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BlockedCalls {
    /// The number of calls still waiting for an ID. Excludes a sleeping call whose ID is already known.
    pub calls: u32,
    /// The clock reading at which they resume.
    pub until: i64,
}

/// Calls.
impl IdWorld {
    pub(super) fn next(&mut self, name: &str, count: u32) -> Result<Vec<Event>, Refusal> {
        let process = self.process(name)?;
        let (node, clock) = (process.generator.node(), self.clock(process));
        if !self.registry.holds(node, process.number, clock) {
            return Err(Refusal::new(Sentence::new(
                format!("{name} no longer holds worker ID {node}"),
                format!("{name} 已不再持有机器 ID {node}"),
            ))
            .why([
                "its lease has expired, so another process may have that worker ID",
                "它的租约已到期，这个机器 ID 可能已分给别的进程",
            ])
            .fix(format!("restart {name}\nnext {name}")));
        }
        self.check_room(count)?;
        let mut events = Vec::new();
        self.serve(name, count, &mut events);
        events.extend(self.blocked_event(name));
        Ok(events)
    }

    /// Advances time, and calls every process once in each millisecond. One that has lost its worker ID is left out.
    pub(super) fn run(&mut self, ms: u32) -> Result<Vec<Event>, Refusal> {
        let names = Vec::from_iter(self.processes.keys().cloned());
        self.check_room(ms * names.len() as u32)?;
        let mut events = Vec::new();
        for _ in 0..ms {
            events.extend(self.advance(1));
            for name in &names {
                events.extend(self.next(name, 1).unwrap_or_default());
            }
        }
        Ok(events)
    }

    pub(super) fn check_room(&self, count: u32) -> Result<(), Refusal> {
        if self.is_full(count) {
            return Err(Refusal::new(Sentence::new(
                format!("the simulation stores at most {IDS_MAX} IDs"),
                format!("最多留存 {IDS_MAX} 个 ID"),
            )));
        }
        Ok(())
    }

    /// Makes one call, and abandons it if it blocks.
    pub(super) fn try_next(&mut self, name: &str) -> Result<Vec<Event>, Refusal> {
        let before = self.process(name)?.queue;
        let events = self.next(name, 1)?;
        let process = self.processes.get_mut(name).expect("it has answered");
        if let Some(queue) = &mut process.queue {
            queue.calls = before.map_or(0, |queue| queue.calls);
        }
        Ok(events)
    }

    /// Whether `more` IDs would exceed the storage limit, counting blocked calls.
    pub(super) fn is_full(&self, more: u32) -> bool {
        self.issued.len() + self.blocked() as usize + more as usize > IDS_MAX
    }

    /// The calls of all processes that are waiting for an ID.
    pub(super) fn blocked(&self) -> u32 {
        let queues = self.processes.values().filter_map(|process| process.queue);
        queues.map(|queue| queue.calls).sum()
    }

    /// Serves as many calls as the clock allows, and queues the rest.
    fn serve(&mut self, name: &str, mut calls: u32, events: &mut Vec<Event>) {
        while calls > 0 {
            let now = self.now;
            let process = self.processes.get_mut(name).expect("it runs");
            if let Some(queue) = &mut process.queue {
                queue.calls += calls;
                return;
            }
            let clock = now.saturating_add(process.skew);
            let held = match process.generator.next(clock) {
                Ok(id) => {
                    events.push(self.record(name, id));
                    calls -= 1;
                    continue;
                }
                Err(held) => held,
            };
            if let NextError::Until(until) | NextError::Sleeps { until, .. } = held {
                process.queue = Some(BlockedCalls { calls: 0, until });
            }
            if let NextError::Until(_) = held {
                continue;
            }
            events.push(Event::Held {
                name: name.to_string(),
                clock,
                held,
            });
            let NextError::Sleeps { id, .. } = held else {
                return;
            };
            events.push(self.record(name, id));
            calls -= 1;
        }
    }

    /// An event that reports the process's blocked calls, if it has any.
    fn blocked_event(&self, name: &str) -> Option<Event> {
        let process = self.processes.get(name)?;
        let queue = process.queue.filter(|queue| queue.calls > 0)?;
        Some(Event::Held {
            name: name.to_string(),
            clock: self.clock(process),
            held: NextError::Until(queue.until),
        })
    }

    /// Resumes blocked calls if the clock has reached their time. Returns whether any resumed.
    fn wake(&mut self, name: &str, events: &mut Vec<Event>) -> bool {
        let now = self.now;
        let process = self.processes.get_mut(name).expect("it runs");
        let clock = now.saturating_add(process.skew);
        let Some(queue) = process.queue.take_if(|queue| queue.until <= clock) else {
            return false;
        };
        let node = process.generator.node();
        if queue.calls > 0 && !self.registry.holds(node, process.number, clock) {
            let name = name.to_string();
            events.push(Event::Lost { name, node });
            return false;
        }
        self.serve(name, queue.calls, events);
        queue.calls > 0
    }
}

/// Clocks.
impl IdWorld {
    /// Steps a clock, and resumes the calls that this unblocks.
    pub(super) fn step_clock(&mut self, name: &str, ms: i64) -> Vec<Event> {
        let now = self.now;
        let process = self.processes.get_mut(name).expect("it runs");
        process.skew = process.skew.saturating_add(ms);
        let mut events = vec![Event::Clock {
            name: name.to_string(),
            shows: now.saturating_add(process.skew),
        }];
        if self.wake(name, &mut events) {
            events.extend(self.blocked_event(name));
        }
        events
    }

    /// Advances time. Blocked calls resume in the millisecond when their clock reaches their time.
    pub(super) fn advance(&mut self, ms: i64) -> Vec<Event> {
        let (end, mut told) = (self.now + ms, self.now);
        let mut events = Vec::new();
        let mut woken = BTreeSet::new();
        while let Some((at, name)) = self.next_to_wake().filter(|(at, _)| *at <= end) {
            self.now = at;
            let mut ids = Vec::new();
            if self.wake(&name, &mut ids) {
                woken.insert(name);
            }
            if !ids.is_empty() && told != at {
                events.push(Event::Time(at));
                told = at;
            }
            events.extend(ids);
        }
        self.now = end;
        if told != end {
            events.push(Event::Time(end));
        }
        events.extend(woken.iter().filter_map(|name| self.blocked_event(name)));
        for process in self.processes.values() {
            let clock = self.now.saturating_add(process.skew);
            let node = process.generator.node();
            self.registry
                .renew(node, process.number, clock, process.generator.time());
        }
        events
    }

    /// The next process whose calls resume, and when.
    fn next_to_wake(&self) -> Option<(i64, String)> {
        let waiting = self.processes.iter().filter_map(|(name, process)| {
            let at = process.queue?.until.saturating_sub(process.skew);
            Some((at.max(self.now), name))
        });
        waiting.min().map(|(at, name)| (at, name.clone()))
    }
}

/// Recording IDs.
impl IdWorld {
    fn record(&mut self, name: &str, id: i64) -> Event {
        let position = self.issued.len();
        let process = self.processes[name].number;
        let place = *self.first.entry(id).or_insert(position);
        let earlier = self.issued.get(place).map(|first| FirstOccurrence {
            by: first.by.clone(),
            place,
            cause: self.cause(first, name, process),
        });
        self.duplicates += u64::from(earlier.is_some());
        let overtakes = self.check_order(id).filter(|_| earlier.is_none());
        let issued = Rc::new(IssuedId {
            by: name.to_string(),
            process,
            at: self.now,
            id,
            parts: self.layout.parts(id),
            earlier,
            overtakes,
        });
        self.issued.push(issued.clone());
        Event::Issued(issued)
    }

    /// Updates `highest`, and returns how `id` is out of order if a greater ID preceded it.
    fn check_order(&mut self, id: i64) -> Option<Inversion> {
        let highest = &mut self.highest;
        if highest.at != self.now {
            (highest.at, highest.of_earlier) = (self.now, highest.of_all);
        }
        let of_all = highest.of_all;
        highest.of_all = of_all.max(id);
        match () {
            () if id < highest.of_earlier => Some(Inversion::FromLater),
            () if id < of_all => Some(Inversion::InItsMillisecond),
            () => None,
        }
    }

    fn cause(&self, first: &IssuedId, name: &str, process: u32) -> DuplicateCause {
        let lives = |process| self.processes.values().any(|other| other.number == process);
        match () {
            () if first.process == process => DuplicateCause::ClockBack,
            () if first.by == name => DuplicateCause::Forgotten,
            () if lives(first.process) => DuplicateCause::SharedNode,
            () => DuplicateCause::TakenOver,
        }
    }
}
