//! Two services under too much load, with the same requests: what comes each second, and what is answered in time.

use charts::{Description, Table};
use labs::load::service::Trouble;
use labs::overload::{Command, Event, Figures, Overload, percent};
use lesson::{Branch, Entry, Tell};
use yew::prelude::*;

use super::{
    Band, Line, Point, Room, Scene, Thread, TickKind, Timeline, Tone, Why, draw, history_of, thing,
};
use crate::words::Lang;

pub mod rates;
use rates::{Rates, WIDTH};

/// The stage of [`Overload`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OverloadRoom;

/// Worth of commands that the question why plays again, at most.
const REPLAY_MAX: u64 = 30_000;
const SIDES: [char; 2] = ['A', 'B'];
/// The most characters that find room beside the buttons.
const LINE: usize = 120;
const HIGH: f64 = 300.0;
/// So many seconds find room at least.
const WIDE: usize = 30;

impl Room for OverloadRoom {
    type World = Overload;

    fn draw(scene: &Scene<Overload>) -> Html {
        let world = scene.world;
        let sides = [0, 1].map(|side| world.moments(side));
        let capacity = (world.capacity() * world.slice_ms()) as f64 / 1000.0;
        let top = rates::top(sides.iter().map(Vec::as_slice), capacity);
        let seconds = world.now_ms().div_ceil(1000) as usize;
        let wide = match seconds {
            0 => WIDE,
            1..=5 => seconds.max(2),
            _ => seconds.next_multiple_of(10).max(WIDE),
        };
        html! {
            <div class="room overload-room">
                { acts(scene) }
                <div class="both">{ for (0..2).map(|side| pane(scene, side, top, wide)) }</div>
            </div>
        }
    }

    fn description(world: &Overload, _last: &[Event], lang: Lang) -> Description {
        let [a, b] = [0, 1].map(|side| world.last(side));
        let (in_a, in_b) = (share(a, lang), share(b, lang));
        let [at_a, at_b] = [0, 1].map(|side| world.moments(side));
        let seconds = at_a.iter().zip(&at_b).enumerate().map(|(second, (a, b))| {
            let cells = [
                a.calls + a.limited,
                a.answered,
                b.calls + b.limited,
                b.answered,
            ];
            let cells = cells.map(|count| count.to_string());
            [
                vec![(((second + 1) as u64 * world.slice_ms()) as f64 / 1000.0).to_string()],
                cells.to_vec(),
            ]
            .concat()
        });
        let headers = lang.say(
            [
                "after, s",
                "calls at A",
                "answered at A",
                "calls at B",
                "answered at B",
            ],
            ["到第几秒", "A 的调用", "A 的响应", "B 的调用", "B 的响应"],
        );
        Description {
            verdict: match a.answered().or(b.answered()) {
                None => lang
                    .say("No request has come yet.", "还没有请求。")
                    .to_string(),
                Some(_) => lang.say(
                    format!("Answered in time during the last run: A {in_a}, B {in_b}."),
                    format!("上一次运行期间及时响应的请求：A {in_a}，B {in_b}。"),
                ),
            },
            finding: [0, 1]
                .map(|side| {
                    let about = world.about(side);
                    format!(
                        "{}{}{}",
                        SIDES[side],
                        lang.say(": ", "："),
                        about.in_lang(lang)
                    )
                })
                .join(lang.say("; ", "；"))
                + lang.say(".", "。"),
            table: Table {
                caption: lang.say("Moment by moment", "逐段").to_string(),
                headers: headers.map(String::from).to_vec(),
                rows: seconds.collect(),
            },
        }
    }

    fn timeline(branch: &Branch<Overload>, lang: Lang) -> Timeline {
        let mut timeline = Timeline::of(branch);
        let end = (branch.len() as f64).max(1.0);
        let mut loads = vec![(0.0, 70)];
        let mut lines = [const { Vec::new() }; 2];
        for (i, entry) in branch.log().iter().enumerate() {
            let x = (i + 1) as f64;
            for event in entry.events() {
                match event {
                    Event::Busy(percent) => loads.push((x, *percent)),
                    Event::Started(_) => loads.push((x, 70)),
                    Event::Passed(_, figures) => {
                        timeline.mark(x, TickKind::Long);
                        for (side, lines) in lines.iter_mut().enumerate() {
                            let line = match figures[side].answered() {
                                Some(..500) => Line::Dotted,
                                Some(..950) => Line::Dashed,
                                _ => Line::Single,
                            };
                            lines.push((x - 1.0, line));
                        }
                    }
                    Event::Fault(..) => timeline.mark(x, TickKind::Cross),
                    _ => {}
                }
            }
        }
        timeline.rows = SIDES.len();
        timeline.threads = (SIDES.iter().zip(lines).enumerate())
            .map(|(row, (side, mut lines))| {
                if lines.first().is_none_or(|first| first.0 > 0.0) {
                    lines.insert(0, (0.0, Line::Single));
                }
                Thread::along(side.to_string(), row, &lines, end)
            })
            .collect();
        timeline.bands = Band::ruler(&loads, end, |i, percent, _| {
            let label = lang.say(format!("load {percent} %"), format!("负载 {percent}%"));
            (label, Tone::by_turns(i))
        });
        timeline
    }

