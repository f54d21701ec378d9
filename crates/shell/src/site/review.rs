//! Review: which questions come back, and when.
//!
//! ```text
//!   a lesson ──> its log of answers ──> schedule ──> /review/ ──> sitting ──> lessons/<id>/?review=.. ─┐
//!                        ^                                                                             │
//!                        └─────────────────────────────────────────────────────────────────────────────┘
//! ```
//!
//! A question is asked on its lesson's own page (`lesson_page::review`), which has the world and the picture that it needs.

use lesson::{Answer, Block, Lesson, Prose};

mod schedule;
pub use schedule::{Due, Schedule};

mod sitting;
pub use sitting::{Item, Outcome, REVIEW_PATH, SITTING_LENGTH, Sitting};

/// Whether a question is about what the stage shows when it is asked. One that opens a new section sets up a case of its own, unless
/// it points into the picture.
#[must_use]
pub fn is_about_its_picture(lesson: &Lesson, question: &str) -> bool {
    let Some(Block::Predict(predict)) = lesson.block(question) else {
        return true;
    };
    let mut follows_cell = false;
    for block in lesson
        .blocks
        .iter()
        .take_while(|block| block.id() != Some(question))
    {
        match block {
            Block::Cell(_) => follows_cell = true,
            Block::Prose(Prose::Heading { .. }) => follows_cell = false,
            _ => {}
        }
    }
    follows_cell || predict.look.is_some() || matches!(predict.answer, Answer::Point { .. })
}
