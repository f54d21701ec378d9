//! The words of the stage around the write-ahead log, in both languages.

use charts::{Description, Table};
use labs::wal::{Action, Command, Event, Harm, WalWorld};
use lesson::Tell;
use mvcc::{Bytes, RangeRequest, Request};
use wal::{Entry, HardState, Kind, Mark, Proposal, Requested};

use crate::rooms::draw;
use crate::words::{Lang, plural};

/// Keys that have room.
const KEYS: i64 = 10;
/// Letters that a chip has room for.
const DETAIL: usize = 9;

pub(super) fn title(world: &WalWorld, lang: Lang) -> String {
    let count = world.tape().len();
    lang.say(
        format!(
            "The log on the disk: {}, each checksum goes on from the one before",
            plural(count, "record")
        ),
        format!("磁盘上的日志：{count} 条记录，校验和一环接一环"),
    )
}

fn data(world: &WalWorld, number: usize) -> Option<(Kind, &[u8])> {
    let record = &world.tape().get(number.checked_sub(1)?)?.record;
    Some((
        record.kind().ok()?,
        record.data.as_deref().unwrap_or_default(),
    ))
}

pub(super) fn is_entry(world: &WalWorld, number: usize) -> bool {
    data(world, number).is_some_and(|(kind, _)| kind == Kind::Entry)
}

fn short(text: &str) -> String {
    draw::truncated(text, DETAIL)
}

/// The type and the content of a record, each in a word.
pub(super) fn chip(world: &WalWorld, number: usize, lang: Lang) -> (&'static str, String) {
    let Some((kind, data)) = data(world, number) else {
        return ("", String::new());
    };
    match kind {
        Kind::Crc => (lang.say("crc", "校验和"), "0".to_string()),
        Kind::Metadata => (lang.say("metadata", "元数据"), "8e9e05c…".to_string()),
        Kind::Snapshot => {
            let index = Mark::read(data).unwrap_or_default().index;
            (lang.say("snapshot", "快照"), format!("≤ {index}"))
        }
        Kind::State => {
            let commit = HardState::read(data).unwrap_or_default().commit;
            (lang.say("state", "状态"), format!("≤ {commit}"))
        }
        Kind::Entry => {
            let entry = Entry::read(data).unwrap_or_default();
            let text = format!("{} {}", entry.index, asked(&entry, lang));
            (lang.say("entry", "条目"), short(&text))
        }
    }
}

fn asked(entry: &Entry, lang: Lang) -> String {
    let data = entry.data.as_deref().unwrap_or_default();
    if data.is_empty() {
        return lang.say("leader", "领导者").to_string();
    }
    if entry.kind == 1 {
        return lang.say("member", "成员").to_string();
    }
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    match Proposal::read(data).map(|proposal| proposal.what) {
        Ok(Requested::Store(Request::Put(put))) => {
            format!("{}={}", text(&put.key), text(&put.value))
        }
        Ok(Requested::V2(request)) if request.path == "/0/version" => {
            lang.say("version", "版本").to_string()
        }
        _ => lang.say("name", "名字").to_string(),
    }
}

pub(super) fn record(world: &WalWorld, number: usize, lang: Lang) -> String {
    let (kind, _) = chip(world, number, lang);
    let what = match data(world, number) {
        Some((Kind::Entry, data)) => {
            let entry = Entry::read(data).unwrap_or_default();
            let (index, asked) = (entry.index, asked(&entry, lang));
            lang.say(
                format!("entry {index}: {asked}"),
                format!("条目 {index}：{asked}"),
            )
        }
        Some((Kind::State, data)) => {
            let HardState { term, commit, .. } = HardState::read(data).unwrap_or_default();
            lang.say(
                format!("state: term {term}, committed up to entry {commit}"),
                format!("状态：任期 {term}，提交到条目 {commit}"),
            )
        }
        _ => kind.to_string(),
    };
    let harm = match world.harm(number) {
        Some(Harm::Flipped) => lang.say(", a bit has changed", "，有一个比特变了"),
        Some(Harm::Zeroed) => lang.say(", its length is zero", "，长度是零"),
        Some(Harm::Torn) => lang.say(", torn", "，只写了一半"),
        None => "",
    };
    lang.say(
        format!("record {number}, {what}{harm}"),
        format!("第 {number} 条记录，{what}{harm}"),
    )
}

