//! Prints the result of a search.

use super::Verdict;
use super::search::show_progress;
use crate::terminal::say;
use lesson::plural;
use raft_lab::{
    Case, Class, EventKind, Finding, Lab, MILLISECOND, Report, SECOND, Scenario, Shrinker, Trace,
};
use raft_worker::{Search, Sighting};
use std::path::Path;
use std::time::Duration;

/// The most findings of one class that are printed. A missing lock can cause dozens of races.
const PER_CLASS_MAX: usize = 5;

/// Says what was recognised.
pub(crate) fn introduce(lab: &Lab) {
    let files = Vec::from_iter(lab.files().iter().map(|it| &*it.path)).join(", ");
    say(format_args!(
        "Skeleton: {}\nFiles: {files}",
        lab.skeleton().title()
    ));
    for [sentence, _] in lab.absences() {
        say(sentence);
    }
}

/// A line for each scenario that was run or skipped.
pub(crate) fn table(search: &Search, skipped: &[Scenario]) {
    say("");
    for scenario in Scenario::ALL {
        let class =
            |(class, runs): &(Class, u32)| format!("{} in {runs}", class.title()[0].to_lowercase());
        let tally = search.tallies().iter().find(|it| it.scenario == *scenario);
        let (runs, result) = match tally.filter(|it| it.runs > 0) {
            Some(it) if it.classes.is_empty() => (it.runs, "ok".to_owned()),
            Some(it) => (
                it.runs,
                Vec::from_iter(it.classes.iter().map(class)).join(", "),
            ),
            None if skipped.contains(scenario) => (0, "skipped".to_owned()),
            None => continue,
        };
        let (part, name) = (scenario.part().letter(), scenario.name());
        let runs = plural(runs as usize, "run");
        say(format_args!("{part}  {name:<17} {runs:<10} {result}"));
    }
}

/// Prints each distinct finding. Shrinks the most serious one unless nothing failed, and returns the smaller case.
pub(crate) fn findings(lab: &Lab, search: &Search, folder: &Path) -> Option<Case> {
    let mut sightings = search.sightings().to_vec();
    sightings.sort_by_key(|it| it.finding.class());
    let mut shrunk = None;
    for alike in sightings.chunk_by(|a, b| a.finding.class() == b.finding.class()) {
        for Sighting { case, finding, .. } in alike.iter().take(PER_CLASS_MAX) {
            if shrunk.is_none() && finding.class() < Class::Warning {
                let report = &lab.run(case);
                let small = shrink(lab, report, finding);
                let alike = small.findings.iter().find(|it| it.is_like(finding));
                describe(alike.unwrap_or(finding));
                faults(report, &small);
                shrunk = Some(small.case);
            } else {
                describe(finding);
            }
            let Case { scenario, seed, .. } = case;
            let (folder, scenario) = (quoted(folder), scenario.name());
            say(format_args!(
                "  Replay: lockstep raft {folder} --scenario {scenario} --seed {seed}"
            ));
        }
        if let Some(more @ 1..) = alike.len().checked_sub(PER_CLASS_MAX) {
            say(format_args!(
                "\nFindings of this kind that are not shown: at least {more}."
            ));
        }
    }
    shrunk
}

fn shrink(lab: &Lab, report: &Report, finding: &Finding) -> Report {
    let mut shrinker = Shrinker::keeping(report, finding);
    while !shrinker.step(lab) {
        show_progress(&format!(
            "shrinking: {} faults left",
            shrinker.best().faults.len()
        ));
    }
    show_progress("");
    shrinker.best().clone()
}

fn describe(finding: &Finding) {
    let (class, property) = (finding.class().title()[0], finding.property.title()[0]);
    match class == property {
        true => say(format_args!("\n{class}")),
        false => say(format_args!("\n{class}: {property}")),
    }
    say(format_args!("  {}", finding.sentence()[0]));
    for line in &finding.lines {
        say(format_args!("    at {line}"));
    }
    if let Some(lesson) = finding.property.lesson() {
        say(format_args!("  Lesson: lessons/{lesson}/ in the notebook"));
    }
}

fn faults(whole: &Report, small: &Report) {
    let (before, after) = (whole.faults.len(), small.faults.len());
    match after {
        0 => say("  It needs no injected fault."),
        _ if after < before => say(format_args!("  Shrunk from {before} faults to {after}:")),
        _ => say("  The faults:"),
    }
    for fault in &small.faults {
        say(format_args!(
            "  {}  {}",
            seconds(fault.time),
            fault.sentence()[0]
        ));
    }
}

/// Prints a run's events.
pub(crate) fn trace(trace: &Trace) {
    say("");
    if trace.omitted > 0 {
        say(format_args!(
            "The first {} events are not shown.",
            trace.omitted
        ));
    }
    for event in &trace.events {
        let line = event.line.as_ref().map(|it| format!("  ({it})"));
        let (time, line) = (seconds(event.time), line.unwrap_or_default());
        say(format_args!("{time}  {}{line}", event.sentence()[0]));
        if let EventKind::Sent(message) | EventKind::Delivered(message) = &event.kind {
            say(format_args!(
                "{:14}RPC {}: {}",
                "", message.rpc, message.body
            ));
        }
    }
}

/// Prints the last lines.
pub(crate) fn conclude(search: &Search, elapsed: Duration) -> Verdict {
    if search.counted() == 0 {
        say("\nNothing was run. These scenarios need a part that does not work yet.");
        return Verdict::Missed;
    }
    let (simulated, elapsed) = (search.simulated_ms() / 1000, elapsed.as_secs_f64());
    let runs = plural(search.counted() as usize, "run");
    say(format_args!(
        "\n{runs}: {simulated} s of simulated time in {elapsed:.1} s."
    ));
    let classes = search.sightings().iter().map(|it| it.finding.class());
    let (verdict, sentence) = match classes.filter(|it| *it != Class::Warning).min() {
        Some(class) if class.is_violation() => (
            Verdict::Violation,
            "Found a violation. Add --open to a replay to step through it.",
        ),
        Some(Class::Limit) => (
            Verdict::Limit,
            "No violation found, but the simulator could not finish every run.",
        ),
        Some(_) => (
            Verdict::Missed,
            "No violation found, but a deadline or a budget of the course was missed.",
        ),
        None => (
            Verdict::Passed,
            "Nothing failed. This is not a proof: other seeds or other faults may still find a bug.",
        ),
    };
    say(sentence);
    verdict
}

/// Rounded down, as in the laboratory.
fn seconds(time: i64) -> String {
    format!("{:>4}.{:03} s", time / SECOND, time % SECOND / MILLISECOND)
}

/// The path as one word for a shell.
fn quoted(path: &Path) -> String {
    let text = path.display().to_string();
    let is_plain =
        |it: char| it.is_alphanumeric() || "/._-:+".contains(it) || cfg!(windows) && it == '\\';
    match text.chars().all(is_plain) {
        true => text,
        false if cfg!(windows) => format!("\"{text}\""),
        false => format!("'{}'", text.replace('\'', r"'\''")),
    }
}
