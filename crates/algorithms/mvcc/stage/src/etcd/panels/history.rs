//! Writes add versions and overwrite nothing, so a read at any revision cuts through the history and finds what each key
//! held then. Compaction discards only the versions that no later read can find.

use lesson::{noun, say};
use mvcc::{Bytes, KeyIndex, RangeRequest, Row, Store};
use mvcc_world::etcd::Operation;
use stage_kit::Picture;
use stage_kit::shapes::{
    Keyed, Point, bar, cross, disc, headline, keyed, path, pill, text, text_width, through, tip,
};
use tiny_sort::stable::sort_by_key;
use yew::prelude::*;

use super::{
    Frame, call, caption, empty, hatching, latest_rows, listings, read, read_revision, span,
};

mod client;
use client::tray;

mod file;
mod grips;

mod lane;
use lane::{lifetimes, versions};

mod point;
mod rollback;
mod watcher;

const KEYS_MAX: usize = 4;
const COLUMNS_MAX: i64 = 10;
const GAME_COLUMNS_MAX: i64 = 13;
/// The empty store's revision gets no column, or a drag to it would move the others.
const FIRST_WRITE: i64 = 2;

/// The visible revisions and keys, and where they are.
struct Grid<'a> {
    store: &'a Store,
    keys: Vec<&'a Bytes>,
    first: i64,
    last: i64,
    /// The revision of the read line.
    at: i64,
    /// The revision to restore, in a game.
    goal: Option<i64>,
    left: f64,
    right: f64,
    column: f64,
    axis: f64,
    top: f64,
    bottom: f64,
    /// The top of the client's box, or of the file's part.
    tray: f64,
}

impl<'a> Grid<'a> {
    fn of(frame: &Frame<'a>, request: Option<&RangeRequest>) -> Self {
        let now = frame.world.store().revision();
        let at = request.map_or(now, |it| read_revision(it, now)).min(now);
        let goal = rollback::goal(frame);
        // A game keeps its scale from move to move, and its last column has the delete buttons.
        // Its columns narrow when the first writes, which you may need, would leave the picture.
        let most = goal.map_or(COLUMNS_MAX, |_| {
            (now - FIRST_WRITE + 2).clamp(COLUMNS_MAX, GAME_COLUMNS_MAX)
        });
        let shown = most - i64::from(goal.is_some());
        let first = (now - shown + 1).min(at).max(FIRST_WRITE);
        let last = now.min(first + shown - 1);
        let fits = |columns: &i64| goal.is_none() && last - first < *columns;
        let columns = [4, 6].into_iter().find(fits);
        let (left, right) = frame.pick((88.0, 704.0), (54.0, 386.0));
        let (axis, top, bottom, tray) =
            frame.pick((104.0, 128.0, 420.0, 444.0), (62.0, 76.0, 248.0, 260.0));
        Grid {
            store: frame.world.store(),
            keys: keys(frame, request),
            first,
            last,
            at,
            goal,
            left,
            right,
            column: (right - left) / columns.unwrap_or(most) as f64,
            axis,
            top,
            bottom,
            tray,
        }
    }

    /// The versions of a lane's key; `None` once a compaction has discarded them all.
    fn history(&self, lane: usize) -> Option<&'a KeyIndex> {
        self.store.index().get(self.keys.get(lane)?)
    }

    /// The left edge of a revision's column.
    fn edge(&self, revision: i64) -> f64 {
        self.left + (revision.clamp(self.first, self.last + 1) - self.first) as f64 * self.column
    }

    /// The middle of a revision's column. Earlier revisions are on the grid's left edge.
    fn x(&self, revision: i64) -> f64 {
        if revision < self.first {
            return self.left;
        }
        self.edge(revision) + self.column / 2.0
    }

    fn lane(&self) -> f64 {
        (self.bottom - self.top) / self.keys.len().max(2) as f64
    }

    fn y(&self, lane: usize) -> f64 {
        self.top + (lane as f64 + 0.45) * self.lane()
    }

    /// The height of a version's box.
    fn box_height(&self) -> f64 {
        (self.lane() * 0.45).clamp(30.0, 64.0)
    }

    /// The start of the line below a key's name.
    fn below_name(&self, frame: &Frame, lane: usize) -> Point {
        let (x, down) = frame.pick((12.0, 22.0), (4.0, 18.0));
        (x, self.y(lane) + down)
    }
}

