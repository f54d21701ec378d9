//! Files and links as they arrive: saved by any editor, damaged, or too large.

use std::rc::Rc;

use fastrand::Rng;
use lesson::format::notebook::{BLOCKS_MAX, BROKEN, TEXT_MAX};
use lesson::prose::{Target, links};
use lesson::{Block, Prose};
use notebook::{Draft, copy, link};

use super::{TALK, read};

fn ids(text: &str) -> Vec<String> {
    let lesson = read(text).unwrap().lesson;
    lesson
        .blocks
        .iter()
        .filter_map(Block::id)
        .map(str::to_owned)
        .collect()
}

fn problems(text: &str) -> Vec<String> {
    read(text)
        .unwrap()
        .problems
        .iter()
        .map(ToString::to_string)
        .collect()
}

#[test]
fn a_file_opens_alike_however_it_was_saved() {
    assert_eq!(problems(TALK), [""; 0]);
    let opened = |text: &str| {
        copy::of_file(text, "talk.md", "redis", "redis")
            .unwrap()
            .text()
    };
    for saved in [
        TALK.replace('\n', "\r\n"),
        format!("\u{feff}{TALK}"),
        TALK.replace('\n', " \t\n"),
        format!("\n\n{}\n\n", TALK.replace("\n\n", "\n\n\n")),
    ] {
        assert_eq!(opened(&saved), TALK, "{saved:?}");
    }
    let with_tabs = read(&opened(&TALK.replace("\n  ", "\n\t").replace(": ", ":\t"))).unwrap();
    assert_eq!(with_tabs.problems, []);
    assert_eq!(with_tabs.lesson.version, read(TALK).unwrap().lesson.version);
}

#[test]
fn ordinary_markdown_opens_as_text_in_the_world_that_you_choose() {
    let file = "Notes from Monday.\n\n# Locks\n\n#### Detail\n\n```sh\nls\n```\n";
    let text = copy::of_file(file, "monday.md", "redis", "redis")
        .unwrap()
        .text();
    assert_eq!(
        text,
        "---\nformat: 1\nworld: redis\n---\n# monday\n\nNotes from Monday.\n\n## Locks\n\n### Detail\n\n```sh\nls\n```\n"
    );
    assert_eq!(problems(&text), [""; 0]);
}

#[test]
fn a_block_with_an_error_keeps_its_text_and_the_rest_runs() {
    let text = TALK.replace("answer: seven", "answer: eight");
    assert_eq!(ids(&text), ["first", "growth", "ten"]);
    assert!(problems(&text)[0].starts_with("talk.md:24: the answer is not one of the choices"));
    let shown = read(&text).unwrap().lesson.blocks.remove(3);
    assert!(
        matches!(shown, Block::Prose(Prose::Code { language, text }) if language == BROKEN && text.contains("answer: eight"))
    );

    let text = TALK
        .replace("INCR visits\n```", "sleep x\n```")
        .replace("forbid: set", "from: first");
    assert_eq!(
        ids(&text),
        ["next", "growth"],
        "the challenge needs the cell"
    );
    assert!(problems(&text)[0].starts_with("talk.md:13: "));
}

#[test]
fn markup_hides_nothing_and_becomes_no_link() {
    for markup in [
        "<!-- open",
        "<script>\nalert(1)",
        "[a](javascript:alert(1))",
        "![a](https://example.org/a.png)",
        "<img src=x>",
    ] {
        let text = TALK.replace("- a list\n- of two", markup);
        assert_eq!(ids(&text), ids(TALK), "{markup}");
        assert!(problems(&text)[0].starts_with("talk.md:16: "), "{markup}");
        assert!(
            read(&text).unwrap().lesson.blocks[2].prose()[0][0]
                .plain()
                .contains(markup)
        );
    }
}

#[test]
fn a_notebook_cannot_take_the_id_of_a_lesson() {
    let id = |text: &str| read(text).unwrap().lesson.id;
    assert_eq!(
        id(&TALK.replace("seed: 3", "id: new-leader")),
        "notebook_3f9a0c71be"
    );
    assert!(id(&TALK.replace("3f9a0c71be", "../work.x")).starts_with("notebook_"));
    assert!(!id(&TALK.replace("3f9a0c71be", "../work.x")).contains('.'));
}

