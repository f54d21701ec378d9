//! The consumer, with a row of effects per task, and the calls on their way to it.

use small_sort::SmallSort;
use stage_kit::shapes::{Point, cross, disc, group, keyed, mix, path, pill, rect, text, through};
use timers::tasks::Event as Happening;
use timers_world::tasks::Event;
use yew::Html;

use super::Frame;
use super::calls::{Call, Outcome};
use super::nodes::Rack;
use crate::tasks::strings::short;

/// The most tasks that get a row.
const ROWS_MAX: usize = 9;

pub(super) struct Consumer {
    pub left: f64,
    top: f64,
    bottom: f64,
    pitch: f64,
    pub radius: f64,
    /// The tasks that have a row. Lost and duplicated ones have priority.
    pub tasks: Vec<u64>,
}

/// A task around the origin.
pub(super) fn task_token(task: u64, radius: f64, is_solid: bool) -> Vec<Html> {
    let (shape, ink) = if is_solid {
        ("solid rim", "on")
    } else {
        ("hollow", "")
    };
    vec![
        disc(shape, (0.0, 0.0), radius),
        task_label(task, radius, ink),
    ]
}

fn task_label(task: u64, radius: f64, ink: &str) -> Html {
    text(
        &format!("{} {ink}", if radius >= 18.0 { "head" } else { "small b" }),
        (0.0, 0.0),
        short(task),
    )
}

/// A repeated delivery of a task, around the origin.
fn diamond(task: u64, radius: f64, is_solid: bool) -> Vec<Html> {
    let reach = radius * 1.2;
    let edge = through(&[(0.0, -reach), (reach, 0.0), (0.0, reach), (-reach, 0.0)]) + "Z";
    let (shape, ink) = if is_solid {
        ("solid", "on")
    } else {
        ("hollow", "")
    };
    vec![path(shape, edge), task_label(task, radius, ink)]
}

impl Consumer {
    pub(super) fn new(frame: &Frame, rack: &Rack, left: f64, radius_max: f64) -> Consumer {
        let cluster = frame.world.cluster();
        let mut tasks: Vec<u64> = cluster.scheduled().map(|it| it.0).take(200).collect();
        if tasks.len() > ROWS_MAX {
            tasks.small_sort_by_key(|task| cluster.effects(*task) < 2 && !cluster.is_lost(*task));
            tasks.truncate(ROWS_MAX);
            tasks.small_sort();
        }
        let pitch = (rack.bottom - rack.top - frame.pick(56.0, 38.0)) / tasks.len().max(1) as f64;
        Consumer {
            left,
            top: rack.top,
            bottom: rack.bottom,
            pitch,
            radius: (pitch * 0.44).min(radius_max),
            tasks,
        }
    }

    /// Where a task's calls arrive, if it has a row.
    pub(super) fn inlet(&self, task: u64) -> Option<Point> {
        let above = self.tasks.len() - self.tasks.iter().position(|it| *it == task)?;
        Some((
            self.left,
            self.bottom - 4.0 - self.pitch * (above as f64 - 0.5),
        ))
    }

    /// Where a call rests once the consumer has turned it away: beside the way of the call that took effect.
    pub(super) fn stop(&self, call: &Call, calls: &[Call], inlet: Point) -> Point {
        let is_above = calls
            .iter()
            .any(|it| it.task == call.task && it.node > call.node);
        let aside = if self.pitch > self.radius * 6.0 {
            self.radius * 2.0
        } else {
            0.0
        };
        (
            self.left - self.radius * 1.5 - 4.0,
            inlet.1 + if is_above { -aside } else { aside },
        )
    }

