//! Checks ZooKeeper, zkCli.sh and the lock recipe against recorded sessions. The formats are those of
//! `tests/conformance/zookeeper/README.md`; any session in them can be used. Each step is a case.

use std::collections::BTreeMap;
use std::path::Path;

use regex_lite::Regex;
use serde::Deserialize;
use serde_json::{Value, json};
use tests::report::Report;
use zookeeper::recipe::{Recipe, Step, WatchStrategy};
use zookeeper::{Cli, Options, Server, USAGE};

/// A line of either kind of file.
#[derive(Deserialize)]
#[serde(untagged)]
enum Line {
    Session(Head),
    Trace(Trace),
    Other(Value),
}

/// The first line of a terminal session.
#[derive(Deserialize)]
struct Head {
    #[serde(rename = "transcript")]
    _name: String,
    tick_ms: i64,
    #[serde(default)]
    flags: Vec<String>,
}

/// The first line of a trace of the recipe.
#[derive(Deserialize)]
struct Trace {
    #[serde(rename = "trace")]
    _name: String,
    form: String,
    waiters: usize,
    #[serde(default)]
    timeout_ms: BTreeMap<String, i64>,
}

/// Plays every file of the directory and of `zkcli` and `recipe` in it.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    let folders = ["zkcli", "recipe"].map(|name| dir.join(name));
    let folders: Vec<_> = folders
        .into_iter()
        .filter(|folder| folder.is_dir())
        .collect();
    match folders.is_empty() {
        true => folder(dir, &mut report),
        false => folders.iter().for_each(|dir| folder(dir, &mut report)),
    }
    report
}

fn folder(dir: &Path, report: &mut Report) {
    for name in report.files(dir, "jsonl") {
        let mut lines = report.json_lines::<Line>(dir, &name).into_iter();
        let others = lines.by_ref().next().map(|(_, first)| first);
        let rest = lines.filter_map(|(location, line)| match line {
            Line::Other(step) => Some((location, step)),
            _ => None,
        });
        match others {
            Some(Line::Session(head)) => session(&head, rest, report),
            Some(Line::Trace(trace)) => recipe(&trace, rest, report),
            _ => report.fail(
                &name,
                "a first line with `transcript` or `trace`",
                "another one",
            ),
        }
    }
}

/// The state of a terminal session being replayed.
struct Session {
    server: Server,
    clients: BTreeMap<String, Cli>,
    /// The clients' session IDs, as they are printed.
    names: BTreeMap<String, String>,
}

fn session(head: &Head, steps: impl Iterator<Item = (String, Value)>, report: &mut Report) {
    let flag = |name: &str| {
        head.flags
            .iter()
            .find_map(|flag| flag.strip_prefix(name)?.strip_prefix('='))
    };
    let check = flag("-Dznode.container.checkIntervalMs").and_then(|ms| ms.parse().ok());
    let options = Options::default();
    let options = Options {
        tick: head.tick_ms,
        has_ttl: flag("-Dzookeeper.extendedTypesEnabled") == Some("true"),
        check: check.unwrap_or(options.check),
        ..options
    };
    let mut session = Session {
        server: Server::with(options),
        clients: BTreeMap::new(),
        names: BTreeMap::new(),
    };
    for (location, step) in steps {
        let wanted = session.wanted(&step);
        let got = session.step(&step);
        let wanted = wanted.unwrap_or_else(|| session.wanted(&step).expect("it is known by now"));
        let name = step["line"]
            .as_str()
            .or(step["do"].as_str())
            .unwrap_or_default();
        let location = format!("{location} `{name}`");
        match wanted
            .iter()
            .zip(&got)
            .find(|(wanted, got)| !wanted.is_match(got))
        {
            None => report.pass(),
            Some((wanted, got)) => report.fail(&location, wanted, got),
        }
    }
}

impl Session {
    /// The patterns for a step's terminal output, standard error, client events and exit. `None` if a session ID is not
    /// known yet.
    fn wanted(&self, step: &Value) -> Option<[Regex; 4]> {
        let text = |name: &str| step[name].as_str().unwrap_or_default().to_string();
        let mut events = Vec::new();
        for (who, told) in step["events"].as_object().into_iter().flatten() {
            let told = told.as_array().into_iter().flatten();
            events
                .extend(told.map(|event| format!("{who}: {}", event.as_str().unwrap_or_default())));
        }
        events.sort();
        let state = step["state"].as_str().unwrap_or("CONNECTED");
        let ending = match step["exit"].as_i64() {
            Some(code) => format!("exit {code}"),
            None => state.to_string(),
        };
        let all = [text("stdout"), text("stderr"), events.join("\n"), ending];
        let all: Option<Vec<Regex>> = all.iter().map(|text| self.pattern(text)).collect();
        all?.try_into().ok()
    }

