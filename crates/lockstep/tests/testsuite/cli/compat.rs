//! The files that users wrote for an earlier release still work: see tests/compat/README.md.

use super::{Shell, assert_has};
use std::fs;
use std::path::Path;
use tempfile::TempDir;

/// A shell with a copy of this folder of a release, since `record` rewrites its files.
fn shell_with(release: &str, folder: &str) -> Shell {
    let shell = Shell(TempDir::new().unwrap());
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/compat");
    copy(
        &releases.join(release).join(folder),
        &shell.0.path().join(folder),
    );
    shell
}

fn copy(from: &Path, to: &Path) {
    if from.is_file() {
        fs::copy(from, to).unwrap();
        return;
    }
    fs::create_dir(to).unwrap();
    for entry in fs::read_dir(from).unwrap() {
        let name = entry.unwrap().file_name();
        copy(&from.join(&name), &to.join(&name));
    }
}

/// The violated property, then each line's servers, terms and times. A reworded line may have them in another order.
fn facts(text: &str) -> (&str, Vec<Vec<&str>>) {
    let (_, finding) = text.split_once("Safety violation: ").expect(text);
    let (finding, _) = finding.split_once("Replay: ").expect(text);
    let (property, details) = finding.split_once('\n').expect(text);
    let lines = details.lines().map(|line| {
        let mut numbers: Vec<_> = line
            .split(|letter: char| !letter.is_alphanumeric() && letter != '.')
            .map(|word| word.trim_end_matches('.'))
            .filter(|word| word.contains(|letter: char| letter.is_ascii_digit()))
            .collect();
        numbers.sort_unstable();
        numbers
    });
    let lines = lines.filter(|numbers| !numbers.is_empty());
    (property, lines.collect())
}

#[test]
fn a_course_of_c4a430c_is_recorded_and_passes_the_check() {
    let shell = shell_with("c4a430c", "course");
    shell.expect(0, "record course");
    assert_has(&shell.expect(0, "check course"), "2 lessons: no errors");
}

#[test]
fn a_raft_replay_of_c4a430c_finds_the_same_violation() {
    let shell = shell_with("c4a430c", "raft");
    let stored = shell.read("raft/finding.txt");
    let (_, replay) = stored.split_once("Replay: lockstep ").unwrap();
    assert_eq!(facts(&shell.expect(1, replay)), facts(&stored));
}
