//! `conform wal`: reads and rewrites the WAL directories of a real etcd, and checks recovery from damaged ones.
//!
//! The formats and the rules of comparison are those of `tests/conformance/wal/README.md`. Each directory gives three
//! cases: decoding its records, writing the same bytes with the engine, and a restart. Each damaged variant is one
//! case.

mod directory;
mod records;

pub(crate) use records::decoded;

use std::collections::BTreeMap;
use std::path::Path;

use serde::Deserialize;
use serde_json::{Map, Value, json};
use tests::report::Report;
use wal::{Disk, File, LogLine, Member, Options, Role, StartOutcome, start};

use directory::{Directory, Part};

/// A line of `damage.jsonl`.
#[derive(Deserialize)]
struct DamageCase {
    case: u64,
    dir: String,
    say: String,
    #[serde(default)]
    flags: Vec<String>,
    damage: Vec<Damage>,
    #[serde(flatten)]
    outcome: Map<String, Value>,
}

/// Damage to a file.
#[derive(Deserialize)]
struct Damage {
    op: String,
    file: String,
    #[serde(default)]
    at: usize,
    #[serde(default)]
    mask: u8,
    #[serde(default)]
    from: usize,
    /// An offset, or a name.
    to: Option<Value>,
    #[serde(default)]
    parts: Vec<Part>,
}

/// Runs `dirs/*.json` and `damage.jsonl`.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    let folder = dir.join("dirs");
    let mut directories = BTreeMap::new();
    for name in report.files(&folder, "json") {
        let Some(directory) = report.json::<Directory>(&folder, &name) else {
            continue;
        };
        let disk = match directory.disk() {
            Ok(disk) => disk,
            Err(error) => {
                report.fail(&name, "a directory that can be read", error);
                continue;
            }
        };
        records::check(&name, &directory, &disk, &mut report);
        let got = started(&directory, disk.clone(), &[]);
        let case = format!("{name}: restart");
        report.check(&case, &expected(&directory.restart), &got);
        directories.insert(directory.dir.clone(), (directory, disk));
    }
    for (location, line) in report.json_lines::<DamageCase>(dir, "damage.jsonl") {
        let case = format!("{location} {} {}: {}", line.case, line.dir, line.say);
        let Some((directory, disk)) = directories.get(&line.dir) else {
            report.fail(&case, "a directory of that name", &line.dir);
            continue;
        };
        let mut disk = disk.clone();
        for damage in &line.damage {
            apply_damage(&mut disk, damage);
        }
        let got = started(directory, disk, &line.flags);
        report.check(&case, &expected(&line.outcome), &got);
    }
    report
}

fn apply_damage(disk: &mut Disk, damage: &Damage) {
    let name = &damage.file;
    if name == "snap/db" {
        disk.db = None;
        return;
    }
    let file = disk.files.get(name).cloned();
    match (damage.op.as_str(), file) {
        ("write", _) => drop(
            disk.files
                .insert(name.clone(), directory::file(&damage.parts)),
        ),
        ("remove", _) => drop(disk.files.remove(name)),
        (op, Some(mut file)) => {
            let to = damage.to.as_ref();
            let other = to.and_then(Value::as_str).unwrap_or(name).to_string();
            match op {
                "cut" => file.truncate(damage.at),
                "flip" => file.flip(damage.at, damage.mask),
                "zero" => {
                    let to = to.and_then(Value::as_u64).unwrap_or_default();
                    file.clear(damage.from, to as usize);
                }
                "rename" => drop(disk.files.remove(name)),
                _ => {}
            }
            disk.files.insert(other, file);
        }
        _ => {}
    }
}

/// The compared part of a recorded outcome.
fn expected(outcome: &Map<String, Value>) -> String {
    let mut seen = Map::new();
    for (name, value) in outcome {
        let value = match name.as_str() {
            "outcome"
            | "raft"
            | "state"
            | "next_put"
            | "puts_without_answer"
            | "exit"
            | "backend" => value.clone(),
            "log" => {
                let lines = value.as_array().into_iter().flatten();
                let lines = lines.filter(|line| line["level"] != "panic");
                lines
                    .map(|line| json!([line["level"], line["msg"], line.get("error")]))
                    .collect()
            }
            "files" => {
                let files = value.as_object().into_iter().flatten();
                let files = files.map(|(name, what)| {
                    let what = what.as_str().unwrap_or_default();
                    // The sizes include what the new leader wrote, so they are not compared.
                    let what = what.split(", ").next().filter(|it| it.starts_with("kept"));
                    (name.clone(), what.map_or(value[name].clone(), Value::from))
                });
                Value::Object(files.collect())
            }
            _ => continue,
        };
        seen.insert(name.clone(), value);
    }
    Value::Object(seen).to_string()
}

