//! The invariants of a step that aggregates several requests, which hold whatever its exact numbers are.

use serde_json::Value;

const FULL: &str = "etcdserver: mvcc: database space exceeded";
const DEADLINE_EXCEEDED: &str = "context deadline exceeded";
const LOST: [&str; 2] = [
    "etcdserver: request timed out",
    "etcdserver: request timed out, possibly due to previous leader failure",
];

/// The invariants that a step violates.
pub(crate) fn violations(step: &Value) -> Vec<String> {
    let mut rules = Rules::default();
    match step["do"].as_str().unwrap_or_default() {
        "burst" => rules.burst(step),
        "found" => rules.found(step),
        "crashes" => rules.crashes(step),
        "clients" => rules.clients(step),
        "tries" => rules.tries(step),
        "settle" => rules.settle(step),
        "metrics" => rules.metrics(step),
        "trace" => rules.trace(step),
        _ => {}
    }
    rules.0
}

#[derive(Default)]
struct Rules(Vec<String>);

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn number(value: &Value) -> f64 {
    let text = value.as_str().and_then(|text| text.parse().ok());
    value.as_f64().or(text).unwrap_or_default()
}

impl Rules {
    fn hold(&mut self, holds: bool, why: impl Into<String>) {
        if !holds {
            self.0.push(why.into());
        }
    }

    fn burst(&mut self, step: &Value) {
        let answers = list(&step["answers"]);
        self.hold(
            answers.len() as f64 == number(&step["puts"]),
            "one answer each",
        );
        let known = answers.iter().all(|it| it == "OK" || it == FULL);
        self.hold(known, "OK or the quota");
    }

    fn found(&mut self, step: &Value) {
        let keys = number(&step["keys"]);
        let is_there = keys >= number(&step["answered_ok"]);
        self.hold(
            is_there,
            "what was acknowledged is there; some of the refused may be, too",
        );
        let is_counted = number(&step["revision"]) == keys + 1.0;
        self.hold(is_counted, "a revision for each that is stored");
    }

    fn crashes(&mut self, step: &Value) {
        let value = step["value"].as_str().unwrap_or_default();
        for (n, round) in list(&step["rounds"]).iter().enumerate() {
            let now = value.replace("{n}", &n.to_string());
            let before = value.replace("{n}", &(n as i64 - 1).to_string());
            self.hold(
                round["value_after"] == now,
                "the acknowledged value survives",
            );
            let revision = (n + 2).to_string();
            let is_same =
                round["revision_after"] == revision && round["answered_revision"] == revision;
            self.hold(is_same, "with its revision");
            let old = &round["serializable_at_once"];
            let is_old = old.is_null() || *old == now || *old == before;
            self.hold(is_old, "a serializable read is at most old");
            let known = ["etcdserver: leader changed", LOST[0]];
            let errors = list(&round["errors_before"]);
            let are_known = errors
                .iter()
                .all(|it| known.iter().any(|known| it == known));
            self.hold(are_known, format!("errors {errors:?}"));
        }
    }

    fn clients(&mut self, step: &Value) {
        for request in list(&step["seen"]) {
            let (sent, took) = (number(&request["sent_s"]), number(&request["took_s"]));
            let answer = request["answer"].as_str().unwrap_or_default();
            let is_dead = request["on"] == step["killed"];
            let (holds, why) = if sent < 0.0 || !is_dead && sent >= 4.0 {
                (
                    answer == "OK",
                    "before the crash, and 4 s after it, all is well",
                )
            } else if is_dead {
                let gone = ["connection refused", "connection lost"];
                (gone.contains(&answer), "a dead member")
            } else if request["op"] == "put" {
                let is_lost = LOST.contains(&answer) && took > 6.0;
                (answer == "OK" || is_lost, "a put is lost or through")
            } else {
                let known = ["OK", "etcdserver: leader changed"].contains(&answer);
                (known && took < 5.0, "a get waits for the new leader")
            };
            self.hold(holds, format!("{why}: {request}"));
        }
    }

    fn tries(&mut self, step: &Value) {
        let is_right = |answer: &Value| {
            *answer == step["newest"]
                || answer
                    .as_str()
                    .is_some_and(|it| it.contains(DEADLINE_EXCEEDED))
        };
        let all = list(&step["answers"]).iter().all(is_right);
        self.hold(all, "the newest value or none");
    }

    fn settle(&mut self, step: &Value) {
        let terms = |name: &str| -> Vec<u64> {
            let terms = step[name].as_object().into_iter().flatten();
            terms.filter_map(|(_, term)| term.as_u64()).collect()
        };
        let (before, after) = (terms("terms_before"), terms("terms_after"));
        self.hold(after.windows(2).all(|pair| pair[0] == pair[1]), "one term");
        self.hold(
            after.iter().max() >= before.iter().max(),
            "terms never fall",
        );
    }

