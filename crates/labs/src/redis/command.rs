//! The commands of this world: lines of redis-cli, and a few verbs for what lies around it.

use std::fmt;
use std::str::FromStr;

use lesson::{ParseError, Sentence, Verb};

use super::{DELAY_MAX, SLEEP_MAX, files};
use crate::help::{self, Help};
use crate::line::{CLIENT, Line, perhaps, read, time, typed_by, without_prompt};

/// A line, and who types it.
#[derive(Clone, Debug, PartialEq)]
pub struct Command {
    /// The client: `a`, unless `@b` says otherwise.
    pub client: String,
    /// What.
    pub action: Action,
}

/// The action of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// A line of `redis-cli`.
    Line(String),
    /// Time passes, in milliseconds.
    Sleep(i64),
    /// A client stops.
    Pause(String),
    /// It goes on.
    Resume(String),
    /// A write to what the lock guards.
    Write {
        /// What.
        value: String,
        /// The fencing number.
        number: Option<u64>,
    },
    /// The second server follows the first.
    Replica,
    /// The wire between the servers breaks, or that from a client to them.
    Cut(Option<String>),
    /// It is whole again, and as fast as before.
    Heal(Option<String>),
    /// A client's network delay, in milliseconds.
    Slow(String, i64),
    /// The server that clients talk to dies.
    Kill,
    /// The replica takes over.
    Promote,
    /// Shows a script.
    Cat(String),
    /// Asks for help.
    Help(Help),
}

impl Action {
    /// Whether a client does it, which can only be done while it runs.
    pub(super) fn is_of_a_client(&self) -> bool {
        matches!(self, Action::Line(_) | Action::Write { .. })
    }

    /// Whether no answer may ever come: then it is refused after it was tried.
    pub(super) fn may_hang(&self) -> bool {
        matches!(self, Action::Line(line) if line.to_ascii_lowercase().contains("wait"))
    }

    pub(super) fn verb(&self) -> String {
        match self {
            Action::Line(line) => {
                let line = line.to_ascii_lowercase();
                let mut words = line.split_whitespace();
                let first = words.find(|word| !["redis-cli", "-p", "6379", "6380"].contains(word));
                match first.unwrap_or_default() {
                    "--eval" => "eval".to_string(),
                    first => first.to_string(),
                }
            }
            other => {
                let line = other.to_string();
                line.split(' ').next().unwrap_or_default().to_string()
            }
        }
    }
}

/// A line, at most.
const LENGTH: usize = 4000;

impl FromStr for Command {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Self, ParseError> {
        let text = &without_prompt(text);
        let (client, from) = typed_by(text)?;
        let action = action(text, from)?;
        Ok(Command { client, action })
    }
}

/// Parses the action from a position on.
fn action(text: &str, from: usize) -> Result<Action, ParseError> {
    let rest = text[from..].trim();
    let first = rest.split_whitespace().next().unwrap_or_default();
    let is_ours = |verb: &&Verb| OURS.contains(&verb.name) && verb.name.eq_ignore_ascii_case(first);
    if rest.is_empty() || first == "?" || first == "？" || VERBS.iter().any(|verb| is_ours(&verb))
    {
        // The name of the client is no part of the line, and keeps its place.
        let blank = " ".repeat(from) + &text[from..];
        return read(&blank, ours);
    }
    let at = from + (text[from..].len() - text[from..].trim_start().len());
    if text.len() > LENGTH {
        return Err(ParseError::new(
            at..text.len(),
            Sentence::new(
                format!("a line has {LENGTH} characters at most"),
                format!("一行最多 {LENGTH} 个字符"),
            ),
        ));
    }
    let wide = ["“", "”", "‘", "’", "（", "）", "，"];
    let found = wide
        .iter()
        .filter_map(|sign| Some((text[from..].find(sign)?, *sign)));
    if let Some((place, sign)) = found.min() {
        let place = from + place;
        let message = Sentence::new(
            format!("`{sign}` is a full-width sign: redis-cli takes those of an English keyboard"),
            format!("`{sign}` 是全角符号：redis-cli 只认英文键盘的符号"),
        );
        return Err(ParseError::new(place..place + sign.len(), message));
    }
    Ok(Action::Line(rest.to_string()))
}