    fn pattern(&self, wanted: &str) -> Option<Regex> {
        let holes = Regex::new(r"\{\{([\w.]+)\}\}").expect("it is one");
        let mut pattern = String::from("^");
        let mut at = 0;
        for hole in holes.captures_iter(wanted) {
            let whole = hole.get(0).expect("it matched");
            pattern += &regex_lite::escape(&wanted[at..whole.start()]);
            pattern += &match &hole[1] {
                "TIME" => r"\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \w+ \d{4}".to_string(),
                "USAGE" => regex_lite::escape(USAGE),
                name => self.names.get(name)?.clone(),
            };
            at = whole.end();
        }
        pattern += &regex_lite::escape(&wanted[at..]);
        Some(Regex::new(&(pattern + "$")).expect("it was escaped"))
    }

    fn step(&mut self, step: &Value) -> [String; 4] {
        let name = step["name"].as_str().unwrap_or_default().to_string();
        let words: Vec<String> = serde_json::from_value(step["argv"].clone()).unwrap_or_default();
        let mut told: Vec<(String, String)> = Vec::new();
        let (mut stdout, mut stderr, mut ending) = Default::default();
        match (
            step["do"].as_str().unwrap_or_default(),
            self.clients.get_mut(&name),
        ) {
            ("sleep", _) => self.server.advance(step["sleep_ms"].as_i64().unwrap_or(0)),
            ("start", _) => {
                let timeout = words.iter().position(|word| word == "-timeout");
                let timeout = timeout.and_then(|at| words.get(at + 1)?.parse().ok());
                let (cli, printed) = Cli::start(&mut self.server, timeout);
                told.extend(
                    printed
                        .events
                        .into_iter()
                        .map(|event| (name.clone(), event)),
                );
                stdout = printed.terminal;
                self.clients.insert(name.clone(), cli);
            }
            ("stop" | "freeze", Some(cli)) => cli.freeze(&mut self.server),
            ("thaw", Some(cli)) => {
                let events = cli.thaw(&mut self.server);
                told.extend(events.into_iter().map(|event| (name.clone(), event)));
            }
            ("run", Some(cli)) => {
                let printed = cli.line(&mut self.server, step["line"].as_str().unwrap_or_default());
                told.extend(
                    printed
                        .events
                        .into_iter()
                        .map(|event| (name.clone(), event)),
                );
                stdout = printed.terminal;
                ending = printed.exit.map(|code| format!("exit {code}"));
            }
            _ => {
                let printed = Cli::run(&mut self.server, &words[1.min(words.len())..]);
                (stdout, stderr) = (printed.stdout, printed.stderr);
                ending = printed.exit.map(|code| format!("exit {code}"));
            }
        }
        let state = match step["do"].as_str() {
            Some("run") => self.clients.get(&name).map_or("CONNECTED", Cli::state),
            _ => "CONNECTED",
        };
        if let Some(session) = self.clients.get(&name).and_then(Cli::session) {
            self.names
                .insert(format!("S.{name}"), format!("{session:#x}"));
        }
        for (who, cli) in &mut self.clients {
            if !cli.is_frozen() {
                let events = cli.events(&mut self.server);
                told.extend(events.into_iter().map(|event| (who.clone(), event)));
            }
        }
        let mut told: Vec<String> = told
            .into_iter()
            .map(|(who, event)| format!("{who}: {event}"))
            .collect();
        told.sort();
        [
            stdout,
            stderr,
            told.join("\n"),
            ending.unwrap_or_else(|| state.to_string()),
        ]
    }
}

