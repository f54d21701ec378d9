//! The commands of this world: lines of `etcdctl`, as a shell reads them, and what an operator does.

use std::fmt;
use std::str::FromStr;

use lesson::{ParseError, Sentence, Verb};
use server::Flags;

use super::follow::Stage;
use crate::etcd;
use crate::help::{self, Help};
use crate::line::{Line, read, time};

/// A line.
#[derive(Clone, Debug, PartialEq)]
pub struct Command(pub Action);

/// The action of a line.
#[derive(Clone, Debug, PartialEq)]
pub enum Action {
    /// A client types at a member: what, and whether that is waited for.
    Type {
        /// The line, with the member that it names.
        line: etcd::Command,
        /// `&` at its end: time does not go on.
        waits: bool,
    },
    /// A fresh cluster of so many members.
    Start(usize, Vec<String>),
    /// Something is done to a member.
    Member(Deed, String),
    /// All hear each other again.
    Heal,
    /// A member's disk needs so many milliseconds for a write; `None`: as the others'.
    Slow(String, Option<u64>),
    /// All members lose their power, or have it again.
    Power(bool),
    /// So many milliseconds pass.
    Wait(u64),
    /// The followed request goes on, to its next stage or to this one.
    Next(Option<Stage>),
    /// Prints a member's own log.
    Log(String),
    /// How all members are.
    Status,
    /// Asks for help.
    Help(Help),
}

/// An operation on one member.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    /// It ends without warning.
    Kill,
    /// It ends in order.
    Stop,
    /// It starts again.
    Restart,
    /// It is cut off from the others.
    Cut,
    /// It hears them again.
    Heal,
    /// Its backend file is as large as it may be.
    Fill,
}

const DEEDS: [(&str, Deed); 6] = [
    ("kill", Deed::Kill),
    ("stop", Deed::Stop),
    ("restart", Deed::Restart),
    ("cut", Deed::Cut),
    ("heal", Deed::Heal),
    ("fill", Deed::Fill),
];

/// The longest `wait`, in milliseconds.
const WAIT_MAX: i64 = 600_000;
const MEMBER: [&str; 2] = ["a member: `m1`", "成员：`m1`"];

impl FromStr for Command {
    type Err = ParseError;

    fn from_str(text: &str) -> Result<Self, ParseError> {
        let first = text.trim_start_matches(['$', '>', ' ']);
        let first = first.split_whitespace().next().unwrap_or_default();
        let is_own = |verb: &&Verb| verb.name.eq_ignore_ascii_case(first) && !is_etcdctl(verb.name);
        if VERBS.iter().any(|verb| is_own(&verb)) || ["?", "？"].contains(&first) {
            return read(text, own).map(Command);
        }
        typed(text).map(Command)
    }
}

/// A line for `etcdctl`. What it does not know is perhaps meant for the cluster.
fn typed(text: &str) -> Result<Action, ParseError> {
    let bare = text.trim_end();
    let (line, waits) = match bare.strip_suffix('&') {
        Some(line) => (line, false),
        None => (bare, true),
    };
    let line: etcd::Command = line.parse()?;
    let goes_on = |argv: &[String]| {
        let name = ::etcd::etcdctl::name(argv);
        name.is_some_and(|name| ["lock", "elect"].contains(&name))
    };
    let argv = match &line.action {
        etcd::Action::Run { argv, .. } if !goes_on(argv) => argv,
        etcd::Action::Interrupt => return Ok(Action::Type { line, waits }),
        _ => {
            let names = [
                "this needs one server: in the world `etcd` it works",
                "这要在单个服务器上做：请到 `etcd` 世界里试",
            ];
            return Err(ParseError::new(0..bare.len(), names));
        }
    };
    if ::etcd::etcdctl::name(argv).is_none() {
        // The reader of the own lines says what there is, and what is near.
        let mut own = Line::new(text);
        if line.terminal.is_some() {
            own.take();
        }
        own.verb(VERBS)?;
    }
    Ok(Action::Type { line, waits })
}

fn is_etcdctl(name: &str) -> bool {
    name != help::VERB.name && ::etcd::etcdctl::name(&[name.to_string()]).is_some()
        || ["lease", "member", "endpoint", "alarm", "snapshot", "^C"].contains(&name)
}

