//! The released `Command` carries every `Op`, and keeps its own meaning.

use std::borrow::Cow;

use lesson::World;
use search_world::search::internal::Op;
use search_world::search::{Command, SearchWorld};
use world_kit::Declared;
use world_kit::internal::carry;

#[test]
fn every_sample_survives_the_round_trip() {
    let samples = SearchWorld::DECLARATION.samples;
    for range in SearchWorld::commands(samples) {
        let op: Op = samples[range].parse().unwrap();
        let line = op.to_string();
        assert_carries(&op.into(), &line);
    }
}

#[test]
fn a_packed_command_keeps_its_encoding() {
    for (command, line) in [
        (put("", "", ""), "bm25"),
        (put("", "", " b=0"), "bm25 b=0"),
        (put("", "", " k1=2 b=0.1"), "bm25 k1=2 b=0.1"),
        (
            Command::Postings("tea packed".into()),
            "postings tea packed",
        ),
    ] {
        assert_eq!(line.parse::<Command>().unwrap(), command);
        assert_carries(&command, line);
    }
}

#[test]
fn a_command_that_only_resembles_a_packed_one_keeps_its_meaning() {
    for (command, line) in [
        (put("docs", "", " b=0"), "PUT docs/_doc/  b=0"),
        (put("", "1", " b=0"), "PUT /_doc/1  b=0"),
        (put("", "", "{}"), "PUT /_doc/ {}"),
        (put("", "", "b=0 tea"), "PUT /_doc/ b=0 tea"),
        (Command::Postings("packed".into()), "postings packed"),
    ] {
        assert_carries(&command, line);
    }
}

#[test]
fn a_carried_line_is_its_command() {
    let line = "doc 1 sync the binlog";
    let carried = Command::Help(carry(line));
    let apply = |command| SearchWorld::new(1).apply(&command).unwrap();
    assert_eq!(SearchWorld::link_spelling(&carried), line);
    assert!(!SearchWorld::is_read_only(&carried));
    assert_eq!(apply(carried), apply(line.parse().unwrap()));
}

#[test]
fn a_text_and_a_list_are_not_copied() {
    for line in ["text mine <<EOF\ntea\nEOF", "list ids 1 2 3"] {
        let command: Command = line.parse().unwrap();
        assert!(matches!(
            Op::from(&command),
            Op::Text {
                lines: Cow::Borrowed(_),
                ..
            } | Op::List {
                list: Cow::Borrowed(_),
                ..
            }
        ));
    }
}

fn assert_carries(command: &Command, line: &str) {
    assert_eq!(command.to_string(), line);
    assert_eq!(Command::from(Op::from(command)), *command);
}

fn put(index: &str, id: &str, body: &str) -> Command {
    Command::Put {
        index: index.to_owned(),
        id: id.to_owned(),
        body: body.to_owned(),
    }
}
