//! The operations as bars, a lane per process, with the order that explains them.
//!
//! One SVG unit is one pixel, so that a drag maps to columns without measuring anything.

use history_worker::{Bar, COLUMNS, Handle, Request, Window};
use lesson::say;
use web_sys::Element;
use yew::prelude::*;

use super::{Drag, HistoryPage, Link, Message};
use crate::strings::Lang;

const COLUMN: i32 = 40;
/// The room for operations that began before the window.
const LEFT: i32 = 30;
/// The most room for a lane's name.
const NAME_MAX: i32 = 144;
const LANE: i32 = 56;
const BAR: i32 = 24;
/// The width of a character of a label.
const CHARACTER: i32 = 8;

/// The nearest number of columns to a distance in pixels.
pub(super) fn columns_in(pixels: i32) -> i32 {
    (pixels + COLUMN / 2).div_euclid(COLUMN)
}

/// The request that moves an operation or one of its ends by some columns.
pub(super) fn nudge(bar: &Bar, handle: Handle, by: i32) -> Option<Request> {
    let column = if handle == Handle::End {
        bar.end?
    } else {
        bar.start
    };
    Some(Request::Move(
        bar.operation,
        handle,
        column.checked_add_signed(by)?,
    ))
}

/// Scrolls a narrow screen to the violation.
pub(super) fn reveal(scroller: &NodeRef, window: &Window) {
    if let Some(scroller) = scroller.cast::<Element>() {
        let right = window
            .violation
            .map_or(0, |column| x(window, column) + 2 * COLUMN);
        scroller.set_scroll_left((names_width(window) + right - scroller.client_width()).max(0));
    }
}

/// The position of a column. Those outside the window are at its edges.
fn x(window: &Window, column: u32) -> i32 {
    let columns = i64::from(column) - i64::from(window.first);
    (LEFT + columns.clamp(-1, COLUMNS.into()) as i32 * COLUMN).max(LEFT - COLUMN / 2)
}

/// The width of the lanes' names, in either language.
fn names_width(window: &Window) -> i32 {
    let longest = window.lanes.iter().map(|it| it.chars().count()).max();
    (("process ".len() + longest.unwrap_or(0)) as i32 * CHARACTER).min(NAME_MAX) + 12
}

fn top(lane: u32) -> i32 {
    lane as i32 * LANE + 26
}

fn clipped(text: &str, pixels: i32) -> String {
    let room = (pixels / CHARACTER).max(2) as usize;
    match text.chars().count() > room {
        true => text.chars().take(room - 1).chain(['…']).collect(),
        false => text.to_owned(),
    }
}

pub(super) fn picture(page: &HistoryPage, window: &Window, lang: Lang, link: &Link) -> Html {
    let right = x(window, window.columns + 1);
    let (width, height) = (right + 12, top(window.lanes.len() as u32) - 16);
    let shown = u64::from(window.first) * 1000..u64::from(window.first + COLUMNS) * 1000;
    let mut points: Vec<(u32, i32, i32)> = Vec::new();
    for bar in &window.bars {
        if let Some((position, at)) = bar.point.filter(|(_, at)| shown.contains(at)) {
            let point = (
                position,
                LEFT + (at - shown.start) as i32 * COLUMN / 1000,
                top(bar.lane) + BAR / 2,
            );
            points.insert(points.partition_point(|it| it.0 < position), point);
        }
    }
    let line: String = points.iter().map(|(_, x, y)| format!("{x},{y} ")).collect();
    let lane = |lane: u32| {
        html! { <path class="hv-lane" d={format!("M0 {}H{right}", top(lane) + BAR / 2)} /> }
    };
    let name = |(lane, name): (u32, &String)| {
        html! { <text x="8" y={(top(lane) + 17).to_string()}>{ clipped(&say!(lang, "process {name}", "进程 {name}"), NAME_MAX) }</text> }
    };
    let names = names_width(window);
    // A position has room for two digits; the bar's description has all of it.
    let dot = |&(position, x, y): &(u32, i32, i32)| {
        html! {
            <>
                <circle cx={x.to_string()} cy={y.to_string()} r="10" />
                <text x={x.to_string()} y={(y + 4).to_string()}>{ position % 100 }</text>
            </>
        }
    };
    html! {
        <div class="hv-scroll" ref={page.scroller.clone()}><div>
            <svg class="hv-names" width={names.to_string()} height={height.to_string()} viewBox={format!("0 0 {names} {height}")} aria-hidden="true">
                { for (0..).zip(&window.lanes).map(name) }
            </svg>
            <svg width={width.to_string()} height={height.to_string()} viewBox={format!("0 0 {width} {height}")}
                role="group" aria-label={lang.say("Timeline of the operations", "操作的时间线")}
                onpointermove={link.callback(|event: PointerEvent| if event.buttons() == 0 { Message::Release } else { Message::Pull(event.client_x()) })}
                onpointerup={link.callback(|_| Message::Release)} onpointercancel={link.callback(|_| Message::Release)}>
                <g aria-hidden="true">{ for (0..window.lanes.len() as u32).map(lane) }<polyline class="hv-path" points={line} /></g>
                <g>{ for window.bars.iter().map(|it| bar(page, window, it, lang, link)) }</g>
                <g class="hv-order" aria-hidden="true">{ for points.iter().map(dot) }</g>
            </svg>
        </div></div>
    }
}

