//! A worker's task queue, processed in slices. It does not depend on a browser, so it is tested natively.

use std::collections::VecDeque;
use std::rc::Rc;

use balance::Refusal;
use lesson::Progress;

use crate::Update;
use crate::shuffles::Notice;

/// The remaining tasks of a run.
pub struct Work {
    tasks: VecDeque<Box<dyn Task>>,
    /// The messages sent before the work begins.
    opening: Vec<Update>,
    /// The estimated units of work that fill a slice.
    budget: u64,
    /// The largest budget with which a task starts.
    first_budget: u64,
    /// When the last update was sent, in milliseconds.
    told: Option<f64>,
    /// They are sent before the updates of the same slice.
    pub(crate) notices: Vec<Notice>,
    pub(crate) remote: Option<Box<dyn Remote>>,
}

/// Where a program runs that the worker only judges.
pub(crate) trait Remote {
    /// Starts to talk through `port`. Calls `wake` whenever the work may be able to go on.
    fn connect(&self, port: web_sys::MessagePort, wake: Rc<dyn Fn()>);

    /// Sends what the tasks have asked for, and returns whether they can go on.
    fn poll(&self) -> bool;
}

/// One phase of a run.
pub(crate) trait Task {
    /// Does at most `budget` units of work.
    fn advance(&mut self, budget: u64) -> Progress;

    /// The result so far.
    fn news(&self) -> Update;

    /// What to tell the page once the task is complete.
    fn notice(&self) -> Option<Notice> {
        None
    }

    /// The work that takes the place of all tasks, if this one only had to wait for it.
    fn successor(&self) -> Option<Work> {
        None
    }

    /// Whether the task failed, which cancels the remaining tasks.
    fn has_failed(&self) -> bool {
        false
    }
}

/// The target duration of a slice, in milliseconds. The worker handles `Stop` between slices.
const SLICE_MS: f64 = 8.0;

/// The minimum interval between a task's partial updates, in milliseconds.
const UPDATE_INTERVAL_MS: f64 = 180.0;

impl Work {
    pub(crate) fn new(tasks: Vec<Box<dyn Task>>, opening: Vec<Update>, budget: u64) -> Work {
        Work {
            tasks: tasks.into(),
            opening,
            budget,
            first_budget: budget.min(FIRST_BUDGET),
            told: None,
            notices: Vec::new(),
            remote: None,
        }
    }

    /// Runs one slice and returns the updates to send. The last is [`Update::Over`] if no work remains.
    pub fn slice(&mut self, now: impl Fn() -> f64) -> Vec<Update> {
        if let Some(successor) = self.tasks.front().and_then(|task| task.successor()) {
            *self = Work {
                remote: self.remote.take(),
                ..successor
            };
        }
        let mut update = std::mem::take(&mut self.opening);
        let Some(task) = self.tasks.front_mut() else {
            update.push(Update::Over);
            return update;
        };
        let start = now();
        let progress = task.advance(self.budget);
        let end = now();
        self.budget = next_budget(self.budget, end - start);
        let complete = progress.is_complete();
        if complete
            || self
                .told
                .is_none_or(|told| end - told >= UPDATE_INTERVAL_MS)
        {
            update.push(task.news());
            self.told = Some(end);
        }
        if complete {
            self.notices.extend(task.notice());
            if task.has_failed() {
                self.tasks.clear();
            }
            self.tasks.pop_front();
            // A unit of the next task may be much more work.
            self.budget = self.budget.min(self.first_budget);
            if self.tasks.is_empty() {
                update.push(Update::Over);
            }
        }
        update
    }

    /// The final updates for a run that is stopped now.
    #[must_use]
    pub fn stop(&self) -> Vec<Update> {
        let known = self.tasks.front().map(|task| task.news());
        known.into_iter().chain([Update::Over]).collect()
    }
}

/// The first budget. It is small, so that the first result arrives within a frame.
pub(crate) const FIRST_BUDGET: u64 = 2_000;

fn next_budget(budget: u64, took: f64) -> u64 {
    // Timers are coarse, so treat anything below a millisecond as one millisecond.
    let factor = (SLICE_MS / took.max(1.0)).clamp(0.25, 4.0);
    ((budget as f64 * factor) as u64).clamp(1, 1 << 32)
}

pub(crate) fn refused(refusal: Refusal) -> Update {
    Update::Refused(refusal.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quick_slices_grow_and_slow_ones_shrink() {
        assert_eq!(next_budget(1_000, 0.0), 4_000);
        assert_eq!(next_budget(1_000, 8.0), 1_000);
        assert_eq!(next_budget(1_000, 500.0), 250);
        assert_eq!(next_budget(1, 500.0), 1);
    }
}
