//! The course's folder: the argument that names it, loading it, and reporting errors in its files.

use crate::{embedded, terminal};
use anyhow::{Error, Result, anyhow, bail, ensure};
use course::{CONFIG_FILE, Course};
use lesson::{CheckReport, Diagnostic, Lesson, plural};
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The course's folder [default: the current folder, or the nearest course above it]
    dir: Option<PathBuf>,
}

/// A folder with a lockstep.toml. The path is as the user gave it, so that the paths in errors work in their shell.
pub(crate) struct Folder(PathBuf);

impl Args {
    pub(crate) fn find(self) -> Result<Folder> {
        Folder::find(self.dir)
    }
}

impl Folder {
    /// The given folder, or else the nearest one at or above the working directory that holds a course.
    pub(crate) fn find(given: Option<PathBuf>) -> Result<Folder> {
        const ADVICE: &str = "Create a course with `lockstep new DIR`.";
        if let Some(given) = given {
            let shown = given.display();
            ensure!(given.is_dir(), "`{shown}` is not a folder\n{ADVICE}");
            ensure!(
                given.join(CONFIG_FILE).exists(),
                "could not find `{CONFIG_FILE}` in `{shown}`\n{ADVICE}"
            );
            return Ok(Folder(given));
        }
        let here = std::env::current_dir()?;
        match here
            .ancestors()
            .position(|it| it.join(CONFIG_FILE).exists())
        {
            Some(0) => Ok(Folder(".".into())),
            Some(levels) => Ok(Folder(std::iter::repeat_n("..", levels).collect())),
            None => bail!(
                "could not find `{CONFIG_FILE}` in `{}` or any parent folder\n{ADVICE}",
                here.display()
            ),
        }
    }

    pub(crate) fn path(&self) -> &Path {
        &self.0
    }

    /// The path of a file in the course, without a leading `./`.
    pub(crate) fn join(&self, file: &str) -> PathBuf {
        let path = self.0.join(file);
        path.strip_prefix(".").unwrap_or(&path).to_owned()
    }

    /// Reads the course and prints its warnings, or prints its errors and fails.
    pub(crate) fn load(&self) -> Result<Course> {
        self.try_load()
            .map_err(|errors| self.fail("load", &errors.into()))
    }

    /// Reads the course and prints its warnings.
    pub(crate) fn try_load(&self) -> Result<Course, Vec<Diagnostic>> {
        let course = Course::load(&self.0, &embedded::lessons())?;
        for warning in course.warnings() {
            terminal::warning(self.describe(warning));
        }
        Ok(course)
    }

    /// Warns of failing commands and misspelt fields in these lessons.
    pub(crate) fn warn_of_typos<'a>(
        &self,
        course: &Course,
        lessons: impl IntoIterator<Item = &'a Lesson>,
    ) {
        for lesson in lessons {
            for warning in course.typos(lesson) {
                terminal::warning(self.describe(&warning));
            }
        }
    }

    /// Prints the errors, and returns the one that sums them up.
    pub(crate) fn fail(&self, verb: &str, report: &CheckReport) -> Error {
        self.print(report);
        anyhow!(
            "could not {verb} the course due to {}",
            plural(report.errors.len(), "previous error")
        )
    }

    pub(crate) fn print(&self, report: &CheckReport) {
        for error in &report.errors {
            terminal::error(self.describe(error));
        }
        if let Some(advice) = self.advice(report) {
            terminal::help(advice);
        }
    }

    /// `file:line: message`, which editors and terminals turn into a link.
    pub(crate) fn describe(&self, error: &Diagnostic) -> String {
        let Diagnostic {
            file,
            line,
            message,
        } = error;
        format!("{}:{line}: {}", self.join(file).display(), message.en())
    }

    /// The command that fixes some of these errors, if there is one.
    pub(crate) fn advice(&self, report: &CheckReport) -> Option<String> {
        let argument = match self.0 == Path::new(".") {
            true => String::new(),
            false => format!(" {}", shell_word(&self.0)),
        };
        let advice = format!("run `lockstep record{argument}` to update the recorded output");
        report.needs_recording.then_some(advice)
    }
}

/// A path as it can be pasted into a shell, if it has spaces.
pub(crate) fn shell_word(path: &Path) -> String {
    let path = path.display().to_string();
    match path.contains(' ') {
        true => format!("\"{path}\""),
        false => path,
    }
}

/// The course's own lessons with these ids, or all of them if there are no ids.
pub(crate) fn select<'a>(course: &'a Course, ids: &[String]) -> Result<Vec<&'a Lesson>> {
    let mut lessons = Vec::from_iter(course.own_lessons());
    let known = Vec::from_iter(lessons.iter().map(|lesson| lesson.id.as_str()));
    if let Some(unknown) = ids.iter().find(|id| !known.contains(&id.as_str())) {
        bail!(
            "there is no lesson `{unknown}`; the course's own lessons are: {}",
            known.join(", ")
        );
    }
    lessons.retain(|lesson| ids.is_empty() || ids.contains(&lesson.id));
    Ok(lessons)
}
