//! The way of one request, as a line with a dot for each stage. The leader's log and its messages part, since both happen at
//! once.

use labs::cluster::{Cluster, Followed, Stage};
use yew::prelude::*;

use crate::rooms::{Scene, draw};
use crate::words::Lang;

/// A stage on the way: how far one must be for it to be past, where it stands, and what it is called.
struct Stop {
    past: Stage,
    x: f64,
    name: &'static str,
    /// Above the line: it happens beside the others.
    above: bool,
}

const WIDTH: f64 = 784.0;
const Y: f64 = 42.0;

fn stops(followed: &Followed, lang: Lang) -> Vec<Stop> {
    let stop = |past, x, en, zh| Stop {
        past,
        x,
        name: lang.say(en, zh),
        above: false,
    };
    let asks_nobody = followed.key.as_ref().is_some_and(|(_, nobody)| *nobody);
    if asks_nobody {
        return vec![
            stop(Stage::Asked, 150.0, "asked", "收到请求"),
            stop(Stage::Answered, 300.0, "own store", "读自己的数据"),
            stop(Stage::Answered, 420.0, "answer", "响应"),
        ];
    }
    if followed.reads {
        return vec![
            stop(Stage::Asked, 150.0, "asked", "收到请求"),
            stop(
                Stage::Sent,
                300.0,
                "leader asks the others",
                "领导者询问其他成员",
            ),
            stop(Stage::Logged, 460.0, "a majority confirms", "多数派确认"),
            stop(Stage::Answered, 620.0, "own store", "读自己的数据"),
            stop(Stage::Answered, 720.0, "answer", "响应"),
        ];
    }
    vec![
        stop(Stage::Asked, 140.0, "gateway, quota", "入口、配额"),
        stop(Stage::Sent, 244.0, "propose", "提议"),
        stop(Stage::Sent, 324.0, "messages", "消息"),
        Stop {
            above: true,
            ..stop(
                Stage::Logged,
                390.0,
                "leader’s log, fsync",
                "领导者的日志落盘",
            )
        },
        stop(
            Stage::Logged,
            448.0,
            "followers’ logs, fsync",
            "跟随者的日志落盘",
        ),
        stop(Stage::Committed, 560.0, "commit", "提交"),
        stop(Stage::Applied, 621.0, "apply", "应用"),
        stop(Stage::Answered, 682.0, "answer", "响应"),
        stop(Stage::Stored, 751.0, "databases", "数据库"),
    ]
}

pub(super) fn draw(scene: &Scene<Cluster>) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let (Some(followed), Some(stage)) = (world.followed(), world.stage()) else {
        return html! {};
    };
    let stops = stops(followed, lang);
    let past = |stop: &Stop| stop.past <= stage;
    let last = stops.iter().rposition(|stop| past(stop) && !stop.above);
    let last = last.unwrap_or(0);
    let (first, end) = (stops[0].x, stops[stops.len() - 1].x);
    let now = &stops[last];
    // The leader writes its log while its messages are under way.
    let beside = |to: f64| match followed.reads {
        true => String::new(),
        false if to >= 505.0 => "M290 42L304 22H491L505 42".to_string(),
        false if to > 290.0 => "M290 42L304 22H390".to_string(),
        false => String::new(),
    };
    let label = lang.say(
        format!("The way of `{}`: {}", followed.label, now.name),
        format!("`{}` 走到：{}", followed.label, now.name),
    );
    draw::image(
        "route",
        (WIDTH, 74),
        label,
        html! { <>
            <path class="rail" d={format!("M{first} {Y}H{end}{}", beside(end))} />
            <path class="rail went" d={format!("M{first} {Y}H{}{}", now.x, beside(now.x))} />
            { for stops.iter().enumerate().map(|(at, stop)| {
                let (y, letters) = if stop.above { (22.0, 12.0) } else { (Y, 65.0) };
                let (class, r) = match (at == last, past(stop)) {
                    (true, _) => ("now", "6"),
                    (_, true) => ("past", "4"),
                    _ => ("ahead", "4"),
                };
                html! {
                    <>
                        { draw::circle(class, (stop.x, y), r) }
                        { draw::text(classes!("mid", (at == last).then_some("strong-text"), (!past(stop)).then_some("q3")), (stop.x, letters), stop.name) }
                    </>
                }
            }) }
            { draw::text("t13 strong-text", (0, 46), lang.say("Where it is", "走到哪里")) }
        </> },
    )
}
