//! The commands of this world: two services, and what comes to them.

use std::fmt;
use std::str::FromStr;

use lesson::{ParseError, Verb};

use super::way::Way;
use crate::help::{self, Help};
use crate::line::{Line, percent, read, time};
use crate::overload::{Slo, slo};

/// A line.
#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// So many milliseconds pass.
    Run(u64),
    /// The balancing policy.
    Choose(usize, Way),
    /// How busy the servers are, in percent.
    Load(u64),
    /// So many servers, and the mean work in milliseconds.
    Start(usize, u64),
    /// A server stands still for so many milliseconds.
    Stop(usize, u64),
    /// So many servers, each so many times as fast as one of size 1.
    Sizes(Vec<u64>),
    /// So many requests find room at a server; `None` is any number.
    Room(Option<usize>),
    /// The servers restart one after the other, each in so many milliseconds.
    Restart(u64),
    /// How many clients would change their server if this one went.
    Without(usize),
    /// Shows the servers of the next requests.
    Next(u64),
    /// Whether an objective is kept.
    Slo(Slo),
    /// How long the queues are.
    Status,
    /// Asks for help.
    Help(Help),
}

const HOUR_MS: i64 = 3_600_000;
const LOAD: [&str; 2] = ["a load in percent", "百分比负载"];
const SERVER: [&str; 2] = ["a server", "服务器"];
const SIZE: [&str; 2] = ["the size of a server", "服务器的大小"];
/// From three on, so that all ways differ.
const SERVERS_MIN: usize = 3;
const SERVERS_MAX: usize = 32;
const WAY: [&str; 2] = ["who gets a request", "选择方式"];

impl FromStr for Command {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Command, ParseError> {
        read(text, parse)
    }
}

fn parse(text: &str) -> Result<Command, ParseError> {
    let mut line = Line::new(text);
    let command = match line.verb(VERBS)? {
        "run" => Command::Run(time(&mut line, HOUR_MS)? as u64),
        "a" => Command::Choose(0, line.choice(WAY, &Way::NAMES)?),
        "b" => Command::Choose(1, line.choice(WAY, &Way::NAMES)?),
        "load" => Command::Load(percent(&mut line, LOAD, 1, 150)?),
        "start" => {
            let servers = line.number(
                ["a number of servers", "服务器数"],
                SERVERS_MIN,
                SERVERS_MAX,
            )?;
            Command::Start(servers, time(&mut line, 1000)?.max(1) as u64)
        }
        "stop" => {
            let server = line.number(SERVER, 1, SERVERS_MAX)?;
            Command::Stop(server, time(&mut line, 60_000)? as u64)
        }
        "sizes" => {
            let mut sizes = Vec::new();
            while !line.is_at_end() && sizes.len() < SERVERS_MAX {
                sizes.push(line.number(SIZE, 1, 100)?);
            }
            if sizes.len() < SERVERS_MIN {
                return Err(line.missing([
                    "the sizes of three servers or more: `5 1 1`",
                    "三台以上服务器的大小：`5 1 1`",
                ]));
            }
            Command::Sizes(sizes)
        }
        "room" if line.takes("off") => Command::Room(None),
        "room" => Command::Room(Some(line.number(
            ["room at a server", "每台的容量"],
            1,
            10_000,
        )?)),
        "restart" => Command::Restart(time(&mut line, 60_000)? as u64),
        "without" => Command::Without(line.number(SERVER, 1, SERVERS_MAX)?),
        "next" => Command::Next(line.number(["a number of requests", "请求数"], 1, 10_000)?),
        "slo" => Command::Slo(slo(&mut line)?),
        "status" => Command::Status,
        _ => Command::Help(Help::parse(&mut line, VERBS)?),
    };
    line.end()?;
    Ok(command)
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = |way: &Way| {
            let found = Way::NAMES.iter().find(|(_, other)| other == way);
            found.map_or("", |(name, _)| *name)
        };
        match self {
            Command::Run(ms) => write!(f, "run {}", written(*ms)),
            Command::Choose(0, way) => write!(f, "a {}", name(way)),
            Command::Choose(_, way) => write!(f, "b {}", name(way)),
            Command::Load(percent) => write!(f, "load {percent}%"),
            Command::Start(servers, ms) => write!(f, "start {servers} {}", written(*ms)),
            Command::Stop(server, ms) => write!(f, "stop {server} {}", written(*ms)),
            Command::Sizes(sizes) => {
                f.write_str("sizes")?;
                sizes.iter().try_for_each(|size| write!(f, " {size}"))
            }
            Command::Room(None) => f.write_str("room off"),
            Command::Room(Some(room)) => write!(f, "room {room}"),
            Command::Restart(ms) => write!(f, "restart {}", written(*ms)),
            Command::Without(server) => write!(f, "without {server}"),
            Command::Next(requests) => write!(f, "next {requests}"),
            Command::Slo(slo) => write!(f, "{slo}"),
            Command::Status => f.write_str("status"),
            Command::Help(help) => write!(f, "{help}"),
        }
    }
}

fn written(ms: u64) -> String {
    match ms.is_multiple_of(1000) && ms > 0 {
        true => format!("{}s", ms / 1000),
        false => format!("{ms}ms"),
    }
}

/// In the order in which a learner meets them.
pub(super) const VERBS: &[Verb] = &[
    Verb::new(
        "run",
        "run <time>",
        "Requests come for so long, the same to A and B",
        "请求来这么长时间，A 和 B 收到的完全一样",
    ),
    Verb::new(
        "a",
        "a any|turns|two|three|fewest|weights|best|hash|ring|stay|shuffled",
        "Who gets a request at A; all begins anew",
        "A 怎么选服务器；从头开始",
    ),
    Verb::new(
        "b",
        "b any|turns|two|three|fewest|weights|best|hash|ring|stay|shuffled",
        "Who gets a request at B; all begins anew",
        "B 怎么选服务器；从头开始",
    ),
    Verb::new(
        "load",
        "load <percent>",
        "How busy the servers are; all begins anew",
        "服务器有多忙；从头开始",
    ),
    Verb::new(
        "start",
        "start <servers> <time>",
        "Other servers, and the mean work of a request",
        "换服务器数量，以及一个请求的平均工作量",
    ),
    Verb::new(
        "stop",
        "stop <server> <time>",
        "A server stands still for so long",
        "让一台服务器停这么久",
    ),
    Verb::new(
        "sizes",
        "sizes <size> <size> <size> ..",
        "How fast each server is; all begins anew",
        "每台服务器有多快；从头开始",
    ),
    Verb::new(
        "room",
        "room <requests>, room off",
        "How many requests a server takes; all begins anew",
        "每台服务器最多容纳多少请求；从头开始",
    ),
    Verb::new(
        "restart",
        "restart <time>",
        "The servers restart one after the other, each for so long",
        "服务器逐台重启，每台这么长时间",
    ),
    Verb::new(
        "without",
        "without <server>",
        "How many clients would change their server if this one went",
        "去掉这台服务器，有多少客户端要换一台",
    ),
    Verb::new(
        "next",
        "next <requests>",
        "Who gets the next requests",
        "接下来的请求会发给谁",
    ),
    Verb::new(
        "slo",
        "slo [answered=<percent>] [p99=<time>]",
        "Whether A and B have kept this objective since the start",
        "从开始到现在，A 和 B 是否达到这个目标",
    ),
    Verb::new(
        "status",
        "status",
        "How long the queues are",
        "每条队列有多长",
    ),
    help::VERB,
];
