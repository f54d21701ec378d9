//! A worker builds each ID locally from its clock, its worker ID and a counter that restarts every millisecond.

use ids::Parts;
use ids_world::ids::{Event, IdWorld};
use stage_kit::shapes::{Point, fitted, group, keyed, pill, text};
use stage_kit::{Frame, Picture};
use yew::prelude::*;

use super::pieces::{self, COLOURS};
use super::ribbon;
use crate::ids::view::View;

const ROWS_MAX: usize = 7;

/// The centre and the width of each field's column.
fn columns(frame: &Frame<IdWorld>) -> [Point; 3] {
    frame.pick(
        [(127.0, 210.0), (301.0, 130.0), (435.0, 130.0)],
        [(62.0, 112.0), (158.0, 76.0), (236.0, 76.0)],
    )
}

/// The ribbon with the bits of `id`, and the heading of each column.
fn headings(frame: &Frame<IdWorld>, id: Option<i64>, columns: [Point; 3]) -> Vec<Html> {
    let (band, end, y) = frame.pick(((30.0, 60.0), 104.0, 120.0), ((4.0, 22.0), 42.0, 52.0));
    let (lang, bits) = (frame.lang, ribbon::bits(frame.world.layout()));
    let mut shapes = vec![ribbon::draw(frame, id, band, columns, end)];
    let title = lang.say("One 64-bit ID", "一个 64 位的 ID");
    shapes.extend((!frame.is_compact()).then(|| text("head", (frame.size().0 / 2.0, 15.0), title)));
    for (index, name) in pieces::field_names(lang).into_iter().enumerate() {
        shapes.push(text("b", (columns[index].0, y), name));
        let words = lang.say(
            format!("{} bits", bits[index]),
            format!("{} 位", bits[index]),
        );
        shapes.extend(
            (!frame.is_compact()).then(|| text("quiet", (columns[index].0, y + 18.0), words)),
        );
    }
    shapes
}

pub(super) fn draw(frame: &Frame<IdWorld>) -> Picture {
    if let Some(event @ Event::About(id, _)) = frame.last.last() {
        return inspected(frame, *id, event.lists_encodings());
    }
    let (world, lang, columns) = (frame.world, frame.lang, columns(frame));
    let (ids, view) = (world.issued(), View::of(world));
    let mut shapes = headings(frame, ids.last().map(|it| it.id), columns);
    let latest = ids
        .last()
        .and_then(|it| world.processes().get_key_value(&it.by));
    let maker = latest.or(world.processes().iter().next());
    let (source, height) = frame.pick((184.0, 52.0), (80.0, 32.0));
    let beside = frame.pick(510.0, 280.0);
    if let Some((name, process)) = maker {
        let generator = &process.generator;
        let clock = world.now().saturating_add(process.skew);
        let count = ids
            .last()
            .filter(|it| it.process == process.number)
            .map_or(0, |it| it.parts.step);
        for (index, value) in [clock, generator.node(), count].into_iter().enumerate() {
            let ((x, width), icon) = (columns[index], if index == 0 { height * 0.6 } else { 0.0 });
            let label = pieces::digits(value, frame.pick(30.0, 20.0), width - icon - 8.0);
            let mut own = vec![
                pill(
                    "hollow thick",
                    (x, source),
                    (width - 4.0, height),
                    height / 2.0,
                ),
                text("big", (x + icon / 2.0, source), label),
            ];
            own.extend((index == 0).then(|| {
                pieces::clock_face((x - width / 2.0 + height * 0.56, source), height * 0.3)
            }));
            shapes.push(group(COLOURS[index], own));
        }
        shapes.push(text(
            "b start",
            (beside, source - 9.0),
            fitted(
                &format!("{} {name}", lang.say("worker", "节点")),
                13.0,
                105.0,
            ),
        ));
        shapes.push(text(
            "quiet start",
            (beside, source + 9.0),
            lang.say("no coordination", "无需协调"),
        ));
    } else {
        shapes.push(text(
            "head quiet",
            (frame.size().0 / 2.0, source),
            lang.say("Start a worker: start a", "启动一个节点：start a"),
        ));
    }
    let blocked = maker.and_then(|it| it.1.queue).filter(|it| it.calls > 0);
    let first = ids
        .len()
        .saturating_sub(ROWS_MAX - usize::from(blocked.is_some()));
    let (top, room) = frame.pick((228.0, 322.0), (104.0, 220.0));
    let pitch = room / (ids.len() - first + usize::from(blocked.is_some())).max(4) as f64;
    let y = |position: usize| top + ((position - first) as f64 + 0.5) * pitch;
    for (position, issued) in ids.iter().enumerate().skip(first) {
        let span = pieces::arrival(frame, position);
        let part = |(index, value): (usize, i64)| {
            let (x, width) = columns[index];
            let part = keyed(format!("id-{position}-{index}"), (x, y(position)))
                .from((x, source))
                .span(span);
            part.draw(vec![pieces::field(
                index,
                value,
                (0.0, 0.0),
                (width, pitch - frame.pick(8.0, 4.0)),
            )])
        };
        let mut row: Vec<Html> = pieces::values(issued.parts)
            .into_iter()
            .enumerate()
            .map(part)
            .collect();
        let number = pieces::digits(issued.id, frame.pick(16.0, 12.0), frame.pick(176.0, 92.0));
        let class = if issued.earlier.is_some() {
            "bad coloured"
        } else {
            ""
        };
        let number = text(
            &format!("{} start {class}", frame.pick("head", "b")),
            (0.0, 0.0),
            format!("= {number}"),
        );
        row.push(
            keyed(format!("id-{position}"), (beside, y(position)))
                .span((span.1 - 0.15, span.1))
                .draw(vec![number]),
        );
        let area = (
            (frame.size().0 / 2.0, y(position)),
            (frame.size().0 - 8.0, pitch - 1.0),
        );
        shapes.push(pieces::selectable_id(
            frame,
            &view,
            position,
            area,
            row.into_iter().collect(),
        ));
    }
    if let Some(queue) = blocked {
        let (calls, until) = (lesson::plural(queue.calls as usize, "call"), queue.until);
        let words = lang.say(
            format!("{calls} blocked until {until}"),
            format!("{} 次调用阻塞到 {until}", queue.calls),
        );
        let (left, right) = (
            columns[0].0 - columns[0].1 / 2.0,
            columns[2].0 + columns[2].1 / 2.0,
        );
        let words = text(
            "head coloured",
            (0.0, 0.0),
            fitted(&words, frame.pick(16.0, 13.0), right - left),
        );
        let frame = pill(
            "hollow dashed",
            (0.0, 0.0),
            (right - left, pitch - 8.0),
            6.0,
        );
        shapes.push(
            keyed("blocked", ((left + right) / 2.0, y(ids.len())))
                .class("waits")
                .span((0.8, 1.0))
                .draw(vec![frame, words]),
        );
    }
    Picture::new(pieces::caption(frame), shapes).slow(pieces::has_many_arrivals(frame))
}

