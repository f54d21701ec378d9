//! The durable log: sessions recorded from nats-server 2.9.10, and computed scripts of cursors and group commit.

use std::collections::BTreeMap;
use std::path::Path;

use serde_json::{Value, json};
use stream::consumer::{self, AckPolicy, Deliver, Position, Reply};
use stream::cursor::{Acked, Cursor};
use stream::group_commit::{Policy, schedule};
use stream::{Config, Discard, Error, Publish, Purge, Retention, Stream};
use tests::report::Report;

/// Runs `jetstream/`, `cursor.jsonl` and `group-commit.jsonl`, whichever the directory has.
pub(crate) fn run(dir: &Path, report: &mut Report) {
    let sessions = dir.join("jetstream");
    if sessions.is_dir() {
        for name in report.files(&sessions, "jsonl") {
            let mut session = Session::default();
            for (case, step) in report.json_lines::<Value>(&sessions, &name) {
                if step.get("session").is_some() {
                    continue;
                }
                let expected = step.get("messages").unwrap_or(&step["answer"]);
                match session.step(&step) {
                    Ok(got) => report.check(&case, expected, &got),
                    Err(what) => {
                        report.fail(&case, expected, format!("not supported: {what}"));
                        break;
                    }
                }
            }
        }
    }
    for (case, script) in rows(dir, "cursor.jsonl", report) {
        let mut cursor = Cursor::default();
        for (at, step) in list(&script["steps"]).iter().enumerate() {
            report.check(
                &format!("{case}, step {}", at + 1),
                step,
                &cursor_step(&mut cursor, text(&step["do"])),
            );
        }
    }
    for (case, row) in rows(dir, "group-commit.jsonl", report) {
        group_commit(&case, &row, report);
    }
}

fn rows(dir: &Path, name: &str, report: &mut Report) -> Vec<(String, Value)> {
    match dir.join(name).is_file() {
        true => report.json_lines(dir, name),
        false => Vec::new(),
    }
}

fn cursor_step(cursor: &mut Cursor, command: &str) -> Value {
    let (verb, argument) = command.split_once(':').unwrap_or((command, ""));
    let answer = match (verb, argument.parse()) {
        ("publish", Ok(count)) => json!(cursor.publish(count)),
        ("read", _) => json!(cursor.read()),
        ("ack", Ok(offset)) => json!(match cursor.ack(offset) {
            Acked::Ok => "ok",
            Acked::Already => "already",
            Acked::NotDelivered => "not delivered",
        }),
        ("seek", Ok(offset)) => {
            cursor.seek(offset);
            Value::Null
        }
        ("restart" | "restart-forgetful", _) => {
            cursor.restart(verb == "restart");
            Value::Null
        }
        _ => json!(format!("not supported: {command}")),
    };
    let segments: Vec<_> = cursor.segments().map(|it| [it.start, it.end]).collect();
    json!({"do": command, "answer": answer, "end": cursor.end(), "next": cursor.position(), "confirmed": cursor.confirmed(), "segments": segments})
}

/// Computes in microseconds, since a cost may be a fraction of a millisecond.
fn group_commit(case: &str, row: &Value, report: &mut Report) {
    let micros = |ms: &Value| (ms.as_f64().unwrap_or(0.0) * 1000.0).round() as u64;
    let arrivals: Vec<u64> = list(&row["arrivals"]).iter().map(micros).collect();
    let policy = Policy {
        fixed: micros(&row["fixed_ms"]),
        each: micros(&row["each_ms"]),
        max_batch: row["max_batch"].as_u64(),
        linger: micros(&row["max_wait_ms"]),
    };
    let batches = schedule(&arrivals, &policy);
    let expected = list(&row["writes"]).iter().map(|it| {
        [
            micros(&it["begin"]),
            micros(&it["end"]),
            number(&it["messages"][0]),
            number(&it["messages"][1]),
        ]
    });
    let got = batches
        .iter()
        .map(|it| [it.begin, it.end, it.messages.start, it.messages.end - 1]);
    let ends = batches
        .iter()
        .flat_map(|it| it.messages.clone().map(|_| it.end));
    let latencies = ends.zip(&arrivals).map(|(end, arrival)| end - arrival);
    let sums = [
        batches.last().map_or(0, |it| it.end),
        latencies.clone().sum(),
        latencies.max().unwrap_or(0),
    ];
    let expected_sums =
        ["last_end", "total_latency_ms", "worst_latency_ms"].map(|key| micros(&row[key]));
    report.equal::<(Vec<_>, _, _)>(
        case,
        (expected.collect(), number(&row["count"]), expected_sums),
        (got.collect(), batches.len() as u64, sums),
    );
}

