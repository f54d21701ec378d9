//! The files that users wrote for an earlier release still work: see tests/compat/README.md.

use super::{Shell, assert_has};
use std::fs;
use std::path::Path;
use tempfile::TempDir;

const VIOLATION: &str = "Safety violation: ";

/// A shell with a copy of this folder of a release, since `record` rewrites its files.
fn shell_with(release: &str, folder: &str) -> Shell {
    let shell = Shell(TempDir::new().unwrap());
    let releases = Path::new(env!("LOCKSTEP_ROOT")).join("tests/compat");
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
    for entry in folders::list(from).unwrap() {
        copy(entry.path(), &to.join(entry.file_name()));
    }
}

/// Runs the replay command that ends a stored output. Returns that output and today's.
fn replay(shell: &Shell, file: &str, exit_code: i32) -> (String, String) {
    let stored = shell.read(file);
    let (_, command) = stored.split_once("Replay: lockstep ").unwrap();
    // Every second piece was in quotes.
    let pieces = command.split('\'').enumerate();
    let args = pieces.flat_map(|(index, piece)| {
        if index % 2 == 1 {
            vec![piece]
        } else {
            piece.split_whitespace().collect()
        }
    });
    let output = shell.command(".", "").args(args).output().unwrap();
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(exit_code), "{file}: {printed}");
    (stored, printed)
}

/// The name of a Raft finding, then each line's servers, terms and times. A reworded line may have them in another order.
fn facts<'a>(text: &'a str, kind: &str) -> (&'a str, Vec<Vec<&'a str>>) {
    let (_, finding) = text.rsplit_once(kind).expect(text);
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

/// The finding may have gained lines, such as the steps that led to it, but must have all of the stored ones in order.
fn assert_same_finding(shell: &Shell, file: &str, exit_code: i32, kind: &str) {
    let (stored, printed) = replay(shell, file, exit_code);
    let (stored_name, stored_lines) = facts(&stored, kind);
    let (name, lines) = facts(&printed, kind);
    assert_eq!(name, stored_name);
    let mut lines = lines.iter();
    for line in &stored_lines {
        assert!(lines.any(|now| now == line), "no {line:?} in {printed}");
    }
}

#[test]
fn a_course_of_c4a430c_is_recorded_and_passes_the_check() {
    let shell = shell_with("c4a430c", "course");
    shell.expect(0, "record course");
    assert_has(&shell.expect(0, "check course"), "2 lessons: no errors");
}

#[test]
fn the_courses_of_64cab4c_9ec9dfd_and_de0813f_are_recorded_and_pass_the_check() {
    for release in ["64cab4c", "9ec9dfd", "de0813f"] {
        let shell = shell_with(release, "course");
        shell.expect(0, "record course");
        assert_has(&shell.expect(0, "check course"), "1 lesson: no errors");
    }
}

#[test]
fn a_course_of_9bbcf18_passes_the_check_and_its_submissions_keep_their_marks() {
    let shell = shell_with("9bbcf18", "course");
    let release = Path::new(env!("LOCKSTEP_ROOT")).join("tests/compat/9bbcf18");
    let submissions = shell.0.path().join("submissions");
    copy(&release.join("submissions"), &submissions);
    shell.expect(0, "record course");
    assert_has(&shell.expect(0, "check course"), "no errors");
    let marks = shell.expect(0, "grade submissions --course course --questions");
    let rows: Vec<Vec<&str>> = marks
        .lines()
        .map(|it| it.split_whitespace().collect())
        .collect();
    for row in [
        &["a.json", "Student", "A", "1", "0", "1/2"][..],
        &["b.md", "0", "-", "0/2"],
        &["slots/fires", "1", "2"],
    ] {
        assert!(rows.iter().any(|it| it.starts_with(row)), "{marks}");
    }
}

#[test]
fn a_won_game_of_de0813f_earns_the_mark_that_it_replaces_and_a_half_played_one_none() {
    for (saved_work, expected) in [
        ("revisions.en.notebook.md", &["revisions/restore"][..]),
        ("hashed-wheel.zh.notebook.md", &[]),
    ] {
        let shell = shell_with("de0813f", saved_work);
        assert_has(&shell.expect(0, "grade ."), "Graded 1 of 1");
        let csv = shell.read("grades.csv");
        let (header, row) = csv.split_once('\n').unwrap();
        let cells = header.split(',').zip(row.split(','));
        let earned = cells.filter(|&(column, mark)| column.contains('/') && mark == "1");
        let earned: Vec<&str> = earned.map(|(column, _)| column).collect();
        assert_eq!(earned, expected, "{csv}");
    }
}

#[test]
fn a_raft_replay_of_c4a430c_finds_the_same_violation() {
    let (stored, printed) = replay(&shell_with("c4a430c", "raft"), "raft/finding.txt", 1);
    assert_eq!(facts(&printed, VIOLATION), facts(&stored, VIOLATION));
}

#[test]
fn the_raft_replays_of_6cf24de_keep_their_findings_and_exit_codes() {
    let shell = shell_with("6cf24de", "raft");
    assert_same_finding(&shell, "raft/minority-agreement.txt", 1, VIOLATION);
    assert_same_finding(&shell, "raft/long-conflict.txt", 3, "Missed deadline: ");
}

#[test]
fn the_client_cases_of_6cf24de_break_the_same_rule_at_the_same_line() {
    let shell = shell_with("6cf24de", "clients");
    for file in ["clients/lock.txt", "clients/watch.txt"] {
        let (stored, printed) = replay(&shell, file, 1);
        let rule_and_line = stored.lines().nth(1).unwrap().trim();
        assert_has(&printed, rule_and_line);
    }
}