fn own(text: &str) -> Result<Action, ParseError> {
    let mut line = Line::new(text);
    let verb = line.verb(VERBS)?;
    let action = match verb {
        "start" => {
            let members = match line.is_at_end() {
                true => 3,
                false => line.choice(
                    ["a number of members", "成员数"],
                    &[("1", 1), ("3", 3), ("5", 5)],
                )?,
            };
            return Ok(Action::Start(members, flags(&mut line)?));
        }
        "heal" if line.is_at_end() => Action::Heal,
        "slow" => {
            let member = member(&mut line)?;
            match line.takes("off") {
                true => Action::Slow(member, None),
                false => Action::Slow(member, Some(time(&mut line, 10_000)? as u64)),
            }
        }
        "power" => {
            Action::Power(line.choice(["a state", "状态"], &[("off", false), ("on", true)])?)
        }
        "wait" => Action::Wait(time(&mut line, WAIT_MAX)? as u64),
        "next" if line.is_at_end() => Action::Next(None),
        "next" => Action::Next(Some(line.choice(["a stage", "阶段"], &Stage::NAMES)?)),
        "log" => Action::Log(member(&mut line)?),
        "status" => Action::Status,
        "help" => Action::Help(Help::parse(&mut line, VERBS)?),
        verb => {
            let deed = DEEDS.iter().find(|(name, _)| *name == verb);
            let (_, deed) = deed.expect("each verb is read");
            Action::Member(*deed, member(&mut line)?)
        }
    };
    line.end()?;
    Ok(action)
}

fn member(line: &mut Line) -> Result<String, ParseError> {
    let Some(word) = line.take() else {
        return Err(line.missing(MEMBER));
    };
    let number = word.text.strip_prefix('m').unwrap_or(word.text);
    match number.parse::<u8>() {
        Ok(number @ 1..=9) => Ok(format!("m{number}")),
        _ => Err(ParseError::new(
            word.span,
            Sentence::new(
                format!("`{}` is no member; expected `m1`, `m2`, ..", word.text),
                format!("`{}` 不是成员；应为 `m1`、`m2` 等", word.text),
            ),
        )),
    }
}

/// Parses the words after `start 3` as etcd's flags.
fn flags(line: &mut Line) -> Result<Vec<String>, ParseError> {
    let (mut words, mut span) = (Vec::new(), None::<std::ops::Range<usize>>);
    while let Some(word) = line.take() {
        words.push(word.text.to_string());
        let start = span.map_or(word.span.start, |span| span.start);
        span = Some(start..word.span.end);
    }
    match Flags::read(&words) {
        Ok(_) => Ok(words),
        Err(why) => Err(ParseError::new(
            span.unwrap_or_default(),
            Sentence::from(why),
        )),
    }
}

/// The canonical line; parsing it gives the command back.
impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Action::Type { line, waits } => {
                write!(f, "{line}{}", if *waits { "" } else { " &" })
            }
            Action::Start(members, flags) => {
                write!(f, "start {members}")?;
                flags.iter().try_for_each(|flag| write!(f, " {flag}"))
            }
            Action::Member(deed, member) => {
                let name = DEEDS.iter().find(|(_, other)| other == deed);
                write!(f, "{} {member}", name.map_or("", |(name, _)| *name))
            }
            Action::Heal => f.write_str("heal"),
            Action::Slow(member, Some(ms)) => write!(f, "slow {member} {ms}ms"),
            Action::Slow(member, None) => write!(f, "slow {member} off"),
            Action::Power(is_on) => write!(f, "power {}", if *is_on { "on" } else { "off" }),
            Action::Wait(ms) => write!(f, "wait {ms}ms"),
            Action::Next(None) => f.write_str("next"),
            Action::Next(Some(stage)) => write!(f, "next {}", stage.name()),
            Action::Log(member) => write!(f, "log {member}"),
            Action::Status => f.write_str("status"),
            Action::Help(help) => write!(f, "{help}"),
        }
    }
}

