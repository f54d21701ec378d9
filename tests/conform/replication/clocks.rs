//! Checks the logical clocks against `clocks.jsonl`. Each stamp and past of an event is a case, and so is each ShiViz log.

use clocks::{Action, History, Relation};
use serde::Deserialize;
use std::path::Path;
use tests::report::Report;

#[derive(Deserialize)]
struct Case {
    id: String,
    nodes: Vec<String>,
    events: Vec<Event>,
    shiviz: String,
}

#[derive(Deserialize)]
struct Event {
    node: String,
    #[serde(flatten)]
    kind: Kind,
    wall: i64,
    lamport: u64,
    vector: Vec<u64>,
    hlc: (i64, u64),
    after: Vec<usize>,
}

#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
enum Kind {
    Local,
    Send { to: String },
    Receive { of: usize },
}

/// Runs the cases of the directory's `clocks.jsonl`.
pub(crate) fn run(dir: &Path, report: &mut Report) {
    for (location, case) in report.json_lines::<Case>(dir, "clocks.jsonl") {
        let name = format!("{location} {}", case.id);
        if let Err(error) = replay(&name, &case, report) {
            report.fail(&name, "events that can happen", error);
        }
    }
}

fn replay(name: &str, case: &Case, report: &mut Report) -> Result<(), String> {
    let names: Vec<&str> = case.nodes.iter().map(String::as_str).collect();
    let node = |name: &str| {
        names
            .iter()
            .position(|it| *it == name)
            .ok_or_else(|| format!("there is no node {name}"))
    };
    let mut history = History::new(names.len());
    for event in &case.events {
        let action = match &event.kind {
            Kind::Local => Action::Local,
            Kind::Send { to } => Action::Send(node(to)?),
            Kind::Receive { of } => Action::Receive(*of),
        };
        history
            .record(node(&event.node)?, action, event.wall)
            .map_err(|error| error.to_string())?;
    }
    for (index, (expected, got)) in case.events.iter().zip(history.events()).enumerate() {
        let field = |field: &str| format!("{name} event {index} {field}");
        report.equal(&field("lamport"), expected.lamport, got.lamport);
        report.equal(&field("vector"), &expected.vector[..], got.vector.entries());
        report.equal(
            &field("hlc"),
            expected.hlc,
            (got.hybrid.time, got.hybrid.counter),
        );
        let past: Vec<usize> = history.related(Relation::Before, index).collect();
        report.equal(&field("after"), &expected.after, &past);
    }
    report.check(
        &format!("{name} shiviz"),
        &case.shiviz,
        &history.shiviz(&names),
    );
    Ok(())
}
