//! The programs in tests/programs. One whose first line is `// finds: RULE` breaks that rule, and every other is correct.
//!
//! A line that ends in `// fix` is left out of the broken program, and one that ends in `// bug` out of its twin, which must pass.
//! `// setup: LINE` runs first, and `// runs: N` gives a correct program more runs.

use client_lab::internal::{Finding, Options, Severity};

use crate::{on_large_stack, open, search, with_setup};

fn without(source: &str, mark: &str) -> String {
    String::from_iter(source.lines().map(|line| {
        if line.ends_with(mark) {
            "\n".to_string()
        } else {
            format!("{line}\n")
        }
    }))
}

#[test]
fn each_bug_is_found_and_no_correct_program_is_accused() {
    on_large_stack(|| {
        let entries =
            std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/programs")).unwrap();
        for path in entries.map(|entry| entry.unwrap().path()) {
            let source = std::fs::read_to_string(&path).unwrap();
            let setup = Vec::from_iter(
                source
                    .lines()
                    .filter_map(|line| line.strip_prefix("// setup: ")),
            );
            let open = |mark, runs| {
                open(
                    &[("main.go", &without(&source, mark))],
                    Options {
                        runs,
                        ..with_setup(&setup)
                    },
                )
            };
            let bug = source.lines().next().unwrap().strip_prefix("// finds: ");
            let is_bug = |finding: &Finding| {
                let suffix = if finding.signature.severity == Severity::Warning {
                    ", a warning"
                } else {
                    ""
                };
                bug == Some(&format!("{}{suffix}", finding.signature.rule.name()))
            };
            // The plainest faults come first. A twin gets those up to well past the one that exposed its bug.
            let asked = source
                .lines()
                .find_map(|line| line.strip_prefix("// runs: "));
            let mut runs = asked.map_or(25, |runs| runs.parse().unwrap());
            if bug.is_some() {
                let found = search(&open("// fix", None), is_bug);
                let finding = found.findings().find(|finding| is_bug(finding));
                runs = finding
                    .unwrap_or_else(|| panic!("{path:?}: {found:#?}"))
                    .case
                    + 12;
            }
            let is_accusation = |finding: &Finding| {
                is_bug(finding) || finding.signature.severity == Severity::Violation
            };
            let found = search(&open("// bug", Some(runs)), is_accusation);
            assert_eq!(
                found.findings().find(|finding| is_accusation(finding)),
                None,
                "{path:?}"
            );
        }
    });
}
