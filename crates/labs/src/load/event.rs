//! The events of this world, as a cell prints them.

use std::fmt;

use lesson::{Lang, Sentence, Tell};

use super::Way;
use crate::overload::told_slo;

/// Something that happened.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The help text.
    Help(Sentence),
    /// Time has passed: how long answers took since the start, at A and B.
    Passed(u64, Box<[Times; 2]>),
    /// A side chooses otherwise, and the same requests come again.
    Begins(usize, Way),
    /// The servers are as busy as that.
    Busy(u64),
    /// So many servers, and the mean work in milliseconds.
    Started(usize, u64),
    /// A server stands still for so many milliseconds.
    Stands(usize, u64),
    /// The servers are as fast as that.
    Sizes(Vec<u64>),
    /// So many requests find room at a server.
    Room(Option<usize>),
    /// So many servers restart one after the other, each in so many milliseconds.
    Restart(usize, u64),
    /// How many of a thousand clients would change their server without this one, at A and B.
    Moved(usize, [Option<usize>; 2]),
    /// The servers of the next requests, from 0, at A and B.
    Next(Box<[Vec<usize>; 2]>),
    /// The violations of an objective at A and B.
    Slo([Option<Sentence>; 2]),
    /// How many requests each server has, at A and B.
    Queues(Box<[Vec<usize>; 2]>),
}

/// How long answers took.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Times {
    /// The balancing policy.
    pub way: Way,
    /// How many came.
    pub requests: u64,
    /// Half were answered within the first, 99 of 100 within the second, 999 of 1000 within the third, in microseconds.
    pub us: [u64; 3],
    /// Requests in the longest queue now.
    pub longest: usize,
    /// Of a thousand requests, how many found no room; `None` where there is room for all.
    pub dropped: Option<u64>,
}

/// Microseconds as one reads them: `9.5 ms`, `911 ms`.
#[must_use]
pub fn ms(us: u64) -> String {
    match us < 10_000 {
        true => format!("{:.1}", us as f64 / 1000.0),
        false => (us / 1000).to_string(),
    }
}

impl Times {
    fn tell(&self, side: char, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (way, [half, most, nearly_all]) = (self.way.about(), self.us.map(ms));
        let (way, longest) = (way.in_lang(lang), self.longest);
        f.write_fmt(lang.say(
            format_args!(
                "{side}, {way}: p50 {half} ms, p99 {most} ms, p99.9 {nearly_all} ms; longest queue {longest}"
            ),
            format_args!(
                "{side}，{way}：p50 {half} 毫秒，p99 {most} 毫秒，p99.9 {nearly_all} 毫秒；最长的队 {longest} 个"
            ),
        ))?;
        let Some(dropped) = self.dropped else {
            return Ok(());
        };
        let (whole, tenth) = (dropped / 10, dropped % 10);
        f.write_fmt(lang.say(
            format_args!("; {whole}.{tenth} % dropped"),
            format_args!("；丢弃 {whole}.{tenth}%"),
        ))
    }
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tell(Lang::En, f)
    }
}

impl Tell for Event {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Help(text) => text.tell(lang, f),
            Event::Passed(_, times) => {
                times[0].tell('A', lang, f)?;
                f.write_str("\n")?;
                times[1].tell('B', lang, f)
            }
            Event::Begins(side, way) => {
                let (side, way) = (['A', 'B'][*side], way.about());
                f.write_fmt(lang.say(
                    format_args!("{side} takes {way}; the same requests come again"),
                    format_args!("{side} 改为{}；同样的请求重新来一遍", way.zh()),
                ))
            }
            Event::Busy(percent) => f.write_fmt(lang.say(
                format_args!("the servers are {percent} % busy"),
                format_args!("服务器的负载是 {percent}%"),
            )),
            Event::Started(servers, ms) => f.write_fmt(lang.say(
                format_args!("{servers} servers, {ms} ms of work for a request on average"),
                format_args!("{servers} 台服务器，每个请求平均要做 {ms} 毫秒"),
            )),
            Event::Stands(server, ms) => f.write_fmt(lang.say(
                format_args!("server {server} stands still for {ms} ms"),
                format_args!("服务器 {server} 停 {ms} 毫秒"),
            )),
            Event::Sizes(sizes) => {
                let sizes: Vec<String> = sizes.iter().map(u64::to_string).collect();
                let sizes = sizes.join(" : ");
                f.write_fmt(lang.say(
                    format_args!("the servers are as fast as {sizes}"),
                    format_args!("各台服务器的速度是 {sizes}"),
                ))
            }
            Event::Room(None) => f.write_str(lang.say("there is room for all", "容得下所有请求")),
            Event::Room(Some(room)) => f.write_fmt(lang.say(
                format_args!("each server takes {room} requests, and drops the others"),
                format_args!("每台服务器最多容纳 {room} 个请求，其余的丢弃"),
            )),
            Event::Restart(servers, ms) => {
                let seconds = *ms as f64 / 1000.0;
                f.write_fmt(lang.say(
                    format_args!(
                        "servers 1 to {servers} restart one after the other, {seconds} s each"
                    ),
                    format_args!("服务器 1 到 {servers} 逐台重启，每台 {seconds} 秒"),
                ))
            }
            Event::Moved(server, moved) => {
                let told = |moved: Option<usize>| match moved {
                    None => lang
                        .say(
                            "no client has a server of its own",
                            "客户端没有固定的服务器",
                        )
                        .to_string(),
                    Some(moved) => lang.say(
                        format!("{moved} of 1000 clients change their server"),
                        format!("1000 个客户端里有 {moved} 个要换服务器"),
                    ),
                };
                let [a, b] = moved.map(told);
                f.write_fmt(lang.say(
                    format_args!("without server {server}\nA: {a}\nB: {b}"),
                    format_args!("去掉服务器 {server}\nA：{a}\nB：{b}"),
                ))
            }
            Event::Next(next) => {
                // A few are told one by one, many are counted.
                let list = |servers: &[usize]| {
                    let numbers: Vec<String> = match servers.len() {
                        0..=20 => servers
                            .iter()
                            .map(|server| (server + 1).to_string())
                            .collect(),
                        _ => {
                            let last = next.iter().flatten().max().copied().unwrap_or(0);
                            let count = |server| servers.iter().filter(|it| **it == server).count();
                            (0..=last).map(|server| count(server).to_string()).collect()
                        }
                    };
                    numbers.join(" ")
                };
                let [a, b] = [&next[0], &next[1]].map(|servers| list(servers));
                match next[0].len() {
                    0..=20 => f.write_fmt(lang.say(
                        format_args!("A sends them to {a}\nB sends them to {b}"),
                        format_args!("A 依次发给 {a}\nB 依次发给 {b}"),
                    )),
                    _ => f.write_fmt(lang.say(
                        format_args!("by server\nA {a}\nB {b}"),
                        format_args!("每台得到的个数\nA {a}\nB {b}"),
                    )),
                }
            }
            Event::Slo(misses) => f.write_str(&told_slo(misses, lang)),
            Event::Queues(queues) => {
                let list = |queue: &[usize]| {
                    let lengths: Vec<String> = queue.iter().map(usize::to_string).collect();
                    lengths.join(" ")
                };
                let [a, b] = [&queues[0], &queues[1]].map(|queue| list(queue));
                write!(f, "A {a}\nB {b}")
            }
        }
    }
}
