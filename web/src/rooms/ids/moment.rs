//! The summary of a command, in one line: what a cell says for it, and the line beside the buttons.

use ids::allocate::Source;
use ids::generator::Backwards;
use ids::{Layout, Parts};
use labs::ids::{Command, Event, IdWorld, Issued, Wanted};
use lesson::{Entry, Tell};

use super::words;
use crate::rooms::draw;
use crate::words::Lang;

/// A line is cut here: about as much as stands beside a stage without a break.
const LETTERS: usize = 100;

/// The summary of a command.
pub(super) fn moment(entry: &Entry<IdWorld>, lang: Lang) -> String {
    let events = match &entry.outcome {
        Ok(events) => events,
        Err(refusal) => return refusal.message.told(lang),
    };
    let mut told: Vec<String> = Vec::new();
    let mut makers: Vec<&str> = Vec::new();
    let looks = matches!(entry.command, Command::Show);
    let last_time = events
        .iter()
        .rposition(|event| matches!(event, Event::Time(_)));
    for (at, event) in events.iter().enumerate() {
        match event {
            // Of all that `show` lists, the processes are what changes.
            Event::Layout(_) | Event::Policy(_) | Event::Source(_) if looks => {}
            Event::Time(_) if last_time != Some(at) => {}
            // All ids of a process are told where its first one is.
            Event::Issued(issued) if makers.contains(&issued.by.as_str()) => {}
            Event::Issued(issued) => {
                makers.push(&issued.by);
                let ids = events.iter().filter_map(|event| match event {
                    Event::Issued(other) if other.by == issued.by => Some(&**other),
                    _ => None,
                });
                told.push(made(&ids.collect::<Vec<_>>(), lang));
            }
            event => told.push(shortly(event, lang)),
        }
    }
    if let Command::Start {
        policy: Some(policy),
        ..
    } = entry.command
    {
        told.push(chosen(policy.name(), does(policy, lang), lang));
    }
    draw::truncated(&told.join(lang.say("; ", "；")), LETTERS)
}

fn shortly(event: &Event, lang: Lang) -> String {
    match event {
        Event::Layout(layout) => buys(*layout, lang),
        Event::Policy(policy) => chosen(policy.name(), does(*policy, lang), lang),
        Event::Source(source) => gives(*source, lang),
        Event::Need(wanted) => {
            let short: Vec<String> = wanted
                .iter()
                .filter(|row| !row.is_enough())
                .map(|row: &Wanted| row.told(lang))
                .collect();
            match short.is_empty() {
                true => lang.say("the layout fits", "这个布局够用").to_string(),
                false => short.join(lang.say("; ", "；")),
            }
        }
        Event::Compared(rows) => {
            // The one in the middle is what most begin with.
            let ends = [rows.first(), rows.last()].into_iter().flatten();
            let rows = ends.map(|row| {
                let ([en, zh], years) = (row.name, row.years());
                let ids = words::counted(row.per_second(), "个 ID", lang);
                lang.say(
                    format!("{en} {years:.1} years, {ids} ids/s"),
                    format!("{zh} {years:.1} 年，每秒 {ids}"),
                )
            });
            rows.collect::<Vec<_>>().join(lang.say("; ", "；"))
        }
        Event::Sum { overtaking: 0, .. } => first_line(event, lang),
        Event::Sum {
            ids,
            different,
            overtaking,
            ..
        } => {
            let duplicates = ids - different;
            lang.say(
                format!(
                    "{ids} ids, {duplicates} duplicates; {overtaking} made later, yet sorted before an earlier one"
                ),
                format!(
                    "{ids} 个 ID，{duplicates} 个重复；{overtaking} 个生成在后、却排在先生成的前面"
                ),
            )
        }
        Event::Storm(storm) => storm.repeated(lang),
        // Of all texts of an id the last one is what a browser makes of it.
        Event::About(_, text) if text.en().starts_with("base2") => {
            let text = text.in_lang(lang).lines().last().unwrap_or_default();
            text.replace("  ", " ")
        }
        event => first_line(event, lang),
    }
}

fn first_line(event: &Event, lang: Lang) -> String {
    let told = event.told(lang);
    told.lines().next().unwrap_or_default().to_string()
}

