//! `lockstep check`: plays a course's lessons, and reports every error by file and line.

use crate::folder;
use crate::terminal::say;
use anyhow::Result;
use lesson::plural;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    folder: folder::Args,
    /// Check only this lesson; may be repeated
    #[arg(short, long = "lesson", value_name = "ID")]
    lessons: Vec<String>,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let folder = args.folder.find()?;
    let course = folder.load()?;
    let lessons = folder::select(&course, &args.lessons)?;
    folder.warn_of_typos(&course, lessons.iter().copied());
    let mut report = course::check::report(lessons.iter().copied());
    report
        .errors
        .extend(course.check_staging(lessons.iter().copied()));
    if !report.errors.is_empty() {
        return Err(folder.fail("verify", &report));
    }
    say(format_args!(
        "Checked {}: no errors",
        plural(lessons.len(), "lesson")
    ));
    Ok(ExitCode::SUCCESS)
}
