//! A learner's work round-trips through Markdown, for any input, on the same lesson and on a newer version.

use crate::counter::{Command, Counter};
use lesson::{
    Compatibility, Lesson, Player, SavedAnswer, SavedAttempt, SavedCell, SavedWork, Translation,
    World,
};

const EN: &str = include_str!("../lessons/counting/en.md");
const ZH: &str = include_str!("../lessons/counting/zh.md");

fn english() -> Lesson {
    Lesson::parse(EN, "en.md").unwrap()
}

fn cell(id: &str, text: &str, printed: &str, added_after: Option<&str>) -> SavedCell {
    let (id, text, printed) = (id.to_owned(), text.to_owned(), printed.to_owned());
    SavedCell {
        stopped: id == "mine-1",
        id,
        text,
        printed,
        added_after: added_after.map(str::to_owned),
    }
}

/// Work that uses every feature.
fn work(lesson: &Lesson) -> SavedWork {
    let mut player: Player<Counter> = lesson.player().unwrap();
    player.seek(1);
    player.run(
        "first",
        vec![
            Command::Add(4),
            Command::Tell("two\n\n  lines \n".to_owned()),
        ],
    );
    player.act(Command::Halve);
    player.rename(1, "my own: way");
    SavedWork {
        lesson: lesson.id.clone(),
        version: lesson.version.clone(),
        cells: vec![
            cell("first", "add 4\nhalve\n", "now 4\nnow 2", None),
            cell("mine-1", "show\n", "2", Some("first")),
            cell(
                "mine-2",
                "tell <<END\n---\n```\nmine: x\nEND\n",
                "",
                Some("first"),
            ),
            cell("vowels", "aei\n", "", None),
        ],
        answers: vec![SavedAnswer {
            id: "p2".to_owned(),
            answer: "4.5 units".to_owned(),
        }],
        attempts: vec![
            SavedAttempt {
                id: "c1".to_owned(),
                text: "halve\nadd 1\n".to_owned(),
                hints: 2,
                tries: 3,
                solved: true,
                accepted: "add 1\n\nsolved: no\nhalve\n".to_owned(),
                last: None,
            },
            SavedAttempt {
                id: "c3".to_owned(),
                ..SavedAttempt::default()
            },
        ],
        branches: player.save(),
        branch: player.current(),
        position: player.position(),
        reached: vec!["first".to_owned(), "p2".to_owned()],
    }
}

fn assert_round_trips(saved_work: &SavedWork, lesson: &Lesson, context: &str) -> String {
    let markdown = saved_work.to_markdown(lesson);
    let again = SavedWork::parse(&markdown, "mine.md")
        .unwrap_or_else(|diagnostics| panic!("{context}: {diagnostics:?}\n{markdown}"));
    assert_eq!(&again, saved_work, "{context}:\n{markdown}");
    markdown
}

#[test]
fn work_becomes_a_file_that_opens_again() {
    let lesson = english();
    let markdown = assert_round_trips(&work(&lesson), &lesson, "everything");
    assert!(
        markdown.contains("A number is all options."),
        "the lesson can be read in it"
    );
    assert!(markdown.contains(
        "```counter #first edited\nmine:\n  add 4\n  halve\nprinted:\n  now 4\n  now 2\n```"
    ));
    assert!(
        markdown.contains("```counter #dice\nroll 6\n"),
        "what was not touched stands as in the lesson"
    );
    let again = SavedWork::parse(&markdown, "mine.md").unwrap();
    let mut player = Player::restore(Counter::new(lesson.seed), &again.branches).unwrap();
    player.switch(again.branch);
    player.seek(again.position);
    assert_eq!(
        (player.branch().name(), player.world().value),
        ("my own: way", 7)
    );
}

#[test]
fn work_in_one_language_opens_in_the_other() {
    let lesson = english();
    let chinese = lesson
        .translated(Translation::parse(ZH, "zh.md").unwrap())
        .unwrap();
    let markdown = assert_round_trips(&work(&lesson), &chinese, "Chinese");
    assert!(markdown.contains("# 一步一步地数") && markdown.contains("把奇数折半"));
}

#[test]
fn no_work_is_a_file_too() {
    let lesson = english();
    let nothing = SavedWork {
        lesson: lesson.id.clone(),
        version: lesson.version.clone(),
        ..SavedWork::default()
    };
    assert_round_trips(&nothing, &lesson, "nothing");
}

