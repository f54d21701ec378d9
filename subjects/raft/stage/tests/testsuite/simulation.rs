//! What stays English on a Chinese page of the world `simulation`.

test_kit::stage_tests!(raft_stage::SimulationStage, WORDS, is_go);

/// Commands, and the names of examples and functions.
const WORDS: &[&str] = &[
    "load",
    "faults",
    "run",
    "search",
    "shrink",
    "replay",
    "list",
    "replace",
    "insert",
    "delete",
    "help",
    "none",
    "network",
    "crashes",
    "correct",
    "persist",
    "observe",
    "ticker",
    "broadcast",
    "call",
    "goroutine",
];

/// Source lines and the compiler's messages are not translated.
fn is_go(_command: &str, line: &str) -> bool {
    let number = line.split(' ').next().unwrap_or_default();
    number.parse::<usize>().is_ok() && !line.contains(" servers, ") || line.starts_with("raft.go:")
}
