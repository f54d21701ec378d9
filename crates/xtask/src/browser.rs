//! Runners for headless Chromium: tests compiled to WebAssembly, and scripts that drive a built site.

use crate::process::{hand_over, root};
use crate::{install, tools};
use anyhow::Result;
use std::path::{Path, PathBuf};
use std::process::{Command, ExitCode};

/// Cargo's runner for every test program of the WebAssembly target: `wasm-test-runner <file> [filter..]`.
///
/// The runner is a package of its own, for whoever only wants to see the site needs none of it. It finds chromedriver by `PATH`,
/// and the browser's flags in tests/webdriver.json (see .cargo/config.toml).
pub fn run_wasm_test(args: Vec<String>) -> Result<ExitCode> {
    install::browser()?;
    hand_over(Command::new(tools::program("wasm-test")?).args(args))
}

/// Node's own runner of tests: of a file, or of those in it that are named.
pub fn node(file: &Path, names: &[String]) -> Command {
    let mut node = Command::new("node");
    node.current_dir(root())
        .args(["--test", "--test-reporter=spec"]);
    for name in names {
        let name = regex_lite::escape(name);
        node.arg(format!("--test-name-pattern=^{name}$"));
    }
    node.arg(file);
    if let Some(program) = ourselves() {
        node.env("XTASK", program);
    }
    node
}

/// This very program, for the tests' server. Its file is gone if it was compiled anew meanwhile; Linux still has it by the number of the
/// process. Where neither is there, the tests start the server through cargo, and wait for what cargo does beside.
fn ourselves() -> Option<PathBuf> {
    let running = PathBuf::from(format!("/proc/{}/exe", std::process::id()));
    let file = std::env::current_exe().ok();
    [Some(running), file]
        .into_iter()
        .flatten()
        .find(|program| program.exists())
}
