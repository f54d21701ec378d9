//! Exact probabilities for the built-in shuffles, computed without trials.

use std::cell::OnceCell;

use balance::exact::{first_two, order_chances, position_counts, position_matrix};
use balance::run::{self, trial_draws};
use balance::trial::Operation;
use balance::{Shuffle, Square, Trial};

use super::settings::Settings;

/// The exact probabilities of one shuffle.
#[derive(Clone, Debug, PartialEq)]
pub struct Exact {
    /// The probability that value v ends at position p.
    pub matrix: Square<f64>,
    /// The probability of each permutation, by index, if there are few enough to enumerate.
    pub orders: Option<Vec<f64>>,
    /// The highest probability of coming first, as a fraction, if that is short enough to read.
    pub words: Option<String>,
    shuffle: Shuffle,
    pairs: OnceCell<Square<f64>>,
}

impl Exact {
    /// The probabilities of the shuffle on `side`, if it is built in.
    #[must_use]
    pub fn of(settings: &Settings, side: usize) -> Option<Exact> {
        let (shuffle, n) = (settings.shuffle(side)?, settings.n);
        Some(Exact {
            matrix: position_matrix(shuffle, n).ok()?,
            orders: order_chances(shuffle, n).ok(),
            words: fraction(shuffle, n),
            shuffle,
            pairs: OnceCell::new(),
        })
    }

    /// The probability that value a comes first and b second. Only one chart needs it, and it takes long, so it is computed on demand.
    pub(super) fn pairs(&self) -> &Square<f64> {
        let compute = || first_two(self.shuffle, self.matrix.n());
        self.pairs
            .get_or_init(|| compute().expect("the matrix has passed the same check"))
    }

    /// Each element's probability of coming first.
    #[must_use]
    pub fn first(&self) -> Vec<f64> {
        self.matrix.column(0)
    }
}

fn fraction(shuffle: Shuffle, n: usize) -> Option<String> {
    let counted = position_counts(shuffle, n).ok()??;
    let highest = counted.counts.column(0).into_iter().max()?;
    let probability = balance::rational::Rational::new(highest, counted.outcomes);
    // A longer fraction is unreadable and would not fit beside its bar.
    (probability.denominator() < 100_000_000).then(|| {
        format!(
            "{} / {}",
            probability.numerator(),
            probability.denominator()
        )
    })
}

/// The swaps of the first trial of the run.
#[must_use]
pub fn first_trial(settings: &Settings, side: usize) -> Option<Vec<(usize, usize)>> {
    let shuffle = settings.shuffle(side)?;
    let run = run::Settings {
        shuffle,
        n: settings.n,
        generator: settings.generator,
        seed: settings.seed,
    };
    let mut trial = Trial::new(shuffle, settings.n).ok()?;
    let mut swaps = Vec::new();
    for draw in trial_draws(run, 0).ok()? {
        for act in trial.give(draw).ok()? {
            match act {
                Operation::Swap { i, j } => swaps.push((i, j)),
                // An insertion is a chain of adjacent swaps; a reversal swaps pairs from the ends inwards.
                Operation::Insert { from, to } => {
                    swaps.extend((to..from).rev().map(|at| (at + 1, at)))
                }
                Operation::Reverse { from, to } => {
                    swaps.extend((0..(to - from) / 2).map(|at| (from + at, to - 1 - at)));
                }
                Operation::Draw { .. } | Operation::Compare { .. } => {}
            }
        }
    }
    Some(swaps)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::shuffle::settings::built_in;

    #[test]
    fn the_notes_shuffle_is_known_to_the_last_digit() {
        let exact = Exact::of(&Settings::default(), 0).unwrap();
        assert_eq!(exact.words.as_deref(), Some("1292293 / 5764801"));
        assert_eq!(format!("{:.12}", exact.first()[0]), "0.224169576712");
    }

    #[test]
    fn the_swaps_of_the_first_trial_lead_to_its_order() {
        for side in 0..7 {
            let settings = Settings {
                programs: [built_in(side), built_in(2)],
                n: 9,
                ..Settings::default()
            };
            let shuffle = settings.shuffle(0).unwrap();
            let run = run::Settings {
                shuffle,
                n: 9,
                generator: settings.generator,
                seed: settings.seed,
            };
            let mut trial = Trial::new(shuffle, 9).unwrap();
            for draw in trial_draws(run, 0).unwrap() {
                trial.give(draw).unwrap();
            }
            let mut order: Vec<u8> = (0..9).collect();
            for (i, j) in first_trial(&settings, 0).unwrap() {
                order.swap(i, j);
            }
            assert_eq!(order, trial.order(), "{shuffle:?}");
        }
    }
}
