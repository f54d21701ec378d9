//! When an experiment with a learner's program may stop: as soon as more trials would not change its verdict.
//!
//! It is looked at after 20,000 trials, 50,000, 100,000 and so on, so that where it stops depends on the program and the seed,
//! and never on how fast the machine is.

use balance::stats::BIASED_BELOW;
use serde::{Deserialize, Serialize};

use super::Partial;

/// The result of the judge's exhaustive search, for lists of 3 and of 4.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Proof {
    /// There were too many outcomes, or it has not spoken.
    #[default]
    None,
    /// All orders are equally likely.
    Fair,
    /// They are not.
    Unfair,
}

impl Proof {
    /// Reads it from the last line of a verdict.
    #[must_use]
    pub fn of(verdict: Option<&str>) -> Proof {
        match verdict {
            Some("verdict: fair") => Proof::Fair,
            Some("verdict: unfair") => Proof::Unfair,
            _ => Proof::None,
        }
    }
}

/// Why more trials are needed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Open {
    /// There were too few to say anything.
    Few,
    /// The counts are off as one fair run in a thousand is: it may be bad luck.
    Luck,
    /// Proved to be unfair for short lists, which does not show in the counts.
    Hidden,
    /// Neither proved nor refuted.
    Unproved,
}

/// Before so many trials nothing is clear.
const FEW: u64 = 20_000;

/// Nobody is unlucky enough for this, however often one looks.
const BEYOND_LUCK: f64 = 1e-9;

impl Partial {
    /// Why the verdict on a program is not clear yet; `None` if it is.
    #[must_use]
    pub fn open(&self, proof: Proof) -> Option<Open> {
        // Orders tell nothing before each can be expected a few times.
        let orders = self
            .whole
            .filter(|_| self.trials >= 5 * self.orders.len() as u64);
        let p_value = orders.map_or(1.0, |test| test.p_value);
        let p_value = p_value.min(self.matrix.p_value);
        match proof {
            _ if self.trials < FEW => Some(Open::Few),
            _ if p_value < BEYOND_LUCK => None,
            _ if p_value < BIASED_BELOW => Some(Open::Luck),
            Proof::Fair => None,
            Proof::Unfair => Some(Open::Hidden),
            Proof::None => Some(Open::Unproved),
        }
    }
}
