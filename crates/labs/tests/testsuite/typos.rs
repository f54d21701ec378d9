//! The warnings about typos that leave a challenge valid.

use labs::redis::RedisWorld;
use labs::sql::SqlWorld;
use lesson::{Lesson, World};

/// The warnings about a challenge whose fields start at line 9, each as its line and the first line of its message.
fn warnings<W: World>(attribute: &str, fields: &str) -> Vec<(usize, String)> {
    let world = W::NAME;
    let source = format!(
        "---\nworld: {world}\n---\n# Title\n\n```challenge #c{attribute}\nDo it.\ngiven: Nothing.\n{fields}\nwhy: Because.\n```\n"
    );
    let lesson = Lesson::parse_in_course(&source, "first/en.md").unwrap();
    let first_line = |text: &str| text.lines().next().unwrap().to_owned();
    let found = lesson::warnings::<W>(&lesson, &source).into_iter();
    found
        .map(|it| (it.line, first_line(it.message.en())))
        .collect()
}

#[track_caller]
fn assert_one(found: &[(usize, String)], line: usize, part: &str) {
    assert!(
        matches!(found, [(at, text)] if *at == line && text.contains(part)),
        "{found:?}"
    );
}

const RIGHT: &str = "expect: value k = v\nsolution:\n  SET k v";

#[test]
fn a_misspelt_field_is_not_silently_read_as_prose() {
    for (typo, key) in [
        ("Forbid: set", "forbid"),
        ("EXPECT : keys = 7", "expect"),
        ("then:sleep 5", "then"),
        ("limit：3", "limit"),
    ] {
        let found = warnings::<RedisWorld>("", &format!("{typo}\n{RIGHT}"));
        assert_one(&found, 9, &format!("starts with `{key}: `"));
    }
    assert_eq!(
        warnings::<RedisWorld>("", &format!("Hint: think.\n{RIGHT}")),
        []
    );
}

#[test]
fn a_command_of_the_judge_or_of_a_sample_answer_that_fails_gets_a_warning() {
    for (fields, line, command) in [
        (format!("then: sleeep 5\n{RIGHT}"), 9, "`sleeep 5` fails"),
        (format!("{RIGHT}\n  EXPIER k 5"), 12, "`EXPIER k 5` fails"),
        (
            format!("{RIGHT}\nrejects:\n  SETT k x"),
            13,
            "`SETT k x` fails",
        ),
    ] {
        assert_one(&warnings::<RedisWorld>("", &fields), line, command);
        assert_eq!(warnings::<RedisWorld>(" expect-error", &fields), []);
    }
}

#[test]
fn a_metrics_query_that_fails_after_the_solution_gets_a_warning() {
    let fields = |column: &str| {
        format!(
            "expect: result SELECT * FROM p WHERE {column} = 3 = none\nsolution:\n  CREATE TABLE p (id INT);"
        )
    };
    assert_one(
        &warnings::<SqlWorld>("", &fields("idd")),
        9,
        "Unknown column 'idd'",
    );
    assert_eq!(warnings::<SqlWorld>("", &fields("id")), []);
}
