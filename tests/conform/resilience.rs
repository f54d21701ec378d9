//! Checks load balancers, limits, circuit breakers and backoff against real programs. The format is that of
//! `tests/conformance/resilience/README.md`. Each line is a case, and every field that it records must match.

mod backoff;
mod balancing;
mod breakers;
mod choose;
mod limits;

use serde::de::DeserializeOwned;
use serde_json::Value;
use std::path::Path;
use tests::report::Report;

/// Files without cases for this engine: exact values for a queueing simulation, and call traces.
const NO_CASES: &[&str] = &["queues.jsonl", "tracing"];

/// The engine's value for each recorded field of a case, or why the case could not run.
type CaseResult = Result<Vec<(&'static str, Value)>, String>;

/// Runs the case on one line.
type CaseRunner = fn(&Value) -> CaseResult;

/// The files, each with the function that runs its lines.
const FILES: [(&str, CaseRunner); 4] = [
    ("balancing.jsonl", balancing::play),
    ("limits.jsonl", limits::play),
    ("breakers.jsonl", breakers::play),
    ("backoff.jsonl", backoff::play),
];

/// Runs every file in the directory that the format defines.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    for (file, play) in FILES {
        for (location, row) in report.json_lines::<Value>(dir, file) {
            let case = format!("{location} {}", row["name"].as_str().unwrap_or_default());
            match play(&row) {
                Ok(fields) => compare(&case, &row, &fields, &mut report),
                Err(why) => report.not_run(&case, why),
            }
        }
    }
    report.others(dir, NO_CASES);
    report
}

fn compare(case: &str, row: &Value, fields: &[(&str, Value)], report: &mut Report) {
    // Delays in nanoseconds may differ by one.
    let slack = i64::from(row["kind"] == "exponential");
    let difference = fields.iter().find_map(|(name, got)| {
        difference(&row[*name], got, slack)
            .map(|(path, expected, got)| (format!("{case}: {name}{path}"), expected, got))
    });
    match difference {
        None => report.pass(),
        Some((location, expected, got)) => report.fail(&location, expected, got),
    }
}

/// The first difference and its path. Integers may differ by `slack`; other numbers must agree to nine digits.
fn difference(expected: &Value, got: &Value, slack: i64) -> Option<(String, Value, Value)> {
    let is_same = match (expected, got) {
        (Value::Array(a), Value::Array(b)) if a.len() == b.len() => {
            return a.iter().zip(b).enumerate().find_map(|(at, (a, b))| {
                let (path, a, b) = difference(a, b, slack)?;
                Some((format!("[{at}]{path}"), a, b))
            });
        }
        (Value::Object(a), Value::Object(b)) if a.keys().eq(b.keys()) => {
            return a.iter().find_map(|(name, a)| {
                let slack = i64::from(name == "delay_ns");
                let (path, a, b) = difference(a, &b[name], slack)?;
                Some((format!(".{name}{path}"), a, b))
            });
        }
        (Value::Number(a), Value::Number(b)) => match (a.as_i64(), b.as_i64()) {
            (Some(a), Some(b)) => (a - b).abs() <= slack,
            _ => {
                let number = |value: &Value| value.as_f64().unwrap_or(f64::NAN);
                let (a, b) = (number(expected), number(got));
                (a - b).abs() <= 1e-9 * a.abs()
            }
        },
        _ => expected == got,
    };
    (!is_same).then(|| (String::new(), expected.clone(), got.clone()))
}

/// Deserializes a line, or a part of it, as the type for its kind.
fn read<T: DeserializeOwned>(row: &Value) -> Result<T, String> {
    T::deserialize(row).map_err(|error| format!("not in the format of the README: {error}"))
}
