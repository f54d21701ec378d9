//! The life of one message, as a sequence diagram. nsqd keeps its copy until `FIN` and sends it again after a timeout, so the
//! order of the write, the `FIN` and a crash decides whether it is lost or duplicated. A key absorbs the duplicate only if it
//! survives the crash.

use queues_world::nsq::{NsqWorld, Step, StepKind, Subscriber};
use stage_kit::Picture;
use stage_kit::shapes::{
    Point, Span, arrow, cross, disc, down, fitted, group, keyed, node, pill, text,
};

use super::{EFFECTS, NsqFrame, is_new, name, no_subscriber};
use crate::sketch::{Look, Sketch, piece};

mod kept;
mod outcome;

/// The rows that are reserved, and the most that are drawn.
const ROWS_MIN: usize = 7;
const ROWS_MAX: usize = 9;
const CLIENTS_MAX: usize = 2;

struct Diagram<'a> {
    frame: &'a NsqFrame<'a>,
    clients: Vec<Subscriber>,
    steps: Vec<&'a Step>,
    sketch: Sketch,
    radius: f64,
}

pub(in crate::nsq) fn draw(frame: &NsqFrame) -> Picture {
    let (world, lang) = (frame.world, frame.lang);
    let mut clients = world.subscribers();
    if clients.is_empty() {
        return no_subscriber(frame);
    }
    let message = followed(world);
    let mut steps: Vec<_> = world
        .steps()
        .iter()
        .filter(|it| Some(it.message) == message)
        .collect();
    // For one of your connections, the `FIN` is the effect.
    let is_simulated = |step: &Step| {
        clients
            .iter()
            .any(|it| *step.client == it.name && it.work_ms.is_some())
    };
    steps.retain(|it| !EFFECTS.contains(&it.kind) || is_simulated(it));
    steps.dedup_by_key(|it| (it.kind, it.attempt));
    steps.drain(..steps.len().saturating_sub(ROWS_MAX));
    if clients.len() > CLIENTS_MAX {
        clients.sort_by_key(|client| {
            (
                client.work_ms.is_none(),
                !steps.iter().any(|it| *it.client == client.name),
            )
        });
        clients.truncate(CLIENTS_MAX);
    }
    let mut diagram = Diagram {
        frame,
        clients,
        steps,
        sketch: Sketch::default(),
        radius: frame.pick(18.0, 13.0),
    };
    diagram.lifelines();
    diagram.waits();
    diagram.key();
    let new = diagram.steps.iter().filter(|it| is_new(frame, it)).count();
    let old = diagram.steps.len() - new;
    for row in 0..diagram.steps.len() {
        let share = |rows: usize| rows.saturating_sub(old) as f64 / new.max(1) as f64;
        diagram.step(
            row,
            if row < old {
                (0.0, 1.0)
            } else {
                (share(row), share(row + 1))
            },
        );
    }
    let caption = match diagram.steps.last().copied() {
        Some(step) => {
            diagram.missing_write(step);
            diagram.result(step.message);
            diagram.caption(step)
        }
        None => lang
            .say("nsqd has not sent a message yet.", "nsqd 还没有发出消息。")
            .into(),
    };
    diagram.sketch.finish(frame, caption).slow(new > 1)
}

/// The first message that met a fault or, failing that, the first one.
fn followed(world: &NsqWorld) -> Option<usize> {
    let steps = world.steps();
    let troubled = steps.iter().find(|it| it.kind >= StepKind::Requeued);
    troubled.or(steps.front()).map(|it| it.message)
}

