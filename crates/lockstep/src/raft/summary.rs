//! Prints the result of a search.

use crate::own_code::{Verdict, quoted, say, show_progress};
use lesson::plural;
use raft_lab::{
    Case, Class, Clue, Event, EventKind, Finding, Lab, Report, Scenario, Shrinker, Trace, explain,
};
use raft_worker::{Coverage, Search, Sighting, lesson_about, ranked_causes};
use std::path::Path;
use std::time::Duration;

/// The most findings of one class that are printed. A missing lock can cause dozens of races.
const PER_CLASS_MAX: usize = 5;

/// Says what was recognised.
pub(crate) fn introduce(lab: &Lab, folder: &Path) {
    let files = Vec::from_iter(lab.files().iter().map(|it| &*it.path)).join(", ");
    say(format_args!(
        "Skeleton: {}\nFiles: {files}",
        lab.skeleton().title()
    ));
    let package = lab
        .files()
        .first()
        .and_then(|file| Path::new(&file.path).parent());
    let given = folder.canonicalize().unwrap_or_default();
    let is_inside = |package: &Path| {
        given.ends_with(package)
            || (given.is_file()
                && given
                    .parent()
                    .is_some_and(|parent| parent.ends_with(package)))
    };
    if let Some(package) = package.filter(|package| !is_inside(package)) {
        say(format_args!(
            "Only the Raft in {} is tested, and no service that uses it.",
            package.display()
        ));
    }
    for [sentence, _] in lab.absences() {
        say(sentence);
    }
}

/// Prints the findings after the first `known`, which the summary would show only at the end of the search.
pub(crate) fn announce(sightings: &[Sighting], known: usize, folder: &Path) {
    for (at, Sighting { case, finding, .. }) in sightings.iter().enumerate().skip(known) {
        let earlier = sightings[..at].iter();
        let alike = earlier.filter(|other| other.finding.class() == finding.class());
        if finding.class() == Class::Safety || alike.count() < PER_CLASS_MAX {
            show_progress("");
            say(format_args!(
                "\nFound ({}): {}\n  To reproduce it: {}",
                finding.class().title()[0].to_lowercase(),
                finding.sentence()[0],
                replay_command(folder, case)
            ));
        }
    }
}

fn replay_command(folder: &Path, case: &Case) -> String {
    let folder = quoted(&folder.display().to_string());
    let scenario = case.scenario.name();
    format!(
        "lockstep raft {folder} --scenario {scenario} --seed {}",
        case.seed
    )
}

/// A line for each scenario that was run.
pub(crate) fn table(search: &Search) {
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
            None => continue,
        };
        let (part, name) = (scenario.part().letter(), scenario.name());
        let runs = plural(runs as usize, "run");
        say(format_args!("{part}  {name:<19} {runs:<10} {result}"));
    }
}

/// Prints each distinct finding. Shrinks the most serious one unless nothing failed, and returns the trace of the smaller run.
///
/// A run with a livelock is slow, and its finding already shows the loop, so that one is run again only if `needs_trace`.
pub(crate) fn findings(
    lab: &Lab,
    search: &Search,
    folder: &Path,
    needs_trace: bool,
) -> Option<Trace> {
    let mut sightings = search.sightings().to_vec();
    sightings.sort_by_key(|sighting| sighting.finding.class());
    let mut shrunk = None;
    let mut is_first = true;
    for alike in sightings.chunk_by(|a, b| a.finding.class() == b.finding.class()) {
        // Each kind of safety violation may be another bug.
        let shown = match alike[0].finding.class() {
            Class::Safety => alike.len(),
            _ => alike.len().min(PER_CLASS_MAX),
        };
        for Sighting { case, finding, .. } in &alike[..shown] {
            let command = replay_command(folder, case);
            let is_worth_it =
                finding.class() < Class::Warning && (needs_trace || !finding.is_livelock());
            if std::mem::take(&mut is_first) && is_worth_it {
                shrunk = Some(investigate(lab, &lab.run(case), finding, &command));
            } else {
                describe(finding);
                say(format_args!("  Replay: {command}"));
                if finding.class() == Class::Warning || finding.is_livelock() {
                    causes(finding, &[]);
                }
            }
        }
        if let more @ 1.. = alike.len() - shown {
            say(format_args!(
                "\nFindings of this kind that are not shown: at least {more}."
            ));
        }
    }
    shrunk
}