#[test]
fn what_is_past_a_limit_is_refused_with_its_line() {
    let refusal = |text: &str| read(text).unwrap_err().to_string();
    assert!(
        refusal(&TALK.replace("format: 1", "format: 2"))
            .starts_with("talk.md:2: this notebook has format 2")
    );
    assert!(refusal(&"x\n".repeat(TEXT_MAX)).contains("may have 400 KB, and this has 800 KB"));
    let blocks = |count| format!("---\nworld: redis\n---\n# A\n{}", "\n## B\n".repeat(count));
    assert_eq!(problems(&blocks(BLOCKS_MAX)), [""; 0]);
    assert!(
        refusal(&blocks(BLOCKS_MAX + 1))
            .starts_with("talk.md:2006: a notebook may have 1000 blocks")
    );
    let bomb = link::encode(&" ".repeat(50 * TEXT_MAX));
    assert!(link::decode(&bomb).unwrap_err().en().contains("400 KB"));
}

#[test]
fn a_link_that_is_cut_or_changed_is_refused() {
    let hash = link::encode(TALK);
    for at in link::PREFIX.len()..hash.len() {
        assert!(link::decode(&hash[..at]).is_err(), "{at}");
        let changed = format!("{}_{}", &hash[..at], &hash[at + 1..]);
        assert!(
            link::decode(&changed).ok().is_none_or(|text| text == TALK),
            "{at}"
        );
    }
}

fn damaged(rng: &mut Rng) -> String {
    const INSERTED: [&str; 22] = [
        "```",
        "~~~~",
        "---",
        "# ",
        "#first",
        "<!--",
        "\t",
        "\r",
        "\u{feff}",
        "é中",
        "> > ",
        "[x]: y",
        "](javascript:1)",
        "**",
        "from: next",
        "replaces: ten",
        "over: 99999999999 seeds",
        "```note #n fold=\"x\"\n```",
        "===",
        "    ",
        "|a|\n|-|",
        " drag=\"visits {1..9}\" label=x",
    ];
    let mut lines = Vec::from_iter(TALK.lines().map(str::to_owned));
    for _ in 0..rng.usize(1..8) {
        let (at, other) = (rng.usize(..lines.len()), rng.usize(..lines.len()));
        let inserted = INSERTED[rng.usize(..INSERTED.len())];
        let place = lines[at].floor_char_boundary(rng.usize(..=lines[at].len()));
        match rng.u8(..6) {
            0 => drop(lines.remove(at)),
            1 => lines.swap(at, other),
            2 => lines.insert(at, lines[other].clone()),
            3 => lines.insert(at, inserted.to_owned()),
            4 => lines[at].insert_str(place, inserted),
            _ => lines[at].truncate(place),
        }
    }
    lines.join("\n")
}

#[test]
fn any_damage_leaves_a_lesson_that_plays_and_loses_no_word() {
    let world_type = labs::worlds::world_type("redis").unwrap();
    let words = |text: &str| String::from_iter(text.chars().filter(|it| it.is_alphanumeric()));
    for seed in test_kit::seeds(1_000) {
        let text = damaged(&mut Rng::with_seed(seed));
        let draft = Draft::parse(&text).text();
        assert_eq!(words(&draft), words(&text), "seed {seed}");
        for text in [text, draft] {
            let Ok(notebook) = read(&text) else { continue };
            let (lesson, count) = (
                Rc::new(notebook.lesson),
                lesson::text::normalize(&text).lines().count(),
            );
            assert!(
                notebook
                    .problems
                    .iter()
                    .all(|it| (1..=count + 1).contains(&it.line)),
                "seed {seed}: {:?}",
                notebook.problems
            );
            assert_eq!(notebook.lines.len(), lesson.blocks.len(), "seed {seed}");
            let targets = lesson.blocks.iter().flat_map(Block::prose).flat_map(links);
            assert!(
                targets
                    .into_iter()
                    .all(|it| !matches!(it, Target::Web(url) if !url.starts_with("https://"))),
                "seed {seed}"
            );
            assert!(
                lesson.experiments().all(|it| it.design().cases() > 0),
                "seed {seed}"
            );
            assert!(world_type.rehearsal(&lesson).is_ok(), "seed {seed}");
            let unanswerable = lesson::check_tasks(
                world_type,
                &lesson,
                &lesson::text::normalize(&text),
                &|_| Vec::new(),
            );
            assert!(
                unanswerable.iter().all(|it| it.line <= count),
                "seed {seed}"
            );
        }
    }
}
