//! A long command gives the same events or refusal, and the same world, whether it runs in slices or all at once.

use labs::raft::RaftWorld;
use labs::shuffle::ShuffleWorld;
use labs::tasks::TaskWorld;
use lesson::World;

/// Plays `before`, then each long line both in slices and all at once. Returns the number of slices.
fn in_parts<W: World>(seed: u64, before: &str, long: &[&str]) -> usize {
    let mut world = W::new(seed);
    let read = |line: &str| -> W::Command {
        line.parse()
            .unwrap_or_else(|error| panic!("`{line}`: {error}"))
    };
    for line in before.lines() {
        let done = world.apply(&read(line));
        done.unwrap_or_else(|refusal| panic!("`{line}`: {refusal}"));
    }
    let mut parts = 0;
    for line in long {
        let command = read(line);
        let (mut partly, mut events) = (world.clone(), Vec::new());
        let ended = loop {
            parts += 1;
            match partly.apply_part(&command, &world, &mut events) {
                Ok(true) => {}
                Ok(false) => break Ok(events),
                Err(refusal) => break Err(refusal),
            }
        };
        let whole = world.apply(&command);
        assert_eq!(ended, whole, "seed {seed}, `{line}` after\n{before}");
        if whole.is_ok() {
            assert!(partly == world, "seed {seed}: the worlds after `{line}`");
        }
    }
    parts
}

#[test]
fn time_that_passes_in_parts_is_the_same_time() {
    for seed in 1..=8 {
        let start = "start 5 leader=2 latency=1..9 sessions=on\nwrite a 2 7\ncrash 4";
        let parts = in_parts::<RaftWorld>(seed, start, &["run 95", "run 1", "run 30", "settle"]);
        assert_eq!(parts, 10 + 1 + 3 + 1, "seed {seed}");

        let start = "cluster nodes=3\nload 300 20\nslow 3\ncut 1";
        let parts = in_parts::<TaskWorld>(seed, start, &["run 95", "score", "run 3"]);
        assert_eq!(parts, 10 + 1 + 1, "seed {seed}");
    }
}

#[test]
fn an_invariant_violation_between_slices_is_reported_once_and_last() {
    let mut told = 0;
    for seed in 1..=20 {
        let mut world = RaftWorld::new(seed);
        for line in ["start 5 latency=1..9", "rule one-vote-per-term off"] {
            world.apply(&line.parse().unwrap()).unwrap();
        }
        let (before, run, mut events) = (world.clone(), "run 400".parse().unwrap(), Vec::new());
        while world.apply_part(&run, &before, &mut events).unwrap() {}
        assert_eq!(Ok(&events), before.clone().apply(&run).as_ref());
        told += usize::from(world.violation().is_some());
    }
    assert!(told > 0, "no run breaks a promise");
}

#[test]
fn what_is_refused_is_refused_in_the_first_part() {
    let trace = "trace add-nodes 3 voters=(1,2,3) index=2";
    assert_eq!(in_parts::<RaftWorld>(1, trace, &["run 95"]), 1);
    assert_eq!(
        in_parts::<ShuffleWorld>(1, "new 100", &["run 100000000"]),
        1
    );
}

#[test]
fn trials_that_are_counted_in_parts_are_the_same_trials() {
    let shuffles = [
        "two_random_n_swaps",
        "fisher_yates",
        "sort_coin_comparator_v8_timsort",
    ];
    for (seed, n) in [(1, 7), (2, 20), (3, 100)] {
        for shuffle in shuffles {
            for generator in ["pcg32", "chacha8", "go1.19"] {
                let before = format!("new {n}\nshuffle {shuffle}\ngenerator {generator}");
                let run = format!("run {}", 600_000 / n + 1);
                for lines in [vec![run.as_str()], vec![&run, "chi2 first"]] {
                    let printed = |in_parts: bool| {
                        let mut world = ShuffleWorld::new(seed);
                        let lines = before.lines().chain(lines.iter().copied());
                        let last = lines.map(|line| world.apply(&line.parse().unwrap()).unwrap());
                        let event = last.last().unwrap().remove(0);
                        let parts = (0..)
                            .take_while(|_| in_parts && ShuffleWorld::precompute(&event))
                            .count();
                        (parts, event.to_string())
                    };
                    let ((parts, partly), (_, whole)) = (printed(true), printed(false));
                    assert_eq!(partly, whole, "{lines:?} after\n{before}");
                    assert!(parts > 1, "{parts} parts of {lines:?} after\n{before}");
                }
            }
        }
    }
}
