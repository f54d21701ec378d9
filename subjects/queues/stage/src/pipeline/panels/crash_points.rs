//! What a crash costs after each step of each batch. Saving the offset before the batch is durable loses events, and saving it
//! afterwards duplicates some.

use lesson::say;
use pipeline::agent::{Channel, Point, Save, Settings};
use pipeline::search::{self, Crash};
use queues_world::pipeline::{Command, Model, name_of_point};
use stage_kit::shapes::{cross, group, headline, keyed, pill, place, stagger, text, tick};
use stage_kit::{Picture, selectable_with};
use yew::{AttrValue, Html};

use super::PipelineFrame;
use crate::pipeline::map::words;
use crate::sketch::{Look, Sketch, piece, prompt};

const STEPS: usize = 8;
const SOURCE_STEPS: usize = 5;

pub(in crate::pipeline) fn draw(frame: &PipelineFrame) -> Picture {
    let Model::Agent(agent) = frame.world.model() else {
        return prompt(
            frame,
            "Start a pipeline, then search",
            "先启动 pipeline，再 search",
        );
    };
    let (lang, settings, map) = (frame.lang, agent.settings(), frame.world.map());
    let steps: Vec<Point> = Point::of_source(settings.save)
        .into_iter()
        .chain(Point::SINK)
        .collect();
    let (left, right) = frame.pick((84.0, 704.0), (20.0, 388.0));
    let (top, bottom) = frame.pick((136.0, 376.0), (78.0, 226.0));
    let batches = settings.events.div_ceil(settings.batch) as usize;
    let (width, height) = (
        (right - left) / STEPS as f64,
        (bottom - top) / batches.max(3) as f64,
    );
    let middle = |column: usize, row: usize| {
        (
            left + width * (column as f64 + 0.5),
            top + height * (row as f64 + 0.5),
        )
    };
    let mut sketch = Sketch::default();
    sketch.text(
        "head",
        (frame.size().0 / 2.0, frame.pick(24.0, 11.0)),
        title(frame, settings),
    );
    let (heading, rule) = frame.pick((74.0, 90.0), (36.0, 47.0));
    for (name, from, to) in [
        (
            lang.say("crash in the source, after", "source 在这一步之后崩溃"),
            0,
            SOURCE_STEPS,
        ),
        (
            lang.say("in the sink, after", "sink 崩溃"),
            SOURCE_STEPS,
            STEPS,
        ),
    ] {
        let (from, to) = (
            left + width * from as f64 + 3.0,
            left + width * to as f64 - 3.0,
        );
        sketch.text("quiet", ((from + to) / 2.0, heading), name);
        sketch.line("plain line thin", &[(from, rule), (to, rule)]);
    }
    let saving = if settings.save == Save::AfterSink {
        Point::Remove
    } else {
        Point::Save
    };
    for (column, &step) in steps.iter().enumerate() {
        let at = (middle(column, 0).0, top - frame.pick(22.0, 15.0));
        let size = (width - 2.0, frame.pick(28.0, 20.0));
        let label = match step == saving {
            true => vec![
                pill("solid", (0.0, 0.0), size, 5.0),
                text("on", (0.0, 0.0), name_of_point(step)),
            ],
            false => vec![text("", (0.0, 0.0), name_of_point(step))],
        };
        sketch.add(keyed(name_of_point(step), at).class("c2").draw(label));
    }
    let size = (
        width - frame.pick(6.0, 3.0),
        height - (height * 0.1).min(6.0),
    );
    for row in 0..batches {
        let number = row + 1;
        let name = frame.pick(
            say!(lang, "batch {number}", "第 {number} 批"),
            number.to_string(),
        );
        if height >= 16.0 {
            sketch.text(
                "quiet end",
                (left - frame.pick(8.0, 2.0), middle(0, row).1),
                name,
            );
        }
        for column in 0..STEPS {
            sketch.add(pill("sunk", middle(column, row), size, 5.0));
        }
    }
    let worst = map.iter().rev().max_by_key(|it| (it.lost, it.duplicates));
    let opened = map
        .iter()
        .find(|it| frame.world.opened() == Some((it.batch, it.point)));
    for (index, crash) in map.iter().enumerate() {
        let column = steps.iter().position(|&it| it == crash.point).unwrap_or(0);
        let at = middle(column, crash.batch as usize - 1);
        let object = keyed(format!("crash{}", index + 1), at).span(stagger(index, map.len(), 0.1));
        sketch.add(object.draw(outcome(frame, crash, size)));
        if opened.or(worst) == Some(crash) {
            sketch.add(pill(
                "ink line thick",
                at,
                (size.0 + 2.0, size.1 + 2.0),
                6.0,
            ));
        }
        if let Some(on_act) = frame.on_act.as_ref().filter(|_| height >= 30.0) {
            let open = on_act.reform(|command: AttrValue| command.to_string());
            let (command, label) = (
                Command::Open(crash.batch, crash.point).to_string(),
                words(crash, lang).join(lang.say(": ", "：")),
            );
            let area = pill("hit-area", at, (width, height), 5.0);
            sketch.add(selectable_with(
                &open,
                opened == Some(crash),
                command.into(),
                label.into(),
                area,
            ));
        }
    }
    let Some(shown) = opened.or(worst) else {
        return sketch.finish(
            frame,
            lang.say(
                "Use search to try a crash after every step.",
                "用 search 在每一步之后各崩溃一次。",
            ),
        );
    };
    target(&mut sketch, frame, settings, shown, opened.is_some());
    let (losing, repeating) = (
        map.iter().filter(|it| it.lost > 0).count(),
        map.iter().filter(|it| it.duplicates > 0).count(),
    );
    let (margin, y, points) = (frame.pick(18.0, 6.0), frame.pick(528.0, 312.0), map.len());
    let class = if losing > 0 {
        "bad coloured b start"
    } else {
        "good coloured b start"
    };
    sketch.add(headline(
        class,
        (margin, y),
        losing.to_string(),
        lang.say("crashes lose events", "处崩溃会丢失"),
    ));
    let class = if repeating > 0 {
        "waits coloured b end"
    } else {
        "b end"
    };
    sketch.add(headline(
        class,
        (frame.size().0 - margin, y),
        repeating.to_string(),
        lang.say("duplicate some", "处会重复"),
    ));
    let caption = match opened {
        Some(crash) => words(crash, lang).join(lang.say(": ", "：")) + lang.say(".", "。"),
        None => say!(
            lang,
            "Of {points} crash points, {losing} lose events and {repeating} duplicate some.",
            "{points} 个崩溃点中，{losing} 个会丢失事件，{repeating} 个会产生重复。"
        ),
    };
    sketch.finish(frame, caption).slow(opened.is_none())
}