#[test]
fn any_text_comes_back_as_it_was() {
    let lesson = english();
    let pieces = [
        "---",
        "```",
        "~~~~",
        "mine: x",
        "printed:",
        "step a: b",
        "  two",
        "洗牌。",
        "# no",
        "",
        "<b>",
        "    four",
        "\t",
        "- [ ]",
    ];
    for seed in 0..400u64 {
        let mut rng = fastrand::Rng::with_seed(seed);
        let mut below = |n: usize| rng.usize(..n);
        let mut text = || {
            let lines: Vec<&str> = (0..1 + below(6))
                .map(|_| pieces[below(pieces.len())])
                .collect();
            // Everything round-trips except leading blank lines and trailing whitespace.
            let text = lines
                .into_iter()
                .skip_while(|line| line.trim().is_empty())
                .collect::<Vec<_>>()
                .join("\n");
            if text.trim_end().is_empty() {
                String::new()
            } else {
                text.trim_end().to_owned() + "\n"
            }
        };
        let mut saved_work = work(&lesson);
        for cell in &mut saved_work.cells {
            cell.text = text();
            cell.printed = text().trim_end().to_owned();
        }
        saved_work.attempts[0].text = text();
        assert_round_trips(&saved_work, &lesson, &format!("seed {seed}"));
    }
}

#[test]
fn work_on_blocks_that_are_gone_is_kept() {
    let lesson = english();
    let saved_work = work(&lesson);
    let newer = "---\nid: counting\nworld: counter\nminutes: 1\nsummary: s\n---\n# New\n\n```counter #other\nshow\n---\n0\n```\n";
    let newer = Lesson::parse(newer, "en.md").unwrap();
    assert_eq!(
        (saved_work.fit(&lesson), saved_work.fit(&newer)),
        (Compatibility::Same, Compatibility::Updated)
    );
    let other = Lesson {
        id: "adding".to_owned(),
        ..newer.clone()
    };
    assert_eq!(saved_work.fit(&other), Compatibility::Other);

    let again = SavedWork::parse(&saved_work.to_markdown(&newer), "mine.md").unwrap();
    assert_eq!(again.cells.len(), saved_work.cells.len());
    assert!(saved_work.cells.iter().all(|cell| {
        again
            .cells
            .iter()
            .any(|a| a.id == cell.id && a.text == cell.text)
    }));
    assert_eq!(
        (again.answers, again.branches),
        (saved_work.answers, saved_work.branches)
    );
    assert_eq!(again.attempts, saved_work.attempts);
}

/// Named variants of a Markdown file, as editors, other programs or people reformat it.
fn saved_variants(text: &str) -> Vec<(&'static str, String)> {
    let lines = |change: fn(&str) -> String| text.lines().map(change).collect::<String>();
    let quoted = text.replace("lesson: counting", "lesson: \"counting\"");
    let front = text.find("\n# ").expect("it has a title");
    vec![
        ("a byte order mark", format!("\u{feff}{text}")),
        ("lines that end as on Windows", text.replace('\n', "\r\n")),
        ("lines that end as on an old Mac", text.replace('\n', "\r")),
        ("blank lines above", format!("\n \n{text}")),
        ("a heading above", format!("# My notes\n\n{text}")),
        ("a quoted value", quoted.clone()),
        ("single quotes", quoted.replace('"', "'")),
        (
            "quotes of a word processor",
            quoted.replacen('"', "“", 1).replacen('"', "”", 1),
        ),
        ("other marks", text.replace("\n```", "\n~~~")),
        ("longer marks", text.replace("\n```", "\n``````")),
        ("indented blocks", {
            let (front, body) = text.split_at(front);
            let body = body.replace('\n', "\n  ");
            format!("{front}{body}")
        }),
        ("blanks at line ends of its own", {
            let own = |line: &str| match line.is_empty() || line.starts_with("  ") {
                true => format!("{line}\n"),
                false => format!("{line} \t\n"),
            };
            lines(own)
        }),
        ("blanks that do not break", {
            let own = |line: &str| match line.strip_prefix("  ") {
                Some(rest) => format!("\u{a0}\u{a0}{rest}\n"),
                None => {
                    line.replacen(": ", ":\u{a0}", 1)
                        .replacen(" #", "\u{a0}#", 1)
                        + "\n"
                }
            };
            lines(own)
        }),
        (
            "blanks without a width",
            lines(
                |line| match line.starts_with(['`', '-']) || line.starts_with("lesson") {
                    true => format!("\u{200b}{line}\u{200b}\n"),
                    false => format!("{line}\n"),
                },
            ),
        ),
        (
            "a tab for two blanks",
            lines(|line| match line.strip_prefix("  ") {
                Some(rest) if !rest.starts_with(' ') => format!("\t{rest}\n"),
                _ => format!("{line}\n"),
            }),
        ),
    ]
}

#[test]
fn an_export_opens_however_it_was_saved() {
    let lesson = english();
    let mut work = work(&lesson);
    // A fence inside the learner's text would have to be as long as the enclosing one.
    work.cells.retain(|cell| cell.id != "mine-2");
    let text = work.to_markdown(&lesson);
    let read = SavedWork::parse(&text, "a.md").unwrap();
    for (variant, changed) in saved_variants(&text) {
        assert_ne!(text, changed, "{variant}");
        assert_eq!(
            SavedWork::parse(&changed, "a.md").as_ref(),
            Ok(&read),
            "{variant}:\n{changed}"
        );
    }
}

