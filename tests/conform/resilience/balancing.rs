//! Replays nginx and HAProxy step by step: the case determines which servers fail, and the engine routes the requests.

use super::{CaseResult, choose, read};
use load::haproxy::{self, Backend, Balance, HashType, Layer, Observe, OnError, RetryOn};
use load::nginx::{self, Method, NextUpstream, Upstream, is_idempotent};
use load::{Key, MS, Outcome, Reaction};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::net::{IpAddr, Ipv4Addr};

#[derive(Deserialize)]
struct Case {
    servers: Vec<Server>,
    steps: Vec<Step>,
    results: Vec<Value>,
    #[serde(default)]
    method: String,
    next_upstream: Option<String>,
    #[serde(default)]
    next_upstream_tries: u32,
    #[serde(default)]
    balance: String,
    hash_type: Option<String>,
    #[serde(default)]
    options: Vec<String>,
    server_options: Option<String>,
}

#[derive(Deserialize)]
struct Server {
    weight: Option<u32>,
    #[serde(default)]
    name: String,
    max_fails: Option<u32>,
    fail_timeout: Option<u32>,
    #[serde(default)]
    max_conns: u32,
    #[serde(default)]
    maxconn: u32,
    #[serde(default)]
    backup: bool,
    #[serde(default)]
    down: bool,
}

#[derive(Deserialize)]
struct Step {
    op: String,
    times: Option<usize>,
    keys: Option<Vec<String>>,
    ips: Option<Vec<IpAddr>>,
    key: Option<String>,
    ip: Option<IpAddr>,
    method: Option<String>,
    #[serde(default)]
    id: String,
    #[serde(default)]
    server: usize,
    #[serde(default)]
    mode: Value,
    #[serde(default)]
    ms: u64,
}

pub(crate) fn play(row: &Value) -> CaseResult {
    let system = row["system"].as_str().unwrap_or_default();
    if system == "reference" {
        return choose::play(row);
    }
    let case: Case = read(row)?;
    let results = if system.starts_with("nginx") {
        steps(&mut upstream(&case)?, &case)?
    } else if system.starts_with("haproxy") {
        steps(&mut backend(&case)?, &case)?
    } else {
        return Err(format!("there is no `{system}` here"));
    };
    Ok(vec![("results", Value::Array(results))])
}

fn upstream(case: &Case) -> Result<Upstream, String> {
    let method = match case.method.as_str() {
        "round_robin" => Method::RoundRobin,
        "least_conn" => Method::LeastConn,
        "hash" => Method::Hash,
        "hash_consistent" => Method::HashConsistent,
        "ip_hash" => Method::IpHash,
        "random" => Method::Random,
        "random_two" => Method::RandomTwo,
        other => return Err(format!("nginx has no method `{other}` here")),
    };
    let mut next = match &case.next_upstream {
        Some(words) => NextUpstream::parse(words)?,
        None => NextUpstream::default(),
    };
    next.tries = case.next_upstream_tries;
    let servers = case.servers.iter().map(|server| nginx::Server {
        name: server.name.clone(),
        weight: server.weight.unwrap_or(1),
        max_fails: server.max_fails.unwrap_or(1),
        fail_timeout: server.fail_timeout.unwrap_or(10),
        max_conns: server.max_conns,
        backup: server.backup,
        down: server.down,
    });
    Ok(Upstream::new(method, next, &servers.collect::<Vec<_>>()))
}

fn backend(case: &Case) -> Result<Backend, String> {
    let mut settings = haproxy::Settings::new(match case.balance.as_str() {
        "roundrobin" => Balance::RoundRobin,
        "static-rr" => Balance::StaticRr,
        "leastconn" => Balance::LeastConn,
        "first" => Balance::First,
        "source" => Balance::Source,
        header if header.starts_with("hdr(") => Balance::Header,
        other => return Err(format!("HAProxy has no method `{other}` here")),
    });
    if let Some(words) = &case.hash_type {
        settings.hash = HashType::parse(words)?;
    }
    for option in &case.options {
        let words: Vec<&str> = option.split_whitespace().collect();
        let number = |word: &str| word.parse().map_err(|_| format!("`{option}`: no number"));
        match words[..] {
            ["option", "redispatch"] => settings.redispatch = Some(-1),
            ["option", "redispatch", after] => settings.redispatch = Some(number(after)?),
            ["no", "option", "redispatch"] => settings.redispatch = None,
            ["option", "allbackups"] => settings.all_backups = true,
            ["retries", retries] => settings.retries = number(retries)? as u32,
            ["hash-balance-factor", factor] => settings.balance_factor = number(factor)? as u32,
            ["retry-on", ..] => settings.retry_on = RetryOn::parse(&words[1..].join(" "))?,
            ["hash-type", ..] => settings.hash = HashType::parse(&words[1..].join(" "))?,
            _ => return Err(format!("there is no option `{option}` here")),
        }
    }
    settings.observe = match &case.server_options {
        Some(words) => observe(words)?,
        None => None,
    };
    let servers = case.servers.iter().map(|server| haproxy::Server {
        weight: server.weight.unwrap_or(1),
        maxconn: server.maxconn.max(server.max_conns),
        backup: server.backup,
        disabled: server.down,
    });
    let mut backend = Backend::new(settings, &servers.collect::<Vec<_>>());
    // HAProxy spreads the first checks over their interval, which is longer than a case: only the first server has had one.
    backend.passed_check(0);
    Ok(backend)
}

