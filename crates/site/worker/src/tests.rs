//! Shared fixtures for the tests of both programs.

use std::cell::Cell;

use crate::{Experiment, ShuffleUnderTest, Update, Work};

pub(crate) fn experiment(what: ShuffleUnderTest) -> Experiment {
    Experiment {
        what,
        n: 7,
        k: 7,
        generator: "pcg32".into(),
        seed: 42,
        trials: 50_000,
        until_clear: true,
    }
}

/// Collects all updates of a run, with a fake clock that advances `tick` milliseconds on each read.
pub(crate) fn all_updates(mut work: Work, tick: f64) -> Vec<Update> {
    let clock = Cell::new(0.0);
    let now = || {
        clock.set(clock.get() + tick);
        clock.get()
    };
    let mut update = Vec::new();
    while update.last() != Some(&Update::Over) {
        update.extend(work.slice(now));
    }
    update
}