/// `lasts 69.7 years, until 2080-07-10; 1024 nodes, each 4096 per ms`
fn buys(layout: Layout, lang: Lang) -> String {
    let (years, nodes) = (words::years(layout, lang), words::nodes(layout, lang));
    let rate = words::rate(layout, lang);
    let (en, zh) = match words::last_day(layout) {
        Some(day) => (format!(", until {day}"), format!("，到 {day} 为止")),
        None => (String::new(), String::new()),
    };
    lang.say(
        format!("lasts {years}{en}; {nodes}, each {rate}"),
        format!("能用 {years}{zh}；{nodes}，每个节点{rate}"),
    )
}

/// A setting, and its meaning.
fn chosen(name: &str, means: &str, lang: Lang) -> String {
    lang.say(format!("{name}: {means}"), format!("{name}：{means}"))
}

fn does(policy: Backwards, lang: Lang) -> &'static str {
    match policy {
        Backwards::Unnoticed => lang.say(
            "it does not look whether its clock went back",
            "不检查时钟有没有回拨",
        ),
        Backwards::CountOn => lang.say(
            "it counts on; when the steps are used up, it sleeps until its clock is there",
            "序列号继续递增；用完就睡到时钟追上来",
        ),
        Backwards::Refuse => lang.say("an error until the clock is back", "时钟追上来之前一直报错"),
        Backwards::Wait => lang.say("no id until the clock is back", "等时钟追上来再生成"),
        Backwards::Borrow => lang.say(
            "it counts on, and takes times that its clock has not reached",
            "序列号继续递增；用完就预支时钟还没走到的时间",
        ),
    }
}

fn gives(source: Source, lang: Lang) -> String {
    match source {
        Source::Configuration => chosen(
            "config",
            lang.say(
                "the node number is in the configuration",
                "机器 ID 写在配置里",
            ),
            lang,
        ),
        Source::Row => chosen(
            "row",
            lang.say(
                "an auto-increment row gives the node number, the disk keeps it",
                "机器 ID 来自自增行，存在本机磁盘上",
            ),
            lang,
        ),
        Source::UniqueRow => chosen(
            "unique_row",
            lang.say(
                "a row for each address gives the node number",
                "机器 ID 来自自增行，每个地址一行",
            ),
            lang,
        ),
        Source::Lease {
            ttl_ms,
            check_last_used,
        } => match check_last_used {
            false => lang.say(
                format!("lease: a free node number for {ttl_ms} ms, without further checks"),
                format!("lease：租用空闲的机器 ID，{ttl_ms} 毫秒到期，没有别的检查"),
            ),
            true => lang.say(
                format!(
                    "lease: a free node number for {ttl_ms} ms, with a look at its last used time"
                ),
                format!("lease：租用空闲的机器 ID，{ttl_ms} 毫秒到期，并检查上次用到的时间"),
            ),
        },
    }
}

/// Ids of one process.
fn made(ids: &[&Issued], lang: Lang) -> String {
    let (Some(first), Some(last)) = (ids.first(), ids.last()) else {
        return String::new();
    };
    let (by, n) = (&first.by, ids.len());
    let known: Vec<_> = ids
        .iter()
        .filter_map(|issued| issued.earlier.as_ref())
        .collect();
    let (Some(earlier), twice) = (known.last(), known.len()) else {
        if n == 1 {
            return first.told(lang);
        }
        let Parts { time, node, step } = first.parts;
        let (end, to) = (last.parts.time, last.parts.step);
        return match time == end {
            true => lang.say(
                format!("{by}: {n} ids, time {time} node {node} steps {step} to {to}"),
                format!("{by}：{n} 个 ID，时间 {time} 机器 ID {node} 序列号 {step} 到 {to}"),
            ),
            false => lang.say(
                format!("{by}: {n} ids, times {time} to {end} node {node}"),
                format!("{by}：{n} 个 ID，时间 {time} 到 {end} 机器 ID {node}"),
            ),
        };
    };
    let cause = earlier.cause.name(lang);
    let other = &earlier.by;
    match (n, other == by) {
        (1, true) => lang.say(
            format!("{by} makes {} again: {cause}", first.id),
            format!("{by} 又生成了 {}：{cause}", first.id),
        ),
        (1, false) => lang.say(
            format!("{by} makes {}, which {other} has made: {cause}", first.id),
            format!("{by} 生成了 {other} 生成过的 {}：{cause}", first.id),
        ),
        (_, true) if n == twice => lang.say(
            format!("{by} makes {n} ids again: {cause}"),
            format!("{by} 又生成了 {n} 个已有的 ID：{cause}"),
        ),
        _ => lang.say(
            format!("{by}: {n} ids, {twice} of them existed: {cause}"),
            format!("{by}：{n} 个 ID，其中 {twice} 个早已有过：{cause}"),
        ),
    }
}