/// Shrinks a failing run, and prints its finding, its faults and the events that led to it.
fn investigate(lab: &Lab, report: &Report, finding: &Finding, command: &str) -> Trace {
    if !report.faults.is_empty() {
        let title = finding.property.title()[0];
        say(format_args!("\nShrinking a run that fails ({title})."));
    }
    let small = shrink(lab, report, finding);
    let alike = small.findings.iter().find(|other| other.is_like(finding));
    let finding = alike.unwrap_or(finding);
    describe(finding);
    faults(report, &small);
    say(format_args!("  Replay: {command}"));
    let trace = explain(lab, &small.case, Some(finding));
    if !trace.clues().is_empty() {
        say("\n  What led to it:");
    }
    for clue in trace.clues() {
        let callers = clue
            .callers
            .iter()
            .map(|caller| format!(", called from {caller}"));
        let callers: String = callers.collect();
        let line = clue
            .line
            .as_ref()
            .map(|line| format!("  ({line}{callers})"));
        say(format_args!(
            "  {}  {}{}",
            seconds(clue.time),
            clue.sentence[0],
            line.unwrap_or_default()
        ));
    }
    causes(finding, trace.clues());
    trace
}

fn causes(finding: &Finding, clues: &[Clue]) {
    let causes = ranked_causes(finding, clues);
    if !causes.is_empty() {
        say("\n  Usual causes:");
    }
    for [cause, _] in causes {
        say(format_args!("  - {cause}"));
    }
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
    if let Some(lesson) = lesson_about(finding.property) {
        say(format_args!("  Lesson: lessons/{lesson}/ on the site"));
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
        say(format_args!(
            "{}  {}",
            seconds(event.time),
            with_lines(event)
        ));
        if let EventKind::Sent(message) | EventKind::Delivered(message) = &event.kind {
            say(format_args!(
                "{:14}RPC {}: {}",
                "", message.rpc, message.body
            ));
        }
    }
}

/// An event's sentence, with the lines of the program that caused it.
fn with_lines(event: &Event) -> String {
    if let (EventKind::Variables(fields), Some(server)) = (&event.kind, event.server) {
        let writes =
            fields
                .iter()
                .enumerate()
                .map(|(at, (name, value))| match event.written_at(at) {
                    Some(line) => format!("{name} = {value} ({line})"),
                    None => format!("{name} = {value}"),
                });
        return format!("S{server}: {}", Vec::from_iter(writes).join(", "));
    }
    let [sentence, _] = event.sentence();
    match (&event.line, event.caller()) {
        (Some(line), Some(caller)) => format!("{sentence}  ({line}, called from {caller})"),
        (Some(line), None) => format!("{sentence}  ({line})"),
        _ => sentence,
    }
}

/// Prints the last lines.
pub(crate) fn conclude(search: &Search, lab: &Lab, elapsed: Duration) -> Verdict {
    let simulated = search.simulated_ms() / 1000;
    let elapsed = elapsed.as_secs_f64();
    let runs = plural(search.counted() as usize, "run");
    say(format_args!(
        "\n{runs}: {simulated} s of simulated time in {elapsed:.1} s."
    ));
    let coverage = Coverage::of(search, lab.skeleton());
    let fair = lab.scenarios();
    let named = search.tallies().iter().map(|tally| tally.scenario);
    let unfair: Vec<_> = named
        .filter(|scenario| !fair.contains(scenario))
        .map(Scenario::name)
        .collect();
    let parts = coverage.checked();
    let gaps = String::from_iter(coverage.gaps().iter().map(|[gap, _]| format!(" {gap}")));
    let classes = search
        .sightings()
        .iter()
        .map(|sighting| sighting.finding.class());
    let (verdict, sentence) = match classes.filter(|class| *class != Class::Warning).min() {
        Some(class) if class.is_violation() => (
            Verdict::Violation,
            "Found a violation. Add --open to a replay to step through it.".into(),
        ),
        _ if search.finished_runs() == 0 => (
            Verdict::Limit,
            "Nothing was checked: the simulator could not finish any run.".into(),
        ),
        Some(Class::Limit) => (
            Verdict::Limit,
            format!(
                "No violation found in {parts}, but the simulator finished only {} of {runs}.{gaps}",
                search.finished_runs()
            ),
        ),
        Some(_) => (
            Verdict::Inconclusive,
            format!(
                "No violation found in {parts}, but a deadline or a budget of the course was missed.{gaps}"
            ),
        ),
        // Without a log, say, a scenario may have nothing to check. A grading script must not take that for a pass.
        None if !unfair.is_empty() => (
            Verdict::Inconclusive,
            format!(
                "No violation found, but this is not a pass. These scenarios need a part that we did not see working: {}.",
                unfair.join(", ")
            ),
        ),
        None => {
            say("Passing is not a proof: other seeds or other faults may still find a bug.");
            let warnings = match search.sightings().len() {
                0 => String::new(),
                count => format!(
                    ", but see the {} above",
                    if count == 1 { "warning" } else { "warnings" }
                ),
            };
            (
                Verdict::Passed,
                format!("Nothing failed in {parts}{warnings}.{gaps}"),
            )
        }
    };
    say(sentence);
    verdict
}

/// A time in a column.
fn seconds(time: i64) -> String {
    format!("{:>10}", raft_lab::seconds(time))
}
