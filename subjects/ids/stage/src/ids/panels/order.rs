//! IDs sort only roughly by time: within a millisecond the worker ID decides, and a skewed clock moves an ID further.

use ids::Parts;
use ids_world::ids::{Event, IdWorld};
use small_sort::SmallSort;
use stage_kit::shapes::{Point, arrow, fitted, headline, keyed, text};
use stage_kit::{Frame, Picture};
use yew::prelude::*;

use super::pieces;
use crate::ids::view::View;

const IDS_MAX: usize = 6;

/// An ID around the origin, with its timestamp above its other two fields.
fn card(parts: Parts, (width, height): Point) -> Vec<Html> {
    vec![
        pieces::field(0, parts.time, (0.0, -height / 4.0), (width, height / 2.0)),
        pieces::field(
            1,
            parts.node,
            (-width / 4.0, height / 4.0),
            (width / 2.0, height / 2.0),
        ),
        pieces::field(
            2,
            parts.step,
            (width / 4.0, height / 4.0),
            (width / 2.0, height / 2.0),
        ),
    ]
}

pub(super) fn draw(frame: &Frame<IdWorld>) -> Picture {
    let (world, lang, width) = (frame.world, frame.lang, frame.size().0);
    let (ids, view) = (world.issued(), View::of(world));
    let shown = &view.columns[view.columns.len().saturating_sub(IDS_MAX)..];
    if shown.is_empty() {
        return pieces::hint(
            frame,
            "No IDs yet: start a, then next a",
            "还没有 ID：先 start a，再 next a",
        );
    }
    let mut sorted = shown.to_vec();
    sorted.small_sort_by_key(|&position| ids[position].id);
    let pitch = (width - frame.pick(30.0, 6.0)) / shown.len().max(5) as f64;
    let x = |place: usize| frame.pick(15.0, 3.0) + (place as f64 + 0.5) * pitch;
    let size = (pitch - frame.pick(22.0, 8.0), frame.pick(76.0, 44.0));
    let (upper, lower) = frame.pick((160.0, 410.0), (84.0, 240.0));
    let (left, off) = (frame.pick(26.0, 7.0), size.1 / 2.0);
    let mut shapes = vec![
        text(
            "head start",
            (left, upper - off - frame.pick(78.0, 50.0)),
            lang.say("Generated at (true time)", "生成时刻（真实时间）"),
        ),
        text(
            "head start",
            (left, lower + off + frame.pick(22.0, 14.0)),
            lang.say("Sorted by ID", "按 ID 排序"),
        ),
    ];
    let mut skewed = world.processes().iter().filter(|it| it.1.skew != 0);
    if let Some((name, process)) = skewed.next() {
        let (name, skew) = (fitted(name, 13.0, 36.0), process.skew);
        let words = lang.say(
            format!("{name}'s clock: {skew:+} ms"),
            format!("{name} 的时钟：{skew:+} 毫秒"),
        );
        let at = (width - left, upper - off - frame.pick(78.0, 50.0));
        shapes.push(text(
            "waits coloured b end",
            at,
            fitted(&words, 12.0, width * 0.44),
        ));
    }
    for (place, &position) in shown.iter().enumerate() {
        let (issued, at) = (&ids[position], (x(place), upper));
        let rank = sorted
            .iter()
            .position(|it| *it == position)
            .unwrap_or(place);
        let class = if issued.overtakes.is_some() {
            "bad thick"
        } else {
            "plain"
        };
        let route = [(at.0, upper + off + 3.0), (x(rank), lower - off - 3.0)];
        shapes.push(arrow(
            format!("line-{position}-{place}-{rank}"),
            class,
            &route,
            (0.2, 1.0),
        ));
        let time = pieces::digits(issued.at, 13.0, size.0);
        shapes.push(text(
            "b",
            (at.0, upper - off - frame.pick(38.0, 27.0)),
            time,
        ));
        let by = lang.say(format!("by {}", issued.by), format!("由 {}", issued.by));
        shapes.push(text(
            "quiet",
            (at.0, upper - off - frame.pick(17.0, 11.0)),
            fitted(&by, 13.0, size.0),
        ));
        let made = keyed(format!("made-{position}"), at)
            .span((0.0, 0.3))
            .draw(card(issued.parts, size));
        shapes.push(pieces::selectable_id(
            frame,
            &view,
            position,
            (at, (size.0 + 4.0, size.1 + 4.0)),
            made,
        ));
        let copy = keyed(format!("sorted-{position}"), (x(rank), lower)).from(at);
        shapes.push(copy.span((0.2, 1.0)).draw(card(issued.parts, size)));
    }
    let count = shown
        .iter()
        .filter(|it| ids[**it].overtakes.is_some())
        .count();
    let class = if count > 0 { "bad coloured b" } else { "b" };
    let words = lang.say(
        format!("of {} out of order", shown.len()),
        format!("个乱序，共 {} 个", shown.len()),
    );
    shapes.push(headline(
        class,
        (width / 2.0, frame.pick(522.0, 308.0)),
        count.to_string(),
        &words,
    ));
    let caption = match frame.last.last() {
        Some(Event::Sum {
            ids, overtaking, ..
        }) => {
            let words = lang.say(
                format!("Of {ids} IDs, {overtaking} sort before one that was generated earlier"),
                format!("{ids} 个 ID 中，有 {overtaking} 个排在更早生成的 ID 之前"),
            );
            pieces::sentence(lang, &words)
        }
        _ => pieces::caption(frame),
    };
    Picture::new(caption, shapes)
}
