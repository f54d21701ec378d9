//! If every waiter watches the children, each release wakes them all, and the wake-ups stack up as a triangle. Watching the
//! predecessor wakes one.

use std::ops::Range;

use stage_kit::shapes::{
    Point, arrow, disc, group, headline, keyed, pill, rect, stroke, text, token,
};
use stage_kit::{Picture, selectable_over};
use yew::Html;
use zookeeper_world::zookeeper::{Event, LockQueue};

use super::{Frame, padlock};
use crate::zookeeper::{queues, strings};

/// The most waiters that are drawn.
const WAITERS_MAX: usize = 20;

/// The index of the waiter with this name: 0 for `w1`.
fn index(name: &str) -> Option<usize> {
    name.strip_prefix('w')?
        .parse::<usize>()
        .ok()?
        .checked_sub(1)
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let (world, lang) = (frame.world, frame.lang);
    let Some(queues) = world.queues() else {
        let shapes = vec![
            keyed("no-queue", (frame.size().0 / 2.0, frame.size().1 / 2.0))
                .class("plain")
                .draw(padlock(24.0)),
        ];
        return Picture::new(
            lang.say(
                "There is no queue yet. Start one with queue 5.",
                "还没有队列，请用 queue 5 创建。",
            ),
            shapes,
        );
    };
    let count = world.wake_ups().len();
    let latest = world.last_to_leave().and_then(index).unwrap_or(0);
    let first = (latest / WAITERS_MAX * WAITERS_MAX).min(count.saturating_sub(WAITERS_MAX));
    let shown = first..count.min(first + WAITERS_MAX);
    // The upper queue needs the room for its triangle.
    let split = match count > 8 {
        true => frame.pick(356.0, 204.0),
        false => frame.pick(306.0, 180.0),
    };
    let extents = [(2.0, split - 4.0), (split + 4.0, frame.size().1 - 2.0)];
    let shapes = (0..2).map(|strategy| {
        half(
            frame,
            &queues[strategy],
            strategy,
            shown.clone(),
            extents[strategy],
        )
    });
    let is_departure =
        frame.beat().is_some() || matches!(frame.last.first(), Some(Event::Left { .. }));
    Picture::new(caption(frame, queues, is_departure), shapes.collect())
        .slow(is_departure && count <= 8)
}

