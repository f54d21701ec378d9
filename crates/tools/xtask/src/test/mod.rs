//! `cargo xtask test`: runs all test suites and lints.
//!
//! The release build starts first, since it takes longest. The native lints run in parallel with it, so that simple errors
//! show early. A failure does not stop later suites. The run ends with a table and a machine-readable summary line. A
//! suite that cannot run here is reported as 'not run' with the reason, and never counts as passed.
//!
//! The tests are compiled with clippy in place of rustc, which saves a pass over all code. So plain
//! `cargo test` shares this build only with `RUSTC_WORKSPACE_WRAPPER=clippy-driver`, which
//! `.ci/run` sets.

mod binaries;
mod budget;
mod clippy_wasm;
mod conformance;
mod deadline;
mod deny;
pub(crate) mod docs;
mod eslint;
mod external;
mod fuzz;
mod isolation;
mod mariadb;
mod native;
mod outcome;
mod platforms;
mod production;
mod program;
mod real_go;
mod retry;
mod rust;
mod serve;
mod site;
pub(crate) mod sizes;
mod subject;
mod summary;

use crate::build::calls;
use crate::process::{is_ci, lint_while_compiling, parallel_map, root};
use crate::{cpu, install, subjects};
use anyhow::{Result, ensure};
use outcome::Outcome;
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};
use summary::Row;

pub(crate) const HELP: &str = "\
Usage: cargo xtask test [suite..] [--strict] [--no-build] [--no-deadline] [--after-cargo-test]
       cargo xtask test <subject> [e2e]
       cargo xtask test --list

Runs the named suites, or all but the optional ones, partly in parallel. It ends with a table and the line
`N passed, N failed`.
Missing system dependencies (Chromium, Firefox, WebKitGTK, fonts, etcd, Redis) are
installed with apt if that needs no password. Otherwise the suite is reported as `not run`, with the command to run.
The suites that use a browser, WebAssembly or ESLint also need Node.js 26 or later, which you install yourself.

A subject is a folder of crates/algorithms/ or crates/systems/. Naming it, or one of its worlds, runs
the tests of its worlds, stages and lessons, without lints or a
site. With `e2e`, its pages in dist/ are tested in a browser too; add `site` to build them first.

The table gives each suite's wall-clock time, and on Unix its CPU time with all the processes that it started. Builds
that several suites need have their own rows: `(test build)` compiles and lints the native tests and programs, and
`(tools)` the WebAssembly tools. Any other shared crate counts for the first suite that compiles it.
Outside Linux, the time of a browser's helper processes may be missing. A run from scratch also warns of each row that
is over its budget.

  --list              list the suites and what they check, and the subjects
  --strict            exit with 1 if a suite could not run, except `external`, `deny` and `webkit` (always on if CI is set)
  --no-build          test the existing dist/
  --no-deadline       let a suite take any time; otherwise one that hangs is stopped, and fails
  --after-cargo-test  leave out `native`, whose tests `cargo test` runs";

/// A test suite: its name, its description, and its entry point.
struct Suite {
    name: &'static str,
    about: &'static str,
    run: fn(Options) -> Result<Outcome>,
}

/// The command-line options that suites need.
#[derive(Clone, Copy)]
struct Options {
    /// Whether the site is built before it is tested.
    build: bool,
    /// Whether the native tests are being built anyway, which also builds our binaries.
    native: bool,
    /// Whether the release site is built anyway.
    release: bool,
    /// Whether the programs of the quick site are built anyway.
    quick: bool,
}

