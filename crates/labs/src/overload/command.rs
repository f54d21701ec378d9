//! The commands of this world: how clients insist, what protects the servers, and what goes wrong.

use std::fmt;
use std::str::FromStr;

use lesson::{Lang, ParseError, Sentence};

use ::load::backoff::Jitter;
use ::load::service::{Limit, Trouble};

use super::policy::{Policy, Retry, told};
use super::verbs::{POLICIES, VERBS};
use crate::help::Help;
use crate::line::{Line, Options, Word, percent, percent_of, read, time};

/// A line.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// So many milliseconds pass.
    Run(u64),
    /// Clients or servers act otherwise from now on: at one side, or at both.
    Set(Option<usize>, Policy),
    /// So many requests come, in percent of what the servers can do.
    Load(u64),
    /// Clients wait for so many milliseconds; `None` is for ever.
    Patience(Option<u64>),
    /// So many programs on the way try again.
    Layers(u32),
    /// So many requests more, at once.
    Burst(u64),
    /// Something is wrong with these servers, from 1, for so many milliseconds.
    Fault(Trouble, (usize, usize), u64),
    /// All begins anew.
    Start(Start),
    /// Whether an objective was kept.
    Slo(Slo),
    /// How long the queues are.
    Status,
    /// Asks for help.
    Help(Help),
}

/// Services that begin.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Start {
    /// So many servers each.
    pub servers: usize,
    /// The mean work of a usual request, in milliseconds.
    pub work_ms: u64,
    /// So many requests find room at a server.
    pub room: usize,
    /// So many of a hundred are important.
    pub important: u64,
    /// So many of a hundred are [slow](super::SLOW).
    pub slow: u64,
}

impl Default for Start {
    fn default() -> Start {
        Start {
            servers: 8,
            work_ms: 10,
            room: 100,
            important: 0,
            slow: 0,
        }
    }
}

impl Start {
    pub(super) fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Start {
            servers,
            work_ms,
            room,
            important,
            slow,
        } = self;
        f.write_fmt(lang.say(
            format_args!(
                "{servers} servers, {work_ms} ms of work for a request on average, room for {room} at each"
            ),
            format_args!("{servers} 台服务器，每个请求平均要做 {work_ms} 毫秒，每台最多容纳 {room} 个"),
        ))?;
        if *important > 0 {
            f.write_fmt(lang.say(
                format_args!("; {important} % of the requests are important"),
                format_args!("；{important}% 的请求是重要请求"),
            ))?;
        }
        if *slow > 0 {
            let times = super::SLOW;
            f.write_fmt(lang.say(
                format_args!("; {slow} % of the requests are {times} times the work"),
                format_args!("；{slow}% 的请求工作量是 {times} 倍"),
            ))?;
        }
        Ok(())
    }
}

/// A service-level objective. What is `None` is not asked for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Slo {
    /// So many of a hundred are answered in time.
    pub answered: Option<u64>,
    /// 99 of 100 answers take no longer, in milliseconds.
    pub p99_ms: Option<u64>,
    /// No more tries for a hundred requests.
    pub calls: Option<u64>,
}

const HOUR_MS: i64 = 3_600_000;
const JITTERS: [(&str, Jitter); 3] = [
    ("none", Jitter::None),
    ("equal", Jitter::Equal),
    ("full", Jitter::Full),
];
const GROWTHS: [(&str, bool); 2] = [("double", false), ("steady", true)];
const LIMITS: [&str; 4] = ["window", "sliding", "bucket", "queue"];

impl FromStr for Command {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Command, ParseError> {
        read(text, parse)
    }
}

