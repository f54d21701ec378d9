//! The seeded tests at length. The other suites always start at seed 0, so that a commit's result is repeatable.

use super::Options;
use super::outcome::Outcome;
use crate::process::{cargo, run};
use anyhow::Result;
use std::time::{SystemTime, UNIX_EPOCH};

/// Cargo's arguments for each test, and its number of seeds.
const TESTS: [(&str, u64); 21] = [
    ("-p config --test client", 2_000),
    ("-p discovery --test service", 1_000),
    ("-p nsq --test crashes", 5_000),
    ("-p pipeline --test properties", 5_000),
    ("-p sql --test csv random", 20_000),
    ("-p sql --test random", 2_000),
    ("-p stream --test crashes", 2_000),
    ("-p services --test properties", 2_000),
    ("-p traces --test properties", 20_000),
    ("-p labs --test operator", 1_500),
    ("-p goroutines --test fuzz", 5_000),
    ("-p redis --test engine fuzz", 1_000),
    ("-p server --test client fuzz", 1_000),
    ("-p server --test data_dirs", 3_000),
    ("-p server --test faults", 5_000),
    ("-p sim --test simulation", 20_000),
    ("-p labs --test guides", 5_000),
    ("-p labs --test nginx", 3_000),
    ("-p labs --test fencing", 5_000),
    ("-p labs --test redis", 400),
    ("-p labs --test worlds", 50),
];

/// Runs them from `FIRST_SEED`, or else from a seed taken from the clock.
pub fn fuzz(_: Options) -> Result<Outcome> {
    let now = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs();
    let first =
        std::env::var("FIRST_SEED").unwrap_or_else(|_| (now % 100_000 * 20_000).to_string());
    let mut outcome = Outcome::default();
    for (args, seeds) in TESTS {
        let seeds = seeds.to_string();
        let vars = [("FIRST_SEED", &first), ("SEEDS", &seeds)];
        println!("FIRST_SEED={first} SEEDS={seeds} cargo test {args}");
        let mut test = cargo();
        test.args(["test", "--quiet"])
            .args(args.split(' '))
            .envs(vars);
        outcome = outcome.and(Outcome::of(run(&mut test).is_ok()));
    }
    Ok(outcome.with_note(format!("FIRST_SEED={first}")))
}
