//! The events of this world.

use std::fmt;

use lesson::{Lang, Sentence, Tell};

use super::Write;
use super::locks::Change;
use crate::line::seconds;

/// Something that happened.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The help text.
    Help(Sentence),
    /// A script.
    File(String),
    /// The output of `redis-cli`.
    Printed {
        /// Whose.
        by: String,
        /// What.
        stdout: String,
    },
    /// A message for a subscribed client.
    Heard {
        /// Whose.
        by: String,
        /// What.
        stdout: String,
    },
    /// The effect of a command on a lock.
    Lock(Change),
    /// A remark beside the answer.
    Remark(Sentence),
    /// Time passed.
    Slept {
        /// How much, in milliseconds.
        ms: i64,
        /// The current time, since the start.
        now: i64,
    },
    /// A lock is over, and whose it was.
    Over((String, String)),
    /// A client stands still.
    Paused(String),
    /// It goes on.
    Resumed(String),
    /// A client wrote to the stores.
    Wrote(Write),
    /// A server follows the other one.
    Follows {
        /// Its port.
        port: u16,
        /// The reply.
        printed: String,
    },
    /// The wire between the servers is whole, or not.
    Wire(bool),
    /// A client is cut off from the servers.
    CutOff(String),
    /// It gets no answer.
    Unanswered(String),
    /// A client's network delay, in milliseconds.
    Slowed(String, i64),
    /// Its network is as before.
    Healed(String),
    /// The server at a port is dead.
    Killed(u16),
    /// Clients talk to the server at that port from now on.
    Promoted(u16),
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tell(Lang::En, f)
    }
}

impl Tell for Event {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Help(text) | Event::Remark(text) => text.tell(lang, f),
            Event::File(text) => f.write_str(text),
            Event::Printed { stdout, .. }
            | Event::Follows {
                printed: stdout, ..
            } => f.write_str(stdout.strip_suffix('\n').unwrap_or(stdout)),
            Event::Heard { by, stdout } => {
                let lines = stdout.lines().map(|line| format!("@{by} | {line}"));
                f.write_str(&lines.collect::<Vec<_>>().join("\n"))
            }
            Event::Lock(change) => f.write_str(&told(change, lang)),
            Event::Slept { now, .. } => {
                let now = seconds(*now);
                f.write_fmt(lang.say(format_args!("{now} s"), format_args!("第 {now} 秒")))
            }
            Event::Over((key, by)) => f.write_fmt(lang.say(
                format_args!("{key} is no longer {by}'s"),
                format_args!("{key} 不再归 {by}"),
            )),
            Event::Paused(name) => f.write_fmt(lang.say(
                format_args!("{name} stands still"),
                format_args!("{name} 暂停"),
            )),
            Event::Resumed(name) => f.write_fmt(lang.say(
                format_args!("{name} goes on"),
                format_args!("{name} 继续运行"),
            )),
            Event::Wrote(write) => wrote(write, lang, f),
            Event::Wire(true) => f.write_str(lang.say(
                "the wire between the servers is whole",
                "两台服务器之间的网络恢复",
            )),
            Event::Wire(false) => f.write_str(lang.say(
                "the wire between the servers is cut",
                "两台服务器之间的网络断开",
            )),
            Event::CutOff(name) => f.write_fmt(lang.say(
                format_args!("{name} is cut off from Redis"),
                format_args!("{name} 连不上 Redis 了"),
            )),
            Event::Unanswered(name) => f.write_fmt(lang.say(
                format_args!("{name} gets no answer"),
                format_args!("{name} 等不到响应"),
            )),
            Event::Slowed(name, ms) => {
                let seconds = seconds(*ms);
                f.write_fmt(lang.say(
                    format_args!("what {name} sends is {seconds} s on its way"),
                    format_args!("{name} 发出的消息要在路上走 {seconds} 秒"),
                ))
            }
            Event::Healed(name) => f.write_fmt(lang.say(
                format_args!("{name}'s network is as before"),
                format_args!("{name} 的网络恢复原样"),
            )),
            Event::Killed(port) => f.write_fmt(lang.say(
                format_args!("the server at {port} is dead"),
                format_args!("端口 {port} 的服务器宕机"),
            )),
            Event::Promoted(port) => f.write_fmt(lang.say(
                format_args!("clients talk to {port} from now on"),
                format_args!("客户端改为连接 {port}"),
            )),
        }
    }
}

/// The effect of a command on a lock, in the words of a player.
#[must_use]
pub fn told(change: &Change, lang: Lang) -> String {
    match change {
        Change::Taken(key) => lang.say(format!("gets {key}"), format!("拿到 {key}")),
        Change::Missed(key) => lang.say(format!("does not get {key}"), format!("没拿到 {key}")),
        Change::Released(key) => lang.say(format!("gives {key} back"), format!("归还 {key}")),
        Change::Stolen(key, of) => lang.say(
            format!("removes {key}, which was {of}'s"),
            format!("删掉了 {of} 的 {key}"),
        ),
        Change::Learned(key) => lang.say(
            format!("learns that {key} is lost"),
            format!("得知 {key} 已经丢了"),
        ),
        Change::Extended(key) => lang.say(
            format!("has more time for {key}"),
            format!("给 {key} 续了时间"),
        ),
    }
}

fn wrote(write: &Write, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    let value = &write.value;
    if (write.number, write.seen) == (None, None) {
        // Nobody has spoken of numbers yet.
        return f.write_fmt(lang.say(
            format_args!("the store takes {value}"),
            format_args!("存储收下 {value}"),
        ));
    }
    f.write_fmt(lang.say(
        format_args!("a store that takes every write: {value}\none that compares numbers: "),
        format_args!("来者不拒的存储：{value}\n比较编号的存储："),
    ))?;
    match (write.is_taken, write.number, write.seen) {
        (true, ..) => f.write_str(value),
        (_, None, _) => f.write_str(lang.say("refused, there is no number", "拒绝，没有编号")),
        (_, Some(number), seen) => {
            let seen = seen.unwrap_or_default();
            f.write_fmt(lang.say(
                format_args!("refused, {number} is older than {seen}"),
                format_args!("拒绝，{number} 比 {seen} 旧"),
            ))
        }
    }
}