    fn metrics(&mut self, step: &Value) {
        let change = step["change"].as_object().into_iter().flatten();
        for (member, metrics) in change {
            for name in [
                "etcd_mvcc_put_total",
                "etcd_debugging_mvcc_current_revision",
                "etcd_server_proposals_applied_total",
                "etcd_server_proposals_committed_total",
            ] {
                let change = number(&metrics[name][1]) - number(&metrics[name][0]);
                let is_right = change == number(&step["times"]);
                self.hold(is_right, format!("{name} on {member}"));
            }
        }
        if let Some(values) = step.get("values") {
            for (member, side) in [
                ("m1", "send_success{To=\"m4\"}"),
                ("m4", "receive_success{From=\"m1\"}"),
            ] {
                let name = format!("etcd_network_snapshot_{side}");
                let is_one = number(&values[member][&name]) == 1.0;
                self.hold(is_one, "one snapshot from the leader");
            }
        }
    }

    fn trace(&mut self, step: &Value) {
        let (leader, events) = ("m1", list(&step["events"]));
        let on = step["on"].as_str().unwrap_or_default();
        // The position of the first matching event.
        let at = |what: &str, member: &str, fields: &[(&str, Value)]| -> Option<usize> {
            events.iter().position(|event| {
                let fits = fields.iter().all(|(name, value)| event[*name] == *value);
                event["what"] == what && event["member"] == member && fits
            })
        };
        let (read, answer) = (at("request read", on, &[]), at("answer written", on, &[]));
        let is_entry = |event: &&Value| {
            let mut records = list(&event["records"]).iter().filter_map(Value::as_str);
            records.any(|record| record.starts_with("entry"))
        };
        let message = |kind: &str| vec![("message", Value::from(kind))];
        let with = |kind: &str, name: &'static str, value: Value| {
            vec![("message", Value::from(kind)), (name, value)]
        };
        let Some(first) = events.iter().find(is_entry) else {
            let round = with("MsgHeartbeat", "context", true.into());
            if step["request"]["serializable"] == true {
                let asks = events.iter().any(|event| event["what"] == "sent");
                return self.hold(!asks, "a serializable read asks nobody");
            }
            let confirmed = with("MsgHeartbeatResp", "context", true.into());
            let asked = at("sent", leader, &round);
            let steps = [read, asked, at("received", leader, &confirmed), answer];
            self.order("a round of heartbeats before the answer", &steps);
            if on != leader {
                let steps = [
                    read,
                    at("sent", on, &message("MsgReadIndex")),
                    asked,
                    at("sent", leader, &message("MsgReadIndexResp")),
                    at("received", on, &message("MsgReadIndexResp")),
                    answer,
                ];
                self.order("a follower asks the leader for the index", &steps);
            }
            return;
        };
        let index = list(&first["records"]).last().and_then(Value::as_str);
        let index = index.and_then(|text| text.rsplit(' ').next()?.parse::<u64>().ok());
        let index = Value::from(index.unwrap_or_default());
        let mut tells = with("MsgApp", "entries", 0.into());
        tells.push(("commit", index.clone()));
        let commit = at("sent", leader, &tells);
        for member in ["m1", "m2", "m3"] {
            let wrote = events
                .iter()
                .position(|event| event["member"] == member && is_entry(&event));
            let synced = at("log fsync ends", member, &[]);
            if member == leader {
                let why = "the leader has synced its log before it tells the commit index";
                self.order(why, &[read, wrote, synced, commit]);
            } else {
                let came = at("received", member, &with("MsgApp", "entries", 1.into()));
                let answers = at("sent", member, &with("MsgAppResp", "index", index.clone()));
                let why = "a follower has synced before it answers";
                self.order(why, &[came, wrote, synced, answers]);
            }
        }
        let heard = at(
            "received",
            leader,
            &with("MsgAppResp", "index", index.clone()),
        );
        self.order(
            "a follower's answer comes before the commit",
            &[heard, commit],
        );
        self.order("and before the client's", &[heard, answer]);
        if on != leader {
            let steps = [
                read,
                at("sent", on, &message("MsgProp")),
                at("received", leader, &message("MsgProp")),
                at("sent", leader, &with("MsgApp", "entries", 1.into())),
            ];
            self.order("a follower hands the request on", &steps);
            let knows = at("received", on, &tells);
            self.order("and answers when it knows of the commit", &[knows, answer]);
        }
    }

    fn order(&mut self, why: &str, steps: &[Option<usize>]) {
        let is_there = steps.iter().all(Option::is_some);
        self.hold(
            is_there && steps.windows(2).all(|pair| pair[0] < pair[1]),
            format!("{why}: {steps:?}"),
        );
    }
}
