//! The metrics that a challenge can use.

use test_kit::Judged;

use crate::cluster::ClusterWorld;
use crate::etcd::EtcdWorld;
use crate::wal::WalWorld;

const WRITES: &str = "put app/a 1\nput app/b 2\nput other 3\nput app/a 4";
const STORE: &str = "value app/a = 4; value x = none; version app/a = 2; version x = none; created app/a = 2;
                     modified app/a = 5; keys = 3; keys app/ = 2; keys x = 0; revision = 5; size = unknown";

#[test]
fn every_world_with_a_store_measures_its_keys_alike() {
    Judged::<EtcdWorld>::new(1, WRITES).has(STORE);
    Judged::<ClusterWorld>::new(1, WRITES).has(STORE);
    Judged::<WalWorld>::new(1, WRITES).has(STORE);
}

#[test]
fn leases_watches_and_compaction_are_measured() {
    Judged::<EtcdWorld>::new(1, "put a 1\n@w watch a\n@x lock jobs\ncompaction 2")
        .has("watches = 1; leases = 1; ttl a = none; oldest-revision = 2");
    Judged::<EtcdWorld>::new(
        1,
        "lease grant 60\nput a 1 --lease=694d000000000004\nsleep 10500ms",
    )
    .has("ttl a = 49");
    Judged::<ClusterWorld>::new(
        1,
        "lease grant 60\nput a 1 --lease=32695410dcc0ca06\ncompaction 2\nwait 10500ms",
    )
    .has("ttl a = 49; leases = 1; oldest-revision = 2");
}

#[test]
fn a_member_that_is_down_has_no_store_to_measure() {
    Judged::<WalWorld>::new(1, "put a 1").has("records = 12; applied-index = 5");
    Judged::<WalWorld>::new(1, "put a 1\ncrash")
        .has("value a = none; keys = none; revision = none; applied-index = none");
    Judged::<ClusterWorld>::new(1, "put a 1\npower off")
        .has("value a = none; keys = none; leases = none");
}

#[test]
fn a_cluster_s_members_and_faults_are_measured() {
    Judged::<ClusterWorld>::new(1, "kill m3\nput a 1\ndel a\nfill m2").has("role m1 = leader; role m2 = follower; role m3 = down; role m9 = none; term m1 = 2; last-index m1 = 10;
         last-index m3 = 8; leader-wal a = none; leader-wal-index a = 10; leader-wal-index b = none; full = 1;
         stopped = 1; partitions = 0; last-command = ok");
    Judged::<ClusterWorld>::new(1, "stop m2\nrestart m2\ntrue && partition m3")
        .has("stopped = 1; partitions = 1");
    for command in [
        "partition m1\nput a 1",
        "put a 1 &",
        "restart m1",
        "get a --rev=99",
    ] {
        Judged::<ClusterWorld>::new(1, command).has("last-command = failed");
    }
}
