//! What each edit does to the text.

use lesson::experiment::Plan;
use lesson::{Lang, check_tasks};
use notebook::{Part, Writer, cell};

use super::{TALK, read};

fn key(writer: &Writer, id: &str) -> usize {
    let mut pieces = writer.draft().pieces.iter();
    pieces
        .find(|it| it.fence().is_some_and(|it| it.id == id))
        .unwrap()
        .key
}

#[test]
fn every_edit_is_one_step_for_undo_and_redo() {
    let edits: [fn(&mut Writer, usize); 7] = [
        |writer, key| writer.remove(key),
        |writer, key| writer.duplicate(key),
        |writer, key| writer.shift(key, true),
        |writer, key| writer.change(key, |it| cell::set_picture(it, "all")),
        |writer, key| {
            ["G", "GE", "GET a"]
                .into_iter()
                .for_each(|it| writer.type_in(Part::Commands(key), it))
        },
        |writer, _| {
            ["#", "# A\n\nb"]
                .into_iter()
                .for_each(|it| writer.type_in(Part::Whole, it))
        },
        |writer, _| {
            let key = writer.insert(0, "");
            writer.type_in(Part::Block(key), "One.\n\n```sh\nopen");
        },
    ];
    for (number, edit) in edits.into_iter().enumerate() {
        let mut writer = Writer::new(TALK, None);
        let first = key(&writer, "first");
        edit(&mut writer, first);
        writer.finish();
        let edited = writer.draft().text();
        assert_ne!(edited, TALK, "{number}");
        writer.undo();
        assert_eq!(writer.draft().text(), TALK, "{number}");
        writer.redo();
        assert_eq!(writer.draft().text(), edited, "{number}");
    }
}

#[test]
fn typing_in_one_block_leaves_the_others_alone() {
    for typed in ["```sh\nopen", "<!-- open", "a\n\n## b\n\nc", ""] {
        let mut writer = Writer::new(TALK, None);
        let before = writer.draft().pieces.clone();
        writer.type_in(Part::Block(before[0].key), typed);
        writer.finish();
        assert!(writer.draft().pieces.ends_with(&before[1..]), "{typed}");
    }
    let mut writer = Writer::new(TALK, None);
    writer.type_in(
        Part::Commands(key(&writer, "first")),
        "GET a\n```\n---\nGET b",
    );
    writer.duplicate(key(&writer, "first"));
    assert_eq!(
        writer.source(Part::Commands(key(&writer, "first-2"))),
        "GET a\n```\n----\nGET b"
    );
}

#[test]
fn a_table_goes_when_its_runs_change_and_comes_back_with_undo() {
    let text = TALK.replace("world: load\n", "from: first\n");
    let lesson = read(&text).unwrap().lesson;
    let plan = Plan::new(&lesson, lesson.experiments().next().unwrap().design()).unwrap();
    type PartOf = fn(&Writer) -> Part;
    let edits: [(PartOf, &str, &str, bool); 4] = [
        (
            |it| Part::Block(key(it, "growth")),
            "Latency",
            "Delay",
            true,
        ),
        (|it| Part::Block(key(it, "growth")), "1s", "2s", false),
        (|it| Part::Commands(key(it, "first")), "5", "6", false),
        (|_| Part::Whole, "seed: 3", "seed: 4", false),
    ];
    for (part, from, to, is_kept) in edits {
        let mut writer = Writer::new(&text, None);
        writer.record(
            "growth",
            &Plan {
                seed: 9,
                ..plan.clone()
            },
            "| late |",
        );
        assert_eq!(writer.draft().text(), text);
        writer.record("growth", &plan, "| table |");
        assert!(!writer.has_changes());
        let part = part(&writer);
        writer.type_in(part, &writer.source(part).replace(from, to));
        assert_eq!(
            writer.settled().text().contains("| table |"),
            is_kept,
            "{to}"
        );
        writer.undo();
        assert!(writer.settled().text().contains("| table |"), "{to}");
    }
}

