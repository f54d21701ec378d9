//! Two services on the stage, with the same requests: a request is a square, and a queue is a tower. What an answer takes
//! stands below, the exact value beside the simulated one where there is a formula.

use charts::{Description, Table};
use labs::load::{Command, Event, Load, ms};
use lesson::{Branch, Entry, Tell};
use yew::prelude::*;

use super::{Band, Line, Point, Room, Scene, Thread, TickKind, Timeline, Tone, Why, history_of};
use crate::words::Lang;

mod towers;

/// The stage of [`Load`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LoadRoom;

/// Worth of commands that the question why plays again, at most.
const REPLAY_MAX: u64 = 30_000;
const SIDES: [char; 2] = ['A', 'B'];

impl Room for LoadRoom {
    type World = Load;

    fn draw(scene: &Scene<Load>) -> Html {
        html! {
            <div class="room load-room">
                { acts(scene) }
                { towers::draw(scene) }
                { figures(scene.world, scene.lang) }
            </div>
        }
    }

    fn description(world: &Load, _last: &[Event], lang: Lang) -> Description {
        let [a, b] = [0, 1].map(|side| world.times(side));
        let (verdict, finding) = if a.requests == 0 {
            let none = lang.say("No request has come yet.", "还没有请求。");
            (none.to_string(), String::new())
        } else {
            let (p99, other) = (time(a.us[1], lang), time(b.us[1], lang));
            let (longest, short) = (a.longest, b.longest);
            (
                lang.say(
                    format!("1 answer in 100 takes over {p99} at A, and over {other} at B."),
                    format!("每 100 个响应里有 1 个，A 要超过 {p99}，B 要超过 {other}。"),
                ),
                lang.say(
                    format!("The longest queue has {longest} requests at A, and {short} at B."),
                    format!("现在最长的队：A 有 {longest} 个请求，B 有 {short} 个。"),
                ),
            )
        };
        let rows = (0..world.servers()).map(|server| {
            let queues = [0, 1].map(|side| world.queues(side)[server].to_string());
            [vec![(server + 1).to_string()], queues.to_vec()].concat()
        });
        let headers = lang.say(["server", "at A", "at B"], ["服务器", "A", "B"]);
        Description {
            verdict,
            finding,
            table: Table {
                caption: lang
                    .say("Requests at each server", "每台服务器上的请求")
                    .to_string(),
                headers: headers.map(String::from).to_vec(),
                rows: rows.collect(),
            },
        }
    }

    fn timeline(branch: &Branch<Load>, lang: Lang) -> Timeline {
        let mut timeline = Timeline::of(branch);
        let mut loads = vec![(0.0, 95)];
        for (i, entry) in branch.log().iter().enumerate() {
            let x = (i + 1) as f64;
            for event in entry.events() {
                match event {
                    Event::Busy(percent) => loads.push((x, *percent)),
                    Event::Passed(..) => timeline.mark(x, TickKind::Long),
                    Event::Stands(..) => timeline.mark(x, TickKind::Cross),
                    _ => {}
                }
            }
        }
        let end = (branch.len() as f64).max(1.0);
        timeline.rows = SIDES.len();
        let threads = SIDES.iter().enumerate();
        let thread = |(row, side): (usize, &char)| {
            Thread::along(side.to_string(), row, &[(0.0, Line::Single)], end)
        };
        timeline.threads = threads.map(thread).collect();
        timeline.bands = Band::ruler(&loads, end, |i, percent, _| {
            let label = lang.say(format!("{percent} % busy"), format!("负载 {percent}%"));
            (label, Tone::by_turns(i))
        });
        timeline
    }

    fn moment(entry: &Entry<Load>, lang: Lang) -> String {
        let told = entry.events().iter().map(|event| match event {
            Event::Help(_) => lang.say("what one can type", "可以输入的命令").to_string(),
            Event::Passed(_, times) => {
                let [a, b] = times.map(|times| time(times.us[1], lang));
                lang.say(format!("p99: A {a}, B {b}"), format!("p99：A {a}，B {b}"))
            }
            Event::Queues(queues) => {
                let longest = |queue: &Vec<usize>| queue.iter().max().copied().unwrap_or(0);
                let [a, b] = [&queues[0], &queues[1]].map(longest);
                lang.say(
                    format!("the longest queue: A {a}, B {b}"),
                    format!("最长的队：A {a} 个，B {b} 个"),
                )
            }
            Event::Moved(_, moved) => {
                let told =
                    |moved: Option<usize>| moved.map_or("–".to_string(), |it| it.to_string());
                let [a, b] = moved.map(told);
                lang.say(
                    format!("of 1000 clients change their server: A {a}, B {b}"),
                    format!("1000 个客户端里要换服务器的：A {a} 个，B {b} 个"),
                )
            }
            Event::Next(next) => {
                let count = next[0].len();
                lang.say(
                    format!("who gets the next {count} requests"),
                    format!("接下来 {count} 个请求会发给谁"),
                )
            }
            event => event.told(lang).replace('\n', lang.say("; ", "；")),
        });
        told.collect::<Vec<String>>().join(lang.say("; ", "；"))
    }

