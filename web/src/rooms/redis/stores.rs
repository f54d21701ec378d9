//! The stores that the lock guards: two stores with the same writes, and the servers in a line of words.

use labs::redis::{RedisWorld, Write};
use yew::prelude::*;

use super::scale::{LEFT, Scale, WIDTH};
use super::view::{STORES, shown};
use super::words;
use crate::rooms::{Scene, draw, thing};

const STORE: f64 = 62.0;
const MARK: f64 = 16.0;

pub(super) fn height(world: &RedisWorld) -> f64 {
    match shown(world) {
        [] => 0.0,
        shown => STORE * shown.len() as f64 + 6.0,
    }
}

/// Whether a store took a write.
fn is_taken(id: &str, write: &Write) -> bool {
    id == STORES[0] || write.is_taken
}

pub(super) fn draw(scene: &Scene<RedisWorld>, scale: &Scale, top: f64) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let writes = &world.store().writes;
    html! {
        { for shown(world).iter().enumerate().map(|(at, id)| {
            let y = top + 6.0 + STORE * at as f64;
            let drawing = draw::rect("ground", (0, y), (WIDTH, STORE - 4.0));
            html! {
                <>
                    { thing(scene, *id, words::store(world, id, lang), drawing) }
                    <g class="letters" aria-hidden="true">
                        { draw::text("t13", (2, y + 14.0), words::store_name(id, lang)) }
                        { draw::text("q end", (WIDTH - 6.0, y + 14.0), words::store_holds(world, id, lang)) }
                        <path class="line" d={format!("M{LEFT} {0}H{1}", y + STORE - 8.0, WIDTH - 2.0)} />
                        { for writes.iter().map(|write| mark(write, is_taken(id, write), scale.x(write.at), y + STORE - 8.0)) }
                    </g>
                </>
            }
        }) }
    }
}

/// A write with its number; one that was refused is crossed.
fn mark(write: &Write, is_taken: bool, x: f64, base: f64) -> Html {
    let x = x.min(WIDTH - MARK - 2.0);
    let y = base - MARK - 4.0;
    let number = write
        .number
        .map_or_else(|| "–".to_string(), |number| number.to_string());
    html! {
        <>
            { draw::rect(if is_taken { "msg" } else { "refused" }, (x, y), (MARK, MARK)) }
            { draw::text(classes!("t13", "mid", is_taken.then_some("inv")), (x + MARK / 2.0, y + 12.5), number) }
            if !is_taken {
                <path class="cross" d={format!("M{x} {y}l{MARK} {MARK}M{} {y}l-{MARK} {MARK}", x + MARK)} />
            }
        </>
    }
}

/// The second server, once there is one to speak of.
pub(super) fn servers(scene: &Scene<RedisWorld>) -> Html {
    match words::servers(scene.world, scene.lang) {
        Some(words) => html! { <p class="servers">{ words }</p> },
        None => html! {},
    }
}