fn ours(text: &str) -> Result<Action, ParseError> {
    let mut line = Line::new(text);
    let client = |line: &mut Line| {
        let Some(word) = line.take() else {
            return Err(line.missing(["a client", "客户端"]));
        };
        let name = word.text.strip_prefix('@').unwrap_or(word.text);
        crate::line::client(name, word.span)
    };
    let action = match line.verb(VERBS)? {
        "sleep" => Action::Sleep(time(&mut line, SLEEP_MAX)?),
        "pause" => Action::Pause(client(&mut line)?),
        "resume" => Action::Resume(client(&mut line)?),
        "write" => {
            let Some(value) = line.text()? else {
                return Err(line.missing(["a value", "值"]));
            };
            let number = match line.is_at_end() {
                true => None,
                false => Some(line.number(["a fencing number", "防护编号"], 0, 1_000_000)?),
            };
            Action::Write {
                value: value.text.to_string(),
                number,
            }
        }
        "replica" => Action::Replica,
        "cut" => Action::Cut(match line.is_at_end() {
            true => None,
            false => Some(client(&mut line)?),
        }),
        "heal" => Action::Heal(match line.is_at_end() {
            true => None,
            false => Some(client(&mut line)?),
        }),
        "slow" => Action::Slow(client(&mut line)?, time(&mut line, DELAY_MAX)?),
        "kill" => Action::Kill,
        "promote" => Action::Promote,
        "cat" => {
            let names = files::FILES.map(|(name, _)| (name, name));
            Action::Cat(line.choice(["a file", "文件"], &names)?.to_string())
        }
        "help" => Action::Help(Help::parse(&mut line, VERBS)?),
        // A line of redis-cli in other letters.
        _ => return Ok(Action::Line(text.trim().to_string())),
    };
    line.end()?;
    Ok(action)
}

/// `redis-cli ..` and `--eval ..` as a shell hands them over, and whether the line is one of these.
pub(super) fn shell_words(line: &str) -> (Vec<String>, bool) {
    let words = redis::words(line).unwrap_or_default();
    let mut words: Vec<String> = words
        .iter()
        .map(|word| String::from_utf8_lossy(word).into_owned())
        .collect();
    let named = words.first().is_some_and(|word| word == "redis-cli");
    if named {
        words.remove(0);
    }
    let is_shell = named || words.first().is_some_and(|word| word == "--eval");
    (words, is_shell)
}

/// The command that was perhaps meant by one that Redis does not know.
pub(super) fn remark(line: &str, stdout: &str) -> Option<Sentence> {
    if !stdout.contains("ERR unknown command") {
        return None;
    }
    perhaps(line, VERBS)
}

/// The canonical line; parsing it gives the command back.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.client != CLIENT {
            write!(f, "@{} ", self.client)?;
        }
        write!(f, "{}", self.action)
    }
}

impl fmt::Display for Action {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Action::Line(line) => f.write_str(line),
            Action::Sleep(ms) => write!(f, "sleep {}", argument(*ms)),
            Action::Pause(name) => write!(f, "pause {name}"),
            Action::Resume(name) => write!(f, "resume {name}"),
            Action::Write { value, number } => {
                write!(f, "write {}", crate::line::in_quotes(value))?;
                number.map_or(Ok(()), |number| write!(f, " {number}"))
            }
            Action::Replica => f.write_str("replica"),
            Action::Cut(None) => f.write_str("cut"),
            Action::Cut(Some(name)) => write!(f, "cut {name}"),
            Action::Heal(None) => f.write_str("heal"),
            Action::Heal(Some(name)) => write!(f, "heal {name}"),
            Action::Slow(name, ms) => write!(f, "slow {name} {}", argument(*ms)),
            Action::Kill => f.write_str("kill"),
            Action::Promote => f.write_str("promote"),
            Action::Cat(name) => write!(f, "cat {name}"),
            Action::Help(help) => write!(f, "{help}"),
        }
    }
}