fn title(frame: &PipelineFrame, settings: Settings) -> String {
    let lang = frame.lang;
    let channel = match settings.channel {
        Channel::Memory => lang.say("Memory channel", "内存通道"),
        Channel::File => lang.say("File channel", "文件通道"),
    };
    let moment = match settings.save {
        Save::BeforePut => lang.say("before the put", "放入通道之前"),
        Save::AfterPut => lang.say("after the put", "放入通道之后"),
        Save::AfterSink => lang.say("after the write", "写入目标之后"),
    };
    say!(
        lang,
        "{channel}, offset saved {moment}",
        "{channel}，{moment}保存位点"
    )
}

/// What one crash costs, around the origin.
fn outcome(frame: &PipelineFrame, crash: &Crash, size: (f64, f64)) -> Vec<Html> {
    let (
        lang,
        Crash {
            lost, duplicates, ..
        },
    ) = (frame.lang, *crash);
    let (class, long, short) = match (lost, duplicates) {
        (0, 0) => {
            return vec![group(
                "good",
                vec![tick((0.0, 0.0), (size.1 * 0.3).min(9.0))],
            )];
        }
        (0, _) => (
            "waits",
            say!(lang, "{duplicates} twice", "重复 {duplicates}"),
            format!("+{duplicates}"),
        ),
        _ => (
            "bad",
            say!(lang, "{lost} lost", "丢失 {lost}"),
            format!("−{lost}"),
        ),
    };
    let mut shapes = vec![pill("solid", (0.0, 0.0), size, 5.0)];
    shapes.extend((size.1 >= 14.0).then(|| text("on b", (0.0, 0.0), frame.pick(long, short))));
    vec![group(class, shapes)]
}

/// What the target has in the end, after this crash.
fn target(
    sketch: &mut Sketch,
    frame: &PipelineFrame,
    settings: Settings,
    crash: &Crash,
    is_opened: bool,
) {
    let Some(mut agent) = search::crashed_at(settings, crash.batch, crash.point) else {
        return;
    };
    agent.finish();
    let (lang, (left, right)) = (frame.lang, frame.pick((18.0, 698.0), (6.0, 384.0)));
    let words = match is_opened {
        true => lang.say("The target after the selected crash", "所选崩溃之后的目标"),
        false => lang.say(
            "The target after the worst crash",
            "最坏的一次崩溃之后的目标",
        ),
    };
    sketch.text("b start", (left, frame.pick(412.0, 243.0)), words);
    let pitch = (right - left) / settings.events.max(12) as f64;
    let (radius, y) = (
        (pitch * 0.4).min(frame.pick(19.0, 11.0)),
        frame.pick(458.0, 274.0),
    );
    for event in 1..=settings.events {
        let (at, label) = ((left + pitch * (event as f64 - 0.5), y), event.to_string());
        sketch.add(match agent.writes(event) {
            0 => cross(at, radius * 0.7),
            1 => group("c1", vec![place(at, piece(Look::Solid, radius, &label))]),
            _ => {
                let original = place(
                    (at.0 - radius * 0.3, y - radius * 0.5),
                    piece(Look::Solid, radius, ""),
                );
                let twin = place(
                    (at.0, y + radius * 0.2),
                    piece(Look::Diamond, radius, &label),
                );
                group("waits", vec![group("c1", vec![original]), twin])
            }
        });
    }
}
