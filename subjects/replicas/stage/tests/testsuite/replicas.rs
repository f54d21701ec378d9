//! What stays English on a Chinese page of the world `replicas`.

test_kit::stage_tests!(replicas_stage::ReplicasStage, WORDS);

/// The keys and values of the lesson and the samples, and the words of the commands, which `help` lists.
const WORDS: &[&str] = &[
    "comment",
    "hello",
    "edited",
    "again",
    "later",
    "reply",
    "thanks",
    "nil",
    "any",
    "primary",
    "sticky",
    "check",
    "crash",
    "heal",
    "help",
    "lag",
    "partition",
    "promote",
    "read",
    "reset",
    "restart",
    "route",
    "run",
    "status",
    "traffic",
    "write",
];
