//! Replays two circuit breakers call by call.

use super::{CaseResult, read};
use load::MS;
use load::breaker::{State, gobreaker, resilience4j};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;

#[derive(Deserialize)]
struct Op {
    op: String,
    at_ms: u64,
    #[serde(default)]
    id: String,
    #[serde(default)]
    ok: bool,
    #[serde(default)]
    duration_ms: u64,
}

pub(crate) fn play(row: &Value) -> CaseResult {
    let library = row["library"].as_str().unwrap_or_default();
    let results = if library.starts_with("sony/gobreaker") {
        go(&read(row)?)
    } else if library.starts_with("resilience4j") {
        java(&read(row)?)
    } else {
        Err(format!("there is no `{library}` here"))
    };
    Ok(vec![("results", Value::Array(results?))])
}

#[derive(Deserialize)]
struct Go {
    #[serde(default)]
    max_requests: u32,
    #[serde(default)]
    interval_ms: u64,
    #[serde(default)]
    timeout_ms: u64,
    trip: Option<Trip>,
    ops: Vec<Op>,
}

#[derive(Deserialize)]
#[serde(untagged)]
enum Trip {
    Consecutive {
        consecutive: u32,
    },
    Ratio {
        #[serde(default)]
        min_requests: u32,
        ratio: f64,
    },
}

fn go(case: &Go) -> Result<Vec<Value>, String> {
    let settings = gobreaker::Settings {
        max_requests: case.max_requests,
        interval: case.interval_ms * MS,
        timeout: case.timeout_ms * MS,
        trip: match case.trip {
            None => gobreaker::Settings::default().trip,
            Some(Trip::Consecutive { consecutive }) => gobreaker::Trip::Consecutive(consecutive),
            Some(Trip::Ratio {
                min_requests,
                ratio,
            }) => gobreaker::Trip::Ratio {
                min_requests,
                ratio,
            },
        },
    };
    let mut breaker = gobreaker::Breaker::new(0, settings);
    let mut calls = BTreeMap::new();
    let mut results = Vec::new();
    for op in &case.ops {
        let now = op.at_ms * MS;
        let mut result = json!({});
        match op.op.as_str() {
            "start" => match breaker.start(now) {
                Ok(call) => {
                    calls.insert(&op.id, call);
                }
                Err(refusal) => result["refused"] = json!(refusal.to_string()),
            },
            "end" => {
                if let Some(call) = calls.remove(&op.id) {
                    breaker.ended(now, call, op.ok);
                }
            }
            "state" => {
                result["state"] = json!(match breaker.state(now) {
                    State::Closed => "closed",
                    State::HalfOpen => "half-open",
                    State::Open => "open",
                });
            }
            other => return Err(format!("there is no operation `{other}`")),
        }
        let counts = breaker.counts();
        result["counts"] = json!([
            counts.requests,
            counts.successes,
            counts.failures,
            counts.consecutive_successes,
            counts.consecutive_failures,
        ]);
        results.push(result);
    }
    Ok(results)
}

#[derive(Deserialize)]
struct Java {
    window: String,
    size: usize,
    min_calls: usize,
    failure_rate: f32,
    slow_rate: f32,
    slow_ms: u64,
    permitted: usize,
    wait_ms: u64,
    ops: Vec<Op>,
}

fn java(case: &Java) -> Result<Vec<Value>, String> {
    let settings = resilience4j::Settings {
        window: match case.window.as_str() {
            "count" => resilience4j::Window::Count(case.size),
            "time" => resilience4j::Window::Seconds(case.size),
            other => return Err(format!("there is no window `{other}`")),
        },
        min_calls: case.min_calls,
        failure_rate: case.failure_rate,
        slow_rate: case.slow_rate,
        slow: case.slow_ms * MS,
        permitted: case.permitted,
        wait: case.wait_ms * MS,
    };
    let mut breaker = resilience4j::Breaker::new(0, settings);
    let mut results = Vec::new();
    for op in &case.ops {
        let now = op.at_ms * MS;
        let mut result = json!({});
        match op.op.as_str() {
            "start" => result["admitted"] = json!(breaker.start(now)),
            "end" => breaker.ended(now, op.ok, op.duration_ms * MS),
            "state" => {}
            other => return Err(format!("there is no operation `{other}`")),
        }
        result["state"] = json!(match breaker.state() {
            State::Closed => "closed",
            State::HalfOpen => "half_open",
            State::Open => "open",
        });
        let metrics = breaker.metrics(now);
        result["calls"] = json!(metrics.calls);
        result["failed"] = json!(metrics.failed);
        result["slow"] = json!(metrics.slow);
        result["failure_rate"] = shortest(metrics.failure_rate);
        result["slow_rate"] = shortest(metrics.slow_rate);
        result["refused"] = json!(metrics.refused);
        results.push(result);
    }
    Ok(results)
}

/// A rate as it is recorded: with the shortest digits that identify the 32-bit float.
fn shortest(rate: Option<f32>) -> Value {
    json!(rate.map(|rate| rate.to_string().parse::<f64>().expect("digits of a number")))
}
