//! A timer can fire only on a tick, so it fires before or after its deadline, depending on the rounding rule and on when
//! it starts.

use stage_kit::Picture;
use stage_kit::shapes::{arc, bar, disc, group, keyed, path, text, through};
use timers::{CoarseWheel, Rounding};
use timers_world::timers::{Event, RoundingErrors, START_BEATS, rounding};
use yew::Html;

use super::Frame;
use crate::labels::head;
use crate::timers::strings::signed;

/// The most ticks on the ruler. A longer delay begins to the left of it.
const TICKS_MAX: u64 = 5;

/// The start time and the firing time of one timer.
fn trial(errors: &RoundingErrors, rule: usize, offset: u64) -> (u64, u64) {
    let start = errors.now / errors.tick * errors.tick + offset;
    let fires = CoarseWheel::fires(errors.tick, Rounding::ALL[rule], start, errors.delay);
    (start, fires.unwrap_or(start + errors.delay))
}

/// The trial with the shortest wait. Its start or its deadline is on a tick, or just before one.
fn earliest(errors: &RoundingErrors, rule: usize) -> (u64, u64) {
    let (tick, rest) = (errors.tick, errors.delay % errors.tick);
    let trials = [0, tick - 1, tick - 1 - rest, (tick - rest) % tick]
        .map(|offset| trial(errors, rule, offset));
    trials
        .into_iter()
        .min_by_key(|(start, fires)| *fires as i64 - *start as i64)
        .unwrap_or_default()
}

