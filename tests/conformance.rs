//! Replays every recording in `conformance/` through the program `conform`, as one test per suite.

use std::fs;
use std::path::Path;
use std::process::Command;

/// Defines a test for each suite, and lists their names.
macro_rules! suites {
    ($($suite:ident),+ $(,)?) => {
        const SUITES: &[&str] = &[$(stringify!($suite)),+];
        $(
            #[test]
            fn $suite() {
                replay(stringify!($suite));
            }
        )+
    };
}

suites!(
    clients,
    etcd,
    etcdctl,
    go,
    ids,
    queue,
    pipeline,
    redis,
    replication,
    resilience,
    search,
    server,
    shuffle,
    sql,
    timers,
    tracing,
    transactions,
    wal,
    zookeeper,
);

/// Runs the program, which must succeed, and returns what it printed.
fn run(conform: &mut Command) -> String {
    let output = conform.output().expect("`conform` starts");
    let printed = String::from_utf8_lossy(&output.stdout).into_owned();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{printed}{errors}");
    printed
}

fn conform(argument: &str) -> Command {
    let mut conform = Command::new(env!("CARGO_BIN_EXE_conform"));
    conform.arg(argument);
    conform
}

/// A suite that searches, as `clients` does, tries only a sample. `cargo xtask conform` tries all.
fn replay(suite: &str) {
    let printed = run(conform(suite).env("CONFORM_SAMPLE", "1"));
    // The program skips a missing or misnamed file, since somebody else's cases may be partial.
    let mut skipped = printed.lines().filter(|line| line.starts_with("not run: "));
    assert_eq!(skipped.next(), None, "{printed}");
    print!("{printed}");
}

#[test]
fn every_suite_whose_cases_are_in_the_repository_has_a_test() {
    let list = run(&mut conform("--list"));
    let own = list.lines().filter(|line| !line.ends_with(" foreign"));
    let names = own.filter_map(|line| line.split(' ').next());
    assert_eq!(Vec::from_iter(names), SUITES);
}

const SESSION: &str = r#"{"do": "run", "argv": ["lease", "grant", "100"], "exit": 0, "stdout": "lease 694d000000000004 granted with TTL(100s)\n"}
{"do": "run", "argv": ["lease", "keep-alive", "--once", "694d000000000004", "-w", "fields"], "exit": 0, "stdout": "\"ClusterID\" : 7\n\"MemberID\" : 8\n\"Revision\" : 1\n\"RaftTerm\" : 9\n\"ID\" : 7587720947189153796\n\"TTL\" : {{TTL}}\n"}
"#;

#[test]
fn a_session_of_another_cluster_may_leave_times_open() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("another-cluster");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("lease.jsonl"), SESSION).unwrap();
    let printed = run(conform("etcdctl").arg(&folder));
    assert!(printed.ends_with("2 passed, 0 failed\n"), "{printed}");
}
