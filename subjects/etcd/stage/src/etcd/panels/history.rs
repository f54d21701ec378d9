//! Writes add versions and overwrite nothing, so a read at any revision cuts through the history and finds what each key
//! held then. Compaction discards only the versions that no later read can find.

use etcd_world::etcd::Operation;
use lesson::noun;
use mvcc::{KeyIndex, RangeRequest, Row};
use small_sort::SmallSort;
use stage_kit::Picture;
use stage_kit::shapes::{
    Point, bar, cross, disc, fitted, group, headline, identity, keyed, path, pill, rect, text,
    text_width, through, tip,
};
use yew::prelude::*;

use super::super::strings::escaped;
use super::{
    Frame, call, caption, chip, empty, hatching, label, latest_rows, read, read_revision,
    selectable_row, shortened, span,
};

const KEYS_MAX: usize = 4;
const COLUMNS_MAX: i64 = 10;

/// The visible revisions and keys, and where they are.
struct Grid<'a> {
    keys: Vec<&'a KeyIndex>,
    first: i64,
    last: i64,
    /// The revision of the read line.
    at: i64,
    left: f64,
    right: f64,
    column: f64,
    axis: f64,
    top: f64,
    bottom: f64,
    /// The top of the client's box.
    tray: f64,
}

impl<'a> Grid<'a> {
    fn of(frame: &Frame<'a>, request: Option<&RangeRequest>) -> Self {
        let now = frame.world.store().revision();
        let at = request.map_or(now, |it| read_revision(it, now)).min(now);
        let first = (now - COLUMNS_MAX + 1).max(2).min(at);
        let last = now.min(first + COLUMNS_MAX - 1);
        let columns = [4, 6].into_iter().find(|it| last - first < *it);
        let (left, right) = frame.pick((88.0, 704.0), (54.0, 386.0));
        let (axis, top, bottom, tray) =
            frame.pick((104.0, 128.0, 420.0, 444.0), (62.0, 76.0, 248.0, 260.0));
        Grid {
            keys: keys(frame, request),
            first,
            last,
            at,
            left,
            right,
            column: (right - left) / columns.unwrap_or(COLUMNS_MAX) as f64,
            axis,
            top,
            bottom,
            tray,
        }
    }

    /// The left edge of a revision's column.
    fn edge(&self, revision: i64) -> f64 {
        self.left + (revision.clamp(self.first, self.last + 1) - self.first) as f64 * self.column
    }

    fn x(&self, revision: i64) -> f64 {
        self.edge(revision) + self.column / 2.0
    }

    fn lane(&self) -> f64 {
        (self.bottom - self.top) / self.keys.len().max(2) as f64
    }

    fn y(&self, lane: usize) -> f64 {
        self.top + (lane as f64 + 0.45) * self.lane()
    }
}

/// The keys that were read or written last, in order of creation.
fn keys<'a>(frame: &Frame<'a>, request: Option<&RangeRequest>) -> Vec<&'a KeyIndex> {
    let store = frame.world.store();
    let asked = request.into_iter().flat_map(|request| {
        let found = store
            .index()
            .range(span(request), read_revision(request, store.revision()));
        found
            .take(KEYS_MAX)
            .filter_map(|it| store.backend().row(it.row()))
    });
    let written = latest_rows(store, 64).into_iter().rev().map(|(_, row)| row);
    let named = asked
        .chain(written)
        .filter_map(|row| store.index().get(&row.kv.key));
    let mut keys: Vec<&KeyIndex> = Vec::new();
    for key in named.chain(store.index().iter().take(KEYS_MAX).map(|(_, key)| key)) {
        if keys.len() < KEYS_MAX && !keys.iter().any(|it| it.key() == key.key()) {
            keys.push(key);
        }
    }
    keys.small_sort_by_key(|key| {
        let oldest = key
            .entries()
            .first()
            .and_then(|it| store.backend().row(it.row()));
        (oldest.map(|row| row.kv.create_revision), key.key().clone())
    });
    keys
}

