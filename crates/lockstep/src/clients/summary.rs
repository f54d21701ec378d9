//! Prints the result of a search.

use crate::own_code::say;
use client_lab::{Conclusion, Place, Search, Severity, Step, Survey, Trace, seconds};
use lesson::plural;
use std::time::Duration;

pub(super) fn introduce(survey: &Survey) {
    say(format_args!("Files: {}", survey.paths.join(", ")));
    survey.assumed.iter().for_each(|[note, _]| say(note));
}

fn at(place: Option<&Place>) -> String {
    place.map_or(String::new(), |place| format!("  ({place})"))
}

fn step(mark: &str, step: &Step) {
    say(format_args!(
        "{mark} {:>9}  {}{}",
        seconds(step.at),
        step.text[0],
        at(step.place.as_ref())
    ));
}

/// Prints the events of a run. Those that lead to its finding have a star.
pub(super) fn trace(trace: &Trace) {
    let end = trace.moments.last().map_or(0, |moment| moment.step.at);
    say(format_args!(
        "\nCase {}, up to {}:",
        trace.case,
        seconds(end)
    ));
    trace
        .moments
        .iter()
        .for_each(|moment| step(if moment.is_clue { "*" } else { " " }, &moment.step));
    if trace.omitted > 0 {
        say(format_args!(
            "  Left out, as further from the faults and the finding: {}.",
            plural(trace.omitted as usize, "event")
        ));
    }
}

pub(super) fn findings(search: &Search, replay: impl Fn(u32) -> String) {
    for finding in search.findings() {
        let signature = &finding.signature;
        let severity = if signature.severity == Severity::Warning {
            "warning"
        } else {
            "violation"
        };
        say(format_args!(
            "\n{}: {}",
            signature.rule.title()[0],
            finding.summary[0]
        ));
        let place = signature
            .place
            .as_ref()
            .map_or(String::new(), |place| format!(", at {place}"));
        say(format_args!(
            "  A {severity} of the rule {}{place}{}.",
            signature.rule.name(),
            if finding.is_without_faults {
                ", without any fault"
            } else {
                ""
            }
        ));
        finding.story.iter().for_each(|each| step(" ", each));
        say(format_args!("  {}", finding.advice[0]));
        if let Some(lesson) = signature.rule.lesson() {
            say(format_args!("  Lesson: lessons/{lesson}/ on the site"));
        }
        say(format_args!("  Replay: {}", replay(finding.case)));
    }
    if let Some((runs, case, limit)) = search.limits() {
        say(format_args!(
            "\n{} could not be finished. That says nothing about your code. In the first:",
            plural(runs as usize, "run")
        ));
        step(" ", limit);
        say(format_args!("  Replay: {}", replay(case)));
    }
}

pub(super) fn coverage(survey: &Survey) {
    for (heading, sentences) in [
        ("Checked", &survey.checked),
        ("Not checked", &survey.unchecked),
        ("Could not be checked", &survey.unknown),
    ] {
        if !sentences.is_empty() {
            say(format_args!("\n{heading}:"));
            sentences
                .iter()
                .for_each(|[sentence, _]| say(format_args!("  {sentence}")));
        }
    }
}

pub(super) fn conclude(search: &Search, conclusion: Conclusion, processes: u8, elapsed: Duration) {
    let [violations, warnings] =
        [Severity::Violation, Severity::Warning].map(|severity| search.count(severity));
    let copies = if processes == 1 {
        "1 process".to_string()
    } else {
        format!("{processes} processes")
    };
    say(format_args!(
        "\n{} and {} in {} of {copies} ({:.1} s).{}",
        plural(violations, "violation"),
        plural(warnings, "warning"),
        plural(search.progress().0 as usize, "run"),
        elapsed.as_secs_f64(),
        match conclusion {
            Conclusion::Passed =>
                " Passing is not a proof: other faults and other schedules exist.",
            Conclusion::Unknown => {
                "\nUnknown: see \"Could not be checked\". To do without such a check, pass its key to --ignore-key."
            }
            Conclusion::Violation | Conclusion::Limit => "",
        },
    ));
}