/// One of the two queues, with a dot above a waiter for each time that it woke.
fn half(
    frame: &Frame,
    queue: &LockQueue,
    strategy: usize,
    shown: Range<usize>,
    (top, bottom): (f64, f64),
) -> Html {
    let (world, lang, width) = (frame.world, frame.lang, frame.size().0);
    let (class, margin) = (["bad", "good"][strategy], frame.pick(20.0, 10.0));
    let pitch = (width - 2.0 * margin) / shown.len().max(4) as f64;
    let side = (pitch - 4.0).min(frame.pick(52.0, 32.0));
    let row = bottom - side / 2.0 - frame.pick(50.0, 27.0);
    let x = |waiter: usize| margin + pitch * (waiter.saturating_sub(shown.start) as f64 + 0.5);
    let (title, total) = (top + frame.pick(22.0, 13.0), top + frame.pick(56.0, 35.0));
    let mut shapes = vec![
        rect("rule", (2.0, top), (width - 4.0, bottom - top), 12.0),
        text(
            "start head",
            (margin, title),
            strings::strategy(queue, lang),
        ),
        headline(
            &format!("start coloured {class}"),
            (margin, total),
            queue.woken.to_string(),
            lang.say(
                if queue.woken == 1 {
                    "wake-up"
                } else {
                    "wake-ups"
                },
                "次唤醒",
            ),
        ),
    ];
    let count = world.wake_ups().len();
    if count > shown.len() {
        shapes.push(text(
            "end small quiet",
            (width - margin, title),
            format!("w{}–w{} / {count}", shown.start + 1, shown.end),
        ));
    }
    let most = shown
        .clone()
        .map(|it| world.wake_ups()[it][strategy])
        .max()
        .unwrap_or(0)
        .max(if strategy == 0 { shown.len() - 1 } else { 1 });
    let room = row - side / 2.0 - top - frame.pick(34.0, 22.0);
    let step = (room / most.max(1) as f64)
        .min(side * 0.55)
        .min(if count > 8 {
            frame.pick(12.0, 7.0)
        } else {
            28.0
        });
    let source = world
        .last_to_leave()
        .and_then(index)
        .filter(|it| shown.contains(it));
    // A spark that has already arrived would travel its route again.
    let is_new = frame
        .before()
        .is_some_and(|it| it.wake_ups() != world.wake_ups());
    let waiters = queue.waiters();
    for waiter in shown.clone() {
        let (name, at) = (format!("w{}", waiter + 1), (x(waiter), row));
        let (is_queued, is_woken) = (
            waiters.contains(&name.as_str()),
            queue.just_woken.contains(&name),
        );
        let wake_ups = world.wake_ups()[waiter][strategy];
        let base = row - side / 2.0 - 4.0;
        let dot = |level: usize| (at.0, base - step * (level as f64 + 0.5));
        if step < 4.0 {
            shapes.push(rect(
                &format!("{class} solid"),
                (at.0 - side / 4.0, base - step * wake_ups as f64),
                (side / 2.0, step * wake_ups as f64),
                0.0,
            ));
        } else {
            shapes.extend(
                (0..wake_ups - usize::from(is_woken))
                    .map(|level| disc(&format!("{class} solid"), dot(level), step * 0.43)),
            );
        }
        if let (Some(source), true) = (source, is_woken) {
            let route = swing(
                (x(source), row + side / 2.0),
                (at.0, row + side / 2.0),
                frame.pick(44.0, 23.0),
                width,
            );
            let key = format!("wake-{strategy}-{name}-{wake_ups}");
            let (way, span) = (format!("{key}-way"), (0.0, 0.75));
            shapes.push(if count <= 8 {
                arrow(way, class, &route, span)
            } else {
                stroke(way, class, &route, span)
            });
            let spark = keyed(key, dot(wake_ups - 1))
                .class(class)
                .from(route[0])
                .via(if is_new { &route[1..] } else { &[] });
            shapes.push(spark.draw(token(
                true,
                (step * 0.46).max(2.0),
                if step > 17.0 { "!" } else { "" },
            )));
        } else if is_woken {
            shapes.push(disc(
                &format!("{class} solid"),
                dot(wake_ups - 1),
                step * 0.43,
            ));
        }
        let (shape, letters) = match (is_queued, is_woken) {
            (false, _) => ("plain hollow dashed", "small quiet"),
            (_, true) => ("solid", "small b on"),
            _ => ("ink hollow", "small"),
        };
        let label = if side > 30.0 {
            name.clone()
        } else {
            (waiter + 1).to_string()
        };
        let mut square = vec![pill(shape, at, (side, side), side / 6.0)];
        square.extend((side >= 20.0).then(|| text(letters, at, label)));
        let drawing = group(class, square);
        shapes.push(
            match queue
                .recipe
                .waiters
                .get(&name)
                .filter(|_| is_queued && side >= 30.0)
            {
                Some(state) => selectable_over(
                    frame,
                    queues::waiter_id(queue.recipe.form, &name),
                    strings::waiter(&name, state, is_woken, lang),
                    pill("hit-area", at, (side + 2.0, side + 2.0), 6.0),
                    drawing,
                ),
                None => drawing,
            },
        );
    }
    if let Some(holder) = queue
        .holder()
        .and_then(index)
        .filter(|it| shown.contains(it))
    {
        let at = (x(holder) - side * 0.55, row - side * 0.45);
        shapes.push(
            keyed(format!("lock-{strategy}"), at)
                .class("ink")
                .draw(padlock(side * 0.15 + 1.5)),
        );
    }
    group("", shapes)
}

/// A curve below the row from one waiter to another. A longer one hangs lower.
fn swing(from: Point, to: Point, depth: f64, width: f64) -> Vec<Point> {
    let depth = depth * (0.3 + 0.7 * (to.0 - from.0).abs() / width);
    let point = |step: u8| {
        let share = f64::from(step) / 12.0;
        (
            from.0 + (to.0 - from.0) * share,
            from.1 + 4.0 * depth * share * (1.0 - share),
        )
    };
    (0..=12).map(point).collect()
}

fn caption(frame: &Frame, queues: &[LockQueue; 2], is_departure: bool) -> String {
    let lang = frame.lang;
    match frame.world.last_to_leave() {
        _ if frame.refusal().is_some() => lang
            .say(
                "The command is refused, so nothing changes.",
                "命令被拒绝，状态没有变化。",
            )
            .into(),
        Some(name) if is_departure => {
            let [all, one] = queues.each_ref().map(|it| it.just_woken.len());
            let what = match frame.last.first() {
                Some(Event::Left { dies: true, .. }) => lang.say("crashes", "宕机"),
                Some(Event::Left { held: false, .. }) => lang.say("gives up", "放弃等待"),
                _ => lang.say("releases the lock", "释放锁"),
            };
            lang.say(
                format!(
                    "{name} {what}, which wakes {all} in the upper queue and {one} in the lower."
                ),
                format!("{name} {what}，上面的队列唤醒 {all} 个，下面的唤醒 {one} 个。"),
            )
        }
        Some(_) => {
            let [all, one] = queues.each_ref().map(|it| it.woken);
            lang.say(format!("Total wake-ups: {all} when watching all children, and {one} when watching the predecessor."), format!("累计唤醒：监听子节点列表 {all} 次，监听前驱节点 {one} 次。"))
        }
        None => {
            let waiting = frame.world.wake_ups().len().saturating_sub(1);
            lang.say(
                format!("w1 holds the lock, with {waiting} waiting behind it."),
                format!("w1 持有锁，后面有 {waiting} 个客户端在等待。"),
            )
        }
    }
}
