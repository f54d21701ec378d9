//! A [`Journal`] in an export. Each note follows its block, and the log comes last.
//!
//! ````md
//! ```my-note #n1767139200
//! anchor: first
//! offset: 2
//! quote: Every write gets the next revision
//! mine: Like a commit in Git.
//! ```
//!
//! ```my-answers #log
//! 1767139200 first-wrong revision one
//! ```
//! ````

use super::SavedWork;
use super::render::field;
use crate::Lesson;
use crate::diagnostic::Diagnostics;
use crate::format::document::{Document, Fence};
use crate::format::fields::Fields;
use crate::journal::{Journal, Note, Place};
use crate::prose::fence;

const NOTE: &str = "my-note";
const ANSWERS: &str = "my-answers";

/// Whether a fence belongs to the journal.
pub(super) fn is_journal(fence: &Fence) -> bool {
    [NOTE, ANSWERS].contains(&fence.kind.as_str())
}

impl Journal {
    /// Like [`SavedWork::to_markdown_in_course`], with this journal.
    #[must_use]
    pub fn to_markdown(&self, work: &SavedWork, lesson: &Lesson, course: &str) -> String {
        let mut extras: Vec<(Option<usize>, String)> = Vec::new();
        for note in &self.notes {
            extras.push((note.place.find(lesson), note_fence(note)));
        }
        if !self.answers.is_empty() {
            let log = fence(&format!("{ANSWERS} #log"), &self.answers.join("\n"));
            extras.push((None, log));
        }
        work.render(lesson, Some(course), &extras)
    }

    /// The journal in a file that [`SavedWork::parse`] accepts. A note whose place is damaged keeps its text.
    #[must_use]
    pub fn from_markdown(text: &str) -> Journal {
        let mut journal = Journal::default();
        for fence in Document::read_blocks(text, &mut Diagnostics::in_file("")).fences() {
            match fence.kind.as_str() {
                NOTE => journal.notes.push(read_note(fence)),
                ANSWERS => {
                    let lines = fence.body.lines().map(str::trim);
                    let lines = lines.filter(|line| !line.is_empty());
                    journal.answers.extend(lines.map(str::to_owned));
                }
                _ => {}
            }
        }
        journal
    }
}

fn note_fence(Note { id, place, text }: &Note) -> String {
    let body = [
        field("anchor", &place.anchor),
        field("offset", &place.offset.to_string()),
        field("quote", &place.quote),
        field("mine", text),
    ];
    // An imported id may be any text.
    let id: String = id.chars().filter(char::is_ascii_alphanumeric).collect();
    fence(&format!("{NOTE} #{id}"), &body.concat())
}

fn read_note(fence: &Fence) -> Note {
    let mut fields = Fields::read(&fence.body, fence.line);
    let mut value = |key: &str| {
        let field = fields.all(key).into_iter().next();
        field.map(|field| field.value)
    };
    Note {
        id: fence.id.clone(),
        place: Place {
            anchor: value("anchor").unwrap_or_default(),
            offset: value("offset")
                .and_then(|offset| offset.parse().ok())
                .unwrap_or(0),
            quote: value("quote").unwrap_or_default(),
        },
        text: value("mine").unwrap_or_else(|| fence.body.trim_end().to_owned()),
    }
}
