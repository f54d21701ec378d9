//! A recorded data directory.

use std::collections::BTreeMap;

use serde::Deserialize;
use serde_json::{Map, Value};
use wal::{Database, Disk, File};

/// A file of `dirs/`.
#[derive(Deserialize)]
pub(crate) struct Directory {
    pub dir: String,
    pub member: Member,
    files: BTreeMap<String, Parts>,
    pub records: Vec<Value>,
    backend: Map<String, Value>,
    pub restart: Map<String, Value>,
}

/// The member that owns the directory.
#[derive(Deserialize)]
pub(crate) struct Member {
    pub name: String,
    pub node_id: String,
    pub cluster_id: String,
    pub of: usize,
}

#[derive(Deserialize)]
struct Parts {
    parts: Vec<Part>,
}

/// Bytes in hex, or one byte with a repeat count.
#[derive(Deserialize)]
#[serde(untagged)]
pub(crate) enum Part {
    Bytes(String),
    Run(usize, String),
}

/// Parses a hexadecimal ID.
pub(crate) fn id(text: &str) -> u64 {
    u64::from_str_radix(text, 16).unwrap_or_default()
}

fn hex(text: &str) -> Vec<u8> {
    let digits = text.as_bytes().chunks(2);
    let byte = |pair: &[u8]| u8::from_str_radix(std::str::from_utf8(pair).ok()?, 16).ok();
    digits.filter_map(byte).collect()
}

/// Decodes bytes given as one hex string, or as parts.
fn bytes(value: &Value) -> Vec<u8> {
    match value {
        Value::String(text) => hex(text),
        parts => joined(&Vec::<Part>::deserialize(parts).unwrap_or_default()),
    }
}

/// Assembles a file from its parts.
pub(crate) fn file(parts: &[Part]) -> File {
    File::from(joined(parts))
}

fn joined(parts: &[Part]) -> Vec<u8> {
    let mut bytes = Vec::new();
    for part in parts {
        match part {
            Part::Bytes(text) => bytes.extend(hex(text)),
            Part::Run(count, text) => {
                let byte = hex(text).first().copied().unwrap_or_default();
                bytes.append(&mut vec![byte; *count]);
            }
        }
    }
    bytes
}

impl Directory {
    /// The directory as a disk.
    pub(crate) fn disk(&self) -> Result<Disk, String> {
        let files = self.files.iter();
        let files = files.map(|(name, parts)| (name.clone(), file(&parts.parts)));
        let mut buckets = BTreeMap::new();
        for (name, bucket) in &self.backend {
            let rows = bucket.as_array().into_iter().flatten();
            let rows = rows.filter_map(|row| Some((bytes(row.get(0)?), bytes(row.get(1)?))));
            buckets.insert(name.clone(), rows.collect());
        }
        if let Some(meta) = self.backend.get("meta").and_then(Value::as_object) {
            let rows = meta
                .iter()
                .filter_map(|(name, value)| Some((name.as_bytes().to_vec(), hex(value.as_str()?))));
            buckets.insert("meta".to_string(), rows.collect());
        }
        let index = self.backend.get("consistent_index");
        let index = index.and_then(Value::as_u64).unwrap_or_default();
        let db = Database::read(index, &buckets).map_err(|error| error.to_string())?;
        Ok(Disk {
            files: files.collect(),
            db: Some(db),
            ..Disk::default()
        })
    }
}