fn parse(text: &str) -> Result<Command, ParseError> {
    let mut line = Line::new(text);
    let command = match line.verb(VERBS)? {
        "a" => Command::Set(Some(0), policy(&mut line, true)?),
        "b" => Command::Set(Some(1), policy(&mut line, true)?),
        "run" => Command::Run(time(&mut line, HOUR_MS)? as u64),
        "load" => {
            let what = ["a load in percent", "百分比负载"];
            Command::Load(percent(&mut line, what, 0, 1000)?)
        }
        "patience" => Command::Patience(match line.takes("forever") {
            true => None,
            false => Some(time(&mut line, 60_000)? as u64),
        }),
        "layers" => Command::Layers(line.number(["a number of layers", "层数"], 1, 4)?),
        "burst" => Command::Burst(line.number(["a number of requests", "请求数"], 1, 10_000)?),
        "stop" => fault(&mut line, Trouble::Works(0.0))?,
        "refuse" => fault(&mut line, Trouble::Refuses)?,
        "lose" => fault(&mut line, Trouble::Loses)?,
        "start" => Command::Start(start(&mut line)?),
        "slo" => Command::Slo(slo(&mut line)?),
        "status" => Command::Status,
        "help" => Command::Help(Help::parse(&mut line, VERBS)?),
        _ => Command::Set(None, policy(&mut Line::new(text), false)?),
    };
    if !matches!(command, Command::Set(None, _)) {
        line.end()?;
    }
    Ok(command)
}

/// Parses a policy, after the side if there is one.
fn policy(line: &mut Line, has_side: bool) -> Result<Policy, ParseError> {
    let verbs = if has_side { POLICIES } else { VERBS };
    let policy = match line.verb(verbs)? {
        "retry" => Policy::Retry(retry(line)?),
        "limit" if line.takes("off") => Policy::Limit(None),
        "limit" => Policy::Limit(Some(limit(line)?)),
        "breaker" if line.takes("off") => Policy::Breaker(None),
        "breaker" => {
            let failures = line.number(["failures in a row", "连续失败次数"], 1, 1000)?;
            Policy::Breaker(Some((failures, time(line, 600_000)? as u64)))
        }
        "deadline" => {
            let what = [
                "whether servers know the deadline",
                "服务器是否知道截止时间",
            ];
            Policy::Deadline(line.choice(what, &[("on", true), ("off", false)])?)
        }
        "eject" if line.takes("off") => Policy::Eject(None),
        "eject" => {
            let failures = line.number(["failures in a row", "连续失败次数"], 1, 1000)?;
            Policy::Eject(Some((failures, time(line, 300_000)? as u64)))
        }
        "reserve" => Policy::Reserve(length(line)?),
        "brief" => Policy::Brief(length(line)?),
        _ => Policy::Pool(match line.takes("off") {
            true => 0,
            false => line.number(["a number of servers", "服务器数"], 1, 31)?,
        }),
    };
    line.end()?;
    Ok(policy)
}

fn length(line: &mut Line) -> Result<Option<usize>, ParseError> {
    match line.takes("off") {
        true => Ok(None),
        false => line
            .number(["the length of a queue", "队长"], 1, 10_000)
            .map(Some),
    }
}

fn retry(line: &mut Line) -> Result<Retry, ParseError> {
    let times = line.number(["a number of retries", "重试次数"], 0, 100)?;
    let options = line.options(&["wait", "growth", "jitter", "budget"])?;
    let share = ["retries for a hundred requests", "每一百个请求的重试次数"];
    let budget = options
        .get("budget")
        .map(|it| percent_of(it, share, 1, 100));
    Ok(Retry {
        times,
        wait_ms: ms(&options, "wait")?.unwrap_or(0),
        is_steady: options.choice("growth", &GROWTHS)?.unwrap_or(false),
        jitter: options.choice("jitter", &JITTERS)?.unwrap_or(Jitter::None),
        budget: budget.transpose()?,
    })
}

/// An option as a time in milliseconds.
fn ms(options: &Options, name: &str) -> Result<Option<u64>, ParseError> {
    let ms = |word: &Word| {
        time(&mut Line::new(word.text), 60_000)
            .map(|ms| ms as u64)
            .map_err(|error| ParseError::new(word.span.clone(), error.message))
    };
    options.get(name).map(ms).transpose()
}

