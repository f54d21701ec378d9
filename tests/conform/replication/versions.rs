//! Checks last write wins and dotted version vectors against `siblings.jsonl` and their rows of the mixed files.

use dynamo::versions::{Cell, Siblings, VersionVector};
use serde::Deserialize;
use serde_json::Value;
use std::collections::BTreeMap;
use std::path::Path;
use tests::report::Report;

/// The kinds of rows that this module takes from `cassandra.jsonl` and `published.jsonl`.
pub(crate) const KINDS: &[&str] = &["lww", "siblings"];

/// Runs every case about versions in the directory.
pub(crate) fn run(dir: &Path, report: &mut Report) {
    for (location, history) in report.json_lines(dir, "siblings.jsonl") {
        replay(&location, history, report);
    }
    for file in ["cassandra.jsonl", "published.jsonl"] {
        for (location, row) in report.json_lines::<Value>(dir, file) {
            if !KINDS.iter().any(|&kind| row["kind"] == kind) {
                continue;
            }
            match serde_json::from_value(row) {
                Ok(Row::Lww { cells, winner }) => {
                    let merged = cells.into_iter().map(Cell::from).reduce(|mut kept, cell| {
                        kept.merge(&cell);
                        kept
                    });
                    report.equal(&location, Some(winner.into()), merged);
                }
                Ok(Row::Siblings {
                    writes,
                    version_vector,
                    dotted,
                }) => {
                    let left = [Siblings::put_without_dots, Siblings::put];
                    let left = left.map(|put| {
                        take_turns(writes, |key, context| drop(put(key, "a", context, ())))
                    });
                    report.equal(&location, [version_vector, dotted], left);
                }
                Err(error) => report.fail(&location, "a row in the format of the README", error),
            }
        }
    }
}

#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "lowercase")]
enum Row {
    Lww {
        cells: Vec<RecordedCell>,
        winner: RecordedCell,
    },
    Siblings {
        writes: usize,
        version_vector: usize,
        dotted: usize,
    },
}

#[derive(Deserialize)]
struct RecordedCell {
    timestamp: i64,
    value: Option<String>,
}

impl From<RecordedCell> for Cell {
    fn from(cell: RecordedCell) -> Self {
        Cell::new(cell.timestamp, cell.value)
    }
}

/// Two clients take turns to write and then read. Returns how many siblings are left.
fn take_turns(writes: usize, put: impl Fn(&mut Siblings<()>, &VersionVector)) -> usize {
    let mut key = Siblings::default();
    let mut contexts: [VersionVector; 2] = Default::default();
    for turn in 0..writes {
        put(&mut key, &contexts[turn % 2]);
        contexts[turn % 2] = key.vector().clone();
    }
    key.get().len()
}

type Counters = BTreeMap<String, u64>;

#[derive(Deserialize)]
struct History {
    steps: Vec<Step>,
}

#[derive(Deserialize)]
struct Step {
    at: String,
    #[serde(flatten)]
    op: Op,
    after: State,
}

#[derive(Deserialize)]
#[serde(tag = "op", rename_all = "lowercase")]
enum Op {
    Get {
        client: String,
    },
    Put {
        client: String,
        value: String,
        context: Counters,
    },
    Sync {
        from: String,
    },
}

#[derive(Deserialize)]
struct State {
    vector: Counters,
    siblings: Vec<(String, String, u64)>,
}

fn replay(location: &str, history: History, report: &mut Report) {
    let mut servers: BTreeMap<String, Siblings<String>> = BTreeMap::new();
    let mut contexts: BTreeMap<String, VersionVector> = BTreeMap::new();
    for (index, Step { at, op, after }) in history.steps.into_iter().enumerate() {
        let case = format!("{location} step {index}");
        let mut copy = servers.get(&at).cloned().unwrap_or_default();
        match op {
            Op::Get { client } => {
                contexts.insert(client, copy.vector().clone());
            }
            Op::Put {
                client,
                value,
                context,
            } => {
                let context: VersionVector = context.into_iter().collect();
                let kept = contexts.entry(client).or_default();
                report.check(&format!("{case} context"), &context, kept);
                copy.put(&at, &context, value);
            }
            Op::Sync { from } => {
                copy.sync(servers.entry(from).or_default());
            }
        }
        let siblings = (copy.get())
            .map(|(dot, value)| (value.clone(), dot.server.clone(), dot.counter))
            .collect();
        let expected = (after.vector.into_iter().collect(), after.siblings);
        report.equal(&case, expected, (copy.vector().clone(), siblings));
        servers.insert(at, copy);
    }
}
