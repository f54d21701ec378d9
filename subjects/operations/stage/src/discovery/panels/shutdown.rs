//! An instance leaves the registry at once, but each client's list only later. It must keep listening until then, and
//! finish its requests before it exits.

use discovery::{Event, EventKind, Failure, Id, Phase, SLOT_MS};
use stage_kit::Picture;
use stage_kit::shapes::{bar, cross, group, keyed, path, rect, text, text_width, through};
use yew::Html;

use super::caption::caption;
use super::{Frame, colour, recent_events, routing, service};

/// The time that is shown before the shutdown begins.
const LEAD_MS: u64 = 1000;
/// The most crosses for one slot of the history.
const CROSSES_MAX: u64 = 5;

pub(in crate::discovery) fn draw(frame: &Frame) -> Picture {
    let mut events: Vec<Event> = recent_events(frame).collect();
    events.reverse();
    let chart = match latest_stop(&events) {
        Some((id, stop_ms)) => Lanes::new(frame, &events, id, stop_ms).draw(),
        None => routing::chart(frame),
    };
    let shapes = [chart, service::draw(frame)].concat();
    Picture::new(caption(frame), shapes).slow(routing::has_time_passed(frame))
}

/// The instance that last began to stop, and when.
fn latest_stop(events: &[Event]) -> Option<(Id, u64)> {
    let mut is_stopping = [false; discovery::INSTANCES_MAX as usize + 1];
    let mut latest = None;
    for event in events {
        if let EventKind::Entered(id, phase) = event.kind {
            let stops = !matches!(phase, Phase::Starting | Phase::Serving);
            if !std::mem::replace(&mut is_stopping[usize::from(id)], stops) && stops {
                latest = Some((id, event.at_ms));
            }
        }
    }
    latest
}

/// One instance's shutdown on a time axis: who lists it, what its process does, and the requests that fail.
struct Lanes<'a> {
    frame: &'a Frame<'a>,
    events: &'a [Event],
    id: Id,
    start_ms: u64,
    end_ms: u64,
}

impl<'a> Lanes<'a> {
    fn new(frame: &'a Frame<'a>, events: &'a [Event], id: Id, stop_ms: u64) -> Self {
        let settings = frame.world.service().settings();
        let exit_ms = settings.wait_ms + settings.drain_ms.min(settings.work_ms);
        let has_restarts = events
            .iter()
            .any(|it| matches!(it.kind, EventKind::Deploying(_)));
        let length_ms = match (has_restarts, settings.deregisters) {
            (true, _) => exit_ms + settings.warmup_ms + settings.delay_ms,
            (false, true) => exit_ms.max(settings.delay_ms),
            (false, false) => exit_ms + settings.ttl * 1000 + settings.delay_ms,
        };
        let (start_ms, end_ms) = (
            stop_ms.saturating_sub(LEAD_MS),
            stop_ms + length_ms.max(3000) + LEAD_MS,
        );
        Lanes {
            frame,
            events,
            id,
            start_ms,
            end_ms,
        }
    }

    fn draw(&self) -> Vec<Html> {
        let (lang, id) = (self.frame.lang, self.id);
        let titles = lang.say(
            [
                "in the registry",
                "on c1's list",
                "on c2's list",
                "process",
                "failed",
            ],
            [
                "在注册中心",
                "在 c1 的列表",
                "在 c2 的列表",
                "进程",
                "失败的请求",
            ],
        );
        let mut shapes = Vec::from(routing::totals(self.frame));
        let (left, right) = (self.x(self.start_ms), self.x(self.end_ms));
        for (lane, title) in titles.into_iter().enumerate() {
            let title = if lane < 4 && !self.frame.is_compact() {
                format!("s{id} {title}")
            } else {
                title.to_owned()
            };
            shapes.push(text("end", (left - 6.0, self.y(lane)), title));
            shapes.push(rect(
                "sunk",
                (left, self.y(lane) - self.height() / 2.0),
                (right - left, self.height()),
                0.0,
            ));
        }
        let registered = self.periods(true, |kind| match kind {
            EventKind::Registered(it) if it == id => Some(true),
            EventKind::Deregistered(it) | EventKind::Expired(it) | EventKind::Revoked(it)
                if it == id =>
            {
                Some(false)
            }
            _ => None,
        });
        let listed = |client| {
            self.periods(true, |kind| match kind {
                EventKind::Listed(it, list) | EventKind::Protected(it, list) if it == client => {
                    Some(list.contains(id))
                }
                _ => None,
            })
        };
        let deregisters = self
            .events
            .iter()
            .any(|it| it.kind == EventKind::Deregistered(id) && it.at_ms >= self.start_ms);
        let deleted = if deregisters {
            lang.say("deregistered", "已注销")
        } else {
            lang.say("expired", "已过期")
        };
        let dropped = lang.say("dropped", "已移除");
        for (lane, (periods, absent)) in [
            (registered, deleted),
            (listed(1), dropped),
            (listed(2), dropped),
        ]
        .into_iter()
        .enumerate()
        {
            for (from_ms, until_ms, is_there) in periods {
                shapes.push(match is_there {
                    true => self.period(lane, (from_ms, until_ms), Some(colour(id)), ""),
                    false => self.period(lane, (from_ms, until_ms), None, absent),
                });
            }
        }
        shapes.extend(self.process());
        shapes.extend(self.failures());
        shapes
    }

