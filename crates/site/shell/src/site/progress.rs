//! The learner's progress, which the lesson pages write to the browser's storage.
//!
//! `lockstep.progress.<lesson>` holds `{"done": false, "steps_done": 5, "steps": 9}`.

use lesson::Summary;
use serde::{Deserialize, Serialize};

use crate::components::ProgressState;
use crate::storage;
use page_model::ById;

/// The key of a lesson's progress.
#[must_use]
pub fn key(lesson: &str) -> String {
    format!("lockstep.progress.{lesson}")
}

/// The learner's progress in a lesson.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Progress {
    /// Whether every step was seen and every challenge solved.
    pub done: bool,
    /// The number of steps seen.
    pub steps_done: usize,
    /// The total number of steps.
    pub steps: usize,
}

impl Progress {
    /// The state that its progress mark shows.
    #[must_use]
    pub fn state(self) -> ProgressState {
        match self {
            Progress { done: true, .. } => ProgressState::Done,
            Progress { steps_done: 0, .. } => ProgressState::NotBegun,
            Progress { .. } => ProgressState::UnderWay,
        }
    }
}

/// The saved progress of all lessons. Call it only in effects: the pre-renderer has no storage. An unreadable entry
/// counts as not started.
pub fn read(curriculum: &Summary) -> ById<Progress> {
    let kept = |id: &str| Some((id.to_string(), storage::get(&key(id))?));
    inherited(curriculum, curriculum.ids().filter_map(kept).collect())
}

/// Transfers a retired lesson's progress to its first successor, unless that one is further along.
fn inherited(curriculum: &Summary, mut progress: ById<Progress>) -> ById<Progress> {
    for retired in &curriculum.retired {
        let of = |id: &str| progress.get(id).copied().unwrap_or_default();
        let (old, own) = (of(&retired.id), of(&retired.heir));
        let more = match old.state() {
            ProgressState::Done => !own.done,
            ProgressState::UnderWay => own.state() == ProgressState::NotBegun,
            ProgressState::NotBegun => false,
        };
        if more {
            progress.insert(retired.heir.clone(), old);
        }
    }
    progress
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn progress_is_read_as_lesson_pages_write_it() {
        let kept = r#"{"done":false,"steps_done":5,"steps":9}"#;
        let progress: Progress = serde_json::from_str(kept).unwrap();
        assert_eq!(progress.state(), ProgressState::UnderWay);
        assert_eq!(Progress::default().state(), ProgressState::NotBegun);
        assert_eq!(
            Progress {
                done: true,
                ..progress
            }
            .state(),
            ProgressState::Done
        );
    }

    #[test]
    fn a_lesson_hands_its_mark_to_the_first_that_took_its_place() {
        let retired = lesson::RetiredLesson {
            id: "both".to_string(),
            heir: "one".to_string(),
            ..lesson::RetiredLesson::default()
        };
        let curriculum = Summary {
            retired: vec![retired],
            ..Summary::default()
        };
        let [begun, done] = [false, true].map(|done| Progress {
            done,
            steps_done: 2,
            steps: 2,
        });
        for (old, own, seen) in [
            (None, Some(begun), begun),
            (Some(begun), None, begun),
            (Some(done), None, done),
            (Some(done), Some(begun), done),
            (Some(begun), Some(done), done),
        ] {
            let kept = [("both", old), ("one", own)];
            let kept = kept
                .into_iter()
                .filter_map(|(id, progress)| Some((id.to_string(), progress?)));
            let shown = inherited(&curriculum, kept.collect());
            assert_eq!(shown.get("one"), Some(&seen), "{old:?}, {own:?}");
        }
    }
}
