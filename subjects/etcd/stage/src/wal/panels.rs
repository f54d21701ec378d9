//! The panels of the `wal` world. Both show the WAL above the memory and the backend file that it restores.
//!
//! - `records`: a start scans the WAL and replays it. It cuts off a torn record, refuses a corrupt one, and mistakes a
//!   zeroed length for the end.
//! - `replay`: a snapshot moves the start of the replay forward, so everything before it must come from the backend file.

use std::rc::Rc;

use etcd_world::wal::{Action, Damage, Event, WalWorld};
use lesson::{Entry, Sentence, plural};
use stage_kit::shapes::{fitted, headline, keyed, text};
use stage_kit::{Panel, Picture};
use yew::prelude::*;

use super::record::{Content, content};
use super::record_list::shown;

mod stores;
mod strip;

use strip::{Numbering, Strip};

type Frame<'a> = stage_kit::Frame<'a, WalWorld>;

pub(super) const ALL: &[Panel<WalWorld>] = &[
    Panel::new("records", "WAL records", "WAL 记录", |frame| {
        draw(frame, Numbering::Records)
    }),
    Panel::new("replay", "Snapshot and replay", "快照与重放", |frame| {
        draw(frame, Numbering::Entries)
    }),
];

/// Snapshots are the subject once there is one, unless the learner is damaging records, which needs their numbers.
pub(super) fn for_playground(world: &WalWorld, log: &[Rc<Entry<WalWorld>>]) -> &'static str {
    let is_damaged = shown(world).any(|number| world.harm(number).is_some());
    let has_crashed = log
        .last()
        .is_some_and(|it| matches!(it.command.0, Action::Crash(_) | Action::Stop));
    match snapshot(world) {
        Some(_) if !is_damaged && !has_crashed => "replay",
        _ => "records",
    }
}

/// The index of the latest snapshot among the visible records.
fn snapshot(world: &WalWorld) -> Option<u64> {
    shown(world)
        .rev()
        .find_map(|number| match content(world, number) {
            Content::Snapshot(index) if index > 0 => Some(index),
            _ => None,
        })
}

/// The first damaged record, at which a scan stops.
fn first_damage(world: &WalWorld) -> Option<(usize, Damage)> {
    (1..=world.tape().len()).find_map(|number| Some((number, world.harm(number)?)))
}

fn has_failed(frame: &Frame) -> bool {
    frame.last.contains(&Event::Refused)
}

/// Whether the frame's start succeeded although it logged an error, which it then repaired.
fn has_repaired(frame: &Frame) -> bool {
    let has_error = |event: &Event| matches!(event, Event::Log(lines) if lines.iter().any(|it| it.error.is_some()));
    !has_failed(frame) && frame.last.iter().any(has_error)
}

fn draw(frame: &Frame, numbering: Numbering) -> Picture {
    let strip = Strip::of(frame, numbering);
    let mut shapes = strip.draw(frame);
    shapes.extend(stores::draw(frame, &strip));
    shapes.extend(result(frame));
    let has_started = frame
        .last
        .iter()
        .any(|event| matches!(event, Event::Again(_)));
    Picture::new(caption(frame), shapes).slow(frame.beat().is_some() || has_started)
}

/// The outcome of the last start, between the WAL and the memory.
fn result(frame: &Frame) -> Option<Html> {
    let (lang, world) = (frame.lang, frame.world);
    let (lost, replayed) = (world.just_lost().len(), world.replayed().count());
    let origin = (0.0, 0.0);
    let words = match world.member() {
        None if has_failed(frame) => text(
            "head start bad coloured",
            origin,
            lang.say("The member refuses to start", "成员拒绝启动"),
        ),
        Some(_) if lost > 0 => {
            let words = lang.say("acknowledged, but silently lost", "次已确认的写入悄悄丢失");
            headline("head start bad coloured", origin, lost.to_string(), words)
        }
        Some(_) if !world.replayed().is_empty() => {
            let skipped = world.replayed().start - 1;
            let words = match has_repaired(frame) {
                true => lang
                    .say(
                        "replayed, and the torn write cut off",
                        "个条目已重放，不完整写入被截断",
                    )
                    .into(),
                false if skipped > 0 => lang.say(
                    format!("replayed, {skipped} skipped by the snapshot"),
                    format!("个条目已重放，快照跳过了 {skipped} 个"),
                ),
                false => lang
                    .say(
                        "entries replayed at the last start",
                        "个条目在上次启动时重放",
                    )
                    .into(),
            };
            headline(
                frame.pick("head start good coloured", "b start good coloured"),
                origin,
                replayed.to_string(),
                &words,
            )
        }
        _ => return None,
    };
    Some(
        keyed("result", frame.pick((72.0, 330.0), (40.0, 184.0)))
            .span((0.6, 1.0))
            .draw(vec![words]),
    )
}

