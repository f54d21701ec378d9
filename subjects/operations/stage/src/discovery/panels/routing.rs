//! Requests follow the clients' lists, not the truth: they fail for as long as a list holds a dead instance, or lacks the
//! healthy ones.

use discovery::{HISTORY_MS, SLOT_MS, Snapshot};
use lesson::Lang;
use operations_world::discovery::words;
use stage_kit::Picture;
use stage_kit::shapes::{bar, headline, keyed, path, rect, text, text_width, through};
use yew::Html;

use super::{Frame, caption::caption, service};

/// The requests that both clients send in one slot of the history.
const SLOT_REQUESTS: f64 =
    (discovery::CLIENTS as u64 * SLOT_MS / discovery::REQUEST_INTERVAL_MS) as f64;

pub(in crate::discovery) fn draw(frame: &Frame) -> Picture {
    let shapes = [chart(frame), service::draw(frame)].concat();
    Picture::new(caption(frame), shapes).slow(has_time_passed(frame))
}

pub(super) fn has_time_passed(frame: &Frame) -> bool {
    let now_ms = frame.world.service().now_ms();
    frame
        .before()
        .is_some_and(|before| before.service().now_ms() + SLOT_MS < now_ms)
}

/// The requests over time, under a band for each period in which the registry was wrong or down.
pub(super) fn chart(frame: &Frame) -> Vec<Html> {
    let (service, lang, width) = (frame.world.service(), frame.lang, frame.size().0);
    let (now_ms, history) = (service.now_ms(), service.history());
    let length_ms = if now_ms <= HISTORY_MS / 2 {
        HISTORY_MS / 2
    } else {
        HISTORY_MS
    };
    let start_ms = now_ms.saturating_sub(length_ms).next_multiple_of(SLOT_MS);
    let (margin, top, base, height) =
        frame.pick((14.0, 424.0, 532.0, 72.0), (5.0, 246.0, 309.0, 38.0));
    let x = |ms: u64| {
        margin + (width - 2.0 * margin) * ms.saturating_sub(start_ms) as f64 / length_ms as f64
    };

    let mut shapes = Vec::new();
    let mut periods: Vec<(u64, u64, String)> = Vec::new();
    let ends = history
        .snapshots
        .iter()
        .skip(1)
        .map(|it| it.0)
        .chain([now_ms]);
    for ((from_ms, snapshot), until_ms) in history.snapshots.iter().zip(ends) {
        match (
            fault(snapshot, service.settings().clears, lang),
            periods.last_mut(),
        ) {
            (Some(words), Some(last)) if last.1 == *from_ms && last.2 == words => last.1 = until_ms,
            (Some(words), _) => periods.push((*from_ms, until_ms, words)),
            (None, _) => {}
        }
    }
    for (from_ms, until_ms, _) in periods.iter().rev().take(12) {
        shapes.push(bar(
            format!("period-{from_ms}"),
            "waits tint",
            (x(*from_ms), top),
            (x(*until_ms) - x(*from_ms), base - top),
        ));
    }
    if let Some((from_ms, until_ms, words)) = periods
        .iter()
        .max_by_key(|it| it.1 - it.0)
        .filter(|it| it.1 > it.0)
    {
        let time = words::time((until_ms - from_ms + 50) / 100 * 100);
        let time = time.trim_end_matches('s');
        let words = lang.say(format!("{words}: {time} s"), format!("{words}：{time} 秒"));
        let reach = text_width(&words, frame.pick(16.0, 13.0)) / 2.0 + margin;
        let middle = ((x(*from_ms) + x(*until_ms)) / 2.0)
            .max(reach)
            .min(width - reach);
        shapes.push(text("head", (middle, top + frame.pick(16.0, 11.0)), words));
    }

    let since_ms = frame
        .before()
        .map_or(now_ms, |before| before.service().now_ms());
    let slots: Vec<_> = history
        .slots
        .iter()
        .filter(|it| it.start_ms >= start_ms && it.start_ms < now_ms)
        .collect();
    for slots in slots.chunk_by(|a, b| a.start_ms == b.start_ms) {
        let (at_ms, breadth) = (slots[0].start_ms, x(start_ms + SLOT_MS) - margin - 1.5);
        let (ok, failed) = slots.iter().fold((0, 0), |sum, it| {
            (sum.0 + it.tally.ok, sum.1 + it.tally.failed())
        });
        // A slot that was still filling in the previous frame is replaced.
        let key = format!("slot-{at_ms}-{}", ok + failed);
        // A burst of resets or timeouts must not grow into the label.
        let unit = height / SLOT_REQUESTS.max((ok + failed) as f64);
        let (ok, failed) = (ok as f64 * unit, failed as f64 * unit);
        let column = vec![
            rect("good solid faint", (0.0, -failed - ok), (breadth, ok), 0.0),
            rect("bad solid", (0.0, -failed), (breadth, failed), 0.0),
        ];
        let share = 0.9 * at_ms.saturating_sub(since_ms) as f64
            / now_ms.saturating_sub(since_ms).max(1) as f64;
        shapes.push(
            keyed(key, (x(at_ms), base))
                .span((share, share + 0.1))
                .draw(column),
        );
    }
    shapes.push(path(
        "plain line thin",
        through(&[(margin, base), (width - margin, base)]),
    ));
    for (class, ms) in [
        ("start", start_ms),
        ("", start_ms + length_ms / 2),
        ("end", start_ms + length_ms),
    ] {
        let label = format!("{} {}", ms / 1000, lang.say("s", "秒"));
        shapes.push(text(
            &format!("quiet small {class}"),
            (x(ms), base + frame.pick(13.0, 10.0)),
            label,
        ));
    }
    shapes.extend(totals(frame));
    shapes
}

/// All requests so far.
pub(super) fn totals(frame: &Frame) -> [Html; 2] {
    let (total, lang) = (frame.world.service().history().total, frame.lang);
    let (margin, y) = frame.pick((14.0, 392.0), (5.0, 229.0));
    let class = if total.failed() > 0 {
        "start bad coloured"
    } else {
        "start"
    };
    let words = if total.failed() == 1 {
        "request failed"
    } else {
        "requests failed"
    };
    [
        headline(
            class,
            (margin, y),
            total.failed().to_string(),
            lang.say(words, "个请求失败"),
        ),
        headline(
            "end good coloured",
            (frame.size().0 - margin, y),
            total.ok.to_string(),
            lang.say("succeeded", "个成功"),
        ),
    ]
}

/// How the registry differs from the truth, if it does.
fn fault(snapshot: &Snapshot, clears: bool, lang: Lang) -> Option<String> {
    let Snapshot {
        registered,
        accepting,
        is_registry_down,
    } = *snapshot;
    if is_registry_down && clears {
        Some(
            lang.say("registry down, lists cleared", "注册中心宕机，列表被清空")
                .into(),
        )
    } else if is_registry_down {
        Some(
            lang.say("registry down, lists kept", "注册中心宕机，列表保留")
                .into(),
        )
    } else if let Some(id) = registered.iter().find(|id| !accepting.contains(*id)) {
        let name = words::name(id);
        Some(lang.say(
            format!("{name} down, but registered"),
            format!("{name} 已停止，却仍在注册中心"),
        ))
    } else {
        let words = lang.say("healthy, but not registered", "实例健康，却不在注册中心");
        (registered != accepting).then(|| words.into())
    }
}
