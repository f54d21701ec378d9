//! A stalled watcher never holds back the store. It falls behind, with a bounded channel, and later catches up from the
//! history, unless compaction has overtaken it.

use etcd_world::etcd::{Action, EtcdWorld, WatcherView};
use mvcc::watch::{Stream, WatcherState};
use stage_kit::shapes::{
    bar, cross, disc, group, identity, keyed, path, pill, rect, stagger, text, text_width, through,
    token,
};
use stage_kit::{Picture, selectable_over};
use yew::prelude::*;

use super::super::{strings, watcher_id};
use super::{Frame, caption, chip, client, empty, hatching};

const RUNNERS_MAX: usize = 3;
/// The axis grows in steps of this many revisions, so that it seldom changes during a film.
const AXIS_STEP: i64 = 180;

/// A watch and its progress.
struct Runner<'a> {
    terminal: Option<&'a str>,
    /// The first revision that the client has not received.
    unread: i64,
    /// The first revision that the server has neither queued nor kept for it.
    needed: i64,
    /// `None` once it is canceled.
    watch: Option<WatcherView<'a>>,
}

impl Runner<'_> {
    fn group(&self) -> Option<WatcherState> {
        self.watch.as_ref().map(|it| it.place)
    }

    fn queued(&self) -> usize {
        self.watch.as_ref().map_or(0, |it| it.unread.len())
    }
}

fn runners<'a>(frame: &Frame<'a>) -> Vec<Runner<'a>> {
    let watchers = frame.world.store().watchers();
    let running = frame.world.watching().into_iter().map(|it| Runner {
        terminal: it.terminal,
        unread: it.first_unread(),
        needed: watchers
            .held_back(it.number)
            .last()
            .map_or(it.next, |kv| kv.mod_revision + 1),
        watch: Some(it),
    });
    let canceled = frame.world.canceled().iter().map(|it| Runner {
        terminal: it.terminal.as_deref(),
        unread: it.needed,
        needed: it.needed,
        watch: None,
    });
    let mut runners: Vec<Runner> = Vec::new();
    for runner in running.chain(canceled) {
        if runners.iter().all(|it| it.terminal != runner.terminal) {
            runners.push(runner);
        }
    }
    runners.split_off(runners.len().saturating_sub(RUNNERS_MAX))
}

/// The revision axis.
struct Track {
    left: f64,
    right: f64,
    /// The revisions at its ends.
    ends: (i64, i64),
    /// The middle of the store's bar, and the height of every bar.
    y: f64,
    height: f64,
}

impl Track {
    /// The point at which a revision begins.
    fn x(&self, revision: i64) -> f64 {
        let (first, last) = self.ends;
        let share = (revision.clamp(first, last) - first) as f64 / (last - first) as f64;
        self.left + share * (self.right - self.left)
    }

    fn part(&self, key: String, class: &str, revisions: (i64, i64), y: f64) -> Html {
        let (from, to) = (self.x(revisions.0), self.x(revisions.1));
        bar(
            key,
            class,
            (from, y - self.height / 2.0),
            (to - from, self.height),
        )
    }

    /// A label that is centred on `x` as far as the box allows.
    fn label(&self, class: &str, (x, y): (f64, f64), words: String) -> Html {
        let half = text_width(&words, 12.5) / 2.0;
        text(
            class,
            (
                x.min(self.right + 12.0 - half).max(self.left - 8.0 + half),
                y,
            ),
            words,
        )
    }
}

