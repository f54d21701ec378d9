//! Replays one session on a simulated cluster, step by step.

use etcd::api::{ApiRequest, Body};
use etcd::etcdctl::Output;
use etcd::gateway::{decode_request, encode_response};
use mvcc::{Bytes, RangeRequest};
use regex_lite::Regex;
use serde_json::{Map, Value, json};
use server::{Address, CallError, Cluster, Event, ExitReason, Flags, Settings, TimedEvent};
use wal::{Disk, Records};

use super::super::wal::decoded;

/// A cluster, and the state carried between steps.
#[derive(Default)]
pub(crate) struct Session {
    cluster: Option<Cluster>,
    /// The id of the member that was added last.
    added: String,
    /// A data directory that was restored while a member was down, and that it starts from.
    restored: Option<String>,
    /// The number of requests in bursts that succeeded.
    pub(super) answered_ok: u64,
    /// The members' events.
    pub(super) seen: Vec<TimedEvent>,
    /// The term at the time that a member was last stopped.
    stopped_in: u64,
}

/// The timeout of every wait, in microseconds of simulated time.
pub(super) const TIMEOUT_US: u64 = 60_000_000;

type StepResult = Result<Value, String>;

/// A string, given literally or as `repeat` and `times`.
pub(super) fn text(value: &Value) -> String {
    match value.get("repeat").and_then(Value::as_str) {
        Some(part) => part.repeat(value["times"].as_u64().unwrap_or_default() as usize),
        None => value.as_str().unwrap_or_default().to_string(),
    }
}

/// A request with its repeated strings expanded.
fn expand_repeats(value: &Value) -> Value {
    match value {
        Value::Object(fields) if fields.contains_key("repeat") => {
            let text = text(value);
            match fields.get("as").and_then(Value::as_str) {
                Some("base64") => etcd::json::base64(text.as_bytes()).into(),
                _ => text.into(),
            }
        }
        Value::Object(fields) => {
            let fields = fields
                .iter()
                .map(|(name, it)| (name.clone(), expand_repeats(it)));
            Value::Object(fields.collect())
        }
        Value::Array(items) => items.iter().map(expand_repeats).collect(),
        other => other.clone(),
    }
}

impl Session {
    pub(super) fn cluster(&mut self) -> &mut Cluster {
        self.cluster
            .as_mut()
            .expect("a session begins with a start")
    }

    /// The ID of a member by its recorded name, which also resolves if the member is called `default`.
    pub(super) fn id(&mut self, name: &str) -> Result<u64, String> {
        let cluster = self.cluster.as_ref().ok_or("nothing was started")?;
        let member = cluster.member(name).or(match cluster.members().len() {
            1 => cluster.members().values().next(),
            _ => None,
        });
        member
            .map(|member| member.id())
            .ok_or(format!("there is no member {name}"))
    }

    fn name(&mut self, name: &str) -> Result<String, String> {
        let id = self.id(name)?;
        Ok(self.cluster().members()[&id].name().to_string())
    }