/// The keys that were read or written last, in order of creation. One that a compaction has just erased keeps its lane, to show the loss.
fn keys<'a>(frame: &Frame<'a>, request: Option<&RangeRequest>) -> Vec<&'a Bytes> {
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
    let discarded = frame.world.discarded();
    let is_recent = |row: &&Row| row.kv.mod_revision > store.revision() - COLUMNS_MAX;
    let rows = asked
        .chain(written)
        .chain(discarded.iter().filter(is_recent));
    let known = store.index().iter().take(KEYS_MAX).map(|(key, _)| key);
    let mut keys: Vec<&Bytes> = Vec::new();
    for key in rows.map(|row| &row.kv.key).chain(known) {
        if keys.len() < KEYS_MAX && !keys.contains(&key) {
            keys.push(key);
        }
    }
    sort_by_key(&mut keys, |key| {
        let kept = || {
            store
                .backend()
                .row(store.index().get(key)?.entries().first()?.row())
        };
        let oldest = discarded
            .iter()
            .find(|row| row.kv.key == **key)
            .or_else(kept);
        (oldest.map(|row| row.kv.create_revision), *key)
    });
    keys
}

/// What is below the history.
#[derive(Clone, Copy, PartialEq)]
enum Foot {
    Client,
    File,
}

pub(super) fn draw(frame: &Frame) -> Picture {
    picture(frame, Foot::Client)
}

pub(super) fn draw_with_file(frame: &Frame) -> Picture {
    picture(frame, Foot::File)
}

fn picture(frame: &Frame, foot: Foot) -> Picture {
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
    let mut shapes = vec![match grid.goal {
        Some(goal) => rollback::invitation(frame, &grid, goal),
        None => totals(frame, &grid),
    }];
    shapes.extend(zones(frame, &grid));
    shapes.extend(rollback::outline(frame, &grid));
    for lane in 0..grid.keys.len() {
        shapes.extend(lifetimes(frame, &grid, lane));
    }
    shapes.extend(axis(frame, &grid, request.as_ref(), foot));
    // A compaction can only lose the game.
    let may_compact = grid.goal.is_none();
    if may_compact {
        shapes.extend(grips::rail(frame, &grid));
    }

    for lane in 0..grid.keys.len() {
        let is_asked =
            |it: &RangeRequest| frame.refusal().is_none() && span(it).contains(grid.keys[lane]);
        shapes.extend(versions(
            frame,
            &grid,
            lane,
            request.as_ref().is_none_or(is_asked),
        ));
        if let Some(goal) = grid.goal {
            shapes.extend(rollback::row(frame, &grid, lane, goal));
        }
    }
    shapes.extend(watcher::draw(frame, &grid));
    shapes.extend(match foot {
        Foot::Client => tray(frame, &grid, request.as_ref()),
        Foot::File => file::draw(frame, &grid),
    });
    let shown = Vec::from_iter((0..grid.keys.len()).filter_map(|lane| grid.history(lane)));
    let is_compaction = call(frame).is_some_and(|it| it.operation == Operation::Compaction);
    let of_game = grid.goal.and_then(|goal| rollback::caption(frame, goal));
    let caption = of_game
        .or_else(|| watcher::caption(frame))
        .or_else(|| point::caption(frame, foot))
        .unwrap_or_else(|| caption::general(frame));
    Picture::new(caption, shapes)
        .slow(request.is_some() || is_compaction)
        .running("read", listings::read(frame))
        .running("keep", listings::keep(frame, &shown))
        .handle(Some(grips::read_line(frame, &grid, request.as_ref())))
        .handle(may_compact.then(|| grips::border(frame, &grid)))
}

