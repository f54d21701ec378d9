//! Checks the shuffle engine against exact values computed independently with rational arithmetic, and against recorded
//! runs of Go, V8 and Rust. The format is that of `tests/conformance/shuffle/README.md`; any n and any of the
//! algorithms can be used.
//!
//! Each row of a file gives one case per quantity: a matrix, a list, a number. Fractions and counts must be equal, and
//! decimals must match after rounding to their digits.

mod exact;
mod go;
mod sorts;

use balance::Shuffle;
use std::path::Path;
use tests::report::Report;

/// Runs every file in the directory that the format defines.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    exact::position_matrices(dir, &mut report);
    exact::permutation_level(dir, &mut report);
    exact::failover(dir, &mut report);
    exact::more_swaps(dir, &mut report);
    go::go_rand(dir, &mut report);
    go::draws(dir, &mut report);
    go::go_counts(dir, &mut report);
    go::go_runs(dir, &mut report);
    sorts::sort_observations(dir, &mut report);
    sorts::sort_traces(dir, &mut report);
    report.others(dir, &[]);
    report
}

fn shuffle(case: &str, name: &str, n: usize, report: &mut Report) -> Option<Shuffle> {
    match Shuffle::named(name, n) {
        Ok(shuffle) => Some(shuffle),
        Err(refusal) => {
            report.fail(case, "a shuffle of the README", refusal);
            None
        }
    }
}

/// The number of digits after the point in a decimal, including omitted trailing zeros.
const DIGITS: usize = 12;

/// Whether `got` rounds to the printed decimal, allowing a hundredth of the last digit for floating-point error. `0.5`
/// means `0.500000000000`.
fn agrees(expected: &str, got: f64, least_digits: usize) -> bool {
    let digits = expected
        .split_once('.')
        .map_or(0, |(_, fraction)| fraction.len())
        .max(least_digits);
    match expected.parse::<f64>() {
        Ok(value) => (value - got).abs() <= 0.51 * 0.1_f64.powi(digits as i32),
        Err(_) => false,
    }
}

fn decimal(report: &mut Report, case: &str, expected: &str, got: f64) {
    decimal_of(DIGITS, report, case, expected, got);
}

/// Checks a decimal with the given number of digits.
fn decimal_of(digits: usize, report: &mut Report, case: &str, expected: &str, got: f64) {
    if agrees(expected, got, digits) {
        report.pass();
    } else {
        report.fail(case, expected, format!("{got:.15}"));
    }
}

fn decimals(report: &mut Report, case: &str, expected: &[String], got: &[f64]) {
    if expected.len() == got.len()
        && expected
            .iter()
            .zip(got)
            .all(|(expected, &got)| agrees(expected, got, DIGITS))
    {
        report.pass();
    } else {
        let got: Vec<String> = got.iter().map(|got| format!("{got:.15}")).collect();
        report.fail(case, format!("{expected:?}"), format!("{got:?}"));
    }
}

/// Checks a statistic that is rounded to two digits after the point.
fn rounded(report: &mut Report, case: &str, expected: f64, got: f64) {
    if (expected - got).abs() <= 0.0051 {
        report.pass();
    } else {
        report.fail(case, expected, got);
    }
}
