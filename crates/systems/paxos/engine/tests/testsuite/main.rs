//! Safety under every schedule and under random ones, and the duel's progress.

use std::collections::BTreeSet;

use fastrand::Rng;
use test_kit::seeds;

use paxos::*;

/// The nodes and every message sent, without any of the search's reductions.
#[derive(Default)]
struct Network {
    nodes: Nodes,
    sent: Vec<Message>,
}

impl Network {
    fn take(&mut self, step: Step) {
        match step {
            Step::Propose(proposer) => _ = self.nodes.propose(proposer, &mut self.sent),
            Step::Deliver(message) => {
                assert!(self.sent.contains(&message), "{message:?} was never sent");
                self.nodes.deliver(message, &mut self.sent);
            }
            Step::Restart(acceptor) => self.nodes.restart(acceptor),
        }
    }

    fn values(&self) -> BTreeSet<Value> {
        let chosen = chosen(self.sent.iter().copied());
        chosen.iter().map(|proposal| proposal.value).collect()
    }
}

/// A run with many ballots, in which messages of every kind arrive late, twice or never, and
/// any node restarts.
fn random_run(seed: u64, without: Option<Rule>) -> Network {
    let mut rng = Rng::with_seed(seed);
    let mut network = Network {
        nodes: Nodes::new(without),
        sent: Vec::new(),
    };
    network.take(Step::Propose(0));
    for _ in 0..200 {
        let oldest = network
            .sent
            .len()
            .saturating_sub(if rng.bool() { 6 } else { 30 });
        let draw = rng.u8(..21);
        if draw == 20 {
            network.nodes.restart_proposer(rng.usize(..2));
            continue;
        }
        network.take(match draw {
            0 | 1 => Step::Propose(rng.usize(..2)),
            2 => Step::Restart(rng.usize(..ACCEPTORS)),
            _ => Step::Deliver(network.sent[rng.usize(oldest..network.sent.len())]),
        });
    }
    network
}

#[test]
fn no_schedule_chooses_two_values_unless_a_rule_is_missing() {
    let outcome = Search::run(None);
    assert!(
        outcome.counterexample.is_none() && outcome.states > 1000,
        "{outcome:?}"
    );
    let lengths = Rule::SEARCHABLE.iter().map(|&rule| {
        let schedule = Search::run(Some(rule))
            .counterexample
            .expect("it is needed");
        let mut network = Network {
            nodes: Nodes::new(Some(rule)),
            sent: Vec::new(),
        };
        for step in &schedule {
            assert!(network.values().len() < 2, "{rule:?}");
            network.take(*step);
        }
        assert_eq!(network.values().len(), 2, "{rule:?}");
        schedule.len()
    });
    // A ballot takes 7 steps, or 5 with one promise. `highest` needs a third ballot that one
    // acceptor accepts, and `persist` a restart.
    assert_eq!(lengths.collect::<Vec<_>>(), [14, 10, 14, 20, 15]);
}

/// A key that confused two states, or told equal ones apart, would change these counts.
#[test]
fn each_state_is_counted_once() {
    let rules = Rule::SEARCHABLE.iter().copied().map(Some);
    let searches = [None].into_iter().chain(rules).map(Search::run);
    let states = Vec::from_iter(searches.map(|outcome| outcome.states));
    assert_eq!(states, [3285, 2649, 819, 1405, 3178, 22_884]);
}

#[test]
fn long_random_runs_choose_one_value_and_proposers_learn_only_that() {
    let mut winners = BTreeSet::new();
    for seed in seeds(300) {
        let network = random_run(seed, None);
        let values = network.values();
        assert!(values.len() < 2, "seed {seed}");
        for proposer in network.nodes.proposers {
            if let Phase::Decided(value) = proposer.phase {
                assert!(values.contains(&value), "seed {seed}");
            }
        }
        winners.extend(values);
    }
    assert_eq!(winners.len(), 2);
    for rule in Rule::ALL {
        let is_caught = (0..3000).any(|seed| random_run(seed, Some(rule)).values().len() == 2);
        assert!(is_caught, "{rule:?}");
    }
}

const USUAL: Conditions = Conditions {
    disk: 10,
    crash: false,
};

fn between(least: u32, most: u32) -> Backoff {
    Backoff {
        least,
        most,
        doubles: false,
    }
}

#[test]
fn a_fixed_backoff_ends_a_duel_only_if_it_outlasts_half_a_write() {
    for disk in [10, 200] {
        let ends = |wait| {
            Duel::run(between(wait, wait), Conditions { disk, ..USUAL }, 0)
                .chosen
                .is_some()
        };
        assert!(!ends(disk / 2 - 1), "{disk}");
        assert!(ends(disk / 2 + 1), "{disk}");
    }
    let endless = Duel::run(Backoff::default(), USUAL, 0);
    for (ballot, attempt) in (1..).zip(&endless.attempts) {
        assert_eq!(
            (attempt.ballot, attempt.prepared),
            (ballot, 25 * (u32::from(ballot) - 1))
        );
    }
}

#[test]
fn a_random_backoff_ends_a_duel_and_a_crash_costs_one_wait() {
    for seed in seeds(50) {
        assert!(
            Duel::run(between(0, 10), USUAL, seed).chosen.is_some(),
            "seed {seed}"
        );
    }
    let crashed = Duel::run(
        between(40, 40),
        Conditions {
            crash: true,
            ..USUAL
        },
        0,
    );
    let (proposal, time) = crashed.chosen.unwrap();
    assert_eq!((proposal.ballot, time), (3, 140));
}

#[test]
fn no_duel_runs_out_of_ballots() {
    for (disk, most) in [(0, 0), (1, 0), (2, 0), (2, 1), (3, 1)] {
        for seed in seeds(5) {
            let duel = Duel::run(between(0, most), Conditions { disk, ..USUAL }, seed);
            assert!(
                duel.attempts.iter().all(|attempt| attempt.ballot <= 101),
                "seed {seed}"
            );
        }
    }
}
