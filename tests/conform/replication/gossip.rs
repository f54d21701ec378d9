//! Checks SWIM against recordings of memberlist, and the phi accrual detector against Cassandra's formula. The format
//! is that of `tests/conformance/replication/README.md`.

use gossip::phi::Detector;
use gossip::{Claim, Config, Member, Message, NodeId, State, formulae};
use serde::Deserialize;
use serde_json::{Value, json};
use std::path::Path;
use tests::report::Report;

/// The kinds that this module takes from the mixed files.
pub(crate) const KINDS: &[&str] = &["phi", "swim-suspicion", "swim-confirm", "swim-retransmit"];

/// The nodes of a recording. The first receives the messages.
const NODES: [&str; 5] = ["a", "b", "c", "d", "e"];

/// Runs the cases of SWIM and phi in the directory.
pub(crate) fn run(dir: &Path, report: &mut Report) {
    for (at, case) in report.json_lines::<Recording>(dir, "swim-gossip.jsonl") {
        let mut member = Member::new(0);
        for (index, step) in case.steps.iter().enumerate() {
            let name = format!("{at} {} step {index}", case.id);
            match replay(&mut member, step) {
                Some(after) => report.check(&name, &step.after, &after),
                None => report.fail(&name, "a step in the format of the README", &step.message),
            }
        }
    }
    for (file, is_mixed, phi_tolerance) in [
        ("swim-formulae.jsonl", false, 0.0),
        ("cassandra.jsonl", true, 1e-6),
        ("published.jsonl", true, 0.01),
    ] {
        for (at, row) in report.json_lines::<Value>(dir, file) {
            let is_ours = !is_mixed || KINDS.iter().any(|&kind| row["kind"] == kind);
            if is_ours && formula(&at, &row, phi_tolerance, report).is_none() {
                report.fail(&at, "a row in the format of the README", &row);
            }
        }
    }
}

#[derive(Deserialize)]
struct Recording {
    id: String,
    steps: Vec<Step>,
}

#[derive(Deserialize)]
struct Step {
    message: String,
    node: String,
    incarnation: u32,
    from: Option<String>,
    after: Value,
}

fn node_id(name: &str) -> Option<NodeId> {
    NODES.iter().position(|&it| it == name)
}

fn replay(member: &mut Member, step: &Step) -> Option<Value> {
    let (node, from) = (node_id(&step.node)?, step.from.as_deref().and_then(node_id));
    let claim = match step.message.as_str() {
        "alive" => Claim::Alive,
        "suspect" => Claim::Suspect(from?),
        "dead" => Claim::Dead(from?),
        _ => return None,
    };
    let message = Message::new(claim, node, step.incarnation);
    let news = member.receive(message, &Config::LAN, NODES.len(), 0);
    let gossips = news.map(|news| match news.claim {
        Claim::Alive => "alive",
        Claim::Suspect(_) => "suspect",
        _ => "dead",
    });
    let belief = member.belief(node);
    let state = match belief.state {
        State::Alive => "alive",
        State::Suspect => "suspect",
        State::Dead => "dead",
        _ => "left",
    };
    let mut after = json!({
        "state": state, "incarnation": belief.incarnation, "health": member.health(), "gossips": gossips,
    });
    if let Some(confirmations) = member.confirmations(node) {
        after["confirmations"] = confirmations.into();
    }
    Some(after)
}

/// Checks a row of any kind. Returns `None` if it is malformed.
fn formula(at: &str, row: &Value, phi_tolerance: f64, report: &mut Report) -> Option<()> {
    let int = |field: &str| row[field].as_u64();
    let small = |field: &str| u32::try_from(int(field)?).ok();
    let nodes = || usize::try_from(int("nodes")?).ok();
    let mut near = |field: &str, got: f64, tolerance: f64| {
        let expected = row[field].as_f64()?;
        match (expected - got).abs() <= tolerance {
            true => report.pass(),
            false => report.fail(&format!("{at} {field}"), expected, got),
        }
        Some(())
    };
    match row["kind"].as_str()? {
        "defaults" => report.check(at, row, &defaults(row["profile"].as_str()?)?),
        kind @ ("scale" | "swim-suspicion" | "swim-retransmit") => {
            if kind != "swim-retransmit" {
                let ms = formulae::min_suspicion_ms(
                    small("suspicion_mult")?,
                    nodes()?,
                    int("probe_interval_ms")?,
                );
                near("min_suspicion_ms", ms as f64, 0.0)?;
            }
            if kind != "swim-suspicion" {
                let limit = formulae::retransmit_limit(small("retransmit_mult")?, nodes()?);
                near("retransmit_limit", limit.into(), 0.0)?;
            }
            if kind == "scale" {
                let ms = formulae::push_pull_ms(int("push_pull_ms")?, nodes()?);
                near("scaled_push_pull_ms", ms as f64, 0.0)?;
            }
        }
        "confirm" | "swim-confirm" => {
            let ms = formulae::suspicion_ms(
                small("confirmations")?,
                small("expected")?,
                int("min_ms")?,
                int("max_ms")?,
            );
            near("timeout_ms", ms as f64, 1.0)?;
        }
        "phi" => {
            let intervals = Vec::<u64>::deserialize(&row["intervals_ms"]).ok()?;
            let (detector, silence) = (Detector::new(&intervals)?, int("silence_ms")?);
            near("phi", detector.phi(silence), phi_tolerance)?;
            if let Some(down) = row.get("down") {
                report.equal(
                    &format!("{at} down"),
                    down.as_bool()?,
                    detector.is_down(silence),
                );
            }
        }
        _ => return None,
    }
    Some(())
}

fn defaults(profile: &str) -> Option<Value> {
    let (_, config) = Config::PROFILES.into_iter().find(|it| it.0 == profile)?;
    Some(json!({
        "kind": "defaults",
        "profile": profile,
        "awareness_max": config.awareness_max,
        "gossip_interval_ms": config.gossip_interval_ms,
        "gossip_nodes": config.gossip_nodes,
        "gossip_to_dead_ms": config.gossip_to_dead_ms,
        "indirect_checks": config.indirect_checks,
        "probe_interval_ms": config.probe_interval_ms,
        "probe_timeout_ms": config.probe_timeout_ms,
        "push_pull_ms": config.push_pull_ms,
        "retransmit_mult": config.retransmit_mult,
        "suspicion_max_mult": config.suspicion_max_mult,
        "suspicion_mult": config.suspicion_mult,
    }))
}
