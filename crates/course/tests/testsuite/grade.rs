//! Grading, on files that the lesson page's own model exports.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::rc::Rc;
use std::sync::LazyLock;

use course::grade::{MAX_FILE_BYTES, Mark, Report, Row, TIME_LIMIT, grade, is_report};
use labs::worlds;
use lesson::{
    Block, Book, Challenge, ChallengeKind, Lesson, SavedAttempt, SavedWork, Sentence, Staging,
};
use page_model::{
    CellEvent, ChallengeEvent, ClockEvent, GuideMessage, Input, OpenEvent, PlaygroundEvent,
};
use shell::HeadlessPage;

fn root() -> &'static Path {
    Path::new(env!("LOCKSTEP_ROOT"))
}

static FILES: LazyLock<BTreeMap<String, String>> = LazyLock::new(|| {
    let folder = root().join("lessons");
    let mut files = BTreeMap::new();
    for file in folders::files(&folder).unwrap() {
        if let Ok(text) = fs::read_to_string(&file) {
            files.insert(folders::relative(&folder, &file), text);
        }
    }
    files
});

static BOOK: LazyLock<Book> = LazyLock::new(|| Book::read(&FILES).expect("our lessons parse"));

fn lesson(id: &str) -> &'static Lesson {
    let mut all = BOOK.lessons.iter().chain(&BOOK.retired).map(|[it, _]| it);
    all.find(|it| it.id == id).expect(id)
}

fn challenges(lesson: &Lesson) -> impl Iterator<Item = &Challenge> {
    lesson.blocks.iter().filter_map(|block| match block {
        Block::Challenge(challenge) => Some(challenge),
        _ => None,
    })
}

fn solution(challenge: &Challenge) -> &str {
    let (ChallengeKind::Commands { solution, .. } | ChallengeKind::Program { solution, .. }) =
        &challenge.work;
    solution
}

fn open(lesson: &Lesson) -> HeadlessPage {
    let renderer = web::prerender::renderer(&lesson.world).expect("the world has a stage");
    renderer.open(
        &Rc::new(lesson.clone()),
        &Staging::parse(&FILES[&lesson.file]),
    )
}

fn work(page: &HeadlessPage) -> SavedWork {
    page.model().own().saved_work()
}

fn markdown(page: &HeadlessPage) -> String {
    work(page).to_markdown(&page.model().own().page_state.lesson)
}

/// Answers a challenge as a student does, and returns whether the page shows it as solved.
fn submit(page: &HeadlessPage, challenge: &Challenge, answer: &str) -> bool {
    let id = &challenge.id;
    let attempt = || page.model().own().page_state.work.attempts[id].clone();
    if page.model().own().page_state.lesson.laboratory {
        page.send(PlaygroundEvent::Guide(GuideMessage::Start(id.clone())));
        let commands = page.model().own().world_type().commands(answer);
        for at in commands {
            let text = format!("{}\n", &answer[at]);
            page.send(PlaygroundEvent::Enter(Rc::new(Input {
                text,
                client: None,
            })));
            page.send(ClockEvent::Pass(1.0));
        }
        page.send(PlaygroundEvent::Guide(GuideMessage::Judge));
    } else {
        page.send(ChallengeEvent::EditAttempt(id.clone(), answer.to_owned()));
        page.send(ChallengeEvent::Try(id.clone()));
    }
    if attempt().judging.is_some()
        && let Ok(lines) = worlds::judge(&lesson::exercise::submission(challenge, answer))
    {
        // The worker takes its time, and the student types on.
        page.send(ChallengeEvent::EditAttempt(
            id.clone(),
            "let unfinished".to_owned(),
        ));
        let lines = lines.into_iter().map(Sentence::from).collect();
        page.send(ChallengeEvent::Judged(id.clone(), lines));
    }
    attempt().solved
}

