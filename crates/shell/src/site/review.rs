//! Review: which questions come back, and when.
//!
//! ```text
//!   a lesson ──> its log of answers ──> schedule ──> /review/ ──> sitting ──> lessons/<id>/?review=.. ─┐
//!                        ^                                                                             │
//!                        └─────────────────────────────────────────────────────────────────────────────┘
//! ```
//!
//! A question is asked on its lesson's own page (`lesson_page::review`), which has the world and the picture that it needs.

mod schedule;
pub use schedule::{Due, Schedule};

mod sitting;
pub use sitting::{Item, Outcome, REVIEW_PATH, SITTING_LENGTH, Sitting};
