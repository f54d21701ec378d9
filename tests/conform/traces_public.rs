//! The trace readers on files that other projects exported, which are not part of this repository.
//!
//! The directory has those files and `expected.jsonl`. Each line names a `file`, and has what an independent reader found
//! in it: the fields that [`describe`] computes, with times as recorded.

use std::collections::BTreeSet;
use std::path::Path;

use serde_json::{Map, Value, json};
use tests::report::Report;
use trace_formats::{File, Format};
use traces::Trace;

pub(crate) fn run(dir: &Path) -> Report {
    let nested = dir.join("traces-public");
    let dir = if nested.is_dir() { &nested } else { dir };
    let mut report = Report::default();
    for (location, mut expected) in report.json_lines::<Map<String, Value>>(dir, "expected.jsonl") {
        expected.remove("source");
        expected.remove("note");
        let file = expected.remove("file").unwrap_or_default();
        let file = file.as_str().unwrap_or_default();
        let case = format!("{location} {file}");
        match crate::tracing::read(&dir.join(file)) {
            Ok(file) => report.check(&case, &Value::Object(expected), &describe(file)),
            Err(error) => report.fail(&case, "a trace file", error),
        }
    }
    report
}

fn describe(file: File) -> Value {
    let format = match file.format {
        Format::Jaeger => "jaeger",
        Format::Otlp => "otlp",
        Format::OtlpLines => "otlp-lines",
        Format::Tempo => "tempo",
        Format::Zipkin => "zipkin",
    };
    let traces: Vec<_> = file
        .traces
        .into_iter()
        .map(|(id, records)| (id, records.len(), Trace::new(records)))
        .collect();
    let all = || traces.iter().map(|(_, _, trace)| trace);
    json!({
        "format": format,
        "traces": traces.len(),
        "records": traces.iter().map(|(_, records, _)| records).sum::<usize>(),
        "spans": all().map(|trace| trace.spans.len()).sum::<usize>(),
        "services": BTreeSet::from_iter(all().flat_map(services)),
        "orphans": all().flat_map(Trace::orphans).count(),
        "each": Vec::from_iter(traces.iter().map(|(id, records, trace)| describe_trace(id, *records, trace))),
    })
}

fn describe_trace(id: &str, records: usize, trace: &Trace) -> Value {
    let (start, end) = trace.recorded_extent();
    let mut orphans = Vec::from_iter(trace.orphans().map(|span| &trace.spans[span].id));
    orphans.sort();
    json!({
        "trace_id": known(id),
        "records": records,
        "ids": BTreeSet::from_iter(trace.spans.iter().map(|span| &span.id)).len(),
        "spans": trace.spans.len(),
        "services": services(trace),
        "roots": trace.roots().count(),
        "root": trace.root.map(|root| &trace.spans[root]).map(|root| json!({
            "id": known(&root.id), "service": known(&root.service), "name": known(&root.name), "duration_ns": root.duration_ns,
        })),
        "start_ns": start.to_string(),
        "duration_ns": end - start,
        "orphans": orphans,
    })
}

fn services(trace: &Trace) -> BTreeSet<&str> {
    trace
        .spans
        .iter()
        .filter_map(|span| known(&span.service))
        .collect()
}

fn known(text: &str) -> Option<&str> {
    Some(text).filter(|text| !text.is_empty())
}
