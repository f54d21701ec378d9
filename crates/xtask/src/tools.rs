//! Our tools for WebAssembly: `bind`, `cut` and `wasm-test`.
//!
//! They are small programs on large libraries that the site does not use. So they have a target folder of their own, in which cargo
//! compiles them beside the site instead of waiting for its lock.

use crate::process::{self, executable, output, root};
use anyhow::{Context, Result};
use std::path::PathBuf;
use std::process::Command;

pub const ALL: [&str; 3] = ["bind", "cut", "wasm-test"];

/// A command of cargo for all of them: one build serves to run, test and lint them. Each other choice of packages has other features,
/// and would compile the libraries again.
pub fn together(verb: &str) -> Command {
    cargo(verb, &ALL)
}

/// The path of a tool, which is built if it is not up to date.
pub fn program(name: &str) -> Result<PathBuf> {
    let mut build = match process::lints_while_compiling() {
        true => together("build"),
        false => cargo("build", &[name]),
    };
    build.args(["--message-format", "json-render-diagnostics"]);
    executable(&output(&mut build)?, name)
        .with_context(|| format!("cargo built no program `{name}`"))
}

fn cargo(verb: &str, packages: &[&str]) -> Command {
    let mut command = process::dev_cargo();
    command.args([verb, "--quiet", "--target-dir"]);
    command.arg(root().join("target/wasm-tools"));
    command.args(packages.iter().flat_map(|name| ["-p", name]));
    command
}
