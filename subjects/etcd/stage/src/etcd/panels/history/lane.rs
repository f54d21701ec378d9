//! One key's lane: its versions, and how long each was current.

use mvcc::Row;
use stage_kit::shapes::{bar, cross, disc, identity, keyed, pill, text, text_width};
use yew::prelude::*;

use super::super::{Frame, selectable_row, shortened};
use super::{COLUMNS_MAX, Grid, on_arrival};
use crate::etcd::strings::escaped;

/// A key's name, and a band for each version that lasts until the next one.
pub(super) fn lifetimes(frame: &Frame, grid: &Grid, lane: usize) -> Vec<Html> {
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
pub(super) fn versions(frame: &Frame, grid: &Grid, lane: usize, is_asked: bool) -> Vec<Html> {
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
            continue;
        }
        let has_room = text_width(&value, frame.pick(30.0, 20.0)) + 12.0 < width
            && height >= frame.pick(50.0, 36.0);
        let class = if has_room { "big" } else { "head" };
        let mut drawing = vec![pill("hollow", (0.0, 0.0), size, 10.0)];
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
        let is_new = frame
            .before()
            .is_some_and(|it| it.store().revision() < revision.main);
        let source = (at.0, grid.tray + height / 2.0);
        let mut layers = vec![version.from(source).draw(drawing)];
        if seen == Some(revision) {
            // The fill is an object of its own, so that it lights up when the line arrives.
            let key = format!("seen-{revision}");
            let lit = if is_new {
                keyed(key, at).from(source)
            } else {
                on_arrival(key, at)
            };
            let shape = pill("solid", (0.0, 0.0), size, 10.0);
            layers.push(lit.class(colour).draw(vec![shape]));
        }
        let words = text(
            &format!("{class}{}", if seen == Some(revision) { " on" } else { "" }),
            (0.0, 0.0),
            value,
        );
        let label = keyed(format!("value-{revision}-{}", seen == Some(revision)), at).class(colour);
        let label = if is_new {
            label.from(source)
        } else {
            label.span((0.25, 0.4))
        };
        layers.push(label.draw(vec![words]));
        shapes.push(selectable_row(
            frame,
            row,
            at,
            size,
            layers.into_iter().collect(),
        ));
    }
    shapes
}
