//! The six engines, called as a program that depends on their crates would call them.

use balance::generator::Kind;
use balance::run::{Run, Settings};
use fastrand::Rng;
use ids::generator::RollbackPolicy;
use mvcc::{CompactionRequest, PutRequest, Store};
use postings::{Document, Index, Value, dsl};
use timers::{Timers, Wheel};

use super::Row;
use crate::stopwatch::seconds;

/// Does some work of a given size. The result only keeps the work from being optimised away.
type Work = fn(u64) -> u64;

const WORK: [(&str, u64, Work); 6] = [
    ("mvcc: puts, reads and a compaction", 30_000, store),
    ("raft: steps of a cluster under faults", 3_000, cluster),
    ("ids: Snowflake IDs", 3_000_000, snowflakes),
    ("timers: timeouts, most of them cancelled", 70_000, timeouts),
    ("postings: documents, and 20 searches", 3_000, search),
    ("balance: shuffles of 31 elements", 300_000, shuffles),
];

pub(super) fn rows() -> Vec<Row> {
    let row = |(name, size, work): (&str, u64, Work)| Row {
        work: format!("{name}, {size}"),
        seconds: [size, 10 * size].map(|size| seconds(&mut || work(size))),
        remark: String::new(),
    };
    WORK.map(row).into()
}

fn store(puts: u64) -> u64 {
    let (mut store, mut random) = (Store::default(), Rng::with_seed(7));
    let mut key = || format!("/registry/pods/team-{}/web", random.u64(..puts / 3));
    for _ in 0..puts {
        let request = PutRequest {
            key: key().as_str().into(),
            value: "Running".into(),
            ..PutRequest::default()
        };
        store.put(&request).expect("a put without a lease succeeds");
    }
    let revision = store.revision() / 2;
    let request = CompactionRequest {
        revision,
        physical: true,
    };
    store.compact(request).expect("the revision exists");
    let is_found = |_: &u64| matches!(store.get(key().as_bytes(), revision), Ok(Some(_)));
    (0..puts).filter(is_found).count() as u64
}

fn cluster(steps: u64) -> u64 {
    let run = sim::random::run(7, raft::Rules::ALL, steps as usize);
    std::hint::black_box(run);
    steps
}

fn snowflakes(count: u64) -> u64 {
    let layout = ids::Layout::new(0, 10, 12).expect("it is Snowflake's");
    let generator = ids::Generator::new(layout, 7, RollbackPolicy::Refuse);
    let mut generator = generator.expect("the node fits");
    let next = |call: u64| std::hint::black_box(generator.next((call / 3_000) as _)).ok();
    (0..count).filter_map(next).count() as u64
}

fn timeouts(count: u64) -> u64 {
    let (mut timers, mut random) = (Timers::new(Wheel::default()), Rng::with_seed(7));
    let mut fired = 0;
    for id in 0..count as u32 {
        let added = timers.add(id, random.i64(1..30_000), None);
        added.expect("the ID is new");
        if id % 10 > 0 {
            timers.cancel(random.u32(..=id));
        } else {
            timers.advance(timers.now() + 1, |_, _| fired += 1);
        }
    }
    timers.advance(timers.now() + 30_000, |_, _| fired += 1);
    fired
}

fn search(documents: u64) -> u64 {
    let (mut index, mut random) = (Index::default(), Rng::with_seed(7));
    // Low numbers are frequent, as common words are.
    let mut word = || format!("w{} ", 5_000_f64.powf(random.f64()) as u32);
    for id in 0..documents {
        let text = String::from_iter((0..30).map(|_| word()));
        let document = Document::from([("text".to_owned(), Value::from(text.as_str()))]);
        index.put(&id.to_string(), document).expect("it is text");
        if id % 500 == 499 {
            index.refresh();
        }
    }
    let hits = |_| {
        let text = [word(), word()].concat();
        let query = dsl::read(&format!(
            r#"{{"query": {{"match": {{"text": "{text}"}}}}}}"#
        ));
        let found = postings::run::search(&index, &query.expect("the query is valid"));
        found.expect("the field exists").hits.len() as u64
    };
    (0..20).map(hits).sum()
}

fn shuffles(trials: u64) -> u64 {
    let run = Run::new(Settings {
        shuffle: balance::Shuffle::SwapWithAny,
        n: 31,
        generator: Kind::Pcg32,
        seed: 7,
    });
    run.expect("the settings are valid").advance(trials)
}
