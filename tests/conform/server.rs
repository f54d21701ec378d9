//! `conform server`: the client-visible behaviour of a whole etcd, as a single member and as a cluster of three.
//!
//! Each step runs on the simulated cluster, and its result is converted to the data's format and compared by the rules
//! of the data's README. Steps that aggregate several requests must satisfy the invariants in [`rules`].

mod aggregates;
mod normalize;
mod rules;
mod session;

use std::path::Path;

use ::tests::report::Report;
use serde_json::Value;

use session::Session;

/// Runs all sessions of a directory.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    for name in report.files(dir, "jsonl") {
        let rows: Vec<(String, Value)> = report.json_lines(dir, &name);
        let mut session = Session::default();
        for (location, step) in rows {
            if step.get("transcript").is_some() {
                continue;
            }
            let argv = step["argv"].as_array().into_iter().flatten();
            let argv: Vec<&str> = argv.filter_map(Value::as_str).collect();
            let what = step["do"].as_str().unwrap_or_default();
            let case = format!("{location} step {} {what} {}", step["i"], argv.join(" "));
            match session.step(&step) {
                Ok(ours) => compare(&case, &step, &ours, &mut report),
                Err(why) => report.fail(&case, "a step in the format of the README", why),
            }
        }
    }
    report
}

fn compare(case: &str, step: &Value, ours: &Value, report: &mut Report) {
    let broken = rules::violations(ours);
    if !broken.is_empty() {
        return report.fail(case, "the rules of such a step", broken.join("\n"));
    }
    let (expected, got) = (normalize::normalized(step), normalize::normalized(ours));
    if expected != got {
        let short = |value: &Value| value.to_string().chars().take(900).collect::<String>();
        return report.fail(case, short(&expected), short(&got));
    }
    if step["compare"] != "shape" && !normalize::same_time(step, ours) {
        return report.fail(case, &step["seconds"], &ours["seconds"]);
    }
    report.pass();
}
