//! How goroutines start, block, wake up and return.

use super::memory::insert;
use super::{ExecResult, Fault, Goroutine, Machine, Wait};
use crate::digest::Ignored;
use crate::{GOROUTINES_MAX, Limit, Value};

impl Machine<'_> {
    /// Starts a goroutine with a function and its arguments, and returns its number.
    pub(super) fn spawn(&mut self, mut call: Vec<Value>, line: u32) -> ExecResult<usize> {
        let free = self.free_number()?;
        if call[0] == Value::Nil {
            return Err(Fault::Fatal(
                "fatal error: go of nil func value".to_string(),
            ));
        }
        call.iter().for_each(|value| self.publish(value));
        let (arguments, mut frames) = (call.len() - 1, Vec::new());
        if self.is_hosted() {
            // Room for the usual calls saves growing both several times.
            call.reserve(24);
            frames.reserve(6);
        }
        let goroutine = Goroutine {
            frames,
            stack: call.into(),
            started: Ignored(line),
            ..Goroutine::default()
        };
        let new = insert(&mut self.state.goroutines, free, goroutine);
        if self.is_hosted() {
            self.open_task(new);
        }
        self.state.run.alive += 1;
        self.state.run.is_concurrent |= new > 0;
        self.enter(new, arguments, line, true)?;
        self.wake(new);
        Ok(new)
    }

    /// The number of a goroutine that has returned, if it is to be reused. A machine does that only once all are taken.
    fn free_number(&mut self) -> ExecResult<Option<usize>> {
        let (goroutines, run) = (&self.state.goroutines, &mut self.state.run.0);
        let is_full = goroutines.len() > GOROUTINES_MAX;
        if !is_full && run.host.is_none() {
            return Ok(None);
        }
        let free = run.free_goroutines.get_or_insert_with(|| {
            let numbers = (1..goroutines.len()).rev();
            numbers
                .filter(|it| goroutines[*it].frames.is_empty())
                .collect()
        });
        match free.pop() {
            None if is_full => Err(Limit::Goroutines.into()),
            free => Ok(free),
        }
    }

    /// Frees a goroutine that has returned.
    pub(super) fn retire(&mut self, me: usize) {
        self.state.goroutines[me] = Goroutine::default();
        let run = &mut self.state.run;
        run.awake.remove(&me);
        run.alive -= 1;
        run.has_progressed = true;
        if let Some(free) = run.free_goroutines.as_mut().filter(|_| me > 0) {
            free.push(me);
        }
        if self.is_hosted() {
            self.close_task(me);
        }
        self.notify_detector(|detector| detector.retire(me));
    }

    pub(super) fn set_wait(&mut self, goroutine: usize, wait: Wait) {
        self.state.goroutines[goroutine].wait = wait;
        self.state.run.has_progressed = true;
        if self.is_hosted() {
            self.reschedule(goroutine, wait);
        } else if wait.can_run() {
            self.state.run.awake.insert(goroutine);
        } else {
            self.state.run.awake.remove(&goroutine);
        }
    }

    /// Lets a goroutine run up to its next step, before the current step ends.
    pub(super) fn wake(&mut self, goroutine: usize) {
        self.set_wait(goroutine, Wait::Ready);
        if !self.is_hosted() {
            self.state.run.woken.push_back(goroutine);
        }
    }
}
