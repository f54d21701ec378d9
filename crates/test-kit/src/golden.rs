//! Golden files: compares a test's output with a reviewed recording. Set `UPDATE=1` to re-record.

use std::fs;
use std::path::Path;

/// Whether golden files are written instead of compared.
#[must_use]
pub fn updating() -> bool {
    std::env::var_os("UPDATE").is_some_and(|value| value == "1")
}

/// Compares a text with its golden file, or records it.
///
/// # Panics
/// If the texts differ, showing the first differing line, or if the file cannot be written.
pub fn assert_matches(path: &Path, got: &str) {
    if updating() {
        fs::create_dir_all(path.parent().unwrap_or(path)).expect("its folder can be created");
        fs::write(path, got).expect("a golden file can be written");
        return;
    }
    let expected = fs::read_to_string(path).unwrap_or_default();
    if let Some(line) = expected.lines().zip(got.lines()).position(|(a, b)| a != b) {
        let at = |text: &str| text.lines().nth(line).unwrap_or_default().to_string();
        panic!(
            "{}:{}\nexpected {}\ngot      {}\nUPDATE=1 records it anew",
            path.display(),
            line + 1,
            at(&expected),
            at(got)
        );
    }
    assert!(
        expected == got,
        "{}: one is the beginning of the other; UPDATE=1 records it anew",
        path.display()
    );
}
