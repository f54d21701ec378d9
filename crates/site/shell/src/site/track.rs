//! The learner's path through the lessons: the track they chose, and which lesson comes next.

use lesson::{Summary, SummaryEntry, Track};

use super::progress::Progress;
use crate::components::ProgressState;
use crate::storage;
use page_model::ById;

/// The storage key of the chosen track's id.
const TRACK: &str = "lockstep.track";

/// The storage key of the lesson that the learner last worked on.
const LAST: &str = "lockstep.last";

/// The ID of the track that the learner follows. Call it only in effects: the pre-renderer has no storage.
#[must_use]
pub fn chosen() -> Option<String> {
    storage::string(TRACK)
}

/// Follows a track from now on, or the whole curriculum. Without storage, "Next" follows the curriculum.
pub fn choose(track: Option<&str>) {
    match track {
        Some(id) => drop(storage::set(TRACK, id)),
        None => storage::remove(TRACK),
    }
}

/// The lesson that the learner last worked on.
#[must_use]
pub fn last_lesson() -> Option<String> {
    storage::string(LAST)
}

/// Notes that the learner is working on a lesson.
pub fn set_last_lesson(id: &str) {
    storage::set(LAST, id);
}

/// The lessons of a track, or all written lessons, in order.
#[must_use]
pub fn route<'a>(curriculum: &'a Summary, track: Option<&Track>) -> Vec<&'a SummaryEntry> {
    match track {
        Some(track) => track
            .lessons
            .iter()
            .filter_map(|id| curriculum.listed(id))
            .collect(),
        None => curriculum.lessons().filter(|it| it.id.is_some()).collect(),
    }
}

/// The learner's progress in a lesson.
#[must_use]
pub fn state(listed: &SummaryEntry, progress: &ById<Progress>) -> ProgressState {
    let id = listed.id.as_deref().unwrap_or_default();
    progress.get(id).copied().unwrap_or_default().state()
}

/// Where to continue on a route: the first unfinished lesson from the last one on, or else from the start. `None` if all are done.
#[must_use]
pub fn resume<'a>(
    route: &[&'a SummaryEntry],
    progress: &ById<Progress>,
    last: Option<&str>,
) -> Option<&'a SummaryEntry> {
    let at = route.iter().position(|it| it.id.as_deref() == last);
    let (before, from) = route.split_at(at.unwrap_or(0));
    let mut lessons = from.iter().chain(before).copied();
    lessons.find(|listed| state(listed, progress) != ProgressState::Done)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn you_continue_from_the_last_lesson_and_return_to_those_you_skipped() {
        let list = "## A / 甲\n\n- [1 / 一](a/en.md)\n- 2 / 二\n- [3 / 三](c/en.md)\n- [4 / 四](d/en.md)\n";
        let curriculum = Summary::parse(list, "SUMMARY.md").unwrap();
        let track = Track {
            lessons: vec!["d".into(), "c".into()],
            ..Track::default()
        };
        let next = |track, done: &str, last| {
            let finished = Progress {
                done: true,
                steps_done: 1,
                steps: 1,
            };
            let progress = done.chars().map(|id| (id.to_string(), finished)).collect();
            resume(&route(&curriculum, track), &progress, last)?
                .id
                .as_deref()
        };
        assert_eq!(next(None, "", None), Some("a"));
        assert_eq!(next(None, "", Some("c")), Some("c"));
        assert_eq!(next(None, "c", Some("c")), Some("d"));
        assert_eq!(next(None, "cd", Some("d")), Some("a"));
        assert_eq!(next(Some(&track), "", Some("a")), Some("d"));
        assert_eq!(next(Some(&track), "d", Some("d")), Some("c"));
        assert_eq!(next(Some(&track), "cd", Some("c")), None);
    }
}
