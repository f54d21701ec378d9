//! The book: all lessons in order, and the glossary, loaded from these files:
//!
//! ```text
//! SUMMARY.md            parts and lessons in order, written or not
//! glossary.md           terms in both languages
//! tracks.md             routes through the lessons; optional
//! shuffle/en.md         behaviour, and English prose
//! shuffle/zh.md         Chinese prose
//! ```

use std::collections::BTreeMap;

use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::format::front_value;
use crate::prose::{Target, links};
use crate::{Block, Lesson, Translation};

mod summary;
pub use summary::{CourseInfo, Part, Playground, RetiredLesson, Summary, SummaryEntry};

mod glossary;
pub use glossary::{Glossary, Term};

mod tracks;
pub use tracks::Track;

/// The laboratories that a lesson can link to. `tests/tidy/` checks that the site has exactly these pages.
pub const LABORATORY_IDS: &[&str] = &[
    "shuffle", "load", "trace", "history", "raft", "clients", "etcd",
];

/// The lessons, the table of contents and the glossary.
#[derive(Clone, Debug, PartialEq)]
pub struct Book {
    /// The table of contents.
    pub summary: Summary,
    /// The terms of `glossary.md`.
    pub glossary: Glossary,
    /// The written lessons in summary order, in English and in Chinese.
    pub lessons: Vec<[Lesson; 2]>,
    /// Unlisted lessons, sorted by name: superseded ones ([`Lesson::became`]) and laboratory guides
    /// ([`Lesson::laboratory`]).
    pub retired: Vec<[Lesson; 2]>,
}

impl Book {
    /// Parses the files of the `lessons` folder, keyed by relative path. Also reports unlisted lessons, broken links,
    /// and prerequisites that are missing or come later.
    ///
    /// # Errors
    /// All diagnostics from all files. If `SUMMARY.md` or `glossary.md` has errors, only those are returned, because
    /// everything else is checked against these two.
    pub fn read(files: &BTreeMap<String, String>) -> Result<Self, Vec<Diagnostic>> {
        let mut found = Vec::new();
        let mut keep = |diagnostics: Vec<Diagnostic>| found.extend(diagnostics);
        let text = |path: &str| files.get(path).map_or("", String::as_str);
        let summary = Summary::parse(text("SUMMARY.md"), "SUMMARY.md").map_err(&mut keep);
        let glossary = Glossary::parse(text("glossary.md"), "glossary.md").map_err(&mut keep);
        let (Ok(mut summary), Ok(glossary)) = (summary, glossary) else {
            return Err(found);
        };
        let mut lessons = Vec::new();
        for id in summary.lessons().filter_map(|listed| listed.id.as_deref()) {
            lessons.extend(read_lesson(id, files).map_err(&mut keep));
        }
        let ids = files.keys().filter_map(|path| path.strip_suffix("/en.md"));
        let unlisted = ids.filter(|id| summary.number_of(id).is_none() && is_retired(id, files));
        let mut retired = Vec::new();
        for id in unlisted {
            retired.extend(read_lesson(id, files).map_err(&mut keep));
        }
        summary.describe(&lessons, &retired);
        let (tracks, diagnostics) = tracks::read(text("tracks.md"), "tracks.md", &summary);
        summary.tracks = tracks;
        found.extend(diagnostics);
        let book = Self {
            summary,
            glossary,
            lessons,
            retired,
        };
        found.extend(book.unlisted(files));
        for lessons in book.lessons.iter().chain(&book.retired) {
            for (lesson, name) in lessons.iter().zip(["en.md", "zh.md"]) {
                let file = format!("{}/{name}", lesson.id);
                found.extend(book.check_references(lesson, &file, text(&file)));
            }
        }
        found.extend(book.check_glossary("glossary.md", text("glossary.md")));
        found.sort();
        if found.is_empty() {
            Ok(book)
        } else {
            Err(found)
        }
    }

    fn unlisted(&self, files: &BTreeMap<String, String>) -> Vec<Diagnostic> {
        let mut diagnostics = Vec::new();
        for path in files.keys() {
            let known = match path.split_once('/') {
                Some((id, "en.md" | "zh.md")) => {
                    self.summary.number_of(id).is_some() || is_retired(id, files)
                }
                _ => {
                    ["SUMMARY.md", "glossary.md", "tracks.md", "README.md"].contains(&path.as_str())
                }
            };
            if !known {
                let message =
                    "no lesson of SUMMARY.md has this file: expected `id/en.md` and `id/zh.md`"
                        .to_owned();
                diagnostics.push(Diagnostic {
                    file: path.clone(),
                    line: 1,
                    message: message.into(),
                });
            }
        }
        diagnostics
    }

