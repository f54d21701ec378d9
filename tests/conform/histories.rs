//! Checks histories from Knossos, Porcupine and Elle against the verdicts in their directory's `index.json`.
//!
//! The index is an array with an object per file:
//!
//! | Field | Meaning |
//! | --- | --- |
//! | `name` | its path in the directory |
//! | `format` | `jepsen-log`, where a read of nil means absent and a failed `cas` saw another value; or any other |
//! | `model`, `initial` | what it is checked against. `list-append` and `rw-register` must be refused by name |
//! | `events` | its number of records |
//! | `valid` | whether it is linearizable |
//! | `first_bad_event` | the index of the record that ends the shortest prefix that is not linearizable |
//!
//! Each file is checked twice: under the index's conventions, and under those that a user gets without options.

use std::path::Path;

use history_formats::{Conventions, History, Problem};
use linearizability::{Verdict, check};
use serde::Deserialize;
use serde_json::Value;
use tests::report::Report;

/// The budget of the laboratory and of `lockstep history`.
const BUDGET: u64 = 200_000_000;

#[derive(Deserialize)]
struct Case {
    name: String,
    format: String,
    model: String,
    #[serde(default)]
    initial: Value,
    events: u64,
    valid: bool,
    first_bad_event: Option<u64>,
}

pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    for case in report
        .json::<Vec<Case>>(dir, "index.json")
        .unwrap_or_default()
    {
        let Some(text) = report.text(dir, &case.name) else {
            continue;
        };
        let history = history_formats::read(text.as_bytes());
        if matches!(case.model.as_str(), "list-append" | "rw-register") {
            report.equal(
                &case.name,
                Some(Problem::Transactions),
                history.err().map(|it| it.problem),
            );
            continue;
        }
        match history {
            Ok(history) => compare(&case, &history, &mut report),
            Err(error) => report.fail(&case.name, "a history", format!("{error:?}")),
        }
    }
    report
}

fn compare(case: &Case, history: &History, report: &mut Report) {
    let name = &case.name;
    report.equal(&format!("{name}: records"), case.events, history.records);
    let mut conventions = Conventions::of(history);
    let (valid, _) = verdict(history, &conventions);
    report.equal(
        &format!("{name}: verdict without options"),
        Some(case.valid),
        valid,
    );

    let initial = match &case.initial {
        Value::Object(registers) => registers
            .values()
            .next()
            .filter(|first| registers.values().all(|it| it == *first)),
        other => Some(other),
    };
    let Some(initial) = initial.and_then(|it| history_formats::value(&it.to_string())) else {
        return report.not_run(name, "its registers start with different values");
    };
    let is_log = case.format == "jepsen-log";
    conventions.initial = initial;
    conventions.nil_is_unknown = !is_log && case.model != "kv-append";
    conventions.failed_cas_differs = is_log;
    let (valid, first_bad_event) = verdict(history, &conventions);
    report.equal(&format!("{name}: verdict"), Some(case.valid), valid);
    if case.first_bad_event.is_some() {
        report.equal(
            &format!("{name}: first bad event"),
            case.first_bad_event,
            first_bad_event,
        );
    }
}

/// Whether the history is linearizable, if that is known, and the record of its violation.
fn verdict(history: &History, conventions: &Conventions) -> (Option<bool>, Option<u64>) {
    match check(
        &conventions.apply(&history.operations),
        &conventions.initial,
        BUDGET,
    ) {
        Verdict::Linearizable(_) => (Some(true), None),
        Verdict::NotLinearizable(violation) => (
            Some(false),
            history.operations[violation.operation].outcome.time(),
        ),
        _ => (None, None),
    }
}
