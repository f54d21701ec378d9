//! The released `Command` carries every `Op`, and keeps its own meaning.

use ids_world::ids::internal::Op;
use ids_world::ids::{Command, IdWorld};
use lesson::World;
use world_kit::Declared;
use world_kit::internal::carry;

#[test]
fn every_sample_survives_the_round_trip() {
    let samples = IdWorld::DECLARATION.samples;
    for range in IdWorld::commands(samples) {
        let op: Op = samples[range].parse().unwrap();
        let line = op.to_string();
        assert_carries(&op.into(), &line);
    }
}

#[test]
fn a_packed_command_keeps_its_encoding() {
    for (command, line) in [
        (
            start("prefetch=no replication=async", 10),
            "segments step=10 prefetch=no replication=async",
        ),
        (
            start("prefetch=no replication=sync", 10),
            "segments step=10 prefetch=no replication=sync",
        ),
        (
            start("prefetch=yes replication=async", 10),
            "segments step=10 prefetch=yes replication=async",
        ),
        (
            start("prefetch=yes replication=sync", 10),
            "segments step=10 prefetch=yes replication=sync",
        ),
        (Command::Restart("the replica".into()), "failover"),
        (next("indexed rows", 5000), "index 5000"),
    ] {
        assert_eq!(line.parse::<Command>().unwrap(), command);
        assert_carries(&command, line);
    }
}

#[test]
fn a_command_that_only_resembles_a_packed_one_keeps_its_meaning() {
    for (command, line) in [
        (start("my server", 10), "start my server config=10"),
        (
            start("prefetch=no replication=sync", 9),
            "start prefetch=no replication=sync config=9",
        ),
        (Command::Crash("the replica".into()), "crash the replica"),
        (next("indexed rows", 0), "next indexed rows 0"),
        (next("indexed rows", 5001), "next indexed rows 5001"),
    ] {
        assert_carries(&command, line);
    }
}

#[test]
fn a_carried_line_is_its_command() {
    let line = "index 20";
    let carried = Command::Help(carry(line));
    let apply = |command| IdWorld::new(1).apply(&command).unwrap();
    assert_eq!(IdWorld::link_spelling(&carried), line);
    assert!(!IdWorld::is_read_only(&carried));
    assert_eq!(apply(carried), apply(line.parse().unwrap()));
}

fn assert_carries(command: &Command, line: &str) {
    assert_eq!(command.to_string(), line);
    assert_eq!(Command::from(Op::from(command)), *command);
}

fn start(name: &str, config: i64) -> Command {
    Command::Start {
        name: name.to_owned(),
        config: Some(config),
        policy: None,
    }
}

fn next(name: &str, count: u32) -> Command {
    let name = name.to_owned();
    Command::Next { name, count }
}
