//! The metrics that a course can use in the worlds `raft`, `etcd`, `cluster` and `wal`.

use labs::cluster::ClusterWorld;
use labs::etcd::EtcdWorld;
use labs::raft::RaftWorld;
use labs::wal::WalWorld;
use lesson::{Entry, JudgedRun, Value, World, parse_script};

/// Asserts each `metric = value` after the commands. Both lists are separated by `;`. A metric must also exist in a fresh
/// world, where `lockstep check` looks for it.
#[track_caller]
fn measures<W: World>(commands: &str, expected: &str) {
    let start = W::new(1);
    let mut world = start.clone();
    let commands = parse_script::<W>(&commands.replace("; ", "\n")).expect("valid commands");
    let run = |command| Entry {
        outcome: world.apply(&command),
        command,
    };
    let log: Vec<Entry<W>> = commands.into_iter().map(run).collect();
    let measure = |metric, world, log| {
        W::measure(
            metric,
            &JudgedRun {
                start: &start,
                world,
                log,
            },
        )
    };
    for line in expected.split(';') {
        let (metric, wanted) = line.trim().split_once(" = ").expect("metric = value");
        let got = match measure(metric, &world, &log).map(|it| it.value) {
            None => "unknown".to_string(),
            Some(Value::Missing) => "none".to_string(),
            Some(Value::Number(number, _)) => number.to_string(),
            Some(Value::Text(text)) => text,
        };
        assert_eq!(got, wanted, "{metric}");
        assert_eq!(
            measure(metric, &start, &[]).is_none(),
            wanted == "unknown",
            "{metric}"
        );
    }
}

#[test]
fn a_raft_node_s_role_term_and_log_are_measured() {
    measures::<RaftWorld>(
        "start 3 leader=1; partition 3; write a 1 x; run 1; snapshot 2; campaign 3; write a 1 y; write b 1 z",
        "role 1 = leader; role 2 = follower; role 3 = candidate; role 4 = none; role x = unknown;
         term 1 = 1; term 3 = 2; term 0 = none; vote 2 = n1; vote 3 = n3; leader 2 = n1; leader 3 = none;
         log 1 = x, y, z; log 3 = none; copies z b = 1; copies z a = 0; last-index 1 = 5; commit-index 1 = 3; applied-index 3 = 2;
         snapshot-index 2 = 3; in-flight = 2; peers 1 = 1; peers 3 = 0; colour 1 = unknown",
    );
    measures::<RaftWorld>(
        "start 3 prevote=on; crash 1; campaign 2; partition 2->3",
        "role 1 = down; role 2 = pre-candidate; vote 3 = none; peers 2 = 2",
    );
}

#[test]
fn raft_s_membership_rules_and_safety_are_measured() {
    measures::<RaftWorld>(
        "start 4 voters=3 leader=1; learner 4; run 3",
        "voters = n1, n2, n3; learners = n4; rules.off = 0; violations = 0",
    );
    measures::<RaftWorld>(
        "start 5 voters=3 leader=1; rule one-voter-at-a-time off; change auto v4 v5; run 3",
        "learners = none; violations = 1; rules.off = 1; rules.off except one-voter-at-a-time = 0;
         rules.off except one-vote-per-term = 1; rules.off except typo = unknown",
    );
}

#[test]
fn an_earlier_write_does_not_answer_for_the_last_one() {
    let first = "start 3 leader=1; write z 1 9; run 1";
    measures::<RaftWorld>("run 1", "last-write = none");
    measures::<RaftWorld>(first, "last-write = acknowledged");
    for (fault, outcome) in [("partition 1", "unacknowledged"), ("crash 1", "refused")] {
        measures::<RaftWorld>(
            &format!("{first}; {fault}; write z 1 9; run 3"),
            &format!("acked z 9 = 1; last-write = {outcome}"),
        );
    }
}

#[test]
fn requests_are_told_apart_by_client_node_and_value() {
    measures::<RaftWorld>(
        "start 3 leader=1; write d 3 x; crash 3; retry d 1; run 2; read c 2 index; run 2",
        "disconnects d = 1; recovered d x = 1; recovered d y = 0; recovered c x = 0; asked d = n1, n3; asked e = none;
         quorum-reads 2 x = 1; quorum-reads 2 x c = 1; quorum-reads 2 x d = 0",
    );
    measures::<RaftWorld>(
        "start 3 leader=1 lease=on; partition 1; tick 3 10; campaign 2; deliver all; write b 2 x; deliver all; read c 1 lease",
        "stale-lease-reads = 1; stale-lease-reads 1 = 1; stale-lease-reads 2 = 0",
    );
}

#[test]
fn a_value_that_was_written_again_is_not_a_backward_read() {
    let new = "start 3 leader=1; write a 1 old; run 1; write a 1 new; deliver 1->3; deliver 3->1; read c 1 local";
    measures::<RaftWorld>(
        &format!("{new}; read c 2 local"),
        "backward-reads c new old = 1",
    );
    measures::<RaftWorld>(
        &format!("{new}; write a 1 old; run 1; read c 2 local"),
        "last-reads c = new, old; backward-reads c new old = 0",
    );
}

const WRITES: &str = "put app/a 1; put app/b 2; put other 3; put app/a 4";
const STORE: &str = "value app/a = 4; value x = none; version app/a = 2; version x = none; created app/a = 2;
                     modified app/a = 5; keys = 3; keys app/ = 2; keys x = 0; revision = 5; size = unknown";

#[test]
fn every_world_with_a_store_measures_its_keys_alike() {
    measures::<EtcdWorld>(WRITES, STORE);
    measures::<ClusterWorld>(WRITES, STORE);
    measures::<WalWorld>(WRITES, STORE);
}

#[test]
fn leases_watches_and_compaction_are_measured() {
    measures::<EtcdWorld>(
        "put a 1; @w watch a; @x lock jobs; compaction 2",
        "watches = 1; leases = 1; ttl a = none; oldest-revision = 2",
    );
    measures::<EtcdWorld>(
        "lease grant 60; put a 1 --lease=694d000000000004; sleep 10500ms",
        "ttl a = 49",
    );
    measures::<ClusterWorld>(
        "lease grant 60; put a 1 --lease=32695410dcc0ca06; compaction 2; wait 10500ms",
        "ttl a = 49; leases = 1; oldest-revision = 2",
    );
}

#[test]
fn a_member_that_is_down_has_no_store_to_measure() {
    measures::<WalWorld>("put a 1", "records = 12; applied-index = 5");
    measures::<WalWorld>(
        "put a 1; crash",
        "value a = none; keys = none; revision = none; applied-index = none",
    );
    measures::<ClusterWorld>(
        "put a 1; power off",
        "value a = none; keys = none; leases = none",
    );
}

#[test]
fn a_cluster_s_members_and_faults_are_measured() {
    measures::<ClusterWorld>(
        "kill m3; put a 1; del a; fill m2",
        "role m1 = leader; role m2 = follower; role m3 = down; role m9 = none; term m1 = 2; last-index m1 = 10;
         last-index m3 = 8; leader-wal a = none; leader-wal-index a = 10; leader-wal-index b = none; full = 1;
         stopped = 1; partitions = 0; last-command = ok",
    );
    measures::<ClusterWorld>(
        "stop m2; restart m2; true && partition m3",
        "stopped = 1; partitions = 1",
    );
    for command in [
        "partition m1; put a 1",
        "put a 1 &",
        "restart m1",
        "get a --rev=99",
    ] {
        measures::<ClusterWorld>(command, "last-command = failed");
    }
}