    /// Checks that the terms and lessons that a lesson refers to exist. `source` is the text of `file`, which holds the
    /// lesson's prose.
    #[must_use]
    pub fn check_references(&self, lesson: &Lesson, file: &str, source: &str) -> Vec<Diagnostic> {
        let mut diagnostics = Diagnostics::in_file(file);
        let position = self.summary.number_of(&lesson.id);
        for id in &lesson.became {
            let line = line_with("became:", source);
            if self.summary.number_of(id).is_none() {
                diagnostics.add(
                    line,
                    format!("`became` names `{id}`, which SUMMARY.md doesn't list"),
                );
            } else if position.is_some() {
                diagnostics.add(
                    line,
                    "SUMMARY.md lists this lesson, but `became` marks it as retired",
                );
            }
        }
        // A translation has no `needs`.
        for need in lesson.needs.iter().filter(|_| file == lesson.file) {
            let line = line_with("needs:", source);
            match self.summary.number_of(need) {
                None => diagnostics.add(
                    line,
                    format!("`needs` names `{need}`, which SUMMARY.md doesn't list"),
                ),
                at if at >= position && position.is_some() => diagnostics.add(
                    line,
                    format!("`needs` names `{need}`, which doesn't come earlier"),
                ),
                Some(_) => {}
            }
        }
        let prose = lesson.blocks.iter().flat_map(Block::prose);
        self.check_links(prose.flat_map(links), source, &mut diagnostics);
        diagnostics.into_vec()
    }

    /// Checks that the terms and lessons that the glossary refers to exist. `source` is the text of `file`.
    #[must_use]
    pub fn check_glossary(&self, file: &str, source: &str) -> Vec<Diagnostic> {
        let mut diagnostics = Diagnostics::in_file(file);
        let prose = self.glossary.terms.iter().flat_map(|term| &term.meaning);
        self.check_links(
            prose.flat_map(|prose| links(prose)),
            source,
            &mut diagnostics,
        );
        for term in &self.glossary.terms {
            if let Some(id) = term
                .lesson
                .as_ref()
                .filter(|id| self.summary.number_of(id).is_none())
            {
                let message = format!("`Lesson:` names `{id}`, which SUMMARY.md doesn't list");
                diagnostics.add(term.line, message);
            }
        }
        diagnostics.into_vec()
    }

    fn check_links<'a>(
        &self,
        targets: impl Iterator<Item = &'a Target>,
        source: &str,
        diagnostics: &mut Diagnostics,
    ) {
        // A notebook was written on our site. A course shows its links to our other pages as text.
        let is_guest = self.summary.course.is_some() && front_value(source, "format").is_some();
        for target in targets {
            let missing = match target {
                Target::Lesson(_) | Target::Laboratory(_) if is_guest => continue,
                Target::Term(id) if self.glossary.term(id).is_none() => "there is no such term",
                Target::Lesson(id) if self.summary.number_of(id).is_none() => {
                    "SUMMARY.md doesn't list it"
                }
                Target::Laboratory(_) if self.summary.course.is_some() => {
                    "a course has no laboratories"
                }
                Target::Laboratory(id)
                    if !LABORATORY_IDS
                        .contains(&id.split_once('#').map_or(id, |(name, _)| name)) =>
                {
                    "there is no such laboratory"
                }
                _ => continue,
            };
            let line = line_with(&format!("]({target})"), source);
            diagnostics.add(line, format!("a link goes to `{target}`, and {missing}"));
        }
    }
}

/// The number of the first line that contains `text`, or 1.
fn line_with(text: &str, source: &str) -> usize {
    source
        .lines()
        .position(|line| line.contains(text))
        .map_or(1, |i| i + 1)
}

/// Whether a lesson's front matter marks it as unlisted.
fn is_retired(id: &str, files: &BTreeMap<String, String>) -> bool {
    let front = files.get(&format!("{id}/en.md")).map_or("", String::as_str);
    let front = front
        .lines()
        .skip(1)
        .take_while(|line| line.trim_end() != "---");
    let says = |line: &str| line.starts_with("became:") || line.starts_with("laboratory:");
    front.into_iter().any(says)
}

fn read_lesson(id: &str, files: &BTreeMap<String, String>) -> Result<[Lesson; 2], Vec<Diagnostic>> {
    let paths = ["en.md", "zh.md"].map(|name| format!("{id}/{name}"));
    let missing = paths
        .iter()
        .filter(|path| !files.contains_key(*path))
        .map(|path| {
            let message = "the file is missing; SUMMARY.md lists its lesson".to_owned();
            Diagnostic {
                file: path.clone(),
                line: 1,
                message: message.into(),
            }
        });
    let missing: Vec<Diagnostic> = missing.collect();
    if !missing.is_empty() {
        return Err(missing);
    }
    let english = Lesson::parse(&files[&paths[0]], &paths[0]);
    let chinese = Translation::parse(&files[&paths[1]], &paths[1]);
    match (english, chinese) {
        (Ok(english), Ok(chinese)) => {
            if english.id != id {
                let message = format!(
                    "expected the folder's name as id, `{id}`; got `{}`",
                    english.id
                );
                return Err(vec![Diagnostic {
                    file: paths[0].clone(),
                    line: 2,
                    message: message.into(),
                }]);
            }
            let chinese = english.translated(chinese)?;
            Ok([english, chinese])
        }
        (english, chinese) => Err([english.err(), chinese.err()]
            .into_iter()
            .flatten()
            .flatten()
            .collect()),
    }
}
