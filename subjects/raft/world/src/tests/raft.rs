//! Tests of the raft world, written as transcripts: `>` and a command, then its output.

use lesson::World;

use crate::raft::{Command, RaftWorld};

mod scripts;

mod status;

mod clients;

mod members;

mod faults;

mod time;

mod cases;

mod chinese;

mod language;

mod random;

mod traces;

#[track_caller]
fn plays(script: &str) {
    test_kit::transcript::plays::<RaftWorld>(script, false);
}

/// Runs commands that must all be accepted, and returns the output of the last.
#[track_caller]
fn run_accepted(world: &mut RaftWorld, lines: &[&str]) -> String {
    let mut printed = String::new();
    for line in lines {
        let command: Command = line
            .parse()
            .unwrap_or_else(|error| panic!("{line}: {error}"));
        let events = world
            .apply(&command)
            .unwrap_or_else(|refusal| panic!("{line}: {refusal}: {}", refusal.why));
        printed = events.iter().map(|event| format!("{event}\n")).collect();
    }
    printed
}