/// Parses `check inter 600s fall 1 rise 1 observe layer7 error-limit 3 on-error mark-down`.
fn observe(options: &str) -> Result<Option<Observe>, String> {
    let mut observe = Observe::new(Layer::Connections);
    let mut is_on = false;
    let mut words = options.split_whitespace();
    while let Some(word) = words.next() {
        if word == "check" {
            continue;
        }
        let value = words.next().unwrap_or_default();
        let number = || value.parse().map_err(|_| format!("`{word} {value}`"));
        match (word, value) {
            ("inter" | "rise", _) => {}
            ("fall", _) => observe.fall = number()?,
            ("error-limit", _) => observe.error_limit = number()?,
            ("observe", "layer4") => (observe.layer, is_on) = (Layer::Connections, true),
            ("observe", "layer7") => (observe.layer, is_on) = (Layer::Answers, true),
            ("on-error", "fastinter") => observe.on_error = OnError::FastInter,
            ("on-error", "fail-check") => observe.on_error = OnError::FailCheck,
            ("on-error", "sudden-death") => observe.on_error = OnError::SuddenDeath,
            ("on-error", "mark-down") => observe.on_error = OnError::MarkDown,
            _ => return Err(format!("there is no server option `{word} {value}` here")),
        }
    }
    Ok(is_on.then_some(observe))
}

/// The common interface of nginx and HAProxy, and how each records a request.
trait Balancer {
    type Request;
    /// The HTTP status when no server is available.
    const NOBODY: u16;
    fn begin(&self, method: &str) -> Self::Request;
    fn choose(
        &mut self,
        now: u64,
        request: &mut Self::Request,
        key: Key,
        draw: &mut dyn FnMut() -> u32,
    ) -> Option<usize>;
    fn ended(&mut self, now: u64, request: &mut Self::Request, outcome: Outcome) -> Reaction;
    fn record(request: &Self::Request, seen: &Observation) -> Value;
}

/// What was observed of one request.
struct Observation {
    /// The server that was chosen last, if there was one.
    last: Option<usize>,
    tried: Vec<usize>,
    reached: Vec<usize>,
    status: u16,
}

impl Balancer for Upstream {
    type Request = nginx::Request;
    const NOBODY: u16 = 502;

    fn begin(&self, method: &str) -> nginx::Request {
        Upstream::begin(self, is_idempotent(method))
    }

    fn choose(
        &mut self,
        now: u64,
        request: &mut nginx::Request,
        key: Key,
        draw: &mut dyn FnMut() -> u32,
    ) -> Option<usize> {
        Upstream::choose(self, now, request, key, draw)
    }

    fn ended(&mut self, now: u64, request: &mut nginx::Request, outcome: Outcome) -> Reaction {
        Upstream::ended(self, now, request, outcome)
    }

    fn record(_: &nginx::Request, seen: &Observation) -> Value {
        match (&seen.tried[..], seen.status) {
            ([server], 200) => json!(server),
            (tried, status) => json!({"tried": tried, "status": status}),
        }
    }
}

impl Balancer for Backend {
    type Request = haproxy::Request;
    const NOBODY: u16 = 503;

    fn begin(&self, _: &str) -> haproxy::Request {
        haproxy::Request::default()
    }

    fn choose(
        &mut self,
        _: u64,
        request: &mut haproxy::Request,
        key: Key,
        _: &mut dyn FnMut() -> u32,
    ) -> Option<usize> {
        Backend::choose(self, request, key)
    }

    fn ended(&mut self, _: u64, request: &mut haproxy::Request, outcome: Outcome) -> Reaction {
        Backend::ended(self, request, outcome)
    }

    fn record(request: &haproxy::Request, seen: &Observation) -> Value {
        match (&seen.tried[..], seen.status) {
            ([server], 200) => json!(server),
            (_, status) => json!({
                "last": seen.last,
                "reached": seen.reached,
                "retries": request.retries(),
                "redispatched": request.was_redispatched(),
                "status": status,
            }),
        }
    }
}