fn grade_files(files: &[(impl AsRef<str>, impl AsRef<[u8]>)]) -> Report {
    let folder = tempfile::tempdir().unwrap();
    for (name, content) in files {
        let path = folder.path().join(name.as_ref());
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }
    grade(&BOOK, folder.path(), None, TIME_LIMIT).unwrap()
}

fn row<'a>(report: &'a Report, file: &str) -> &'a Row {
    report.rows.iter().find(|row| row.file == file).expect(file)
}

fn mark(report: &Report, file: &str, lesson: &str, challenge: &str) -> Mark {
    let all = shell::Succession::all(&BOOK);
    let mut own = all.iter().filter(|moved| moved.from == lesson);
    let moved = own.find(|moved| moved.blocks.iter().any(|id| id == challenge));
    let lesson = moved.map_or(lesson, |moved| moved.to.as_str());
    let challenge = lesson::mark_of(self::lesson(lesson), challenge);
    let mut columns = report.columns.iter();
    let column = columns.position(|it| it.lesson == lesson && it.challenge == challenge);
    row(report, file).marks[column.expect(challenge)]
}

/// Submits a lesson's sample answers on fresh pages, and compares each page's verdict with the grade of its export.
/// It tries at most `rejects_max` wrong answers for each challenge.
fn compare(lesson: &Lesson, rejects_max: usize) {
    let (mut files, mut verdicts) = (Vec::new(), Vec::new());
    for challenge in challenges(lesson) {
        let rejects = challenge
            .rejects
            .iter()
            .take(rejects_max)
            .map(|it| it.text.as_str());
        for (number, answer) in [solution(challenge)].into_iter().chain(rejects).enumerate() {
            let page = open(lesson);
            let is_solved = submit(&page, challenge, answer);
            assert!(is_solved || number > 0, "{}: {answer}", lesson.id);
            verdicts.push((&challenge.id, is_solved));
            files.push((format!("{}-{number}.md", challenge.id), markdown(&page)));
        }
    }
    let report = grade_files(&files);
    for ((file, _), (challenge, is_solved)) in files.iter().zip(verdicts) {
        let mark = mark(&report, file, &lesson.id, challenge);
        assert_eq!(mark == Mark::Solved, is_solved, "{}: {file}", lesson.id);
    }
}

#[test]
fn the_grader_agrees_with_the_page_on_commands_programs_and_exercises() {
    for id in [
        "fair-shuffle",
        "new-leader",
        "revisions",
        "lost-update",
        "jitter",
        "etcd",
        "build-timers",
    ] {
        compare(lesson(id), 1);
    }
}

/// Each seed takes the next lesson, so a run with as many seeds as lessons covers them all.
#[test]
fn the_grader_agrees_with_the_page_on_every_sample_answer() {
    let lessons: Vec<_> = BOOK.lessons.iter().chain(&BOOK.retired).collect();
    for seed in test_kit::seeds(2).take(lessons.len()) {
        let [lesson, _] = lessons[(seed % lessons.len() as u64) as usize];
        compare(lesson, usize::MAX);
    }
}

/// A lesson, its first challenge that takes commands, and a page on which that is solved.
fn solved_page() -> (&'static Lesson, &'static Challenge, HeadlessPage) {
    let lessons = BOOK.lessons.iter().map(|[it, _]| it);
    let (lesson, challenge) = lessons
        .filter(|lesson| lesson.world == "shuffle")
        .flat_map(|lesson| challenges(lesson).map(move |it| (lesson, it)))
        .find(|(_, it)| matches!(it.work, ChallengeKind::Commands { .. }))
        .expect("a challenge");
    let page = open(lesson);
    assert!(submit(&page, challenge, solution(challenge)));
    (lesson, challenge, page)
}

fn whole(works: &[SavedWork]) -> String {
    let entry = |it: &SavedWork| (it.lesson.clone(), serde_json::json!({ "work": it }));
    let lessons: BTreeMap<_, _> = works.iter().map(entry).collect();
    serde_json::json!({ "lockstep": 1, "lessons": lessons }).to_string()
}

