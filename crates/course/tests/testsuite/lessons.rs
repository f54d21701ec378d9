//! The binary behind `cargo xtask lessons`. Each subject's own tests check all of its lessons.

use std::process::Command;

#[test]
fn check_counts_the_named_lesson_and_the_book() {
    let run = Command::new(env!("CARGO_BIN_EXE_lessons"))
        .args(["check", "timeouts"])
        .output()
        .expect("the program starts");
    let printed = String::from_utf8_lossy(&run.stdout);
    assert!(
        run.status.success() && printed.ends_with("2 passed, 0 failed\n"),
        "{printed}"
    );
}
