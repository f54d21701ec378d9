//! The subcommands that need no assets, as a user runs them. tests/package has the others.

mod clients;
mod compat;
mod exercise;
mod experiment;
mod hints;
mod notebooks;
mod raft;
mod shuffle;

use serde_json::json;
use std::fs;
use std::process::{Command, Stdio};
use tempfile::TempDir;

const MANUAL: &str = include_str!(concat!(env!("LOCKSTEP_ROOT"), "/docs/courses.md"));
const LESSON: &str = "course/lessons/first/en.md";

/// A temporary working directory.
struct Shell(TempDir);

impl Shell {
    /// With a new course in `course/`.
    fn new() -> Shell {
        let shell = Shell(TempDir::new().unwrap());
        shell.expect(0, "new course");
        shell
    }

    fn command(&self, folder: &str, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
        command.current_dir(self.0.path().join(folder));
        command.args(line.split_whitespace());
        command
    }

    /// Runs a command, checks its exit code, and returns all that it printed.
    #[track_caller]
    fn expect_in(&self, folder: &str, code: i32, line: &str) -> String {
        let output = self.command(folder, line).output().unwrap();
        let text = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
        assert_eq!(output.status.code(), Some(code), "lockstep {line}: {text}");
        assert!(!text.contains("panicked"), "lockstep {line}: {text}");
        text.replace('\\', "/")
    }

    #[track_caller]
    fn expect(&self, code: i32, line: &str) -> String {
        self.expect_in(".", code, line)
    }

    fn read(&self, path: &str) -> String {
        fs::read_to_string(self.0.path().join(path)).unwrap()
    }

    fn write(&self, path: &str, text: &str) {
        let file = self.0.path().join(path);
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file, text).unwrap();
    }
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "no `{part}` in:\n{text}");
}

#[test]
fn a_new_course_passes_the_check_in_every_language() {
    let shell = Shell::new();
    // The title needs escaping, but Windows allows no double quote in a file's name.
    let quote = if cfg!(windows) { "a'b" } else { "a\"b" };
    for (name, lang) in [(quote, "en"), ("课程", "zh"), ("nested/both", "zh,en")] {
        shell.expect(0, &format!("new {name} --lang {lang}"));
        assert_eq!(
            shell.expect(0, &format!("check {name}")),
            "Checked 1 lesson: no errors\n"
        );
        assert_has(
            &shell.expect(0, &format!("record {name}")),
            "nothing changed",
        );
    }
}

#[test]
fn new_refuses_a_folder_with_files_and_gives_each_course_its_own_id() {
    let shell = Shell::new();
    shell.write(LESSON, "mine");
    assert_has(
        &shell.expect(101, "new course"),
        "error: `course` already exists",
    );
    assert_has(
        &shell.expect(101, &format!("new {LESSON}")),
        "not an empty folder",
    );
    assert_eq!(shell.read(LESSON), "mine");

    shell.write("other/course/.git/HEAD", "");
    shell.expect_in("other/course", 0, "new");
    assert_ne!(
        shell.read("course/lockstep.toml"),
        shell.read("other/course/lockstep.toml")
    );
}

#[test]
fn the_examples_in_the_manual_make_a_course() {
    let example = |opening: &str, closing: &str| {
        let (_, rest) = MANUAL.split_once(opening).unwrap();
        format!("{}\n", rest.split_once(closing).unwrap().0)
    };
    let shell = Shell::new();
    shell.write(
        "course/lessons/failover/en.md",
        &example("\n````md\n", "\n````\n"),
    );
    shell.write("course/lockstep.toml", &example("\n```toml\n", "\n```\n"));
    shell.write(
        "course/lessons/SUMMARY.md",
        &example("\n```md\n", "\n```\n"),
    );
    shell.write(
        "course/logo.svg",
        "<svg xmlns=\"http://www.w3.org/2000/svg\"/>",
    );
    assert_has(
        &shell.expect(101, "check course"),
        "help: run `lockstep record course`",
    );
    shell.expect(0, "check course --lesson first");
    shell.expect(0, "record course");
    assert_eq!(
        shell.expect(0, "check course"),
        "Checked 2 lessons: no errors\n"
    );
}