pub(super) fn draw(frame: &Frame) -> Picture {
    let request = read(frame);
    let grid = Grid::of(frame, request.as_ref());
    if grid.keys.is_empty() {
        return empty(
            frame,
            "The store has no keys",
            "存储里没有键",
            "put limit 100",
        );
    }
    let mut shapes = vec![totals(frame, &grid)];
    shapes.extend(zones(frame, &grid));
    for lane in 0..grid.keys.len() {
        shapes.extend(lifetimes(frame, &grid, lane));
    }
    shapes.extend(axis(frame, &grid, request.is_some()));
    shapes.extend(tray(frame, &grid, request.as_ref()));
    for lane in 0..grid.keys.len() {
        let is_asked = |it: &RangeRequest| {
            frame.refusal().is_none() && span(it).contains(grid.keys[lane].key())
        };
        shapes.extend(versions(
            frame,
            &grid,
            lane,
            request.as_ref().is_none_or(is_asked),
        ));
    }
    let is_compaction = call(frame).is_some_and(|it| it.operation == Operation::Compaction);
    Picture::new(caption::general(frame), shapes).slow(request.is_some() || is_compaction)
}

fn totals(frame: &Frame, grid: &Grid) -> Html {
    let (lang, store) = (frame.lang, frame.world.store());
    let (rows, keys) = (store.backend().len(), store.index().len());
    let mut words = lang.say(
        format!("{} of {keys} {}", noun(rows, "version"), noun(keys, "key")),
        format!("个版本，属于 {keys} 个键"),
    );
    if keys > grid.keys.len() {
        let shown = grid.keys.len();
        words += &lang.say(format!(" ({shown} shown)"), format!("（显示 {shown} 个）"));
    } else if store.compact_revision() > 0 {
        words += lang.say(" left after compaction", "，这是压缩后剩下的");
    } else if rows > keys {
        words += lang.say(": nothing is overwritten", "：写入从不覆盖");
    }
    headline(
        "head start",
        frame.pick((12.0, 26.0), (6.0, 15.0)),
        rows.to_string(),
        &words,
    )
}

/// The compacted past, and the writes that are too late for the read.
fn zones(frame: &Frame, grid: &Grid) -> Vec<Html> {
    let (lang, height) = (frame.lang, grid.bottom - grid.top);
    let (from, end) = (grid.edge(grid.at + 1), grid.edge(grid.last + 1));
    let later = if frame.refusal().is_some() {
        0.0
    } else {
        end - from
    };
    let wall = grid.edge(frame.world.store().compact_revision());
    let mut shapes = vec![
        bar("later", "sunk", (end - later, grid.top), (later, height)),
        bar(
            "compacted",
            "plain tint",
            (grid.left, grid.top),
            (wall - grid.left, height),
        ),
    ];
    let foot = grid.bottom - frame.pick(13.0, 8.0);
    if later > 70.0 && grid.keys.len() < KEYS_MAX {
        let words = lang.say("written later", "之后的写入");
        shapes.push(text("quiet end", (end - 4.0, foot), words));
    }
    if wall > grid.left {
        shapes.push(hatching((grid.left, grid.top), (wall - grid.left, height)));
        let edge = path(
            "line thick",
            through(&[(0.0, grid.top), (0.0, grid.bottom)]),
        );
        shapes.push(
            keyed("compaction", (wall, 0.0))
                .class("ink")
                .from((grid.left, 0.0))
                .draw(vec![edge]),
        );
    }
    if wall - grid.left > 64.0 && grid.keys.len() < KEYS_MAX {
        let words = lang.say("compacted", "已压缩");
        shapes.push(text("b start halo", (grid.left + 2.0, foot), words));
    }
    shapes
}

