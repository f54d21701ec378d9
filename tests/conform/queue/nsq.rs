//! The `nsq` engine against recorded sessions of nsqd 1.3.0, and against its counted fsync calls.

use std::collections::BTreeMap;
use std::path::Path;

use nsq::{Channel, EventKind, Frame, Nsqd, Options, Refusal};
use serde::Deserialize;
use serde_json::{Map, Value, json};
use tests::report::Report;

#[derive(Deserialize)]
struct Header {
    flags: BTreeMap<String, Value>,
    topics: BTreeMap<String, Vec<String>>,
    up_ms: u64,
    #[serde(default)]
    share: bool,
}

#[derive(Deserialize)]
struct Step {
    at: u64,
    who: String,
    #[serde(rename = "do")]
    action: String,
    #[serde(default)]
    args: Vec<Value>,
    #[serde(default)]
    then: Vec<Map<String, Value>>,
    status: Option<u16>,
    body: Option<String>,
    stats: Option<Value>,
}

#[derive(Deserialize)]
struct FsyncRow {
    sync_every: u64,
    messages: usize,
    mpub_size: usize,
    fsync_data: u64,
    fsync_meta: u64,
}

/// A replay in progress.
struct Session {
    nsqd: Nsqd,
    share: bool,
    /// The ID of each published message, by `@body`.
    ids: BTreeMap<String, String>,
}

pub(crate) fn run(dir: &Path, report: &mut Report) {
    // Sessions are in `nsq/`, unless that directory itself was given.
    let sessions = match dir.ends_with("nsq") && !dir.join("nsq").is_dir() {
        true => dir.to_path_buf(),
        false => dir.join("nsq"),
    };
    for name in report.files(&sessions, "jsonl") {
        let lines = report.json_lines(&sessions, &name);
        if let Err(error) = replay(lines, report) {
            report.fail(&name, "a session that can be replayed", error);
        }
    }
    for (location, row) in report.json_lines::<FsyncRow>(dir, "nsqd-fsync.jsonl") {
        report.equal(
            &location,
            Ok((row.fsync_data, row.fsync_meta)),
            count_fsyncs(&row),
        );
    }
}

fn replay(
    lines: Vec<(String, Value)>,
    report: &mut Report,
) -> Result<(), Box<dyn std::error::Error>> {
    let mut lines = lines.into_iter();
    let header: Header = serde_json::from_value(lines.next().ok_or("the file is empty")?.1)?;
    let steps =
        lines.map(|(location, line)| serde_json::from_value(line).map(|step| (location, step)));
    let steps: Vec<(String, Step)> = steps.collect::<Result<_, _>>()?;
    let mut options = Options::default();
    for (flag, value) in &header.flags {
        options.set(flag, &text(value))?;
    }
    let mut session = Session {
        nsqd: Nsqd::new(options),
        share: header.share,
        ids: BTreeMap::new(),
    };
    for (topic, channels) in &header.topics {
        let channels: Vec<&str> = channels.iter().map(String::as_str).collect();
        session.nsqd.declare(topic, &channels)?;
    }
    for (index, (location, step)) in steps.iter().enumerate() {
        session
            .nsqd
            .advance_to(header.up_ms.saturating_add(step.at));
        let response = session
            .perform(step)
            .unwrap_or_else(|refusal| json!(refusal.to_string()));
        // The last step lasts until one scan after its last frame.
        let last = step
            .then
            .iter()
            .filter_map(|frame| frame.get("after")?.as_u64())
            .max();
        let end = match steps.get(index + 1) {
            Some((_, next)) => next.at,
            None => step
                .at
                .saturating_add(last.unwrap_or(0))
                .saturating_add(100),
        };
        session.nsqd.advance_to(header.up_ms.saturating_add(end));
        let recorded = match (&step.stats, step.status) {
            (Some(stats), _) => session.comparable_stats(stats.clone()),
            (_, Some(status)) => json!([status, step.body]),
            _ => Value::Null,
        };
        let frames = session.frames();
        report.check(
            &format!("{location} {} {}", step.who, step.action),
            &json!([recorded, session.comparable_frames(step.then.clone())]),
            &json!([response, session.comparable_frames(frames)]),
        );
    }
    Ok(())
}

impl Session {
    /// Performs a step, and returns its HTTP response if it has one.
    fn perform(&mut self, step: &Step) -> Result<Value, Refusal> {
        for event in self.nsqd.take_events() {
            if event.kind == EventKind::Published {
                self.ids.insert(
                    format!("@{}", event.message.body),
                    event.message.id.to_string(),
                );
            }
        }
        let args: Vec<String> = step.args.iter().map(text).collect();
        let args: Vec<&str> = args
            .iter()
            .map(|arg| self.ids.get(arg).unwrap_or(arg).as_str())
            .collect();
        let (nsqd, who) = (&mut self.nsqd, step.who.as_str());
        match (who, step.action.as_str()) {
            ("server", "stop") => nsqd.stop()?,
            ("server", "kill") => nsqd.kill()?,
            ("server", "start") => nsqd.start()?,
            ("http", "stats") => return Ok(self.comparable_stats(stats(&self.nsqd))),
            ("http", request) => {
                let (method, target) = request.split_once(' ').unwrap_or((request, ""));
                let response = nsqd.http(method, target, args.first().unwrap_or(&""))?;
                return Ok(json!([response.status, response.body]));
            }
            (_, "open") => {
                let mut body = step
                    .args
                    .first()
                    .and_then(Value::as_object)
                    .cloned()
                    .unwrap_or_default();
                if !body.keys().any(|key| key.starts_with("output_buffer_")) {
                    body.insert("output_buffer_size".into(), json!(-1));
                }
                nsqd.connect(who)?;
                nsqd.send(who, "IDENTIFY", &[&Value::Object(body).to_string()])?;
            }
            // Closing a connection that nsqd has already closed does nothing.
            (_, "close") if nsqd.client_named(who).is_none() => {}
            (_, "close") => nsqd.disconnect(who)?,
            (_, command) => {
                let params = match command {
                    "PUB" | "DPUB" | "IDENTIFY" | "AUTH" => args.len().saturating_sub(1),
                    "MPUB" => args.len().min(1),
                    _ => args.len(),
                };
                let line = [&[command], &args[..params]].concat().join(" ");
                nsqd.send(who, &line, &args[params..])?;
            }
        }
        Ok(Value::Null)
    }