    /// Executes a step, and returns it with the simulation's results.
    pub(crate) fn step(&mut self, step: &Value) -> StepResult {
        let mut ours = step.clone();
        let on = step["on"].as_str().unwrap_or("m1").to_string();
        let member = step["member"].as_str().unwrap_or_default().to_string();
        let before_us = self.cluster.as_ref().map_or(0, Cluster::now_us);
        match step["do"].as_str().unwrap_or_default() {
            "start" => self.start(step)?,
            "stop" => {
                let name = self.name(&member)?;
                self.stopped_in = self.term();
                self.cluster().stop(&name);
                let is_down = |cluster: &Cluster| {
                    cluster
                        .member(&name)
                        .is_some_and(|it| it.server().is_none())
                };
                self.cluster().run_until(TIMEOUT_US, is_down);
                self.restored = None;
            }
            "kill" => {
                let name = self.name(&member)?;
                self.cluster().kill(&name);
                self.restored = None;
            }
            "cut" => {
                let name = self.name(&member)?;
                self.cluster().cut(&name, true);
            }
            "heal" => self.cluster().heal(),
            "sleep" => {
                let ms = step["ms"].as_u64().unwrap_or_default();
                self.cluster().advance(ms * 1000);
            }
            "puts" => {
                for n in 0..step["times"].as_u64().unwrap_or_default() {
                    let key = text(&step["key"]).replace("{n}", &n.to_string());
                    self.put(&on, &key, &text(&step["value"]))?
                        .map_err(|why| why.to_string())?;
                }
            }
            "run" => self.run(step, &on, &mut ours)?,
            "ask" => {
                self.size_before(step, &on)?;
                let (status, response) = self.post(
                    &on,
                    step["path"].as_str().unwrap_or_default(),
                    &step["request"],
                )?;
                ours["status"] = status.into();
                ours["response"] = response;
            }
            "page" => {
                self.size_before(step, &on)?;
                let (status, body) = self.page(&on, step["path"].as_str().unwrap_or_default())?;
                ours["status"] = status.into();
                ours["body"] = body.into();
            }
            "status" => ours["status"] = self.status(step, &on)?,
            "ended" => self.ended(&member, &mut ours)?,
            "term" => ours["risen_by"] = (self.term() - self.stopped_in).into(),
            "file" => {
                let name = text(&step["name"]);
                let file = self.cluster().folder().files.get(&name).cloned();
                let file = file.ok_or(format!("there is no file {name}"))?;
                ours["size_mod_512"] = (file.len() % 512).into();
                ours["sha256_fits"] = wal::Backup::new(&file).check().is_ok().into();
            }
            "damage" => self.damage(step)?,
            "disk" => self.disk(step, &mut ours)?,
            "log" => {
                if step.get("request").is_some() {
                    self.post(
                        &on,
                        step["path"].as_str().unwrap_or_default(),
                        &step["request"],
                    )?;
                }
                ours["lines"] = self.lines();
            }
            _ => self.sum(step, &on, &mut ours)?,
        }
        let took = (self.cluster().now_us() - before_us) as f64 / 1e6;
        // Durations are only recorded for single requests.
        if ["run", "ask", "page"].iter().any(|it| step["do"] == *it) {
            ours.as_object_mut()
                .into_iter()
                .for_each(|it| drop(it.remove("seconds")));
            if took > 1.5 {
                ours["seconds"] = took.into();
            }
        }
        let seen = self.cluster().take_seen();
        self.seen.extend(seen);
        Ok(ours)
    }

    fn start(&mut self, step: &Value) -> Result<(), String> {
        let flags = step["flags"].as_array().into_iter().flatten();
        let flags: Vec<&str> = flags.filter_map(Value::as_str).collect();
        let flags = Flags::read(&flags)?;
        if let Some(members) = step["members"].as_array() {
            let mut settings = Settings::new(members.len());
            settings.members = (1..=members.len()).map(address).collect();
            settings.flags = flags;
            settings.is_observed = true;
            let mut cluster = Cluster::new(&settings);
            cluster.elect(step["leader"].as_str().unwrap_or("m1"));
            self.cluster = Some(cluster);
            return Ok(());
        }
        let name = step["member"].as_str().unwrap_or_default();
        if self.cluster.is_none() {
            let mut settings = Settings::new(1);
            settings.members = vec![Address {
                name: "default".to_string(),
                peer_url: "http://localhost:2380".to_string(),
                client_url: "http://127.0.0.1:24701".to_string(),
            }];
            settings.flags = flags;
            settings.is_observed = true;
            self.cluster = Some(Cluster::new(&settings));
        } else if let Ok(known) = self.name(name) {
            self.cluster().set_flags(&known, flags);
            match self.restored.take() {
                Some(dir) => self.cluster().start_on(&known, &dir)?,
                None => self.cluster().start(&known),
            }
        } else {
            let number = name.trim_start_matches('m').parse().unwrap_or(4);
            self.cluster().join(address(number))?;
            return Ok(());
        }
        self.cluster().run_until(10_000_000, Cluster::is_settled);
        Ok(())
    }

