//! Compares a directory's records with their independently decoded form, and writes them all again.

use serde_json::{Map, Value, json};
use tests::report::Report;
use wal::{
    Alarm, AlarmRequest, ConfChange, ConfChangeKind, Disk, Entry, File, HardState, InternalRequest,
    Kind, LocatedRecord, Log, Metadata, Proposal, Records, Snapshot, SnapshotMark, V2Request,
};

use super::directory::{Directory, id};

pub(crate) fn check(name: &str, directory: &Directory, disk: &Disk, report: &mut Report) {
    let is_segment = |name: &str| name.starts_with("wal/") && name.ends_with(".wal");
    let segments = disk.files.iter().filter(|(name, _)| is_segment(name));
    let segments: Vec<&File> = segments.map(|(_, file)| file).collect();
    let mut records = Records::new(segments);
    let mut found = Vec::new();
    while let Some(placed) = records.next() {
        let went = placed.and_then(|placed| {
            if placed.record.kind()? == Kind::Crc {
                records.take_over(placed.record.crc)?;
            }
            found.push(placed);
            Ok(())
        });
        if let Err(error) = went {
            report.fail(name, "records that can be read", error);
            return;
        }
    }
    report.equal(
        &format!("{name}: how many records"),
        directory.records.len(),
        found.len(),
    );
    for (recorded, placed) in directory.records.iter().zip(&found) {
        let case = format!("{name}: file {} at {}", placed.file, placed.at);
        match decoded(recorded, placed) {
            Ok(()) => report.pass(),
            Err(got) => report.fail(&case, recorded, got),
        }
    }
    let written = written(&found);
    for (file, bytes) in disk.files.iter().filter(|(name, _)| is_segment(name)) {
        let is_same = written.files.get(file) == Some(bytes);
        report.equal(&format!("{name}: {file} written again"), true, is_same);
    }
    for (file, bytes) in &disk.files {
        if file.ends_with(".snap") {
            let bytes = bytes.read(0, bytes.len());
            let again = Snapshot::read(&bytes).map(|snapshot| (snapshot.name(), snapshot.file()));
            let is_same = again == Ok((file.clone(), bytes.to_vec()));
            report.equal(&format!("{name}: {file} written again"), true, is_same);
        }
    }
}

/// Checks that a record matches its independently decoded form. The error describes the actual record.
pub(crate) fn decoded(recorded: &Value, placed: &LocatedRecord) -> Result<(), String> {
    let record = &placed.record;
    let kind = record.kind().map_err(|error| error.to_string())?;
    let name = format!("{kind:?}").to_lowercase();
    let location = json!({
        "file": recorded["file"], "at": placed.at, "length": placed.length, "pad": placed.padding,
        "type": name, "crc": record.crc,
    });
    let same = |part: &Value| {
        let part = part.as_object().into_iter().flatten();
        part.into_iter().all(|(key, value)| recorded[key] == *value)
    };
    if !same(&location) {
        return Err(location.to_string());
    }
    let data = record.data.as_deref().unwrap_or_default();
    let payload = match kind {
        Kind::Crc => return Ok(()),
        Kind::Metadata => Metadata::read(data).map(|it| {
            json!({"metadata": {"node_id": format!("{:x}", it.node_id), "cluster_id": format!("{:x}", it.cluster_id)}})
        }),
        Kind::State => HardState::read(data).map(|it| {
            json!({"state": {"term": it.term, "vote": format!("{:x}", it.vote), "commit": it.commit}})
        }),
        Kind::Snapshot => {
            SnapshotMark::read(data).map(|it| json!({"snapshot": {"index": it.index, "term": it.term}}))
        }
        Kind::Entry => {
            let entry = Entry::read(data).map_err(|error| error.to_string())?;
            return check_entry(&recorded["entry"], &entry);
        }
    };
    let payload = payload.map_err(|error| error.to_string())?;
    if same(&payload) {
        Ok(())
    } else {
        Err(payload.to_string())
    }
}