#[test]
fn a_solution_counts_after_further_edits_a_reload_and_any_re_encoding() {
    let (lesson, challenge, page) = solved_page();
    submit(&page, challenge, "help");
    let reloaded = open(lesson);
    reloaded.send(OpenEvent::Open(Rc::new(
        SavedWork::parse(&markdown(&page), "").unwrap(),
    )));
    let text = markdown(&reloaded);
    let windows = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let report = grade_files(&[
        ("Ann_1_assignsubmission_file/work.md", text.into_bytes()),
        (
            "utf16.txt",
            windows.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        ),
        ("bom.md", windows.into_bytes()),
        ("all.json", whole(&[work(&reloaded)]).into_bytes()),
        ("__MACOSX/._work.md", vec![0]),
        (".DS_Store", vec![0]),
    ]);
    let files: Vec<&str> = report.rows.iter().map(|row| row.file.as_str()).collect();
    assert_eq!(
        files,
        [
            "Ann_1_assignsubmission_file/work.md",
            "all.json",
            "bom.md",
            "utf16.txt"
        ]
    );
    for row in &report.rows {
        assert_eq!(
            (row.total(), &row.notes[..]),
            (Some(1), &[][..]),
            "{}",
            row.file
        );
    }
}

#[test]
fn a_challenge_that_moved_has_one_column_and_either_page_earns_its_mark() {
    let shape = challenges(lesson("wheel")).find(|challenge| challenge.id == "shape");
    let right = solution(shape.unwrap());
    let work = |lesson: &str, text: &str| SavedWork {
        lesson: lesson.to_owned(),
        attempts: vec![SavedAttempt {
            id: "shape".to_owned(),
            text: text.to_owned(),
            solved: true,
            ..SavedAttempt::default()
        }],
        ..SavedWork::default()
    };
    let both = |old: &str, new: &str| whole(&[work("wheel", old), work("hierarchical-wheel", new)]);
    let report = grade_files(&[
        ("both", both(right, right)),
        ("old", both(right, "help")),
        ("new", both("help", right)),
        ("only-old", whole(&[work("wheel", right)])),
    ]);
    assert!(report.columns.iter().all(|column| column.lesson != "wheel"));
    for row in &report.rows {
        assert!(row.total() == Some(1) && row.notes.is_empty(), "{row:?}");
    }
}

#[test]
fn a_challenge_and_the_one_that_replaces_it_have_one_column_and_either_earns_its_mark() {
    // The first task did not ask for a recovery, which this threshold prevents.
    const EARLY: &str = "set unreachable=keep protect=90% retry=refused";
    const BOTH: &str = "set unreachable=keep protect=50% retry=refused";
    let work = |answers: &[(&str, &str)]| {
        let attempt = |&(id, text): &(&str, &str)| SavedAttempt {
            id: id.to_owned(),
            text: text.to_owned(),
            ..SavedAttempt::default()
        };
        whole(&[SavedWork {
            lesson: "registry-outage".to_owned(),
            attempts: answers.iter().map(attempt).collect(),
            ..SavedWork::default()
        }])
    };
    let report = grade_files(&[
        ("both", work(&[("survive", BOTH), ("recover", BOTH)])),
        ("new", work(&[("survive", "help"), ("recover", BOTH)])),
        ("old", work(&[("survive", EARLY), ("recover", EARLY)])),
        ("wrong", work(&[("recover", EARLY)])),
    ]);
    let own = report
        .columns
        .iter()
        .filter(|it| it.lesson == "registry-outage");
    assert_eq!(Vec::from_iter(own.map(|it| &it.challenge)), ["survive"]);
    let totals = Vec::from_iter(report.rows.iter().map(Row::total));
    assert_eq!(totals, [1, 1, 1, 0].map(Some));
    assert_eq!(
        mark(&report, "wrong", "registry-outage", "survive"),
        Mark::Failed
    );
}

