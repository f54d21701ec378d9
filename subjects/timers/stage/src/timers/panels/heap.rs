//! A heap keeps only its earliest deadline in place. Adding or firing a timer sifts one timer along one path.

use stage_kit::Picture;
use stage_kit::shapes::{Point, disc, group, keyed, mix, path, pill, text, text_width, through};
use timers::TimerEntry;
use timers_world::timers::{SIFT_BEATS, TimerWorld};
use yew::Html;

use super::{Frame, face, selectable, timer_key};
use crate::labels::{clock, head, refused};
use crate::timers::location::{BINARY_MAX, Location};
use crate::timers::strings::deadline;

/// How the last change moved one timer through the heap.
struct Sift {
    /// The array before the first swap.
    start: Vec<TimerEntry>,
    /// The indexes that the timer passes.
    path: Vec<usize>,
    /// The former root, if the timer sifts down.
    fired: Option<TimerEntry>,
}

fn parent(index: usize) -> Option<usize> {
    Some(index.checked_sub(1)? / 2)
}

impl Sift {
    fn of(world: &TimerWorld) -> Option<Sift> {
        let (after, mut start) = (
            world.binary().queue().array(),
            world.before().binary.clone(),
        );
        if after.len() > BINARY_MAX {
            return None;
        }
        let upwards = |from: usize| std::iter::successors(Some(from), |it| parent(*it));
        if after.len() == start.len() + 1 {
            let end = after.iter().position(|it| !start.contains(it))?;
            let path = upwards(start.len()).take_while(|it| *it >= end).collect();
            start.push(after[end]);
            return Some(Sift {
                start,
                path,
                fired: None,
            });
        }
        if start.len() != after.len() + 1 || start[0].deadline > world.now() {
            return None;
        }
        let fired = Some(start.swap_remove(0));
        let end = after.iter().position(|it| *it == start[0])?;
        let mut path: Vec<usize> = upwards(end).collect();
        path.reverse();
        Some(Sift { start, path, fired })
    }

    fn timer(&self) -> TimerEntry {
        self.start[self.path[0]]
    }

    fn swaps(&self) -> usize {
        self.path.len() - 1
    }
}

