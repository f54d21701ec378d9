//! `conform <suite> [dir]`: runs a conformance suite on the cases of a directory.
//!
//! A suite compares an engine with reference data: a real program's recorded responses, or independently computed
//! results. The directory has the format described in the suite's README; the default is the cases in this repository.
//! Others can thus check the engines on their own data. Third-party cases are not included in the repository, and their
//! suite is reported as 'not run' if they are missing.
//!
//! Each mismatch is printed with the expected and the actual value. The last line is `N passed, N failed`, and the exit
//! code is 0 only if something ran and nothing failed.
//!
//! ```text
//! main.rs        the list of suites, the command line
//! <suite>.rs     one file per suite: pub fn run(dir: &Path) -> Report
//! ../report.rs   a suite's report, and how it reads its cases
//! ```
//!
//! A new suite is a file, a `mod` line and an entry in [`SUITES`].
//!
//! Other projects' files go into these subfolders of `EXTERNAL_CASES`:
//!
//! - `raft/interaction`, `raft/quorum`, `raft/confchange`: the `.txt` files of `testdata/`,
//!   `quorum/testdata/` and `confchange/testdata/` in <https://github.com/etcd-io/raft> at commit
//!   `cdfbeed3`. We run 26 of its 41 scripts, and the others may use commands that we lack.
//! - `own-code/histories`: the test histories of Knossos, Porcupine and Elle, with an index of
//!   their verdicts that you write (see `histories.rs`).
//! - `traces-public`: exports of Jaeger, OpenTelemetry, Tempo or Zipkin, with what another reader
//!   found in them (see `traces_public.rs`).

mod clients;
mod etcd;
mod etcdctl;
mod go;
mod histories;
mod ids;
mod pipeline;
mod queue;
mod raft;
mod redis;
mod replication;
mod resilience;
mod search;
mod server;
mod shuffle;
mod sql;
mod timers;
mod traces_public;
mod tracing;
mod transactions;
mod wal;
mod zookeeper;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use tests::report::Report;

/// The variable that names the folder of other projects' cases.
const EXTERNAL_CASES: &str = "EXTERNAL_CASES";

/// One suite: its name on the command line, where its cases are, and what runs them.
struct Suite {
    name: &'static str,
    about: &'static str,
    /// The default directories of cases, relative to the repository root, or to [`EXTERNAL_CASES`] if they are foreign.
    cases: &'static [&'static str],
    /// The project that owns the cases, if they are not included in this repository.
    foreign: Option<&'static str>,
    run: fn(&Path) -> Report,
    /// Starts the real program and compares the engine with it. Receives the arguments after `--live`.
    live: Option<fn(&[String]) -> Report>,
}

