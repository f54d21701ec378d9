//! Rate and connection limits per key: nginx, Go's token bucket, and window counters.

use super::{CaseResult, read};
use load::MS;
use load::limit::bucket::{INFINITE, Reservation};
use load::limit::leaky::{Verdict, Zone};
use load::limit::{
    ConnectionLimit, FixedWindow, LeakyBuckets, SlidingCounter, SlidingLog, TokenBucket,
};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

pub(crate) fn play(row: &Value) -> CaseResult {
    let system = row["system"].as_str().unwrap_or_default();
    let results = if system.ends_with("limit_req") {
        requests(&read(row)?)
    } else if system.ends_with("limit_conn") {
        connections(&read(row)?)
    } else if system.starts_with("golang.org/x/time/rate") {
        tokens(&read(row)?)
    } else if system == "reference" {
        windows(&read(row)?)
    } else {
        Err(format!("there is no `{system}` here"))
    };
    Ok(vec![("results", Value::Array(results?))])
}

/// Assigns numbers to names, in order of first use.
#[derive(Default)]
struct Names(BTreeMap<String, usize>);

impl Names {
    fn number(&mut self, name: &str) -> usize {
        let next = self.0.len();
        *self.0.entry(name.to_string()).or_insert(next)
    }
}

#[derive(Deserialize)]
struct Requests {
    limits: Vec<Limit>,
    requests: Vec<Request>,
}

#[derive(Deserialize)]
struct Limit {
    rate: u64,
    #[serde(default)]
    burst: u64,
    #[serde(default)]
    delay: Value,
}

#[derive(Deserialize)]
struct Request {
    at_ms: u64,
    keys: Vec<String>,
}

fn requests(case: &Requests) -> Result<Vec<Value>, String> {
    let zone = |limit: &Limit| Zone {
        rate: limit.rate,
        burst: limit.burst,
        delay: (limit.delay != "nodelay").then(|| limit.delay.as_u64().unwrap_or(0)),
    };
    let zones: Vec<Zone> = case.limits.iter().map(zone).collect();
    let mut buckets = LeakyBuckets::new(&zones);
    let mut names = Names::default();
    let answer = |request: &Request| {
        let keys = request.keys.iter();
        let keys: Vec<_> = keys
            .map(|key| (!key.is_empty()).then(|| names.number(key)))
            .collect();
        match buckets.ask(request.at_ms * MS, &keys) {
            Verdict::Rejected { excess } => json!({"rejected": true, "excess": excess}),
            Verdict::Pass { wait_ms: 0, .. } => json!({"delay_ms": 0}),
            Verdict::Pass { wait_ms, excess } => json!({"delay_ms": wait_ms, "excess": excess}),
        }
    };
    Ok(case.requests.iter().map(answer).collect())
}

#[derive(Deserialize)]
struct Connections {
    limit: u32,
    ops: Vec<Connection>,
}

#[derive(Deserialize)]
struct Connection {
    op: String,
    id: String,
    #[serde(default)]
    key: String,
}

fn connections(case: &Connections) -> Result<Vec<Value>, String> {
    let mut open = ConnectionLimit::new(case.limit);
    let mut names = Names::default();
    let mut keys = BTreeMap::new();
    let mut results = Vec::new();
    for op in &case.ops {
        results.push(match op.op.as_str() {
            // Without a key there is no limit.
            "open" if op.key.is_empty() => json!("accepted"),
            "open" => {
                let key = names.number(&op.key);
                if open.open(key) {
                    keys.insert(&op.id, key);
                    json!("accepted")
                } else {
                    json!(503)
                }
            }
            "close" => {
                if let Some(key) = keys.remove(&op.id) {
                    open.close(key);
                }
                Value::Null
            }
            other => return Err(format!("there is no operation `{other}`")),
        });
    }
    Ok(results)
}

#[derive(Deserialize)]
struct Tokens {
    rate: Value,
    burst: i64,
    ops: Vec<TokenOp>,
}

#[derive(Deserialize)]
struct TokenOp {
    op: String,
    at_us: u64,
    n: Option<i64>,
    #[serde(default)]
    id: String,
    deadline_us: Option<u64>,
    #[serde(default)]
    rate: Value,
    #[serde(default)]
    burst: i64,
}

fn tokens(case: &Tokens) -> Result<Vec<Value>, String> {
    let rate = |rate: &Value| match rate.as_str() {
        Some("inf") => Ok(INFINITE),
        _ => rate.as_f64().ok_or(format!("a rate of {rate}")),
    };
    let mut bucket = TokenBucket::new(rate(&case.rate)?, case.burst);
    let mut reservations: BTreeMap<&str, Reservation> = BTreeMap::new();
    let mut results = Vec::new();
    for op in &case.ops {
        let now = op.at_us * 1000;
        let n = op.n.unwrap_or(1);
        let reservation = match op.op.as_str() {
            "reserve" => bucket.reserve(now, n).ok_or(json!({"refused": true})),
            "wait" => {
                let deadline = op.deadline_us.map(|deadline| deadline * 1000);
                let reservation = bucket.wait(now, n, deadline);
                reservation.map_err(|error| json!({"error": error.to_string()}))
            }
            "allow" => Err(json!(bucket.allow(now, n))),
            "tokens" => Err(json!(bucket.tokens(now))),
            "cancel" => {
                if let Some(reservation) = reservations.get(op.id.as_str()) {
                    bucket.cancel(now, reservation);
                }
                Err(Value::Null)
            }
            "set_rate" => {
                bucket.set_rate(now, rate(&op.rate)?);
                Err(Value::Null)
            }
            "set_burst" => {
                bucket.set_burst(now, op.burst);
                Err(Value::Null)
            }
            other => return Err(format!("there is no operation `{other}`")),
        };
        results.push(match reservation {
            Ok(reservation) => {
                reservations.insert(&op.id, reservation);
                json!({"delay_ns": reservation.delay(now)})
            }
            Err(result) => result,
        });
    }
    Ok(results)
}

#[derive(Deserialize)]
struct Windows {
    kind: String,
    limit: u32,
    window_ms: u64,
    at_ms: Vec<u64>,
}

fn windows(case: &Windows) -> Result<Vec<Value>, String> {
    let window = case.window_ms * MS;
    let mut fixed = FixedWindow::new(case.limit, window);
    let mut log = SlidingLog::new(case.limit as usize, window);
    let mut counter = SlidingCounter::new(u64::from(case.limit), window);
    let mut ask: Box<dyn FnMut(u64) -> bool> = match case.kind.as_str() {
        "fixed" => Box::new(|now| fixed.ask(now)),
        "sliding_log" => Box::new(|now| log.ask(now)),
        "sliding_counter" => Box::new(|now| counter.ask(now)),
        other => return Err(format!("there is no window `{other}`")),
    };
    Ok(case.at_ms.iter().map(|at| json!(ask(at * MS))).collect())
}
