//! The words of the stage around Redis, in both languages.

use charts::{Description, Table};
use labs::redis::{Event, Grant, RedisWorld, Write, seconds, told};

use super::view::STORES;
use crate::words::Lang;

pub(super) fn empty(lang: Lang) -> &'static str {
    lang.say("No client has done anything yet.", "还没有客户端做过什么。")
}

/// `2 s`
pub(super) fn clock(ms: i64) -> String {
    format!("{} s", seconds(ms))
}

/// The longest of these that has room, at 13 px.
fn that_fits(width: f64, texts: &[String]) -> String {
    let length = |text: &str| -> f64 {
        text.chars()
            .map(|c| if c > '\u{2e80}' { 13.5 } else { 7.1 })
            .sum()
    };
    let mut texts = texts.iter();
    texts
        .find(|text| length(text) <= width)
        .cloned()
        .unwrap_or_default()
}

/// Beside a lock's bar.
pub(super) fn holds(grant: &Grant, width: f64, lang: Lang) -> String {
    let key = &grant.key;
    let mut texts = Vec::new();
    if let Some(number) = grant.number {
        texts.push(lang.say(
            format!("holds {key}, number {number}"),
            format!("持有 {key}，编号 {number}"),
        ));
        texts.push(lang.say(format!("number {number}"), format!("编号 {number}")));
        texts.push(number.to_string());
    }
    texts.push(lang.say(format!("holds {key}"), format!("持有 {key}")));
    texts.push(key.clone());
    that_fits(width, &texts)
}

pub(super) fn believes(width: f64, lang: Lang) -> String {
    let texts = [
        "only believes that it holds it",
        "only believes so",
        "believes",
    ];
    let chinese = ["只是以为自己还持有", "只是以为", "以为"];
    that_fits(width, &lang.say(texts, chinese).map(String::from))
}

/// Owners in the sense of the server, and those who only believe it.
fn owners(world: &RedisWorld) -> (Vec<&str>, Vec<&str>) {
    let grants = world.locks().grants.iter();
    let (mut real, mut believed) = (Vec::new(), Vec::new());
    for grant in grants {
        if grant.ended.is_none() {
            real.push(grant.by.as_str());
        } else if grant.is_only_believed() {
            believed.push(grant.by.as_str());
        }
    }
    (real, believed)
}

pub(super) fn title(world: &RedisWorld, lang: Lang) -> String {
    let (real, believed) = owners(world);
    match (real.as_slice(), believed.as_slice()) {
        ([], []) => lang.say("Nobody holds a lock", "没有人持有锁").to_string(),
        ([one], []) => lang.say(format!("{one} holds the lock"), format!("{one} 持有锁")),
        ([], [one]) => lang.say(
            format!("Nobody holds the lock; {one} only believes so"),
            format!("没有人持有锁，{one} 只是以为自己还持有"),
        ),
        (real, believed) => {
            let (count, names) = (real.len() + believed.len(), [real, believed].concat());
            lang.say(
                format!(
                    "{count} clients believe to hold a lock: {}",
                    names.join(", ")
                ),
                format!("有 {count} 个客户端认为自己持有锁：{}", names.join("、")),
            )
        }
    }
}

pub(super) fn client(world: &RedisWorld, name: &str, lang: Lang) -> String {
    let (real, believed) = owners(world);
    let state = match (real.contains(&name), believed.contains(&name)) {
        (true, _) => lang.say("holds the lock", "持有锁"),
        (_, true) => lang.say("only believes to hold the lock", "只是以为自己持有锁"),
        _ => lang.say("holds no lock", "没有锁"),
    };
    let client = world.clients().get(name);
    let is_paused = client.is_some_and(labs::redis::Client::is_paused);
    let is_cut_off = client.is_some_and(labs::redis::Client::is_cut_off);
    match (is_paused, is_cut_off) {
        (true, _) => lang.say(
            format!("{name} is paused and {state}"),
            format!("{name} 正在暂停，{state}"),
        ),
        (_, true) => lang.say(
            format!("{name} is cut off from Redis and {state}"),
            format!("{name} 连不上 Redis，{state}"),
        ),
        _ => format!("{name} {state}"),
    }
}

pub(super) fn store_name(id: &str, lang: Lang) -> &'static str {
    match id == STORES[0] {
        true => lang.say("A store that takes every write", "来者不拒的存储"),
        false => lang.say(
            "The same, if it compares numbers",
            "同样的存储，但会比较编号",
        ),
    }
}

fn held<'b>(world: &'b RedisWorld, id: &str) -> Option<&'b Write> {
    match id == STORES[0] {
        true => world.store().plain(),
        false => world.store().fenced(),
    }
}

pub(super) fn store_holds(world: &RedisWorld, id: &str, lang: Lang) -> String {
    match held(world, id) {
        Some(write) => {
            let value = &write.value;
            lang.say(format!("holds {value}"), format!("存的是 {value}"))
        }
        None => lang.say("is empty", "是空的").to_string(),
    }
}

pub(super) fn store(world: &RedisWorld, id: &str, lang: Lang) -> String {
    let (name, holds) = (store_name(id, lang), store_holds(world, id, lang));
    lang.say(format!("{name}: {holds}"), format!("{name}：{holds}"))
}

