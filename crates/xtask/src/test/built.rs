//! Native programs that suites run.
//!
//! `cargo test` builds them beside the tests of all crates. To ask for one of them alone is to ask for other features, and so to
//! compile half of the workspace once more: that is done only where those tests are not wanted.

use super::Options;
use crate::process::{cargo, executable, output};
use anyhow::{Context, Result};
use std::path::PathBuf;

/// Where the program of a package lies. Builds what is not built yet.
pub fn program(package: &str, name: &str, options: Options) -> Result<PathBuf> {
    match options.native {
        true => beside_tests(name),
        false => built_by(
            &["build", "-p", package, "--bin", name, "--all-features"],
            name,
        ),
    }
}

/// The same where the tests of all crates are built anyway.
pub fn beside_tests(name: &str) -> Result<PathBuf> {
    built_by(&["test", "--no-run"], name)
}

fn built_by(args: &[&str], name: &str) -> Result<PathBuf> {
    let mut build = cargo();
    build.args(args);
    build.args(["--quiet", "--message-format", "json-render-diagnostics"]);
    executable(&output(&mut build)?, name)
        .with_context(|| format!("cargo built no program `{name}`"))
}
