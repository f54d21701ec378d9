//! What a learner keeps beside their work on a lesson: the log of their answers, and their notes.
//!
//! Both outlive "Start over" and a new version of the lesson, and two copies can always be merged. So they are no part of a
//! [`SavedWork`](crate::SavedWork), which is replaced as a whole.

use serde::{Deserialize, Serialize};

mod note;
pub use note::{Note, Place};

mod record;
pub use record::{Record, RecordKind};

/// The answers and notes of one lesson or playground.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Journal {
    /// The lines of its [`Record`]s, in the order in which they were added. A line that is no record is kept as it is.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub answers: Vec<String>,
    /// Its notes, in the order in which they were added.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<Note>,
}

impl Journal {
    /// Whether it has neither answers nor notes.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.answers.is_empty() && self.notes.is_empty()
    }

    /// The first answer that the learner gave to a question in the lesson.
    #[must_use]
    pub fn first_answer(&self, question: &str) -> Option<Record<'_>> {
        let mut records = self.answers.iter().filter_map(|line| Record::parse(line));
        records.find(|record| record.kind.is_first() && record.question == question)
    }
}
