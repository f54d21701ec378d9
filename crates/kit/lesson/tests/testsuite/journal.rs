//! Notes find their block in a changed lesson, and survive an export with the log of answers.

use lesson::{Journal, Lesson, Note, Place, Record, RecordKind, SavedCell, SavedWork};

/// A lesson of these blocks, in which `#a` stands for a cell.
fn lesson(blocks: &[&str]) -> Lesson {
    let block = |text: &&str| match text.strip_prefix('#') {
        Some(id) => format!("```counter #{id}\nadd 1\n```\n\n"),
        None => format!("{text}\n\n"),
    };
    let body: String = blocks.iter().map(block).collect();
    let source = format!("---\nworld: counter\n---\n# Title\n\n{body}");
    Lesson::parse_in_course(&source, "first/en.md").unwrap()
}

const BLOCKS: [&str; 6] = ["Lead.", "#a", "Same.", "Two.", "#b", "Same."];

#[test]
fn every_place_is_found_in_its_own_lesson() {
    let lesson = lesson(&BLOCKS);
    for index in 0..BLOCKS.len() {
        assert_eq!(Place::of(&lesson, index).find(&lesson), Some(index));
    }
}

#[test]
fn a_note_follows_its_paragraph_then_its_position_and_is_otherwise_homeless() {
    let place = Place::of(&lesson(&BLOCKS), 3);
    for (changed, found) in [
        (&["#a", "New.", "Same.", "Two.", "#b"][..], Some(3)),
        (&["Two.", "#b"], Some(0)),
        (&["导语。", "#a", "一。", "二。", "#b"], Some(3)),
        (&["#a", "Merged.", "#b", "Other."], Some(1)),
        (&["Lead.", "#b"], None),
    ] {
        assert_eq!(place.find(&lesson(changed)), found, "{changed:?}");
    }
}

#[test]
fn a_note_prefers_a_similar_paragraph_and_knows_when_its_place_is_a_guess() {
    const A: &str = "A leader sends heartbeats to all of its followers.";
    const B: &str = "Each follower then resets its election timer at once.";
    const C: &str = "Without them, one of the servers starts a campaign.";
    const REWORDED: &str = "Each follower now resets its election timer at once.";
    let place = Place::of(&lesson(&[A, B, C]), 1);
    for (changed, found, is_exact) in [
        (&["Raft has one leader.", A, B, C][..], 2, true),
        (&["Raft has one leader.", A, REWORDED, C], 2, false),
        (&[REWORDED, C, B], 2, true),
        (&[A, C], 1, false),
    ] {
        let lesson = lesson(changed);
        assert_eq!(place.find(&lesson), Some(found), "{changed:?}");
        assert_eq!(place.is_exactly(&lesson, found), is_exact, "{changed:?}");
    }
    let place = Place::of(&lesson(&["跟随者随后重置自己的选举定时器。"]), 0);
    let changed = lesson(&["领导者定期发送心跳。", "跟随者立即重置自己的选举定时器。"]);
    assert_eq!(place.find(&changed), Some(1));
}

#[test]
fn a_section_keeps_its_anchor_when_another_is_added_and_a_numbered_link_still_works() {
    let anchors = |blocks: &[&str]| -> Vec<String> {
        let source = format!(
            "---\nworld: counter\n---\n# Title\n\n{}",
            blocks.join("\n\n")
        );
        let blocks = Lesson::parse_in_course(&source, "first/en.md")
            .unwrap()
            .blocks;
        let ids = blocks.into_iter().filter_map(|block| match block {
            lesson::Block::Prose(lesson::Prose::Heading { id, .. }) => Some(id),
            _ => None,
        });
        ids.collect()
    };
    let links = "See [this](#section-1) and [that](#section-in-production).";
    assert_eq!(
        anchors(&[links, "## In production"]),
        ["section-in-production"]
    );
    assert_eq!(
        anchors(&[links, "## New", "## In production"])[1],
        "section-in-production"
    );
    assert_eq!(
        anchors(&[links, "## At work {#section-in-production}"]),
        ["section-in-production"]
    );
}

#[test]
fn a_journal_survives_an_export_and_leaves_the_work_alone() {
    let lesson = lesson(&BLOCKS);
    let work = SavedWork {
        lesson: lesson.id.clone(),
        version: lesson.version.clone(),
        cells: vec![SavedCell {
            id: "mine-1".to_owned(),
            text: "add 2\n".to_owned(),
            added_after: Some("a".to_owned()),
            ..SavedCell::default()
        }],
        ..SavedWork::default()
    };
    let texts = [
        "<img src=x> **为什么**",
        "```\n```counter #a edited\nmine: add 9\n````",
        "anchor: b\n\n  <!-- end of the notebook -->\n---",
    ];
    let note = |(index, text): (usize, &str)| Note {
        id: format!("n{index}"),
        place: Place::of(&lesson, index),
        text: text.to_owned(),
    };
    let mut notes: Vec<Note> = texts.into_iter().enumerate().map(note).collect();
    notes.push(Note {
        id: "homeless".to_owned(),
        place: Place {
            anchor: "gone".to_owned(),
            ..Place::default()
        },
        text: "Kept.".to_owned(),
    });
    let record = Record {
        time: 7,
        kind: RecordKind::FirstWrong,
        question: "p",
        answer: "slot 3",
    };
    let answers = vec![record.to_string(), "8 of-a-later-release".to_owned()];
    let journal = Journal { answers, notes };
    assert_eq!(journal.first_answer("p"), Some(record));

    let file = journal.to_markdown(&work, &lesson, "");
    assert_eq!(Journal::from_markdown(&file.replace('\n', "\r\n")), journal);
    assert_eq!(SavedWork::parse(&file, "file"), Ok(work));
}
