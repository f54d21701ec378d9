//! The events of this world.

use std::fmt;

use lesson::{Lang, Sentence, Tell};
use wal::Line;

use super::Harm;

/// Something that happened.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The help text.
    Help(Sentence),
    /// The output of `etcdctl`.
    Printed(String),
    /// A client waits for an answer that never comes.
    Unanswered,
    /// Lines of the member's own log.
    Log(Vec<Line>),
    /// So many entries were read from the log, to be applied again.
    Again(u64),
    /// It does not start.
    Refused,
    /// It stopped in order.
    Stopped,
    /// The power failed, perhaps while this key was written.
    Failed(Option<String>),
    /// A record was hurt.
    Hurt(usize, Harm),
    /// It is as it was.
    Healed(usize),
    /// The highest revision that a client was told of, and that which the member has.
    Status {
        /// Promised.
        told: i64,
        /// There, if it runs.
        has: Option<i64>,
    },
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tell(Lang::En, f)
    }
}

/// A line as etcd writes it, without its time and place in the source.
fn json(line: &Line) -> String {
    let error = match &line.error {
        Some(error) => format!(r#","error":"{error}""#),
        None => String::new(),
    };
    format!(
        r#"{{"level":"{}","msg":"{}"{error}}}"#,
        line.level, line.message
    )
}

impl Tell for Event {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Help(text) => text.tell(lang, f),
            Event::Printed(text) => f.write_str(text),
            Event::Unanswered => f.write_str(lang.say("no answer comes", "一直没有响应")),
            Event::Log(lines) => {
                let lines = lines.iter().map(json).collect::<Vec<_>>();
                f.write_str(&lines.join("\n"))
            }
            Event::Again(count) => f.write_fmt(lang.say(
                format_args!("entries read from the log: {count}"),
                format_args!("从日志读出的条目：{count}"),
            )),
            Event::Refused => {
                f.write_str(lang.say("the member does not start", "成员没有启动起来"))
            }
            Event::Stopped => f.write_str(lang.say("the member has stopped", "成员已停止")),
            Event::Failed(None) => f.write_str(lang.say("the power fails", "断电")),
            Event::Failed(Some(key)) => f.write_fmt(lang.say(
                format_args!("the power fails while {key} is written: no answer"),
                format_args!("正在写 {key} 时断电：没有响应"),
            )),
            Event::Hurt(record, Harm::Zeroed) => f.write_fmt(lang.say(
                format_args!("the length of record {record} is zero"),
                format_args!("第 {record} 条记录的长度变成了零"),
            )),
            Event::Hurt(record, _) => f.write_fmt(lang.say(
                format_args!("a bit of record {record} has changed"),
                format_args!("第 {record} 条记录有一个比特变了"),
            )),
            Event::Healed(record) => f.write_fmt(lang.say(
                format_args!("record {record} is as it was"),
                format_args!("第 {record} 条记录恢复原样"),
            )),
            Event::Status { told, has } => {
                let has = has.map_or("–".to_string(), |has| has.to_string());
                f.write_fmt(lang.say(
                    format_args!("clients were told of revision {told}\nthe member has {has}"),
                    format_args!("客户端得到的承诺：版本号 {told}\n成员手里的版本号：{has}"),
                ))
            }
        }
    }
}