#[test]
fn an_error_names_its_line_and_a_path_that_works_from_the_working_directory() {
    let shell = Shell::new();
    let lesson = shell.read(LESSON);
    let line = 1 + lesson
        .lines()
        .position(|it| it == "limit: 2 commands")
        .unwrap();
    shell.write(LESSON, &lesson.replace("limit: 2 commands", "limit: many"));
    for (folder, command, path) in [
        (".", "check course", LESSON),
        ("course", "record", "lessons/first/en.md"),
        ("course/lessons", "build", "../lessons/first/en.md"),
    ] {
        assert_has(
            &shell.expect_in(folder, 101, command),
            &format!("error: {path}:{line}: "),
        );
    }
    assert!(!shell.0.path().join("course/dist").exists());
}

#[test]
fn record_restores_the_output_and_keeps_line_endings_and_the_byte_order_mark() {
    let shell = Shell::new();
    let lesson = format!("\u{feff}{}", shell.read(LESSON).replace('\n', "\r\n"));
    shell.write(LESSON, &lesson.replace("color\r\nblue", "color\r\ngreen"));
    assert_has(&shell.expect(101, "check course"), "lockstep record");
    assert_has(&shell.expect(0, "record course"), "en.md: recorded");
    assert_eq!(shell.read(LESSON), lesson);
}

#[test]
fn wrong_arguments_exit_with_2_and_failures_with_101() {
    let shell = Shell::new();
    assert_has(&shell.expect(0, "--version"), env!("CARGO_PKG_VERSION"));
    assert_has(&shell.expect(2, "biuld"), "'build'");
    for line in [
        "--port 65536",
        "new x --lang fr",
        "metrics nosuch",
        "--port 1 check",
    ] {
        assert_has(&shell.expect(2, line), "error: ");
    }
    for line in ["check", "serve nosuch", "build ."] {
        assert_has(&shell.expect(101, line), "lockstep new");
    }
    assert_has(
        &shell.expect(101, "check course -l nosuch"),
        "no lesson `nosuch`",
    );
}

#[test]
fn every_world_lists_its_metrics() {
    let shell = Shell::new();
    assert_has(&shell.expect(0, "metrics"), "```etcdctl");
    for world in labs::worlds::NAMES {
        let printed = shell.expect(0, &format!("metrics {world}"));
        for metric in labs::worlds::metrics(world).unwrap() {
            assert_has(&printed, &format!("\n{}", metric.id));
            assert_has(&printed, &format!("  {}\n", metric.name.en()));
        }
    }
}

#[test]
fn a_closed_pipe_is_not_an_error() {
    let shell = Shell::new();
    for line in ["--help", "metrics raft", "check course"] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let mut command = shell.command(".", line);
        let output = command
            .stdout(writer)
            .stderr(Stdio::piped())
            .output()
            .unwrap();
        assert!(
            output.status.success() && output.stderr.is_empty(),
            "{line}: {output:?}"
        );
    }
}

/// The answer to the challenge of a new course.
const RIGHT: &str = "put color red";

fn saved_work(answer: &str) -> lesson::SavedWork {
    let attempt = lesson::SavedAttempt {
        id: "restore".to_owned(),
        accepted: answer.to_owned(),
        ..Default::default()
    };
    lesson::SavedWork {
        lesson: "first".to_owned(),
        version: "1".to_owned(),
        attempts: vec![attempt],
        ..Default::default()
    }
}

/// An export of the home page, with these further keys.
fn export(answer: &str, mut keys: serde_json::Value) -> String {
    keys["lockstep"] = 1.into();
    keys["lessons"] = json!({ "first": { "work": saved_work(answer) } });
    keys.to_string()
}

#[test]
fn grade_counts_each_students_first_answer_to_a_question() {
    let shell = Shell::new();
    let log = |lines: &[&str]| json!({ "journals": { "first": { "answers": lines } } });
    for (file, keys) in [
        (
            "a",
            log(&["1 first-wrong old blue", "2 review-right old red"]),
        ),
        ("b", log(&["1 first-right old red"])),
        ("forged", log(&["1 first-right old error"])),
        ("silent", json!({})),
    ] {
        shell.write(&format!("class/{file}.json"), &export(RIGHT, keys));
    }
    let output = shell.expect(0, "grade class course --questions");
    let row = output.lines().find(|line| line.starts_with("first/old"));
    let row: Vec<&str> = row.expect(&output).split_whitespace().collect();
    assert_eq!(row, ["first/old", "2", "3"]);
}

