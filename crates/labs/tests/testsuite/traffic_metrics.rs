//! The metrics of the worlds `load`, `overload`, `shuffle`, `search` and `tracing`.

use labs::load::LoadWorld;
use labs::overload::OverloadWorld;
use labs::search::SearchWorld;
use labs::shuffle::ShuffleWorld;
use labs::tracing::TracingWorld;
use lesson::{Entry, JudgedRun, Measurement, Value, World, parse_script};

/// A script that has run in a fresh world.
struct Played<W: World> {
    start: W,
    world: W,
    log: Vec<Entry<W>>,
}

impl<W: World> Played<W> {
    fn new(seed: u64, script: &str) -> Self {
        let start = W::new(seed);
        let mut world = start.clone();
        let commands = parse_script::<W>(script).unwrap_or_else(|error| panic!("{error}"));
        let apply = |command| {
            let outcome = world.apply(&command);
            assert!(outcome.is_ok(), "`{command}` is refused");
            Entry { command, outcome }
        };
        let log = commands.into_iter().map(apply).collect();
        Played { start, world, log }
    }

    fn measure(&self, metric: &str) -> Option<Measurement> {
        let run = JudgedRun {
            start: &self.start,
            world: &self.world,
            log: &self.log,
        };
        W::measure(metric, &run)
    }

    /// Asserts each of the `metric = value` pairs, which `;` separates. Numbers are compared to one decimal.
    #[track_caller]
    fn has(&self, pairs: &str) {
        let wrong = pairs.split(';').filter_map(|pair| {
            let (metric, expected) = pair.trim().split_once(" = ").expect("a pair");
            let found = match self.measure(metric).map(|it| it.value) {
                Some(Value::Number(number, unit)) => {
                    format!("{}{unit}", (number * 10.0).round() / 10.0)
                }
                Some(Value::Text(text)) => text,
                Some(Value::Missing) => "none".to_string(),
                None => "unknown".to_string(),
            };
            (found != expected).then(|| format!("{metric} = {found}, not {expected}"))
        });
        assert_eq!(wrong.collect::<Vec<_>>(), [""; 0]);
    }
}

fn assert_documented_metrics_exist<W: World>() {
    let source = labs::samples::declaration::<W>().metrics_source;
    let fresh = Played::<W>::new(1, "");
    let rows = source.lines().filter_map(|it| it.strip_prefix("//! | `"));
    let examples: Vec<&str> = rows.filter_map(|it| it.split('`').next()).collect();
    assert!(examples.len() > 10, "{examples:?}");
    for example in examples {
        assert!(fresh.measure(example).is_some(), "{}: {example}", W::NAME);
    }
    fresh.has("nothing = unknown; a.nothing = unknown; a.queue x = unknown; value = unknown");
}

#[test]
fn every_documented_metric_exists_in_a_fresh_world() {
    assert_documented_metrics_exist::<LoadWorld>();
    assert_documented_metrics_exist::<OverloadWorld>();
    assert_documented_metrics_exist::<ShuffleWorld>();
    assert_documented_metrics_exist::<SearchWorld>();
    assert_documented_metrics_exist::<TracingWorld>();
}

#[test]
fn load_measures_its_settings_queues_and_latencies() {
    let play = |script| Played::<LoadWorld>::new(2, script);
    play("b p2c\nrun 10s\npause 3 2s\nrun 2s").has(
        "servers = 8; clients = 100; time = 12s; a.algorithm = random; b.algorithm = p2c; a.failed = 0;
         a.p50 = 114ms; a.p99 = 2256ms; a.p99.9 = 2447ms; a.queue = 221; b.queue 4 = 23; a.requests = 9288;
         a.queue 0 = none; a.queue 9 = none; a.share 9 = none; ring 1 = 11%; ring 9 = none",
    );
    play("speeds 2 3 1").has("weight 2 = 3; weight 4 = none; a.p50 = none; a.queue = 0");
    play("speeds 2 3 1\nweights 5 1 1").has("weight 1 = 5");
    play("queue 1\nrun 1s").has("a.failed = 367; a.success-rate = 50.2%");
}

#[test]
fn a_verdict_has_the_numbers_of_the_output() {
    let bounded = Played::<LoadWorld>::new(2, "load 70%\nb bounded-hash 150%\nrun 120s");
    bounded.has("b.algorithm = bounded-hash 150%; b.affinity = 74.8%");
    assert_eq!(bounded.world.affinity(1), 74.8);
    Played::<OverloadWorld>::new(42, "run 10s").has("b.p99 = 71ms");
    Played::<OverloadWorld>::new(42, "load 0%\nburst 1\nrun 1s").has("b.p99 = 4.4ms");
}

