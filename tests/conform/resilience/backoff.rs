//! Backoff delays, retry budgets, and retry amplification across layers.

use super::choose::fraction;
use super::{CaseResult, read};
use load::MS;
use load::amplification::{self, Fraction};
use load::backoff::{DoublingBackoff, Exponential, Grpc, Jitter, LinearBackoff};
use load::budget::{ActiveBudget, RetryBudget};
use serde::Deserialize;
use serde_json::{Value, json};

pub(crate) fn play(row: &Value) -> CaseResult {
    let results = match row["kind"].as_str().unwrap_or_default() {
        "exponential" => exponential(&read(row)?),
        "grpc" => grpc(&read(row)?),
        "aws_none" => doubling(&read(row)?, Jitter::None),
        "aws_full" => doubling(&read(row)?, Jitter::Full),
        "aws_equal" => doubling(&read(row)?, Jitter::Equal),
        "aws_decorrelated" => doubling(&read(row)?, Jitter::Decorrelated),
        "notes" => growing(&read(row)?),
        "budget_finagle" => finagle(&read(row)?)?,
        "budget_envoy" => envoy(&read(row)?),
        "amplification_all_fail" => all_fail(&read(row)?)?,
        "amplification" => return some_fail(row),
        "amplification_budget" => with_budget(&read(row)?)?,
        other => return Err(format!("there is no kind `{other}`")),
    };
    Ok(vec![("results", results)])
}

#[derive(Deserialize)]
struct ExponentialCase {
    draws: Vec<f64>,
    initial_ms: Option<f64>,
    multiplier: Option<f64>,
    randomization: Option<f64>,
    max_interval_ms: Option<f64>,
    max_elapsed_ms: Option<f64>,
    #[serde(default)]
    attempt_ms: f64,
}

fn exponential(case: &ExponentialCase) -> Value {
    let usual = Exponential::default();
    let ns = |ms: f64| (ms * MS as f64) as u64;
    let mut backoff = Exponential {
        interval: case.initial_ms.map_or(usual.interval, ns),
        multiplier: case.multiplier.unwrap_or(usual.multiplier),
        randomization: case.randomization.unwrap_or(usual.randomization),
        max_interval: case.max_interval_ms.map_or(usual.max_interval, ns),
        max_elapsed: case.max_elapsed_ms.map_or(usual.max_elapsed, ns),
    };
    let mut elapsed = 0;
    let mut results = Vec::new();
    for draw in &case.draws {
        elapsed += ns(case.attempt_ms);
        let Some(wait) = backoff.next(elapsed, *draw) else {
            results.push(json!("stop"));
            break;
        };
        elapsed += wait;
        results.push(json!(wait));
    }
    Value::Array(results)
}

#[derive(Deserialize)]
struct GrpcCase {
    initial_ms: f64,
    multiplier: f64,
    jitter: f64,
    max_ms: f64,
    draws: Vec<f64>,
    attempt_ms: Vec<f64>,
}

fn grpc(case: &GrpcCase) -> Value {
    let mut backoff = Grpc::new(case.initial_ms, case.multiplier, case.jitter, case.max_ms);
    let mut next = 0.0;
    let attempts = case.draws.iter().zip(case.attempt_ms.iter().cycle());
    let starts = attempts.map(|(draw, length)| {
        let start = next;
        next = backoff.next(start + length, *draw);
        start
    });
    starts.collect()
}

#[derive(Deserialize)]
struct AwsCase {
    base_ms: f64,
    cap_ms: f64,
    draws: Vec<f64>,
}

fn doubling(case: &AwsCase, jitter: Jitter) -> Value {
    let mut backoff = DoublingBackoff::new(jitter, case.base_ms, case.cap_ms);
    case.draws.iter().map(|draw| backoff.next(*draw)).collect()
}

#[derive(Deserialize)]
struct GrowingDelayCase {
    outcomes: String,
}

fn growing(case: &GrowingDelayCase) -> Value {
    let mut backoff = LinearBackoff::default();
    let outcomes = case.outcomes.chars();
    outcomes
        .map(|outcome| backoff.next(outcome == 's'))
        .collect()
}

#[derive(Deserialize)]
struct Finagle {
    ttl_s: u64,
    min_retries_per_s: u64,
    ratio: f64,
    ops: Vec<Op>,
}

#[derive(Deserialize)]
struct Op {
    at_ms: u64,
    op: String,
}

fn finagle(case: &Finagle) -> Result<Value, String> {
    let mut budget = RetryBudget::new(case.ttl_s * 1000 * MS, case.min_retries_per_s, case.ratio);
    let mut results = Vec::new();
    for op in &case.ops {
        let now = op.at_ms * MS;
        results.push(match op.op.as_str() {
            "request" => {
                budget.request(now);
                Value::Null
            }
            "retry" => json!(budget.retry(now)),
            "balance" => json!(budget.balance(now)),
            other => return Err(format!("there is no operation `{other}`")),
        });
    }
    Ok(Value::Array(results))
}

#[derive(Deserialize)]
struct Envoy {
    percent: f64,
    min_concurrency: u64,
    cases: Vec<Active>,
}

#[derive(Deserialize)]
struct Active {
    active_requests: u64,
    active_retries: u64,
}

fn envoy(case: &Envoy) -> Value {
    let budget = ActiveBudget {
        percent: case.percent,
        min_concurrency: case.min_concurrency,
    };
    let cases = case.cases.iter();
    cases
        .map(|active| budget.allows(active.active_requests, active.active_retries))
        .collect()
}

#[derive(Deserialize)]
struct Layers {
    #[serde(default)]
    retries: u32,
    layers: u32,
    #[serde(default)]
    p_fail: String,
    #[serde(default)]
    ratio: String,
}

fn all_fail(case: &Layers) -> Result<Value, String> {
    let calls = amplification::all_fail(case.retries, case.layers);
    let calls = calls.and_then(|calls| u64::try_from(calls).ok());
    Ok(json!(
        calls.ok_or("more calls than a number of JSON holds")?
    ))
}

fn exactly(text: &str) -> Result<Fraction, String> {
    let (over, under) = fraction(text).ok_or(format!("`{text}` is no fraction"))?;
    Ok(Fraction::new(u128::from(over), u128::from(under)))
}

fn some_fail(row: &Value) -> CaseResult {
    let case: Layers = read(row)?;
    let p = exactly(&case.p_fail)?;
    let (calls, failed) = amplification::some_fail(case.retries, case.layers, p.value());
    let mut results = json!({"calls": calls, "still_failed": failed});
    // Short fractions are recorded exactly too.
    if row["results"]["calls_exact"].is_string() {
        let exact = amplification::some_fail_exactly(case.retries, case.layers, p);
        let (calls, failed) = exact.ok_or("a fraction beyond 128 bits")?;
        results["calls_exact"] = json!(calls.to_string());
        results["still_failed_exact"] = json!(failed.to_string());
    }
    Ok(vec![("results", results)])
}

fn with_budget(case: &Layers) -> Result<Value, String> {
    let calls = amplification::with_budget(exactly(&case.ratio)?, case.layers);
    Ok(json!(
        calls.ok_or("a fraction beyond 128 bits")?.to_string()
    ))
}
