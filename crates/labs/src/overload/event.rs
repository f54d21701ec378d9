//! The events of this world, as a cell prints them.

use std::fmt;

use lesson::{Lang, Sentence, Tell};

use ::load::breaker::State;
use ::load::service::{Kind, Settings, Simulation, Tally, Trouble};

use super::command::{Slo, Start};
use super::policy::told;
use crate::load::ms;

/// Something that happened.
#[derive(Clone, Debug, PartialEq)]
pub enum Event {
    /// The help text.
    Help(Sentence),
    /// So many milliseconds have passed: how it went at A and B.
    Passed(u64, Box<[Figures; 2]>),
    /// So many requests came at once.
    Burst(u64),
    /// Clients, or what protects the servers, are as told from now on: at one side, or at both.
    Set(Option<usize>, Box<[Sentence; 2]>),
    /// So many come, in percent of what the servers can do.
    Busy(u64),
    /// Clients wait for so many milliseconds; `None` is for ever.
    Patience(Option<u64>),
    /// So many programs on the way try again.
    Layers(u32),
    /// Something is wrong with these servers for so many milliseconds.
    Fault(Trouble, (usize, usize), u64),
    /// All begins anew.
    Started(Start),
    /// The violations of an objective at A and B.
    Slo([Option<Sentence>; 2]),
    /// How many requests each server has, at A and B.
    Queues(Box<[Vec<usize>; 2]>),
}

/// How it went while time passed.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures {
    /// The outcomes of usual requests, and of special ones.
    pub kinds: [Kind; 2],
    /// Whether there are special ones: `Some(true)` if they are important, `Some(false)` if they are slow.
    pub special: Option<bool>,
    /// 99 of 100 answers took no longer, in microseconds.
    pub p99_us: u64,
    /// Tries for a hundred requests.
    pub calls: u64,
    /// Tries that a limit refused.
    pub limited: u64,
    /// Requests that a breaker kept back.
    pub spared: u64,
    /// The breaker's state.
    pub breaker: Option<State>,
}

impl Figures {
    pub(super) fn new(tally: &Tally, settings: &Settings, side: &Simulation) -> Figures {
        let calls = (tally.requests + tally.retries) * 100;
        Figures {
            kinds: tally.kinds,
            special: settings.special.map(|special| special.work <= 1.0),
            p99_us: tally.percentile(99.0) / 1000,
            calls: calls.checked_div(tally.requests).unwrap_or(100),
            limited: tally.limited,
            spared: tally.spared,
            breaker: (settings.guard.breaker)
                .and_then(|_| side.breaker().last())
                .map(|(_, state)| *state),
        }
    }

    /// Answered in time, in tenths of a percent of all; `None` if nothing was decided.
    #[must_use]
    pub fn answered(&self) -> Option<u64> {
        let [a, b] = self.kinds;
        share(Kind {
            answered: a.answered + b.answered,
            failed: a.failed + b.failed,
        })
    }

    /// The violations of an objective.
    pub(crate) fn misses(&self, slo: &Slo) -> Option<Sentence> {
        let answered = self.answered().unwrap_or(1000);
        if slo.answered.is_some_and(|wanted| answered < wanted * 10) {
            let [is, zh] = Lang::ALL.map(|lang| percent(answered, lang));
            let wanted = slo.answered.unwrap_or(0);
            return Some(Sentence::new(
                format!("{is} answered in time, not {wanted} %"),
                format!("及时响应 {zh}，没到 {wanted}%"),
            ));
        }
        if slo.p99_ms.is_some_and(|most| self.p99_us > most * 1000) {
            let (is, most) = (ms(self.p99_us), slo.p99_ms.unwrap_or(0));
            return Some(Sentence::new(
                format!("p99 is {is} ms, over {most} ms"),
                format!("p99 是 {is} 毫秒，超过 {most} 毫秒"),
            ));
        }
        if slo.calls.is_some_and(|most| self.calls > most) {
            let (is, most) = (hundredths(self.calls), slo.calls.map(hundredths));
            let most = most.unwrap_or_default();
            return Some(Sentence::new(
                format!("{is} calls for each request, over {most}"),
                format!("每个请求调用 {is} 次，超过 {most} 次"),
            ));
        }
        None
    }

    fn tell(&self, side: char, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let comma = lang.say(", ", "，");
        write!(f, "{side}{}", lang.say(": ", "："))?;
        let Some(answered) = self.answered() else {
            return f.write_str(lang.say("no request", "没有请求"));
        };
        let answered = percent(answered, lang);
        f.write_fmt(lang.say(
            format_args!("{answered} answered in time"),
            format_args!("及时响应 {answered}"),
        ))?;
        if let (Some(is_important), Some(special)) = (self.special, share(self.kinds[1])) {
            let special = percent(special, lang);
            let usual = percent(share(self.kinds[0]).unwrap_or(1000), lang);
            let (en, zh) = match is_important {
                true => (
                    format!("important ones {special}"),
                    format!("重要请求 {special}"),
                ),
                false => (
                    format!("quick ones {usual}, slow ones {special}"),
                    format!("快请求 {usual}，慢请求 {special}"),
                ),
            };
            f.write_fmt(lang.say(format_args!(" ({en})"), format_args!("（{zh}）")))?;
        }
        if self.kinds.iter().any(|kind| kind.answered > 0) {
            let p99 = ms(self.p99_us);
            f.write_fmt(lang.say(
                format_args!("{comma}p99 {p99} ms"),
                format_args!("{comma}p99 {p99} 毫秒"),
            ))?;
        }
        let calls = hundredths(self.calls);
        f.write_fmt(lang.say(
            format_args!("{comma}{calls} calls each"),
            format_args!("{comma}每个请求调用 {calls} 次"),
        ))?;
        if self.limited > 0 {
            let limited = self.limited;
            f.write_fmt(lang.say(
                format_args!("{comma}{limited} over the limit"),
                format_args!("{comma}{limited} 个超过上限"),
            ))?;
        }
        if let Some(state) = self.breaker {
            let state = told_state(state, lang);
            f.write_fmt(lang.say(
                format_args!("{comma}breaker {state}"),
                format_args!("{comma}熔断器{state}"),
            ))?;
        }
        Ok(())
    }
}