fn caption(frame: &Frame) -> String {
    let (lang, world) = (frame.lang, frame.world);
    let say = |en: &str, zh: &str| lang.say(en, zh).to_string();
    if frame.beat().is_some() || has_failed(frame) {
        return scan_caption(frame);
    }
    let name = |words: &str| fitted(words, 12.0, 100.0);
    match (frame.command().map(|it| &it.0), frame.last.last()) {
        _ if frame.refusal().is_some() => say("The command fails, and nothing changes.", "命令执行失败，没有任何改变。"),
        (_, Some(Event::Again(_) | Event::Status { .. })) if world.member().is_some() && !world.just_lost().is_empty() => lang.say(
            format!("The member is running, but without {}.", plural(world.just_lost().len(), "acknowledged write")),
            format!("成员正在运行，却少了 {} 次已确认的写入。", world.just_lost().len()),
        ),
        (_, Some(Event::Again(_))) if has_repaired(frame) => say(
            "The member truncates the WAL at the torn record, replays the rest and starts.",
            "成员在不完整的记录处截断 WAL，重放其余部分后启动。",
        ),
        (_, Some(Event::Again(count))) => match world.replayed().start.saturating_sub(1) {
            0 => lang.say(
                format!("The member replays the whole WAL, {count} entries, and starts."),
                format!("成员重放整个 WAL，共 {count} 个条目，然后启动。"),
            ),
            index => lang.say(
                format!("The member loads the backend file, skips {index} entries, and replays only {count}."),
                format!("成员加载后端文件，只重放条目 {index} 之后的 {count} 个条目。"),
            ),
        },
        (Some(Action::Put(key, value)), Some(Event::Printed(_))) => lang.say(
            format!("etcd appends {}={} to the WAL, and fsyncs it before it responds.", name(key), name(value)),
            format!("etcd 把 {}={} 追加到 WAL，fsync 之后才响应。", name(key), name(value)),
        ),
        (Some(Action::Get(key)), Some(Event::Printed(text))) if text.contains('\n') => {
            let (key, value) = (name(key), name(text.split_once('\n').map_or("", |it| it.1)));
            lang.say(format!("The member finds {key}={value} in memory."), format!("成员在内存里读到 {key}={value}。"))
        }
        (_, Some(Event::Failed(None))) => say("The power fails: memory is wiped, and the files remain.", "断电：内存被清空，文件还在。"),
        (_, Some(Event::Failed(Some(_)))) => say(
            "The power fails during an append, and leaves a torn record.",
            "追加到一半时断电，留下一条不完整的记录。",
        ),
        (_, Some(event @ (Event::Hurt(..) | Event::Healed(_) | Event::BackendRemoved | Event::Stopped))) => {
            let words = Sentence::of(event);
            let (first, rest) = words.en().split_at(1);
            lang.say(format!("{}{rest}.", first.to_uppercase()), format!("{}。", words.zh()))
        }
        _ => match world.member().map(|member| member.store().revision()) {
            Some(at) => lang.say(format!("The member is running, at revision {at}."), format!("成员正在运行，版本号是 {at}。")),
            None => say("The member is down.", "成员没有运行。"),
        },
    }
}

/// What a starting member finds on its disk.
fn scan_caption(frame: &Frame) -> String {
    let lang = frame.lang;
    match (first_damage(frame.world), snapshot(frame.world)) {
        (Some((at, Damage::Flipped)), _) => lang.say(
            format!("The scan stops at record {at}, whose checksum doesn't match."),
            format!("扫描停在第 {at} 条记录：校验和不匹配。"),
        ),
        (Some((at, Damage::Torn)), _) => lang.say(
            format!("The scan reaches record {at}, which was never completely written."),
            format!("扫描到第 {at} 条记录，它没有写完整。"),
        ),
        (Some((at, Damage::Zeroed)), _) => lang.say(
            format!(
                "Record {at} has a length of zero, so the scan takes it for the end of the WAL."
            ),
            format!("第 {at} 条记录的长度是 0，扫描以为 WAL 到此结束。"),
        ),
        (None, Some(index)) if frame.world.disk().db.is_none() => lang.say(
            format!("The snapshot at entry {index} holds no keys, and the backend file is gone."),
            format!("条目 {index} 处的快照不含键，后端文件又已被删除。"),
        ),
        (None, _) if has_failed(frame) => lang
            .say("The member fails to start.", "成员启动失败。")
            .into(),
        (None, Some(index)) => lang.say(
            format!("The member finds a snapshot at entry {index}, and skips to it."),
            format!("成员找到条目 {index} 处的快照，直接从那里开始。"),
        ),
        (None, None) => lang
            .say(
                "The member scans the WAL from its start, and verifies each checksum.",
                "成员从头扫描 WAL，逐条验证校验和。",
            )
            .into(),
    }
}
