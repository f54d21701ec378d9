//! What stays English on a Chinese page of the world `history`.

test_kit::stage_tests!(consistency_stage::HistoryStage, WORDS);

/// The words of the commands, which name operations and which `help` lists.
const WORDS: &[&str] = &[
    "read", "write", "cas", "acquire", "release", "key", "check", "help", "move", "new", "remove",
    "fail", "timeout", "old", "start", "end",
];