/// The violations of an objective at A and B.
pub(crate) fn told_slo(misses: &[Option<Sentence>; 2], lang: Lang) -> String {
    let lines = misses.iter().zip(SIDES).map(|(missed, side)| match missed {
        None => lang.say(format!("{side} keeps it"), format!("{side} 达标")),
        Some(missed) => lang.say(
            format!("{side} misses it: {}", missed.en()),
            format!("{side} 没有达标：{}", missed.zh()),
        ),
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// A breaker's state as people say it.
#[must_use]
pub fn told_state(state: State, lang: Lang) -> &'static str {
    match state {
        State::Closed => lang.say("closed", "闭合"),
        State::HalfOpen => lang.say("half-open", "半开"),
        State::Open => lang.say("open", "断开"),
    }
}

/// Tenths of a percent; 100 % is all, and 0 % is nobody.
fn share(kind: Kind) -> Option<u64> {
    let all = kind.answered + kind.failed;
    let tenths = (kind.answered * 1000).checked_div(all)?;
    Some(match tenths {
        0 if kind.answered > 0 => 1,
        tenths => tenths,
    })
}

/// Tenths of a percent as they are written: `98.7 %`, in Chinese `98.7%`.
#[must_use]
pub fn percent(tenths: u64, lang: Lang) -> String {
    format!("{}{}", tenths as f64 / 10.0, lang.say(" %", "%"))
}

fn hundredths(calls: u64) -> String {
    format!("{}.{:02}", calls / 100, calls % 100)
}

impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.tell(Lang::En, f)
    }
}

const SIDES: [char; 2] = ['A', 'B'];

impl Tell for Event {
    fn tell(&self, lang: Lang, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Event::Help(text) => text.tell(lang, f),
            Event::Passed(_, figures) => {
                figures[0].tell('A', lang, f)?;
                f.write_str("\n")?;
                figures[1].tell('B', lang, f)
            }
            Event::Burst(1) => f.write_str(lang.say("1 request comes", "来了 1 个请求")),
            Event::Burst(requests) => f.write_fmt(lang.say(
                format_args!("{requests} requests come at once"),
                format_args!("{requests} 个请求同时到来"),
            )),
            Event::Set(side, about) => {
                let both = about[0] == about[1] && side.is_none();
                if both {
                    let about = about[0].in_lang(lang);
                    return f.write_fmt(lang.say(
                        format_args!("A and B: {about}"),
                        format_args!("A 和 B：{about}"),
                    ));
                }
                let sides = (0..2).filter(|at| side.is_none_or(|side| side == *at));
                let lines = sides.map(|at| {
                    let colon = lang.say(": ", "：");
                    format!("{}{colon}{}", SIDES[at], about[at].in_lang(lang))
                });
                f.write_str(&lines.collect::<Vec<_>>().join("\n"))
            }
            Event::Busy(percent) => f.write_fmt(lang.say(
                format_args!("requests come for {percent} % of what the servers can do"),
                format_args!("到来的请求是服务器处理能力的 {percent}%"),
            )),
            Event::Patience(None) => {
                f.write_str(lang.say("clients wait for ever", "客户端一直等下去"))
            }
            Event::Patience(Some(ms)) => {
                let time = told(*ms, lang);
                f.write_fmt(lang.say(
                    format_args!("clients wait for {time}, then give up or try again"),
                    format_args!("客户端等 {time}，之后放弃或重试"),
                ))
            }
            Event::Layers(1) => {
                f.write_str(lang.say("only the clients try again", "只有客户端自己重试"))
            }
            Event::Layers(layers) => f.write_fmt(lang.say(
                format_args!("{layers} layers of programs, each tries again by itself"),
                format_args!("共 {layers} 层程序，每层各自重试"),
            )),
            Event::Fault(trouble, servers, ms) => fault(*trouble, *servers, *ms, lang, f),
            Event::Started(start) => start.tell(lang, f),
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

fn fault(
    trouble: Trouble,
    (first, last): (usize, usize),
    ms: u64,
    lang: Lang,
    f: &mut fmt::Formatter<'_>,
) -> fmt::Result {
    let (time, one) = (told(ms, lang), first == last);
    let (en, zh) = match one {
        true => (format!("server {first}"), format!("服务器 {first}")),
        false => (
            format!("servers {first} to {last}"),
            format!("服务器 {first} 到 {last}"),
        ),
    };
    let (does_en, does_zh) = match trouble {
        Trouble::Works(_) => (["stands still", "stand still"], "停住"),
        Trouble::Refuses => (["refuses all calls", "refuse all calls"], "拒绝连接"),
        Trouble::Loses => (["loses all calls", "lose all calls"], "收下请求却不再响应"),
    };
    let does_en = does_en[usize::from(!one)];
    f.write_fmt(lang.say(
        format_args!("{en} {does_en} for {time}"),
        format_args!("{zh} {does_zh}，持续 {time}"),
    ))
}