#[test]
fn a_slider_follows_its_number_and_goes_with_its_command() {
    let mut writer = Writer::new(TALK, None);
    let first = key(&writer, "first");
    writer.change(first, |fence| {
        let (span, line) = cell::numbers(fence).remove(0);
        assert_eq!(line, "SET visits [5]");
        cell::set_slider(
            fence,
            span,
            labs::worlds::world_type("redis").unwrap(),
            Lang::En,
        )
        .unwrap();
    });
    for (commands, last) in [
        ("SET visits 5", Some("10")),
        ("SET visits 77", Some("77")),
        ("GET visits", None),
    ] {
        writer.type_in(Part::Commands(first), commands);
        writer.finish();
        let notebook = read(&writer.draft().text()).unwrap();
        assert_eq!(notebook.problems, []);
        let slider = notebook.staging.of("first").unwrap().slider.as_ref();
        assert_eq!(slider.map(|it| it.values.last().unwrap().as_str()), last);
    }
}

#[test]
fn the_checker_passes_a_right_notebook_and_finds_each_mistake() {
    let check = |text: &str| {
        let problems = check_tasks(
            labs::worlds::world_type("redis").unwrap(),
            &read(text).unwrap().lesson,
            text,
            &|_| Vec::new(),
        );
        Vec::from_iter(problems.iter().map(|it| it.line))
    };
    assert_eq!(check(TALK), [0; 0]);
    assert_eq!(check(&TALK.replace("(integer) 7", "(integer) 8")), [25]);
    assert_eq!(check(&TALK.replace("visits 4", "visits 3")), [40]);
}

#[test]
fn ordinary_writing_in_either_language_is_no_error() {
    for (typed, shown) in [
        (
            "A List<T>, not `<b>` or <random>.",
            "A List<T>, not <b> or <random>.",
        ),
        ("这是**“重点”。**后面", "这是“重点”。后面"),
        ("＃＃　小结", "小结"),
        ("1、2、3 号节点", "1、2、3 号节点"),
        (
            "```predict #q choice\nWhy?\nchoice a: So.\nanswer: a\nwhy: No command shows it.\n```",
            "Why?",
        ),
        (
            "```predict #q choice\n几票？\nchoice a：两票：多数\nanswer：a\nprobe：PING\nprints：PONG\nwhy：过半。\n```",
            "几票？",
        ),
    ] {
        let mut writer = Writer::new(TALK, None);
        let key = writer.insert(0, "");
        writer.type_in(Part::Block(key), typed);
        let once = writer.source(Part::Block(key));
        writer.type_in(Part::Block(key), &once);
        assert_eq!(writer.source(Part::Block(key)), once);
        let notebook = read(&writer.draft().text()).unwrap();
        assert_eq!(notebook.problems, [], "{typed}");
        assert_eq!(
            notebook.lesson.blocks[0].prose()[0][0]
                .plain()
                .replace('\u{200b}', ""),
            shown
        );
    }
}

#[test]
fn a_caption_never_becomes_a_field() {
    let mut writer = Writer::new(TALK, None);
    let caption = Part::Caption(key(&writer, "growth"));
    for typed in ["", "note:", "note: slow\nrun: 5"] {
        writer.type_in(caption, typed);
    }
    assert_eq!(
        writer.draft().text(),
        TALK.replace("Latency by utilisation.", "note\\: slow run: 5")
    );
}

#[test]
fn a_chinese_list_and_comment_get_the_signs_that_the_format_has() {
    let mut writer = Writer::new(TALK, None);
    let text = Part::Block(writer.insert(0, ""));
    writer.type_in(text, "1、第一点\n2、第二点");
    assert_eq!(writer.source(text), "1. 第一点\n2. 第二点");
    let cell = Part::Commands(writer.insert(0, "```redis #new\n```"));
    writer.type_in(cell, "＃ 注释\nPING");
    assert_eq!(writer.source(cell).trim_end(), "# 注释\nPING");
}