fn limit(line: &mut Line) -> Result<Limit, ParseError> {
    let rate: u32 = line.number(["calls a second", "每秒调用数"], 1, 100_000)?;
    let kinds: [(&str, usize); 4] = [0, 1, 2, 3].map(|at| (LIMITS[at], at));
    let kind = line.choice(["a kind of limit", "限流方式"], &kinds)?;
    if kind < 2 {
        return Ok(match kind {
            0 => Limit::Window(rate),
            _ => Limit::Sliding(rate),
        });
    }
    let burst = line.options(&["burst"])?.number("burst", 0, 100_000)?;
    Ok(match kind {
        2 => Limit::Bucket(rate, burst.unwrap_or(rate).max(1)),
        _ => Limit::Queue(rate, burst.unwrap_or(20)),
    })
}

/// `stop 3 2s`, `stop 1-4 10s`, `stop all 1s`.
fn fault(line: &mut Line, trouble: Trouble) -> Result<Command, ParseError> {
    const ALL: (usize, usize) = (1, 32);
    let servers = match line.takes("all") {
        true => ALL,
        false => {
            let Some(word) = line.take() else {
                return Err(line.missing([
                    "servers: `3`, `1-4` or `all`",
                    "服务器：`3`、`1-4` 或 `all`",
                ]));
            };
            let (first, last) = word.text.split_once('-').unwrap_or((word.text, word.text));
            let number = |text| Line::new(text).number(["a server", "服务器"], 1, 32);
            let wrong = |error: ParseError| ParseError::new(word.span.clone(), error.message);
            let (first, last) = (number(first).map_err(wrong)?, number(last).map_err(wrong)?);
            (first.min(last), first.max(last))
        }
    };
    let ms = time(line, 600_000)? as u64;
    Ok(Command::Fault(trouble, servers, ms))
}

fn start(line: &mut Line) -> Result<Start, ParseError> {
    let options = line.options(&["servers", "work", "room", "important", "slow"])?;
    let usual = Start::default();
    let share = |name| {
        let what = ["requests of a hundred", "每一百个请求中的个数"];
        let share = options.get(name).map(|it| percent_of(it, what, 0, 99));
        share.transpose().map(|share| share.unwrap_or(0))
    };
    let start = Start {
        servers: options.number("servers", 2, 32)?.unwrap_or(usual.servers),
        work_ms: ms(&options, "work")?.unwrap_or(usual.work_ms).min(1000),
        room: options.number("room", 1, 10_000)?.unwrap_or(usual.room),
        important: share("important")?,
        slow: share("slow")?,
    };
    if let (Some(word), 1..) = (options.get("slow"), start.important) {
        return Err(ParseError::new(
            word.span.clone(),
            [
                "requests are either important or slow here",
                "这里的请求要么分重要与否，要么分快慢",
            ],
        ));
    }
    Ok(start)
}

/// Parses the arguments of `slo`.
pub(crate) fn slo(line: &mut Line) -> Result<Slo, ParseError> {
    let options = line.options(&["answered", "p99", "calls"])?;
    let what = ["requests of a hundred", "每一百个请求中的个数"];
    let answered = options
        .get("answered")
        .map(|it| percent_of(it, what, 1, 100));
    let calls = |word: &Word| {
        let calls = word.text.parse::<f64>().ok();
        let calls = calls.filter(|calls| (1.0..=1000.0).contains(calls));
        calls
            .map(|calls| (calls * 100.0).round() as u64)
            .ok_or_else(|| {
                ParseError::new(
                    word.span.clone(),
                    Sentence::new(
                        format!("`{}` is no number of calls; expected `1.2`", word.text),
                        format!("`{}` 不是调用次数；应为 `1.2` 这样的数", word.text),
                    ),
                )
            })
    };
    let slo = Slo {
        answered: answered.transpose()?,
        p99_ms: ms(&options, "p99")?,
        calls: options.get("calls").map(calls).transpose()?,
    };
    match slo == Slo::default() {
        true => Err(line.missing([
            "an objective: `answered=99%`, `p99=200ms` or `calls=1.2`",
            "目标：`answered=99%`、`p99=200ms` 或 `calls=1.2`",
        ])),
        false => Ok(slo),
    }
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Run(ms) => write!(f, "run {}", written(*ms)),
            Command::Set(side, policy) => {
                let side = side.map_or("", |side| ["a ", "b "][side]);
                write!(f, "{side}{policy}")
            }
            Command::Load(percent) => write!(f, "load {percent}%"),
            Command::Patience(None) => f.write_str("patience forever"),
            Command::Patience(Some(ms)) => write!(f, "patience {}", written(*ms)),
            Command::Layers(layers) => write!(f, "layers {layers}"),
            Command::Burst(requests) => write!(f, "burst {requests}"),
            Command::Fault(trouble, servers, ms) => {
                let verb = match trouble {
                    Trouble::Works(_) => "stop",
                    Trouble::Refuses => "refuse",
                    Trouble::Loses => "lose",
                };
                let servers = match servers {
                    (1, 32) => "all".to_string(),
                    (first, last) if first == last => first.to_string(),
                    (first, last) => format!("{first}-{last}"),
                };
                write!(f, "{verb} {servers} {}", written(*ms))
            }
            Command::Start(start) => write!(f, "{start}"),
            Command::Slo(slo) => write!(f, "{slo}"),
            Command::Status => f.write_str("status"),
            Command::Help(help) => write!(f, "{help}"),
        }
    }
}