fn bar(page: &HistoryPage, window: &Window, bar: &Bar, lang: Lang, link: &Link) -> Html {
    let edge = x(window, window.columns + 1);
    let (left, right, y) = (
        x(window, bar.start),
        bar.end.map_or(edge, |end| x(window, end)),
        top(bar.lane),
    );
    let is_violation = bar.end.is_some() && bar.end == window.violation;
    let next = window
        .bars
        .iter()
        .filter(|it| it.lane == bar.lane && it.start > bar.start)
        .min_by_key(|it| it.start);
    let room = next.map_or(edge + 12, |next| x(window, next.start) - 4) - left;
    let mark = if is_violation { "✗ " } else { "" };
    let failed = if bar.has_failed {
        lang.say(" failed", " 失败")
    } else {
        ""
    };
    let description = match (bar.point, &bar.description) {
        (_, what) if is_violation => say!(
            lang,
            "{what}: no order explains it",
            "{what}：没有顺序能解释它"
        ),
        (Some((position, _)), what) => say!(
            lang,
            "{what}: number {position} in the order",
            "{what}：顺序中的第 {position} 个"
        ),
        (None, what) => what.clone(),
    };
    let operation = bar.operation;
    let part = |class: &'static str, handle, column, left: i32, width: i32| {
        let onpointerdown = link.callback(move |event: PointerEvent| {
            Message::Grab(Drag {
                operation,
                handle,
                column,
                x: event.client_x(),
                target: column,
            })
        });
        html! { <rect {class} x={left.to_string()} y={y.to_string()} width={width.to_string()} height={BAR.to_string()} rx="4" {onpointerdown} /> }
    };
    let moved = bar.clone();
    let onkeydown = link.batch_callback(move |event: KeyboardEvent| {
        let by = match event.key().as_str() {
            "ArrowLeft" if !event.alt_key() => -1,
            "ArrowRight" if !event.alt_key() => 1,
            _ => return None,
        };
        event.prevent_default();
        nudge(&moved, Handle::Whole, by).map(Message::Ask)
    });
    let class = classes!(
        "hv-bar",
        is_violation.then_some("hv-bad"),
        bar.has_failed.then_some("hv-failed"),
        bar.end.is_none().then_some("hv-unknown"),
        (page.selected == Some(operation)).then_some("hv-selected"),
    );
    html! {
        <g key={operation} {class} tabindex="0" role="button" aria-label={description.clone()} {onkeydown}
            onfocus={link.callback(move |_| Message::Select(operation))}>
            <title>{ description }</title>
            <text x={left.to_string()} y={(y - 6).to_string()}>{ clipped(&format!("{mark}{}{failed}", bar.label), room) }</text>
            { part("hv-body", Handle::Whole, bar.start, left, right - left) }
            { part("hv-end", Handle::Start, bar.start, left - 10, 18) }
            if let Some(end) = bar.end {
                { part("hv-end", Handle::End, end, right - 8, 18) }
            }
        </g>
    }
}