const SUITES: &[Suite] = &[
    Suite {
        name: "format",
        about: "cargo fmt changes nothing",
        run: rust::format,
    },
    Suite {
        name: "site",
        about: "the release build of the site",
        run: site::build,
    },
    Suite {
        name: "clippy",
        about: "no clippy warnings for the native target",
        run: rust::clippy,
    },
    Suite {
        name: "native",
        about: "the tests of `cargo test`: engines, recordings, lessons, golden files and repository lints",
        run: native::native,
    },
    Suite {
        name: "quick",
        about: "`serve` and the unsplit quick build work in a browser (only when named)",
        run: site::quick,
    },
    Suite {
        name: "live",
        about: "engines against the real program",
        run: conformance::live,
    },
    Suite {
        name: "xtask",
        about: "tests of the build itself",
        run: rust::xtask,
    },
    Suite {
        name: "eslint",
        about: "no ESLint warnings or type errors in JavaScript, and Prettier changes no style sheet",
        run: eslint::eslint,
    },
    Suite {
        name: "deny",
        about: "security advisories, licences and sources of dependencies",
        run: deny::deny,
    },
    Suite {
        name: "conform",
        about: "engines against recorded cases, which `native` replays too (only when named)",
        run: conformance::conform,
    },
    Suite {
        name: "docs",
        about: "rustdoc builds without warnings or broken links",
        run: docs::docs,
    },
    Suite {
        name: "lessons",
        about: "every step of every lesson, which `native` checks too (only when named)",
        run: conformance::lessons,
    },
    // Late, because it waits for the release build's lock, and the suites before it can use that time.
    Suite {
        name: "wasm",
        about: "tests compiled to WebAssembly, in Node",
        run: rust::wasm,
    },
    Suite {
        name: "external",
        about: "raft and the trace readers against other projects' files, which are not in this repository",
        run: external::external,
    },
    Suite {
        name: "e2e",
        about: "the built site in Chromium, with axe",
        run: site::e2e,
    },
    Suite {
        name: "compat",
        about: "links, saved work and exports from earlier releases open without loss",
        run: site::compat,
    },
    Suite {
        name: "lighthouse",
        about: "the built site scores 100 for accessibility, best practices and SEO",
        run: site::lighthouse,
    },
    Suite {
        name: "package",
        about: "the unpacked program, without a toolchain: the site, and a course from `new` to `grade`",
        run: program::package,
    },
    Suite {
        name: "firefox",
        about: "a sample of lessons, and the laboratory, in Firefox",
        run: site::firefox,
    },
    Suite {
        name: "webkit",
        about: "a few lessons and a download in WebKit",
        run: site::webkit,
    },
    Suite {
        name: "clippy-wasm",
        about: "no clippy warnings for WebAssembly",
        run: clippy_wasm::clippy_wasm,
    },
    Suite {
        name: "serve",
        about: "`serve` gives each page of the built site its program, and follows edits",
        run: serve::serve,
    },
    Suite {
        name: "sizes",
        about: "transfer sizes against their budgets",
        run: site::sizes,
    },
    Suite {
        name: "matrix",
        about: "every page in every language, theme and width, and every world in Firefox (only when named)",
        run: site::matrix,
    },
    Suite {
        name: "production",
        about: "the lessons' production snippets, with the real tools (only when named)",
        run: production::production,
    },
    Suite {
        name: "mariadb",
        about: "random SQL statements against a real MariaDB (only when named)",
        run: mariadb::mariadb,
    },
    Suite {
        name: "real-go",
        about: "the programs of the judges' tests, run by real Go (only when named)",
        run: real_go::real_go,
    },
    Suite {
        name: "isolation",
        about: "random transactions against a real PostgreSQL and MariaDB (only when named)",
        run: isolation::isolation,
    },
    Suite {
        name: "platforms",
        about: "the programs and tests type-check for Windows and Apple silicon (only when named)",
        run: platforms::platforms,
    },
    Suite {
        name: "fuzz",
        about: "the fuzzers and random tests, at length and with fresh seeds (only when named)",
        run: fuzz::fuzz,
    },
    Suite {
        name: "install",
        about: "`cargo install --git` of the latest commit gives a working program (only when named)",
        run: program::install,
    },
];

/// Slow or redundant suites, which run only when they are named.
const OPTIONAL: [&str; 11] = [
    "quick",
    "conform",
    "lessons",
    "matrix",
    "production",
    "mariadb",
    "real-go",
    "isolation",
    "platforms",
    "fuzz",
    "install",
];

/// Suites that may be skipped even in strict mode. They need another project's test cases, a tool that takes minutes to
/// compile, and a browser that not every system packages.
const MAY_BE_MISSING: [&str; 3] = ["external", "deny", "webkit"];

/// Suites that lint, or whose builds are linted. Each compiles the same way when run alone, so it reuses the artifacts
/// of a full run.
const SHARE_BUILDS: [&str; 7] = [
    "clippy",
    "clippy-wasm",
    "native",
    "wasm",
    "quick",
    "xtask",
    "package",
];

/// Inclusive ranges of suites that run in parallel, since one alone would leave cores idle. Suites that do not need the
/// release build run alongside it, and short ones come last, so that no long suite finishes alone.
const PARALLEL_GROUPS: [(&str, &str); 2] = [("site", "external"), ("compat", "sizes")];

