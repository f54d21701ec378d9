//! Whether a lesson's accepted answers still pass, so that each is judged once per update, and so
//! that home, which has no judge, can warn before an export.
//!
//! `rechecked.<lesson>` is one string: the site's version, the lesson's, and the hash of each
//! answer after `+` or `-`. It is a cache, and no part of the work.

use lesson::SavedWork;
pub(crate) use page_model::Recheck;

use super::slot_key;
use crate::storage;
use crate::strings::digest;

/// Identifies the accepted answer of a challenge.
pub(crate) fn answer_hash(id: &str, accepted: &str) -> u64 {
    digest(&[id, "\n", accepted.trim_end()].concat())
}

/// The record of one lesson.
pub(crate) struct Rechecked(String);

impl Rechecked {
    /// What is stored for this version of the site and of the lesson.
    pub(crate) fn read(lesson: &str, version: &str) -> Rechecked {
        let stored = storage::string(&slot_key("rechecked", lesson));
        let current = stored.filter(|text| text.starts_with(&heading(version)));
        Rechecked(current.unwrap_or_default())
    }

    /// Replaces the record. If that fails, the next visit judges the answers again.
    pub(crate) fn write(lesson: &str, version: &str, answers: &[(u64, Option<Recheck>)]) {
        let mut text = heading(version);
        for (hash, recheck) in answers {
            match recheck {
                Some(Recheck::Passes) => text += &format!("+{hash} "),
                Some(Recheck::Fails) => text += &format!("-{hash} "),
                Some(Recheck::NotJudged) | None => {}
            }
        }
        storage::set(&slot_key("rechecked", lesson), text.as_str());
    }

    pub(crate) fn of(&self, hash: u64) -> Option<Recheck> {
        let has = |sign| self.0.contains(&format!(" {sign}{hash} "));
        let passes = has('+').then_some(Recheck::Passes);
        passes.or(has('-').then_some(Recheck::Fails))
    }

    /// The worst that is known about the accepted answers of stored work.
    pub(crate) fn of_work(work: &SavedWork) -> Recheck {
        let record = Rechecked::read(&work.lesson, &work.version);
        let mut worst = Recheck::Passes;
        for attempt in &work.attempts {
            match record.of(answer_hash(&attempt.id, &attempt.accepted)) {
                Some(Recheck::Fails) => return Recheck::Fails,
                None if attempt.solved || !attempt.accepted.is_empty() => {
                    worst = Recheck::NotJudged;
                }
                _ => {}
            }
        }
        worst
    }
}

fn heading(lesson_version: &str) -> String {
    let site = gloo::utils::document_element().get_attribute("data-version");
    format!("{} {lesson_version} ", site.unwrap_or_default())
}
