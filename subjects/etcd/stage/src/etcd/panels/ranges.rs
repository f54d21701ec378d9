//! A written key stabs through the watched ranges. The interval tree finds those that contain it, and prunes each
//! subtree whose ranges all end too early or start too late.

use etcd_world::etcd::WatcherView;
use lesson::Lang;
use mvcc::Span;
use mvcc::watch::interval_tree::{Node, UpperBound};
use small_sort::SmallSort;
use stage_kit::Picture;
use stage_kit::shapes::{bar, disc, fitted, keyed, path, stroke, text, through};
use yew::prelude::*;

use super::super::view::count_search_results;
use super::{Frame, call, caption, chip, client, empty, label, latest_rows};

mod nodes;
use nodes::tree;

/// The levels that are drawn, which hold at most seven ranges.
const LEVELS: usize = 3;

/// What the search did at a node.
#[derive(Clone, Copy, PartialEq)]
enum Outcome {
    NotSearched,
    Match,
    /// The range ends at or before the key, but a range below it may not.
    EndsEarly,
    /// The range starts after the key, and so does its right subtree.
    StartsLate,
    /// No range in the subtree ends after the key.
    Pruned,
    /// The search stopped above it.
    Skipped,
}

struct Placed<'a> {
    node: &'a Node,
    depth: usize,
    /// Its position and its parent's, with x as a share of the width.
    x: f64,
    parent: Option<f64>,
    outcome: Outcome,
}

/// Lists a subtree in order, pruning as the engine does.
fn walk<'a>(it: Placed<'a>, key: Option<&[u8]>, placed: &mut Vec<Placed<'a>>) {
    let (node, depth, x) = (it.node, it.depth + 1, it.x);
    let outcome = match key {
        None => Outcome::NotSearched,
        _ if it.outcome == Outcome::Skipped => Outcome::Skipped,
        Some(key) if !node.max_end.is_after(key) => Outcome::Pruned,
        Some(key) if *node.start > *key => Outcome::StartsLate,
        Some(key) if node.end.is_after(key) => Outcome::Match,
        Some(_) => Outcome::EndsEarly,
    };
    let child = |node: Option<&'a Node>, side: f64| {
        let is_cut = matches!(outcome, Outcome::Skipped | Outcome::Pruned)
            || (side > 0.0 && outcome == Outcome::StartsLate);
        Some(Placed {
            node: node.filter(|_| depth < LEVELS)?,
            depth,
            x: x + side * 0.5 / f64::from(1 << depth),
            parent: Some(x),
            outcome: if is_cut {
                Outcome::Skipped
            } else {
                Outcome::NotSearched
            },
        })
    };
    if let Some(left) = child(node.left(), -1.0) {
        walk(left, key, placed);
    }
    placed.push(Placed { outcome, ..it });
    if let Some(right) = child(node.right(), 1.0) {
        walk(right, key, placed);
    }
}

impl Outcome {
    fn colour(self) -> &'static str {
        match self {
            Outcome::Match => "good",
            Outcome::NotSearched => "c3",
            _ => "plain",
        }
    }
}

/// The key axis, on which the ends of the ranges are evenly spaced.
struct Axis<'a> {
    ticks: Vec<&'a [u8]>,
    left: f64,
    step: f64,
}

impl Axis<'_> {
    /// A key that is no tick is half way between its neighbours.
    fn x(&self, key: &[u8]) -> f64 {
        let index = self
            .ticks
            .binary_search(&key)
            .map_or_else(|it| it as f64 - 0.5, |it| it as f64);
        self.left + (index + 0.5) * self.step
    }

    fn end(&self, end: &UpperBound) -> f64 {
        match end {
            UpperBound::Before(key) => self.x(key),
            UpperBound::Never => self.left + self.ticks.len() as f64 * self.step + 2.0,
        }
    }
}

