//! Reading statements from pasted transcripts and scripts.

use std::ops::Range;

use transactions::script::{Item, Malformed, SESSIONS, commands, is_unfinished, read};

fn lines(text: &str) -> Vec<String> {
    let line = |range: Range<usize>| match read(&text[range.clone()]).unwrap() {
        Item::Sql(session, all) => format!(
            "{}:{}",
            session.map_or("", |it| SESSIONS[it]),
            all.join(";")
        ),
        Item::Program(_, _, all) => format!("{{{}}}", all.join(";")),
        _ => text[range].to_owned(),
    };
    commands(text).into_iter().map(line).collect()
}

#[test]
fn a_mysql_transcript_loses_its_prompts_and_output() {
    let text = "# Session 2:\n\nmysql> START TRANSACTION;\nQuery OK, 0 rows affected (0.00 sec)\n\nmysql> SELECT *\n    -> FROM t FOR UPDATE;\n+---+\n| i |\n+---+\n1 row in set\nERROR 1213 (40001): Deadlock found;\ntry restarting transaction";
    assert_eq!(
        lines(text),
        ["B:", ":START TRANSACTION", ":SELECT * FROM t FOR UPDATE"]
    );
}

#[test]
fn a_psql_transcript_loses_its_tags_and_tables() {
    let text =
        "postgres=# BEGIN;\nBEGIN\npostgres=*# UPDATE t\npostgres-*# SET v = ';';\nUPDATE 1\n";
    assert_eq!(lines(text), [":BEGIN", ":UPDATE t SET v = ';'"]);
    assert_eq!(
        lines("SELECT 1;\n class | value\n-------+---\n 1 | 10\n\nCOMMIT;"),
        [":SELECT 1", ":COMMIT"]
    );
}

#[test]
fn a_missing_semicolon_is_forgiven() {
    let text = "a: BEGIN\nUPDATE t\nSET v = 1 -- why\nB: SELECT v\nFROM t FOR\nUPDATE\nlocks\nprogram A {\n SELECT v FROM t \\gset\n ASSERT :v > 0\n COMMIT\n}\nexplore";
    let program = "{SELECT v FROM t \\gset;ASSERT :v > 0;COMMIT}";
    assert_eq!(
        lines(text),
        [
            "A:BEGIN",
            ":UPDATE t SET v = 1",
            "B:SELECT v FROM t FOR UPDATE",
            "locks",
            program,
            "explore"
        ]
    );
}

#[test]
fn a_comment_can_name_the_session() {
    assert_eq!(
        lines("begin; select 1; -- T2. Shows 1\nbegin; commit; -- a note"),
        ["B:begin;select 1", ":begin", ":commit"]
    );
}

#[test]
fn the_terminal_waits_for_a_terminator() {
    for text in ["SELECT 1\n", "SELECT ';\n", "program A {\nSELECT 1;\n"] {
        assert!(is_unfinished(text), "{text}");
    }
    for text in [
        "SELECT 1\n\n",
        "A: SELECT 1; -- one\n",
        "program A { SELECT 1 }\n",
        "locks\n",
        "B:\n",
    ] {
        assert!(!is_unfinished(text), "{text}");
    }
}

#[test]
fn vertical_output_does_not_name_a_session() {
    assert_eq!(
        lines("mysql> SELECT * FROM t\\G\n*** 1. row ***\na: 10\n1 row in set\nmysql> COMMIT;"),
        [":SELECT * FROM t", ":COMMIT"]
    );
}

#[test]
fn a_prompt_can_follow_a_prefix() {
    assert_eq!(
        lines("B: shop=# BEGIN;\nBEGIN\nA: mysql> COMMIT;"),
        ["B:BEGIN", "A:COMMIT"]
    );
}

#[test]
fn a_heading_can_name_the_session() {
    assert_eq!(
        lines("$> mysql test\nSession 1:\n\nmysql> BEGIN;\nSession 2:\nBEGIN;"),
        ["A:", ":BEGIN", "B:", ":BEGIN"]
    );
}

#[test]
fn no_part_of_a_transcript_in_columns_runs() {
    let text = "Session A     Session B\n\nBEGIN;        BEGIN;\n              COMMIT;";
    assert_eq!(commands(text).pop(), Some(0..text.len()));
    assert_eq!(read(text), Err(Malformed::Columns));
}
