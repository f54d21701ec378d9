//! What stays English on a Chinese page of the world `timers`.

test_kit::stage_tests!(crate::TimerStage, WORDS);

const WORDS: &[&str] = &[];
