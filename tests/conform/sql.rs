//! Checks the SQL engine against MariaDB's recorded answers, TiDB's plan trees and the rule that cuts key ranges into
//! tasks. The format is that of `tests/conformance/sql/README.md`; any schema, data and statements can be used.
//!
//! Each statement is two cases: it runs once with one region per table and index, and once with up to eight.

mod plans;
mod statements;

use serde::Deserialize;
use std::path::Path;
use tests::report::Report;

/// Runs every file in the directory that the format defines.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    statements::run(dir, &mut report);
    plans::run(dir, &mut report);
    tasks(dir, &mut report);
    report.others(dir, &[]);
    report
}

#[derive(Deserialize)]
struct Tasks {
    id: String,
    borders: Vec<i64>,
    ranges: Vec<(i64, i64)>,
    tasks: Vec<Task>,
}

#[derive(Debug, Deserialize, PartialEq)]
struct Task {
    region: usize,
    ranges: Vec<(i64, i64)>,
}

fn tasks(dir: &Path, report: &mut Report) {
    for (location, row) in report.json_lines::<Tasks>(dir, "tasks.jsonl") {
        let ranges: Vec<_> = row.ranges.iter().map(|&(start, end)| start..end).collect();
        let tasks = sql::region_tasks(&row.borders, &ranges)
            .into_iter()
            .map(|task| Task {
                region: task.region,
                ranges: task
                    .ranges
                    .iter()
                    .map(|range| (range.start, range.end))
                    .collect(),
            });
        report.equal(
            &format!("{location} {}", row.id),
            row.tasks,
            tasks.collect(),
        );
    }
}