fn names<'a>(
    numbers: impl Iterator<Item = &'a u64>,
    watching: &[WatcherView],
    lang: Lang,
) -> String {
    let watchers = numbers
        .take(4)
        .filter_map(|number| watching.iter().find(|it| it.number == *number));
    Vec::from_iter(watchers.map(|it| client(it.terminal, lang))).join(" ")
}

pub(super) fn draw(frame: &Frame) -> Picture {
    let (store, watching) = (frame.world.store(), frame.world.watching());
    let synced = store.watchers().synced();
    let single = synced.keys().iter().next();
    if synced.ranges().root().is_none() && single.is_none() {
        return empty(
            frame,
            "No client watches a range",
            "没有客户端监听范围",
            "@b watch svc/a svc/m",
        );
    }
    // Only a write that is newer than every watch has searched this tree.
    let written = latest_rows(store, 1).pop().map(|(_, row)| &row.kv);
    let written = written.filter(|kv| {
        watching
            .iter()
            .all(|it| it.watcher.began <= kv.mod_revision)
    });
    let (key, search) = (
        written.map(|kv| &*kv.key),
        written.map_or(0, |kv| kv.mod_revision),
    );
    let mut placed = Vec::new();
    if let Some(node) = synced.ranges().root() {
        walk(
            Placed {
                node,
                depth: 0,
                x: 0.5,
                parent: None,
                outcome: Outcome::NotSearched,
            },
            key,
            &mut placed,
        );
    }
    let mut ticks: Vec<&[u8]> = single.map(|(key, _)| &**key).into_iter().collect();
    for it in &placed {
        ticks.push(&it.node.start);
        if let UpperBound::Before(end) = &it.node.end {
            ticks.push(end);
        }
    }
    ticks.small_sort();
    ticks.dedup();
    let (left, right, top, bottom) =
        frame.pick((50.0, 696.0, 330.0, 510.0), (34.0, 376.0, 196.0, 290.0));
    let axis = Axis {
        step: (right - left) / ticks.len() as f64,
        ticks,
        left,
    };
    let mut shapes = tree(frame, &placed, &watching, search);
    let corner = frame.pick((10.0, 24.0), (3.0, 12.0));
    shapes.push(text(
        "head start",
        corner,
        frame.lang.say("Tree of watches", "监听范围树"),
    ));
    shapes.extend(scale(frame, &axis, top, bottom));
    let pitch = (bottom - top) / (placed.len() + 1).max(5) as f64;
    let thickness = (pitch * 0.55).min(20.0);
    let name = |y: f64, numbers| {
        let words = text(
            "b start",
            (frame.pick(10.0, 3.0), y),
            fitted(&names(numbers, &watching, frame.lang), 12.0, left - 4.0),
        );
        (pitch >= 14.0).then_some(words)
    };
    for (index, it) in placed.iter().enumerate() {
        let (y, from, to) = (
            top + (index as f64 + 0.5) * pitch,
            axis.x(&it.node.start),
            axis.end(&it.node.end),
        );
        let (colour, first) = (
            it.outcome.colour(),
            it.node.watchers.first().copied().unwrap_or(0),
        );
        let class = if colour == "plain" {
            "plain solid faint".into()
        } else {
            format!("{colour} solid")
        };
        shapes.push(bar(
            format!("range-{first}"),
            &class,
            (from, y - thickness / 2.0),
            (to - from, thickness),
        ));
        // An open circle marks the end, which is not part of the range.
        let end = vec![disc("hollow", (0.0, 0.0), thickness / 2.0)];
        shapes.push(
            keyed(format!("end-{first}"), (to, y))
                .class(colour)
                .draw(end),
        );
        shapes.extend(name(y, it.node.watchers.iter()));
    }
    if let Some((watched, numbers)) = single {
        let (x, y) = (axis.x(watched), top + (placed.len() as f64 + 0.5) * pitch);
        let outcome = key.map_or(Outcome::NotSearched, |key| {
            if Span::Key(watched).contains(key) {
                Outcome::Match
            } else {
                Outcome::Skipped
            }
        });
        shapes.push(
            keyed("single-key", (x, y))
                .class(outcome.colour())
                .draw(vec![disc("solid", (0.0, 0.0), thickness / 2.0)]),
        );
        shapes.extend(name(y, numbers.iter()));
        let (class, side) = if x > (left + right) / 2.0 {
            ("quiet end halo", -14.0)
        } else {
            ("quiet start halo", 14.0)
        };
        let words = text(
            class,
            (x + side, y),
            frame.lang.say("in hash map", "在哈希表中"),
        );
        shapes.extend((pitch >= 14.0).then_some(words));
    }
    if let Some(key) = key {
        let (x, size) = (axis.x(key), frame.pick((136.0, 30.0), (110.0, 20.0)));
        let head = (
            x.clamp(size.0 / 2.0 + 2.0, frame.size().0 - size.0 / 2.0 - 2.0),
            top - size.1 / 2.0 - 4.0,
        );
        shapes.push(stroke(
            format!("needle-{search}"),
            "ink thick",
            &[(x, top - 6.0), (x, bottom)],
            (0.1, 0.9),
        ));
        let words = format!(
            "{} {}",
            frame.lang.say("write", "写入"),
            label(frame, key, size.0 - 44.0)
        );
        shapes.push(
            keyed(format!("key-{search}"), head)
                .class("ink")
                .span((0.0, 0.1))
                .draw(chip(true, size, "b", words)),
        );
    }
    Picture::new(
        caption::polished(&caption_of(frame, key, &watching)),
        shapes,
    )
    .slow(key.is_some())
}

