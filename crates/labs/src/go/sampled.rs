//! Runs by chance, counted by what they led to.

use std::collections::BTreeMap;

use goroutines::{Outcome, Program, sample};

/// Runs that are one part of a command: one takes some milliseconds with a thousand goroutines.
const AT_ONCE: usize = 1;

/// The outcomes of sampled runs.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Sampled {
    /// How many there are to be.
    pub count: usize,
    /// At how many moments each is interrupted.
    pub preempt: usize,
    done: usize,
    outcomes: BTreeMap<Outcome, usize>,
}

impl Sampled {
    pub(super) fn new(count: usize, preempt: usize) -> Sampled {
        Sampled {
            count,
            preempt,
            ..Sampled::default()
        }
    }

    pub(super) fn is_underway(&self, count: usize) -> bool {
        self.count == count && self.done < count
    }

    /// Does some runs. True while there are more.
    pub(super) fn go_on(&mut self, program: &Program, seed: u64) -> bool {
        let end = self.count.min(self.done + AT_ONCE);
        for run in self.done..end {
            // Neighbouring seeds of two lessons have no run in common.
            let seed = seed.wrapping_mul(1_000_003).wrapping_add(run as u64);
            let (outcome, _) = sample(program, seed, self.preempt);
            *self.outcomes.entry(outcome).or_default() += 1;
        }
        self.done = end;
        self.done < self.count
    }

    /// The outcomes, the most frequent first.
    #[must_use]
    pub fn outcomes(&self) -> Vec<(&Outcome, usize)> {
        let mut outcomes: Vec<_> = self
            .outcomes
            .iter()
            .map(|(it, &times)| (it, times))
            .collect();
        outcomes.sort_by_key(|&(_, times)| std::cmp::Reverse(times));
        outcomes
    }

    /// The numbers that they printed, from the least on, where each printed one and no more; with how often.
    #[must_use]
    pub fn numbers(&self) -> Option<Vec<(i64, usize)>> {
        let numbers = self.outcomes.iter().map(|(outcome, &times)| {
            let number = outcome.stdout.trim().parse().ok()?;
            (outcome.exit == 0).then_some((number, times))
        });
        let mut numbers: Vec<_> = numbers.collect::<Option<_>>()?;
        numbers.sort_unstable();
        Some(numbers)
    }
}
