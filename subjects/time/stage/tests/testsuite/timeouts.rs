//! Nothing but commands and the words of a plan stays English on a Chinese page of the world `timeouts`.

test_kit::stage_tests!(
    time_stage::TimeoutsStage,
    &["check", "cancel", "retry", "fail", "succeed", "unknown"]
);
