//! The steps that were done, from top to bottom: a column for each goroutine, and below them what each would do next.

use std::collections::BTreeSet;

use goroutines::{Act, Machine, Standing};
use labs::go::{GoWorld, overwrites};
use yew::prelude::*;

use super::words;
use crate::rooms::{Scene, draw, thing};

const WIDTH: f64 = 690.0;
/// Columns that have room side by side, and steps that are drawn.
const COLUMNS: usize = 5;
const ROWS: usize = 12;
const HEAD: f64 = 44.0;
const ROW: f64 = 25.0;
const NEXT: f64 = 44.0;
const GAP: f64 = 8.0;
const COLUMN_MAX: f64 = 222.0;

/// The goroutines that are drawn: those that did the last steps first, then those that can go on; by their numbers.
pub(super) fn columns(world: &GoWorld, machine: &Machine<'_>) -> Vec<usize> {
    let all = machine.goroutines();
    let mut columns = BTreeSet::from([0]);
    let last = world.steps().iter().rev().take(ROWS);
    let last = last.map(|step| step.goroutine);
    let alive = (0..all.len()).filter(|&at| all[at].standing != Standing::Over);
    for at in last.chain(alive).chain(0..all.len()) {
        if columns.len() < COLUMNS {
            columns.insert(at);
        }
    }
    columns.into_iter().collect()
}

pub(super) fn draw(scene: &Scene<GoWorld>, machine: &Machine<'_>) -> Html {
    let (world, lang) = (scene.world, scene.lang);
    let columns = columns(world, machine);
    let width = ((WIDTH - 4.0) / columns.len() as f64 - GAP).min(COLUMN_MAX);
    let x = |column: usize| 2.0 + (width + GAP) * column as f64;
    let steps = world.steps();
    let first = steps.len().saturating_sub(ROWS);
    let lost = overwrites(steps);
    let is_over = machine.outcome().is_some();
    let bottom = HEAD + ROW * (steps.len() - first) as f64;
    let height = bottom + if is_over { 6.0 } else { NEXT + 8.0 };
    let caption = words::grid_title(world, machine, columns.len(), lang);
    let body = html! {
        <>
            { for columns.iter().enumerate().map(|(column, &at)| {
                let standing = machine.goroutines()[at].standing;
                let class = match standing {
                    Standing::Ready => "ready",
                    Standing::Over => "over",
                    Standing::Waits(_) | Standing::Asleep => "waits",
                };
                let drawing = html! {
                    <g class={classes!("goroutine", class)}>
                        { draw::rect("", (x(column), 2), (width, HEAD - 8.0)) }
                        if !is_over && standing != Standing::Over {
                            { draw::rect("next", (x(column), bottom + 3.0), (width, NEXT)) }
                        }
                    </g>
                };
                thing(scene, format!("g{}", at + 1), words::goroutine(machine, at, lang), drawing)
            }) }
            <g class="letters" aria-hidden="true">
                { for columns.iter().enumerate().map(|(column, &at)| head(machine, at, x(column), width, scene)) }
                { for steps[first..].iter().zip(&lost[first..]).enumerate().filter_map(|(row, (step, lost))| {
                    let column = columns.iter().position(|&at| at == step.goroutine)?;
                    let y = HEAD + ROW * row as f64;
                    let text = match lost {
                        Some(lost) => words::overwrites(&step.did, lost, lang),
                        None => labs::go::act(&step.did, lang),
                    };
                    let class = match (&step.did, lost) {
                        (_, Some(_)) | (Act::Fails(_), _) => "step lost",
                        (Act::Writes(..), _) => "step writes",
                        _ => "step",
                    };
                    Some(html! {
                        <g {class}>
                            <path class="link" d={format!("M2 {0}H{1}", y + ROW - 1.0, WIDTH - 2.0)} />
                            { draw::rect("", (x(column), y + 2.0), (width, ROW - 5.0)) }
                            { draw::text("t13", (x(column) + 7.0, y + 16.5), words::fit(&text, width - 12.0)) }
                        </g>
                    })
                }) }
                if !is_over {
                    { for columns.iter().enumerate().map(|(column, &at)| next(scene, machine, at, (x(column), bottom + 3.0), width)) }
                }
            </g>
        </>
    };
    let picture = draw::picture(
        "",
        (WIDTH, height),
        words::grid_label(steps.len(), lang),
        body,
    );
    draw::figure("", caption, picture)
}

fn head(machine: &Machine<'_>, at: usize, x: f64, width: f64, scene: &Scene<GoWorld>) -> Html {
    let goroutine = &machine.goroutines()[at];
    html! {
        <>
            { draw::text("t14", (x + 7.0, 17), format!("g{}", at + 1)) }
            { draw::text("q m", (x + 34.0, 17), words::fit(goroutine.function, width - 40.0)) }
            { draw::text("q", (x + 7.0, 32), words::fit(&words::standing(goroutine.standing, scene.lang), width - 12.0)) }
        </>
    }
}

/// The line that a goroutine stands at, and what it would do there.
fn next(
    scene: &Scene<GoWorld>,
    machine: &Machine<'_>,
    at: usize,
    (x, y): (f64, f64),
    width: f64,
) -> Html {
    let Some(line) = machine.goroutines()[at].line else {
        return html! {};
    };
    let source = scene.world.source().map_or("", |source| source.line(line));
    let then = match machine.next_step(at) {
        Some(step) => words::would(&step.did, scene.lang),
        None => scene.lang.say("waits here", "等在这里").to_string(),
    };
    html! {
        <>
            { draw::text("m", (x + 7.0, y + 18.0), words::fit_mono(source, width - 12.0)) }
            { draw::text("q", (x + 7.0, y + 35.0), words::fit(&then, width - 12.0)) }
        </>
    }
}