    /// Sets the backend file to its recorded size, so that the step tests the quota and not page allocation.
    fn size_before(&mut self, step: &Value, on: &str) -> Result<(), String> {
        if let Some(size) = step["size_before"].as_u64() {
            let name = self.name(on)?;
            self.cluster().set_db_size(&name, size);
        }
        Ok(())
    }

    pub(super) fn etcdctl(
        &mut self,
        on: &str,
        argv: &[String],
        stdin: &str,
    ) -> Result<(Output, i32), String> {
        let name = self.name(on)?;
        // The time that a process takes to start.
        self.cluster().advance(10_000);
        let command = self.cluster().run_with(&name, argv, stdin);
        Ok(self.cluster().finish(command))
    }

    fn run(&mut self, step: &Value, on: &str, ours: &mut Value) -> Result<(), String> {
        self.size_before(step, on)?;
        let argv = step["argv"].as_array().into_iter().flatten();
        let argv = argv.filter_map(Value::as_str);
        let mut argv: Vec<String> = argv
            .map(|word| word.replace("{{NEW}}", &self.added))
            .collect();
        if let Some(endpoints) = step["endpoints"].as_str() {
            argv.push(format!("--endpoints={endpoints}"));
        }
        let (output, exit) = self.etcdctl(on, &argv, &text(&step["stdin"]))?;
        let shown = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
        let (stdout, stderr) = (shown(&output.stdout), shown(&output.stderr));
        if argv.starts_with(&["member".to_string(), "add".to_string()]) && exit == 0 {
            let id = stdout.split_whitespace().nth(1).unwrap_or_default();
            self.added = id.to_string();
        }
        if argv.starts_with(&["snapshot".to_string(), "restore".to_string()]) && exit == 0 {
            let dir = argv.iter().position(|word| word == "--data-dir");
            self.restored = dir.and_then(|at| argv.get(at + 1)).cloned();
        }
        ours["stdout"] = self.with_placeholders(&stdout).into();
        ours["stderr"] = self.with_placeholders(&stderr).into();
        ours["exit"] = exit.into();
        Ok(())
    }

    fn with_placeholders(&self, text: &str) -> String {
        let took = Regex::new(r"took = [0-9.]+[a-zµ]+").expect("a pattern");
        let text = took.replace_all(text, "took = {{DURATION}}");
        if self.added.is_empty() {
            return text.into_owned();
        }
        let number = u64::from_str_radix(&self.added, 16).unwrap_or_default();
        let text = text.replace(&self.added, "{{NEW}}");
        text.replace(&number.to_string(), "{{NEW.dec}}")
    }

    /// Sends a request to a member, and waits for its response.
    pub(super) fn ask(
        &mut self,
        on: &str,
        ask: ApiRequest,
    ) -> Result<Result<etcd::api::Reply, CallError>, String> {
        let id = self.id(on)?;
        let call = self.cluster().ask(id, ask);
        self.wait(call)
    }

    pub(super) fn wait(
        &mut self,
        call: server::Call,
    ) -> Result<Result<etcd::api::Reply, CallError>, String> {
        let until_us = self.cluster().now_us() + TIMEOUT_US;
        loop {
            if let Some(answer) = self.cluster().take_answer(call) {
                return Ok(answer);
            }
            if self.cluster().now_us() > until_us {
                return Err("there was no answer".to_string());
            }
            self.cluster().step();
        }
    }

    pub(super) fn put(
        &mut self,
        on: &str,
        key: &str,
        value: &str,
    ) -> Result<Result<etcd::api::Reply, Reason>, String> {
        let put = mvcc::PutRequest {
            key: key.into(),
            value: value.into(),
            ..Default::default()
        };
        let answer = self.ask(on, ApiRequest::Write(mvcc::Request::Put(put)))?;
        Ok(answer.map_err(Reason))
    }