pub(crate) fn run(args: Vec<String>) -> Result<ExitCode> {
    let mut strict = is_ci();
    let mut options = Options {
        build: true,
        native: false,
        release: false,
        quick: false,
    };
    let mut after_cargo_test = false;
    let mut has_deadlines = true;
    let mut names = Vec::new();
    let mut subjects = subjects::all(root())?;
    let mut parser = lexopt::Parser::from_args(args);
    while let Some(arg) = parser.next()? {
        use lexopt::prelude::*;
        match arg {
            Long("list") => {
                for suite in SUITES {
                    println!("{:12} {}", suite.name, suite.about);
                }
                println!("\nsubjects, with their worlds:");
                for subject in &subjects {
                    println!("{:12} {}", subject.name, subject.worlds.join(", "));
                }
                return Ok(ExitCode::SUCCESS);
            }
            Long("strict") => strict = true,
            Long("after-cargo-test") => after_cargo_test = true,
            Long("no-deadline") => has_deadlines = false,
            Long("no-build") => options.build = false,
            Value(name) => names.push(name.string()?),
            _ => return Err(arg.unexpected().into()),
        }
    }
    subjects.retain(|subject| names.iter().any(|name| subject.is_called(name)));
    for name in &names {
        ensure!(
            SUITES.iter().any(|suite| suite.name == name)
                || subjects.iter().any(|it| it.is_called(name)),
            "there is no suite or subject `{name}`; see --list"
        );
    }
    let is_chosen = |name| match names.is_empty() {
        true => !OPTIONAL.contains(&name),
        false => names.iter().any(|it| it == name),
    };
    options.native = is_chosen("native");
    // `cargo test` has run them, and the other suites reuse its build.
    let is_chosen = |name| is_chosen(name) && !(after_cargo_test && name == "native");
    options.release = options.build && is_chosen("site");
    options.quick = options.build && is_chosen("quick");
    if SHARE_BUILDS.into_iter().any(is_chosen) {
        install::rust(&["clippy"])?;
        lint_while_compiling();
    }
    if options.release && is_chosen("clippy-wasm") {
        calls::start_recording()?;
    }
    let worlds: Vec<String> = subjects.iter().flat_map(|it| it.worlds.clone()).collect();
    let deadline = |name| match has_deadlines {
        true => deadline::of(name, after_cargo_test && names.is_empty()),
        false => Duration::MAX,
    };
    let start = Instant::now();
    let mut results = Vec::new();
    let chosen: Vec<_> = SUITES.iter().filter(|it| is_chosen(it.name)).collect();
    for neighbours in chosen
        .chunk_by(|a, b| parallel_group(a).is_some() && parallel_group(a) == parallel_group(b))
    {
        results.extend(thread::scope(|scope| {
            if names.is_empty() && neighbours[0].name == "site" {
                // The suites install what is still missing, and report any error.
                let prefetch = || {
                    install::prefetch();
                    Outcome::default()
                };
                scope
                    .spawn(move || deadline::enforce("downloads", deadline("downloads"), prefetch));
            }
            parallel_map(neighbours.to_vec(), |suite| {
                let worlds = worlds.clone();
                let run = move || match suite.name == "e2e" && !worlds.is_empty() {
                    true => site::pages_of(&worlds, options),
                    false => (suite.run)(options),
                };
                Ok(timed(suite.name, suite.about, deadline(suite.name), run))
            })
        })?);
    }
    results.sort_by_key(|row| suite_index(row.name));
    for subject in subjects {
        let name = &*subject.name.clone().leak();
        let run = move || subject::tests(&subject);
        results.push(timed(
            name,
            "its worlds, stages and lessons",
            deadline(name),
            run,
        ));
    }
    Ok(summary::print(&results, strict, start.elapsed()))
}

/// A suite's index in `SUITES`.
fn suite_index(name: &str) -> usize {
    let position = SUITES.iter().position(|suite| suite.name == name);
    position.expect("the name is a known suite")
}

/// The index of a suite's parallel group, if it has one.
fn parallel_group(suite: &Suite) -> Option<usize> {
    let at = suite_index(suite.name);
    let holds =
        |(first, last): &(&str, &str)| (suite_index(first)..=suite_index(last)).contains(&at);
    PARALLEL_GROUPS.iter().position(holds)
}

fn timed(
    name: &'static str,
    about: &str,
    deadline: Duration,
    run: impl FnOnce() -> Result<Outcome> + Send + 'static,
) -> Row {
    println!("\n== {name}: {about}");
    let start = Instant::now();
    // An error means that the suite failed before it could report counts.
    let outcome = deadline::enforce(name, deadline, move || {
        cpu::charge_to(name, run).unwrap_or_else(|error| Outcome::broken(format!("{error:#}")))
    });
    Row {
        name,
        outcome,
        wall_time: start.elapsed(),
    }
}
