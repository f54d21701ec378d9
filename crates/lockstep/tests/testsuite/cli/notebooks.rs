//! `new --from`, and grading the answers to one notebook.

use std::fs;

use lesson::{Lesson, SavedAttempt, SavedWork};

use super::Shell;

const TALK: &str = include_str!(concat!(
    env!("LOCKSTEP_ROOT"),
    "/crates/site/notebook/tests/format-1/talk.md"
));

#[test]
fn a_new_course_from_one_of_our_lessons_passes_the_check_in_any_language() {
    let shell = Shell::new();
    for (folder, lang) in [("a", "en"), ("b", "zh"), ("c", "en,zh")] {
        let created = shell.expect(
            0,
            &format!(
                "new {folder} --lang {lang} --from https://example.org/lessons/revisions/#top"
            ),
        );
        assert!(created.contains("lessons/revisions/"), "{created}");
        shell.expect(0, &format!("check {folder}"));
    }
    assert!(
        shell
            .expect(101, "new d --from revision")
            .contains("Lockstep has no lesson `revision`")
    );
    assert!(!shell.0.path().join("d").exists());
}

#[test]
fn a_class_is_graded_from_the_file_of_a_notebook() {
    let shell = Shell::new();
    let write = |path: &str, text: &str| fs::write(shell.0.path().join(path), text).unwrap();
    fs::create_dir(shell.0.path().join("answers")).unwrap();
    let lesson = Lesson::parse_in_course(TALK, "talk/en.md").unwrap();
    for (name, notebook, answer) in [
        ("ada", "3f9a0c71be", "INCRBY visits 4"),
        ("bob", "3f9a0c71be", "SET visits 10"),
        ("eve", "other", "INCRBY visits 4"),
    ] {
        let work = SavedWork {
            lesson: format!("notebook_{notebook}"),
            version: lesson.version.clone(),
            attempts: vec![SavedAttempt {
                id: "ten".to_owned(),
                text: answer.to_owned(),
                tries: 1,
                ..SavedAttempt::default()
            }],
            ..SavedWork::default()
        };
        write(&format!("answers/{name}.md"), &work.to_markdown(&lesson));
    }
    write("talk.md", &TALK.replace('\n', "\r\n"));
    assert!(
        shell
            .expect(0, "grade answers --course talk.md")
            .contains("Graded 2 of 3 files against the notebook `talk.md`")
    );
    let csv = fs::read_to_string(shell.0.path().join("grades.csv")).unwrap();
    for row in ["file,ten,total", "ada.md,1,1", "bob.md,0,0", "eve.md,,"] {
        assert!(csv.contains(row), "{csv}");
    }
    let missing = shell.expect(101, "grade answers --course tlak.md");
    assert!(missing.contains("could not read `tlak.md`"), "{missing}");
    write("talk.md", &TALK.replace("given:", "gift:"));
    assert!(
        shell
            .expect(101, "grade answers --course talk.md")
            .contains("talk.md:42: unknown key `gift`")
    );
}
