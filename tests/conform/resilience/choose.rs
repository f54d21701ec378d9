//! Load balancing algorithms that are not specific to one program.

use super::{CaseResult, read};
use load::MS;
use load::choose::{
    BoundedLoads, Ewma, Maglev, Outliers, ewma, maglev, outliers, subsetting, two_choices,
};
use serde::Deserialize;
use serde_json::{Value, json};

pub(crate) fn play(row: &Value) -> CaseResult {
    match row["kind"].as_str().unwrap_or_default() {
        "two_choices" => two(&read(row)?),
        "bounded_loads" => bounded(&read(row)?),
        "maglev" => table(&read(row)?),
        "subsetting" => subsets(&read(row)?),
        "ewma" => averages(&read(row)?, Ewma::new),
        "peak_ewma" => averages(&read(row)?, Ewma::peak),
        "peak_ewma_load" => loads(&read(row)?),
        "outlier_ejection" => ejections(&read(row)?),
        other => Err(format!("there is no method `{other}`")),
    }
}

#[derive(Deserialize)]
struct TwoChoicesCase {
    servers: usize,
    ops: Vec<TwoChoicesOp>,
}

#[derive(Deserialize)]
struct TwoChoicesOp {
    draws: Option<(usize, usize)>,
    done: Option<usize>,
}

fn two(case: &TwoChoicesCase) -> CaseResult {
    let mut open = vec![0; case.servers];
    let mut chosen = Vec::new();
    for op in &case.ops {
        chosen.push(op.draws.map(|(first, second)| {
            let server = two_choices::choose(&open, first, second);
            open[server] += 1;
            server
        }));
        if let Some(server) = op.done {
            open[server] -= 1;
        }
    }
    Ok(vec![("chosen", json!(chosen)), ("open", json!(open))])
}

#[derive(Deserialize)]
struct Bounded {
    ring: Vec<(u64, usize)>,
    key_positions: Vec<u64>,
    c: Value,
}

fn bounded(case: &Bounded) -> CaseResult {
    let c = match &case.c {
        Value::String(text) => text.clone(),
        other => other.to_string(),
    };
    let factor = fraction(&c).ok_or(format!("c = {c}"))?;
    let mut loads = BoundedLoads::new(case.ring.clone(), factor);
    let result = case.key_positions.iter().map(|key| {
        let capacity = loads.capacity();
        json!({"capacity": capacity, "server": loads.choose(*key)})
    });
    Ok(vec![("result", result.collect())])
}

/// Parses `5/4`, `2` or `1.25` as a fraction.
pub(crate) fn fraction(text: &str) -> Option<(u64, u64)> {
    if let Some((over, under)) = text.split_once('/') {
        return Some((over.trim().parse().ok()?, under.trim().parse().ok()?));
    }
    let (whole, digits) = text.split_once('.').unwrap_or((text, ""));
    let over = format!("{whole}{digits}").parse().ok()?;
    Some((over, 10_u64.checked_pow(digits.len() as u32)?))
}

#[derive(Deserialize)]
struct Table {
    table_size: u64,
    offset_skip: Vec<(u64, u64)>,
    removed: Option<usize>,
}

fn table(case: &Table) -> CaseResult {
    let size = case.table_size;
    let lists = case.offset_skip.iter().map(|(offset, skip)| {
        let list: Value = maglev::preferences(*offset, *skip, size).collect();
        list
    });
    let whole = Maglev::new(size, &case.offset_skip, |_| true);
    let mut fields = vec![
        ("permutations", lists.collect()),
        ("table", json!(whole.slots())),
    ];
    if let Some(removed) = case.removed {
        let after = Maglev::new(size, &case.offset_skip, |server| server != removed);
        let slots = whole.slots().iter().zip(after.slots());
        let moved = slots
            .filter(|(before, after)| before != after && **before as usize != removed)
            .count();
        fields.push(("table_after", json!(after.slots())));
        fields.push(("moved_without_need", json!(moved)));
    }
    Ok(fields)
}

#[derive(Deserialize)]
struct Subsets {
    servers: usize,
    size: usize,
    clients: usize,
}

fn subsets(case: &Subsets) -> CaseResult {
    let subsets: Vec<_> = (0..case.clients)
        .map(|client| subsetting::subset(case.servers, case.size, client))
        .collect();
    let mut clients = vec![0; case.servers];
    for server in subsets.iter().flatten() {
        clients[*server] += 1;
    }
    Ok(vec![
        ("subsets", json!(subsets)),
        ("clients_per_server", json!(clients)),
    ])
}

#[derive(Deserialize)]
struct Averages {
    tau_ms: u64,
    observations: Vec<(u64, f64)>,
}

fn averages(case: &Averages, new: fn(u64) -> Ewma) -> CaseResult {
    let mut ewma = new(case.tau_ms * MS);
    let observations = case.observations.iter();
    let averages = observations.map(|(at_ms, value)| ewma.observe(at_ms * MS, *value));
    Ok(vec![("average", averages.collect())])
}

#[derive(Deserialize)]
struct Loads {
    servers: Vec<Busy>,
}

#[derive(Deserialize)]
struct Busy {
    average: Option<f64>,
    open: u32,
}

fn loads(case: &Loads) -> CaseResult {
    let servers = case.servers.iter();
    let loads: Vec<f64> = servers
        .map(|server| ewma::load(server.average, server.open))
        .collect();
    let best = (0..loads.len()).min_by(|a, b| loads[*a].total_cmp(&loads[*b]));
    let shown = loads.iter().map(|load| match load {
        load if *load >= ewma::PENALTY => json!("penalty"),
        load => json!(load),
    });
    Ok(vec![("load", shown.collect()), ("best", json!(best))])
}

#[derive(Deserialize)]
struct Ejections {
    hosts: usize,
    consecutive: u32,
    base_ms: u64,
    max_ms: u64,
    max_percent: u32,
    interval_ms: u64,
    ops: Vec<HostOp>,
}

#[derive(Deserialize)]
struct HostOp {
    at_ms: u64,
    op: String,
    #[serde(default)]
    host: usize,
}

fn ejections(case: &Ejections) -> CaseResult {
    let settings = outliers::Settings {
        consecutive: case.consecutive,
        base: case.base_ms * MS,
        max: case.max_ms * MS,
        max_percent: case.max_percent,
        interval: case.interval_ms * MS,
    };
    let mut outliers = Outliers::new(settings, case.hosts);
    let mut ejected = Vec::new();
    for op in &case.ops {
        let now = op.at_ms * MS;
        ejected.push(match op.op.as_str() {
            "state" => {
                let mut out: Vec<usize> = (0..case.hosts).collect();
                out.retain(|host| outliers.is_out(now, *host));
                json!(out)
            }
            "ok" | "fail" => {
                outliers.ended(now, op.host, op.op == "ok");
                Value::Null
            }
            other => return Err(format!("there is no operation `{other}`")),
        });
    }
    Ok(vec![("ejected", Value::Array(ejected))])
}
