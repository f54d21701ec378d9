//! Native programs that suites run.
//!
//! `cargo test` builds them beside the tests of all crates. To ask for one of them alone is to ask for other features, and so to
//! compile half of the workspace once more: that is done only where those tests are not wanted.

use super::Options;
use crate::process::{dev_cargo, executable, output};
use anyhow::{Context, Result, anyhow};
use std::path::PathBuf;
use std::sync::LazyLock;

/// The path of a package's program. Builds what is not built yet.
pub fn program(package: &str, name: &str, options: Options) -> Result<PathBuf> {
    if options.native {
        return beside_tests(name);
    }
    let alone = ["build", "-p", package, "--bin", name, "--all-features"];
    find(&build(&alone)?, name)
}

/// The same where the tests of all crates are built anyway.
pub fn beside_tests(name: &str) -> Result<PathBuf> {
    find(with_tests()?, name)
}

/// Cargo's messages on the tests of all crates. It is asked once: a second call would wait for whatever else it is compiling.
pub fn with_tests() -> Result<&'static str> {
    static BUILT: LazyLock<Result<String>> = LazyLock::new(|| build(&["test", "--no-run"]));
    BUILT.as_deref().map_err(|error| anyhow!("{error:#}"))
}

fn build(args: &[&str]) -> Result<String> {
    let format = ["--quiet", "--message-format", "json-render-diagnostics"];
    output(dev_cargo().args(args).args(format))
}

fn find(messages: &str, name: &str) -> Result<PathBuf> {
    executable(messages, name).with_context(|| format!("cargo built no program `{name}`"))
}
