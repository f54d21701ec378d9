//! What stays English on a Chinese page of the world `dynamo`.

test_kit::stage_tests!(dynamo_stage::DynamoStage, WORDS);

/// A term that Chinese engineers do not translate, the syntax of the requests, and the keys and values of the lessons and samples.
const WORDS: &[&str] = &[
    "quorum", "key", "value", "level", "sloppy", "put", "get", "del", "cart", "seat", "price",
    "milk", "eggs", "tea", "jam", "rice", "ann", "bob",
];
