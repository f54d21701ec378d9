//! `lockstep record`: writes the current output of each cell into its lesson.

use crate::terminal::say;
use crate::{embedded, folder};
use anyhow::Result;
use course::Course;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    folder: folder::Args,
    /// Record only this lesson; may be repeated
    #[arg(short, long = "lesson", value_name = "ID")]
    lessons: Vec<String>,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let folder = args.folder.find()?;
    let course = folder.load()?;
    let mut errors = Vec::new();
    let lessons = folder::select(&course, &args.lessons)?;
    let results = course::record::record_all(folder.path(), &lessons);
    for (lesson, result) in lessons.iter().zip(results) {
        let file = folder.join(&lesson.file);
        match result {
            Ok(true) => say(format_args!("{}: recorded", file.display())),
            Ok(false) => say(format_args!("{}: nothing changed", file.display())),
            Err(found) => errors.extend(found),
        }
    }
    if !errors.is_empty() {
        return Err(folder.fail("record", &errors.into()));
    }
    // Recording has moved the lines that the warnings name.
    if let Ok(course) = Course::load(folder.path(), &embedded::lessons()) {
        folder.warn_of_typos(&course, folder::select(&course, &args.lessons)?);
    }
    Ok(ExitCode::SUCCESS)
}
