//! Whose work a file is, and from which course.

use lesson::{SavedWork, Sentence};

use super::AllWork;
use crate::storage;

/// The most characters of a name in a file name, and of a course's id in a message.
const NAME_MAX: usize = 40;

/// The exported file's name. Only the letters and digits of the learner's name go into it, so any file system accepts it.
pub(super) fn file_name(name: &str) -> String {
    let name: String = name.chars().take(NAME_MAX).collect();
    let words = name.split(|c: char| !c.is_alphanumeric());
    let words = words.filter(|word| !word.is_empty());
    let suffix: String = words.flat_map(|word| ["-", word]).collect();
    format!("lockstep-work{suffix}.json")
}

/// Why an export of either kind is not opened here, if it names another course.
pub(crate) fn other_course(text: &str) -> Option<Sentence> {
    let course = match AllWork::parse(text) {
        Ok(whole) => whole.course,
        Err(_) => SavedWork::course_of(text),
    };
    mismatch(course.as_deref())
}

/// Why a file from this course is not opened here. A file that names no course opens anywhere.
pub(super) fn mismatch(course: Option<&str>) -> Option<Sentence> {
    refusal(course?, &storage::course_id().unwrap_or_default())
}

fn refusal(course: &str, here: &str) -> Option<Sentence> {
    let id: String = course.chars().take(NAME_MAX).collect();
    let (en, zh) = match course {
        _ if course == here => return None,
        "" => (
            "Lockstep’s own site".to_owned(),
            " Lockstep 主站".to_owned(),
        ),
        _ => (
            format!("another course, “{id}”"),
            format!("另一门课程“{id}”"),
        ),
    };
    Some(Sentence::new(
        format!(
            "Nothing was opened: this file comes from {en}. Open it there. To open it here anyway, delete the “course” line near the top of the file."
        ),
        format!(
            "没有打开：这个文件来自{zh}，请到那里打开。如果一定要在这里打开，请删掉文件开头的“course”一行。"
        ),
    ))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_becomes_a_file_name_that_any_system_accepts() {
        assert_eq!(file_name(" ../"), "lockstep-work.json");
        assert_eq!(file_name("Zoë O'Neil"), "lockstep-work-Zoë-O-Neil.json");
        assert_eq!(file_name("张三/2024:01"), "lockstep-work-张三-2024-01.json");
    }

    #[test]
    fn only_a_file_of_the_same_course_opens() {
        assert_eq!([refusal("", ""), refusal("a", "a")], [None, None]);
        let message = |course, here| refusal(course, here).unwrap().to_string();
        assert!(message("caching", "").contains("another course, “caching”"));
        assert!(message("", "caching").contains("Lockstep’s own site"));
    }
}
