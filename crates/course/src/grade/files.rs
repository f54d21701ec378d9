//! Finds the files that a class handed in, and reads the work in them.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use folders::{Walk, is_hidden, list, relative};
use lesson::{Journal, SavedWork};
use web::site::all_work::{AllWork, ImportError};

use super::report::shortened;

/// The largest file that is graded. Browsers store about 5 MB for a site, so no export comes near it.
pub const MAX_FILE_BYTES: u64 = 20_000_000;

/// A file that was handed in.
#[derive(Clone)]
pub(super) struct Submission {
    /// Its path below the class's folder, with `/` on every platform.
    pub name: String,
    /// Where it is, or why it cannot be opened.
    path: Result<PathBuf, String>,
}

/// What a file holds.
pub(super) struct Export {
    pub works: Vec<SavedWork>,
    /// The journal of each page's work, in the same order.
    pub journals: Vec<Journal>,
    /// The id of the course that it was exported from, which is empty for Lockstep's own site.
    pub course: Option<String>,
    /// The name that the student gave; empty if none.
    pub student: String,
}

/// The files in and below `folder`, sorted by path. `folder` may also be a single file.
pub(super) fn find(folder: &Path, skip: Option<&Path>) -> io::Result<Vec<Submission>> {
    // Walking reports an unreadable root like any other entry, but without it there is nothing to grade.
    let folder = fs::canonicalize(folder)?;
    let root = match folder.is_dir() {
        true => list(&folder).map(|_| folder.as_path())?,
        false => folder.parent().unwrap_or(&folder),
    };
    let name = |path: &Path| relative(root, path);
    let skip = skip.and_then(|path| fs::canonicalize(path).ok());
    // A backup may be all that a student handed in.
    let entries = Walk::new(&folder).without(is_hidden);
    let submissions = entries.filter_map(|entry| match entry {
        Ok(entry) if entry.file_type().is_dir() || Some(entry.path()) == skip.as_deref() => None,
        Ok(entry) => Some(Submission {
            name: name(entry.path()),
            // A link could lead to a classmate's work, and reading a pipe would never end.
            path: match entry.file_type().is_file() {
                true => Ok(entry.into_path()),
                false => Err("a link or a special file, which is not opened".to_owned()),
            },
        }),
        Err(error) => Some(Submission {
            name: error.path().map(name).unwrap_or_default(),
            path: Err(unreadable(error.io_error()?)),
        }),
    });
    Ok(submissions.collect())
}

fn unreadable(error: &io::Error) -> String {
    format!("cannot be read: {error}")
}

impl Submission {
    /// The work in the file, or a note on why it has none. The content decides the format: platforms rename files.
    pub(super) fn read(&self) -> Result<Export, String> {
        let mut bytes = Vec::new();
        File::open(self.path.as_ref()?)
            .and_then(|file| file.take(MAX_FILE_BYTES + 1).read_to_end(&mut bytes))
            .map_err(|error| unreadable(&error))?;
        if bytes.len() as u64 > MAX_FILE_BYTES {
            return Err(format!(
                "too large: the limit is {} MB",
                MAX_FILE_BYTES / 1_000_000
            ));
        }
        if bytes.starts_with(b"PK\x03\x04") {
            return Err(
                "not exported work, but a ZIP archive or an Office document; unpack an archive first"
                    .to_owned(),
            );
        }
        let text = lesson::text::read(&bytes);
        let text =
            text.map_err(|line| format!("not exported work, or not in UTF-8 (line {line})"))?;
        match text.trim_start().chars().next() {
            None => Err("the file is empty".to_owned()),
            Some('{') => all_work(&text),
            Some(_) => one_page(&text),
        }
    }
}

fn one_page(text: &str) -> Result<Export, String> {
    SavedWork::parse(text, "")
        .map(|it| Export {
            works: vec![it],
            journals: vec![Journal::from_markdown(text)],
            course: SavedWork::course_of(text),
            student: String::new(),
        })
        .map_err(|errors| {
            let has_front_matter = text
                .lines()
                .take(20)
                .any(|line| line.starts_with("lesson:"));
            match errors.first().filter(|_| has_front_matter) {
                Some(error) => format!(
                    "broken at line {}: {}",
                    error.line,
                    shortened(error.message.en())
                ),
                None => "not exported work".to_owned(),
            }
        })
}

fn all_work(text: &str) -> Result<Export, String> {
    let why = match AllWork::parse(text) {
        Ok(whole) => {
            let works: Vec<SavedWork> = whole.clone().into_pages().collect();
            let journal =
                |work: &SavedWork| whole.journal(&work.lesson).cloned().unwrap_or_default();
            return Ok(Export {
                journals: works.iter().map(journal).collect(),
                course: whole.course().map(str::to_owned),
                student: whole.name().to_owned(),
                works,
            });
        }
        Err(ImportError::TooNew(version)) => {
            format!("in the newer format {version}; update Lockstep")
        }
        Err(ImportError::Malformed(error)) => {
            format!("broken, or not exported work: {error}")
        }
        Err(ImportError::NoText(why)) => why.to_string(),
        Err(ImportError::Misfiled { under, of }) => {
            format!("broken: work on `{of}` is stored under `{under}`")
        }
    };
    Err(shortened(&why))
}
