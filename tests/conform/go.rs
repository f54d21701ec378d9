//! Checks the goroutine engine against recorded runs of real Go. The format is that of
//! `tests/conformance/go/README.md`; any program can be used.
//!
//! Each recorded outcome is a case: the search must find it. One more case checks that a deterministic program has no
//! other outcome.

use std::cell::LazyCell;
use std::path::Path;

use goroutines::{Outcome, Program, SearchResult, sample, search};
use serde::Deserialize;
use tests::report::Report;

/// The maximum number of states that the search explores.
const STATES: usize = 500_000;
/// The number of random runs tried before the search.
const SAMPLES: u64 = 2_000;

#[derive(Deserialize)]
struct Recorded {
    id: String,
    source: String,
    outcomes: Vec<RecordedOutcome>,
    deterministic: bool,
}

#[derive(Deserialize)]
struct RecordedOutcome {
    stdout: String,
    stderr: Vec<String>,
    exit: u8,
}

/// Runs every program of the directory.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    for (location, row) in report.json_lines::<Recorded>(dir, "programs.jsonl") {
        let location = format!("{location} {}", row.id);
        let program = match Program::read(&row.source) {
            Ok(program) => program,
            Err(error) => {
                report.fail(&location, "a program that runs", error.to_string());
                continue;
            }
        };
        // Random runs find most outcomes quickly; a search of all interleavings may take 100,000 times as long.
        let mut runs = Runs::of(&program);
        let found = LazyCell::new(|| search(&program, STATES));
        for wanted in &row.outcomes {
            let wanted = compared(&Outcome {
                stdout: wanted.stdout.clone(),
                stderr: wanted.stderr.clone(),
                exit: wanted.exit,
            });
            let can_end = runs.have(&wanted)
                || found
                    .ends
                    .iter()
                    .any(|end| compared(&end.outcome) == wanted);
            match can_end {
                true => report.pass(),
                false => report.fail(
                    &location,
                    format!("{wanted:?}"),
                    format!("{:?}", found.ends),
                ),
            }
        }
        if row.deterministic {
            let one = found.is_whole && found.ends.len() == 1;
            match one {
                true => report.pass(),
                false => report.fail(&location, "one outcome", describe_outcomes(&found)),
            }
        }
    }
    report.others(dir, &[]);
    report
}

/// The compared part of an outcome: except for a deadlock, only the first line of standard error counts.
fn compared(outcome: &Outcome) -> Outcome {
    let mut outcome = outcome.clone();
    if !outcome
        .stderr
        .first()
        .is_some_and(|message| message.contains("all goroutines are asleep"))
    {
        outcome.stderr.truncate(1);
    }
    outcome
}

/// Random runs of a program, one per seed, and their outcomes.
struct Runs<'a> {
    program: &'a Program,
    ends: Vec<Outcome>,
    count: u64,
}

impl Runs<'_> {
    fn of(program: &Program) -> Runs<'_> {
        Runs {
            program,
            ends: Vec::new(),
            count: 0,
        }
    }

    /// Whether any run has this outcome.
    fn have(&mut self, wanted: &Outcome) -> bool {
        while !self.ends.contains(wanted) {
            if self.count >= SAMPLES {
                return false;
            }
            let (end, _) = sample(self.program, self.count, self.count as usize / 2);
            self.count += 1;
            let end = compared(&end);
            if !self.ends.contains(&end) {
                self.ends.push(end);
            }
        }
        true
    }
}

fn describe_outcomes(found: &SearchResult) -> String {
    let whole = if found.is_whole { "all" } else { "the first" };
    format!(
        "{} outcomes of {whole} {} states",
        found.ends.len(),
        found.states
    )
}