#[test]
fn only_the_answer_counts_and_never_a_flag_or_an_edited_cell() {
    let (lesson, challenge, page) = solved_page();
    let changed = |change: &dyn Fn(&mut SavedAttempt)| {
        let mut saved_work = work(&page);
        change(&mut saved_work.attempts[0]);
        saved_work.to_markdown(lesson)
    };
    let cheat = open(lesson);
    for cell in 0..lesson.cells().count() {
        cheat.send(CellEvent::Edit(cell, solution(challenge).to_owned()));
    }
    submit(&cheat, challenge, "help");
    let report = grade_files(&[
        (
            "old",
            changed(&|it| (it.accepted, it.solved) = (String::new(), false)),
        ),
        (
            "flag",
            changed(&|it| (it.accepted, it.text) = ("help".into(), "help".into())),
        ),
        ("cells", markdown(&cheat)),
        (
            "costly",
            changed(&|it| (it.accepted, it.text) = (String::new(), "run 100000\n".repeat(9))),
        ),
    ]);
    let marks =
        ["old", "flag", "cells", "costly"].map(|it| mark(&report, it, &lesson.id, &challenge.id));
    assert_eq!(
        marks,
        [Mark::Solved, Mark::Failed, Mark::Failed, Mark::Failed]
    );
    assert!(row(&report, "flag").notes[0].contains("does not pass now: it misses condition"));
    assert!(
        row(&report, "costly").notes[0].contains("over budget"),
        "{:?}",
        row(&report, "costly").notes
    );
}

#[test]
fn an_accepted_answer_that_fails_only_a_long_run_keeps_its_mark() {
    let lesson = lesson("build-snowflake");
    let mut exercises = lesson::exercise::all(lesson);
    let challenge = exercises.find(|it| lesson::exercise::name_of(it) == Some("ids-sequence"));
    let challenge = challenge.unwrap();
    let impatient = solution(challenge).replace(
        "for now == g.last && g.seq == g.maxSeq() {",
        "for n := 0; n < 100 && now == g.last && g.seq == g.maxSeq(); n++ {",
    );
    for (accepted, total) in [(impatient.as_str(), 1), ("", 0)] {
        let attempt = SavedAttempt {
            id: challenge.id.clone(),
            accepted: accepted.to_owned(),
            text: impatient.clone(),
            ..SavedAttempt::default()
        };
        let saved_work = SavedWork {
            lesson: lesson.id.clone(),
            attempts: vec![attempt],
            ..SavedWork::default()
        };
        let report = grade_files(&[("work", whole(&[saved_work]))]);
        assert_eq!(report.rows[0].total(), Some(total));
        assert_eq!(report.csv().contains("keeps its mark"), total == 1);
    }
}

#[test]
fn a_lost_mark_and_an_answer_that_is_not_judged_get_their_reasons() {
    let wrong = "func Place(now, due int) (int, int) { return 1, due % 8 }\n";
    let unsupported = "import _ \"net/http\"\n";
    let lesson = lesson("build-timers");
    let mut exercises = lesson::exercise::all(lesson);
    let challenge = exercises.find(|it| lesson::exercise::name_of(it) == Some("timers-place"));
    let lost = "the page had accepted it, but it does not pass now: A timer fires 8 ticks early.";
    for (accepted, text, expected) in [
        (wrong, "", &[lost][..]),
        ("", unsupported, &["Not judged", "net/http", "by hand"]),
        (unsupported, "", &["had accepted it", "Not judged"]),
        (wrong, unsupported, &[lost, "its later draft: Not judged"]),
    ] {
        let attempt = SavedAttempt {
            id: challenge.unwrap().id.clone(),
            accepted: accepted.to_owned(),
            text: text.to_owned(),
            ..SavedAttempt::default()
        };
        let saved_work = SavedWork {
            lesson: lesson.id.clone(),
            attempts: vec![attempt],
            ..SavedWork::default()
        };
        let report = grade_files(&[("work", whole(&[saved_work]))]);
        assert_eq!(report.rows[0].total(), Some(0));
        for shown in [report.csv(), report.table()] {
            assert!(expected.iter().all(|part| shown.contains(part)), "{shown}");
            assert_eq!(shown.contains("had accepted"), !accepted.is_empty());
        }
    }
}

