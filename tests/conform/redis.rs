//! Checks Redis and redis-cli against recorded terminal sessions. The format is that of
//! `tests/conformance/redis/README.md`; any session in it can be used. Each step with a reply is a case.

pub(crate) mod live;

use std::collections::BTreeMap;
use std::path::Path;

use redis::{Cli, Network};
use regex_lite::Regex;
use serde::Deserialize;
use tests::report::Report;

#[derive(Deserialize)]
struct Step {
    i: Option<u32>,
    #[serde(rename = "do")]
    what: Option<String>,
    #[serde(default)]
    name: String,
    line: Option<String>,
    #[serde(default)]
    argv: Vec<String>,
    stdin: Option<String>,
    #[serde(default)]
    files: BTreeMap<String, String>,
    #[serde(default)]
    piped: bool,
    stdout: Option<String>,
    stderr: Option<String>,
    exit: Option<i32>,
    prompt: Option<String>,
    #[serde(default)]
    capture: BTreeMap<String, String>,
    near: Option<i64>,
    order: Option<String>,
    #[serde(default)]
    sleep_ms: i64,
}

/// The start time of every session, in whole seconds since the Unix epoch.
const START: i64 = 1_700_000_000;

/// The state of a session being replayed.
struct Session {
    network: Network,
    clients: BTreeMap<String, Cli>,
    /// The captured values, by name.
    names: BTreeMap<String, String>,
}

/// Plays every session of the directory.
pub(crate) fn run(dir: &Path) -> Report {
    let mut report = Report::default();
    let names = report.files(dir, "jsonl");
    for name in &names {
        let mut session = Session {
            network: Network::new(START * 1000),
            clients: BTreeMap::new(),
            names: BTreeMap::new(),
        };
        for (location, step) in report.json_lines::<Step>(dir, name) {
            // The first line is the session's header.
            if step.i.is_some() {
                session.step(&location, &step, &mut report);
            }
        }
    }
    report
}

impl Session {
    fn step(&mut self, location: &str, step: &Step, report: &mut Report) {
        let port = if step.name == "replica" { 6380 } else { 6379 };
        let is_server = ["primary", "replica"].contains(&step.name.as_str());
        let got = match step.what.as_deref() {
            Some("sleep") => return self.network.advance(step.sleep_ms),
            Some("cut") => return self.network.cut(),
            Some("heal") => return self.network.heal(),
            Some("stop") if is_server => return self.network.kill(port),
            Some("start") if is_server => return self.network.start(port),
            Some("stop") => {
                self.clients.remove(&step.name);
                return;
            }
            Some("read") => {
                let client = self.clients.get_mut(&step.name);
                let client = client.expect("it was started");
                client.messages(&mut self.network)
            }
            _ => match &step.line {
                Some(line) => return self.typed(location, step, line, report),
                None if !step.name.is_empty() => {
                    let port = step.argv.iter().position(|word| word == "-p");
                    let port = port.and_then(|at| step.argv.get(at + 1)?.parse().ok());
                    let client = Cli::new(port.unwrap_or(6379));
                    self.clients.insert(step.name.clone(), client);
                    return;
                }
                None => return self.shell(location, step, report),
            },
        };
        self.compare(location, step, &got, report);
    }

    fn typed(&mut self, location: &str, step: &Step, line: &str, report: &mut Report) {
        let line = fill(line, &self.names);
        let client = self.clients.get_mut(&step.name).expect("it was started");
        let printed = client.line(&mut self.network, &line);
        let prompt = client.prompt();
        let location = format!("{location} `{line}`");
        if printed.exit != step.exit {
            let (wanted, got) = (format!("{:?}", step.exit), format!("{:?}", printed.exit));
            return report.fail(&location, wanted, got);
        }
        let wanted = step.prompt.as_deref().unwrap_or("127.0.0.1:6379> ");
        let is_over = printed.exit.is_some() || step.what.as_deref() == Some("start");
        if !is_over && prompt != wanted {
            return report.fail(&location, wanted, prompt);
        }
        self.compare(&location, step, &printed.stdout, report);
    }

