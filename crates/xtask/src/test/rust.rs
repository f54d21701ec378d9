//! Suites that are cargo's own: format, lints, tests natively and in a browser, documentation.

use super::Options;
use super::outcome::{self, Outcome};
use crate::build::programs;
use crate::install;
use crate::process::{WASM, cargo, tee};
use crate::workspace::packages;
use anyhow::Result;
use std::process::Command;

pub fn format(_: Options) -> Result<Outcome> {
    install::rust(&["rustfmt"])?;
    check(cargo().args(["fmt", "--all", "--check"]))
}

/// The default members, then each of the others alone: xtask's large dependencies would otherwise be compiled twice, with
/// the features that the site asks for and without.
pub fn clippy(_: Options) -> Result<Outcome> {
    install::rust(&["clippy"])?;
    let mut outcome =
        check(cargo().args(["clippy", "--quiet", "--all-targets", "--", "-D", "warnings"]))?;
    for package in packages()?.iter().filter(|package| !package.is_default) {
        let name = package.name.as_str();
        outcome = outcome.and(check(cargo().args([
            "clippy",
            "--quiet",
            "--all-targets",
            "-p",
            name,
            "--",
            "-D",
            "warnings",
        ]))?);
    }
    Ok(outcome)
}

/// The programs of the site with all that they are made of, each as the site compiles it: with the feature of its package.
pub fn clippy_wasm(_: Options) -> Result<Outcome> {
    install::rust(&["clippy"])?;
    let mut outcome = Outcome::default();
    for programs in programs::packaged() {
        let programs::Program {
            package, feature, ..
        } = programs[0];
        let mut clippy = cargo();
        clippy.args(["clippy", "--quiet", "--target", WASM, "-p", package]);
        clippy.args(["--lib", "--no-default-features", "--features", feature]);
        for program in programs {
            clippy.args(["--bin", program.name]);
        }
        outcome = outcome.and(check(clippy.args(["--", "-D", "warnings"]))?);
    }
    Ok(outcome)
}

pub fn native(_: Options) -> Result<Outcome> {
    let (text, success) = tee(cargo().args(["test", "--no-fail-fast"]))?;
    Ok(Outcome::counted(outcome::of_cargo_test(&text), success))
}

pub fn xtask(_: Options) -> Result<Outcome> {
    let (text, success) = tee(cargo().args([
        "test",
        "-p",
        "xtask",
        "-p",
        "bind",
        "-p",
        "cut",
        "-p",
        "compression",
    ]))?;
    Ok(Outcome::counted(outcome::of_cargo_test(&text), success))
}

pub fn docs(_: Options) -> Result<Outcome> {
    check(
        cargo()
            .args(["doc", "--quiet", "--no-deps", "--lib"])
            .env("RUSTDOCFLAGS", "-D warnings"),
    )
}

/// Every package with a test target `browser` (`tests/browser.rs`), in the stock runner of wasm-bindgen.
pub fn wasm(_: Options) -> Result<Outcome> {
    if let Err(error) = install::rust(&[]).and_then(|()| install::browser()) {
        return Ok(Outcome::not_run(format!("{error:#}")));
    }
    let (text, success) = tee(&mut wasm_tests()?)?;
    Ok(Outcome::counted(outcome::of_cargo_test(&text), success))
}

/// The command that compiles and runs them.
pub fn wasm_tests() -> Result<Command> {
    let mut test = cargo();
    test.args(["test", "--target", WASM, "--test", "browser"]);
    test.arg("--no-fail-fast");
    let packages = packages()?;
    for package in packages.iter().filter(|it| it.has("test", "browser")) {
        test.args(["-p", &package.name]);
    }
    // The site's programs have no such tests. Named with their features, they let `quick` take the worlds as they are compiled here.
    test.args(programs::packages(crate::build::Profile::Dev));
    Ok(test)
}

/// One check: good if the program ends well.
fn check(command: &mut Command) -> Result<Outcome> {
    Ok(Outcome::of(crate::process::run(command).is_ok()))
}
