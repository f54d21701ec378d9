//! The time without a leader, against section 9.3 and Figure 16 of the Raft paper. A tick is 1 ms.
//!
//! The set-up is the paper's: five servers, of which two lack the last entry, and a leader that
//! crashes at a random point of a heartbeat interval of half the minimum timeout. We differ in:
//!
//! - **Disks.** Its broadcast time of 15 ms is a round trip on gigabit Ethernet plus a disk write
//!   (Ongaro's dissertation, chapter 9), and our disks take no time. `latency=1` has about its network,
//!   and `latency=7` about its broadcast time. Its typical times lie between the two.
//! - **Timers.** etcd-raft restarts a node's timer at any higher term, even if it refuses the vote. The
//!   paper does so only if it grants it. So here each candidate with a short log costs a whole timeout.
//! - **Noise.** Our clocks and fixed latencies are exact, so equal timeouts tie forever.
//! - **The end.** We stop when the winner has its votes, and the paper at its first heartbeat's arrival.

use lesson::Value;
use test_kit::Judged;
use test_kit::script::in_parts;

use raft_world::raft::RaftWorld;

const UNEQUAL_LOGS: &str = "propose 1 x\ndrop 1->4\ndrop 1->5\n";

fn start(election: u64, spread: u64, latency: u64) -> String {
    let heartbeat = election / 2;
    format!(
        "start 5 leader=1 election={election} spread={spread} heartbeat={heartbeat} latency={latency}\n"
    )
}

/// The downtimes of some seeds, in ascending order. An election that never ends is infinite.
fn downtimes(start: &str, logs: &str, seeds: u64) -> Vec<f64> {
    let script = format!("{start}{logs}crash leader\nrun until leader");
    let mut times = Vec::from_iter((1..=seeds).map(|seed| {
        let run = Judged::<RaftWorld>::accepted(seed, &script);
        match run.measure("downtime").unwrap().value {
            Value::Number(ticks, _) => ticks,
            _ => f64::INFINITY,
        }
    }));
    times.sort_by(f64::total_cmp);
    times
}

#[test]
fn equal_timeouts_take_over_ten_seconds_as_in_the_paper() {
    let times = downtimes(&start(150, 1, 7), UNEQUAL_LOGS, 1);
    assert_eq!(times, [f64::INFINITY]);
}

/// Over 1,000 seeds, the medians are 264 and 1,263.
#[test]
fn the_paper_s_median_for_5_ms_of_randomness_lies_between_our_two_networks() {
    let fast = downtimes(&start(150, 5, 1), UNEQUAL_LOGS, 31);
    assert!((200.0..287.0).contains(&fast[15]), "{fast:?}");
    // "The smallest possible downtime was about half of the minimum election timeout."
    assert!((75.0..110.0).contains(&fast[0]), "{fast:?}");
    // A request that takes longer than the range is wide cannot prevent the first split vote.
    let slow = downtimes(&start(150, 5, 7), UNEQUAL_LOGS, 5);
    assert!(slow[0] > 287.0 && slow[4] < 10_000.0, "{slow:?}");
}

/// Over 1,000 seeds, the means are 30 and 95.
#[test]
fn the_paper_s_mean_for_12_to_24_ms_lies_between_our_two_networks() {
    let [fast, slow] = [1, 7].map(|latency| {
        let times = downtimes(&start(12, 12, latency), UNEQUAL_LOGS, 30);
        times.iter().sum::<f64>() / 30.0
    });
    assert!((20.0..35.0).contains(&fast), "{fast}");
    assert!((70.0..120.0).contains(&slow), "{slow}");
}

/// Over 1,000 seeds, the worst runs take 1,473 with unequal logs, and 307 with equal ones.
#[test]
fn candidates_with_short_logs_make_our_worst_case_longer_than_the_paper_s() {
    let [unequal, equal] = [UNEQUAL_LOGS, ""].map(|logs| downtimes(&start(150, 50, 1), logs, 20));
    assert!(equal[19] < 513.0, "{equal:?}");
    assert!((513.0..1500.0).contains(&unequal[19]), "{unequal:?}");
}

#[test]
fn the_leader_crashes_without_repairing_a_log() {
    for (seed, latency) in (1..).zip([0, 1, 7]) {
        let script = format!("{}{UNEQUAL_LOGS}crash leader\nrun 8", start(30, 5, latency));
        Judged::<RaftWorld>::accepted(seed, &script).has("role 1 = down; copies x = 3");
    }
}

#[test]
fn downtime_has_a_value_only_while_a_leader_reaches_a_majority() {
    for (script, expected) in [
        ("start 3", "downtime = none"),
        (
            "start 3 leader=1 latency=2\nrun 5\nrun until leader",
            "downtime = 0 ticks",
        ),
        (
            "start 3 leader=1\npartition 1",
            "leader = n1; downtime = none",
        ),
        (
            "start 3 leader=1\npartition 1\nrun 3\nheal",
            "downtime = 3 ticks",
        ),
        (
            "start 3 leader=1\npartition 1\nrun until leader",
            "leaders = 2",
        ),
        (
            "start 3 election=2\ncrash 1\ncrash 2\nrun until leader",
            "downtime = none; ticks 3 = 200",
        ),
        (
            "start 1 election=1000 spread=1\nsettle",
            "downtime = 1000 ticks",
        ),
    ] {
        Judged::<RaftWorld>::accepted(1, script).has(expected);
    }
}

#[test]
fn waiting_for_a_leader_in_parts_is_the_same_wait() {
    // A part passes any number of quiet ticks, so only split votes make many parts.
    for (spread, latency, least) in [(40, 1, 2), (5, 7, 4), (1, 1, 4)] {
        let start = start(40, spread, latency);
        let parts = in_parts::<RaftWorld>(1, &start, &["crash leader", "run until leader"]);
        assert!(parts >= least, "spread {spread}: {parts}");
    }
}

#[test]
fn a_failover_begins_with_the_crash_of_a_leader() {
    let play = |script: &str| Judged::<RaftWorld>::accepted(1, script);
    play("start 3 leader=1\ncrash 2\nrun 40").has("failover = none; elections.failed = 0");
    play("start 3 leader=1\ncrash 1\nrun 2").has("failover = none");
    play("start 3\npartition all\ncampaign 1\ncampaign 1").has("elections.failed = 2");
    let ticks = |script: &str, metric| match play(script).measure(metric).unwrap().value {
        Value::Number(ticks, _) => ticks,
        other => panic!("{other:?}"),
    };
    let (elected, crashed) = (
        "start 3\nrun until leader",
        "\ncrash leader\nrun until leader",
    );
    let both = format!("{elected}{crashed}");
    assert_eq!(
        ticks(&both, "failover"),
        ticks(&both, "downtime") - ticks(elected, "downtime")
    );
}

#[test]
fn a_start_whose_leader_was_deposed_counts_its_elections_as_downtime() {
    let start = "start 5 leader=1 election=5 spread=10 latency=4";
    let run = Judged::<RaftWorld>::accepted(19, start);
    run.has("leader = n3");
    assert!(matches!(
        run.measure("downtime").unwrap().value,
        Value::Number(10.0.., _)
    ));
}