/// Starts a member, and returns the outcome in the data's format.
fn started(directory: &Directory, mut disk: Disk, flags: &[String]) -> String {
    let member = &directory.member;
    disk.files.retain(|name, _| !name.ends_with(".tmp"));
    let before = disk.files.clone();
    let options = Options {
        node_id: directory::id(&member.node_id),
        cluster_id: directory::id(&member.cluster_id),
        name: member.name.clone(),
        members: vec![directory::id(&member.node_id)],
        force_new_cluster: flags.iter().any(|flag| flag == "--force-new-cluster"),
        ..Options::default()
    };
    let StartOutcome { raft, member: came } = start(&mut disk, &options);
    let mut seen = Map::new();
    let raft = raft.map(|raft| {
        json!({"term": raft.term, "commit": raft.commit, "applied": raft.applied, "last_index": raft.last_index,
            "last_term": raft.last_term})
    });
    seen.insert("raft".into(), json!(raft));
    let log = match came {
        Ok(mut running) => {
            let outcome = match (running.role(), member.of) {
                (Role::Leads, _) => "serves",
                (Role::Listens, 1) => "never serves",
                _ => "waits for its peers",
            };
            seen.insert("outcome".into(), json!(outcome));
            match running.role() {
                Role::Leads => serves(&mut running, &mut disk, &mut seen),
                _ => drop(seen.insert("backend".into(), backend(&running))),
            }
            running.notes().to_vec()
        }
        Err(log) => {
            seen.insert("outcome".into(), json!("refuses"));
            let is_panic = log.last().is_some_and(|line| line.level == "panic");
            seen.insert("exit".into(), json!(if is_panic { 2 } else { 1 }));
            log
        }
    };
    let log = log.iter().filter(|line| line.level != "panic");
    let log = log.map(
        |LogLine {
             level,
             message,
             error,
             ..
         }| json!([level, message, error]),
    );
    seen.insert("log".into(), log.collect());
    seen.insert("files".into(), changed(&before, &disk.files));
    Value::Object(seen).to_string()
}

fn serves(member: &mut Member, disk: &mut Disk, seen: &mut Map<String, Value>) {
    let store = member.store();
    let hash = member.database().hash();
    let all = store.range(&mvcc::RangeRequest {
        key: mvcc::Bytes::from(&b"\0"[..]),
        range_end: mvcc::Bytes::from(&b"\0"[..]),
        ..Default::default()
    });
    let all = all.expect("a range of all keys").kvs;
    let keys = all.iter().map(|kv| {
        let revision = kv.mod_revision.to_string();
        (etcd::json::base64(&kv.key), Value::from(revision))
    });
    let keys: Map<String, Value> = keys.collect();
    let revision = store.revision().to_string();
    let state = json!({"revision": revision, "hash": hash, "keys": keys});
    seen.insert("state".into(), state);
    let mut unanswered = 0;
    let next = loop {
        match member.put(disk, b"after", b"x") {
            Ok(None) => unanswered += 1,
            Ok(Some(revision)) => break revision.to_string(),
            Err(error) => break error,
        }
    };
    seen.insert("next_put".into(), json!(next));
    if unanswered > 0 {
        seen.insert("puts_without_answer".into(), json!(unanswered));
    }
}

fn backend(member: &Member) -> Value {
    let store = member.store();
    let backend = store.backend();
    json!({
        "consistent_index": backend.meta().consistent_index,
        "records": backend.len(),
        "last_revision": store.revision(),
    })
}

/// The changes to the files.
fn changed(before: &BTreeMap<String, File>, after: &BTreeMap<String, File>) -> Value {
    let mut changes = Map::new();
    for name in before.keys().filter(|name| !after.contains_key(*name)) {
        changes.insert(name.clone(), json!("gone"));
    }
    for (name, file) in after {
        let source = name.strip_suffix(".broken").unwrap_or_default();
        let change = match before.get(name) {
            Some(old) if old == file => continue,
            Some(old) => format!("kept up to {}", kept(old, file)),
            None if before.get(source) == Some(file) => {
                format!("new, a copy of {source} as found")
            }
            None => "new".to_string(),
        };
        changes.insert(name.clone(), json!(change));
    }
    Value::Object(changes)
}

/// The end of the last frame up to which two files are identical.
fn kept(old: &File, new: &File) -> usize {
    let (a, b) = (old.content(), new.content());
    // Compare whole megabytes first.
    let blocks = a.chunks(1 << 20).zip(b.chunks(1 << 20));
    let begin = blocks.take_while(|(a, b)| a == b).count() << 20;
    let (a, b) = (a.get(begin..), b.get(begin..));
    let rest = a.into_iter().flatten().zip(b.into_iter().flatten());
    let mut same = begin + rest.take_while(|(a, b)| a == b).count();
    // A file reads as zeros past its content.
    let longer = if old.content().len() > new.content().len() {
        old
    } else {
        new
    };
    if same == old.content().len().min(new.content().len()) {
        let more = longer.content()[same..].iter().position(|&byte| byte != 0);
        same = more.map_or(usize::MAX, |more| same + more);
    }
    let mut at = 0;
    loop {
        let head = new.read(at, 8);
        let Ok(head) = <[u8; 8]>::try_from(&*head) else {
            return at;
        };
        let head = u64::from_le_bytes(head);
        let padding = if head >> 63 == 1 { head >> 56 & 7 } else { 0 };
        let next = at + 8 + (head & !(0xff << 56)) as usize + padding as usize;
        if head == 0 || next > same {
            return at;
        }
        at = next;
    }
}