/// All suites, in alphabetical order.
const SUITES: &[Suite] = &[
    Suite {
        name: "clients",
        about: "Go clients of etcd and Redis: recorded programs, planted bugs and their fixed twins",
        cases: &["tests/conformance/clients"],
        foreign: None,
        run: clients::run,
        live: None,
    },
    Suite {
        name: "etcd",
        about: "the MVCC store behind its JSON gateway against traces of a real etcd",
        cases: &["tests/conformance/etcd", "tests/conformance/etcd-3.5"],
        foreign: None,
        run: etcd::run,
        live: Some(etcd::live::run),
    },
    Suite {
        name: "etcdctl",
        about: "command lines against terminal sessions of a real etcdctl",
        cases: &["tests/conformance/etcd", "tests/conformance/etcd-3.5"],
        foreign: None,
        run: etcdctl::run,
        live: Some(etcdctl::live::run),
    },
    Suite {
        name: "go",
        about: "goroutines: every recorded outcome of real Go is among those of all orders",
        cases: &["tests/conformance/go"],
        foreign: None,
        run: go::run,
        live: None,
    },
    Suite {
        name: "histories",
        about: "linearizability: verdicts and first violations of histories from Knossos and Porcupine",
        cases: &["own-code/histories"],
        foreign: Some("histories from Knossos, Porcupine and Elle"),
        run: histories::run,
        live: None,
    },
    Suite {
        name: "ids",
        about: "ids: recorded runs of bwmarrin/snowflake and sony/sonyflake",
        cases: &["tests/conformance/ids"],
        foreign: None,
        run: ids::run,
        live: None,
    },
    Suite {
        name: "queue",
        about: "message queues: recorded sessions of nsqd and JetStream, cursors, group commit",
        cases: &["tests/conformance/queue"],
        foreign: None,
        run: queue::run,
        live: None,
    },
    Suite {
        name: "pipeline",
        about: "pipelines: computed crashes of an agent, transaction pools and backoff",
        cases: &["tests/conformance/pipeline"],
        foreign: None,
        run: pipeline::run,
        live: None,
    },
    Suite {
        name: "raft",
        about: "Raft: the data-driven tests of etcd-raft, byte for byte",
        cases: &["raft"],
        foreign: Some("the data-driven tests of github.com/etcd-io/raft"),
        run: raft::run,
        live: None,
    },
    Suite {
        name: "redis",
        about: "Redis and redis-cli: recorded terminal sessions, with replication and fail-over",
        cases: &["tests/conformance/redis"],
        foreign: None,
        run: redis::run,
        live: Some(redis::live::run),
    },
    Suite {
        name: "replication",
        about: "clocks, quorums, siblings, SWIM and CRDTs: recordings of Yjs and memberlist, computed cases",
        cases: &["tests/conformance/replication"],
        foreign: None,
        run: replication::run,
        live: None,
    },
    Suite {
        name: "resilience",
        about: "balancers, rate limits, circuit breakers, backoff: recorded runs of nginx, HAProxy, Go, Java",
        cases: &["tests/conformance/resilience"],
        foreign: None,
        run: resilience::run,
        live: None,
    },
    Suite {
        name: "search",
        about: "search: inverted lists, phrases, boolean queries by brute force; elasticsql's SQL to DSL",
        cases: &["tests/conformance/search"],
        foreign: None,
        run: search::run,
        live: None,
    },
    Suite {
        name: "server",
        about: "a whole etcd, alone and as a cluster of three: quota, crashes, members, snapshots",
        cases: &["tests/conformance/server"],
        foreign: None,
        run: server::run,
        live: None,
    },
    Suite {
        name: "shuffle",
        about: "shuffles: exact distributions, recorded runs of Go, V8 and Rust",
        cases: &["tests/conformance/shuffle"],
        foreign: None,
        run: shuffle::run,
        live: None,
    },
    Suite {
        name: "sql",
        about: "distributed SQL: MariaDB's answers and errors, TiDB's plan trees, tasks per region",
        cases: &["tests/conformance/sql"],
        foreign: None,
        run: sql::run,
        live: None,
    },
    Suite {
        name: "timers",
        about: "timers: recorded schedules, placements of a real wheel, traces of Go's heaps",
        cases: &["tests/conformance/timers"],
        foreign: None,
        run: timers::run,
        live: None,
    },
    Suite {
        name: "traces-public",
        about: "trace readers: Jaeger, OTLP, Tempo and Zipkin files that other projects exported",
        cases: &["traces-public"],
        foreign: Some("trace files from Jaeger, Zipkin, Grafana and other projects"),
        run: traces_public::run,
        live: None,
    },
    Suite {
        name: "tracing",
        about: "traces: critical paths as in CRISP, clock skew as in Jaeger, and W3C traceparent",
        cases: &["tests/conformance/tracing"],
        foreign: None,
        run: tracing::run,
        live: None,
    },
    Suite {
        name: "transactions",
        about: "isolation levels, locks and prepared transactions: interleavings recorded from PostgreSQL and MariaDB",
        cases: &["tests/conformance/transactions"],
        foreign: None,
        run: transactions::run,
        live: None,
    },
    Suite {
        name: "wal",
        about: "etcd's write-ahead log: recorded directories, and what a start makes of damaged ones",
        cases: &["tests/conformance/wal"],
        foreign: None,
        run: wal::run,
        live: None,
    },
    Suite {
        name: "zookeeper",
        about: "ZooKeeper, zkCli.sh and the lock recipe: recorded sessions",
        cases: &["tests/conformance/zookeeper"],
        foreign: None,
        run: zookeeper::run,
        live: None,
    },
];