    /// Draws it with these calls. `origin` gives the place from which a call sets off.
    pub(super) fn draw(
        &self,
        frame: &Frame,
        rack: &Rack,
        calls: &[Call],
        origin: impl Fn(&Call) -> Point,
    ) -> Html {
        let (cluster, lang, radius) = (frame.world.cluster(), frame.lang, self.radius);
        let (right, settings) = (frame.size().0 - rack.left, cluster.settings());
        let (middle, line) = ((self.left + right) / 2.0, frame.pick(20.0, 14.0));
        let mut shapes = vec![
            rect(
                "sunk",
                (self.left, self.top),
                (right - self.left, self.bottom - self.top),
                10.0,
            ),
            text(
                "b",
                (middle, self.top + line * 0.8),
                lang.say("consumer", "消费者"),
            ),
        ];
        let guard = match (settings.idempotent, settings.fencing) {
            (true, _) => Some(lang.say("checks keys", "检查幂等键")),
            (_, true) => Some(lang.say("checks epochs", "检查纪元")),
            _ => None,
        };
        if let Some(guard) = guard {
            shapes.push(pill(
                "ink solid",
                (self.left, (self.top + self.bottom) / 2.0),
                (6.0, self.bottom - self.top),
                3.0,
            ));
            shapes.push(text(
                "small b good coloured",
                (middle, self.top + line * 1.9),
                guard,
            ));
        } else {
            shapes.push(text(
                "small quiet",
                (middle, self.top + line * 1.9),
                lang.say("executions", "执行记录"),
            ));
        }
        let hidden = cluster.scheduled().count() - self.tasks.len();
        shapes.extend((hidden > 0).then(|| {
            text(
                "end small b",
                (right, self.bottom + 10.0),
                format!("+{hidden}"),
            )
        }));
        for task in &self.tasks {
            let Some(inlet) = self.inlet(*task) else {
                continue;
            };
            let calls: Vec<Call> = calls
                .iter()
                .filter(|it| it.task == *task)
                .copied()
                .collect();
            let seat = |rank: u32| {
                (
                    self.left + 8.0 + radius * (1.0 + 2.4 * f64::from(rank)),
                    inlet.1,
                )
            };
            let effects = cluster.effects(*task);
            let word = |rank: u32, class: &str, words: String| {
                text(
                    &format!("start b coloured {class}"),
                    (seat(rank).0 - radius, inlet.1),
                    words,
                )
            };
            for rank in 0..effects.min(2) {
                let call = calls
                    .iter()
                    .find(|it| it.outcome == Outcome::Effect(rank + 1));
                let mut object = keyed(
                    call.map_or_else(|| format!("effect-{task}-{rank}"), |it| it.key()),
                    seat(rank),
                );
                if let Some(call) = call {
                    object = object.from(origin(call));
                }
                shapes.push(match rank {
                    0 => object.class("good").draw(task_token(*task, radius, true)),
                    _ => object.class("bad").draw(diamond(*task, radius, true)),
                });
            }
            match effects {
                0 if cluster.is_lost(*task) => shapes.extend([
                    keyed(format!("lost-{task}"), seat(0))
                        .class("bad dashed")
                        .draw(task_token(*task, radius, false)),
                    word(1, "bad", lang.say("lost", "丢失").into()),
                ]),
                0 => shapes.push(disc("plain line thin dashed", seat(0), radius)),
                1 if settings.idempotent => {
                    shapes.push(word(1, "ink", lang.say("key seen", "键已记录").into()))
                }
                1 => {}
                _ => shapes.push(word(2, "bad", format!("×{effects}"))),
            }
            if let Some(call) = calls.iter().rfind(|it| it.outcome == Outcome::InFlight) {
                let is_repeat = effects > 0 || calls.len() > 1;
                let from = rack.outlet(call.node);
                // Calls that leave one node together fan out, so they wait near their rows.
                let share = 1.0 - radius * 2.2 / (self.left - rack.right).max(radius * 2.4);
                let at = if self.tasks.len() > 2 {
                    (mix(from, inlet, share).0, inlet.1)
                } else {
                    mix(from, inlet, 0.5)
                };
                let body = if is_repeat {
                    diamond(*task, radius, true)
                } else {
                    task_token(*task, radius, true)
                };
                shapes.push(
                    keyed(call.key(), at)
                        .class(if is_repeat { "bad" } else { "c1" })
                        .from(origin(call))
                        .draw(body),
                );
            } else if let Some(call) = calls
                .iter()
                .rfind(|it| matches!(it.outcome, Outcome::Deduplicated | Outcome::Fenced))
            {
                let at = self.stop(call, &calls, inlet);
                let bounce = [(self.left - radius, at.1)];
                let is_new = frame.since().iter().any(|event| matches!(event, Event::Cluster(Happening::Suppressed { task: it, .. } | Happening::Fenced { task: it, .. }) if it == task));
                let mut body = diamond(*task, radius, false);
                body.push(cross((radius * 1.5 + 4.0, 0.0), radius * 0.35));
                if at.1 != inlet.1 && self.left - rack.right > 100.0 {
                    let words = if call.outcome == Outcome::Fenced {
                        lang.say("stale epoch", "纪元过时")
                    } else {
                        lang.say("deduplicated", "已去重")
                    };
                    body.push(text(
                        "end b halo coloured",
                        (radius * 1.2, (radius * 1.2 + 12.0).copysign(at.1 - inlet.1)),
                        words,
                    ));
                }
                shapes.push(
                    keyed(call.key(), at)
                        .class("bad")
                        .from(origin(call))
                        .via(if is_new { &bounce } else { &[] })
                        .draw(body),
                );
            }
        }
        group("", shapes)
    }
}
