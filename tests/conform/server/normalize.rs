//! Normalises what may differ between two responses to one request: everything else must be equal.
//!
//! The rules are those of the data's README.

use regex_lite::Regex;
use serde_json::{Map, Value, json};

const IGNORED: [&str; 12] = [
    "cluster_id",
    "member_id",
    "raft_term",
    "db_size",
    "db_size_in_use",
    "size_before",
    "seconds",
    "say",
    "i",
    "dbSize",
    "dbSizeInUse",
    "raftTerm",
];

const DEADLINE_EXCEEDED: &str = "context deadline exceeded";

fn stripped(value: &Value) -> Value {
    match value {
        Value::Object(fields) => {
            let fields = fields
                .iter()
                .filter(|(name, _)| !IGNORED.contains(&name.as_str()));
            Value::Object(
                fields
                    .map(|(name, it)| (name.clone(), stripped(it)))
                    .collect(),
            )
        }
        Value::Array(items) => items.iter().map(stripped).collect(),
        other => other.clone(),
    }
}

/// The shape of a text: its words, without numbers, hashes and column widths.
fn form(text: &str) -> String {
    let number = Regex::new(r"\b([0-9a-f]{6,16}|\d+(\.\d+)?)\b").expect("a pattern");
    let text = number.replace_all(text, "N");
    let text = Regex::new(" +").expect("a pattern").replace_all(&text, " ");
    let text = Regex::new("-+").expect("a pattern").replace_all(&text, "-");
    text.into_owned()
}

/// Normalises the output of etcdctl.
fn printed(argv: &[&str], text: &str) -> Value {
    if text.starts_with('[') || text.starts_with("{\"") {
        let lines = text.lines().map(serde_json::from_str::<Value>);
        return lines
            .map(|line| stripped(&line.unwrap_or_default()))
            .collect();
    }
    if argv.starts_with(&["endpoint", "status"]) {
        let size = Regex::new(r"[\d.]+ [kMG]?B, (\w+), (\w+), \d+,").expect("a pattern");
        return Value::from(size.replace_all(text, "SIZE, $1, $2, TERM,").into_owned());
    }
    if argv.first() == Some(&"member") {
        let mut parts: Vec<&str> = text.split(['\n', ',', '"']).collect();
        parts.sort_unstable();
        return json!(parts);
    }
    Value::from(text)
}

/// A step without the values that may differ.
pub(crate) fn normalized(step: &Value) -> Value {
    let text = |name: &str| step[name].as_str().unwrap_or_default();
    let is_run = step["do"] == "run";
    if step["compare"] == "shape" {
        let kept = ["do", "on", "argv", "path", "request"];
        let kept = kept
            .iter()
            .filter_map(|name| Some((name.to_string(), step.get(*name)?.clone())));
        let mut kept: Map<String, Value> = kept.collect();
        if is_run {
            kept.insert("stdout".into(), form(text("stdout")).into());
            kept.insert("stderr".into(), form(text("stderr")).into());
            kept.insert("exit".into(), step["exit"].clone());
        }
        return Value::Object(kept);
    }
    let mut out = stripped(step);
    if is_run {
        let argv = step["argv"].as_array().into_iter().flatten();
        let argv: Vec<&str> = argv.filter_map(Value::as_str).collect();
        out["stdout"] = printed(&argv, text("stdout"));
        let late = format!("rpc error: code = Unknown desc = {DEADLINE_EXCEEDED}");
        out["stderr"] = text("stderr").replace(&late, DEADLINE_EXCEEDED).into();
    }
    out
}

/// Whether two steps took about the same time. `seconds` is only recorded for a step that took more than 1.5 s.
pub(crate) fn same_time(a: &Value, b: &Value) -> bool {
    let (a, b) = (a["seconds"].as_f64(), b["seconds"].as_f64());
    let most = if a.is_some() && b.is_some() { 1.0 } else { 2.0 };
    (a.unwrap_or(0.0) - b.unwrap_or(0.0)).abs() <= most
}
