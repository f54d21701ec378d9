//! Replays recordings of Yjs on the `crdt` engine. A case is what all replicas read after a step, or a text's final items
//! on one replica. `yrs` describes another implementation, so there is nothing to check in it.

use crdt::{Id, Map, Text};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;
use tests::report::Report;

/// Runs `yjs-text.jsonl` and `yjs-map.jsonl`.
pub(crate) fn run(dir: &Path, report: &mut Report) {
    for (location, case) in report.json_lines::<Case>(dir, "yjs-text.jsonl") {
        let name = format!("{location} {}", case.id);
        let texts: Vec<Text> = replay(&name, &case, report);
        let Some(expected) = &case.items else {
            continue;
        };
        for (replica, text) in texts.iter().enumerate() {
            report.check(
                &format!("{name} items of replica {replica}"),
                expected,
                &items(text),
            );
        }
    }
    for (location, case) in report.json_lines::<Case>(dir, "yjs-map.jsonl") {
        replay::<Map<Value>>(&format!("{location} {}", case.id), &case, report);
    }
}

#[derive(Deserialize)]
struct Case {
    id: String,
    clients: Vec<u64>,
    steps: Vec<Step>,
    items: Option<Value>,
}

#[derive(Deserialize)]
struct Step {
    at: usize,
    after: Value,
    #[serde(flatten)]
    op: Op,
}

#[derive(Debug, Deserialize)]
#[serde(tag = "op", rename_all = "lowercase")]
enum Op {
    Insert { index: usize, text: String },
    Delete { index: usize, length: usize },
    Set { key: String, value: Value },
    Remove { key: String },
    Sync { from: usize },
}

trait Replica: Clone + Default {
    /// `None` if the operation does not apply.
    fn apply(&mut self, client: u64, op: &Op, all: &[Self]) -> Option<()>;
    fn read(&self) -> Value;
}

impl Replica for Text {
    fn apply(&mut self, client: u64, op: &Op, all: &[Self]) -> Option<()> {
        match op {
            Op::Insert { index, text } => self.splice(client, *index, 0, text).ok().map(drop),
            Op::Delete { index, length } => self.splice(client, *index, *length, "").ok().map(drop),
            Op::Sync { from } => all.get(*from).map(|other| self.merge(other)),
            Op::Set { .. } | Op::Remove { .. } => None,
        }
    }

    fn read(&self) -> Value {
        self.to_string().into()
    }
}

impl Replica for Map<Value> {
    fn apply(&mut self, client: u64, op: &Op, all: &[Self]) -> Option<()> {
        match op {
            Op::Set { key, value } => _ = self.set(client, key, value.clone()),
            Op::Remove { key } => _ = self.remove(key),
            Op::Sync { from } => self.merge(all.get(*from)?),
            Op::Insert { .. } | Op::Delete { .. } => return None,
        }
        Some(())
    }

    fn read(&self) -> Value {
        self.entries()
            .map(|(key, value)| (key, value.clone()))
            .collect()
    }
}

/// Returns the replicas at the end, or none if a step does not apply.
fn replay<R: Replica>(name: &str, case: &Case, report: &mut Report) -> Vec<R> {
    let mut replicas = vec![R::default(); case.clients.len()];
    for (index, step) in case.steps.iter().enumerate() {
        let name = format!("{name} step {index}");
        let changed = replicas.get(step.at).cloned().and_then(|mut replica| {
            replica.apply(case.clients[step.at], &step.op, &replicas)?;
            Some(replica)
        });
        let Some(changed) = changed else {
            report.fail(
                &name,
                &step.after,
                format!("a refusal of {:?} at {}", step.op, step.at),
            );
            return Vec::new();
        };
        replicas[step.at] = changed;
        report.check(&name, &step.after, &replicas.iter().map(R::read).collect());
    }
    replicas
}

fn items(text: &Text) -> Value {
    let pair = |id: Id| [id.client, id.clock];
    let rows = text.items().iter().map(|it| {
        json!([
            it.content,
            pair(it.id),
            it.origin.map(pair),
            it.right_origin.map(pair),
            it.is_deleted
        ])
    });
    rows.collect()
}
