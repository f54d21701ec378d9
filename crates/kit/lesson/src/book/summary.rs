//! `SUMMARY.md`: the table of contents in both languages, including lessons that are not written yet.
//!
//! ```md
//! ## Names and time / 名字与时间
//!
//! Who was first, and who says so? / 谁先谁后，谁说了算？
//!
//! - [Snowflake bits / Snowflake 的每一位](ids/en.md)
//! - Clocks and worker ids / 时钟与机器号
//! ```
//!
//! A lesson without a link isn't written yet. Lessons are numbered consecutively, written or not.

use serde::{Deserialize, Serialize};

use super::Track;
use crate::diagnostic::{Diagnostic, Diagnostics};
use crate::{Lang, Lesson};

/// Parts and lessons in order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The parts, in reading order.
    pub parts: Vec<Part>,
    /// Superseded lessons. They are unlisted; [`Book::read`](crate::Book::read) fills this in.
    pub retired: Vec<RetiredLesson>,
    /// Routes through the lessons: [`Book::read`](crate::Book::read) takes them from `tracks.md`.
    #[serde(default)]
    pub tracks: Vec<Track>,
    /// The worlds' playgrounds: the pre-renderer adds them for the pages that list them.
    #[serde(default)]
    pub playgrounds: Vec<Playground>,
    /// The course that the lessons form; `None` for Lockstep's own site.
    #[serde(default)]
    pub course: Option<CourseInfo>,
}

/// What the pages of somebody's course show in place of Lockstep's own name and home page.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct CourseInfo {
    /// Separates its saved work from that of other courses on the same origin.
    pub id: String,
    /// Its title, in English and in Chinese.
    pub title: [String; 2],
    /// What it teaches; may be empty.
    pub description: [String; 2],
    /// Its only language; `None` if it has both.
    pub language: Option<Lang>,
    /// The path of its logo from the site's root; empty if it has none.
    pub logo: String,
    /// Whether it has a glossary page.
    pub has_glossary: bool,
}

/// A world's playground, as shown in lists.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Playground {
    /// The name of the world.
    pub world: String,
    /// Its title, in English and in Chinese.
    pub title: [String; 2],
    /// What you can do there.
    pub about: [String; 2],
}

/// A superseded lesson. Saved work in it is preserved.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetiredLesson {
    /// Its folder.
    pub id: String,
    /// Its title, in English and in Chinese.
    pub title: [String; 2],
    /// The id of the first lesson that replaces it.
    pub heir: String,
}

/// A part of the curriculum. Texts are in English and in Chinese.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Part {
    /// Its name. Empty in a course that is not divided into parts.
    pub title: [String; 2],
    /// A one-line summary; may be empty.
    pub about: [String; 2],
    /// Its lessons, in reading order.
    pub lessons: Vec<SummaryEntry>,
}

/// A lesson's entry in the table of contents.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SummaryEntry {
    /// Its 1-based number across all parts.
    pub number: usize,
    /// Its short name, in English and in Chinese.
    pub title: [String; 2],
    /// Its folder; `None` if it isn't written yet.
    pub id: Option<String>,
    /// Its summary, in English and in Chinese. [`Book::read`](crate::Book::read) copies this and the next two from the lesson.
    #[serde(default)]
    pub summary: [String; 2],
    /// The estimated duration.
    #[serde(default)]
    pub minutes: u32,
    /// The ids of its prerequisites.
    #[serde(default)]
    pub needs: Vec<String>,
}

impl Summary {
    /// Parses `SUMMARY.md`.
    ///
    /// # Errors
    /// All diagnostics, with line numbers.
    pub fn parse(text: &str, file: &str) -> Result<Self, Vec<Diagnostic>> {
        let mut diagnostics = Diagnostics::in_file(file);
        let mut summary = Self::default();
        for (i, source) in text.lines().enumerate() {
            let (number, line) = (i + 1, source.trim());
            if line.is_empty() || line.starts_with("# ") {
                continue;
            }
            if let Some(title) = line.strip_prefix("## ") {
                let title = split_bilingual(title, number, &mut diagnostics);
                summary.parts.push(Part {
                    title,
                    ..Part::default()
                });
                continue;
            }
            let next = summary.lessons().count() + 1;
            let Some(part) = summary.parts.last_mut() else {
                diagnostics.add(
                    number,
                    "expected a part, `## English / 中文`, before anything else",
                );
                continue;
            };
            match line.strip_prefix("- ") {
                Some(item) => part
                    .lessons
                    .push(listed(next, item, number, &mut diagnostics)),
                None if part.lessons.is_empty() && part.about[0].is_empty() => {
                    part.about = split_bilingual(line, number, &mut diagnostics);
                }
                None => diagnostics.add(
                    number,
                    format!(
                        "expected `- Title / 标题` or `- [Title / 标题](id/en.md)`, got `{line}`"
                    ),
                ),
            }
        }
        let ids: Vec<&str> = summary
            .lessons()
            .filter_map(|listed| listed.id.as_deref())
            .collect();
        if let Some(twice) = ids
            .iter()
            .enumerate()
            .find(|(i, id)| ids[..*i].contains(id))
        {
            diagnostics.add(1, format!("the lesson `{}` is listed twice", twice.1));
        }
        if summary.parts.is_empty() {
            diagnostics.add(1, "expected parts, `## English / 中文`");
        }
        if diagnostics.is_empty() {
            Ok(summary)
        } else {
            Err(diagnostics.into_vec())
        }
    }

