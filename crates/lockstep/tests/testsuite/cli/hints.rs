//! A course passes whether its release printed a hint or not. 64cab4c printed none of those that
//! 9ec9dfd added.

use super::{Shell, assert_has};

const RACE: &str = "This run has a data race on `n`. `race` shows it.";
const PROGRAM: &str = "var n int\nfunc add() {\n\tn++\n}\ngo add()\ngo add()\n\
    time.Sleep(time.Second)\nfmt.Println(n)\n";

const DECODE: &str = "decode 1541815603606036481";
const FIELDS: &str = "timestamp 367597485448 ms = 2022-06-28T16:07:40.105Z, worker 378, sequence 1
as data centre and machine: 11, 26";
const ASSUMED: &str = "this assumes `layout 10 12` and Twitter's epoch, 2010-11-04T01:42:54.657Z
for another layout: `decode <id> as twitter|discord|instagram|mastodon|sonyflake`";

/// Checks a course of one lesson, and expects this exit code.
#[track_caller]
fn check(shell: &Shell, code: i32, world: &str, blocks: &str) -> String {
    let source = format!("---\nworld: {world}\n---\n# Title\n\nA lead.\n\n{blocks}");
    shell.write(super::LESSON, &source);
    shell.expect(code, "check course")
}

fn question(probes: &str, prints: &str) -> String {
    let prints = prints.replace('\n', "\n  ");
    format!(
        "\nSome text.\n\n```predict #p choice\nWell?\nchoice a: Yes.\nchoice b: No.\n\
         feedback b: Wrong.\nanswer: a\n{probes}\nprints: {prints}\nwhy: Because.\n```\n"
    )
}

#[test]
fn a_recorded_output_and_a_prediction_match_with_or_without_the_hint() {
    let shell = Shell::new();
    let go = |recorded: &str, prints: &str| {
        let cell =
            format!("```go #a\n{PROGRAM}run\n---\nprogram loaded (8 lines)\n{recorded}\n```\n");
        [cell, question("probe: start\nprobe: run", prints)].concat()
    };
    let hinted = format!("2\n{RACE}");
    check(&shell, 0, "go", &go("2", "2"));
    check(&shell, 0, "go", &go(&hinted, &hinted));
    assert_has(
        &check(&shell, 101, "go", &go("1", "2")),
        "its recorded output",
    );
    assert_has(
        &check(&shell, 101, "go", &go("2", RACE)),
        "prints something else",
    );

    let ids = |recorded: &str, prints: &str| {
        let cell = format!("```ids #a\n{DECODE}\n---\n{recorded}\n```\n");
        [cell, question(&format!("probe: {DECODE}"), prints)].concat()
    };
    check(&shell, 0, "ids", &ids(FIELDS, "...machine: 11, 26"));
    check(
        &shell,
        0,
        "ids",
        &ids(&format!("{FIELDS}\n{ASSUMED}"), "...Twitter's epoch..."),
    );
    check(&shell, 101, "ids", &ids(FIELDS, "...machine: 11, 27"));
}

#[test]
fn a_number_may_be_the_last_before_the_hint_and_a_refusal_may_end_in_one() {
    let shell = Shell::new();
    let cell = format!("```ids #a\n{DECODE}\n---\n{FIELDS}\n```\n");
    let number = format!(
        "\nText.\n\n```predict #p number\nWhich?\nanswer: 26\nprobe: {DECODE}\nwhy: So.\n```\n"
    );
    check(&shell, 0, "ids", &format!("{cell}{number}"));
    for prints in ["...fewer than 41 for the timestamp", "...as instagram`"] {
        let refused = question("probe: layout 13 10", prints);
        check(&shell, 0, "ids", &format!("{cell}{refused}"));
    }
}

#[test]
fn a_challenge_s_conditions_hold_with_or_without_the_hint() {
    let shell = Shell::new();
    let challenge = |conditions: &str, rejects: &str| {
        format!(
            "```ids #a\n{DECODE}\n---\n{FIELDS}\n```\n\n```challenge #c\nDecode.\ngiven: Nothing.\n\
             {conditions}\nsolution: {DECODE}\n{rejects}why: So.\n```\n"
        )
    };
    for conditions in [
        &format!("trace: ...11, 26\nprobe: {DECODE}\nprints: ...11, 26"),
        "trace: this assumes...",
        "trace: ...11, 26\nnever: ...layout...",
    ] {
        check(
            &shell,
            0,
            "ids",
            &challenge(conditions, "rejects: text 1\n"),
        );
    }
    // A course may also forbid what a hint says.
    let forbidding = challenge("trace: ...11, 26\nnever: this assumes...", "");
    assert_has(
        &check(&shell, 101, "ids", &forbidding),
        "matches `this assumes...`",
    );
}

#[test]
fn play_prints_hints_to_standard_error() {
    let shell = Shell::new();
    let records = "text mine <<EOF\n{\"a\": 1}\n{\"a\": 2}\nEOF\n";
    let map = "m := map[int]int{}\ngo func() { m[1] = 1 }()\ntime.Sleep(time.Second)\nfmt.Println(m[1])\nrun\n";
    for (world, script, end, hint) in [
        ("go", format!("{PROGRAM}run\n"), "> run\n2\n", RACE),
        ("go", map.to_owned(), "> run\n1\n", "map"),
        ("ids", DECODE.to_owned(), "machine: 11, 26\n", ASSUMED),
        ("search", records.to_owned(), "\n", "look like records"),
    ] {
        shell.write("script", &script);
        let mut play = shell.command(".", &format!("play {world} script"));
        let output = play.output().unwrap();
        let printed = String::from_utf8(output.stdout).unwrap();
        let hints = String::from_utf8(output.stderr).unwrap();
        assert_has(&hints, hint);
        assert!(
            printed.ends_with(end) && !printed.contains(hints.trim()),
            "{printed}"
        );
        assert!(output.status.success(), "{hints}");
    }
}
