//! What the world prints and refuses, beyond the tests of all worlds.

use lesson::World;
use test_kit::Judged;
use test_kit::script::{assert_prints, in_parts, last_output};

use paxos_world::paxos::PaxosWorld;

test_kit::world_tests! {
    mod paxos: paxos_world::paxos::PaxosWorld;
}

#[track_caller]
fn prints(script: &str, expected: &str) {
    assert_prints::<PaxosWorld>(&script.replace("; ", "\n"), expected);
}

#[test]
fn every_counterexample_plays_as_a_run_that_chooses_two_values() {
    for rule in ["promise", "majority", "adopt", "highest", "persist"] {
        Judged::<PaxosWorld>::accepted(1, &format!("counterexample {rule}")).has("chosen = 2");
    }
}

#[test]
fn a_delayed_message_waits_until_it_is_named() {
    let delayed = "propose p1; delay a2 a3; run";
    prints(delayed, "Promise(1): 1 of 3, no majority yet");
    prints(
        &format!("{delayed}; run"),
        "every remaining message is delayed",
    );
    prints("propose p1; deliver accept", "no message matches");
    prints(&format!("{delayed}; deliver a3; run"), "X is chosen");
}

#[test]
fn a_proposer_skips_the_ballots_that_a_rejection_rules_out() {
    prints(
        "propose p2; propose p2; deliver 4; drop; propose p1; run; propose p1",
        "Prepare(5)",
    );
    prints(&["propose p1"; 7].join("; "), "a run ends with ballot 12");
}

#[test]
fn a_restart_erases_an_acceptor_only_without_the_rule() {
    let script = "propose p1\nrun\nrestart a1\nrestart a2\npropose p2\ndrop a3\nrun";
    Judged::<PaxosWorld>::accepted(1, script).has("chosen = 1; value = X; restarts = 2");
    Judged::<PaxosWorld>::accepted(1, &format!("without persist\n{script}")).has("chosen = 2");
}

#[test]
fn a_restarted_proposer_is_misled_by_old_promises_only_if_it_reuses_its_ballot() {
    let again = "propose p1\nrun\nrestart p1\npropose p1";
    let misled = format!("{again}\nduplicate promise 1\nrun");
    Judged::<PaxosWorld>::accepted(1, &misled).has("chosen = 1; voters Y = 0; restarts = 1");
    Judged::<PaxosWorld>::accepted(1, &format!("without unique\n{misled}")).has("chosen = 2");
    prints(
        &format!("without unique; {again}; deliver"),
        "Prepare(1): rejected",
    );
}

#[test]
fn only_delivered_messages_are_duplicated_and_not_without_end() {
    prints(
        "propose p1; duplicate",
        "no matching message has been delivered",
    );
    let flood = format!("propose p1; run; {}", ["duplicate"; 25].join("; "));
    prints(&flood, "a run ends after 300 messages");
}

#[test]
fn a_run_with_every_ballot_and_every_reply_stays_below_the_limit_on_messages() {
    let longest = ["propose p1\nrun\npropose p2\nrun"; 6].join("\n");
    Judged::<PaxosWorld>::accepted(1, &format!("{longest}\nduplicate\nrun")).has("chosen = 1");
}

#[test]
fn a_short_random_wait_ends_a_duel_only_on_fast_disks() {
    let ended = [10, 30, 50].map(|disk| {
        let script = format!("backoff 0ms..4ms\nduel disk={disk}ms");
        let chooses = |&seed: &u64| {
            last_output(&mut PaxosWorld::new(seed), &script).contains("is chosen in ballot")
        };
        (1..=20).filter(chooses).count()
    });
    // The lesson on duelling proposers quotes these.
    assert_eq!(ended, [20, 7, 0]);
}

#[test]
fn a_search_runs_in_parts() {
    assert!(in_parts::<PaxosWorld>(1, "new", &["explore"]) > 1);
}

/// An experiment skips the searches.
#[test]
fn no_metric_depends_on_a_search() {
    let script = "propose p1\nrun\nduel";
    let plain = Judged::<PaxosWorld>::accepted(1, script);
    let explored = Judged::<PaxosWorld>::accepted(1, &format!("{script}\nexplore"));
    for metric in PaxosWorld::reference().metrics {
        assert_eq!(
            plain.measure(&metric.id),
            explored.measure(&metric.id),
            "{}",
            metric.id
        );
    }
}

#[test]
fn bad_input_says_what_was_expected() {
    prints("deliver prepair", "did you mean `prepare`");
    prints("deliver prepare 1 p1", "is not an acceptor");
    prints("propose p1; deliver a1 prepare", "a1 Prepare(1): promised");
    for line in ["counterexample raise", "counterexample unique"] {
        prints(line, "is not a rule that the search covers");
    }
    prints("duel disk=0ms crash", "right after `duel`");
    prints("backoff 8ms..2ms", "must not end below 8 ms");
    prints("backoff 2..8ms", "a random 2 to 8 ms");
    prints("backoff 5ms doubel", "did you mean `double`");
}
