//! The records in the order in which they lie on the disk.

use std::ops::RangeInclusive;

use labs::wal::{Harm, WalWorld};
use yew::prelude::*;

use super::words;
use crate::rooms::{Scene, draw, thing};

const WIDTH: f64 = 690.0;
const PER_LINE: usize = 8;
const CHIP: (f64, f64) = (80.0, 42.0);
const STEP: (f64, f64) = (85.0, 56.0);
/// Records that have room: the last ones.
const SHOWN: usize = 40;

/// The numbers of those that are drawn.
pub(super) fn shown(world: &WalWorld) -> RangeInclusive<usize> {
    let last = world.tape().len();
    last.saturating_sub(SHOWN) + 1..=last
}

pub(super) fn draw(scene: &Scene<WalWorld>) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let shown = shown(world);
    let first = *shown.start();
    let lines = shown.clone().count().div_ceil(PER_LINE).max(1);
    let height = STEP.1 * lines as f64;
    let corner = |number: usize| {
        let at = number - first;
        let (x, y) = ((at % PER_LINE) as f64, (at / PER_LINE) as f64);
        (3.0 + STEP.0 * x, 4.0 + STEP.1 * y)
    };
    let caption = words::title(world, lang);
    let body = html! {
        <>
            { for shown.clone().map(|number| {
                let (x, y) = corner(number);
                let harm = world.harm(number);
                let class = classes!("place", words::is_entry(world, number).then_some("woken"), harm.map(|_| "harmed"));
                let drawing = html! {
                    <g {class}>
                        { draw::rect("", (x, y), (CHIP.0, CHIP.1)) }
                        if let Some(harm) = harm {
                            <path class="harm" d={match harm {
                                Harm::Flipped => format!("M{} {y}v{}", x + CHIP.0 - 10.0, CHIP.1),
                                _ => format!("M{x} {y}l{} {}M{x} {}l{} -{}", CHIP.0, CHIP.1, y + CHIP.1, CHIP.0, CHIP.1),
                            }} />
                        }
                    </g>
                };
                thing(scene, format!("record {number}"), words::record(world, number, lang), drawing)
            }) }
            <g class="letters" aria-hidden="true">
                { for shown.map(|number| {
                    let (x, y) = corner(number);
                    let (kind, detail) = words::chip(world, number, lang);
                    let is_last = number == world.tape().len() || (number - first) % PER_LINE == PER_LINE - 1;
                    let link = format!("M{} {}h{}", x + CHIP.0, y + CHIP.1 / 2.0, STEP.0 - CHIP.0);
                    html! {
                        <>
                            if !is_last { <path class="acc" d={link} /> }
                            { draw::text("q", (x + 5.0, y + 16.0), format!("{number} {kind}")) }
                            { draw::text("q m", (x + 5.0, y + 33.0), detail) }
                        </>
                    }
                }) }
            </g>
        </>
    };
    let picture = draw::picture("", (WIDTH, height), words::title(world, lang), body);
    draw::figure("queue", caption, picture)
}
