//! Quorums: the chance of an overlap, Cassandra's consistency levels, and the PBS paper's figures.

use std::collections::BTreeMap;
use std::path::Path;

use dynamo::pbs::{Mixture, Observations, Profile, Trials};
use dynamo::quorum::{self, Level};
use serde::Deserialize;
use serde_json::Value;
use tests::report::Report;

/// The kinds that this module takes from the files that it shares.
pub(crate) const KINDS: &[&str] = &["level", "pbs-profile", "pbs-fresh", "pbs-tail"];

/// The trials for each profile and N. The README's tolerances were set for this many.
const TRIALS: usize = 1_000_000;

#[derive(Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
enum Case {
    Overlap {
        n: u64,
        r: u64,
        w: u64,
        miss: (u64, u64),
        within: BTreeMap<String, f64>,
    },
    Wars(Wars),
    Level {
        replicas: Vec<usize>,
        needs: BTreeMap<String, usize>,
    },
    PbsProfile {
        profile: String,
        write: Delays,
        other: Delays,
    },
    PbsFresh {
        #[serde(flatten)]
        setup: Setup,
        after_ms: f64,
        probability: f64,
    },
    PbsTail {
        #[serde(flatten)]
        setup: Setup,
        read_ms: f64,
        write_ms: f64,
        fresh_ms: f64,
    },
}

#[derive(Deserialize)]
struct Wars {
    n: usize,
    r: usize,
    w: usize,
    write: Vec<f64>,
    ack: Vec<f64>,
    read: Vec<f64>,
    reply: Vec<f64>,
    write_latency: f64,
    read_latency: f64,
    fresh_from: f64,
}

#[derive(Deserialize)]
struct Delays {
    pareto_share: f64,
    minimum: f64,
    shape: f64,
    rate: f64,
}

#[derive(Deserialize)]
struct Setup {
    profile: String,
    n: usize,
    r: usize,
    w: usize,
}

/// The known profiles, and the trials that have been sampled from them.
struct Simulations {
    profiles: BTreeMap<String, Profile>,
    trials: BTreeMap<(String, usize), Trials>,
}

impl Simulations {
    fn observe(&mut self, Setup { profile, n, r, w }: Setup) -> Result<Observations, String> {
        let delays = self.profiles.get(&profile).ok_or("an unknown profile")?;
        check_sizes(n, r, w)?;
        let trials = self.trials.entry((profile, n));
        Ok(trials
            .or_insert_with(|| Trials::sample(delays, n, TRIALS, 1))
            .observe(r, w))
    }
}

pub(crate) fn run(dir: &Path, report: &mut Report) {
    let profiles = Profile::PUBLISHED
        .iter()
        .map(|&(name, it)| (name.to_owned(), it));
    let mut simulations = Simulations {
        profiles: profiles.collect(),
        trials: BTreeMap::new(),
    };
    for file in ["quorums.jsonl", "cassandra.jsonl", "published.jsonl"] {
        let mut rows = report.json_lines::<Value>(dir, file);
        rows.retain(|(_, row)| {
            file == "quorums.jsonl" || KINDS.iter().any(|kind| row["kind"] == *kind)
        });
        rows.sort_by_key(|(_, row)| row["kind"] != "pbs-profile");
        for (at, row) in rows {
            let case = Case::deserialize(&row).map_err(|error| error.to_string());
            match case.and_then(|case| check(case, &mut simulations)) {
                Ok(()) => report.pass(),
                Err(got) => report.fail(&at, row, got),
            }
        }
    }
}

fn check(case: Case, simulations: &mut Simulations) -> Result<(), String> {
    match case {
        Case::Overlap {
            n,
            r,
            w,
            miss,
            within,
        } => {
            check_sizes(n as usize, r as usize, w as usize)?;
            equal("miss", miss, quorum::miss(n, r, w))?;
            within.iter().try_for_each(|(versions, &chance)| {
                let versions = versions.parse().map_err(|_| "a key that is no number")?;
                near("within", chance, quorum::within(n, r, w, versions), 1e-9)
            })
        }
        Case::Wars(it) => {
            check_sizes(it.n, it.r, it.w)?;
            let legs = [&it.write, &it.ack, &it.read, &it.reply];
            equal("the numbers of delays", [it.n; 4], legs.map(Vec::len))?;
            let replicas = (0..it.n).map(|replica| legs.map(|leg| micros(leg[replica])));
            let expected = [it.read_latency, it.write_latency, it.fresh_from].map(micros);
            let got = Trials::of(it.n, replicas).observe(it.r, it.w).tails();
            equal("read, write and fresh_from in µs", expected, got)
        }
        Case::Level { replicas, needs } => needs.iter().try_for_each(|(name, &count)| {
            let level = Level::NAMES.iter().find(|(known, _)| known == name);
            equal(
                name,
                Some(count),
                level.map(|(_, level)| level.needs(&replicas)),
            )
        }),
        Case::PbsProfile {
            profile,
            write,
            other,
        } => {
            let [write, other] = [write, other]
                .map(|it| Mixture::new(it.pareto_share, it.minimum, it.shape, it.rate));
            let expected = Profile::new(write, other);
            equal(
                "profile",
                expected,
                *simulations.profiles.entry(profile).or_insert(expected),
            )
        }
        Case::PbsFresh {
            setup,
            after_ms,
            probability,
        } => {
            let got = simulations.observe(setup)?.fresh_after(micros(after_ms));
            near("probability", probability, got, 0.01)
        }
        Case::PbsTail {
            setup,
            read_ms,
            write_ms,
            fresh_ms,
        } => {
            let tails = simulations.observe(setup)?.tails();
            let [read, write, fresh] = tails.map(|micros| f64::from(micros) / 1000.0);
            near("read_ms", read_ms, read, 0.08 * read_ms)?;
            near("write_ms", write_ms, write, 0.08 * write_ms)?;
            near("fresh_ms", fresh_ms, fresh, 0.15 * fresh_ms)
        }
    }
}

fn check_sizes(n: usize, r: usize, w: usize) -> Result<(), String> {
    let is_valid = n <= 60 && (1..=n).contains(&r) && (1..=n).contains(&w);
    equal("1 <= r, w <= n <= 60", true, is_valid)
}

fn micros(ms: f64) -> u32 {
    (ms * 1000.0).round() as u32
}

fn equal<T: PartialEq + std::fmt::Debug>(what: &str, expected: T, got: T) -> Result<(), String> {
    match expected == got {
        true => Ok(()),
        false => Err(format!("{what}: {got:?}")),
    }
}

fn near(what: &str, expected: f64, got: f64, tolerance: f64) -> Result<(), String> {
    match (expected - got).abs() <= tolerance {
        true => Ok(()),
        false => Err(format!("{what}: {got}")),
    }
}
