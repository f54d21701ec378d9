//! The queues as towers of squares, A beside B, on one scale.

use labs::load::Load;
use yew::prelude::*;

use super::{SIDES, id, label, time};
use crate::rooms::{Scene, draw, thing};

const WIDTH: f64 = 784.0;
const HEIGHT: f64 = 330.0;
/// How wide a service is, and where B begins.
const PANE: f64 = 364.0;
const SECOND: f64 = WIDTH - PANE;
/// Where the towers stand, and how high the highest is.
const GROUND: f64 = 302.0;
const HIGHEST: f64 = 226.0;
/// A square with its gap.
const SQUARE: f64 = 9.0;

pub(super) fn draw(scene: &Scene<Load>) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let queues = [0, 1].map(|side| world.queues(side));
    let column = PANE / world.servers() as f64;
    let wide = (((column - 4.0) / SQUARE) as usize).clamp(1, 4);
    let rows = queues.iter().flatten().map(|queue| queue.div_ceil(wide));
    let rows = rows.max().unwrap_or(0) as f64;
    let high = (HIGHEST / rows.max(1.0)).min(SQUARE);
    draw::picture(
        "towers",
        (WIDTH, HEIGHT),
        lang.say("The queues of both services", "两个服务的队列"),
        html! { <>
            { for queues.iter().enumerate().map(|(side, queues)| {
                let left = side as f64 * SECOND;
                html! {
                    <>
                        { head(world, side, left, scene) }
                        <path class="ground" d={format!("M{left} {GROUND}h{PANE}")} />
                        { for queues.iter().enumerate().map(|(server, &queue)| {
                            let x = left + server as f64 * column;
                            let drawing = html! {
                                <g class={classes!("tower", world.is_stopped(server).then_some("stopped"))}>
                                    { draw::rect("reach", (format!("{x:.1}"), 70), (format!("{column:.1}"), GROUND - 70.0)) }
                                    <path d={squares(x + 2.0, queue, wide, high)} />
                                </g>
                            };
                            let label = label(world, side, server, queue, lang);
                            thing(scene, id(side, server), label, drawing)
                        }) }
                        <g class="letters" aria-hidden="true">
                            { for (0..queues.len()).filter(|_| column > 18.0).map(|server| {
                                let x = left + (server as f64 + 0.5) * column;
                                let size = world.sizes().get(server).map(|size| format!(" ×{size}"));
                                html! { <text class="mid q" x={format!("{x:.1}")} y="320">{ server + 1 }{ size.unwrap_or_default() }</text> }
                            }) }
                        </g>
                    </>
                }
            }) }
        </> },
    )
}

/// The balancer, and the 99th percentile.
fn head(world: &Load, side: usize, left: f64, scene: &Scene<Load>) -> Html {
    let (times, lang) = (world.times(side), scene.lang);
    let way = times.way.about();
    let way = way.in_lang(lang);
    // On a phone it would run into the other side's; the table below says it in full.
    let is_long = way.chars().count() > 22;
    let slow = time(times.us[1], lang);
    html! {
        <g class="letters" aria-hidden="true">
            <text class="t14 side" x={left.to_string()} y="20">{ SIDES[side] }<tspan class={classes!(is_long.then_some("long"))}>{ format!(" {way}") }</tspan></text>
            if times.requests > 0 {
                { draw::text("q", (left, 42), lang.say(format!("1 in 100 takes over {slow}"), format!("每 100 个有 1 个超过 {slow}"))) }
            }
        </g>
    }
}

/// A tower as one path: its rows are filled from the ground, from left to right.
fn squares(left: f64, queue: usize, wide: usize, high: f64) -> String {
    let side = SQUARE - 1.0;
    // Where squares can't be told apart a tower is one piece, however many stand there.
    if high < 2.0 {
        let tall = (queue.div_ceil(wide) as f64 * high).max(f64::from(u8::from(queue > 0)));
        let (base, width) = (GROUND - tall, wide as f64 * SQUARE - 1.0);
        return format!("M{left:.1} {base:.1}h{width}v{tall:.1}h-{width}z");
    }
    let tall = (high - 1.0).max(high * 0.7);
    let square = |at: usize| {
        let (x, y) = ((at % wide) as f64 * SQUARE, (at / wide + 1) as f64 * high);
        format!(
            "M{:.1} {:.1}h{side}v{tall:.1}h-{side}z",
            left + x,
            GROUND - y
        )
    };
    (0..queue).map(square).collect()
}
