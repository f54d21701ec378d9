//! Tests of the `prerender` binary, invoked as the build invokes it.

use std::process::Command;

#[test]
fn what_cannot_be_read_is_named() {
    for (option, missing) in [
        ("--lessons", "no/such/folder"),
        ("--shell", "no-such-page.html"),
    ] {
        let run = Command::new(env!("CARGO_BIN_EXE_prerender"))
            .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/.."))
            .args([option, missing])
            .output()
            .expect("the program starts");
        let message = String::from_utf8_lossy(&run.stderr);
        assert!(
            !run.status.success() && message.contains(missing),
            "{message}"
        );
    }
}