    /// Copies each lesson's summary, duration and prerequisites to its entry, and lists the superseded lessons.
    pub fn describe(&mut self, lessons: &[[Lesson; 2]], retired: &[[Lesson; 2]]) {
        let gone = retired.iter().filter(|[english, _]| !english.laboratory);
        let heirs = gone.map(|[english, chinese]| RetiredLesson {
            id: english.id.clone(),
            title: [english, chinese].map(|lesson| lesson.title.clone()),
            heir: english.became.first().cloned().unwrap_or_default(),
        });
        self.retired = heirs.collect();
        for listed in self.parts.iter_mut().flat_map(|part| &mut part.lessons) {
            let is_it = |[english, _]: &&[Lesson; 2]| listed.id.as_ref() == Some(&english.id);
            if let Some([english, chinese]) = lessons.iter().find(is_it) {
                listed.summary = [english, chinese].map(|lesson| lesson.summary.clone());
                listed.minutes = english.minutes;
                listed.needs.clone_from(&english.needs);
            }
        }
    }

    /// The site's only language; `None` if it has both.
    #[must_use]
    pub fn only_language(&self) -> Option<Lang> {
        self.course.as_ref()?.language
    }

    /// All lessons in order, written or not.
    pub fn lessons(&self) -> impl DoubleEndedIterator<Item = &SummaryEntry> {
        self.parts.iter().flat_map(|part| &part.lessons)
    }

    /// Looks up a lesson's entry by id.
    #[must_use]
    pub fn listed(&self, id: &str) -> Option<&SummaryEntry> {
        self.lessons()
            .find(|listed| listed.id.as_deref() == Some(id))
    }

    /// Looks up a track by id.
    #[must_use]
    pub fn track(&self, id: Option<&str>) -> Option<&Track> {
        self.tracks
            .iter()
            .find(|track| Some(track.id.as_str()) == id)
    }

    /// The ids of all lessons that can be opened, superseded ones last.
    pub fn ids(&self) -> impl Iterator<Item = &str> {
        let written = self.lessons().filter_map(|listed| listed.id.as_deref());
        written.chain(self.retired.iter().map(|retired| retired.id.as_str()))
    }

    /// The title of a lesson that can be opened, in English and in Chinese.
    #[must_use]
    pub fn title_of(&self, id: &str) -> Option<&[String; 2]> {
        let retired = || self.retired.iter().find(|retired| retired.id == id);
        match self.listed(id) {
            Some(listed) => Some(&listed.title),
            None => Some(&retired()?.title),
        }
    }

    /// The part that a lesson belongs to.
    #[must_use]
    pub fn part_of(&self, id: &str) -> Option<&Part> {
        self.parts.iter().find(|part| {
            part.lessons
                .iter()
                .any(|listed| listed.id.as_deref() == Some(id))
        })
    }

    /// The previous and the next written lesson.
    #[must_use]
    pub fn neighbours(&self, id: &str) -> [Option<&SummaryEntry>; 2] {
        let written: Vec<&SummaryEntry> = self
            .lessons()
            .filter(|listed| listed.id.is_some())
            .collect();
        match written
            .iter()
            .position(|listed| listed.id.as_deref() == Some(id))
        {
            Some(at) => [
                at.checked_sub(1).map(|i| written[i]),
                written.get(at + 1).copied(),
            ],
            None => [None, None],
        }
    }

    /// A lesson's 1-based number.
    pub(super) fn number_of(&self, id: &str) -> Option<usize> {
        self.listed(id).map(|listed| listed.number)
    }
}

/// Parses `[English / 中文](id/en.md)`, or the same without the link.
fn listed(number: usize, text: &str, line: usize, diagnostics: &mut Diagnostics) -> SummaryEntry {
    let (title, id) = match text.strip_prefix('[') {
        None => (text, None),
        Some(rest) => match rest
            .split_once("](")
            .and_then(|(title, to)| Some((title, to.strip_suffix("/en.md)")?)))
        {
            Some((title, id)) => (title, Some(id.to_owned())),
            None => {
                diagnostics.add(
                    line,
                    format!("expected `[Title / 标题](id/en.md)`, got `{text}`"),
                );
                return SummaryEntry {
                    number,
                    ..SummaryEntry::default()
                };
            }
        },
    };
    SummaryEntry {
        number,
        title: split_bilingual(title, line, diagnostics),
        id,
        ..SummaryEntry::default()
    }
}

/// Splits `English / 中文`.
pub(super) fn split_bilingual(
    text: &str,
    line: usize,
    diagnostics: &mut Diagnostics,
) -> [String; 2] {
    let halves = text
        .split_once(" / ")
        .map(|(english, chinese)| [english.trim(), chinese.trim()]);
    match halves {
        Some([english, chinese]) if !english.is_empty() && !chinese.is_empty() => {
            [english, chinese].map(str::to_owned)
        }
        _ => {
            diagnostics.add(line, format!("expected `English / 中文`, got `{text}`"));
            [String::new(), String::new()]
        }
    }
}
