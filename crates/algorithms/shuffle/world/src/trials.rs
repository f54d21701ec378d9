//! Long experiments, as [`lesson::Job`]s: they advance a slice at a time, and can report a partial result at any point.
//!
//! | job | unit of work | result |
//! | --- | --- | --- |
//! | [`ShuffleJob`] | a trial of a built-in shuffle | [`PartialResult`] |
//! | `ProgramJob` (with the feature `script`) | a run of the learner's program | [`PartialResult`] |
//!
//! A [`PartialResult`] is flat, a few numbers and lists, so that it is cheap to send from a worker to the page (160 KB
//! for n = 100, whatever the number of trials).

mod shuffles;
pub use shuffles::ShuffleJob;

mod proof;
pub use proof::Proof;

pub(crate) mod stopping;
pub use stopping::Inconclusive;

#[cfg(feature = "script")]
pub(crate) mod programs;
#[cfg(feature = "script")]
pub use programs::ProgramJob;

use balance::run::Counts;
use balance::stats::{self, BIASED_BELOW, Point, TestResult};
use lesson::Job;
use serde::{Deserialize, Serialize};

/// The result of a shuffle experiment so far: counts and their test statistics.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct PartialResult {
    /// The length of the list.
    pub n: usize,
    /// The number of completed trials.
    pub trials: u64,
    /// `positions[v * n + p]`: how often value v ended at position p.
    pub positions: Vec<u64>,
    /// `pairs[a * n + b]`: how often value a came first and b second.
    pub pairs: Vec<u64>,
    /// How often each permutation occurred, by its rank in [`balance::order`]; empty for n above 7.
    pub orders: Vec<u64>,
    /// The chi-squared test of the position matrix.
    pub matrix: ChiSquaredResult,
    /// The chi-squared test of whole permutations; `None` for n above 7.
    pub whole: Option<ChiSquaredResult>,
    /// The position matrix's chi-squared after 10, 20, 50, 100, .. trials, and at the latest trial.
    pub course: Vec<(u64, f64)>,
}

/// The result of a chi-squared test for fairness.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct ChiSquaredResult {
    /// The statistic.
    pub chi_squared: f64,
    /// Its degrees of freedom.
    pub degrees: u32,
    /// The probability that a fair shuffle deviates at least as much.
    pub p_value: f64,
}

impl PartialResult {
    fn of(counts: Counts, points: &[Point]) -> PartialResult {
        let matrix = ChiSquaredResult::of(stats::test_positions(&counts));
        let mut course: Vec<(u64, f64)> = points
            .iter()
            .map(|point| (point.trials, point.positions.chi_squared))
            .collect();
        // End with the latest trial, so that the chart's line reaches the end of the run.
        if counts.trials >= 10 && course.last().is_none_or(|last| last.0 < counts.trials) {
            course.push((counts.trials, matrix.chi_squared));
        }
        PartialResult {
            n: counts.n(),
            trials: counts.trials,
            matrix,
            whole: stats::test_orders(&counts).map(ChiSquaredResult::of),
            course,
            positions: counts.positions.cells().to_vec(),
            pairs: counts.pairs.cells().to_vec(),
            orders: counts.orders.unwrap_or_default(),
        }
    }

    /// Whether the position matrix deviates significantly from a fair one.
    #[must_use]
    pub fn is_biased(&self) -> bool {
        self.matrix.p_value < BIASED_BELOW
    }
}

impl ChiSquaredResult {
    fn of(test: TestResult) -> ChiSquaredResult {
        ChiSquaredResult {
            chi_squared: test.chi_squared,
            degrees: test.degrees,
            p_value: test.p_value,
        }
    }
}

/// The critical value that a fair shuffle's chi-squared stays below with probability 99.9%. Computed by 60 steps of
/// bisection.
///
/// # Panics
/// If `degrees` is 0.
#[must_use]
pub fn critical_value(degrees: u32) -> f64 {
    assert!(degrees > 0, "chi-squared without a degree of freedom");
    let (mut low, mut high) = (0.0, f64::from(degrees) * 4.0 + 40.0);
    for _ in 0..60 {
        let middle = (low + high) / 2.0;
        if TestResult::new(middle, degrees).p_value > BIASED_BELOW {
            low = middle;
        } else {
            high = middle;
        }
    }
    high
}

/// A job that counts trials. Its unit is a trial.
pub type TrialJob = dyn Job<Partial = PartialResult>;
