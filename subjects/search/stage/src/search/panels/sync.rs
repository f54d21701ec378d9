//! A poll reads only what lies beyond the watermark, so a row that lands behind it is lost, and a deleted row leaves
//! nothing to read. The binlog has an entry for every change after its position.

use lesson::plural;
use postings::feed::{Change, Difference, FeedMode, Row, RowSelector};
use search_world::search::{Event, SYNC_INDEX, SyncEvent, row_name};
use small_sort::SmallSort;
use stage_kit::Picture;
use stage_kit::shapes::{fitted, group, headline, keyed, path, pill, text, through};
use yew::Html;

use super::{Frame, empty, news, short, text_of};

mod axis;
use axis::Axis;

const LANES_MAX: usize = 7;

/// How a row's document compares with the row.
#[derive(Clone, Copy, PartialEq)]
enum State {
    /// There is no job, or neither a row nor a document.
    Absent,
    InSync,
    /// The next poll will put it right.
    Pending,
    Missing,
    Stale,
    Orphaned,
}

/// A row, from the table across the job's axis to the index.
struct Lane<'a> {
    /// Its latest change.
    change: &'a Change,
    row: Option<&'a Row>,
    state: State,
    y: f64,
}

pub(in crate::search) fn draw(frame: &Frame) -> Picture {
    let (lang, lanes) = (frame.lang, lanes(frame));
    if lanes.is_empty() {
        return empty(frame, "table put 1 black tea");
    }
    let axis = Axis::of(frame);
    let y = frame.pick(20.0, 10.0);
    let mut shapes = vec![
        text("head", (table_x(frame), y), lang.say("table", "数据表")),
        text("head", (index_x(frame), y), lang.say("index", "索引")),
    ];
    shapes.extend(axis.draw());
    for lane in &lanes {
        shapes.push(row(frame, lane));
        shapes.extend(axis.marks(lane));
        shapes.extend(document(frame, &axis, lane));
    }
    let wrong = lanes
        .iter()
        .filter(|it| matches!(it.state, State::Missing | State::Stale | State::Orphaned))
        .count();
    if frame.world.feed().is_some() {
        let at = (frame.size().0 / 2.0, frame.pick(536.0, 313.0));
        let words = lang.say("wrong, and no poll will fix it", "处不一致，轮询无法修复");
        shapes.push(match wrong {
            0 => text(
                "head good coloured",
                at,
                lang.say("nothing lost", "没有遗漏"),
            ),
            _ => headline("bad coloured", at, wrong.to_string(), words),
        });
    }
    Picture::new(caption(frame, wrong), shapes)
}

fn caption(frame: &Frame, wrong: usize) -> String {
    let lang = frame.lang;
    let name = |row: &Row| short(&row_name(row));
    match frame.last.last() {
        Some(Event::Feed(SyncEvent::Written { row, .. })) => match row.updated {
            Some(at) => lang.say(
                format!(
                    "At {} s, row {} is committed with update time {at} s.",
                    frame.world.now_s(),
                    name(row)
                ),
                format!(
                    "第 {} 秒，行 {} 提交，更新时间是 {at} 秒。",
                    frame.world.now_s(),
                    name(row)
                ),
            ),
            None => lang.say(
                format!("Row {} is written without an update time.", name(row)),
                format!("写入行 {}，没有更新时间。", name(row)),
            ),
        },
        Some(Event::Feed(SyncEvent::Gone(row))) => lang.say(
            format!("Row {} is deleted from the table.", name(row)),
            format!("行 {} 从表里删除。", name(row)),
        ),
        Some(Event::Feed(SyncEvent::Begun(FeedMode::Time { overlap, .. }))) => lang.say(
            format!("A new job polls by update time, with an overlap of {overlap} s."),
            format!("新的同步任务按更新时间轮询，重叠窗口 {overlap} 秒。"),
        ),
        Some(Event::Feed(SyncEvent::Begun(FeedMode::Log { position }))) => lang.say(
            format!("A new job reads the binlog from position {position}."),
            format!("新的同步任务从位点 {position} 开始读 binlog。"),
        ),
        Some(Event::Feed(SyncEvent::Polled {
            before: FeedMode::Time { .. },
            poll,
        })) => lang.say(
            format!(
                "The poll reads {}, and moves the watermark to {} s.",
                plural(poll.read, "row"),
                frame.world.now_s()
            ),
            format!(
                "轮询读到 {} 行，把水位线推进到 {} 秒。",
                poll.read,
                frame.world.now_s()
            ),
        ),
        Some(Event::Feed(SyncEvent::Polled { poll, .. })) => lang.say(
            format!(
                "The job reads {} from the binlog, in commit order.",
                plural(poll.read, "change")
            ),
            format!("同步任务按提交顺序从 binlog 读到 {} 项变更。", poll.read),
        ),
        Some(Event::Time(_)) => lang.say(
            format!("The clock advances to {} s.", frame.world.now_s()),
            format!("时钟走到第 {} 秒。", frame.world.now_s()),
        ),
        _ if frame.refusal().is_some() || frame.world.feed().is_none() => news(frame),
        _ if wrong == 0 => lang
            .say(
                "The job has lost none of these rows.",
                "同步任务没有漏掉这些行。",
            )
            .into(),
        _ => lang.say(
            format!(
                "The index is wrong about {}, and no later poll will notice.",
                plural(wrong, "row")
            ),
            format!("索引里有 {wrong} 行不对，之后的轮询也不会发现。"),
        ),
    }
}

