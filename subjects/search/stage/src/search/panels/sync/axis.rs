//! The middle of the sync panel: where each change lies, and how far the job has read.

use postings::feed::{Change, FeedMode};
use search_world::search::{Event, SyncEvent};
use stage_kit::shapes::{Point, bar, cross, fitted, keyed, path, text, through, token};
use yew::Html;

use super::{Lane, State, rows, table_x};
use crate::search::panels::{Frame, recent};

/// The most entries of the binlog.
const CHANGES_MAX: usize = 12;

/// What the job orders changes by: update times, or positions in the binlog.
pub(super) struct Axis<'a> {
    frame: &'a Frame<'a>,
    mode: Option<&'a FeedMode>,
    first: u64,
    last: u64,
}

impl<'a> Axis<'a> {
    pub(super) fn of(frame: &'a Frame<'a>) -> Self {
        let (mode, changes) = (
            frame.world.feed().map(|it| it.way()),
            frame.world.table().changes().len(),
        );
        let (first, last) = match mode {
            Some(FeedMode::Log { .. }) => (
                changes.saturating_sub(CHANGES_MAX) as u64,
                changes.max(CHANGES_MAX - 1) as u64,
            ),
            _ => (0, frame.world.now_s().max(3) + 1),
        };
        Axis {
            frame,
            mode,
            first,
            last,
        }
    }

    /// Its title, the job's place on it, and the range that the next poll reads.
    pub(super) fn draw(&self) -> Vec<Html> {
        let (frame, lang, (top, bottom)) = (self.frame, self.frame.lang, rows(self.frame));
        let (left, right) = (
            self.x(self.first as f64 - 0.5),
            self.x(self.last as f64 + 0.5),
        );
        let now = frame.world.now_s();
        let (title, line, from) = match self.mode {
            Some(&FeedMode::Log { position }) => {
                let at = position as f64 - 0.5;
                (
                    lang.say("binlog", "binlog 日志").into(),
                    Some((at, format!("{} {position}", lang.say("position", "位点")))),
                    Some(at),
                )
            }
            mode => {
                let title = lang.say(
                    format!("update time (now {now} s)"),
                    format!("更新时间（现在 {now} 秒）"),
                );
                match mode {
                    Some(&FeedMode::Time {
                        overlap,
                        last: Some(last),
                    }) => {
                        let words =
                            lang.say(format!("watermark {last} s"), format!("水位线 {last} 秒"));
                        (
                            title,
                            Some((last as f64 + 0.5, words)),
                            Some(last as f64 - overlap as f64 + 0.5),
                        )
                    }
                    _ => (title, None, mode.map(|_| -0.5)),
                }
            }
        };
        let mut shapes = vec![text(
            "head",
            ((left + right) / 2.0, frame.pick(20.0, 10.0)),
            title,
        )];
        if let Some(from) = from {
            shapes.push(bar(
                "next-poll",
                "c1 tint",
                (self.x(from), top),
                (right - self.x(from), bottom - top),
            ));
            shapes.push(text(
                "end b c1 coloured",
                (right, bottom + frame.pick(12.0, 8.0)),
                lang.say("next poll reads", "下次轮询读取"),
            ));
        }
        let begun = recent(frame).find_map(|event| match event {
            Event::Feed(SyncEvent::Begun(mode)) => Some(mode),
            _ => None,
        });
        if let Some(&FeedMode::Log { position }) = begun {
            let x = self.x(position as f64 - 0.5);
            shapes.push(path("ink line dashed", through(&[(x, top), (x, bottom)])));
            if x < right - 120.0 {
                shapes.push(text(
                    "end b",
                    (x, bottom + frame.pick(12.0, 8.0)),
                    lang.say("job started here", "任务从这里开始"),
                ));
            }
        }
        if let Some((at, words)) = line {
            let marker = vec![
                path(
                    "ink line thick",
                    through(&[(0.0, top - 4.0), (0.0, bottom)]),
                ),
                text("b", (0.0, top - frame.pick(16.0, 12.0)), words),
            ];
            shapes.push(keyed("watermark", (self.x(at), 0.0)).draw(marker));
        }
        shapes
    }

    /// The row at its update time, or each of its entries in the binlog.
    pub(super) fn marks(&self, lane: &Lane) -> Vec<Html> {
        let (frame, number) = (self.frame, lane.change.row);
        let class = if matches!(lane.state, State::Missing | State::Stale) {
            "bad"
        } else {
            "ink"
        };
        let from = (table_x(frame), lane.y);
        if let Some(FeedMode::Log { .. }) = self.mode {
            let changes = frame
                .world
                .table()
                .changes()
                .iter()
                .enumerate()
                .skip(self.first as usize);
            let entry = |(position, change): (usize, &Change)| {
                let radius = frame.pick(12.0, 7.0);
                let mut body = token(change.after.is_some(), radius, "");
                body.extend(
                    change
                        .after
                        .is_none()
                        .then(|| cross((0.0, 0.0), radius * 0.45)),
                );
                keyed(
                    format!("change-{position}"),
                    (self.x(position as f64), lane.y),
                )
                .class(class)
                .from(from)
                .draw(body)
            };
            return changes.filter(|it| it.1.row == number).map(entry).collect();
        }
        let Some((at, updated)) = self.latest(lane).zip(lane.row.and_then(|it| it.updated)) else {
            return Vec::new();
        };
        let radius = frame.pick(18.0, 12.0);
        let label = if frame.is_compact() {
            updated.to_string()
        } else {
            format!("{updated} s")
        };
        vec![
            keyed(format!("time-{number}"), at)
                .class(class)
                .from(from)
                .draw(token(true, radius, fitted(&label, 12.0, 2.0 * radius))),
        ]
    }

    /// The place of a row's latest change.
    pub(super) fn latest(&self, lane: &Lane) -> Option<Point> {
        let at = match self.mode {
            Some(FeedMode::Log { .. }) => {
                self.frame
                    .world
                    .table()
                    .changes()
                    .iter()
                    .rposition(|it| it.row == lane.change.row)? as u64
            }
            _ => lane.row?.updated?,
        };
        Some((self.x(at as f64), lane.y))
    }

    fn x(&self, at: f64) -> f64 {
        let (left, right) = self.frame.pick((166.0, 550.0), (101.0, 289.0));
        let share = (at - self.first as f64 + 0.5) / (self.last - self.first + 1) as f64;
        left + (right - left) * share.clamp(0.0, 1.0)
    }
}
