//! The released `Command` carries every `Op`, and keeps its own meaning.

use lesson::World;
use shuffle_world::shuffle::internal::Op;
use shuffle_world::shuffle::{Command, ShuffleWorld};
use world_kit::Declared;
use world_kit::internal::carry;

#[test]
fn every_sample_survives_the_round_trip() {
    let samples = ShuffleWorld::DECLARATION.samples;
    for range in ShuffleWorld::commands(samples) {
        let op: Op = samples[range].parse().unwrap();
        let line = op.to_string();
        assert_carries(&op.into(), &line);
    }
}

#[test]
fn a_packed_command_keeps_its_encoding() {
    for (command, line) in [
        (shuffle("weights", 98_765_432), "weights 9 8 7 6 5 4 3 2"),
        (shuffle("replace", 100_020_007), "replace B 2/7"),
        (shuffle("replace", 899_999_999), "replace all 9999/9999"),
        (
            shuffle("reservoir", 1_000_005),
            "reservoir k=5 trials=100000",
        ),
    ] {
        assert_eq!(line.parse::<Command>().unwrap(), command);
        assert_carries(&command, line);
    }
}

#[test]
fn a_command_that_only_resembles_a_packed_one_keeps_its_meaning() {
    for (command, line) in [
        (shuffle("weights", 101), "shuffle weights k=101"),
        (
            shuffle("weights", 4294967295),
            "shuffle weights k=4294967295",
        ),
        (shuffle("replace", 20001), "shuffle replace k=20001"),
        (shuffle("reservoir", 16), "shuffle reservoir k=16"),
        (shuffle("sattolo", 11), "shuffle sattolo k=11"),
    ] {
        assert_carries(&command, line);
    }
}

#[test]
fn a_carried_line_is_its_command() {
    let line = "weights 2 1";
    let carried = Command::Help(carry(line));
    let apply = |command| ShuffleWorld::new(1).apply(&command).unwrap();
    assert_eq!(ShuffleWorld::link_spelling(&carried), line);
    assert!(!ShuffleWorld::is_read_only(&carried));
    assert_eq!(apply(carried), apply(line.parse().unwrap()));
}

fn assert_carries(command: &Command, line: &str) {
    assert_eq!(command.to_string(), line);
    assert_eq!(Command::from(Op::from(command)), *command);
}

fn shuffle(name: &'static str, swaps: u32) -> Command {
    let swaps = Some(swaps);
    Command::Shuffle { name, swaps }
}
