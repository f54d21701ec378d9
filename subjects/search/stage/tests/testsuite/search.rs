//! What stays English on a Chinese page of the world `search`.

test_kit::stage_tests!(search_stage::SearchStage, WORDS, is_real);

/// The names of algorithms, lists, terms and indexes.
const WORDS: &[&str] = &[
    "linear", "binary", "gallop", "skip", "short", "long", "rare", "twos", "threes", "even",
    "fives", "docs", "rows", "reviews", "mine", "find", "walk", "step", "idf", "bool", "must",
    "should", "merge", "binlog", "cafes", "strong", "free", "coffee", "cake", "news", "notes",
];

/// Documents, and queries in JSON.
fn is_real(_: &str, line: &str) -> bool {
    line.starts_with("✓ ") || line.starts_with("  ") || line.contains(['{', '}', '[', ']'])
}
