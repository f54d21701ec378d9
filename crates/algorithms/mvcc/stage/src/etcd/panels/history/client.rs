//! The client's box below the history: its command, and what came back.

use mvcc::RangeRequest;
use mvcc_world::etcd::Operation;
use stage_kit::shapes::{Point, disc, fitted, identity, keyed, rect, text};
use yew::prelude::*;

use super::super::{Frame, call, chip, label, shortened, span};
use super::{Grid, on_arrival};
use crate::etcd::strings::escaped;

/// The client's box: its command, and what a read returned.
pub(super) fn tray(frame: &Frame, grid: &Grid, request: Option<&RangeRequest>) -> Vec<Html> {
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
            .span((0.4, 0.55))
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
        (None, Some(call)) if call.operation == Operation::Watch => {
            let mut watching = frame.world.watching().into_iter();
            let is_open = watching.any(|it| it.terminal == call.terminal.as_deref());
            if !is_open && store.compact_revision() > 0 {
                let words = lang.say(
                    "Watch cancelled: revision compacted",
                    "监听被取消：版本号已被压缩",
                );
                shapes.push(reply("head bad coloured", words.into()));
            }
        }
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
        .filter(|(_, key)| span(request).contains(key));
    let found = asked.filter_map(|(lane, _)| {
        Some((
            lane,
            store
                .backend()
                .row(grid.history(lane)?.get(grid.at)?.row())?,
        ))
    });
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
        let result = keyed(format!("result-{number}-{lane}"), at).class(identity(lane));
        let copy = keyed(format!("copy-{number}-{lane}"), at).class(identity(lane));
        let copy = copy.from((grid.x(row.kv.mod_revision.min(grid.last)), grid.y(lane)));
        let copy = copy
            .via(&[(x, grid.y(lane)), (x, grid.tray)])
            .span((0.33, 0.85));
        if row.kv.mod_revision < grid.at {
            let cut =
                on_arrival(format!("cut-{number}-{lane}"), (x, grid.y(lane))).class(identity(lane));
            shapes.push(cut.draw(vec![disc("solid rim", (0.0, 0.0), frame.pick(9.0, 6.0))]));
        }
        let small = frame.pick((56.0, 28.0), (40.0, 20.0));
        let carried = chip(true, small, "b", label(frame, &row.kv.value, small.0 - 4.0));
        shapes.push(
            result
                .span((0.8, 0.9))
                .draw(chip(true, size, "head", words)),
        );
        shapes.push(copy.transient().draw(carried));
    }
    // The present value is the contrast to a read of the past.
    if let [(lane, row)] = found[..]
        && grid
            .history(lane)
            .is_some_and(|it| it.modified() != row.revision())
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
        let contrast = keyed(
            format!("present-{number}"),
            (middle + side * (pitch / 2.0 + 8.0), y),
        );
        shapes.push(contrast.span((0.85, 1.0)).draw(vec![text(
            &format!("head {class}"),
            (0.0, 0.0),
            words,
        )]));
    }
    shapes
}