/// The verbs: `etcdctl` first, then the operator's verbs.
pub(super) const VERBS: &[Verb] = &[
    Verb::new(
        "put",
        "put <key> <value> [&]",
        "Writes a key, by the client at m1, or at m2 after @m2; with & nobody waits",
        "写入一个键；默认由 m1 处的客户端发出，前面写 @m2 就由 m2 处的发出；加 & 就不等结果",
    ),
    Verb::new(
        "get",
        "get <key> [--consistency=s]",
        "Reads a key; with `s` from the member's own store, which may be old",
        "读取一个键；加 `s` 就直接读该成员自己的数据，可能是旧的",
    ),
    Verb::new("del", "del <key>", "Deletes a key", "删除一个键"),
    Verb::new(
        "txn",
        "txn <<END",
        "Several operations as one",
        "把几个操作合成一个事务",
    ),
    Verb::new(
        "watch",
        "watch <key>",
        "Prints changes as they happen, until ^C",
        "持续输出变更，直到 ^C",
    ),
    Verb::new("^C", "^C", "Ends a watch", "结束一个监听"),
    Verb::new(
        "lease",
        "lease grant <seconds>",
        "Keys that end by themselves",
        "会自动到期的键",
    ),
    Verb::new(
        "compaction",
        "compaction <revision>",
        "Forgets the history before a revision",
        "压缩某个版本号之前的历史",
    ),
    Verb::new(
        "endpoint",
        "endpoint status --cluster",
        "How members are: status, health, hashkv",
        "成员的情况：status、health、hashkv",
    ),
    Verb::new(
        "member",
        "member list",
        "Who belongs to the cluster: list, add, remove, update, promote",
        "集群有哪些成员：list、add、remove、update、promote",
    ),
    Verb::new(
        "alarm",
        "alarm list",
        "Alarms: list, disarm",
        "告警：list、disarm",
    ),
    Verb::new(
        "defrag",
        "defrag",
        "Makes a backend file smaller",
        "整理后端文件，让它变小",
    ),
    Verb::new(
        "move-leader",
        "move-leader <member id>",
        "The leader hands over",
        "把领导权交给另一个成员",
    ),
    Verb::new(
        "snapshot",
        "snapshot save <file>",
        "A copy of the backend: save, status, restore",
        "后端的副本：save、status、restore",
    ),
    Verb::new(
        "next",
        "next [sent|logged|committed|applied|answered|stored]",
        "The followed request goes on to its next stage, or to this one",
        "让跟踪的请求走到下一个阶段，或走到指定的阶段",
    ),
    Verb::new("wait", "wait <time>", "Time passes", "过一段时间"),
    Verb::new(
        "kill",
        "kill <member>",
        "A member ends without warning",
        "杀掉一个成员",
    ),
    Verb::new(
        "restart",
        "restart <member>",
        "It starts again from its disk",
        "从磁盘重新启动",
    ),
    Verb::new(
        "stop",
        "stop <member>",
        "It ends in order: a leader hands over first",
        "正常停止；领导者会先交接",
    ),
    Verb::new(
        "cut",
        "cut <member>",
        "No message reaches it, or comes from it",
        "把它和其他成员隔离",
    ),
    Verb::new(
        "heal",
        "heal [<member>]",
        "It hears the others again, or all do",
        "恢复它的网络；不写成员就全部恢复",
    ),
    Verb::new(
        "slow",
        "slow <member> <time>|off",
        "Each write to its disk takes so long",
        "它的每次落盘都要这么久",
    ),
    Verb::new(
        "fill",
        "fill <member>",
        "Its backend file reaches the quota",
        "让它的后端文件达到配额",
    ),
    Verb::new(
        "power",
        "power off|on",
        "All members lose their power, or have it again",
        "给全部成员断电，或重新通电",
    ),
    Verb::new(
        "log",
        "log <member>",
        "What it says in its own log",
        "它自己的日志里写了什么",
    ),
    Verb::new("status", "status", "How all members are", "全部成员的状态"),
    Verb::new(
        "start",
        "start 1|3|5 [--snapshot-count <n>]",
        "A fresh cluster, with flags of etcd",
        "一个新集群，可以带 etcd 的启动参数",
    ),
    help::VERB,
];
