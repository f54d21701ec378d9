//! The stopping rule for an experiment with a learner's program: stop once more trials would not change the verdict.
//!
//! The rule is checked after 20,000 trials, 50,000, 100,000 and so on, so the stopping point depends on the program and
//! the seed, never on the machine's speed.

use balance::stats::BIASED_BELOW;
use lesson::Sentence;
use serde::{Deserialize, Serialize};

use super::PartialResult;

/// The result of the judge's exhaustive search, for lists of 3 and of 4.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Proof {
    /// There were too many outcomes, or the judge has not finished.
    #[default]
    None,
    /// All permutations are equally likely.
    Fair,
    /// Some permutations are likelier than others.
    Unfair,
}

impl Proof {
    /// Parses the last line of the judge's report.
    #[must_use]
    pub fn of(verdict: Option<&str>) -> Proof {
        match verdict {
            Some("verdict: fair") => Proof::Fair,
            Some("verdict: unfair") => Proof::Unfair,
            _ => Proof::None,
        }
    }

    /// What the judge's report proves about a run with `n` and `k`. A program that is written for one length has no
    /// general proof, but may have one for that length.
    #[doc(hidden)]
    #[must_use]
    pub fn for_run(report: &[Sentence], n: usize, k: u32) -> Proof {
        let fair = format!("n = {n}, k = {k}: fair");
        match report.last().map(Sentence::en) {
            Some("verdict: not proved")
                if report.iter().any(|line| line.en().starts_with(&fair)) =>
            {
                Proof::Fair
            }
            verdict => Proof::of(verdict),
        }
    }
}

/// Why more trials are needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Inconclusive {
    /// There are too few trials for a verdict.
    Few,
    /// The counts deviate as in one fair run in a thousand, which may be coincidence.
    Luck,
    /// The program is proved unfair for short lists, but the counts do not show it yet.
    Hidden,
    /// Fairness is neither proved nor refuted.
    Unproved,
}

/// The fewest trials for a verdict.
const TRIALS_MIN: u64 = 20_000;

/// A p-value below this is conclusive, even with repeated testing.
const CONCLUSIVE_BELOW: f64 = 1e-9;

impl PartialResult {
    /// Why the verdict on a program is still inconclusive; `None` if it is conclusive.
    #[must_use]
    pub fn open(&self, proof: Proof) -> Option<Inconclusive> {
        // The test of whole permutations needs an expected count of at least 5 for each.
        let orders = self
            .whole
            .filter(|_| self.trials >= 5 * self.orders.len() as u64);
        let p_value = orders.map_or(1.0, |test| test.p_value);
        let p_value = p_value.min(self.matrix.p_value);
        match proof {
            _ if self.trials < TRIALS_MIN => Some(Inconclusive::Few),
            _ if p_value < CONCLUSIVE_BELOW => None,
            _ if p_value < BIASED_BELOW => Some(Inconclusive::Luck),
            Proof::Fair => None,
            Proof::Unfair => Some(Inconclusive::Hidden),
            Proof::None => Some(Inconclusive::Unproved),
        }
    }
}