/// An ID that was asked about. As text, it is followed by what a JavaScript number makes of it.
fn inspected(frame: &Frame<IdWorld>, id: i64, is_as_text: bool) -> Picture {
    let (lang, layout, centre) = (frame.lang, frame.world.layout(), frame.size().0 / 2.0);
    let columns = frame.pick(
        [(190.0, 336.0), (444.0, 164.0), (612.0, 164.0)],
        [(100.0, 188.0), (242.0, 92.0), (338.0, 92.0)],
    );
    let mut shapes = headings(frame, Some(id), columns);
    let (top, pitch, height, below) =
        frame.pick((200.0, 210.0, 60.0, 64.0), (86.0, 138.0, 34.0, 38.0));
    let rounded = Some(id as f64 as i64).filter(|it| is_as_text && *it != id);
    let parts = |id| pieces::values(layout.parts(id));
    for (row, shown) in [id].into_iter().chain(rounded).enumerate() {
        let y = top + row as f64 * pitch;
        for (index, value) in parts(shown).into_iter().enumerate() {
            let (x, width) = columns[index];
            let mut own = vec![pieces::field(index, value, (0.0, 0.0), (width, height))];
            own.extend((value != parts(id)[index]).then(|| {
                pill(
                    "bad line thick",
                    (0.0, 0.0),
                    (width + 2.0, height + 6.0),
                    7.0,
                )
            }));
            shapes.push(
                keyed(format!("part-{row}-{index}"), (x, y))
                    .from((x, top))
                    .draw(own),
            );
        }
        shapes.push(text(
            if row == 0 { "big" } else { "big bad coloured" },
            (centre, y + below),
            shown.to_string(),
        ));
    }
    let Parts { time, node, step } = layout.parts(id);
    let caption = match rounded {
        Some(rounded) => {
            let words = lang.say(
                "As a JavaScript number: a different ID",
                "作为 JavaScript 数字：成了另一个 ID",
            );
            shapes.push(text(
                "head bad coloured",
                (centre, top + pitch - below * 0.85),
                words,
            ));
            lang.say(
                format!("JavaScript rounds this ID to {rounded}"),
                format!("JavaScript 把这个 ID 舍入成 {rounded}"),
            )
        }
        None => lang.say(
            format!("This ID holds timestamp {time}, worker ID {node} and sequence {step}"),
            format!("这个 ID 的时间戳是 {time}，机器 ID 是 {node}，序列号是 {step}"),
        ),
    };
    Picture::new(pieces::sentence(lang, &caption), shapes)
}