/// One of the two verdicts on a write.
pub(super) fn wrote(write: &Write, is_taken: bool, lang: Lang) -> String {
    let Write { by, value, .. } = write;
    let Some(number) = write.number else {
        return lang.say(format!("{by} writes {value}"), format!("{by} 写入 {value}"));
    };
    match is_taken {
        true => lang.say(
            format!("{by} writes {value}, number {number}"),
            format!("{by} 写入 {value}，编号 {number}"),
        ),
        false => lang.say(
            format!("{by}'s {value} is refused where numbers are compared: {number} is old"),
            format!("比较编号的存储拒绝了 {by} 的 {value}：{number} 是旧编号"),
        ),
    }
}

/// The second server, if it plays a part.
pub(super) fn servers(world: &RedisWorld, lang: Lang) -> Option<String> {
    let network = world.network();
    let (port, other) = (world.port(), world.other_port());
    let follows = network
        .server(other)
        .is_some_and(|server| matches!(server.role(), redis::Role::Replica { .. }));
    let wire = match network.is_cut() {
        true => lang.say("the wire between them is cut", "两台之间的网络断开了"),
        false => lang.say("the wire between them is whole", "两台之间的网络正常"),
    };
    match (follows, port) {
        (true, _) => Some(lang.say(
            format!("Clients talk to {port}; {other} is its replica, {wire}."),
            format!("客户端连接 {port}，{other} 是它的从节点，{wire}。"),
        )),
        (false, 6380) => Some(lang.say(
            format!("Clients talk to {port}, which was the replica."),
            format!("客户端连接 {port}，它原来是从节点。"),
        )),
        _ => None,
    }
}

/// The summary of the last command, in a few words: what it means for a lock before what was printed.
pub(super) fn moment(by: &str, last: &[Event], lang: Lang) -> String {
    let locks = last.iter().filter_map(|event| match event {
        Event::Lock(change) => Some(format!("{by} {}", told(change, lang))),
        Event::Over(_) => Some(lesson::Tell::told(event, lang)),
        _ => None,
    });
    let locks: Vec<String> = locks.collect();
    if !locks.is_empty() {
        return short(&locks.join(lang.say(", ", "，")));
    }
    let first = last.first().map(|event| match event {
        Event::Printed { stdout, .. } if stdout.is_empty() => {
            lang.say(format!("{by} leaves"), format!("{by} 退出"))
        }
        Event::Printed { stdout, .. }
        | Event::Follows {
            printed: stdout, ..
        } => {
            let line = stdout.lines().next().unwrap_or_default();
            format!("{by}: {line}")
        }
        Event::Help(_) => lang.say("what one can type", "可以输入的命令").to_string(),
        Event::File(_) => lang.say("a script", "脚本").to_string(),
        Event::Wrote(write) => wrote(write, write.is_taken, lang),
        other => lesson::Tell::told(other, lang),
    });
    short(&first.unwrap_or_default())
}

fn short(text: &str) -> String {
    const MOST: usize = 100;
    match text.chars().count() > MOST {
        true => text.chars().take(MOST).chain(['…']).collect(),
        false => text.to_string(),
    }
}

pub(super) fn question(point: &str, lang: Lang) -> String {
    match point.strip_prefix("client ") {
        Some(name) => lang.say(
            format!("{name}: how did it come to this?"),
            format!("{name}：怎么会这样？"),
        ),
        None => {
            let name = store_name(point, lang);
            lang.say(
                format!("{name}: how did it come to hold this?"),
                format!("{name}：为什么存的是这个？"),
            )
        }
    }
}

/// The same in words, with every lock that was taken.
pub(super) fn description(world: &RedisWorld, last: &[Event], lang: Lang) -> Description {
    let headers = lang.say(
        ["lock", "client", "number", "from", "ended", "knew it"],
        ["锁", "客户端", "编号", "从", "结束于", "何时得知"],
    );
    let time = |ms: Option<i64>| ms.map_or_else(|| "–".to_string(), clock);
    let rows = world.locks().grants.iter().map(|grant| {
        vec![
            grant.key.clone(),
            grant.by.clone(),
            grant
                .number
                .map_or_else(|| "–".to_string(), |number| number.to_string()),
            clock(grant.from),
            time(grant.ended),
            time(grant.known),
        ]
    });
    let wrote = last.iter().find_map(|event| match event {
        Event::Wrote(write) => Some(self::wrote(write, write.is_taken, lang)),
        _ => None,
    });
    let finding = match (wrote, world.store().writes.is_empty()) {
        (_, true) => String::new(),
        (_, false) => {
            let stores = super::view::shown(world).iter();
            let stores: Vec<String> = stores.map(|id| store(world, id, lang)).collect();
            lang.say(
                format!("{}.", stores.join("; ")),
                format!("{}。", stores.join("；")),
            )
        }
    };
    Description {
        verdict: title(world, lang) + lang.say(".", "。"),
        finding,
        table: Table {
            caption: lang.say("Locks", "锁").to_string(),
            headers: headers.map(String::from).to_vec(),
            rows: rows.collect(),
        },
    }
}