fn recipe(trace: &Trace, steps: impl Iterator<Item = (String, Value)>, report: &mut Report) {
    let mut server = Server::with(Options {
        tick: 500,
        ..Options::default()
    });
    let begins = server.connect(10_000);
    server
        .create(begins, "/lock", None, Default::default())
        .expect("the server is empty");
    let names: Vec<String> = (1..=trace.waiters)
        .map(|number| format!("w{number:02}"))
        .collect();
    let mut sessions: BTreeMap<String, u64> = BTreeMap::new();
    for name in &names {
        let timeout = trace.timeout_ms.get(name).copied();
        sessions.insert(name.clone(), server.connect(timeout.unwrap_or(10_000)));
    }
    let form = if trace.form == "all" {
        WatchStrategy::All
    } else {
        WatchStrategy::Predecessor
    };
    let mut lock = Recipe::new("/lock", form);
    let mut seen = 0;
    let [mut by_joins, mut by_leaving, mut most, mut count] = [0; 4];
    for (location, wanted) in steps {
        if wanted["end"] == json!(true) {
            let got = json!({
                "end": true, "steps": count, "woken_by_joins": by_joins, "woken_by_leaving": by_leaving,
                "most_at_once": most, "reads": lock.reads,
            });
            report.equal(&location, &wanted, &got);
            continue;
        }
        count += 1;
        let who = wanted["who"].as_str().unwrap_or_default().to_string();
        let what = wanted["do"].as_str().unwrap_or_default();
        let node = lock
            .waiters
            .get(&who)
            .and_then(|waiter| waiter.node.clone());
        let mut got = json!({"i": wanted["i"], "do": what, "who": wanted["who"]});
        let step = match what {
            "join" => {
                let step = lock
                    .join(&mut server, &who, sessions[&who])
                    .expect("its session is new");
                let waiter = &lock.waiters[&who];
                got["node"] = json!(waiter.node);
                got["czxid"] = json!(format!("{:#x}", waiter.czxid));
                got["watch"] = json!(waiter.watch);
                got["holds"] = json!(waiter.holds);
                step
            }
            "release" | "leave" | "close" => {
                got["node"] = json!(node);
                let step = match what {
                    "close" => lock.close(&mut server, &who),
                    _ => lock.leave(&mut server, &who),
                };
                step.expect("its session lives")
            }
            "cut" => {
                server.hear(sessions[&who], false);
                Step::default()
            }
            "heal" => {
                let is_over = server.session(sessions[&who]).is_none();
                got["client_state"] = match is_over {
                    true => json!(["LOST", "CONNECTED"]),
                    false => json!(["CONNECTED"]),
                };
                match is_over {
                    true => {
                        lock.waiters.remove(&who);
                        sessions.insert(who.clone(), server.connect(10_000));
                    }
                    false => server.hear(sessions[&who], true),
                }
                Step::default()
            }
            "sleep" => {
                let before: Vec<String> = names
                    .iter()
                    .filter(|name| server.session(sessions[*name]).is_some())
                    .cloned()
                    .collect();
                server.advance(wanted["sleep_ms"].as_i64().unwrap_or(0));
                got["sleep_ms"] = wanted["sleep_ms"].clone();
                let gone = before
                    .into_iter()
                    .find(|name| server.session(sessions[name]).is_none());
                if let Some(gone) = gone {
                    got["still_thinks_it_holds"] = json!(lock.waiters[&gone].holds);
                    got["client_state"] = json!(["SUSPENDED"]);
                    got["expired"] = json!(gone);
                }
                lock.settle(&mut server).expect("sessions live")
            }
            "write" => {
                let token = lock.waiters[&who].czxid;
                got["token"] = json!(format!("{token:#x}"));
                got["accepted"] = json!(token >= seen);
                seen = seen.max(token);
                Step::default()
            }
            other => {
                report.fail(&location, "a step of the recipe", other);
                continue;
            }
        };
        if !step.fired.is_empty() {
            let fired = step.fired.iter().map(|(who, event)| {
                json!({"who": who, "type": format!("{:?}", event.change), "path": event.path})
            });
            got["fired"] = fired.collect();
        }
        if !step.looked.is_empty() {
            let looked = step.looked.iter();
            let looked =
                looked.map(|it| json!({"who": it.who, "watch": it.watch, "holds": it.holds}));
            got["looked"] = looked.collect();
            got["woken"] = json!(step.looked.len());
        }
        // The last line does not count the waiters that a session expiry woke.
        let woken = if what == "sleep" {
            0
        } else {
            step.looked.len()
        };
        match what {
            "join" => by_joins += woken,
            _ => by_leaving += woken,
        }
        most = most.max(woken);
        let queue = &server.node("/lock").expect("it stays").children;
        got["queue"] = json!(queue);
        got["holder"] = json!(lock.holder(&server));
        report.equal(&location, &wanted, &got);
    }
}
