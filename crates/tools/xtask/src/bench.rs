//! `cargo xtask bench [area..] [--wasm]`: runs the `bench` binary natively, and with `--wasm` in a browser first.
//! `--pages` and `--weights` measure the built site instead, and `--survey` everything that users wait for.

use crate::browser::node;
use crate::build::programs::bind;
use crate::process::{WASM, cargo, delegate, dist, executable, output, root, run as must_run};
use crate::test::sizes;
use crate::{build, install};
use anyhow::{Context, Result, ensure};
use preview::{Folder, Server, Site};
use std::fs;
use std::path::PathBuf;
use std::process::{Command, ExitCode};
use std::sync::Arc;

pub(crate) const HELP: &str = "\
Usage: cargo xtask bench [area..] [--wasm]
       cargo xtask bench --survey [word..]
       cargo xtask bench --pages
       cargo xtask bench --weights

Benchmarks our engines against peer libraries in one run. For each workload it prints our time, the fastest peer, our
speed relative to it, and the goal, as soon as its area ends. The areas are the features of crates/tools/bench; by default all are measured.
Absolute times vary with the machine and its load, so compare the ratios.

  --wasm      also measure in headless Chromium, and print the slowdown of WebAssembly
  --survey    build the site and the program, time every feature at two sizes, and rank the waits; words choose rows
  --pages     measure the pages in dist/ instead: load time and responsiveness
  --weights   measure the pages in dist/ instead: their size after brotli at its highest level";

pub(crate) fn run(args: Vec<String>) -> Result<ExitCode> {
    let mut areas = Vec::new();
    let mut wasm = false;
    let mut pages = false;
    let mut weights = false;
    let mut is_survey = false;
    let mut parser = lexopt::Parser::from_args(args);
    while let Some(arg) = parser.next()? {
        use lexopt::prelude::*;
        match arg {
            Long("wasm") => wasm = true,
            Long("survey") => is_survey = true,
            Long("pages") => pages = true,
            Long("weights") => weights = true,
            Value(area) => areas.push(area.string()?),
            _ => return Err(arg.unexpected().into()),
        }
    }
    if is_survey {
        ensure!(
            !(wasm || pages || weights),
            "--survey takes no other option"
        );
        return survey(&areas);
    }
    if pages || weights {
        ensure!(
            areas.is_empty() && !wasm,
            "--pages and --weights measure the site, and cannot be combined with areas or --wasm"
        );
        ensure!(
            dist().join("index.html").is_file(),
            "there is no site in dist/: run `cargo xtask build` first"
        );
        if weights {
            sizes::print_weights(&dist())?;
        }
        return match pages {
            true => measure_pages(),
            false => Ok(ExitCode::SUCCESS),
        };
    }
    if areas.is_empty() {
        areas = all_areas()?;
    }
    let rows = if wasm {
        Some(measure_in_browser(&areas)?)
    } else {
        None
    };
    let mut native = cargo();
    native.args(["run", "--release", "-p", "bench", "--bin", "bench"]);
    native.args(features(&areas)).arg("--").args(&areas);
    if let Some(rows) = rows {
        native.arg("--wasm").arg(rows);
    }
    delegate(&mut native)
}

/// Runs the rows of tests/survey that have all of these words.
fn survey(words: &[String]) -> Result<ExitCode> {
    install_browser()?;
    build::build(build::Profile::Release)?;
    let mut compile = cargo();
    compile.args([
        "build",
        "--release",
        "-p",
        "lockstep",
        "-p",
        "bench",
        "--bins",
    ]);
    compile.args(["--no-default-features", "--features=bench/survey"]);
    compile.args(["--message-format", "json-render-diagnostics"]);
    compile.env(
        "LOCKSTEP_ASSETS",
        build::assets_dir(build::Profile::Release),
    );
    let built = output(&mut compile)?;
    let mut survey = node(&root().join("tests/survey/all.mjs"), &[]);
    for (variable, name) in [("LOCKSTEP", "lockstep"), ("BENCH", "bench")] {
        let program = executable(&built, name).with_context(|| format!("cargo built no {name}"))?;
        survey.env(variable, program);
    }
    delegate(survey.env("WORDS", words.join(" ")))
}

fn install_browser() -> Result<()> {
    install::browser()?;
    install::node()?;
    install::headless_shell();
    install::npm_ci()
}

/// Measures the built site in Chromium, with tests/e2e/speed.mjs and Lighthouse.
fn measure_pages() -> Result<ExitCode> {
    install_browser()?;
    install::npm_lighthouse()?;
    must_run(&mut node(&root().join("tests/e2e/speed.mjs"), &[]))?;
    delegate(node(&root().join("tests/lighthouse/pages.mjs"), &[]).env("TIMED", "1"))
}

/// Only the peers of the named areas are compiled.
fn features(areas: &[String]) -> [String; 2] {
    [
        "--no-default-features".to_string(),
        format!("--features={}", areas.join(",")),
    ]
}

/// Runs the benchmarks in Chromium: tests/e2e/bench.mjs opens a page that imports the program. Returns the path of the
/// results file.
fn measure_in_browser(areas: &[String]) -> Result<PathBuf> {
    install::rust(&[])?;
    install::browser()?;
    install::node()?;
    install::npm_ci()?;
    let mut compile = cargo();
    compile
        .args([
            "build",
            "--release",
            "-p",
            "bench",
            "--bin",
            "bench",
            "--target",
            WASM,
        ])
        .args(features(areas));
    compile.args(["--message-format", "json-render-diagnostics"]);
    let wasm = build::programs::artifact(&output(&mut compile)?, "bench")
        .context("cargo produced no .wasm file")?;
    let page = root().join("target/bench");
    fs::create_dir_all(&page)?;
    let bound = bind(&wasm, &page.join("bound"), build::Profile::Release)?;
    fs::write(page.join("bench.js"), bound.js)?;
    fs::write(page.join("bench.wasm"), bound.wasm)?;
    fs::write(
        page.join("index.html"),
        "<!doctype html><title>bench</title><link rel=icon href=data:,>",
    )?;
    let rows = page.join("rows.json");
    let server = Server::bind(0)?;
    let address = server.address();
    let site = Arc::new(Site::new(Folder(page)));
    std::thread::spawn(|| server.serve(site));
    let mut node = Command::new("node");
    node.arg(root().join("tests/e2e/bench.mjs"))
        .arg(format!("http://{address}/"))
        .arg(&rows);
    must_run(node.args(areas))?;
    Ok(rows)
}

/// The features of crates/tools/bench that are areas.
fn all_areas() -> Result<Vec<String>> {
    let mut features = crate::workspace::members_of_features("bench", &["default", "peers"])?;
    features.retain(|it| it != "survey");
    Ok(features)
}