fn totals(frame: &Frame, grid: &Grid) -> Html {
    let (lang, store) = (frame.lang, frame.world.store());
    let (rows, keys) = (store.backend().len(), store.index().len());
    let mut words = lang.say(
        format!("{} of {keys} {}", noun(rows, "version"), noun(keys, "key")),
        format!("条记录，属于 {keys} 个键"),
    );
    if keys > grid.keys.len() {
        let shown = grid.keys.len();
        words += &lang.say(format!(" ({shown} shown)"), format!("（显示 {shown} 个）"));
    } else if store.compact_revision() > 0 {
        let wall = store.compact_revision();
        words += &say!(lang, ", compacted at {wall}", "，已压缩到 {wall}");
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
    // The note under a tombstone in the lowest lane needs the same room.
    let has_note = grid.history(frame.pick(2, 1)).is_some_and(|key| {
        let mut versions = key.since(grid.at + 1);
        versions.any(|version| version.is_tombstone() && version.revision().main <= grid.last)
    });
    if later > 70.0 && grid.keys.len() < KEYS_MAX && !has_note && grid.goal.is_none() {
        let words = lang.say("written later", "之后的写入");
        shapes.push(
            on_arrival(format!("later-{}", grid.last), (end - 4.0, foot)).draw(vec![text(
                "quiet end",
                (0.0, 0.0),
                words,
            )]),
        );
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
    // On a phone, the headline names the compaction, and the versions' notes need this room.
    let is_free = grid.keys.len() < KEYS_MAX && grid.goal.is_none();
    if !frame.is_compact() && wall - grid.left > 64.0 && is_free {
        let words = lang.say("compacted", "已压缩");
        let long = lang.say("compacted: reads fail", "已压缩：读取失败");
        let fits = |words: &str, room: f64| text_width(words, 13.0) + 12.0 < room;
        let words = if fits(long, wall - grid.left) {
            long
        } else {
            words
        };
        shapes.push(text("b start halo", (grid.left + 2.0, foot), words));
        let readable = lang.say("reads are unchanged", "读取结果不变");
        // The label must end before the line of the read.
        let is_line_ahead = grid.x(grid.at) > wall;
        let until = if is_line_ahead { grid.x(grid.at) } else { end };
        // The note under a tombstone in the third lane needs the same room.
        let rows = latest_rows(frame.world.store(), COLUMNS_MAX as usize);
        let mut rows = rows
            .iter()
            .map(|(_, row)| *row)
            .chain(frame.world.discarded());
        let is_taken = grid.keys.len() > 2 && rows.any(|row| row.kv.is_tombstone());
        if fits(readable, until - wall - 8.0) && !is_taken {
            shapes.push(text("b start halo", (wall + 16.0, foot), readable));
        }
    }
    shapes
}

/// Something that appears when the read line has reached its revision.
fn on_arrival(key: String, at: Point) -> Keyed {
    keyed(key, at).span((0.3, 0.42))
}

/// The revisions, and the line at the one that is read.
fn axis(frame: &Frame, grid: &Grid, request: Option<&RangeRequest>, foot: Foot) -> Vec<Html> {
    let is_read = request.is_some();
    // A refused read ends at the key that it asked for.
    let stop = request
        .filter(|_| frame.refusal().is_some())
        .map(|request| {
            let lane = grid.keys.iter().position(|it| span(request).contains(it));
            grid.y(lane.unwrap_or(0))
        });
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
    for revision in (grid.first.min(at)..=grid.last).filter(|it| (it - at) % every == 0) {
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

    let line = vec![path(
        "line thick",
        through(&[(0.0, grid.top - 4.0), (0.0, stop.unwrap_or(grid.bottom))]),
    )];
    let mut ends = vec![
        pill("solid", (shift, flag), size, 6.0),
        text("on b", (shift, flag), words),
    ];
    if let Some(y) = stop {
        let radius = frame.pick(16.0, 11.0);
        ends.extend([
            disc("hollow", (0.0, y), radius),
            cross((0.0, y), radius * 0.4),
        ]);
    } else if is_read && foot == Foot::Client {
        ends.push(path(
            "line thick",
            through(&[(0.0, grid.bottom), (0.0, grid.tray - 6.0)]),
        ));
        ends.push(tip((0.0, 0.0), (0.0, grid.tray), 12.0));
    }
    let colour = if stop.is_some() { "bad" } else { "ink" };
    shapes.push(
        keyed(stop.map_or("read-line", |_| "refused-line"), (x, 0.0))
            .class(&format!("{colour} steady"))
            .span((0.0, 0.4))
            .draw(line),
    );
    shapes.push(
        on_arrival(format!("flag-{at}-{is_read}"), (x, 0.0))
            .class(colour)
            .draw(ends),
    );
    if grid.last == now && grid.x(now) - x > size.0 / 2.0 + 20.0 {
        shapes.push(
            on_arrival(format!("now-{now}"), (grid.x(now), flag)).draw(vec![text(
                "quiet",
                (0.0, 0.0),
                lang.say("now", "现在"),
            )]),
        );
    }
    shapes
}
