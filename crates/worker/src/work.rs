//! A worker's queue, task after task, in slices. No browser is needed for this, so it is tested without one.

use std::collections::VecDeque;

use balance::Refusal;
use labs::trials::Seeds;
use lesson::{Job, Progress};

use crate::News;

/// The remaining tasks of a run.
pub struct Work {
    tasks: VecDeque<Box<dyn Task>>,
    /// The messages sent before the work begins.
    opening: Vec<News>,
    /// Units of work that fill a slice, as far as we know.
    budget: u64,
    /// When it last told something, in milliseconds.
    told: Option<f64>,
}

/// One part of a run.
pub(crate) trait Task {
    /// Does at most so many units of work.
    fn advance(&mut self, budget: u64) -> Progress;

    /// The result so far.
    fn news(&self) -> News;

    /// Whether nothing can follow it.
    fn has_failed(&self) -> bool {
        false
    }
}

/// How long a slice should take, in milliseconds: the worker hears `Stop` between two.
const SLICE: f64 = 8.0;

/// How long it keeps news to itself, in milliseconds.
const SILENCE: f64 = 180.0;

impl Work {
    pub(crate) fn new(tasks: Vec<Box<dyn Task>>, opening: Vec<News>, budget: u64) -> Work {
        Work {
            tasks: tasks.into(),
            opening,
            budget,
            told: None,
        }
    }

    /// Does a slice. Returns what is to be told, the last of it [`News::Over`] if nothing is left.
    pub fn slice(&mut self, now: impl Fn() -> f64) -> Vec<News> {
        let mut news = std::mem::take(&mut self.opening);
        let Some(task) = self.tasks.front_mut() else {
            news.push(News::Over);
            return news;
        };
        let start = now();
        let progress = task.advance(self.budget);
        let end = now();
        self.budget = next_budget(self.budget, end - start);
        let complete = progress.is_complete();
        if complete || self.told.is_none_or(|told| end - told >= SILENCE) {
            news.push(task.news());
            self.told = Some(end);
        }
        if complete {
            if task.has_failed() {
                self.tasks.clear();
            }
            self.tasks.pop_front();
            // A unit of the next task may be much more work.
            self.budget = self.budget.min(FIRST);
            if self.tasks.is_empty() {
                news.push(News::Over);
            }
        }
        news
    }

    /// The final messages if it is stopped here.
    #[must_use]
    pub fn stop(&self) -> Vec<News> {
        let known = self.tasks.front().map(|task| task.news());
        known.into_iter().chain([News::Over]).collect()
    }
}

/// The first budget: small, so that something is known within a frame.
pub(crate) const FIRST: u64 = 2_000;

fn next_budget(budget: u64, took: f64) -> u64 {
    // Timers are coarse: below a millisecond nothing is certain but that it was quick.
    let factor = (SLICE / took.max(1.0)).clamp(0.25, 4.0);
    ((budget as f64 * factor) as u64).clamp(1, 1 << 32)
}

pub(crate) fn refused(refusal: Refusal) -> News {
    News::Refused(refusal.to_string())
}

impl Task for Seeds {
    fn advance(&mut self, budget: u64) -> Progress {
        Job::advance(self, budget)
    }

    fn news(&self) -> News {
        News::Seeds(self.partial())
    }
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
