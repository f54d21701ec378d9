//! What stays English on a Chinese page of the world `percolator`.

test_kit::stage_tests!(percolator_stage::PercolatorStage, WORDS);

/// The accounts, the columns, the roles of keys, the commands, and TiKV's errors.
const WORDS: &[&str] = &[
    "bob",
    "joe",
    "ann",
    "data",
    "lock",
    "write",
    "primary",
    "secondary",
    "prewrite",
    "timestamp",
    "commit",
    "reply",
    "transfer",
    "search",
    "amount",
    "from",
    "crash",
    "finish",
    "help",
    "read",
    "reset",
    "wait",
    "KeyIsLocked",
    "WriteConflict",
    "TxnLockNotFound",
];