/// The revisions, and the line at the one that is read.
fn axis(frame: &Frame, grid: &Grid, is_read: bool) -> Vec<Html> {
    let (lang, now) = (frame.lang, frame.world.store().revision());
    let (x, at) = (grid.x(grid.at), grid.at);
    let name = frame.pick(lang.say("revision", "版本号"), lang.say("rev", "版本号"));
    let mut shapes = vec![text(
        "quiet start",
        (frame.pick(12.0, 6.0), grid.axis),
        name,
    )];
    // Long numbers need more than one column.
    let every =
        (text_width(&grid.last.to_string(), frame.pick(16.0, 13.0)) / grid.column) as i64 + 1;
    for revision in (grid.first..=grid.last).filter(|it| (it - at) % every == 0) {
        let number = text("head", (0.0, 0.0), revision.to_string());
        let place = (grid.x(revision), grid.axis);
        shapes.push(keyed(format!("revision-{revision}"), place).draw(vec![number]));
    }
    let (flag, size) = frame.pick((68.0, (28.0, 28.0)), (39.0, (10.0, 20.0)));
    let words = match is_read {
        true => lang.say(format!("read at {at}"), format!("按 {at} 读取")),
        false => lang.say("now", "现在").into(),
    };
    let size = (text_width(&words, 12.0) + size.0, size.1);
    let shift = x.min(grid.right - size.0 / 2.0) - x;
    let end = if is_read { grid.tray } else { grid.bottom };
    let mut line = vec![
        path(
            "line thick",
            through(&[(0.0, grid.top - 4.0), (0.0, end - 6.0)]),
        ),
        pill("solid", (shift, flag), size, 6.0),
        text("on b", (shift, flag), words),
    ];
    line.extend(is_read.then(|| tip((0.0, 0.0), (0.0, end), 12.0)));
    let colour = if is_read && frame.refusal().is_some() {
        "bad"
    } else {
        "ink"
    };
    shapes.push(
        keyed("read-line", (x, 0.0))
            .class(colour)
            .span((0.0, 0.45))
            .draw(line),
    );
    if grid.last == now && grid.x(now) - x > size.0 / 2.0 + 20.0 {
        shapes.push(text("quiet", (grid.x(now), flag), lang.say("now", "现在")));
    }
    shapes
}

/// A key's name, and a band for each version that lasts until the next one.
fn lifetimes(frame: &Frame, grid: &Grid, lane: usize) -> Vec<Html> {
    let (key, y) = (grid.keys[lane], grid.y(lane));
    let (id, colour, entries) = (escaped(key.key()), identity(lane), key.entries());
    let name = shortened(
        &id,
        frame.pick(16.0, 13.0),
        grid.left - frame.pick(16.0, 8.0),
    );
    let name = vec![text("head start", (0.0, 0.0), name)];
    let mut shapes = vec![keyed(format!("key {id}"), (frame.pick(12.0, 4.0), y)).draw(name)];
    let from = entries
        .partition_point(|it| it.revision().main <= grid.first)
        .saturating_sub(1);
    let height = frame.pick(14.0, 10.0);
    for (index, entry) in entries
        .iter()
        .enumerate()
        .skip(from)
        .take(2 * COLUMNS_MAX as usize)
    {
        let until = entries
            .get(index + 1)
            .map_or(i64::MAX, |it| it.revision().main);
        let overlap = if until > grid.last { -8.0 } else { 8.0 };
        let (start, end) = (
            grid.edge(entry.revision().main) + 8.0,
            grid.edge(until) + overlap,
        );
        if !entry.is_tombstone() && end > start {
            let (key, class) = (
                format!("life-{}", entry.row()),
                format!("{colour} solid faint"),
            );
            shapes.push(bar(
                key,
                &class,
                (start, y - height / 2.0),
                (end - start, height),
            ));
        }
    }
    shapes
}

