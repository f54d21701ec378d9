//! The native programs that need every world: the pre-renderer and `play`.
//!
//! `serve`, `build` and `play` compile them with the same packages and settings, so each reuses what the others built.

use crate::process::{cargo, executable, in_background, output, root};
use anyhow::{Context, Result, ensure};
use std::path::PathBuf;
use std::process::Command;

/// The path of one of these programs, which is built if it is not up to date.
pub fn program(name: &str) -> Result<PathBuf> {
    let built = output(compilation(name)?.args(super::quiet_flag()))?;
    executable(&built, name).with_context(|| format!("cargo built no binary `{name}`"))
}

/// Compiles a program on idle cores. [`program`] reports any errors.
pub fn prebuild(name: &str) {
    if let Ok(mut build) = compilation(name) {
        in_background(&mut build);
    }
}

fn compilation(name: &str) -> Result<Command> {
    let mut build = cargo();
    build.args(["build", "-p", "web", "-p", "labs", "--bin", name]);
    // Cargo has no way to switch off a profile's overrides, so each is undone.
    for package in overridden(&std::fs::read_to_string(root().join("Cargo.toml"))?)? {
        for setting in ["opt-level=0", "debug-assertions=false"] {
            build.arg(format!("--config=profile.dev.package.{package}.{setting}"));
        }
    }
    build.arg("--config=.cargo/prerender.toml");
    build.args(["--message-format", "json-render-diagnostics"]);
    Ok(build)
}

/// The keys of the table `profile.dev.package`, as they are written.
fn overridden(manifest: &str) -> Result<Vec<&str>> {
    let lines = manifest.lines();
    let table = lines.skip_while(|line| *line != "[profile.dev.package]");
    let rows = table.skip(1).take_while(|line| !line.starts_with('['));
    let rows = rows.filter(|line| !line.is_empty() && !line.starts_with('#'));
    let keys: Option<Vec<_>> = rows.map(|row| Some(row.split_once(" = {")?.0)).collect();
    let keys = keys.unwrap_or_default();
    ensure!(
        !keys.is_empty() && !manifest.contains("[profile.dev.package."),
        "Cargo.toml must list the dev overrides under [profile.dev.package], each as `name = {{ .. }}`"
    );
    Ok(keys)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_override_of_the_dev_profile_is_undone_before_the_exceptions_apply() {
        let build = compilation("play").unwrap();
        let position = |arg: &str| build.get_args().position(|it| it == arg).expect(arg);
        for package in ["sql", "sqlparser", "goroutines", "\"base64@0.23\""] {
            let reset = format!("--config=profile.dev.package.{package}.opt-level=0");
            assert!(position(&reset) < position("--config=.cargo/prerender.toml"));
        }
    }

    #[test]
    fn an_override_in_another_form_is_an_error() {
        let table = "[profile.dev.package]\n# Hot.\na = { opt-level = 1 }\n";
        assert_eq!(overridden(table).unwrap(), ["a"]);
        for other in ["b.opt-level = 1", "[profile.dev.package.b]"] {
            assert!(overridden(&format!("{table}{other}")).is_err(), "{other}");
        }
    }
}
