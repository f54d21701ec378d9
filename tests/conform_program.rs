//! The `conform` program, on somebody else's cases.

use std::fs;
use std::path::Path;
use std::process::Command;

const SESSION: &str = r#"{"do": "run", "argv": ["lease", "grant", "100"], "exit": 0, "stdout": "lease 694d000000000004 granted with TTL(100s)\n"}
{"do": "run", "argv": ["lease", "keep-alive", "--once", "694d000000000004", "-w", "fields"], "exit": 0, "stdout": "\"ClusterID\" : 7\n\"MemberID\" : 8\n\"Revision\" : 1\n\"RaftTerm\" : 9\n\"ID\" : 7587720947189153796\n\"TTL\" : {{TTL}}\n"}
"#;

#[test]
fn a_session_of_another_cluster_may_leave_times_open() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("another-cluster");
    fs::create_dir_all(&folder).unwrap();
    fs::write(folder.join("lease.jsonl"), SESSION).unwrap();
    let mut conform = Command::new(env!("CARGO_BIN_EXE_conform"));
    let output = conform.arg("etcdctl").arg(&folder).output().unwrap();
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}");
    assert!(printed.ends_with("2 passed, 0 failed\n"), "{printed}");
}