    fn moment(entry: &Entry<Overload>, lang: Lang) -> String {
        let told = entry.events().iter().map(|event| match event {
            Event::Help(_) => lang.say("what one can type", "可以输入的命令").to_string(),
            Event::Passed(_, figures) if figures.iter().all(|it| it.answered().is_none()) => {
                lang_say(lang, "no request came", "没有请求到来")
            }
            Event::Passed(_, figures) => {
                let [a, b] = figures.each_ref().map(|it| share(it, lang));
                lang.say(
                    format!("answered in time: A {a}, B {b}"),
                    format!("及时响应：A {a}，B {b}"),
                )
            }
            Event::Queues(_) => lang.say("the queues", "各台的队列").to_string(),
            event => {
                let told = event.told(lang).replace('\n', lang.say("; ", "；"));
                match told.chars().count() <= LINE {
                    true => told,
                    // What is set in all stands above the picture.
                    false => lang_say(
                        lang,
                        "both go on with what is set now",
                        "两边按现在的设置继续",
                    ),
                }
            }
        });
        told.collect::<Vec<String>>().join(lang.say("; ", "；"))
    }

    fn points(world: &Overload, lang: Lang) -> Vec<Point> {
        let point = |side: usize| Point {
            id: id(side),
            label: label(world, side, lang),
        };
        [0, 1].map(point).to_vec()
    }

    fn why(branch: &Branch<Overload>, position: usize, point: &str, lang: Lang) -> Option<Why> {
        let side = (0..2).find(|&side| id(side) == point)?;
        let look = |world: &Overload| {
            let about = world.about(side).in_lang(lang).to_string();
            (world.last(side).answered(), about)
        };
        let say = |was: &(Option<u64>, String), now: &(Option<u64>, String), world: &Overload| {
            let mut links = Vec::new();
            if now.1 != was.1 {
                links.push((now.1.clone(), String::new()));
            }
            if now.0 != was.0 {
                let share = share(world.last(side), lang);
                let words = lang.say(
                    format!("{share} answered in time"),
                    format!("及时响应 {share}"),
                );
                links.push((words, String::new()));
            }
            links
        };
        let name = SIDES[side];
        Some(Why {
            question: lang.say(
                format!("Why are so many answered at {name}, or so few?"),
                format!("{name} 为什么能响应这么多，或只有这么少？"),
            ),
            chain: history_of((branch, position), REPLAY_MAX, lang, look, say),
        })
    }
}

fn lang_say(lang: Lang, en: &str, zh: &str) -> String {
    lang.say(en, zh).to_string()
}

fn id(side: usize) -> String {
    ["a", "b"][side].to_string()
}

/// `98.7 %`; nothing if no request was decided.
fn share(figures: &Figures, lang: Lang) -> String {
    match figures.answered() {
        None => lang_say(lang, "none came", "没有请求"),
        Some(tenths) => percent(tenths, lang),
    }
}

fn label(world: &Overload, side: usize, lang: Lang) -> String {
    let (name, about) = (SIDES[side], world.about(side));
    let share = share(world.last(side), lang);
    lang.say(
        format!("{name}, {}: answered in time {share}", about.en()),
        format!("{name}，{}：及时响应 {share}", about.zh()),
    )
}

/// A side: what its clients do, and how it goes.
fn pane(scene: &Scene<Overload>, side: usize, top: u32, wide: usize) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let incidents = world.incidents().iter().map(|incident| {
        let count = incident.servers.1 - incident.servers.0 + 1;
        let word = match incident.trouble {
            Trouble::Works(_) => lang.say(format!("{count} stopped"), format!("{count} 台停住")),
            Trouble::Refuses => lang.say(format!("{count} refuse"), format!("{count} 台拒绝")),
            Trouble::Loses => lang.say(format!("{count} lost"), format!("{count} 台失联")),
        };
        let [from, to] = [incident.ms.0, incident.ms.1].map(|ms| ms as f64 / 1000.0);
        (from, to, word)
    });
    let breaker = world.breaker(side).into_iter();
    let moments = world.moments(side);
    let rates = Rates {
        moments: &moments,
        slice: world.slice_ms() as f64 / 1000.0,
        wide,
        top,
        capacity: world.capacity(),
        incidents: incidents.collect(),
        breaker: breaker
            .map(|(ms, state)| (ms as f64 / 1000.0, state))
            .collect(),
        high: HIGH,
        id: format!("{}-{}", scene.id, id(side)),
    };
    let reach = draw::rect("reach", (0, 0), (WIDTH, HIGH));
    let label = label(world, side, lang);
    html! {
        <section class="side">
            <p class="who"><b>{ SIDES[side] }</b>{ " " }{ world.about(side).in_lang(lang) }</p>
            { draw::picture("rates", (WIDTH, HIGH), SIDES[side].to_string(), html! { <>
                <g aria-hidden="true">{ rates.draw(lang) }</g>
                { thing(scene, id(side), label, reach) }
            </> }) }
        </section>
    }
}

/// Buttons that act.
fn acts(scene: &Scene<Overload>) -> Html {
    let (Some(on_act), lang) = (&scene.on_act, scene.lang) else {
        return html! {};
    };
    let offers: [(Command, &str); 3] = [
        (Command::Run(10_000), lang.say("Run 10 s", "运行 10 秒")),
        (
            Command::Fault(Trouble::Works(0.0), (1, 4), 10_000),
            lang.say("Stop servers 1 to 4 for 10 s", "让服务器 1 到 4 停 10 秒"),
        ),
        (Command::Load(20), lang.say("Load 20 %", "负载降到 20%")),
    ];
    html! {
        <div class="acts needs-script" role="group" aria-label={lang.say("Act on the services", "对服务操作")}>
            <p>{ for offers.into_iter().map(|(command, words)| {
                let onclick = on_act.reform(move |_: MouseEvent| command.to_string());
                html! { <button type="button" class="btn small" {onclick}>{ words }</button> }
            }) }</p>
        </div>
    }
}