#[test]
fn exercises_solved_one_after_another_all_count_and_an_old_file_is_graded_by_its_run() {
    let guide = lesson("etcd");
    let page = open(guide);
    for challenge in challenges(guide) {
        assert!(submit(&page, challenge, solution(challenge)));
    }
    let mut old = work(&page);
    old.attempts.iter_mut().for_each(|it| it.accepted.clear());
    let mut without_run = work(&page);
    without_run.branches.clear();
    let report = grade_files(&[
        ("new", markdown(&page)),
        ("old", old.to_markdown(guide)),
        ("without-run", without_run.to_markdown(guide)),
    ]);
    for file in ["new", "old", "without-run"] {
        assert_eq!(
            row(&report, file).total(),
            Some(challenges(guide).count()),
            "{file}"
        );
    }
}

#[test]
fn a_file_that_cannot_be_graded_says_why_and_the_rest_go_on() {
    let (lesson, _, page) = solved_page();
    let text = markdown(&page);
    let foreign = text.replace(&format!("lesson: {}", lesson.id), "lesson: knitting");
    let cases: [(&str, Vec<u8>); 9] = [
        ("is empty", Vec::new()),
        ("truncated", text.replace("<!-- end", "").into_bytes()),
        ("from another course", foreign.into_bytes()),
        ("too large", vec![b' '; MAX_FILE_BYTES as usize + 1]),
        ("not in UTF-8", b"%PDF-1.7\n\xe2\xe3".to_vec()),
        ("ZIP archive", b"PK\x03\x04".to_vec()),
        ("not exported work", b"# My essay".to_vec()),
        ("newer format", br#"{"lockstep":2}"#.to_vec()),
        ("zz", text.into_bytes()),
    ];
    let report = grade_files(&cases);
    for (why, _) in &cases[..8] {
        let row = row(&report, why);
        assert!(
            row.total().is_none() && row.notes[0].contains(why),
            "{row:?}"
        );
    }
    assert_eq!(row(&report, "zz").total(), Some(1));
}

#[test]
fn a_students_text_is_neither_a_formula_nor_a_terminal_escape() {
    let mut report = grade_files(&[(
        "=1+1",
        whole(&[SavedWork {
            lesson: "\x1b[2J".into(),
            ..SavedWork::default()
        }]),
    )]);
    report.rows.push(Row {
        file: "a,\"b\"\n\u{9b}\u{202e}".into(),
        ..report.rows[0].clone()
    });
    let csv = report.csv();
    let lines: Vec<&str> = csv.lines().collect();
    assert!(is_report(csv.as_bytes()) && lines.len() == 3, "{csv}");
    assert!(
        lines[1].starts_with("'=1+1,") && lines[1].ends_with(r"`\u{1b}[2J`"),
        "{csv}"
    );
    assert!(
        lines[2].starts_with(r#""a,""b""\n\u{9b}\u{202e}","#),
        "{csv}"
    );
    assert!(!report.table().contains(['\x1b', '\u{9b}', '\u{202e}']));
}

#[test]
fn exports_from_earlier_releases_are_graded() {
    let file = root().join("tests/compat/fa12af9/home-1.notebook.json");
    let report = grade(&BOOK, &file, None, TIME_LIMIT).unwrap();
    let row = row(&report, "home-1.notebook.json");
    assert!(
        row.is_graded && row.marks.iter().any(|it| *it != Mark::Unanswered),
        "{row:?}"
    );
}
