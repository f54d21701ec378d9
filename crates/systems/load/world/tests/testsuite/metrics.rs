//! The metrics that a challenge can use.

use lesson::{JudgedRun, World};
use test_kit::{Judged, script};

use load_world::load::LoadWorld;
use load_world::overload::OverloadWorld;

#[test]
fn load_measures_its_settings_queues_and_latencies() {
    let play = |script| Judged::<LoadWorld>::accepted(2, script);
    play("b p2c\nrun 10s\npause 3 2s\nrun 2s").has_rounded(
        "servers = 8; clients = 100; time = 12 s; a.algorithm = random; b.algorithm = p2c; a.failed = 0;
         a.p50 = 114 ms; a.p99 = 2256 ms; a.p99.9 = 2447 ms; a.queue = 221; b.queue 4 = 23; a.requests = 9288;
         a.queue 0 = none; a.queue 9 = none; a.share 9 = none; ring 1 = 11 %; ring 9 = none",
    );
    play("speeds 2 3 1").has_rounded("weight 2 = 3; weight 4 = none; a.p50 = none; a.queue = 0");
    play("speeds 2 3 1\nweights 5 1 1").has_rounded("weight 1 = 5");
    play("queue 1\nrun 1s").has_rounded("a.failed = 367; a.success-rate = 50.2 %");
}

#[test]
fn narrowing_a_run_to_a_metric_does_not_change_it() {
    let measure = |lines, metric, is_narrowed| {
        let start = LoadWorld::new(2);
        let mut world = start.clone();
        if is_narrowed {
            world.narrow_to(&[metric]);
        }
        let log = &script::accept(&mut world, lines);
        let run = JudgedRun {
            start: &start,
            world: &world,
            log,
        };
        (LoadWorld::measure(metric, &run).unwrap().value, world)
    };
    for lines in [
        "a p2c\nqueue 3\nrun 1s\nchange load 50%\nchange b least-conn\nrun 1s",
        "run 1s\npause 2 1s\nrun 500ms\nrestart 100ms\nrun 1s",
    ] {
        for metric in [
            "a.p99",
            "b.queue",
            "a.recent-p99",
            "b.recent-failed",
            "b.share 1",
            "time",
        ] {
            let [narrowed, whole] = [true, false].map(|it| measure(lines, metric, it).0);
            assert_eq!(narrowed, whole, "{metric} after {lines}");
        }
    }
    let (_, world) = measure("run 1s", "a.p99", true);
    assert_eq!(world.times(1).requests, 0);

    // B's limit on waiting requests ends the run for A too.
    let lines = "start 32 1ms\nb fastest\nrun 10s";
    let [(narrowed, world), (whole, _)] = [true, false].map(|it| measure(lines, "a.requests", it));
    assert!(narrowed == whole && world.now_ms() < 10_000);
}

#[test]
fn a_verdict_has_the_numbers_of_the_output() {
    let bounded = Judged::<LoadWorld>::accepted(2, "load 70%\nb bounded-hash 150%\nrun 120s");
    bounded.has_rounded("b.algorithm = bounded-hash 150%; b.affinity = 74.8 %");
    assert_eq!(bounded.world().affinity(1), 74.8);
    Judged::<OverloadWorld>::accepted(42, "run 10s").has_rounded("b.p99 = 71 ms");
    Judged::<OverloadWorld>::accepted(42, "load 0%\nburst 1\nrun 1s").has_rounded("b.p99 = 4.4 ms");
}

#[test]
fn overload_measures_its_policies_and_their_state() {
    let play = |script| Judged::<OverloadWorld>::accepted(42, script);
    play("b eject 5 10s\nrefuse 3 30s\nrun 5s").has_rounded(
        "load = 70 %; servers = 8; time = 5 s; a.ejected = 0; b.ejected = 1; a.share 3 = 20.6 %; b.share 3 = 0.2 %;
         b.share 9 = none; a.queue 3 = 0; b.breaker = none; b.timeout = 500 ms",
    );
    play("b breaker 5 5s").has_rounded("b.breaker = closed; b.share 1 = none");
    play("b breaker 5 5s\nrefuse all 1s\nrun 1s").has_rounded("b.breaker = open");
    play("b retry 3\ntimeout none").has_rounded("a.retries = 0; b.retries = 3; b.timeout = none");
    play("start servers=2\nload 0%\nb degrade 10\nburst 30\nrun 1ms")
        .has_rounded("b.requests = 30; b.queue = 15; a.degraded = 0; b.degraded = 10");
}

#[test]
fn an_unfinished_request_counts_only_against_its_own_class() {
    let script = "start critical=20%\nload 150%\nb shed 20\nb retry 1 backoff=5s\nrun 2s";
    let judged = Judged::<OverloadWorld>::accepted(42, script);
    let shed = judged.world().last(1);
    assert!(shed.unfinished > 0 && shed.kinds[0].failed == 0, "{shed:?}");
    judged.has_rounded("b.success critical = 100 %; b.success other = 69.8 %");
}

#[test]
fn a_retry_storm_never_recovers_and_a_budget_does_once_the_queues_have_drained() {
    let storm = "a retry 3\nb retry 3 budget=10%\nrun 5s\npause 1-4 10s";
    let play = |end: &str| Judged::<OverloadWorld>::accepted(42, &format!("{storm}\n{end}"));
    play("run 30s").has(
        "a.recovery = none; b.recovery = 5.3 s; a.peak-retries = 1967; b.peak-retries = 202; a.goodput = 28; b.goodput = 322",
    );
    play("run 10500ms").has("a.recovery = none; b.recovery = none");
    Judged::<OverloadWorld>::accepted(42, "run 5s").has("a.recovery = none; a.peak-retries = 0");
    Judged::<OverloadWorld>::accepted(42, "refuse all 1s\nrun 3s").has("a.recovery = 0 s");
    Judged::<OverloadWorld>::accepted(42, "").has("a.goodput = none");
}

#[test]
fn load_measures_its_mean_its_peak_and_its_balance() {
    let play = |script| Judged::<LoadWorld>::accepted(2, script);
    // An M/M/1 queue at half load has a mean of twice its service time.
    play("load 50%\nb round-robin\nrun 600s").has_rounded("a.mean = 20 ms; b.imbalance = 100 %");
    play("queue 3\nrun 10s").has("a.peak-queue = 3");
    play("").has("a.mean = none; a.imbalance = none; a.peak-queue = 0");
}
