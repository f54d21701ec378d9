//! What stays English on a Chinese page of the world `zookeeper`.

test_kit::stage_tests!(zookeeper_stage::ZooKeeperStage, WORDS, is_real);

/// Verbs of both kinds, clients and waiters.
const WORDS: &[&str] = &[
    "create",
    "get",
    "set",
    "ls",
    "stat",
    "delete",
    "deleteall",
    "quit",
    "sleep",
    "pause",
    "resume",
    "queue",
    "release",
    "leave",
    "crash",
    "wakeups",
    "help",
    "connect",
    "removewatches",
    "printwatches",
    "sync",
    "whoami",
    "history",
    "redo",
    "close",
    "cZxid",
];

/// The output of zkCli.sh, and watch events prefixed with their recipient's name.
fn is_real(command: &str, line: &str) -> bool {
    const OURS: [&str; 9] = [
        "sleep", "pause", "resume", "queue", "release", "leave", "crash", "wakeups", "help",
    ];
    let verb = command
        .split_whitespace()
        .find(|word| !word.starts_with('@'));
    let is_ours = verb.is_some_and(|verb| OURS.contains(&verb))
        || line.starts_with("did you mean ")
        || line.contains(" is paused")
        || line.contains(" is already running")
        || line.contains(" is not supported here");
    line.starts_with('@') && line.contains(" | ") || !is_ours
}
