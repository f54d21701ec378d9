//! Peers that run in Python.

use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns the Python of a virtual environment that has a package.
pub(crate) fn install(folder: &Path, package: &str) -> PathBuf {
    let succeeds = |command: &mut Command| command.status().is_ok_and(|status| status.success());
    let python = folder.join("venv/bin/python");
    let has_environment = folder.join("venv/bin/pip").exists()
        || succeeds(
            Command::new("python3")
                .args(["-m", "venv"])
                .arg(folder.join("venv")),
        );
    assert!(
        has_environment,
        "this benchmark needs Python 3 with venv (on Debian: apt-get install python3-venv)"
    );
    let pip = [
        "-m",
        "pip",
        "install",
        "--quiet",
        "--disable-pip-version-check",
        "--only-binary=:all:",
        package,
    ];
    assert!(
        succeeds(Command::new(&python).args(pip)),
        "pip could not install {package}"
    );
    python
}
