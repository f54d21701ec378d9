//! What stays English on a Chinese page of the world `clocks`.

test_kit::stage_tests!(time_stage::ClocksStage, &["Lamport"], |command, _| command
    == "shiviz");