    fn process(&self) -> Vec<Html> {
        let lang = self.frame.lang;
        let phases = self.periods(Phase::Serving, |kind| match kind {
            EventKind::Entered(id, phase) if id == self.id => Some(phase),
            _ => None,
        });
        let mut shapes = Vec::new();
        let mut was_listening = false;
        for (from_ms, until_ms, phase) in phases {
            let (class, word) = match phase {
                Phase::Serving => (Some(colour(self.id)), lang.say("serve", "服务")),
                Phase::Waiting => (
                    Some("good"),
                    lang.say("wait, still listening", "等待，仍在监听"),
                ),
                Phase::Draining => (Some("plain"), lang.say("drain", "排空")),
                Phase::Starting => (Some("plain"), lang.say("start", "启动")),
                _ => (None, lang.say("exited", "已退出")),
            };
            shapes.push(self.period(3, (from_ms, until_ms), class, word));
            if std::mem::replace(&mut was_listening, phase.accepts()) && !phase.accepts() {
                shapes.push(self.listener_closes(from_ms));
            }
        }
        shapes
    }

    /// A line through all lanes. A list that reaches beyond it sends requests to a closed port.
    fn listener_closes(&self, at_ms: u64) -> Html {
        let (x, reach) = (self.x(at_ms), self.height() / 2.0 + 1.0);
        let mut shapes = vec![path(
            "ink line thick",
            through(&[(x, self.y(0) - reach), (x, self.y(4) + reach)]),
        )];
        if !self.frame.is_compact() {
            let words = self.frame.lang.say("listener closes", "停止监听");
            shapes.push(text("b", (x.min(640.0), self.y(0) - reach - 9.0), words));
        }
        group("", shapes)
    }

    /// Crosses for the failed requests, and their counts.
    fn failures(&self) -> Vec<Html> {
        let lang = self.frame.lang;
        let slots = self.frame.world.service().history().slots.iter();
        let slots = slots.filter(|it| {
            it.target == Some(self.id)
                && (self.start_ms..self.end_ms - SLOT_MS).contains(&it.start_ms)
        });
        let (mut shapes, mut refused, mut reset) = (Vec::new(), 0, 0);
        let mut right = self.x(self.start_ms);
        for slot in slots.filter(|it| it.tally.failed() > 0) {
            refused += slot.tally.failed_with(Failure::Refused);
            reset += slot.tally.failed_with(Failure::Reset);
            let count = slot.tally.failed().min(CROSSES_MAX);
            for index in 0..count {
                let at = (
                    self.x(slot.start_ms + SLOT_MS * (2 * index + 1) / (2 * count)),
                    self.y(4),
                );
                let mark = cross((0.0, 0.0), self.frame.pick(4.0, 2.5));
                shapes
                    .push(keyed(format!("failure-{}-{index}", slot.start_ms), at).draw(vec![mark]));
            }
            right = self.x(slot.start_ms + SLOT_MS);
        }
        let counts = [
            (reset, lang.say("reset", "个被重置")),
            (refused, lang.say("refused", "个被拒绝")),
        ];
        let counts = counts
            .iter()
            .filter(|it| it.0 > 0)
            .map(|(count, word)| format!("{count} {word}"));
        let words = Vec::from_iter(counts).join(lang.say(", ", "，"));
        if shapes.is_empty() {
            shapes.push(text(
                "start b good coloured",
                (right + 6.0, self.y(4)),
                lang.say("none", "无"),
            ));
        } else {
            let x = (self.x(self.end_ms) - text_width(&words, 13.0)).min(right + 6.0);
            shapes.push(text("start b bad coloured halo", (x, self.y(4)), words));
        }
        shapes
    }

    /// A period in a lane: a bar if it has a colour, and a word if that fits.
    fn period(
        &self,
        lane: usize,
        (from_ms, until_ms): (u64, u64),
        colour: Option<&str>,
        word: &str,
    ) -> Html {
        let (x, y, width) = (
            self.x(from_ms),
            self.y(lane),
            self.x(until_ms) - self.x(from_ms),
        );
        let key = format!("lane-{}-{lane}-{from_ms}", self.id);
        let mut shapes = Vec::from_iter(colour.map(|_| {
            bar(
                key,
                "solid",
                (x, y - self.height() / 2.0),
                (width, self.height()),
            )
        }));
        if !word.is_empty() && text_width(word, 12.0) + 6.0 < width {
            let class = if colour.is_some() {
                "start on b"
            } else {
                "start quiet"
            };
            shapes.push(text(class, (x + 6.0, y), word));
        }
        group(colour.unwrap_or_default(), shapes)
    }

    /// The values of a state within the chart, each with its start and end. `change` reads a new value from an event.
    fn periods<T: Copy + PartialEq>(
        &self,
        first: T,
        change: impl Fn(EventKind) -> Option<T>,
    ) -> Vec<(u64, u64, T)> {
        let end_ms = self.end_ms.min(self.frame.world.service().now_ms());
        let mut periods = vec![(self.start_ms, end_ms, first)];
        for event in self.events.iter().take_while(|it| it.at_ms <= end_ms) {
            let (at_ms, last) = (event.at_ms.max(self.start_ms), periods.len() - 1);
            match change(event.kind).filter(|value| *value != periods[last].2) {
                Some(value) if periods[last].0 == at_ms => periods[last].2 = value,
                Some(value) => {
                    periods[last].1 = at_ms;
                    periods.push((at_ms, end_ms, value));
                }
                None => {}
            }
        }
        periods
    }

    fn x(&self, ms: u64) -> f64 {
        let (left, right) = self.frame.pick((140.0, 702.0), (98.0, 386.0));
        left + (right - left) * (ms - self.start_ms) as f64 / (self.end_ms - self.start_ms) as f64
    }

    fn y(&self, lane: usize) -> f64 {
        self.frame.pick(442.0, 251.0) + lane as f64 * (self.height() + self.frame.pick(3.0, 2.0))
    }

    fn height(&self) -> f64 {
        self.frame.pick(23.0, 15.0)
    }
}