impl Diagram<'_> {
    fn has_database(&self) -> bool {
        self.clients.iter().any(|it| it.work_ms.is_some())
    }

    /// The position of a lifeline: nsqd, each client, and then the database.
    fn x(&self, column: usize) -> f64 {
        let last = self.clients.len() + usize::from(self.has_database());
        let (left, right) = self.frame.pick((150.0, 570.0), (92.0, 298.0));
        left + (right - left) * column as f64 / last.max(2) as f64
    }

    fn y(&self, row: usize) -> f64 {
        let (top, bottom) = self.frame.pick((116.0, 458.0), (68.0, 268.0));
        let rows = if self.has_database() {
            ROWS_MIN
        } else {
            ROWS_MIN - 2
        };
        top + (bottom - top) * row as f64 / (self.steps.len().max(rows) - 1) as f64
    }

    fn database(&self) -> f64 {
        self.x(self.clients.len() + 1)
    }

    fn column_of(&self, step: &Step) -> usize {
        let found = self.clients.iter().position(|it| *step.client == it.name);
        found.unwrap_or(0) + 1
    }

    /// The first row after `row` with one of these kinds.
    fn next(&self, row: usize, kinds: &[StepKind]) -> Option<usize> {
        (row + 1..self.steps.len()).find(|&at| kinds.contains(&self.steps[at].kind))
    }

    fn lifelines(&mut self) {
        let (frame, lang) = (self.frame, self.frame.lang);
        let (y, side, bottom) = frame.pick((52.0, 48.0, 482.0), (28.0, 36.0, 283.0));
        let columns = 1 + self.clients.len() + usize::from(self.has_database());
        for column in 0..columns {
            let x = self.x(column);
            self.sketch.line("plain line thin", &[(x, y), (x, bottom)]);
            let shape = match column.checked_sub(1).map(|at| self.clients.get(at)) {
                Some(Some(it)) if it.is_up => {
                    node("plain", (x, y), side, fitted(&it.name, 13.0, side))
                }
                Some(Some(it)) => down((x, y), side, fitted(&it.name, 13.0, side)),
                other => {
                    let name = other.map_or("nsqd", |_| lang.say("database", "数据库"));
                    let body = pill("solid", (x, y), (frame.pick(96.0, 72.0), side), 6.0);
                    group("ink", vec![body, text("on b", (x, y), name)])
                }
            };
            self.sketch.add(shape);
            if !frame.is_compact() && (1..=self.clients.len()).contains(&column) {
                self.sketch
                    .text("quiet", (x, 11.0), lang.say("consumer", "消费者"));
            }
        }
    }

    fn step(&mut self, row: usize, span: Span) {
        let (frame, lang, step) = (self.frame, self.frame.lang, self.steps[row]);
        let (y, column) = (self.y(row), self.column_of(step));
        let (server, client, database) =
            ((self.x(0), y), (self.x(column), y), (self.database(), y));
        let (key, radius) = (format!("step{}", step.number), self.radius);
        let label = name(frame.world, step.message);
        let (look, class) = if step.attempt > 1 {
            (Look::Diamond, "bad")
        } else {
            (Look::Solid, "c1")
        };
        match step.kind {
            StepKind::Delivered => {
                let words = match step.attempt {
                    ..2 => lang.say("deliver", "投递"),
                    _ => lang.say("redeliver", "重新投递"),
                };
                self.send(&key, class, [server, client], words, span);
                self.kept_copy(row, &label, span);
                let object = keyed(key + "-message", client)
                    .class(class)
                    .from(server)
                    .span(span);
                self.sketch.add(object.draw(piece(look, radius, &label)));
            }
            StepKind::Finished | StepKind::Requeued | StepKind::Touched => {
                let (verb, effect) = match step.kind {
                    StepKind::Finished => ("FIN", lang.say("deletes it", "删除消息")),
                    StepKind::Requeued => ("REQ", lang.say("requeues it", "重新入队")),
                    _ => ("TOUCH", lang.say("resets timer", "重新计时")),
                };
                self.send(&key, "ink", [client, server], verb, span);
                let reply = keyed(format!("{key}-reply"), server)
                    .class("ink")
                    .from(client)
                    .span(span);
                self.sketch.add(reply.draw(piece(Look::Hollow, 7.0, "")));
                self.remark(&key, "b end", (server.0 - 12.0, y), effect, span);
            }
            StepKind::TimedOut => {
                let mark = keyed(key.clone(), server).class("bad").span(span);
                self.sketch
                    .add(mark.draw(vec![pill("solid", (0.0, 0.0), (20.0, 5.0), 2.0)]));
                self.remark(
                    &key,
                    "bad coloured b end",
                    (server.0 - 16.0, y),
                    lang.say("timeout", "超时"),
                    span,
                );
            }
            StepKind::Crashed | StepKind::Failed | StepKind::Abandoned => {
                let has_written = self.steps[..row]
                    .iter()
                    .any(|it| it.kind == StepKind::Applied);
                let words = match step.kind {
                    StepKind::Crashed
                        if has_written && self.clients[column - 1].has_keys_in_memory =>
                    {
                        lang.say("crash erases the key", "崩溃，键被清空")
                    }
                    StepKind::Crashed => lang.say("crash", "崩溃"),
                    StepKind::Failed => lang.say("fails", "处理失败"),
                    _ => lang.say("gives up", "放弃"),
                };
                let shapes = vec![
                    disc("paper", (0.0, 0.0), radius * 0.7),
                    cross((0.0, 0.0), radius * 0.6),
                ];
                self.sketch
                    .add(keyed(key.clone(), client).span(span).draw(shapes));
                self.remark(
                    &key,
                    "bad coloured b start halo",
                    (client.0 + radius, y),
                    words,
                    span,
                );
            }
            kind => {
                let (look, class, words) = match kind {
                    StepKind::Repeated => (Look::Diamond, "bad", lang.say("duplicate", "重复")),
                    StepKind::Skipped => {
                        (Look::HollowDiamond, "good", lang.say("skipped", "已跳过"))
                    }
                    _ => (Look::Solid, "c1", ""),
                };
                let verb = match kind {
                    StepKind::Skipped => lang.say("key found", "键已存在"),
                    _ => lang.say("write", "写入"),
                };
                self.send(&key, class, [client, database], verb, span);
                let object = keyed(format!("{key}-message"), database)
                    .class(class)
                    .from(client)
                    .span(span);
                self.sketch.add(object.draw(piece(look, radius, &label)));
                if !words.is_empty() {
                    self.remark(
                        &key,
                        &format!("{class} coloured b start"),
                        (database.0 + radius * 1.25 + 5.0, y),
                        words,
                        span,
                    );
                }
            }
        }
    }

    /// A labelled arrow from one lifeline to another.
    fn send(&mut self, key: &str, class: &str, [from, to]: [Point; 2], words: &str, span: Span) {
        let gap = if to.0 > from.0 {
            -1.25 * self.radius - 2.0
        } else {
            10.0
        };
        self.sketch
            .add(arrow(key, class, &[from, (to.0 + gap, to.1)], span));
        // The label stays clear of any lifeline in between.
        let left = from
            .0
            .min(to.0)
            .max(if to.0 > self.x(self.clients.len()) + 1.0 {
                self.x(self.clients.len())
            } else {
                0.0
            });
        let at = (
            left + (self.x(1) - self.x(0)) / 2.0,
            from.1 - self.frame.pick(12.0, 9.0),
        );
        self.remark(&format!("{key}-arrow"), "halo", at, words, span);
    }

    fn remark(&mut self, key: &str, class: &str, at: Point, words: &str, span: Span) {
        let remark = keyed(format!("{key}-label"), at).span(span);
        self.sketch
            .add(remark.draw(vec![text(class, (0.0, 0.0), words)]));
    }
}
