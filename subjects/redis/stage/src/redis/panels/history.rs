//! A time line with a lane per client: how long it held the lock, and how much longer it believed so.

use redis_world::redis::{Grant, seconds};
use stage_kit::shapes::{bar, fitted, group, keyed, path, text, text_width, through};
use yew::Html;

use super::Frame;
use super::lock::{CLIENTS_MAX, Lock, colour};

/// The shortest period that the time line covers. It doubles until the present fits.
const SPAN_MS: i64 = 3200;

/// The acquisition that begins the latest run of handovers.
fn start(lock: &Lock) -> i64 {
    let mut grants = lock.grants.iter().rev().take(CLIENTS_MAX).map(|it| it.1);
    let latest = grants.next().map_or(0, |it| it.from);
    let earlier =
        |from: i64, grant: &Grant| match grant.ended.is_some_and(|end| from - end > SPAN_MS) {
            true => Err(from),
            false => Ok(grant.from),
        };
    grants.try_fold(latest, earlier).unwrap_or_else(|from| from)
}

/// Draws the time line from `top` to the bottom of the box.
pub(super) fn draw(frame: &Frame, lock: &Lock, top: f64) -> Html {
    let (now, start, lang) = (frame.world.now(), start(lock), frame.lang);
    let zoom = ((now - start) as u64)
        .div_ceil(SPAN_MS as u64)
        .next_power_of_two() as i64;
    let (left, right) = (
        frame.pick(44.0, 26.0),
        frame.size().0 - frame.pick(24.0, 14.0),
    );
    let axis = frame.size().1 - frame.pick(28.0, 21.0);
    let x = |ms: i64| {
        left + (right - left) * ((ms - start) as f64 / (SPAN_MS * zoom) as f64).clamp(0.0, 1.0)
    };
    let mut shapes = vec![path(
        "plain line thin",
        through(&[(left, axis), (right, axis)]),
    )];
    let step = 1000 * zoom;
    for ms in (0..5)
        .map(|it| (start / step + it) * step)
        .filter(|ms| (start..=start + SPAN_MS * zoom).contains(ms))
    {
        shapes.push(path(
            "plain line thin",
            through(&[(x(ms), axis), (x(ms), axis + 4.0)]),
        ));
        shapes.push(text(
            "small quiet",
            (x(ms).min(right - 8.0), axis + frame.pick(15.0, 11.0)),
            format!("{} s", seconds(ms)),
        ));
    }
    let pitch = (axis - top) / lock.clients.len() as f64;
    let height = (pitch * 0.48).min(34.0);
    let label = |class: &str, words: &str, (from, to): (i64, i64), y: f64, room: f64| {
        let fits = room >= 14.0 && text_width(words, 12.0) + 4.0 < x(to) - x(from);
        fits.then(|| {
            text(
                &format!("small b {class}"),
                ((x(from) + x(to)) / 2.0, y),
                words,
            )
        })
    };
    for (row, name) in lock.clients.iter().enumerate() {
        let y = top + pitch * row as f64 + pitch * 0.42;
        let lane = |key: String, class: &str, (from, to): (i64, i64)| {
            bar(key, class, (x(from), y), (x(to) - x(from), height))
        };
        let pauses = frame
            .world
            .clients()
            .get(*name)
            .map_or(&[][..], |it| &it.pauses);
        let middle = y + height / 2.0;
        shapes.push(text(
            "b",
            (left / 2.0, middle),
            fitted(name, 12.0, left - 4.0),
        ));
        for (index, grant) in lock.grants.iter().filter(|it| it.1.by == *name) {
            let class = colour(name);
            let until = grant.limits.last().and_then(|it| it.1).unwrap_or(i64::MAX);
            let held = (grant.from, grant.ended.unwrap_or(now));
            let stale = (held.1, grant.believed_until().unwrap_or(now).max(held.1));
            shapes.push(lane(
                format!("lease-{index}"),
                &format!("{class} tint"),
                (grant.from, grant.ended.unwrap_or(until)),
            ));
            shapes.push(lane(
                format!("held-{index}"),
                &format!("{class} solid"),
                held,
            ));
            shapes.push(lane(format!("stale-{index}"), "bad hollow dashed", stale));
            if grant.ended.is_none()
                && until < i64::MAX
                && x(until) - x(now) > 44.0
                && height >= 14.0
            {
                shapes.push(text("end small b", (x(until) - 6.0, middle), "TTL"));
            }
            let renewals = grant.limits[1..]
                .iter()
                .rev()
                .take(24)
                .filter(|it| it.0 > start);
            shapes.extend(
                renewals.map(|it| path("rim", through(&[(x(it.0), y), (x(it.0), y + height)]))),
            );
            if let [_, .., (renewed, _)] = grant.limits[..] {
                let at = (x(renewed).clamp(left + 30.0, right - 30.0), y - 9.0);
                let has_room = pitch > 40.0
                    && renewed > start
                    && pauses
                        .last()
                        .is_none_or(|it| it.1.is_some_and(|end| end < grant.from));
                shapes.extend(
                    has_room.then(|| text("small b halo", at, lang.say("renewed", "续约"))),
                );
            } else {
                shapes.extend(label(
                    &format!("{class} on"),
                    lang.say("holds the lock", "持有锁"),
                    held,
                    middle,
                    height,
                ));
            }
            shapes.extend(label(
                "bad coloured",
                lang.say(frame.pick("only believes so", "believes"), "自以为持有"),
                stale,
                middle,
                height,
            ));
        }
        for (index, (from, to)) in pauses.iter().enumerate().rev().take(4) {
            let pause = (*from, to.unwrap_or(now));
            shapes.push(bar(
                format!("pause-{name}-{index}"),
                "waits solid",
                (x(pause.0), y - 6.0),
                (x(pause.1) - x(pause.0), 3.0),
            ));
            shapes.extend(label(
                "waits coloured",
                lang.say("paused", "停顿"),
                pause,
                y - 14.0,
                pitch * 0.42 - 3.0,
            ));
        }
    }
    // From the latest acquisition on, all the clients that still believe are inside together.
    let believed = lock.believed();
    if let (Some(from), true) = (believed.iter().map(|it| it.from).max(), believed.len() > 1) {
        shapes.insert(
            0,
            bar(
                "overlap",
                "bad tint",
                (x(from), top),
                (x(now) - x(from), axis - top),
            ),
        );
    }
    shapes.push(keyed("now", (x(now), top)).draw(vec![path(
        "ink line",
        through(&[(0.0, 0.0), (0.0, axis - top)]),
    )]));
    group("", shapes)
}