fn main() -> ExitCode {
    let args: Vec<String> = std::env::args().skip(1).collect();
    match args
        .iter()
        .map(String::as_str)
        .collect::<Vec<_>>()
        .as_slice()
    {
        [] | ["-h" | "--help"] => {
            println!("{}", help());
            ExitCode::SUCCESS
        }
        // For `cargo xtask test`, which runs each suite in turn.
        ["--list"] => {
            for suite in SUITES {
                let live = suite.live.map_or("", |_| " live");
                let foreign = suite.foreign.map_or("", |_| " foreign");
                println!("{}{live}{foreign}", suite.name);
            }
            ExitCode::SUCCESS
        }
        [name, rest @ ..] => match SUITES.iter().find(|suite| suite.name == *name) {
            Some(suite) => run(suite, rest),
            None => refuse(&format!("there is no suite `{name}`\n\n{}", help())),
        },
    }
}

fn run(suite: &Suite, args: &[&str]) -> ExitCode {
    let report = match args {
        [] => run_default_cases(suite),
        ["--live", rest @ ..] => match suite.live {
            Some(live) => live(&rest.iter().map(ToString::to_string).collect::<Vec<_>>()),
            None => {
                return refuse(&format!(
                    "the suite `{}` has no live peer to be held against",
                    suite.name
                ));
            }
        },
        [dir] if !dir.starts_with('-') => match Path::new(dir) {
            path if path.is_dir() => (suite.run)(path),
            _ => return refuse(&format!("`{dir}` is not a directory")),
        },
        _ => {
            return refuse(&format!(
                "expected one directory or --live, got `{}`",
                args.join(" ")
            ));
        }
    };
    report.finish()
}

/// Runs the suite on its default directories.
fn run_default_cases(suite: &Suite) -> Report {
    let mut report = Report::default();
    for cases in suite.cases {
        let external = suite.foreign.and(std::env::var_os(EXTERNAL_CASES));
        let dir = external.map_or_else(root, PathBuf::from).join(cases);
        match suite.foreign {
            Some(whose) if !dir.is_dir() => {
                let why = format!(
                    "there is no {cases} in {EXTERNAL_CASES}. Its cases are {whose}; docs/fidelity.md says how to get them"
                );
                report.not_run(suite.name, why);
            }
            _ => report.add((suite.run)(&dir)),
        }
    }
    report
}

/// The repository root, to which the default directories are relative.
fn root() -> PathBuf {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR"));
    tests
        .parent()
        .expect("the tests folder lies in the root")
        .to_path_buf()
}

fn refuse(why: &str) -> ExitCode {
    eprintln!("{why}");
    ExitCode::from(2)
}

fn help() -> String {
    let mut text = String::from(
        "Usage: conform <suite> [dir]          run the suite on the cases in dir\n       \
                conform <suite> --live [..]    hold the engine against the real program\n       \
                conform --list                 the names of the suites\n\nSuites:\n",
    );
    for suite in SUITES {
        let not_ours = suite
            .foreign
            .map_or("", |_| " in $EXTERNAL_CASES (not part of the repository)");
        text += &format!(
            "  {:13} {}\n                cases: {}{not_ours}\n",
            suite.name,
            suite.about,
            suite.cases.join(", ")
        );
    }
    text + "\nEnds with the line `N passed, N failed`; exit code 0 if something ran and nothing failed, else 1 (2: bad usage)."
}