#[test]
fn a_lesson_is_read_however_it_was_saved() {
    let same = |text: &str| {
        let mut lesson = Lesson::parse(text, "en.md").unwrap_or_else(|found| panic!("{found:?}"));
        // Line numbers and the title may differ.
        lesson.title.clear();
        format!("{lesson:?}")
            .split("line: ")
            .map(|part| {
                part.trim_start_matches(|c: char| c.is_ascii_digit())
                    .to_owned()
            })
            .collect::<Vec<_>>()
    };
    let text = EN.replace("id: counting", "id: \"counting\"");
    for (variant, changed) in saved_variants(&text) {
        // These variants also change the content of its blocks and its prose.
        if !variant.starts_with("blanks") && !variant.starts_with("a tab") {
            assert_eq!(same(&changed), same(EN), "{variant}:\n{changed}");
        }
    }
    let untitled = EN.replacen("\n# ", "\n", 1);
    let lesson = Lesson::parse(&format!("# Above\n{untitled}"), "en.md").unwrap();
    assert_eq!(lesson.title, "Above");
}

#[test]
fn a_command_copied_from_a_web_page_is_the_command() {
    let copied = "add\u{a0}4\n\u{200b}halve\u{200b}";
    assert_eq!(
        lesson::parse_script::<Counter>(copied),
        Ok(vec![Command::Add(4), Command::Halve])
    );
}

#[test]
fn a_file_that_is_no_export_says_where() {
    let cases = [
        ("", ":1: the front matter needs `lesson: ..`"),
        ("hello", "needs `lesson: ..`"),
        ("---\nlesson: a\n---\n", "needs `version: ..`"),
        (
            "---\nlesson: a\nversion: 1\nposition: far\n---\n",
            ":4: expected a whole number as `position`",
        ),
        (
            "---\nlesson: a\nversion: 1\n---\n```counter #a edited\nadd 1\n```\n",
            ":5: expected `mine: ..`",
        ),
        (
            "---\nlesson: a\nversion: 1\n---\n```challenge #a tried\nmine:\nhints: x\ntries: 1\n```\n",
            "`x`",
        ),
        (
            "---\nlesson: a\nversion: 1\n---\n```branch #b\nfrom: 1 2\n```\n",
            "expected `name: ..`",
        ),
        (
            "---\nlesson: a\nversion: 1\n---\n```branch #b\nname: a\nfrom: there\n```\n",
            ":7: expected a branch and a position",
        ),
        (
            "---\nlesson: a\nversion: 1\n---\n```branch #b\nname: a\nthen: there\n```\n",
            ":7: unknown key `then` in `branch`",
        ),
    ];
    for (text, message) in cases {
        let diagnostics = SavedWork::parse(text, "mine.md").expect_err(text);
        let wording: Vec<String> = diagnostics.iter().map(ToString::to_string).collect();
        assert!(
            wording.iter().any(|wording| wording.contains(message)),
            "expected `{message}`; got {wording:?} for\n{text}"
        );
    }
}

#[test]
fn a_file_that_was_cut_off_is_not_opened() {
    let lesson = english();
    let whole = work(&lesson).to_markdown(&lesson);
    let cut = whole.len() - "notebook -->\n".len();
    for end in (0..=cut).filter(|&end| whole.is_char_boundary(end)) {
        let diagnostics = SavedWork::parse(&whole[..end], "mine.md").expect_err("it is not whole");
        assert!(!diagnostics.is_empty());
    }
    let front = whole.find("\n---\n").expect("it has front matter") + 5;
    let diagnostics = SavedWork::parse(&whole[..front], "mine.md").unwrap_err();
    assert!(
        diagnostics[0]
            .to_string()
            .starts_with("mine.md:7: the file is truncated"),
        "{}",
        diagnostics[0]
    );
}

#[test]
fn prose_edited_by_hand_does_not_stand_in_the_way() {
    let lesson = english();
    let saved_work = work(&lesson);
    let markdown = saved_work.to_markdown(&lesson);
    let edited = markdown
        .replace("## Dice", "<b>my</b> notes ![x](y)\n\n# Dice\n\n    code")
        .replace("\n", "\r\n");
    assert_eq!(SavedWork::parse(&edited, "mine.md").unwrap(), saved_work);
}

#[test]
fn no_damage_panics() {
    let lesson = english();
    let markdown = work(&lesson).to_markdown(&lesson);
    let lines: Vec<&str> = markdown.lines().collect();
    let mut rng = fastrand::Rng::with_seed(3);
    let mut below = |n: usize| rng.usize(..n);
    for _ in 0..1_000 {
        let mut text = lines.clone();
        for _ in 0..1 + below(5) {
            let at = below(text.len());
            match below(3) {
                0 => drop(text.remove(at)),
                1 => text.insert(at, lines[below(lines.len())]),
                _ => text.swap(at, 0),
            }
        }
        if let Ok(saved_work) = SavedWork::parse(&text.join("\n"), "mine.md") {
            let _ = Player::restore(Counter::new(1), &saved_work.branches);
            assert!(SavedWork::parse(&saved_work.to_markdown(&lesson), "mine.md").is_ok());
        }
    }
}