#[test]
fn grade_names_students_and_gives_no_mark_to_another_courses_file() {
    let shell = Shell::new();
    shell.write("course/lockstep.toml", "id = 'mine'");
    for (file, keys) in [
        ("a", json!({ "course": "mine", "name": "=李雷, Jr.\u{1b}" })),
        ("b", json!({ "course": "other", "name": "Bob" })),
        ("c", json!({ "course": "" })),
        ("d", json!({})),
    ] {
        shell.write(&format!("class/{file}.json"), &export(RIGHT, keys));
    }
    assert_has(&shell.expect(0, "grade class course"), "Graded 2 of 4");
    let expected = [
        "\u{feff}file,name,first/restore,total,note",
        r#"a.json,"'=李雷, Jr.\u{1b}",1,1,"#,
        r#"b.json,Bob,,,"from another course: exported from the course `other`, not from the course `mine`""#,
        r#"c.json,,,,"from another course: exported from Lockstep's own site, not from the course `mine`""#,
        "d.json,,1,1,",
    ];
    assert_eq!(Vec::from_iter(shell.read("grades.csv").lines()), expected);
    // The table with names is still recognised as one that may be replaced.
    shell.expect(0, "grade class course");
}

#[test]
fn an_answer_that_exhausts_memory_costs_only_its_own_mark() {
    let shell = Shell::new();
    let huge = format!("put color {}", "x".repeat(3_000_000));
    for (file, answer) in [("a", &*huge), ("b", RIGHT), ("c", &huge), ("d", RIGHT)] {
        shell.write(&format!("class/{file}.json"), &export(answer, json!({})));
    }
    shell.expect(0, "grade class course --memory-limit 5");
    let died = "0,0,\"first/restore: marked as solved in another version of the lesson: the page had accepted it, \
        but it does not pass now: the judge ran out of memory or stack space on this answer\"";
    assert_has(
        &shell.read("grades.csv"),
        &format!("a.json,{died}\r\nb.json,1,1,\r\nc.json,{died}\r\nd.json,1,1,\r\n"),
    );
}

#[test]
fn a_command_that_fails_gets_a_warning_unless_its_cell_expects_an_error() {
    let shell = Shell::new();
    for (world, language, right, wrong, error) in [
        (
            "redis",
            "redis",
            "SET k \"(error) x\"\nGET k",
            "GTE user:1",
            "(error) ERR unknown command",
        ),
        (
            "redis",
            "redis",
            "SET k v\nMULTI\nINCR k",
            "EXEC",
            "1) (error) ERR value is not an integer",
        ),
        (
            "zookeeper",
            "zookeeper",
            "create /a 1\nget /a",
            "get /b",
            "Node does not exist: /b",
        ),
        (
            "zookeeper",
            "zookeeper",
            "create /a 1",
            "gte /a",
            "Command not found",
        ),
        (
            "etcd",
            "etcdctl",
            "put k v",
            "get k --rev=99",
            "future revision",
        ),
        (
            "cluster",
            "cluster",
            "put k v",
            "get k --rev=99",
            "future revision",
        ),
        ("raft", "raft", "start 3", "crash 9", "9"),
        ("sql", "sql", "SELECT 1;", "SELECT * FROM nosuch;", "1146"),
    ] {
        assert_eq!(labs::worlds::language(world), Some(language));
        let write = |attribute: &str, last: &str| {
            let cells = format!(
                "```{language} #a\n{right}\n```\n\n```{language} #b{attribute}\n# A comment.\n{last}\n```\n"
            );
            shell.write(
                LESSON,
                &format!("---\nworld: {world}\n---\n# Title\n\n{cells}"),
            );
        };
        write("", wrong);
        for command in ["record course", "check course"] {
            let printed = shell.expect(0, command);
            let line = 1 + shell
                .read(LESSON)
                .lines()
                .position(|it| it == wrong)
                .unwrap();
            assert_has(
                &printed,
                &format!("warning: {LESSON}:{line}: `{wrong}` fails: "),
            );
            assert_has(&printed, error);
            assert_eq!(printed.matches("warning").count(), 1, "{printed}");
        }
        write(" expect-error whole", wrong);
        assert_eq!(
            shell.expect(0, "record course"),
            format!("{LESSON}: recorded\n")
        );
    }
    shell.write(
        LESSON,
        "---\nworld: redis\n---\n# Title\n\n```redis #a expect-error\nPING\n```\n",
    );
    assert_has(
        &shell.expect(0, "record course"),
        "none of its commands fails",
    );
}