pub(super) fn draw(frame: &Frame) -> Picture {
    let (lang, store, runners) = (frame.lang, frame.world.store(), runners(frame));
    if runners.is_empty() {
        return empty(
            frame,
            "No client is watching",
            "没有客户端在监听",
            "@slow watch --prefix log/",
        );
    }
    let (head, compacted) = (store.revision() + 1, store.compact_revision());
    let (left, right, height) = frame.pick((20.0, 690.0, 40.0), (12.0, 372.0, 22.0));
    let ends = (1, (head / AXIS_STEP + 1) * AXIS_STEP);
    let (y, top, bottom) = frame.pick((88.0, 150.0, 556.0), (50.0, 84.0, 328.0));
    let track = Track {
        left,
        right,
        ends,
        y,
        height,
    };
    let (above, below) = frame.pick((y - 44.0, y + 36.0), (y - 28.0, y + 22.0));
    let flag = text_width(&store.revision().to_string(), frame.pick(30.0, 20.0)) / 2.0;
    let newest = vec![
        path(
            "line dashed",
            through(&[(0.0, y - height / 2.0 - 6.0), (0.0, bottom - 8.0)]),
        ),
        text(
            "big",
            ((right + 12.0 - flag - track.x(head)).min(0.0), above),
            store.revision().to_string(),
        ),
    ];
    let mut shapes = vec![
        rect(
            "sunk",
            (left, y - height / 2.0),
            (right - left, height),
            0.0,
        ),
        track.part("history".into(), "ink solid", (compacted, head), y),
        track.part("compacted".into(), "bad tint", (1, compacted), y),
        keyed("newest", (track.x(head), 0.0))
            .class("plain")
            .draw(newest),
    ];
    if track.x(head) > left + frame.pick(190.0, 140.0) {
        shapes.push(text(
            "head start",
            (left, above),
            lang.say("Store's revisions", "存储的版本号"),
        ));
    }
    if compacted > 0 {
        let x = track.x(compacted);
        let edge = vec![path(
            "line thick",
            through(&[(0.0, y - height / 2.0), (0.0, bottom - 8.0)]),
        )];
        shapes.push(hatching((left, y - height / 2.0), (x - left, height)));
        shapes.push(
            keyed("compaction", (x, 0.0))
                .class("bad")
                .from((left, 0.0))
                .draw(edge),
        );
        let words = lang.say(
            format!("compacted before {compacted}"),
            format!("{compacted} 之前已压缩"),
        );
        shapes.push(track.label("bad b coloured halo", ((left + x) / 2.0, below), words));
    }
    let pitch = (bottom - top) / runners.len().max(2) as f64;
    for (index, runner) in runners.iter().enumerate() {
        let y = top + pitch * (index as f64 + 0.5);
        shapes.extend(lane(frame, &track, runner, identity(index), y));
        shapes.push(title(
            frame,
            runner,
            identity(index),
            (left, y - frame.pick(48.0, 28.0)),
        ));
    }
    let is_filling = frame
        .command()
        .is_some_and(|it| matches!(it.action, Action::Fill { .. }));
    Picture::new(caption_of(frame, &runners), shapes).slow(is_filling)
}

/// A watcher's name and group.
fn title(frame: &Frame, runner: &Runner, colour: &str, (x, y): (f64, f64)) -> Html {
    let lang = frame.lang;
    let (class, state) = match runner.group() {
        Some(WatcherState::Synced) => ("good", "synced"),
        Some(WatcherState::Unsynced) => ("waits", "unsynced"),
        Some(WatcherState::Victim) => ("waits", "victim"),
        None => ("bad", lang.say("canceled with an error", "已报错取消")),
    };
    let mut terminals = frame.world.terminals();
    let is_paused = terminals.any(|(name, it)| name == runner.terminal && it.stopped().is_some());
    let state = format!(
        "watcher {state}{}",
        if is_paused {
            lang.say(", client paused", "，客户端已暂停")
        } else {
            ""
        }
    );
    let size = frame.pick((84.0, 32.0), (66.0, 22.0));
    let at = (x + size.0 / 2.0, y);
    let name = keyed(format!("client {}", strings::client(runner.terminal)), at).class(colour);
    let drawing = [
        name.draw(chip(!is_paused, size, "b", client(runner.terminal))),
        text(
            &format!("head start coloured halo {class}"),
            (x + size.0 + 10.0, y),
            state,
        ),
    ];
    let drawing = drawing.into_iter().collect();
    let Some(it) = &runner.watch else {
        return drawing;
    };
    let label = strings::watcher_label(it, frame.world.store().revision(), lang);
    selectable_over(
        frame,
        watcher_id(it),
        label,
        pill("hit-area", at, (size.0, 32.0), 10.0),
        drawing,
    )
}

