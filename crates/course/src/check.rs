//! Checks lessons against their worlds: every cell's output, every prediction's answer and every challenge.

use lesson::{CheckReport, Diagnostic, Lesson};

use crate::parallel;

/// Plays the lessons, and returns every check that fails.
pub fn check<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> Vec<Diagnostic> {
    report(lessons).errors
}

/// Like [`check`], and also tells whether [`record`](crate::record::record) would fix an error.
pub fn report<'a>(lessons: impl IntoIterator<Item = &'a Lesson>) -> CheckReport {
    Checker::default().report(lessons)
}

/// Remembers the latest results, so that after an edit only the edited lesson is played again.
#[derive(Default)]
pub struct Checker {
    checked: Vec<(Lesson, CheckReport)>,
}

impl Checker {
    /// The same as [`check`].
    pub fn check<'a>(&mut self, lessons: impl IntoIterator<Item = &'a Lesson>) -> Vec<Diagnostic> {
        self.report(lessons).errors
    }

    /// The same as [`report`].
    pub fn report<'a>(&mut self, lessons: impl IntoIterator<Item = &'a Lesson>) -> CheckReport {
        let lessons = Vec::from_iter(lessons);
        self.checked = parallel::map(&lessons, |&lesson| {
            let report = match self.checked.iter().find(|(known, _)| known == lesson) {
                Some((_, report)) => report.clone(),
                None => labs::worlds::check_report(lesson),
            };
            (lesson.clone(), report)
        });
        self.checked.iter().map(|(_, it)| it.clone()).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_missing_or_outdated_output_needs_recording() {
        for (cell, is_fixed) in [
            ("SET k v", true),
            ("SET k v\n---\nKO", true),
            ("sleep x\n---", false),
        ] {
            let source = format!("---\nworld: redis\n---\n# Title\n\n```redis #a\n{cell}\n```\n");
            let lesson = Lesson::parse_in_course(&source, "first/en.md").unwrap();
            let found = Checker::default().report([&lesson]);
            assert!(!found.errors.is_empty(), "{cell}");
            assert_eq!(found.needs_recording, is_fixed, "{found:?}");
        }
    }
}
