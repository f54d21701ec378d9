//! The pipeline engine against computed cases. `tests/conformance/pipeline/README.md` describes the files.

use std::path::Path;

use pipeline::agent::{Agent, Channel, Point, Save, Settings, Turn};
use pipeline::backoff::Backoff;
use pipeline::pool::{self, Pool, Rule};
use serde_json::{Value, json};
use tests::report::Report;

/// Computes the fields of a row that hold results. `None` if the row is malformed.
type Compute = fn(&Value) -> Option<Vec<(&'static str, Value)>>;

pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    let files: [(&str, Compute); 3] = [
        ("crashes.jsonl", crashes),
        ("pool.jsonl", transactions),
        ("retry.jsonl", retries),
    ];
    for (file, compute) in files {
        for (case, row) in report.json_lines::<Value>(dir, file) {
            match compute(&row) {
                None => report.fail(&case, "a row in the format of the README", &row),
                Some(fields) => match fields.iter().find(|(name, got)| row[name] != *got) {
                    Some((name, got)) => report.fail(&format!("{case} {name}"), &row[name], got),
                    None => report.pass(),
                },
            }
        }
    }
    report.others(dir, &[]);
    report
}

fn crashes(row: &Value) -> Option<Vec<(&'static str, Value)>> {
    let events = row["events"].as_u64()?;
    let mut agent = Agent::new(Settings {
        events,
        batch: row["batch"].as_u64()?,
        channel: match row["channel"].as_str()? {
            "memory" => Channel::Memory,
            "file" => Channel::File,
            _ => return None,
        },
        save: match row["save"].as_str()? {
            "too-early" => Save::BeforePut,
            "after-put" => Save::AfterPut,
            "after-sink" => Save::AfterSink,
            _ => return None,
        },
        every: row["every"].as_u64().unwrap_or(1),
        capacity: row["capacity"].as_u64(),
    });
    let mut steps = Vec::new();
    for step in row["script"].as_array()? {
        let is_idle = agent.turn(turn(step.as_str()?)?).is_empty();
        let mut state = json!({"step": step, "saved": agent.saved(), "position": agent.position(), "channel": agent.channel(), "written": agent.written()});
        if is_idle {
            state["idle"] = true.into();
        }
        steps.push(state);
    }
    agent.finish();
    let doubled: Vec<u64> = (1..=events)
        .filter(|&event| agent.writes(event) > 1)
        .collect();
    let end = json!({"written": agent.written(), "lost": agent.lost(), "doubled": doubled, "extra": agent.duplicates()});
    Some(vec![("steps", steps.into()), ("end", end)])
}

fn turn(step: &str) -> Option<Turn> {
    Some(match step {
        "S" => Turn::Source,
        "T" => Turn::Sink,
        "T?refused" => Turn::Rejected,
        "T?unheard" => Turn::AckLost,
        "S!read" => Turn::CrashAfter(Point::Read),
        "S!put" => Turn::CrashAfter(Point::Put),
        "S!commit" => Turn::CrashAfter(Point::Commit),
        "S!move" => Turn::CrashAfter(Point::Move),
        "S!save" => Turn::CrashAfter(Point::Save),
        "T!take" => Turn::CrashAfter(Point::Take),
        "T!write" => Turn::CrashAfter(Point::Write),
        "T!commit" => Turn::CrashAfter(Point::Remove),
        _ => return None,
    })
}

fn transactions(row: &Value) -> Option<Vec<(&'static str, Value)>> {
    let spill = row["spill"].as_bool()?;
    let mut pool = Pool::new(pool::Settings {
        size: row["pool"].as_u64()?,
        batch: row["batch"].as_u64()?,
        spill,
        rule: Rule::Contiguous,
    });
    let mut steps = Vec::new();
    for step in row["steps"].as_array()? {
        let action = step["do"].as_str()?;
        let answer = match action.split_once(':').unwrap_or((action, "")) {
            ("read", "") => pool.read().map_or(json!("blocked"), |batch| json!(batch)),
            ("replay", "") => pool.replay().map_or(json!("empty"), |batch| json!(batch)),
            ("ok", first) => json!(pool.ack(first.parse().ok()?).map_or("unknown", |_| "done")),
            ("fail", first) => json!(
                pool.fail(first.parse().ok()?)
                    .map_or("unknown", |_| if spill { "filed" } else { "kept" })
            ),
            ("crash", "") => {
                pool.crash();
                Value::Null
            }
            _ => return None,
        };
        steps.push(json!({"do": action, "answer": answer, "checkpoint": pool.checkpoint(), "open": pool.open(), "file": pool.file(), "written": pool.written()}));
    }
    Some(vec![("steps", steps.into())])
}

fn retries(row: &Value) -> Option<Vec<(&'static str, Value)>> {
    let (mut backoff, mut at, mut attempts) = (Backoff::default(), 0, Vec::new());
    for outcome in row["outcomes"].as_str()?.chars() {
        let wait = backoff.record(outcome == 'S');
        attempts.push(json!({"at": at, "outcome": outcome, "wait": wait}));
        at += wait;
    }
    Some(vec![("attempts", attempts.into())])
}