#[test]
fn an_unknown_metric_gets_the_nearest_ones() {
    let shell = Shell::new();
    shell.write(
        LESSON,
        &shell.read(LESSON).replace("expect: value", "expect: valeu"),
    );
    assert_has(
        &shell.expect(101, "check course"),
        "no metric `valeu color`\n  The nearest are `value color`, ",
    );
}

#[test]
fn a_title_in_the_front_matter_is_one_error() {
    let shell = Shell::new();
    for (body, advice) in [("", "as `# Caching`"), ("# Caching\n", "remove this line")] {
        shell.write(
            LESSON,
            &format!("---\nworld: redis\ntitle: Caching\n---\n{body}"),
        );
        let printed = shell.expect(101, "check course");
        assert_has(&printed, ":3: a lesson's title is its first heading");
        assert_has(&printed, advice);
        assert_has(&printed, "due to 1 previous error");
    }
}

#[test]
fn grade_uses_the_course_it_is_given_and_never_writes_over_a_students_file() {
    let shell = Shell::new();
    let lesson = shell.read(LESSON);
    let parsed = lesson::Lesson::parse_in_course(&lesson, "lessons/first/en.md").unwrap();
    let handed_in = saved_work(RIGHT).to_markdown(&parsed);
    shell.write("class/ann.md", &handed_in);
    shell.write("class/bob.md", "");

    assert_has(
        &shell.expect(0, "grade class course"),
        "Graded 1 of 2 files",
    );
    let csv = shell.read("grades.csv");
    assert_has(&csv, "\r\nann.md,1,1,\r\nbob.md,,,the file is empty\r\n");
    for _ in 0..2 {
        shell.expect_in("class", 0, "grade . --course ../course");
        assert_eq!(shell.read("class/grades.csv"), csv);
    }
    assert_has(&shell.expect_in("course", 0, "grade ../class"), "1/1");
    assert_has(&shell.expect(0, "grade class"), "from another course");

    for file in ["class/ann.md", "class/bob.md"] {
        assert_has(
            &shell.expect(101, &format!("grade class course --csv {file}")),
            "exists",
        );
    }
    assert_eq!(shell.read("class/ann.md"), handed_in);
    assert_has(
        &shell.expect(101, "grade nowhere course"),
        "could not read `nowhere`",
    );
}

#[test]
fn play_runs_a_file_to_its_end_and_says_by_its_exit_code_how_it_went() {
    let shell = Shell::new();
    shell.write("good.txt", "\u{feff}put k v\r\nget k\r\n");
    assert_eq!(
        shell.expect(0, "play etcd good.txt"),
        "> put k v\nOK\n> get k\nk\nv\n"
    );
    shell.write("refused.txt", "get k --rev=9\n");
    assert_has(
        &shell.expect(1, "play etcd refused.txt --lang zh"),
        "原因：",
    );
    shell.write("typo.txt", "strat 3\nstart 3\n");
    assert_has(
        &shell.expect(1, "play raft typo.txt --seed 7"),
        "cluster of 3",
    );
    assert_has(&shell.expect(101, "play etcd missing.txt"), "missing.txt");
    for line in ["play", "play kafka"] {
        assert_has(&shell.expect(2, line), "raft");
    }
}