#[derive(Default)]
struct Session {
    stream: Option<Stream>,
    is_in_memory: bool,
    /// The last delivery of each sequence, which is the one that a reply names.
    deliveries: BTreeMap<u64, (String, Position)>,
}

impl Session {
    /// The answer to a step, or the name of what the engine lacks.
    fn step(&mut self, step: &Value) -> Result<Value, String> {
        let (verb, args) = (text(&step["do"]), &step["args"]);
        if verb == "stream" {
            self.stream = Some(Stream::new(stream_config(args)?));
            self.is_in_memory = args["storage"] == "memory";
            return Ok(json!("created"));
        }
        let stream = self.stream.as_mut().ok_or("a step without a stream")?;
        stream.advance(number(&step["at"]));
        let (name, seq) = (text(&args[0]), number(&args[0]));
        let answer = match verb {
            "publish" => stream.publish(Publish { subject: name, data: text(&args[1]), id: args[2].as_str(), expected_last: args[3].as_u64() }).map(|ack| match ack.duplicate {
                true => json!({"seq": ack.seq, "duplicate": true}),
                false => json!({"seq": ack.seq}),
            }),
            "consumer" => stream.add_consumer(text(&args["durable_name"]), consumer_config(args)?).map(|it| json!({"num_pending": it.num_pending})),
            "consumer_delete" => stream.delete_consumer(name).map(|()| json!("deleted")),
            "consumer_info" => stream.consumer(name).map(|it| {
                let (it, position) = (it.info(), |it: Position| json!({"consumer_seq": it.consumer_seq, "stream_seq": it.stream_seq}));
                json!({"delivered": position(it.delivered), "ack_floor": position(it.ack_floor), "num_ack_pending": it.num_ack_pending, "num_redelivered": it.num_redelivered, "num_pending": it.num_pending})
            }),
            // Nobody answers a pull for a consumer that does not exist.
            "pull" => Ok(stream.pull(name, number(&args[1])).unwrap_or_default().into_iter().map(|it| {
                let Position { stream_seq, consumer_seq } = it.position;
                self.deliveries.insert(stream_seq, (name.into(), it.position));
                json!({"seq": stream_seq, "consumer_seq": consumer_seq, "delivery": it.attempt, "pending": it.pending, "data": it.data})
            }).collect()),
            "ack" | "nak" | "term" | "progress" => {
                let reply = match verb {
                    "ack" => Reply::Ack,
                    "nak" => Reply::Nak(number(&args[1])),
                    "term" => Reply::Term,
                    _ => Reply::Progress,
                };
                let (name, to) = self.deliveries.get(&seq).ok_or("a reply to a message that was not delivered")?;
                // A reply has no answer, even if its consumer is gone.
                stream.reply(name, *to, reply).ok();
                Ok(Value::Null)
            }
            "stream_info" => {
                let it = stream.info();
                Ok(json!({"messages": it.messages, "first_seq": it.first_seq, "last_seq": it.last_seq, "num_deleted": it.num_deleted}))
            }
            "get" => stream.get(seq).map(|it| json!({"subject": it.subject})),
            "delete" => stream.delete(seq).map(|()| json!("deleted")),
            "purge" => {
                let it = &args[0];
                stream.purge(Purge { below: limit(&it["seq"]), filter: it["filter"].as_str(), keep: number(&it["keep"]) }).map(|count| json!({"purged": count}))
            }
            "start" if self.is_in_memory => return Err("a restart with memory storage".into()),
            "start" => {
                stream.restart();
                Ok(Value::Null)
            }
            "kill" | "stop" | "reconnect" => Ok(Value::Null),
            _ => return Err(format!("the step `{verb}`")),
        };
        Ok(answer.unwrap_or_else(|error| match (error, error.codes()) {
            (Error::NoResponders, _) => json!(error.to_string()),
            (_, (code, err_code)) => json!({"error": {"code": code, "err_code": err_code, "description": error.to_string()}}),
        }))
    }
}