/// The axis with its keys, on alternate lines where they are crowded.
fn scale(frame: &Frame, axis: &Axis, top: f64, bottom: f64) -> Vec<Html> {
    let mut shapes = vec![path(
        "plain line",
        through(&[(axis.left, bottom), (axis.end(&UpperBound::Never), bottom)]),
    )];
    let lines = if axis.step < 64.0 { 2 } else { 1 };
    for (index, tick) in axis.ticks.iter().enumerate() {
        let x = axis.x(tick);
        let width = (axis.step * lines as f64 - 6.0).min(2.0 * (frame.size().0 - x).min(x) - 6.0);
        let y = bottom + frame.pick(16.0, 11.0) + 15.0 * (index % lines) as f64;
        shapes.push(path("rule", through(&[(x, top), (x, bottom + 4.0)])));
        shapes.push(text("small", (x, y), label(frame, tick, width)));
    }
    shapes
}

fn caption_of(frame: &Frame, key: Option<&[u8]>, watching: &[WatcherView]) -> String {
    let (lang, synced) = (frame.lang, frame.world.store().watchers().synced());
    let made = call(frame);
    if let Some(key) = key.filter(|_| made.is_some_and(|it| it.wrote)) {
        let [matched, missed, pruned] = count_search_results(synced.ranges().root(), key);
        let (key, all) = (
            label(frame, key, caption::NAME_WIDTH),
            matched + missed + pruned,
        );
        return lang.say(
            format!("The search finds {key} in {matched} of {all} ranges, and prunes {pruned}."),
            format!("{all} 个范围中有 {matched} 个包含 {key}，{pruned} 个被直接剪枝。"),
        );
    }
    let started = watching
        .last()
        .filter(|it| made.is_some_and(|call| call.terminal.as_deref() == it.terminal));
    let Some(it) = started.filter(|it| synced.members().contains(&it.number)) else {
        return caption::general(frame);
    };
    let (who, range) = (
        caption::actor(it.terminal, lang),
        fitted(&etcd_world::etcd::range(it.watcher), 12.0, 160.0),
    );
    match it.watcher.request.range_end.is_empty() {
        true => lang.say(
            format!("{who} watches the single key {range}, which goes into a hash map."),
            format!("{who} 监听单个键 {range}，它存入哈希表。"),
        ),
        false => lang.say(
            format!("{who} watches {range}, which enters the tree by its start."),
            format!("{who} 监听 {range}，按起点插入树中。"),
        ),
    }
}