#[test]
fn play_explains_a_report_without_printing_it_again() {
    let shell = Shell(TempDir::new().unwrap());
    let report = include_str!(concat!(
        env!("LOCKSTEP_ROOT"),
        "/crates/systems/transactions/deadlock-report/src/example.txt"
    ));
    let (start, end) = report.split_once("VALUES").unwrap();
    let log = "LOG:  checkpoint complete\n".repeat(40_000);
    let play = |code, parts: &[&[u8]]| {
        fs::write(shell.0.path().join("report.txt"), parts.concat()).unwrap();
        shell.expect(code, "play transactions report.txt")
    };
    let [start, end, report, log] = [start, end, report, &log].map(str::as_bytes);
    for parts in [&[report][..], &[start, b"\xe7\xbb", end], &[log, report]] {
        let text = play(0, parts);
        assert_has(&text, "Gap locks, then inserts");
        assert!(
            !text.contains("RECORD LOCKS") && !text.contains("error:"),
            "{text}"
        );
    }
    assert_has(&play(1, &[start]), "Paste it whole");
    assert_has(
        &play(101, &[b"SELECT '\xe9';\n", report]),
        "line 1 is not in UTF-8",
    );
    let large = fs::File::create(shell.0.path().join("large.log")).unwrap();
    large.set_len(1 << 32).unwrap();
    assert_has(
        &shell.expect(101, "play transactions large.log"),
        "larger than 100 MB",
    );
}

#[test]
fn a_misnamed_lesson_and_one_without_cells_get_warnings() {
    let shell = Shell::new();
    shell.write("course/lessons/book/index.md", &shell.read(LESSON));
    let idle = "---\nworld: etcd\n---\n# Idle\n\nText.\n\n```etcdctl\nput a 1\n```\n";
    shell.write("course/lessons/idle/en.md", idle);
    let text = shell.expect(0, "check course");
    assert_has(&text, "book/index.md:1: this file is ignored");
    assert_has(&text, "idle/en.md:1: this lesson has no cell");
}

#[test]
fn a_question_that_the_opening_figure_answers_gets_a_warning() {
    let shell = Shell::new();
    let question = "```predict #p number\nHow many?\nanswer: 0\nprobe: del a\nwhy: None.\n```";
    let cell = "```etcdctl #c\ndel a\n---\n0\n```";
    let lesson = format!("---\nworld: etcd\n---\n# Early\n\nText.\n\n{question}\n\n{cell}\n");
    shell.write("course/lessons/early/en.md", &lesson);
    let text = shell.expect(0, "check course");
    assert_has(&text, "early/en.md:8: the page opens on the cell below");
}

#[test]
fn history_exits_with_its_verdict() {
    let shell = Shell(TempDir::new().unwrap());
    let manual = include_str!(concat!(env!("LOCKSTEP_ROOT"), "/docs/histories.md"));
    let [history, output] = [0, 1].map(|at| {
        manual
            .split("```text\n")
            .nth(at + 1)
            .unwrap()
            .split("```")
            .next()
            .unwrap()
    });
    shell.write("history.txt", history);
    assert_eq!(shell.expect(1, "history history.txt"), output);
    assert!(
        shell
            .expect(3, "history history.txt --budget 1")
            .starts_with("Unknown")
    );

    shell.write("valid.txt", "0 :invoke :read nil\n0 :ok :read -7");
    assert!(
        shell
            .expect(0, "history valid.txt --initial -7 --order")
            .ends_with("1. process 0, read → -7 (lines 1 and 2)\n")
    );

    shell.write(
        "lost.txt",
        "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read nil",
    );
    let open = manual
        .split("```text\n")
        .nth(3)
        .unwrap()
        .split("```")
        .next()
        .unwrap();
    assert!(shell.expect(3, "history lost.txt").starts_with(open));
    shell.expect(1, "history lost.txt --nil absent");
    shell.expect(0, "history lost.txt --nil unknown");

    shell.write("damaged.txt", &format!("{history}~~~"));
    assert_has(&shell.expect(2, "history damaged.txt"), "Line 7: ");
    shell.expect(1, "history damaged.txt --skip-damaged");

    shell.write(
        "elle.edn",
        "{:process 0, :type :invoke, :f :txn, :value [[:append 1 2]]}",
    );
    assert!(
        shell
            .expect(2, "history elle.edn")
            .contains("Line 1: Transactional histories")
    );
    shell.expect(2, "history missing.edn");
    shell.write("store/run/history.edn", history);
    assert_has(
        &shell.expect(1, "history store/run"),
        "File: store/run/history.edn",
    );
    assert_has(
        &shell.expect(2, "history store"),
        "This folder has no history.edn",
    );
    fs::File::create(shell.0.path().join("large.edn"))
        .unwrap()
        .set_len(1 << 32)
        .unwrap();
    assert!(
        shell
            .expect(2, "history large.edn")
            .contains("larger than 50 MB")
    );
}