fn stream_config(args: &Value) -> Result<Config, String> {
    let mut config = Config::default();
    for (key, value) in args.as_object().into_iter().flatten() {
        match (key.as_str(), text(value)) {
            ("name" | "storage", _) | ("retention", "limits") | ("discard", "old") => {}
            ("subjects", _) => {
                config.subjects = list(value).iter().map(|it| text(it).into()).collect()
            }
            ("retention", "workqueue") => config.retention = Retention::WorkQueue,
            ("retention", "interest") => config.retention = Retention::Interest,
            ("discard", "new") => config.discard = Discard::New,
            ("max_msgs", _) => config.max_msgs = limit(value),
            ("max_msgs_per_subject", _) => config.max_msgs_per_subject = limit(value),
            ("max_age", _) => config.max_age = limit(value).map(|_| millis(value)),
            ("duplicate_window", _) => config.duplicate_window = millis(value),
            _ => return Err(format!("the stream setting {key}: {value}")),
        }
    }
    Ok(config)
}

fn consumer_config(args: &Value) -> Result<consumer::Config, String> {
    // The API's default differs from that of the clients.
    let mut config = consumer::Config {
        ack: AckPolicy::None,
        ..consumer::Config::default()
    };
    for (key, value) in args.as_object().into_iter().flatten() {
        match (key.as_str(), text(value)) {
            ("durable_name" | "opt_start_seq" | "opt_start_time", _)
            | ("ack_policy", "none")
            | ("deliver_policy", "all")
            | ("replay_policy", "instant") => {}
            ("ack_policy", "explicit") => config.ack = AckPolicy::Explicit,
            ("ack_policy", "all") => config.ack = AckPolicy::All,
            ("ack_wait", _) => config.ack_wait = millis(value),
            ("backoff", _) => config.backoff = list(value).iter().map(millis).collect(),
            ("max_deliver", _) => config.max_deliver = limit(value),
            ("max_ack_pending", _) => config.max_ack_pending = limit(value),
            ("filter_subject", filter) => config.filter = Some(filter.into()),
            ("deliver_policy", "last") => config.deliver = Deliver::Last,
            ("deliver_policy", "new") => config.deliver = Deliver::New,
            ("deliver_policy", "last_per_subject") => config.deliver = Deliver::LastPerSubject,
            ("deliver_policy", "by_start_sequence") => {
                config.deliver = Deliver::FromSequence(number(&args["opt_start_seq"]))
            }
            ("deliver_policy", "by_start_time") => {
                let time = text(&args["opt_start_time"]);
                let ms = time.strip_prefix('@').and_then(|it| it.parse().ok());
                config.deliver = Deliver::FromTime(ms.ok_or(format!("the start time `{time}`"))?);
            }
            _ => return Err(format!("the consumer setting {key}: {value}")),
        }
    }
    Ok(config)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn number(value: &Value) -> u64 {
    value.as_u64().unwrap_or(0)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A limit, where 0 and -1 mean none.
fn limit(value: &Value) -> Option<u64> {
    value.as_u64().filter(|&it| it > 0)
}

fn millis(nanoseconds: &Value) -> u64 {
    number(nanoseconds) / 1_000_000
}