#[test]
fn overload_measures_its_policies_and_their_state() {
    let play = |script| Played::<OverloadWorld>::new(42, script);
    play("b eject 5 10s\nrefuse 3 30s\nrun 5s").has(
        "load = 70%; servers = 8; time = 5s; a.ejected = 0; b.ejected = 1; a.share 3 = 20.6%; b.share 3 = 0.2%;
         b.share 9 = none; a.queue 3 = 0; b.breaker = none; b.timeout = 500ms",
    );
    play("b breaker 5 5s").has("b.breaker = closed; b.share 1 = none");
    play("b breaker 5 5s\nrefuse all 1s\nrun 1s").has("b.breaker = open");
    play("b retry 3\ntimeout none").has("a.retries = 0; b.retries = 3; b.timeout = none");
    play("start servers=2\nload 0%\nb degrade 10\nburst 30\nrun 1ms")
        .has("b.requests = 30; b.queue = 15; a.degraded = 0; b.degraded = 10");
}

#[test]
fn shuffle_measures_its_list_trials_and_clients() {
    let play = |script| Played::<ShuffleWorld>::new(42, script);
    play("new 3\nswap 0 2").has(
        "servers = 3; order = 2 1 0; value 0 = 2; value 3 = none; trials = 0; observed 0 = none; seed = 42",
    );
    play("new 2\nshuffle sattolo\nrun 100")
        .has("trials = 100; observed 0 = 0%; observed 1 = 100%; observed 2 = none");
    play("shuffle fisher_yates\ngenerator go1.19\nclients 12")
        .has("generator = go1.19; seed = 1; clients.at 4 = 12; clients.at 0 = 0");
}

#[test]
fn search_measures_its_documents_segments_and_rows() {
    let play = |script| Played::<SearchWorld>::new(1, script);
    play("doc 1 black tea\ndoc 2 green tea\nrefresh\ndoc 1 coffee\ntable put 7 chai").has(
        "value 1 = coffee; value 3 = none; postings tea = 2; documents docs = 2; segments docs = 1; buffered docs = 1;
         documents other = none; type text = mixed; rows = 1; row 7 = chai; row 1 = none; hits = none",
    );
    play("load reviews-en\nselect * from reviews where banned = 1 order by star_num limit 2").has(
        "hits = 5 10; query reviews = 2 5 10; query docs = none; field reviews 3 city = Paris;
         field reviews 10 city = none; type city = keyword; type banned = number; type other = none",
    );
}

#[test]
fn a_query_that_only_fits_the_known_documents_is_wrong_on_a_test_document() {
    let metric = r#"query.wrong reviews {"bool": {"filter": {"exists": {"field": "city"}}, "must_not": {"term": {"city": "London"}}}}"#;
    let measure = |condition: &str| {
        let script = format!("load reviews-en\nselect * from reviews where {condition}");
        let played = Played::<SearchWorld>::new(1, &script);
        played.measure(metric).expect("a metric")
    };
    for right in [
        "city != 'London' and city != missing",
        "city < 'London' or city > 'London'",
    ] {
        assert_eq!(measure(right).value, Value::count(0), "{right}");
    }
    for (wrong, count, example) in [
        ("city != 'London'", 1, "{}"),
        (
            "city != 'London' and city > 'B'",
            1,
            r#"{"city": "0-other1"}"#,
        ),
        (
            "city in ('Paris', 'Berlin', 'Madrid', 'Dublin', 'other1')",
            2,
            r#"{"city": "other2"}"#,
        ),
    ] {
        let Measurement { label, value } = measure(wrong);
        assert_eq!(value, Value::count(count), "{wrong}");
        assert!(label.en().contains(example), "{label}");
    }
}

#[test]
fn tracing_measures_its_services_calls_and_requests() {
    let play = |script| Played::<TracingWorld>::new(1, script);
    play("example checkout\nscale stock 3\nkill stock").has(
        "services = 5; replicas = 7; replicas stock = 3; running stock = 2; running other = none; work stock = 70ms;
         calls orders = email stock; calls stock = ∅; mode orders email = async; mode stock orders = none;
         pool orders stock = 1; pool gateway orders = none; requests = none; latency.p50 = none",
    );
    play("tail errors=yes baseline=1%\nsend 1000").has(
        "requests = 1000; failed = 6; complete = 13; spans.sent = 7000; spans.stored = 91; latency.p50 = 118ms;
         latency.p99 = 127ms; latency.max = 129ms; latency.p101 = unknown",
    );
}