    fn points(world: &Load, lang: Lang) -> Vec<Point> {
        let side = |side: usize| {
            let queues = world.queues(side).into_iter().enumerate();
            queues.map(move |(server, queue)| Point {
                id: id(side, server),
                label: label(world, side, server, queue, lang),
            })
        };
        side(0).chain(side(1)).collect()
    }

    fn why(branch: &Branch<Load>, position: usize, point: &str, lang: Lang) -> Option<Why> {
        let side = usize::from(point.starts_with('b'));
        let server: usize = point.get(1..)?.parse().ok()?;
        let server = server.checked_sub(1)?;
        (server < branch.world_at(position).servers()).then_some(())?;
        let look = |world: &Load| world.queues(side).get(server).copied();
        let say = |_: &Option<usize>, now: &Option<usize>, _: &Load| {
            let text = now.map(|now| (requests(now, lang), String::new()));
            text.into_iter().collect()
        };
        let (name, number) = (SIDES[side], server + 1);
        Some(Why {
            question: lang.say(
                format!("Why does server {number} of {name} have so many requests?"),
                format!("{name} 的服务器 {number} 上为什么有这么多请求？"),
            ),
            chain: history_of((branch, position), REPLAY_MAX, lang, look, say),
        })
    }
}

/// A time in words: `911 ms`, `21 s`.
fn time(us: u64, lang: Lang) -> String {
    match us {
        10_000_000.. => {
            let seconds = us / 1_000_000;
            lang.say(format!("{seconds} s"), format!("{seconds} 秒"))
        }
        _ => lang.say(format!("{} ms", ms(us)), format!("{} 毫秒", ms(us))),
    }
}

fn id(side: usize, server: usize) -> String {
    format!("{}{}", ['a', 'b'][side], server + 1)
}

fn requests(count: usize, lang: Lang) -> String {
    let s = if count == 1 { "" } else { "s" };
    lang.say(format!("{count} request{s}"), format!("{count} 个请求"))
}

fn label(world: &Load, side: usize, server: usize, queue: usize, lang: Lang) -> String {
    let (name, number, queue) = (SIDES[side], server + 1, requests(queue, lang));
    let stands = match world.is_stopped(server) {
        true => lang.say(", stands still", "，停着"),
        false => "",
    };
    lang.say(
        format!("{name}, server {number}: {queue}{stands}"),
        format!("{name}，服务器 {number}：{queue}{stands}"),
    )
}

/// Buttons that act.
fn acts(scene: &Scene<Load>) -> Html {
    let (Some(on_act), world, lang) = (&scene.on_act, scene.world, scene.lang) else {
        return html! {};
    };
    let pointed = scene.pointed.and_then(|point| point.get(1..)?.parse().ok());
    let server: usize = pointed.unwrap_or(1);
    let other = if world.percent() == 99 { 95 } else { 99 };
    let offers: [(Command, String); 3] = [
        (
            Command::Run(60_000),
            lang.say("Run 60 s", "运行 60 秒").to_string(),
        ),
        (
            Command::Load(other),
            lang.say(format!("{other} % busy"), format!("负载 {other}%")),
        ),
        (
            Command::Stop(server, 2000),
            lang.say(
                format!("Stop server {server} for 2 s"),
                format!("让服务器 {server} 停 2 秒"),
            ),
        ),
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

/// How long answers take, simulated and exactly.
fn figures(world: &Load, lang: Lang) -> Html {
    let row = |side: usize| {
        let (times, exact) = (world.times(side), world.exact(side));
        let way = times.way.about();
        let name = format!("{} {}", SIDES[side], way.in_lang(lang));
        let cells = |us: [u64; 3]| us.map(|us| html! { <td>{ ms(us) }</td> });
        html! {
            <>
                <tr><th scope="row">{ name }</th>{ for cells(times.us) }</tr>
                if let Some(exact) = exact {
                    <tr class="theory"><th scope="row">{ lang.say("exactly", "精确值") }</th>{ for cells(exact) }</tr>
                }
            </>
        }
    };
    if world.times(0).requests == 0 {
        return html! {};
    }
    html! {
        <table class="answers">
            <thead><tr><th scope="col">{ lang.say("Answers within, ms", "响应时间（毫秒）") }</th><th scope="col">{ "p50" }</th><th scope="col">{ "p99" }</th><th scope="col">{ "p99.9" }</th></tr></thead>
            <tbody>{ row(0) }{ row(1) }</tbody>
        </table>
    }
}
