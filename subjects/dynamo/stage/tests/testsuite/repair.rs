//! What stays English on a Chinese page of the world `repair`.

test_kit::stage_tests!(dynamo_stage::RepairStage, WORDS);

/// The keys and values that the lessons and samples write.
const WORDS: &[&str] = &["cart", "bread", "milk", "eggs", "tea", "jam", "old", "new"];