fn place(frame: &Frame, index: usize) -> Point {
    let level = (index + 1).ilog2();
    let (top, step) = frame.pick((92.0, 104.0), (50.0, 59.0));
    let share = ((index + 1 - (1 << level)) as f64 + 0.5) / f64::from(1 << level);
    (frame.size().0 * share, top + step * f64::from(level))
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let (world, lang, sift) = (frame.world, frame.lang, Sift::of(frame.world));
    let all = world.binary().queue().array();
    let mut array = all[..all.len().min(BINARY_MAX)].to_vec();
    let beat = frame
        .beat()
        .and_then(|beat| SIFT_BEATS.iter().position(|it| *it == beat.kind));
    let swaps = sift
        .as_ref()
        .map_or(0, |it| beat.unwrap_or(usize::MAX).min(it.swaps()));
    let radius = frame.pick(29.0, 16.0);
    let mut shapes = vec![clock(frame, world.now())];
    let edge =
        |class: &str, a: usize, b: usize| path(class, through(&[place(frame, a), place(frame, b)]));
    shapes.extend((1..array.len()).map(|it| edge("plain line thin", it, (it - 1) / 2)));
    if let Some(sift) = &sift {
        array.clone_from(&sift.start);
        let moving = deadline(sift.timer().deadline);
        let mut label = |class: &str, from: usize, to: usize, words: String| {
            shapes.push(edge(class, from, to));
            let at = mix(place(frame, from), place(frame, to), 0.5);
            shapes.push(pill(
                "paper",
                at,
                (
                    text_width(&words, frame.pick(16.0, 13.0)) + 6.0,
                    frame.pick(22.0, 16.0),
                ),
                8.0,
            ));
            shapes.push(text("head", at, words));
        };
        for pair in sift.path.windows(2).take(swaps) {
            let sign = if sift.fired.is_some() { ">" } else { "<" };
            label(
                "c2 line band",
                pair[0],
                pair[1],
                format!("{moving} {sign} {}", deadline(array[pair[1]].deadline)),
            );
            array.swap(pair[0], pair[1]);
        }
        let end = sift.path[swaps];
        if let (Some(above), None, None) = (parent(end), sift.fired, beat) {
            label(
                "c2 line dashed",
                end,
                above,
                format!("{moving} ≥ {}", deadline(array[above].deadline)),
            );
        }
        if let Some(fired) = sift.fired {
            let at = (frame.size().0 - frame.pick(70.0, 40.0), place(frame, 0).1);
            shapes.push(
                keyed(timer_key(&fired), at)
                    .class("good")
                    .span((0.0, 0.5))
                    .draw(face(fired.deadline, radius, true)),
            );
            shapes.push(text(
                "b good coloured",
                (at.0, at.1 + radius + 12.0),
                lang.say("fired", "已触发"),
            ));
        }
    }
    shapes.push(text(
        "start quiet",
        (frame.pick(14.0, 6.0), place(frame, 0).1 - 8.0),
        lang.say("deadlines", "到期时间"),
    ));
    let cell = (frame.size().0 - 12.0) / array.len().max(8) as f64;
    let (row, height) = frame.pick((494.0, 48.0), (286.0, 28.0));
    for (index, timer) in array.iter().enumerate() {
        let (at, slot) = (
            place(frame, index),
            (6.0 + cell * (index as f64 + 0.5), row),
        );
        let is_moving = sift.as_ref().is_some_and(|it| it.timer() == *timer);
        let is_on_path = sift
            .as_ref()
            .is_some_and(|it| it.path[..=swaps].contains(&index));
        let class = if is_on_path { "c2" } else { "c1" };
        let node =
            keyed(timer_key(timer), at)
                .class(class)
                .draw(face(timer.deadline, radius, is_moving));
        shapes.push(selectable(
            frame,
            Location::Binary(index),
            at,
            (2.0 * radius + 2.0, 2.0 * radius + 2.0),
            node,
        ));
        let (shape, ink) = if is_moving {
            ("solid", "b on")
        } else {
            ("hollow", "b")
        };
        let mut body = vec![pill(shape, (0.0, 0.0), (cell - 5.0, height), 5.0)];
        let label = deadline(timer.deadline);
        body.extend((label.len() as f64 * 8.5 < cell).then(|| text(ink, (0.0, 0.0), label)));
        shapes.push(
            keyed(format!("cell-{}", timer_key(timer)), slot)
                .class(class)
                .draw(body),
        );
        shapes.push(text(
            "small quiet",
            (slot.0, row + height / 2.0 + 12.0),
            index.to_string(),
        ));
    }
    shapes.push(text(
        "start quiet",
        (10.0, row - height / 2.0 - 12.0),
        lang.say("array", "数组"),
    ));
    shapes.push(match all.len() {
        0..BINARY_MAX => disc("plain line thin dashed", place(frame, all.len()), radius),
        BINARY_MAX => Html::default(),
        more => text(
            "end b",
            (frame.size().0 - 10.0, row - height / 2.0 - 12.0),
            format!("+{}", more - BINARY_MAX),
        ),
    });
    let words = match &sift {
        Some(sift) => {
            let (moving, plural) = (
                deadline(sift.timer().deadline),
                if swaps == 1 { "" } else { "s" },
            );
            match sift.fired {
                _ if sift.swaps() == 0 => lang
                    .say(
                        "The earliest deadline is at the root",
                        "最早的到期时间在堆顶",
                    )
                    .to_owned(),
                Some(_) => lang.say(
                    format!("{moving} sifts down one path: {swaps} swap{plural}"),
                    format!("{moving} 沿一条路径下沉，交换 {swaps} 次"),
                ),
                None => lang.say(
                    format!("{moving} sifts up one path: {swaps} swap{plural}"),
                    format!("{moving} 沿一条路径上浮，交换 {swaps} 次"),
                ),
            }
        }
        None => lang
            .say(
                "The earliest deadline is at the root",
                "最早的到期时间在堆顶",
            )
            .to_owned(),
    };
    shapes.push(head(frame, "ink", words));
    Picture::new(caption(frame, sift.as_ref(), beat), vec![group("", shapes)])
}

fn caption(frame: &Frame, sift: Option<&Sift>, beat: Option<usize>) -> String {
    let lang = frame.lang;
    if frame.refusal().is_some() {
        return refused(lang);
    }
    let Some(root) = frame.world.binary().next_deadline().map(deadline) else {
        return lang
            .say(
                "The heap is empty. Add a timer with add 1 50.",
                "堆是空的，请用 add 1 50 添加定时器。",
            )
            .into();
    };
    let Some(sift) = sift else {
        return lang.say(
            format!("The earliest deadline, {root}, is at the root."),
            format!("最早的到期时间 {root} 在堆顶。"),
        );
    };
    let (moving, end) = (deadline(sift.timer().deadline), sift.path[sift.swaps()]);
    match (beat.map(|it| it.min(sift.swaps())), sift.fired.map(|it| deadline(it.deadline))) {
        (Some(0), None) => lang.say(format!("The new deadline, {moving}, is appended to the array."), format!("新的到期时间 {moving} 追加到数组末尾。")),
        (Some(0), Some(fired)) => lang.say(format!("The root, {fired}, fires, and the last element, {moving}, fills the gap."), format!("堆顶的 {fired} 触发，末尾的 {moving} 补上空位。")),
        (Some(swaps), fired) => {
            let other = deadline(sift.start[sift.path[swaps]].deadline);
            match fired {
                None => lang.say(format!("{moving} is earlier than its parent, {other}, so they swap."), format!("{moving} 早于父节点 {other}，两者交换。")),
                Some(_) => lang.say(format!("{moving} is later than its earlier child, {other}, so they swap."), format!("{moving} 晚于较早的子节点 {other}，两者交换。")),
            }
        }
        (None, _) => lang.say(format!("{moving} settles at index {end}, and the earliest deadline, {root}, is at the root."), format!("{moving} 停在下标 {end}，最早的到期时间 {root} 在堆顶。")),
    }
}
