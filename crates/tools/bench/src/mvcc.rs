//! The MVCC store against other ways to keep every version of every key.
//!
//! | peer | how it finds key k at revision r |
//! |---|---|
//! | `BTreeMap` | one ordered map keyed by (key, revision descending): the first entry at or after (k, r) |
//! | `SkipMap` | the same in crossbeam's skip list, like the memtable of a log-structured store |
//! | `imbl` | a persistent map per revision: looks k up in the r-th map (10^4 keys only: it copies a path per revision) |
//!
//! All receive the same keys and values as slices and copy what they keep. Ours does more: it tracks create revision,
//! version, lease, rows by revision and the consistent index, and consults the watch hub on each put.
//!
//! Cache misses dominate a range read, so its ratio depends on the processor.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crossbeam_skiplist::SkipMap;
use imbl::OrdMap;
use mvcc::{Bytes, PutRequest, Span, Store, Value};

use crate::{Contestant, Report, memory};

/// Versions of each key.
const ROUNDS: usize = 10;

/// Keys returned by one range query.
const RANGE: usize = 100;

/// Lookups per measurement.
const LOOKUPS: usize = 1 << 16;

/// Runs this area's workloads.
pub fn run(report: &mut Report) {
    for (keys, name) in [(10_000, "10^4"), (100_000, "10^5")] {
        let requests = puts(keys);
        let small = keys <= 10_000;
        put(report, name, &requests, small);
        bytes_per_revision(report, name, &requests, small);

        let filled = FilledStores::new(&requests, small);
        let questions = lookups(&requests);
        get(report, name, &filled, &questions);
        range(report, name, &filled, &questions);
    }
}

type Versions = BTreeMap<(Vec<u8>, Reverse<i64>), Vec<u8>>;
type SkipVersions = SkipMap<(Vec<u8>, Reverse<i64>), Vec<u8>>;
type Snapshots = Vec<OrdMap<Vec<u8>, (i64, Vec<u8>)>>;

/// A put: key and value.
type Put = (Vec<u8>, Vec<u8>);

/// Puts every key once per round, in a different order each round. Values are 32 bytes long.
fn puts(keys: usize) -> Vec<Put> {
    let mut rng = fastrand::Rng::with_seed(1);
    let mut order: Vec<usize> = (0..keys).collect();
    let mut requests = Vec::with_capacity(keys * ROUNDS);
    for round in 0..ROUNDS {
        for i in (1..keys).rev() {
            order.swap(i, rng.u32(..=i as u32) as usize);
        }
        for &i in &order {
            requests.push((
                format!("registry/pods/{i:08}").into_bytes(),
                format!("{round:016}{i:016}").into_bytes(),
            ));
        }
    }
    requests
}

fn ours(requests: &[Put]) -> Store {
    let mut store = Store::default();
    for (key, value) in requests {
        let (key, value) = (Bytes::copy(key), Value::copy(value));
        store
            .put(&PutRequest {
                key,
                value,
                ..PutRequest::default()
            })
            .expect("a good put");
    }
    store
}

/// The peers count revisions as the store does: the first is 2.
fn revisions(requests: &[Put]) -> impl Iterator<Item = (i64, &Put)> {
    (2..).zip(requests)
}

fn versions(requests: &[Put]) -> Versions {
    let mut map = Versions::new();
    for (revision, (key, value)) in revisions(requests) {
        map.insert((key.clone(), Reverse(revision)), value.clone());
    }
    map
}

fn skip_versions(requests: &[Put]) -> SkipVersions {
    let map = SkipVersions::new();
    for (revision, (key, value)) in revisions(requests) {
        map.insert((key.clone(), Reverse(revision)), value.clone());
    }
    map
}

fn snapshots(requests: &[Put]) -> Snapshots {
    let mut maps = vec![OrdMap::new(), OrdMap::new()];
    for (revision, (key, value)) in revisions(requests) {
        let mut next = maps.last().expect("the map before").clone();
        next.insert(key.clone(), (revision, value.clone()));
        maps.push(next);
    }
    maps
}

fn put(report: &mut Report, name: &str, requests: &[Put], small: bool) {
    let mut contestants: Vec<Contestant> = vec![
        ("ours", Box::new(|| ours(requests).revision() as u64)),
        ("BTreeMap", Box::new(|| versions(requests).len() as u64)),
        ("SkipMap", Box::new(|| skip_versions(requests).len() as u64)),
    ];
    if small {
        contestants.push(("imbl", Box::new(|| snapshots(requests).len() as u64)));
    }
    report.compare_with_best(
        &format!("put, {name} keys x 10"),
        requests.len() as u64,
        if small { 1.3 } else { 2.0 },
        &mut contestants,
    );
}

fn bytes_per_revision(report: &mut Report, name: &str, requests: &[Put], small: bool) {
    let per = |bytes: usize| bytes as f64 / requests.len() as f64;
    let mut peers = vec![
        (
            "BTreeMap".to_string(),
            per(memory::held_by(|| versions(requests))),
        ),
        (
            "SkipMap".to_string(),
            per(memory::held_by(|| skip_versions(requests))),
        ),
    ];
    if small {
        peers.push((
            "imbl".to_string(),
            per(memory::held_by(|| snapshots(requests))),
        ));
    }
    let ours = per(memory::held_by(|| ours(requests)));
    report.figures(&format!("bytes a revision, {name} keys"), ours, peers);
}

