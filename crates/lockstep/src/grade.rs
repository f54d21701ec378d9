//! `lockstep grade`: replays a class's exported work, prints their marks and writes them as CSV.

use std::fs::{self, File};
use std::io::Read;
use std::panic;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

use anyhow::{Context, Result, anyhow, ensure};
use course::Course;
use course::grade::{self, MAX_FILE_BYTES, THREAD_NAME, TIME_LIMIT};
use lesson::plural;

use crate::embedded;
use crate::folder::Folder;
use crate::terminal::say;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The folder with the exported work, which may be in subfolders
    dir: PathBuf,
    /// The course's folder, or a notebook's file [default: the course in or above the current folder, or else Lockstep's own lessons]
    course: Option<PathBuf>,
    /// The same, as an option
    #[arg(long = "course", value_name = "COURSE", conflicts_with = "course")]
    course_option: Option<PathBuf>,
    /// The CSV file to write
    #[arg(long, value_name = "FILE", default_value = "grades.csv")]
    csv: PathBuf,
    /// The most memory that judging one answer may take
    #[arg(long, value_name = "MB", default_value_t = 2000, value_parser = clap::value_parser!(u32).range(1..))]
    memory_limit: u32,
    /// Also print how many students missed each prediction at their first try
    #[arg(long)]
    questions: bool,
}

pub(crate) fn run(args: Args) -> Result<ExitCode> {
    let Args { dir, csv, .. } = &args;
    let (course, name) = load(args.course.clone().or(args.course_option.clone()))?;
    ensure_replaceable(csv, dir)?;
    hide_panics_of_graders();
    let program = std::env::current_exe().context("could not find this program's file")?;
    let judge = || {
        let mut judge = Command::new(&program);
        judge.args(["judge", &args.memory_limit.to_string()]);
        judge
    };
    let gradebook = grade::grade_isolated(course.book(), dir, Some(csv), TIME_LIMIT, &judge)
        .with_context(|| format!("could not read `{}`", dir.display()))?;
    let report = &gradebook.report;
    ensure!(
        !report.rows.is_empty(),
        "there are no files to grade in `{}`",
        dir.display()
    );
    say(gradebook.table());
    if args.questions {
        say(format_args!("\n{}", gradebook.questions()));
    }
    fs::write(csv, gradebook.csv())
        .with_context(|| format!("could not write `{}`", csv.display()))?;
    let graded = report.rows.iter().filter(|row| row.is_graded).count();
    let files = plural(report.rows.len(), "file");
    say(format_args!(
        "Graded {graded} of {files} against {name}, and wrote {}",
        csv.display()
    ));
    Ok(ExitCode::SUCCESS)
}

/// The course to grade against, and its description for the summary.
fn load(given: Option<PathBuf>) -> Result<(Course, String)> {
    if let Some(file) = given.as_ref().filter(|it| is_notebook(it)) {
        return Ok((
            load_notebook(file)?,
            format!("the notebook `{}`", file.display()),
        ));
    }
    let folder = match given {
        Some(given) => Some(Folder::find(Some(given))?),
        None => Folder::find(None).ok(),
    };
    if let Some(folder) = folder {
        let name = format!("the course in `{}`", folder.path().display());
        return Ok((folder.load()?, name));
    }
    let course = Course::built_in(&embedded::lessons());
    let course = course.map_err(|errors| anyhow!("the built-in lessons are broken: {errors:?}"))?;
    Ok((course, "Lockstep's own lessons".to_owned()))
}

/// A missing `.md` counts too, so that its error says that it is missing.
fn is_notebook(path: &Path) -> bool {
    match path.extension().and_then(|it| it.to_str()) {
        Some("toml") => false,
        Some("md") => !path.is_dir(),
        _ => path.is_file(),
    }
}

fn load_notebook(file: &Path) -> Result<Course> {
    let name = file.display().to_string();
    let mut bytes = Vec::new();
    File::open(file)
        .and_then(|it| {
            it.take(notebook::FILE_MAX as u64 + 1)
                .read_to_end(&mut bytes)
        })
        .with_context(|| format!("could not read `{name}`"))?;
    ensure!(
        bytes.len() <= notebook::FILE_MAX,
        "{name}: {}",
        notebook::too_large()
    );
    let text = lesson::text::read(&bytes)
        .map_err(|line| anyhow!("{name}: {}", lesson::text::refusal(line)))?;
    Course::of_notebook(&text, &name).map_err(|errors| {
        let errors = Vec::from_iter(errors.iter().map(ToString::to_string));
        anyhow!(
            "the notebook has errors, so nothing was graded\n{}",
            errors.join("\n")
        )
    })
}

/// Refuses to write over anything but an earlier table, or an empty file that is not among the students'.
fn ensure_replaceable(csv: &Path, class: &Path) -> Result<()> {
    let Ok(target) = fs::canonicalize(csv) else {
        ensure!(!csv.is_symlink(), "`{}` is a broken link", csv.display());
        return Ok(());
    };
    let mut content = Vec::new();
    // Reading a device or a pipe could block.
    if target.is_file() {
        File::open(&target)
            .and_then(|file| file.take(MAX_FILE_BYTES).read_to_end(&mut content))
            .with_context(|| format!("could not read `{}`", csv.display()))?;
    }
    let is_handed_in = fs::canonicalize(class).is_ok_and(|class| target.starts_with(class));
    ensure!(
        grade::is_report(&content) || content.is_empty() && !is_handed_in,
        "`{}` exists, and is not a table from `lockstep grade`\nName another file with `--csv FILE`.",
        csv.display()
    );
    Ok(())
}

/// The table reports these panics, with the student's text in their messages made safe for a terminal.
fn hide_panics_of_graders() {
    let report = panic::take_hook();
    panic::set_hook(Box::new(move |info| {
        if std::thread::current().name() != Some(THREAD_NAME) {
            report(info);
        }
    }));
}