    /// The frames since the last call, in the format of the recordings.
    fn frames(&mut self) -> Vec<Map<String, Value>> {
        let frames = self.nsqd.drain_frames().map(|received| {
            let mut frame = match received.frame {
                Frame::Ok => json!({"answer": "OK"}),
                Frame::Heartbeat => json!({"answer": "_heartbeat_"}),
                Frame::Response(text) => json!({"answer": text}),
                Frame::Error(text) => {
                    json!({"error": self.ids.iter().fold(text, |text, (name, id)| text.replace(id, name))})
                }
                Frame::Message(message) => json!({"message": *message.body, "attempts": message.attempts}),
                Frame::Closed(_) => json!({"closed": true}),
            };
            frame["to"] = json!(*received.to);
            frame.as_object().cloned().unwrap_or_default()
        });
        frames.collect()
    }

    /// Groups frames by connection, without their times. Shared messages form one sorted group.
    fn comparable_frames(&self, frames: Vec<Map<String, Value>>) -> BTreeMap<String, Vec<Value>> {
        let mut groups = BTreeMap::<String, Vec<Value>>::new();
        for mut frame in frames {
            frame.remove("after");
            let to = text(&frame.remove("to").unwrap_or_default());
            let shared = self.share && frame.contains_key("message");
            let group = groups
                .entry(if shared { "any consumer".into() } else { to })
                .or_default();
            group.push(frame.into());
            if shared {
                group.sort_by_key(Value::to_string);
            }
        }
        groups
    }

    fn comparable_stats(&self, mut stats: Value) -> Value {
        if let Value::Object(fields) = &mut stats
            && self.share
        {
            fields.remove("clients");
            for field in fields.values_mut() {
                *field = self.comparable_stats(field.take());
            }
        }
        stats
    }
}

fn stats(nsqd: &Nsqd) -> Value {
    let topics = nsqd.topics().iter().map(|topic| {
        let channels = topic
            .channels
            .iter()
            .map(|channel| (channel.name(), channel_stats(nsqd, channel)));
        let stats = json!({
            "depth": topic.queue.depth(),
            "backend_depth": topic.queue.disk().depth(),
            "message_count": topic.message_count,
            "paused": topic.paused,
            "channels": channels.collect::<Value>(),
        });
        (topic.name(), without_defaults(stats))
    });
    topics.collect()
}

fn channel_stats(nsqd: &Nsqd, channel: &Channel) -> Value {
    let clients = channel
        .clients
        .iter()
        .filter_map(|&id| nsqd.client(id))
        .map(|client| {
            let stats = json!({
                "ready_count": client.ready_count,
                "in_flight_count": client.in_flight_count,
                "message_count": client.message_count,
                "finish_count": client.finish_count,
                "requeue_count": client.requeue_count,
            });
            (&*client.name, without_defaults(stats))
        });
    without_defaults(json!({
        "depth": channel.queue.depth(),
        "backend_depth": channel.queue.disk().depth(),
        "in_flight_count": channel.in_flight_count(),
        "deferred_count": channel.deferred().len(),
        "message_count": channel.message_count,
        "requeue_count": channel.requeue_count,
        "timeout_count": channel.timeout_count,
        "client_count": channel.clients.len(),
        "paused": channel.paused,
        "clients": (!channel.clients.is_empty()).then(|| clients.collect::<Value>()),
    }))
}

fn without_defaults(mut stats: Value) -> Value {
    if let Value::Object(fields) = &mut stats {
        fields.retain(|_, value| *value != 0 && *value != false && !value.is_null());
    }
    stats
}

fn text(value: &Value) -> String {
    value
        .as_str()
        .map_or_else(|| value.to_string(), String::from)
}

/// Publishes to a topic without channels or a memory queue, and counts the syncs of its data and metadata files.
fn count_fsyncs(row: &FsyncRow) -> Result<(u64, u64), Refusal> {
    let mut nsqd = Nsqd::new(Options {
        mem_queue_size: 0,
        sync_every: row.sync_every,
        ..Options::default()
    });
    nsqd.declare("orders", &[])?;
    nsqd.connect("P")?;
    for batch in vec!["m"; row.messages].chunks(row.mpub_size.max(1)) {
        let line = if row.mpub_size > 1 {
            "MPUB orders"
        } else {
            "PUB orders"
        };
        nsqd.send("P", line, batch)?;
    }
    let disk = nsqd.topics()[0].queue.disk();
    Ok((disk.data_syncs(), disk.metadata_syncs()))
}