    /// Sends a request to the gateway.
    pub(super) fn post(
        &mut self,
        on: &str,
        path: &str,
        request: &Value,
    ) -> Result<(u16, Value), String> {
        let id = self.id(on)?;
        let server = self.cluster().members()[&id].server();
        let most = server.map_or(0, |server| server.flags().max_request_bytes) + 512 * 1024;
        let reply = match decode_request(path, &expand_repeats(request), most) {
            Err(fault) => fault.reply(),
            Ok(ask) => match self.ask(on, ask)? {
                Ok(reply) => encode_response(&Ok(reply)),
                Err(CallError::Refused(why)) => encode_response(&Err(why)),
                Err(lost) => return Ok((0, json!(format!("{lost:?}")))),
            },
        };
        let body = serde_json::from_str(&reply.body.to_string());
        Ok((reply.status, body.map_err(|error| error.to_string())?))
    }

    /// Fetches an HTTP endpoint outside the gateway.
    fn page(&mut self, on: &str, path: &str) -> Result<(u16, String), String> {
        let id = self.id(on)?;
        match (path, self.cluster().health(id)) {
            ("/health", true) => Ok((200, r#"{"health":"true"}"#.to_string())),
            ("/health", false) => Ok((503, "{\"health\":\"false\"}\n".to_string())),
            ("/version", _) => Ok((
                200,
                r#"{"etcdserver":"3.4.23","etcdcluster":"3.4.0"}"#.to_string(),
            )),
            _ => Err(format!("there is no page {path}")),
        }
    }

    /// The member's status fields that the step records.
    fn status(&mut self, step: &Value, on: &str) -> StepResult {
        let id = self.id(on)?;
        let server = self.cluster().members()[&id].server().ok_or("it is down")?;
        let status = server.status();
        let mut all: Map<String, Value> = Map::new();
        let numbers = [
            ("revision", server.machine().store().revision() as u64),
            ("raft_index", status.index),
            ("applied_index", status.applied),
        ];
        for (name, number) in numbers {
            all.insert(name.to_string(), number.to_string().into());
        }
        all.insert("errors".to_string(), json!(status.errors));
        all.retain(|name, _| step["status"].get(name).is_some());
        Ok(Value::Object(all))
    }

    pub(super) fn term(&mut self) -> u64 {
        let servers = self
            .cluster()
            .members()
            .values()
            .filter_map(|it| it.server());
        servers
            .map(|server| server.node().term())
            .max()
            .unwrap_or_default()
    }

    fn ended(&mut self, member: &str, ours: &mut Value) -> Result<(), String> {
        // A removed member exits about a second later.
        self.cluster().advance(1_500_000);
        let id = self.id(member)?;
        let seen = self.cluster().take_seen();
        self.seen.extend(seen);
        let member = &self.cluster().members()[&id];
        ours["alive"] = member.server().is_some().into();
        ours["exit"] = match member.end() {
            Some(ExitReason::Removed | ExitReason::Stopped) => 0.into(),
            _ => Value::Null,
        };
        let started = self
            .seen
            .iter()
            .rposition(|it| it.member == id && it.what == Event::Started);
        let lines = self.seen[started.unwrap_or_default()..]
            .iter()
            .filter(|it| it.member == id);
        let lines = lines.filter_map(|it| match &it.what {
            Event::Log("warn" | "error", line) => Some(line.clone()),
            _ => None,
        });
        ours["log"] = lines.collect();
        Ok(())
    }

    fn damage(&mut self, step: &Value) -> Result<(), String> {
        let (from, to) = (text(&step["file"]), text(&step["to"]));
        let folder = self.cluster().folder_mut();
        let file = folder
            .files
            .get(&from)
            .ok_or(format!("there is no file {from}"))?;
        let mut bytes = file.to_vec();
        let number = |name: &str| step[name].as_u64().unwrap_or_default() as usize;
        match step["op"].as_str().unwrap_or_default() {
            "flip" => bytes[number("at")] ^= number("mask") as u8,
            "drop_last" => bytes.truncate(bytes.len() - number("bytes")),
            "cut" => bytes.truncate(number("at")),
            op => return Err(format!("there is no damage {op}")),
        }
        folder.files.insert(to, bytes.into());
        Ok(())
    }

    /// Compares each record and snapshot with its independently decoded form.
    fn disk(&mut self, step: &Value, ours: &mut Value) -> Result<(), String> {
        let dir = text(&step["dir"]);
        let disk: &Disk = self
            .cluster()
            .folder()
            .dirs
            .get(&dir)
            .ok_or(format!("there is no {dir}"))?;
        let segments = disk
            .files
            .iter()
            .filter_map(|(name, file)| Some((name.strip_prefix("wal/")?, file)));
        let segments: Vec<(&str, &wal::File)> = segments.collect();
        ours["files"] = segments.iter().map(|(name, _)| *name).collect();
        let records = Records::new(segments.iter().map(|(_, file)| *file));
        let mut told = Vec::new();
        let mut recorded = step["records"].as_array().into_iter().flatten();
        for placed in records {
            let placed = placed.map_err(|error| error.to_string())?;
            let expected = recorded.next().cloned().unwrap_or_default();
            told.push(match decoded(&expected, &placed) {
                Ok(()) => expected,
                Err(got) => got.into(),
            });
        }
        ours["records"] = told.into();
        let mut snapshots = Map::new();
        for (name, file) in &disk.files {
            let Some(name) = name
                .strip_prefix("snap/")
                .filter(|name| name.ends_with(".snap"))
            else {
                continue;
            };
            let bytes = file.read(0, file.len());
            let snapshot = wal::Snapshot::read(&bytes).map_err(|(_, error)| error)?;
            let crc = wal::Snapshot::checksum(&bytes);
            let voters: Vec<String> = snapshot.voters.iter().map(|id| format!("{id:x}")).collect();
            let told = json!({
                "crc": crc, "crc_ok": true, "v2_store_bytes": snapshot.data.len(),
                "metadata": {
                    "conf_state": {"voters": voters}, "index": snapshot.mark.index, "term": snapshot.mark.term,
                },
            });
            snapshots.insert(name.to_string(), told);
        }
        ours["snapshots"] = Value::Object(snapshots);
        Ok(())
    }

    fn lines(&mut self) -> Value {
        let seen = self.cluster().take_seen();
        self.seen.extend(seen);
        let lines = self.seen.iter().filter_map(|it| match &it.what {
            Event::Log(_, line) => Some(json!({"member": format!("{:x}", it.member), "msg": line})),
            _ => None,
        });
        lines.collect()
    }

    /// All keys that a member has now.
    pub(super) fn all(&mut self, on: &str) -> Result<mvcc::RangeResponse, String> {
        let zero = Bytes::from(&b"\0"[..]);
        let request = RangeRequest {
            key: zero.clone(),
            range_end: zero,
            ..RangeRequest::default()
        };
        let ask = ApiRequest::Range {
            request,
            serializable: false,
        };
        match self.ask(on, ask)? {
            Ok(reply) => match reply.body {
                Body::Range(range) => Ok(range),
                other => Err(format!("{other:?}")),
            },
            Err(lost) => Err(format!("{lost:?}")),
        }
    }
}

/// Formats why a request got no response, in the data's wording.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Reason(pub CallError);

impl std::fmt::Display for Reason {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match self.0 {
            CallError::Refused(why) => why.fmt(f),
            CallError::ConnectionRefused => f.write_str("connection refused"),
            CallError::ConnectionLost => f.write_str("connection lost"),
        }
    }
}

fn address(n: usize) -> Address {
    Address {
        name: format!("m{n}"),
        peer_url: format!("http://127.0.0.1:{}", 24800 + n),
        client_url: format!("http://127.0.0.1:{}", 24700 + n),
    }
}