    fn shell(&mut self, location: &str, step: &Step, report: &mut Report) {
        let stdin = step.stdin.as_deref();
        let words = &step.argv[1..];
        let printed = Cli::run(&mut self.network, words, stdin, &step.files, step.piped);
        let location = format!("{location} {}", step.argv.join(" "));
        let wanted = (step.stderr.clone().unwrap_or_default(), step.exit);
        let got = (printed.stderr, printed.exit);
        if wanted != got {
            return report.fail(&location, format!("{wanted:?}"), format!("{got:?}"));
        }
        self.compare(&location, step, &printed.stdout, report);
    }

    fn compare(&mut self, location: &str, step: &Step, got: &str, report: &mut Report) {
        let wanted = step.stdout.clone().unwrap_or_default();
        for (name, pattern) in &step.capture {
            let pattern = Regex::new(pattern).expect("the recorder's own pattern");
            if let Some(found) = pattern.captures(got) {
                self.names.insert(name.clone(), found[1].to_string());
            }
        }
        let is_same = match (&step.order, step.near) {
            (Some(_), _) => entries(&fill(&wanted, &self.names)) == entries(got),
            (_, Some(near)) => is_near(&fill(&wanted, &self.names), got, near),
            _ => self.pattern(&wanted).is_match(got),
        };
        match is_same {
            true => report.pass(),
            false => report.fail(location, wanted, got),
        }
    }

    /// A pattern for the expected output, which matches any number where the recorded one is not significant.
    fn pattern(&self, wanted: &str) -> Regex {
        let mut pattern = String::from("^");
        let mut at = 0;
        for hole in placeholder_regex().captures_iter(wanted) {
            let whole = hole.get(0).expect("it matched");
            pattern += &regex_lite::escape(&wanted[at..whole.start()]);
            pattern += &match &hole[1] {
                "ELAPSED" => r"\d+\.\d\d".to_string(),
                "OFFSET" | "N" => r"\d+".to_string(),
                _ => regex_lite::escape(&fill(whole.as_str(), &self.names)),
            };
            at = whole.end();
        }
        pattern += &regex_lite::escape(&wanted[at..]);
        Regex::new(&(pattern + "$")).expect("it was escaped")
    }
}

fn placeholder_regex() -> Regex {
    Regex::new(r"\{\{(\w+?)(ms)?([+-]\d+)?\}\}").expect("it is one")
}

/// Fills in placeholders: `{{T0+5}}` is in seconds, `{{T0ms+5000}}` in milliseconds, and `{{NAME}}` is a capture.
fn fill(text: &str, names: &BTreeMap<String, String>) -> String {
    let holes = placeholder_regex();
    let filled = holes.replace_all(text, |hole: &regex_lite::Captures| {
        if &hole[1] != "T0" {
            return names
                .get(&hole[1])
                .cloned()
                .unwrap_or_else(|| hole[0].to_string());
        }
        let factor = if hole.get(2).is_some() { 1000 } else { 1 };
        let plus = hole
            .get(3)
            .map_or(0, |plus| plus.as_str().parse().expect("digits"));
        (START * factor + plus).to_string()
    });
    filled.into_owned()
}

/// The entries of a list, for a comparison that ignores their order.
fn entries(text: &str) -> Vec<&str> {
    let entry = |line| str::split_once(line, ") ").map_or(line, |(_, entry)| entry);
    let mut entries: Vec<&str> = text.lines().map(entry).collect();
    entries.sort_unstable();
    entries
}

/// Whether two texts differ only in their numbers, each by at most `near`.
fn is_near(wanted: &str, got: &str, near: i64) -> bool {
    let number = Regex::new(r"-?\d+").expect("it is one");
    let rest = |text: &str| number.replace_all(text, "#").into_owned();
    let numbers = |text: &str| -> Vec<i64> {
        let numbers = number.find_iter(text);
        numbers
            .map(|it| it.as_str().parse().expect("digits"))
            .collect()
    };
    let pairs = numbers(wanted).into_iter().zip(numbers(got));
    rest(wanted) == rest(got) && pairs.into_iter().all(|(a, b)| (a - b).abs() <= near)
}
