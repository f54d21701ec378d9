//! `lockstep shuffle`: judges a shuffle by its output. docs/shuffles.md is its manual.

use crate::terminal;
use anyhow::Result;
use lesson::Lang;
use shuffle_output::internal::{Answer, Drawing, Judge, Report};
use std::fs::File;
use std::io::{self, IsTerminal, Read};
use std::path::{Path, PathBuf};
use std::process::ExitCode;

/// The width of the longest bar.
const BAR: f64 = 40.0;

/// A terminal shows the progress after each so many shuffles.
const PROGRESS: u64 = 100_000;

#[derive(clap::Args)]
#[command(after_help = "\
Shuffle a fresh list 100,000 times, and print each result on a line:

    python3 deal.py | lockstep shuffle

A list may have up to 1,000 numbers or names. Counts work too: those of `sort | uniq -c`, or of first places.

Exit codes: 0 no bias found, 1 a bias or a lost element, 2 unreadable input, 3 too little data.")]
pub(crate) struct Args {
    /// What your program printed [default: standard input]
    file: Option<PathBuf>,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let verdict = match args.file.as_deref() {
        None if io::stdin().is_terminal() => Err(
            "Name a file, or pipe your program's output in: `python3 deal.py | lockstep shuffle`."
                .into(),
        ),
        Some(path) if path != Path::new("-") => File::open(path)
            .map_err(|error| error.to_string())
            .and_then(judge)
            .map_err(|why| format!("{}: {why}", path.display())),
        _ => judge(io::stdin().lock()),
    };
    let report = match verdict {
        Ok(report) => report,
        Err(why) => {
            terminal::error(why);
            return Ok(ExitCode::from(2));
        }
    };
    terminal::say(&report.headline);
    report.evidence.iter().for_each(terminal::say);
    report.drawing.iter().for_each(draw);
    terminal::say("");
    report.notes.iter().for_each(terminal::say);
    Ok(ExitCode::from(match report.answer {
        Answer::NoBiasFound => 0,
        Answer::Biased => 1,
        Answer::TooLittleData => 3,
    }))
}

fn judge(mut source: impl Read) -> Result<Report, String> {
    let mut judge = Judge::new(Lang::En);
    let mut buffer = vec![0; 1 << 16];
    let mut shown = 0;
    let read = loop {
        let fed = match source.read(&mut buffer) {
            Ok(0) => break Ok(()),
            Ok(length) => judge.feed(&buffer[..length]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => Ok(()),
            Err(error) => Err(error.to_string()),
        };
        if fed.is_err() {
            break fed;
        } else if judge.trials() >= shown + PROGRESS && io::stderr().is_terminal() {
            shown = judge.trials();
            eprint!("\r{shown} shuffles read");
        }
    };
    if shown > 0 {
        eprint!("\r{:32}\r", "");
    }
    read.and_then(|()| judge.finish())
}

fn draw(Drawing { title, bars }: &Drawing) {
    let most = bars.iter().map(|bar| bar.share).fold(0.0, f64::max);
    let width = bars.iter().map(|bar| bar.label.chars().count()).max();
    let width = width.unwrap_or_default();
    terminal::say(format_args!("\n{title}"));
    for bar in bars {
        let line = "#".repeat((BAR * bar.share / most).round() as usize);
        let mark = if bar.is_marked { '>' } else { ' ' };
        let (label, value) = (&bar.label, &bar.value);
        terminal::say(format!("{mark} {label:width$} {value:>9} {line}").trim_end());
    }
}
