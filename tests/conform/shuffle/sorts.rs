//! The sort functions of real languages with a random comparator.

use balance::{Shuffle, Trial, exact, stats};
use serde::Deserialize;
use serde_json::Value;
use std::path::Path;
use tests::report::Report;

/// One real sort, whose comparator answered with the given coins.
#[derive(Deserialize)]
struct Trace {
    algorithm: String,
    coins: String,
    order: Vec<u8>,
}

/// Gives the engine the coins that a real sort got. It must ask for exactly those, and end with
/// the same order.
pub(super) fn sort_traces(dir: &Path, report: &mut Report) {
    for (case, trace) in report.json_lines::<Trace>(dir, "sort_traces.jsonl") {
        let n = trace.order.len();
        let Some(shuffle) = super::shuffle(&case, &trace.algorithm, n, report) else {
            continue;
        };
        let replayed = Trial::new(shuffle, n).and_then(|mut trial| {
            for coin in trace.coins.chars() {
                trial.give(u32::from(coin == '1'))?;
            }
            Ok(trial)
        });
        match replayed {
            Ok(trial) if trial.bound().is_none() && trial.order() == trace.order => report.pass(),
            other => report.fail(&case, format!("{:?}", trace.order), format!("{other:?}")),
        }
    }
}

/// Tests observations of real sorts against the engine's exact probabilities. A p-value below one in a million is a
/// mismatch.
pub(super) fn sort_observations(dir: &Path, report: &mut Report) {
    let name = "sort_comparator_observations.json";
    let Some(file) = report.json::<Value>(dir, name) else {
        return;
    };
    let n = file["n"].as_u64().unwrap_or(7) as usize;
    let trials = file["trials"].as_f64().unwrap_or(0.0);
    let numbers = |value: &Value| {
        value
            .as_array()
            .map(|list| list.iter().filter_map(Value::as_f64).collect::<Vec<f64>>())
    };
    let v8 = numbers(&file["javascript"]["first_position_frequencies"]).map(|shares| {
        shares
            .iter()
            .map(|share| (share * trials).round() as u64)
            .collect()
    });
    let go = numbers(&file["go"]["first_position_counts_1e6_seed_1"])
        .map(|counts| counts.iter().map(|&count| count as u64).collect());
    for (who, shuffle, counts) in [
        ("javascript", Shuffle::CoinNode20, v8),
        ("go", Shuffle::CoinInsertion, go),
    ] {
        let case = format!("{name} {who}");
        let counts: Vec<u64> = match counts {
            Some(counts) => counts,
            None => {
                report.not_run(&case, "no first-position counts");
                continue;
            }
        };
        match exact::position_matrix(shuffle, n) {
            Ok(matrix) if counts.len() == n => {
                let test = stats::test_against(&counts, &matrix.column(0));
                if test.p_value > 1e-6 {
                    report.pass();
                } else {
                    report.fail(&case, "a p-value above 0.000001", format!("{test:?}"));
                }
            }
            Ok(_) => report.fail(&case, format!("{n} counts"), counts.len()),
            Err(refusal) => report.fail(&case, "a matrix", refusal),
        }
    }
}
