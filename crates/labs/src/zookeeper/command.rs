//! The commands of this world: lines of zkCli.sh, and a few verbs for what lies around it.

use std::fmt;
use std::str::FromStr;

use lesson::{ParseError, Sentence, Verb};

use super::{SLEEP_MAX, WAITERS_MAX};
use crate::help::{self, Help};
use crate::line::{CLIENT, Line, client, perhaps, read, time, typed_by, without_prompt};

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
    /// A line of `zkCli.sh`.
    Line(String),
    /// Time passes, in milliseconds.
    Sleep(i64),
    /// A client stands still.
    Freeze(String),
    /// It goes on.
    Thaw(String),
    /// So many wait for a lock.
    Queue(usize),
    /// The lock is given back, so many times, by whoever has it.
    Release(usize),
    /// A waiter gives up.
    Leave(String),
    /// A waiter's session ends.
    Die(String),
    /// How many woke up.
    WakeUps,
    /// Asks for help.
    Help(Help),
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
    if text.len() > LENGTH {
        return Err(ParseError::new(
            from..text.len(),
            Sentence::new(
                format!("a line has {LENGTH} characters at most"),
                format!("一行最多 {LENGTH} 个字符"),
            ),
        ));
    }
    Ok(Action::Line(rest.to_string()))
}

fn ours(text: &str) -> Result<Action, ParseError> {
    let mut line = Line::new(text);
    let name = |line: &mut Line| {
        let Some(word) = line.take() else {
            return Err(line.missing(["a name", "名字"]));
        };
        client(word.text.strip_prefix('@').unwrap_or(word.text), word.span)
    };
    let action = match line.verb(VERBS)? {
        "sleep" => Action::Sleep(time(&mut line, SLEEP_MAX)?),
        "freeze" => Action::Freeze(name(&mut line)?),
        "thaw" => Action::Thaw(name(&mut line)?),
        "queue" => {
            Action::Queue(line.number(["a number of waiters", "等待者的个数"], 1, WAITERS_MAX)?)
        }
        "release" => Action::Release(match line.is_at_end() {
            true => 1,
            false => line.number(["how often", "次数"], 1, WAITERS_MAX)?,
        }),
        "leave" => Action::Leave(name(&mut line)?),
        "die" => Action::Die(name(&mut line)?),
        "wakeups" => Action::WakeUps,
        "help" => Action::Help(Help::parse(&mut line, VERBS)?),
        // A line of zkCli.sh in other letters.
        _ => return Ok(Action::Line(text.trim().to_string())),
    };
    line.end()?;
    Ok(action)
}

/// The command that was perhaps meant by one that zkCli does not know.
pub(super) fn remark(line: &str, stderr: &str) -> Option<Sentence> {
    if !stderr.contains("Command not found") {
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
            Action::Sleep(ms) if ms % 1000 == 0 => write!(f, "sleep {}", ms / 1000),
            Action::Sleep(ms) => write!(f, "sleep {ms}ms"),
            Action::Freeze(name) => write!(f, "freeze {name}"),
            Action::Thaw(name) => write!(f, "thaw {name}"),
            Action::Queue(count) => write!(f, "queue {count}"),
            Action::Release(1) => f.write_str("release"),
            Action::Release(times) => write!(f, "release {times}"),
            Action::Leave(name) => write!(f, "leave {name}"),
            Action::Die(name) => write!(f, "die {name}"),
            Action::WakeUps => f.write_str("wakeups"),
            Action::Help(help) => write!(f, "{help}"),
        }
    }
}

/// The verbs that are not zkCli's own.
const OURS: [&str; 9] = [
    "sleep", "freeze", "thaw", "queue", "release", "leave", "die", "wakeups", "help",
];

pub(super) const VERBS: &[Verb] = &[
    Verb::new(
        "create",
        "create [-s] [-e] <path> [<data>]",
        "Makes a node; -e: it goes with the session, -s: its name gets a number",
        "创建节点；-e 会话结束就消失，-s 名字后面加上编号",
    ),
    Verb::new(
        "get",
        "get [-s] [-w] <path>",
        "What a node holds; -w: be told once when that changes",
        "读取节点的数据；-w 数据变化时通知一次",
    ),
    Verb::new(
        "set",
        "set [-v <version>] <path> <data>",
        "Sets what it holds",
        "设置节点的数据",
    ),
    Verb::new(
        "ls",
        "ls [-w] [-R] <path>",
        "The names of its children; -w: be told once when one comes or goes",
        "列出子节点；-w 子节点增减时通知一次",
    ),
    Verb::new(
        "stat",
        "stat [-w] <path>",
        "Its transaction numbers and versions; -w also tells of a node that is still to come",
        "事务编号和版本；-w 连还不存在的节点也能监听",
    ),
    Verb::new(
        "delete",
        "delete [-v <version>] <path>",
        "Deletes a node without children",
        "删除没有子节点的节点",
    ),
    Verb::new(
        "deleteall",
        "deleteall <path>",
        "Deletes a node with all below it",
        "删除节点和它下面的一切",
    ),
    Verb::new(
        "quit",
        "quit",
        "The client leaves, and its session ends",
        "客户端退出，会话结束",
    ),
    Verb::new("sleep", "sleep <seconds>", "Time passes", "时间流逝"),
    Verb::new(
        "freeze",
        "freeze <client>",
        "A client stands still: the server hears nothing of it",
        "客户端停住不动，服务器收不到它的任何消息",
    ),
    Verb::new(
        "thaw",
        "thaw <client>",
        "It goes on where it was",
        "客户端从停住的地方继续",
    ),
    Verb::new(
        "queue",
        "queue <waiters>",
        "So many ask for one lock, with two kinds of watches side by side",
        "这么多个去要同一把锁，两种监听方式并排对照",
    ),
    Verb::new(
        "release",
        "release [<times>]",
        "Who has the lock gives it back",
        "持有者释放锁",
    ),
    Verb::new(
        "leave",
        "leave <waiter>",
        "A waiter gives up",
        "一个等待者放弃等待",
    ),
    Verb::new(
        "die",
        "die <waiter>",
        "A waiter's session ends",
        "一个等待者的会话结束",
    ),
    Verb::new(
        "wakeups",
        "wakeups",
        "How many woke up since the queue stands",
        "从排队开始一共唤醒了多少次",
    ),
    help::VERB,
];