/// Checks that an entry holds the recorded request, and that the engine encodes that request to the same bytes.
fn check_entry(recorded: &Value, entry: &Entry) -> Result<(), String> {
    if json!([entry.term, entry.index]) != json!([recorded["term"], recorded["index"]]) {
        return Err(format!("{entry:?}"));
    }
    let data = entry.data.as_deref().unwrap_or_default();
    if let Some(change) = recorded.get("conf_change") {
        let got = ConfChange::read(data).map_err(|error| error.to_string())?;
        let context = got
            .context
            .as_deref()
            .map(|text| serde_json::from_slice::<Value>(text).unwrap_or_default());
        let kind = match got.kind {
            ConfChangeKind::Add => "ADD_NODE",
            ConfChangeKind::Remove => "REMOVE_NODE",
            ConfChangeKind::Update => "UPDATE_NODE",
            ConfChangeKind::AddLearner => "ADD_LEARNER_NODE",
        };
        let is_same = change["type"] == kind
            && number(&change["id"]) == got.id
            && id(change["node_id"].as_str().unwrap_or_default()) == got.node_id
            && change.get("context") == context.as_ref()
            && got.data() == data;
        return if is_same {
            Ok(())
        } else {
            Err(format!("{got:?}"))
        };
    }
    let Some(request) = recorded.get("request").and_then(Value::as_object) else {
        return if entry.data.is_none() {
            Ok(())
        } else {
            Err(format!("{entry:?}"))
        };
    };
    let expected = proposal(request)?;
    let got = Proposal::read(data).map_err(|error| error.to_string())?;
    if got == expected && got.data() == data {
        Ok(())
    } else {
        Err(format!("{got:?}").chars().take(1000).collect())
    }
}

fn number(value: &Value) -> u64 {
    let text = value.as_str().unwrap_or_default();
    text.parse().unwrap_or_default()
}

fn proposal(request: &Map<String, Value>) -> Result<Proposal, String> {
    let mut proposal = Proposal::new(0, InternalRequest::Other);
    for (name, body) in request {
        let text = |field: &str| body[field].as_str().unwrap_or_default().to_string();
        match name.as_str() {
            "header" => proposal.id = number(&body["ID"]),
            "v2_bare" => {
                proposal.id = number(&body["ID"]);
                proposal.what = InternalRequest::V2(V2Request {
                    id: proposal.id,
                    method: text("Method"),
                    path: text("Path"),
                    value: text("Val"),
                });
            }
            "alarm" => {
                proposal.what = InternalRequest::Alarm(AlarmRequest {
                    action: match body["action"].as_str() {
                        Some("ACTIVATE") => 1,
                        Some("DEACTIVATE") => 2,
                        _ => 0,
                    },
                    member_id: number(&body["memberID"]),
                    alarm: match body["alarm"].as_str() {
                        Some("NOSPACE") => Some(Alarm::NoSpace),
                        Some("CORRUPT") => Some(Alarm::Corrupt),
                        _ => None,
                    },
                });
            }
            _ => {
                let request = etcd::gateway::decode_log_request(name, &expand_repeats(body));
                proposal.what = InternalRequest::Store(request.map_err(|fault| fault.text)?);
            }
        }
    }
    Ok(proposal)
}

/// A value with its repeated strings expanded.
fn expand_repeats(value: &Value) -> Value {
    match value {
        Value::Object(fields) => match (fields.get("repeat"), fields.get("times")) {
            (Some(Value::String(letter)), Some(times)) => {
                let run = letter.repeat(times.as_u64().unwrap_or_default() as usize);
                Value::from(etcd::json::base64(run.as_bytes()))
            }
            _ => {
                let fields = fields.iter();
                Value::Object(
                    fields
                        .map(|(key, it)| (key.clone(), expand_repeats(it)))
                        .collect(),
                )
            }
        },
        Value::Array(items) => items.iter().map(expand_repeats).collect(),
        other => other.clone(),
    }
}

/// Writes the same entries, hard states and snapshots to a new WAL.
fn written(records: &[LocatedRecord]) -> Disk {
    let mut disk = Disk::default();
    let data = |placed: &LocatedRecord| placed.record.data.clone().unwrap_or_default();
    let kind = |placed: &LocatedRecord| placed.record.kind().ok();
    let owner = records
        .iter()
        .find(|placed| kind(placed) == Some(Kind::Metadata));
    let owner = owner.and_then(|placed| Metadata::read(&data(placed)).ok());
    let mut log = Log::create(&mut disk, owner.unwrap_or_default());
    let (mut state, mut entries) = (HardState::default(), Vec::new());
    // Every WAL starts with the first three records, and a new segment writes its own header with the current hard
    // state.
    let mut is_head = false;
    for placed in records.iter().skip(3) {
        match kind(placed) {
            Some(Kind::Entry) => entries.extend(Entry::read(&data(placed))),
            Some(Kind::State) if is_head => is_head = false,
            Some(Kind::State) => {
                state = HardState::read(&data(placed)).unwrap_or_default();
                log.save(&mut disk, state, &std::mem::take(&mut entries));
            }
            Some(Kind::Crc) => is_head = true,
            Some(Kind::Snapshot) => {
                log.save(&mut disk, state, &std::mem::take(&mut entries));
                log.mark(
                    &mut disk,
                    SnapshotMark::read(&data(placed)).unwrap_or_default(),
                );
            }
            _ => {}
        }
    }
    log.save(&mut disk, state, &entries);
    log.sync(&mut disk);
    disk
}