pub(super) fn gone(number: usize, lang: Lang) -> String {
    lang.say(
        format!("record {number} is gone"),
        format!("第 {number} 条记录没有了"),
    )
}

pub(super) fn question(number: usize, lang: Lang) -> String {
    lang.say(
        format!("How did record {number} come to be?"),
        format!("第 {number} 条记录是怎么来的？"),
    )
}

/// The revision up to which the backend file has all.
fn on_disk(world: &WalWorld) -> i64 {
    let backend = match (world.member(), &world.disk().db) {
        (Some(member), _) => member.store().backend(),
        (None, Some(db)) => &db.backend,
        _ => return 1,
    };
    let rows = backend.rows().filter(|(id, _)| backend.is_committed(*id));
    let last = rows.map(|(_, row)| row.kv.mod_revision).max();
    last.unwrap_or(1)
}

pub(super) fn member(world: &WalWorld, lang: Lang) -> String {
    let file = on_disk(world);
    match world.member() {
        Some(member) => {
            let revision = member.store().revision();
            lang.say(
                format!("The member is at revision {revision}, its backend file at {file}."),
                format!("成员的版本号是 {revision}，后端文件的版本号是 {file}。"),
            )
        }
        None => lang.say(
            format!("The member does not run. Its backend file is at revision {file}."),
            format!("成员没有运行。后端文件的版本号是 {file}。"),
        ),
    }
}

pub(super) fn headers(lang: Lang) -> [&'static str; 4] {
    lang.say(
        ["key", "value", "revision", "in the backend file"],
        ["键", "值", "版本号", "后端文件里有吗"],
    )
}

pub(super) fn rows(world: &WalWorld, lang: Lang) -> Vec<Vec<String>> {
    let Some(member) = world.member() else {
        return Vec::new();
    };
    let file = on_disk(world);
    let all = Bytes::from(&b"\0"[..]);
    let found = member.store().range(&RangeRequest {
        key: all.clone(),
        range_end: all,
        limit: KEYS,
        ..RangeRequest::default()
    });
    let rows = found.map(|found| found.kvs).unwrap_or_default();
    let rows = rows.into_iter().map(|kv| {
        let is_there = kv.mod_revision <= file;
        vec![
            String::from_utf8_lossy(&kv.key).into_owned(),
            String::from_utf8_lossy(&kv.value).into_owned(),
            kv.mod_revision.to_string(),
            if is_there {
                lang.say("yes", "有").to_string()
            } else {
                lang.say("not yet", "还没有").to_string()
            },
        ]
    });
    rows.collect()
}

/// The summary of the last command, in a few words.
pub(super) fn moment(command: &Command, last: &[Event], lang: Lang) -> String {
    let told = match (last, &command.0) {
        ([Event::Printed(text)], Action::Get(key)) if text.is_empty() => {
            lang.say(format!("{key}: no such key"), format!("{key}：没有这个键"))
        }
        ([Event::Printed(text)], _) => text.replace('\n', " = "),
        ([Event::Help(_)], _) => lang.say("what one can type", "可以输入的命令").to_string(),
        ([Event::Log(lines), Event::Refused], _) => {
            let error = lines.last().and_then(|line| line.error.clone());
            let error = error.unwrap_or_default();
            lang.say(
                format!("the member does not start: {error}"),
                format!("成员没有启动起来：{error}"),
            )
        }
        (events, _) => events
            .last()
            .map(|event| event.told(lang).replace('\n', lang.say(", ", "，")))
            .unwrap_or_default(),
    };
    told.chars().take(100).collect()
}

/// The same in words.
pub(super) fn description(world: &WalWorld, lang: Lang) -> Description {
    let harmed = (1..=world.tape().len()).filter(|number| world.harm(*number).is_some());
    let harmed: Vec<String> = harmed.map(|number| record(world, number, lang)).collect();
    let end = lang.say(".", "。");
    Description {
        verdict: member(world, lang),
        finding: match harmed.is_empty() {
            true => title(world, lang) + end,
            false => harmed.join(lang.say("; ", "；")) + end,
        },
        table: Table {
            caption: lang.say("Keys", "键").to_string(),
            headers: headers(lang).map(String::from).to_vec(),
            rows: rows(world, lang),
        },
    }
}