/// The rows that changed last, including deleted ones.
fn lanes<'a>(frame: &Frame<'a>) -> Vec<Lane<'a>> {
    let (table, difference) = (frame.world.table(), frame.world.difference());
    let mut latest: Vec<(usize, &Change)> = Vec::new();
    for (position, change) in table.changes().iter().enumerate().rev().take(200) {
        if latest.len() < LANES_MAX && latest.iter().all(|it| it.1.row != change.row) {
            latest.push((position, change));
        }
    }
    latest.small_sort_by_key(|it| it.1.row);
    let (top, bottom) = rows(frame);
    let pitch = (bottom - top) / latest.len().max(4) as f64;
    let lane = |(index, (position, change)): (usize, (usize, &'a Change))| {
        let row = table.row(&RowSelector::Row(change.row));
        let will_be_read = frame.world.feed().is_some_and(|feed| match *feed.way() {
            FeedMode::Log { position: next } => position >= next,
            FeedMode::Time { .. } => row.is_some_and(|it| feed.asks_for(it)),
        });
        let state = match difference
            .as_ref()
            .map_or(State::Absent, |it| state(it, change))
        {
            State::Missing | State::Stale | State::Orphaned if will_be_read => State::Pending,
            state => state,
        };
        Lane {
            change,
            row,
            state,
            y: top + pitch * (index as f64 + 0.5),
        }
    };
    latest.into_iter().enumerate().map(lane).collect()
}

fn state(difference: &Difference, change: &Change) -> State {
    match &change.after {
        None if change
            .key
            .as_ref()
            .is_some_and(|key| difference.ghosts.contains(key)) =>
        {
            State::Orphaned
        }
        None => State::Absent,
        Some(_) if difference.missing.contains(&change.row) => State::Missing,
        Some(_) if difference.stale.contains(&change.row) => State::Stale,
        Some(_) => State::InSync,
    }
}

fn row(frame: &Frame, lane: &Lane) -> Html {
    let (at, key) = (
        (table_x(frame), lane.y),
        lane.change.key.as_deref().unwrap_or("–"),
    );
    let body = match lane.row {
        Some(row) => card(
            frame,
            "ink",
            "hollow thin",
            &format!("{} {}", fitted(key, 1.0, 3.0), text_of(&row.document)),
            "",
        ),
        None => card(
            frame,
            "plain",
            "hollow thin dashed",
            &format!(
                "{} {}",
                fitted(key, 1.0, 3.0),
                frame.lang.say("deleted", "已删除")
            ),
            "",
        ),
    };
    let line = path("rule", through(&[(0.0, 0.0), (index_x(frame) - at.0, 0.0)]));
    keyed(format!("row-{}", lane.change.row), at).draw([vec![line], body].concat())
}

/// The row's document, which comes from its place on the axis, or the gap where it should be.
fn document(frame: &Frame, axis: &Axis, lane: &Lane) -> Option<Html> {
    let (lang, at, number) = (frame.lang, (index_x(frame), lane.y), lane.change.row);
    let stored = lane
        .change
        .key
        .as_ref()
        .and_then(|key| frame.world.indexes().get(SYNC_INDEX)?.get(key));
    let words = stored
        .or(lane.change.after.as_ref())
        .map(|it| text_of(it))
        .unwrap_or_default();
    let (name, body) = match lane.state {
        State::Absent => return None,
        State::InSync => ("document", card(frame, "c1", "solid", &words, "")),
        State::Pending => (
            "pending",
            card(
                frame,
                "waits",
                "hollow dashed",
                "",
                lang.say("next poll", "等下次轮询"),
            ),
        ),
        State::Missing => (
            "missing",
            card(
                frame,
                "bad",
                "hollow dashed",
                "",
                lang.say("missing", "缺失"),
            ),
        ),
        State::Stale => (
            "document",
            card(frame, "bad", "hollow", &words, lang.say("stale", "过时")),
        ),
        State::Orphaned => (
            "document",
            card(frame, "bad", "hollow", &words, lang.say("orphaned", "残留")),
        ),
    };
    let from = axis
        .latest(lane)
        .filter(|_| lane.state == State::InSync)
        .unwrap_or(at);
    Some(keyed(format!("{name}-{number}"), at).from(from).draw(body))
}

/// A box with a text, a verdict, or both.
fn card(frame: &Frame, class: &str, shape: &str, words: &str, verdict: &str) -> Vec<Html> {
    let size = frame.pick((132.0, 46.0), (86.0, 31.0));
    let shift = if words.is_empty() || verdict.is_empty() {
        0.0
    } else {
        size.1 * 0.22
    };
    let mut shapes = vec![pill(shape, (0.0, 0.0), size, 6.0)];
    shapes.extend((!words.is_empty()).then(|| {
        text(
            if shape == "solid" { "on b" } else { "" },
            (0.0, -shift),
            fitted(words, 11.0, size.0),
        )
    }));
    shapes.extend((!verdict.is_empty()).then(|| text("b coloured", (0.0, shift), verdict)));
    vec![group(class, shapes)]
}

/// The upper and lower edge of the lanes.
fn rows(frame: &Frame) -> (f64, f64) {
    frame.pick((70.0, 488.0), (42.0, 281.0))
}

fn table_x(frame: &Frame) -> f64 {
    frame.pick(76.0, 45.0)
}

fn index_x(frame: &Frame) -> f64 {
    frame.size().0 - table_x(frame)
}
