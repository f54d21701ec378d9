//! What stored work has solved and reached, for the pages that list exercises and goals.

use page_model::goal_prefix;

use super::{Browser, Stored};

/// The solved challenges of a lesson, or the reached goals of a playground.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Achievements {
    solved: Vec<String>,
    reached: Vec<String>,
}

impl Achievements {
    /// Reads the work of a lesson or a playground. Call it only in effects.
    #[must_use]
    pub fn read(id: &str) -> Achievements {
        let Some(Stored { work, .. }) = Stored::read(&Browser, id) else {
            return Achievements::default();
        };
        let solved = work.attempts.iter().filter(|attempt| attempt.solved);
        Achievements {
            solved: solved.map(|attempt| attempt.id.clone()).collect(),
            reached: work.reached.clone(),
        }
    }

    /// Whether the challenge or the goal with this ID is among them.
    #[must_use]
    pub fn has(&self, id: &str) -> bool {
        let prefix = goal_prefix(id);
        self.solved.iter().any(|solved| solved == id)
            || self.reached.iter().any(|item| item.starts_with(&prefix))
    }
}