/// Each store with all puts applied.
struct FilledStores {
    ours: Store,
    versions: Versions,
    skip_versions: SkipVersions,
    snapshots: Option<Snapshots>,
}

impl FilledStores {
    fn new(requests: &[Put], small: bool) -> FilledStores {
        FilledStores {
            ours: ours(requests),
            versions: versions(requests),
            skip_versions: skip_versions(requests),
            snapshots: small.then(|| snapshots(requests)),
        }
    }
}

/// Lookups of random keys at random revisions.
fn lookups(requests: &[Put]) -> Vec<(Vec<u8>, i64)> {
    let mut rng = fastrand::Rng::with_seed(2);
    let last = requests.len() as u32;
    (0..LOOKUPS)
        .map(|_| {
            (
                requests[rng.u32(..last) as usize].0.clone(),
                2 + i64::from(rng.u32(..last)),
            )
        })
        .collect()
}

fn get(report: &mut Report, name: &str, filled: &FilledStores, questions: &[(Vec<u8>, i64)]) {
    let first = |value: Option<&[u8]>| value.map_or(0, |value| u64::from(value[0]));
    let FilledStores {
        ours,
        versions,
        skip_versions,
        snapshots,
    } = filled;
    let mut contestants: Vec<Contestant> = vec![
        (
            "ours",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| {
                    first(ours.get(key, *at).expect("readable").map(|kv| &*kv.value))
                };
                questions.iter().map(find).sum()
            }),
        ),
        (
            "BTreeMap",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| {
                    let next = versions.range((key.clone(), Reverse(*at))..).next();
                    first(
                        next.filter(|((found, _), _)| found == key)
                            .map(|(_, value)| &**value),
                    )
                };
                questions.iter().map(find).sum()
            }),
        ),
        (
            "SkipMap",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| {
                    let next = skip_versions
                        .lower_bound(std::ops::Bound::Included(&(key.clone(), Reverse(*at))));
                    next.filter(|entry| entry.key().0 == *key)
                        .map_or(0, |entry| u64::from(entry.value()[0]))
                };
                questions.iter().map(find).sum()
            }),
        ),
    ];
    if let Some(snapshots) = snapshots {
        let find = move |(key, at): &(Vec<u8>, i64)| {
            first(snapshots[*at as usize].get(key).map(|(_, value)| &**value))
        };
        contestants.push(("imbl", Box::new(move || questions.iter().map(find).sum())));
    }
    report.compare(
        &format!("get at a revision, {name} keys x 10"),
        LOOKUPS as u64,
        Some(1.3),
        &mut contestants,
    );
}

fn range(report: &mut Report, name: &str, filled: &FilledStores, questions: &[(Vec<u8>, i64)]) {
    let questions = &questions[..LOOKUPS / 32];
    let FilledStores {
        ours,
        versions,
        skip_versions,
        snapshots,
    } = filled;
    let mut contestants: Vec<Contestant> = vec![
        (
            "ours",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| -> u64 {
                    let found = ours.scan(Span::From(key), *at).expect("readable");
                    found.take(RANGE).map(|kv| u64::from(kv.value[0])).sum()
                };
                questions.iter().map(find).sum()
            }),
        ),
        (
            "BTreeMap",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| -> u64 {
                    let versions = versions.range((key.clone(), Reverse(i64::MAX))..);
                    let versions =
                        versions.map(|((key, Reverse(revision)), value)| (key, *revision, value));
                    newest(versions, *at)
                        .take(RANGE)
                        .map(|value| u64::from(value[0]))
                        .sum()
                };
                questions.iter().map(find).sum()
            }),
        ),
        (
            "SkipMap",
            Box::new(move || {
                let find = |(key, at): &(Vec<u8>, i64)| -> u64 {
                    let (mut sum, mut found, mut last) = (0, 0, Vec::new());
                    for entry in skip_versions.range((key.clone(), Reverse(i64::MAX))..) {
                        let (key, Reverse(revision)) = entry.key();
                        if *revision <= *at && *key != last {
                            last.clone_from(key);
                            sum += u64::from(entry.value()[0]);
                            found += 1;
                            if found == RANGE {
                                break;
                            }
                        }
                    }
                    sum
                };
                questions.iter().map(find).sum()
            }),
        ),
    ];
    if let Some(snapshots) = snapshots {
        let find = move |(key, at): &(Vec<u8>, i64)| -> u64 {
            let found = snapshots[*at as usize].range(key.clone()..);
            found
                .take(RANGE)
                .map(|(_, (_, value))| u64::from(value[0]))
                .sum()
        };
        contestants.push(("imbl", Box::new(move || questions.iter().map(find).sum())));
    }
    report.compare(
        &format!("range of 100 at a revision, {name} keys x 10"),
        questions.len() as u64,
        Some(2.0),
        &mut contestants,
    );
}

/// Yields each key's newest value at or before revision `at`. `versions` is sorted by key, then newest first.
fn newest<'a>(
    versions: impl Iterator<Item = (&'a Vec<u8>, i64, &'a Vec<u8>)>,
    at: i64,
) -> impl Iterator<Item = &'a Vec<u8>> {
    let mut last: Option<&Vec<u8>> = None;
    versions.filter_map(move |(key, revision, value)| {
        let found = revision <= at && last != Some(key);
        if found {
            last = Some(key);
        }
        found.then_some(value)
    })
}