pub(crate) fn draw(frame: &Frame) -> Picture {
    let lang = frame.lang;
    let errors = frame.history().take(40).find_map(|event| match event {
        Event::Coarse(errors) => Some(errors),
        _ => None,
    });
    let Some(errors) = errors else {
        return Picture::new(
            lang.say(
                "Try a tick and a delay with resolution 10 20.",
                "请用 resolution 10 20 试一组刻度和延时。",
            ),
            vec![head(
                frame,
                "ink",
                lang.say("A timer can fire only on a tick", "定时器只能在刻度上触发"),
            )],
        );
    };
    let (tick, delay) = (errors.tick, errors.delay);
    let beat = frame
        .beat()
        .and_then(|beat| START_BEATS.iter().position(|it| *it == beat.kind));
    let offset = beat.map(|it| [0, tick / 2, tick - 1][it]);
    let last = errors.now / tick + (delay + tick - 1).div_ceil(tick);
    let first = (errors.now / tick).max(last.saturating_sub(TICKS_MAX));
    let (left, right) = (
        frame.pick(52.0, 28.0),
        frame.size().0 - frame.pick(54.0, 30.0),
    );
    let x = |ms: u64| {
        left + (right - left) * ms.saturating_sub(first * tick) as f64
            / ((last - first) * tick) as f64
    };
    let (top, pitch, height) = frame.pick((56.0, 154.0, 30.0), (28.0, 92.0, 16.0));
    let bottom = top + 3.0 * pitch;
    let mut shapes = vec![head(
        frame,
        "ink",
        match offset {
            Some(_) => lang.say(
                format!("A {delay} ms timer can fire only on a tick"),
                format!("{delay} 毫秒的定时器只能在刻度上触发"),
            ),
            None => lang.say(
                format!("The earliest that a {delay} ms timer can fire"),
                format!("{delay} 毫秒的定时器最早何时触发"),
            ),
        },
    )];
    for at in (first..=last).map(|it| it * tick) {
        shapes.push(path(
            "plain line thin",
            through(&[(x(at), top + pitch * 0.3), (x(at), bottom)]),
        ));
        let label = if at < 10_000 && !frame.is_compact() {
            lang.say(format!("tick: {at} ms"), format!("刻度：{at} 毫秒"))
        } else if at < 10_000 {
            format!("{at} ms")
        } else {
            format!("…{:03}", at % 1000)
        };
        shapes.push(text("quiet", (x(at), bottom + 12.0), label));
    }
    for rule in 0..3 {
        let (start, fires) = offset.map_or_else(
            || earliest(errors, rule),
            |offset| trial(errors, rule, offset),
        );
        let (due, title, y) = (
            start + delay,
            top + pitch * (rule as f64 + 0.1),
            top + pitch * (rule as f64 + 0.56),
        );
        let error = fires as i64 - due as i64;
        let (class, words) = match error {
            ..0 => (
                "bad",
                lang.say(
                    format!("{} ms early", -error),
                    format!("提前 {} 毫秒", -error),
                ),
            ),
            0 => ("good", lang.say("on time", "准时").to_owned()),
            1.. => (
                "waits",
                lang.say(format!("{error} ms late"), format!("推迟 {error} 毫秒")),
            ),
        };
        let (from, to) = (x(fires.min(due)), x(fires.max(due)));
        let [least, most] = errors.off[rule].range.map(signed);
        shapes.extend([
            text(
                "start head halo",
                (frame.pick(14.0, 6.0), title),
                rounding(rule, lang),
            ),
            text(
                &format!("head halo coloured {class}"),
                (frame.size().0 * 0.46, title),
                words,
            ),
            bar(
                format!("wait-{rule}"),
                "c1 solid",
                (x(start), y),
                (from - x(start), height),
            ),
            bar(
                format!("error-{rule}"),
                &format!(
                    "{class} {}",
                    if error < 0 { "hollow dashed" } else { "solid" }
                ),
                (from, y),
                (to - from, height),
            ),
            keyed(format!("due-{rule}"), (x(due), y)).draw(vec![
                path(
                    "ink line thick",
                    through(&[(0.0, -2.0), (0.0, height + 7.0)]),
                ),
                text(
                    "small b halo",
                    (0.0, height + 15.0),
                    lang.say("due", "到期"),
                ),
            ]),
            keyed(format!("start-{rule}"), (x(start), y)).draw(
                match start >= first * tick && x(due) - x(start) > 40.0 {
                    true => vec![text(
                        "small quiet halo",
                        (0.0, height + 15.0),
                        lang.say("start", "启动"),
                    )],
                    false => Vec::new(),
                },
            ),
            keyed(format!("bell-{rule}"), (x(fires), y - height * 0.45))
                .class(class)
                .draw(vec![bell(height * 0.5)]),
        ]);
        if offset.is_none() {
            shapes.push(text(
                "end quiet halo",
                (frame.size().0 - frame.pick(14.0, 6.0), title),
                lang.say(
                    format!("{least} to {most} ms"),
                    format!("{least} 到 {most} 毫秒"),
                ),
            ));
        }
    }
    let caption = match offset {
        Some(offset) => {
            let [down, cut, up] = [0, 1, 2]
                .map(|rule| trial(errors, rule, offset))
                .map(|(start, fires)| fires.saturating_sub(start));
            lang.say(format!("Started {offset} ms after a tick, the timer waits {down}, {cut} or {up} ms, depending on the rule."), format!("在刻度之后 {offset} 毫秒启动，三种规则分别等待 {down}、{cut}、{up} 毫秒。"))
        }
        None => {
            let [down, cut, up] = errors.off.map(|it| delay as i64 + it.range[0]);
            lang.say(format!("The shortest wait is {down} ms when rounding down, {cut} when truncating, and {up} when rounding up."), format!("最短等待：向下取整 {down} 毫秒，截断 {cut} 毫秒，向上取整 {up} 毫秒。"))
        }
    };
    Picture::new(caption, shapes)
}

/// A bell around the origin: the moment at which a timer fires.
pub(super) fn bell(size: f64) -> Html {
    let mut edge = vec![(-size, size * 0.45)];
    edge.extend(arc((0.0, -size * 0.5), size * 0.68, -90.0, 90.0));
    edge.push((size, size * 0.45));
    group(
        "",
        vec![
            path("solid", through(&edge) + "Z"),
            disc("solid", (0.0, size * 0.6), size * 0.25),
        ],
    )
}

#[cfg(test)]
mod tests {
    use lesson::World;
    use timers_world::timers::{Command, TimerWorld};

    use super::*;

    #[test]
    fn the_earliest_trial_has_the_least_error_of_all_start_times() {
        for delay in 1..=31 {
            let events = TimerWorld::new(1).apply(&Command::Coarse { tick: 10, delay });
            let Ok([Event::Coarse(errors)]) = events.as_deref() else {
                panic!("{events:?}");
            };
            for rule in 0..3 {
                let (start, fires) = earliest(errors, rule);
                assert_eq!(
                    fires as i64 - (start + delay) as i64,
                    errors.off[rule].range[0],
                    "{delay} ms, rule {rule}"
                );
            }
        }
    }
}
