//! The shared state of the goroutines: a box for each variable, and what the program has printed.

use goroutines::Machine;
use labs::go::GoWorld;
use yew::prelude::*;

use super::{shown, variable_id, words};
use crate::rooms::{Scene, draw, thing};
use crate::words::Lang;

const WIDTH: f64 = 690.0;
const BOX: (f64, f64) = (106.0, 46.0);
const STEP: f64 = 115.0;

pub(super) fn draw(scene: &Scene<GoWorld>, machine: &Machine<'_>) -> Html {
    let lang = scene.lang;
    let variables = shown(machine);
    if variables.is_empty() {
        return html! {};
    }
    let height = BOX.1 + 4.0;
    let caption = lang.say("Shared by all goroutines", "所有 goroutine 共享");
    let body = html! {
        <>
            { for variables.iter().enumerate().map(|(i, (name, value))| {
                let x = 2.0 + STEP * i as f64;
                let drawing = html! {
                    <g class="shared">
                        { draw::rect("", (x, 2), (BOX.0, BOX.1)) }
                    </g>
                };
                thing(scene, variable_id(name), words::variable(name, value, machine, lang), drawing)
            }) }
            <g class="letters" aria-hidden="true">
                { for variables.iter().enumerate().map(|(i, (name, value))| {
                    let x = 10.0 + STEP * i as f64;
                    html! {
                        <>
                            { draw::text("q m", (x, 18), words::fit(name, BOX.0 - 14.0)) }
                            { draw::text("t14", (x, 38), words::fit(&words::value(value, machine, lang), BOX.0 - 14.0)) }
                        </>
                    }
                }) }
            </g>
        </>
    };
    let picture = draw::picture("", (WIDTH, height), lang.say("Variables", "变量"), body);
    draw::figure("", caption, picture)
}

/// The program's output, and its failure.
pub(super) fn output(machine: &Machine<'_>, lang: Lang) -> Html {
    let failed = machine.outcome().filter(|outcome| outcome.exit != 0);
    let failure = failed.map_or_else(Vec::new, |outcome| labs::go::failure(machine, outcome));
    let printed = machine.printed();
    if printed.is_empty() && failure.is_empty() {
        return html! {};
    }
    html! {
        <div class="printed">
            <h3>{ lang.say("Output", "输出") }</h3>
            if !printed.is_empty() { <pre>{ words::last_lines(printed) }</pre> }
            if !failure.is_empty() { <pre class="broke">{ failure.join("\n") }</pre> }
        </div>
    }
}