/// A time as one types it.
fn argument(ms: i64) -> String {
    match ms % 1000 {
        0 => (ms / 1000).to_string(),
        _ => format!("{ms}ms"),
    }
}

/// The verbs that are not Redis' own.
const OURS: [&str; 12] = [
    "sleep", "pause", "resume", "write", "replica", "cut", "heal", "slow", "kill", "promote",
    "cat", "help",
];

pub(super) const VERBS: &[Verb] = &[
    Verb::new(
        "set",
        "set <key> <value> [NX|XX] [EX <s>|PX <ms>|KEEPTTL] [GET]",
        "Sets a key, with conditions and a time limit",
        "设置键，可带条件和过期时间",
    ),
    Verb::new(
        "setnx",
        "setnx <key> <value>",
        "Sets a key if there is none, without a time limit",
        "键不存在才设置，没有过期时间",
    ),
    Verb::new("get", "get <key>", "What a key holds", "读取键的值"),
    Verb::new(
        "del",
        "del <key>..",
        "Removes keys, whoever made them",
        "删除键，不管是谁建的",
    ),
    Verb::new(
        "ttl",
        "ttl <key>",
        "Seconds that a key has left; -1: no limit, -2: no key",
        "键还剩几秒；-1 表示不过期，-2 表示没有这个键",
    ),
    Verb::new(
        "expire",
        "expire <key> <seconds>",
        "Gives a key a time limit",
        "给键设置过期时间",
    ),
    Verb::new(
        "exists",
        "exists <key>..",
        "How many of these keys are there",
        "这些键里有几个存在",
    ),
    Verb::new(
        "incr",
        "incr <key>",
        "Adds one, in a single step",
        "加一，一步完成",
    ),
    Verb::new(
        "eval",
        "eval <script> <count> <key>.. <argument>..",
        "Runs a script with nothing in between; `--eval lock.lua ..` runs one of a file",
        "执行脚本，中间不会插入别的命令；`--eval lock.lua ..` 执行文件里的脚本",
    ),
    Verb::new(
        "multi",
        "multi",
        "Begins a transaction, which `exec` does and `discard` drops",
        "开始事务，`exec` 执行，`discard` 放弃",
    ),
    Verb::new(
        "wait",
        "wait <replicas> <ms>",
        "Waits until so many replicas have one's writes",
        "等到若干从节点收到自己的写入",
    ),
    Verb::new("sleep", "sleep <seconds>", "Time passes", "时间流逝"),
    Verb::new(
        "pause",
        "pause <client>",
        "A client stands still, as in a long garbage collection",
        "客户端停住不动，比如一次很长的垃圾回收",
    ),
    Verb::new(
        "resume",
        "resume <client>",
        "It goes on where it was",
        "客户端从停住的地方继续",
    ),
    Verb::new(
        "write",
        "write <value> [<number>]",
        "Writes to what the lock guards, with a fencing number",
        "写入锁所保护的存储，可带防护编号",
    ),
    Verb::new(
        "replica",
        "replica",
        "The second server follows the first",
        "第二台服务器开始跟随第一台",
    ),
    Verb::new(
        "cut",
        "cut [<client>]",
        "The wire between the servers breaks, or that from a client to them",
        "两台服务器之间的网络断开；写上客户端，就是它与服务器之间的网络断开",
    ),
    Verb::new(
        "heal",
        "heal [<client>]",
        "The wire is as before",
        "网络恢复原样",
    ),
    Verb::new(
        "slow",
        "slow <client> <seconds>",
        "What a client sends is so long on its way",
        "客户端发出的消息，要在路上走这么久",
    ),
    Verb::new(
        "kill",
        "kill",
        "The server that clients talk to dies",
        "客户端所连的服务器宕机",
    ),
    Verb::new("promote", "promote", "The replica takes over", "从节点接管"),
    Verb::new(
        "cat",
        "cat <file>",
        "Shows a script: `lock.lua`, `unlock.lua`, `extend.lua`",
        "查看脚本：`lock.lua`、`unlock.lua`、`extend.lua`",
    ),
    help::VERB,
];