impl fmt::Display for Policy {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let length = |length: &Option<usize>| match length {
            None => "off".to_string(),
            Some(length) => length.to_string(),
        };
        match self {
            Policy::Retry(retry) => {
                write!(f, "retry {}", retry.times)?;
                if retry.wait_ms > 0 {
                    write!(f, " wait={}", written(retry.wait_ms))?;
                }
                if retry.is_steady {
                    f.write_str(" growth=steady")?;
                }
                let jitter = JITTERS.iter().find(|(_, it)| *it == retry.jitter);
                if let (Some((name, _)), true) = (jitter, retry.jitter != Jitter::None) {
                    write!(f, " jitter={name}")?;
                }
                (retry.budget).map_or(Ok(()), |percent| write!(f, " budget={percent}%"))
            }
            Policy::Limit(None) => f.write_str("limit off"),
            Policy::Limit(Some(limit)) => match limit {
                Limit::Window(rate) => write!(f, "limit {rate} window"),
                Limit::Sliding(rate) => write!(f, "limit {rate} sliding"),
                Limit::Bucket(rate, burst) => write!(f, "limit {rate} bucket burst={burst}"),
                Limit::Queue(rate, burst) => write!(f, "limit {rate} queue burst={burst}"),
            },
            Policy::Breaker(None) => f.write_str("breaker off"),
            Policy::Breaker(Some((failures, ms))) => {
                write!(f, "breaker {failures} {}", written(*ms))
            }
            Policy::Eject(None) => f.write_str("eject off"),
            Policy::Eject(Some((failures, ms))) => write!(f, "eject {failures} {}", written(*ms)),
            Policy::Deadline(true) => f.write_str("deadline on"),
            Policy::Deadline(false) => f.write_str("deadline off"),
            Policy::Reserve(at) => write!(f, "reserve {}", length(at)),
            Policy::Brief(at) => write!(f, "brief {}", length(at)),
            Policy::Pool(0) => f.write_str("pool off"),
            Policy::Pool(servers) => write!(f, "pool {servers}"),
        }
    }
}

impl fmt::Display for Start {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let usual = Start::default();
        f.write_str("start")?;
        if self.servers != usual.servers {
            write!(f, " servers={}", self.servers)?;
        }
        if self.work_ms != usual.work_ms {
            write!(f, " work={}", written(self.work_ms))?;
        }
        if self.room != usual.room {
            write!(f, " room={}", self.room)?;
        }
        if self.important > 0 {
            write!(f, " important={}%", self.important)?;
        }
        if self.slow > 0 {
            write!(f, " slow={}%", self.slow)?;
        }
        Ok(())
    }
}

impl fmt::Display for Slo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("slo")?;
        if let Some(percent) = self.answered {
            write!(f, " answered={percent}%")?;
        }
        if let Some(ms) = self.p99_ms {
            write!(f, " p99={}", written(ms))?;
        }
        if let Some(calls) = self.calls {
            write!(f, " calls={}", calls as f64 / 100.0)?;
        }
        Ok(())
    }
}

/// A time as one types it: `500ms`, `2s`.
fn written(ms: u64) -> String {
    told(ms, Lang::En).replace(' ', "")
}
