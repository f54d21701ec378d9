//! `lockstep shuffle`. The crate `shuffle-output` tests its verdicts.

use super::{Shell, assert_has};
use std::fs::File;
use tempfile::TempDir;

#[test]
fn the_exit_code_is_the_verdict() {
    let shell = Shell(TempDir::new().unwrap());
    for (text, code, part) in [
        ("map[0:5010 1:4990]", 0, "No bias found\n"),
        ("map[0:6000 1:4000]", 1, "\n  a fair shuffle     50.0% ####"),
        ("a \u{1b}[2J]\nb c\n", 2, "error: orders.txt: Line 2"),
        ("ACB\nBCA\n", 3, "Too little data\n"),
    ] {
        shell.write("orders.txt", text);
        assert_has(&shell.expect(code, "shuffle orders.txt"), part);
        let file = File::open(shell.0.path().join("orders.txt")).unwrap();
        let piped = shell.command(".", "shuffle").stdin(file).output().unwrap();
        assert_eq!(piped.status.code(), Some(code));
    }
    assert_has(&shell.expect(2, "shuffle missing.txt"), "missing.txt");
}
