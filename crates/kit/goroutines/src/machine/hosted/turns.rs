//! The seeded scheduler of a process.
//!
//! A goroutine gives way before each synchronisation operation except a release, now and then before an access to
//! shared memory, and regularly in a loop. The next one is drawn uniformly from all that can run, so none starves.

use super::{Host, MILLISECOND};
use crate::digest::below;
use crate::machine::clock::Alarm;
use crate::machine::{Machine, Wait};

/// The most accesses to shared memory between two preemptions.
const ACCESSES_MAX: usize = 400;
/// One in this many synchronisation operations stalls, and one in this many preemptions.
const STALL_ODDS: (usize, usize) = (16, 4);
const STALL_MAX: i64 = 4 * MILLISECOND;
/// A goroutine runs undisturbed for this long after a stall, so that stalls delay a long job by a bounded share.
const STEADY: i64 = 12 * MILLISECOND;

impl Host {
    /// The goroutine to execute now.
    pub(super) fn pick(&mut self) -> Option<usize> {
        self.is_probing = !self.probes.is_empty();
        if !self.is_probing && self.running.is_none() && !self.ready.is_empty() {
            let at = self.draw(self.ready.len());
            self.running = Some(self.ready.remove(at).1);
        }
        self.current()
    }

    pub(super) fn current(&self) -> Option<usize> {
        self.probes.front().copied().or(self.running)
    }

    /// A random number below `end`. It is always 0 for a probe.
    pub(super) fn draw(&mut self, end: usize) -> usize {
        if self.is_probing || end <= 1 {
            0
        } else {
            below(&mut self.random, end)
        }
    }

    pub(super) fn make_ready(&mut self, goroutine: usize) {
        let task = &mut self.tasks[goroutine];
        if std::mem::replace(&mut task.is_ready, true) {
        } else if task.is_probe {
            self.probes.push_back(goroutine);
        } else {
            let at = self.ready.partition_point(|it| it.0 < task.id);
            self.ready.insert(at, (task.id, goroutine));
        }
    }

    /// Takes a goroutine out of the schedule.
    pub(super) fn suspend(&mut self, goroutine: usize) {
        let task = &mut self.tasks[goroutine];
        task.is_ready = false;
        if task.is_probe {
            self.probes.retain(|it| *it != goroutine);
        } else if self.running.take_if(|it| *it == goroutine).is_none() {
            self.ready.retain(|it| it.1 != goroutine);
        }
    }

    pub(super) fn end_turn(&mut self, me: usize) {
        self.suspend(me);
        self.make_ready(me);
    }
}

impl Machine<'_> {
    /// Follows a change of a goroutine's [`Wait`].
    pub(in crate::machine) fn reschedule(&mut self, goroutine: usize, wait: Wait) {
        let now = self.now();
        let host = self.host();
        if wait.can_run() {
            host.make_ready(goroutine);
            host.tasks[goroutine].wake(now);
        } else {
            host.suspend(goroutine);
            host.tasks[goroutine].block(now);
        }
    }

    /// A number below `end` for a choice that Go leaves to chance.
    pub(in crate::machine) fn draw(&mut self, end: usize) -> usize {
        self.host().draw(end)
    }

    /// Deschedules a goroutine for a while.
    pub(super) fn pause(&mut self, me: usize, duration: i64) {
        let clock = &mut self.state.clock;
        let due = clock.now.saturating_add(duration);
        clock.alarms.insert((due, Alarm::Wake(me)));
        self.host().suspend(me);
    }

    /// Before a synchronisation operation: whether the goroutine lets others run first.
    pub(super) fn gives_way(&mut self, me: usize) -> bool {
        if std::mem::take(&mut self.task(me).has_yielded) {
            return false;
        }
        self.task(me).pace.polls += 1;
        let yields = self.naps(me) || self.stalls_or_switches(me, STALL_ODDS.0);
        self.task(me).has_yielded = yields;
        yields
    }

    /// Before an access to shared memory whose turn has come.
    pub(super) fn preempt(&mut self, me: usize) {
        let host = self.host();
        host.accesses_left = 1 + host.draw(ACCESSES_MAX);
        self.stalls_or_switches(me, STALL_ODDS.1);
    }

    fn stalls_or_switches(&mut self, me: usize, odds: usize) -> bool {
        let now = self.now();
        let host = self.host();
        let task = &host.tasks[me];
        if task.is_probe {
            return false;
        }
        let may_stall = host.stalls && task.held == 0 && now >= task.steady_until;
        if may_stall && host.draw(odds) == 0 && self.user_line(me) > 0 {
            let duration = 1 + self.draw(STALL_MAX as usize) as i64;
            self.task(me).steady_until = now.saturating_add(duration + STEADY);
            self.pause(me, duration);
            return true;
        }
        let host = self.host();
        let has_rivals = !host.ready.is_empty();
        if has_rivals {
            host.end_turn(me);
        }
        has_rivals
    }
}