fn steps<B: Balancer>(balancer: &mut B, case: &Case) -> Result<Vec<Value>, String> {
    let mut outcomes = vec![Outcome::Status(200); case.servers.len()];
    let mut open = BTreeMap::new();
    let mut now = 0;
    let mut results = Vec::new();
    for (step, recorded) in case.steps.iter().zip(&case.results) {
        results.push(match step.op.as_str() {
            "clock" => {
                now = step.ms * MS;
                Value::Null
            }
            "mode" => {
                *outcomes.get_mut(step.server).ok_or("a mode of no server")? = outcome(&step.mode)?;
                Value::Null
            }
            "close" => {
                if let Some(mut request) = open.remove(&step.id) {
                    balancer.ended(now, &mut request, Outcome::Status(200));
                }
                Value::Null
            }
            "open" => {
                let key = keys(step, case).swap_remove(0);
                let (request, result) =
                    request(balancer, now, step, key, &outcomes, recorded, true);
                if let Some(request) = request {
                    open.insert(step.id.clone(), request);
                }
                result
            }
            "get" => {
                let mut all = Vec::new();
                for (at, key) in keys(step, case).into_iter().enumerate() {
                    let recorded = &recorded[at];
                    all.push(request(balancer, now, step, key, &outcomes, recorded, false).1);
                }
                Value::Array(all)
            }
            other => return Err(format!("there is no step `{other}`")),
        });
    }
    Ok(results)
}

fn outcome(mode: &Value) -> Result<Outcome, String> {
    match (mode.as_str(), mode.as_u64()) {
        (Some("ok"), _) => Ok(Outcome::Status(200)),
        (Some("refuse"), _) => Ok(Outcome::Refused),
        (Some("close"), _) => Ok(Outcome::Cut),
        (_, Some(status)) => Ok(Outcome::Status(status as u16)),
        _ => Err(format!("there is no mode {mode}")),
    }
}

/// The key of each of a step's requests.
fn keys<'a>(step: &'a Step, case: &Case) -> Vec<Key<'a>> {
    let by_address = case.method == "ip_hash" || case.balance == "source";
    if let Some(keys) = &step.keys {
        keys.iter().map(|key| Key::Text(key.as_bytes())).collect()
    } else if let Some(ips) = &step.ips {
        ips.iter().map(|ip| Key::Address(*ip)).collect()
    } else {
        let key = match (&step.key, step.ip) {
            (_, Some(ip)) => Key::Address(ip),
            _ if by_address => Key::Address(Ipv4Addr::LOCALHOST.into()),
            (Some(key), _) => Key::Text(key.as_bytes()),
            _ => Key::NONE,
        };
        vec![key; step.times.unwrap_or(1)]
    }
}

/// Sends one request. Returns it if it should stay open and reached a server that responds.
fn request<B: Balancer>(
    balancer: &mut B,
    now: u64,
    step: &Step,
    key: Key,
    outcomes: &[Outcome],
    recorded: &Value,
    stays_open: bool,
) -> (Option<B::Request>, Value) {
    let draws = recorded["draws"].as_array();
    let mut used = Vec::new();
    let mut draw = || {
        let number = draws.and_then(|draws| draws.get(used.len())?.as_u64());
        // If the engine draws more numbers than were recorded, the result will show the mismatch.
        let number = number.unwrap_or_default() as u32;
        used.push(number);
        number
    };
    let mut request = balancer.begin(step.method.as_deref().unwrap_or("GET"));
    let mut seen = Observation {
        last: None,
        tried: Vec::new(),
        reached: Vec::new(),
        status: 0,
    };
    let mut is_open = false;
    while seen.status == 0 {
        seen.last = balancer.choose(now, &mut request, key, &mut draw);
        let Some(server) = seen.last else {
            seen.status = B::NOBODY;
            break;
        };
        seen.tried.push(server);
        if outcomes[server] != Outcome::Refused {
            seen.reached.push(server);
        }
        if stays_open && outcomes[server] == Outcome::Status(200) {
            (seen.status, is_open) = (200, true);
        } else if let Reaction::Answer(status) = balancer.ended(now, &mut request, outcomes[server])
        {
            seen.status = status;
        }
    }
    let mut result = B::record(&request, &seen);
    if is_open && (recorded.is_number() || recorded["chosen"].is_number()) {
        // For an open request, the recording may have only its server.
        result = json!(seen.last);
    }
    if draws.is_some() {
        if recorded["chosen"].is_null() && result.is_object() {
            result["draws"] = json!(used);
        } else {
            result = json!({"chosen": result, "draws": used});
        }
    }
    (is_open.then_some(request), result)
}
