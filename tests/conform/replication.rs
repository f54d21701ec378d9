//! Checks clocks, quorums, versions, SWIM and CRDTs against recordings and computed cases. The format is that of
//! `tests/conformance/replication/README.md`.

mod clocks;
mod crdt;
mod gossip;
mod quorums;
mod versions;

use std::path::Path;

use serde_json::Value;
use tests::report::Report;

/// Runs every file in the directory that the format defines.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    for part in [
        clocks::run,
        quorums::run,
        versions::run,
        gossip::run,
        crdt::run,
    ] {
        part(dir, &mut report);
    }
    // Several parts share these files, and each skips the rows of the others.
    let kinds = [gossip::KINDS, quorums::KINDS, versions::KINDS].concat();
    for name in ["cassandra.jsonl", "published.jsonl"] {
        if !dir.join(name).exists() {
            continue;
        }
        for (location, row) in report.json_lines::<Value>(dir, name) {
            if !row["kind"]
                .as_str()
                .is_some_and(|kind| kinds.contains(&kind))
            {
                report.not_run(&location, "the README has no such kind");
            }
        }
    }
    report.others(dir, &[]);
    report
}