/// What a client has received, what is queued for it, and what only the history has.
fn lane(frame: &Frame, track: &Track, runner: &Runner, colour: &str, y: f64) -> Vec<Html> {
    let (lang, store, who) = (
        frame.lang,
        frame.world.store(),
        strings::client(runner.terminal),
    );
    let (head, compacted) = (store.revision() + 1, store.compact_revision());
    let (unread, needed) = (runner.unread.min(head), runner.needed.min(head));
    let readable = needed.max(compacted);
    let began = runner.watch.as_ref().map_or(1, |it| it.watcher.began);
    let mut shapes = vec![
        track.part(format!("behind {who}"), "sunk", (needed, head), y),
        track.part(
            format!("overtaken {who}"),
            "bad solid faint",
            (needed, readable),
            y,
        ),
        track.part(
            format!("queued {who}"),
            "waits solid faint",
            (unread, needed),
            y,
        ),
        track.part(
            format!("received {who}"),
            &format!("{colour} solid"),
            (began, unread),
            y,
        ),
    ];
    let (middle, below) = (
        |from, to| (track.x(from) + track.x(to)) / 2.0,
        y + track.height / 2.0 + frame.pick(16.0, 11.0),
    );
    if track.x(unread) - track.x(began) > 90.0 {
        shapes.push(group(
            colour,
            vec![text(
                "on b",
                (middle(began, unread), y),
                lang.say("received", "已收到"),
            )],
        ));
    }
    let mut taken = 0.0;
    if runner.queued() > 0 {
        let (queued, capacity) = (runner.queued(), Stream::CAPACITY);
        let words = lang.say(
            format!("channel: {queued} of {capacity}"),
            format!("通道：{queued}/{capacity}"),
        );
        taken = middle(unread, needed).max(track.left + 70.0) + text_width(&words, 12.0) / 2.0;
        shapes.push(track.label(
            "waits b coloured halo",
            (middle(unread, needed), below),
            words,
        ));
    }
    let note = match readable - needed {
        0 if needed == head => None,
        0 => Some((
            "b halo",
            head,
            lang.say(
                format!("{} not sent", head - needed),
                format!("{} 个未发送", head - needed),
            ),
        )),
        lost => Some((
            "bad b coloured halo",
            readable,
            lang.say(
                format!("{lost} unsent, compacted"),
                format!("{lost} 个未发送，已压缩"),
            ),
        )),
    };
    if let Some((class, end, words)) = note {
        let is_crowded =
            middle(needed, end).min(track.right - 40.0) - text_width(&words, 12.0) / 2.0 < taken;
        let y = below + if is_crowded { 15.0 } else { 0.0 };
        shapes.push(track.label(class, (middle(needed, end), y), words));
    }
    shapes.extend(deliveries(frame, track, runner, colour, y));
    let radius = track.height / 2.0 + 3.0;
    let mark = match runner.watch {
        Some(_) => text(
            "small b",
            (0.0, 0.0),
            if unread <= 1000 {
                (unread - 1).to_string()
            } else {
                String::new()
            },
        ),
        None => cross((0.0, 0.0), radius * 0.4),
    };
    let client = keyed(
        format!("runner {who}"),
        (track.x(unread).max(radius + 2.0), y),
    );
    let client = client.class(if runner.watch.is_some() {
        colour
    } else {
        "bad"
    });
    shapes.push(client.draw(vec![disc("hollow", (0.0, 0.0), radius), mark]));
    shapes
}

/// A sample of the revisions that the server has sent since the previous frame, each falling from the store.
fn deliveries(frame: &Frame, track: &Track, runner: &Runner, colour: &str, y: f64) -> Vec<Html> {
    const SAMPLES: i64 = 10;
    let earlier = frame.before().map(EtcdWorld::watching).unwrap_or_default();
    let (Some(before), Some(now)) = (
        earlier.iter().find(|it| it.terminal == runner.terminal),
        &runner.watch,
    ) else {
        return Vec::new();
    };
    let sent = now.next - before.next;
    let delivery = |index: i64| {
        let revision = before.next + sent * index / sent.min(SAMPLES);
        let (x, span) = (
            track.x(revision),
            stagger(index as usize, sent.min(SAMPLES) as usize, 0.45),
        );
        let event = keyed(format!("event-{}-{revision}", now.number), (x, y)).from((x, track.y));
        event
            .class(colour)
            .span(span)
            .transient()
            .draw(token(true, frame.pick(8.0, 5.0), ""))
    };
    (0..sent.min(SAMPLES)).map(delivery).collect()
}

fn caption_of(frame: &Frame, runners: &[Runner]) -> String {
    let (lang, store) = (frame.lang, frame.world.store());
    let is_about_progress = matches!(
        frame.command().map(|it| &it.action),
        Some(Action::Fill { .. } | Action::Sleep { .. } | Action::Watchers)
    );
    let slowest = runners
        .iter()
        .rev()
        .min_by_key(|it| it.unread)
        .filter(|_| is_about_progress);
    let Some(runner) = slowest else {
        return caption::general(frame);
    };
    let (who, needed, now) = (client(runner.terminal), runner.needed, store.revision());
    match (runner.group(), runner.queued()) {
        (None, _) => lang.say(
            format!(
                "{who} needs revision {needed}, which is compacted, so etcd cancels its watch."
            ),
            format!("{who} 需要的版本号 {needed} 已被压缩，etcd 取消了它的监听。"),
        ),
        (Some(WatcherState::Victim), 0) => lang.say(
            format!("{who} has drained its channel, and is a victim until etcd retries it."),
            format!("{who} 已读空通道，在 etcd 重试之前仍是 victim。"),
        ),
        (Some(WatcherState::Victim), _) => lang.say(
            format!(
                "{who}'s channel has filled, so etcd sets it aside. Writes go on to revision {now}."
            ),
            format!("{who} 的通道满了，etcd 把它搁置，写入继续到版本号 {now}。"),
        ),
        (Some(WatcherState::Unsynced), _) => lang.say(
            format!("{who} is unsynced: it needs the history from revision {needed} on."),
            format!("{who} 处于 unsynced：需要从版本号 {needed} 起的历史。"),
        ),
        (_, 0) => lang.say(
            format!("{who} is synced: it has received every change up to revision {now}."),
            format!("{who} 处于 synced：已收到截至版本号 {now} 的所有变更。"),
        ),
        (_, queued) => lang.say(
            format!("Writes go on to revision {now}, while {who}'s channel fills to {queued}."),
            format!("版本号到了 {now}，{who} 的通道里积压了 {queued} 个响应。"),
        ),
    }
}