/// A key's versions, including discarded ones. The one at the read line is solid if the key `is_asked` for.
fn versions(frame: &Frame, grid: &Grid, lane: usize, is_asked: bool) -> Vec<Html> {
    let (lang, store, key) = (frame.lang, frame.world.store(), grid.keys[lane]);
    let kept = key
        .since(grid.first)
        .take_while(|it| it.revision().main <= grid.last);
    let kept = kept.filter_map(|it| store.backend().row(it.row()));
    let gone = frame.world.discarded().iter().filter(|row| {
        row.kv.key == *key.key() && (grid.first..=grid.last).contains(&row.kv.mod_revision)
    });
    let mut rows: Vec<(&Row, bool)> = gone
        .map(|it| (it, false))
        .chain(kept.map(|it| (it, true)))
        .collect();
    rows.dedup_by_key(|(row, _)| row.kv.mod_revision);
    let seen = key
        .get(grid.at)
        .filter(|_| is_asked)
        .map(|it| it.revision());
    let (height, font) = (
        (grid.lane() * 0.45).clamp(30.0, 64.0),
        frame.pick(16.0, 13.0),
    );
    let mut shapes = Vec::new();
    for (index, &(row, is_kept)) in rows.iter().enumerate() {
        let (revision, value) = (row.revision(), escaped(&row.kv.value));
        let until = rows
            .get(index + 1)
            .map_or(grid.right, |(it, _)| grid.edge(it.kv.mod_revision));
        let (start, gap) = (grid.edge(revision.main), frame.pick(6.0, 1.5));
        let wanted = (text_width(&value, font) + frame.pick(14.0, 4.0)).min(2.0 * grid.column);
        let width = wanted
            .max(grid.column - 2.0 * gap)
            .min(until - start - 2.0 * gap);
        let (at, size) = ((start + gap + width / 2.0, grid.y(lane)), (width, height));
        let value = shortened(&value, font, width);
        let note = |class: &str, words: &str| {
            let has_room = text_width(words, 12.0) < width + 14.0 && grid.lane() > 70.0;
            let note = text(class, (at.0, at.1 + height / 2.0 + 11.0), words);
            has_room.then_some(note)
        };
        if !is_kept {
            let corner = (width / 2.0 - 5.0, -height / 2.0);
            let ghost = vec![
                pill("hollow dashed", (0.0, 0.0), size, 10.0),
                text("quiet", (0.0, 0.0), value.clone()),
                disc("paper", corner, 8.0),
                cross(corner, 5.0),
            ];
            shapes.push(
                keyed(format!("discarded-{revision}"), at)
                    .class("plain")
                    .span((0.4, 0.6))
                    .draw(ghost),
            );
            shapes.extend(note(
                "bad coloured b halo small",
                lang.say("discarded", "已丢弃"),
            ));
            if frame
                .before()
                .is_some_and(|it| !it.discarded().contains(row))
            {
                let falling = keyed(format!("falling-{revision}"), (at.0, grid.tray)).from(at);
                let falling = falling.class("bad").span((0.2, 0.9)).transient();
                shapes.push(falling.draw(chip(false, size, "head", value)));
            }
            continue;
        }
        let has_room = text_width(&value, frame.pick(30.0, 20.0)) + 12.0 < width
            && height >= frame.pick(50.0, 36.0);
        let mut drawing = chip(
            seen == Some(revision),
            size,
            if has_room { "big" } else { "head" },
            value,
        );
        if row.kv.is_tombstone() {
            drawing.push(cross((0.0, 0.0), height.min(width) / 5.0));
            shapes.extend(note("b halo small", lang.say("tombstone", "墓碑")));
        } else if revision.main < store.compact_revision() {
            shapes.extend(note(
                "good coloured b halo small",
                lang.say("still needed", "仍然需要"),
            ));
        }
        let colour = if row.kv.is_tombstone() {
            "ink"
        } else {
            identity(lane)
        };
        let version = keyed(format!("version-{revision}"), at).class(colour);
        let version = version.from((at.0, grid.tray + height / 2.0)).draw(drawing);
        shapes.push(selectable_row(frame, row, at, size, version));
    }
    shapes
}

/// The client's box: its command, and what a read returned.
fn tray(frame: &Frame, grid: &Grid, request: Option<&RangeRequest>) -> Vec<Html> {
    let (lang, store) = (frame.lang, frame.world.store());
    let (margin, (width, height)) = (frame.pick(12.0, 4.0), frame.size());
    let size = (width - 2.0 * margin, height - margin - grid.tray);
    let (line, y) = frame.pick(
        (grid.tray + 22.0, grid.tray + 68.0),
        (grid.tray + 14.0, grid.tray + 43.0),
    );
    let typed = frame.command().map(ToString::to_string).unwrap_or_default();
    let typed = fitted(
        typed.lines().next().unwrap_or_default(),
        frame.pick(15.0, 12.0),
        size.0 - 16.0,
    );
    let typed = keyed(
        format!("command-{}", frame.earlier().len()),
        (margin + 10.0, line),
    )
    .span((0.25, 0.4))
    .draw(vec![text("head mono start", (0.0, 0.0), typed)]);
    let mut shapes = vec![
        rect("plain line thin", (margin, grid.tray), size, 10.0),
        typed,
    ];
    let reply = |class: &str, words: String| {
        let reply = keyed(format!("reply-{}", frame.earlier().len()), (width / 2.0, y));
        reply
            .span((0.7, 1.0))
            .draw(vec![text(class, (0.0, 0.0), words)])
    };
    match (request, call(frame)) {
        (Some(_), None) if grid.at < store.compact_revision() => {
            let words = lang.say(
                "Error: revision has been compacted",
                "错误：该版本号已被压缩",
            );
            shapes.push(reply("head bad coloured", words.into()));
        }
        (Some(request), Some(call)) => match results(frame, grid, request, call.number, y) {
            found if found.is_empty() => {
                shapes.push(reply("head", lang.say("no value", "没有值").into()))
            }
            found => shapes.extend(found),
        },
        (None, Some(call)) if call.wrote => {
            let new = call.revision + 1;
            shapes.push(reply(
                "head",
                lang.say(format!("new revision: {new}"), format!("新版本号：{new}")),
            ));
        }
        _ => {}
    }
    shapes
}

/// Copies of the versions that a read found. Each follows its band to the read line, and the line down to the client.
fn results(frame: &Frame, grid: &Grid, request: &RangeRequest, number: u64, y: f64) -> Vec<Html> {
    let (lang, store, x) = (frame.lang, frame.world.store(), grid.x(grid.at));
    let asked = grid
        .keys
        .iter()
        .enumerate()
        .filter(|(_, key)| span(request).contains(key.key()));
    let found =
        asked.filter_map(|(lane, key)| Some((lane, store.backend().row(key.get(grid.at)?.row())?)));
    let found: Vec<_> = found.collect();
    let (room, count) = (frame.size().0 - frame.pick(48.0, 20.0), found.len() as f64);
    let pitch = (room / count.max(1.0)).min(frame.pick(190.0, 124.0));
    let size: Point = (pitch - 8.0, frame.pick(46.0, 30.0));
    let reach = (room - pitch * count).max(0.0) / 2.0;
    let middle = frame.size().0 / 2.0 + (x - frame.size().0 / 2.0).clamp(-reach, reach);
    let mut shapes = Vec::new();
    for (index, &(lane, row)) in found.iter().enumerate() {
        let at = (middle + (index as f64 - (count - 1.0) / 2.0) * pitch, y);
        let words = format!("{} = {}", escaped(&row.kv.key), escaped(&row.kv.value));
        let words = shortened(&words, frame.pick(16.0, 13.0), size.0 - 4.0);
        let copy = keyed(format!("result-{number}-{lane}"), at).class(identity(lane));
        let copy = copy.from((grid.x(row.kv.mod_revision.min(grid.last)), grid.y(lane)));
        let copy = copy
            .via(&[(x, grid.y(lane)), (x, grid.tray)])
            .span((0.4, 1.0));
        shapes.push(copy.draw(chip(true, size, "head", words)));
        shapes.push(group(
            identity(lane),
            vec![disc("solid rim", (x, grid.y(lane)), frame.pick(9.0, 6.0))],
        ));
    }
    // The present value is the contrast to a read of the past.
    if let [(lane, row)] = found[..]
        && grid.keys[lane].modified() != row.revision()
    {
        let present = store.get(&row.kv.key, 0).ok().flatten();
        let present = present.map_or(lang.say("deleted", "已删除").into(), |kv| {
            label(frame, &kv.value, 56.0)
        });
        let side = if middle > frame.size().0 / 2.0 {
            -1.0
        } else {
            1.0
        };
        let class = if side < 0.0 {
            "quiet end"
        } else {
            "quiet start"
        };
        let words = lang.say(format!("now: {present}"), format!("现在：{present}"));
        shapes.push(text(
            &format!("head {class}"),
            (middle + side * (pitch / 2.0 + 8.0), y),
            words,
        ));
    }
    shapes
}
