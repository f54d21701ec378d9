//! The answer to a question as a picture.

use charts::{Chart, FirstPosition, Servers};
use labs::shuffle::{Answer, Clients, ShuffleWorld};
use yew::prelude::*;

use super::view::{bias_matrix, shares};
use super::{exact, words};
use crate::rooms::Scene;
use crate::words::Lang;

/// Pictures are drawn for these widths: they fit side by side on a wide page, one below the other on a phone.
const MATRIX_WIDTH: u32 = 336;
const BARS_WIDTH: u32 = 306;

pub(super) fn draw(answer: &Answer, scene: &Scene<ShuffleWorld>) -> Html {
    let lang = scene.lang;
    match answer {
        Answer::Counted(counts, exact) => counted(counts, exact.cells(), None, lang),
        Answer::ChiSquared(_, verdict) => match scene.world.counts_with_exact() {
            Some((counts, exact)) => {
                counted(counts, exact.cells(), Some(verdict.test.p_value), lang)
            }
            None => html! {},
        },
        Answer::Servers(settings, load) => figure(
            &words::shuffle_name(settings.shuffle, settings.n, lang),
            &Servers {
                a: &shares(load),
                b: None,
                dead: load.dead,
            },
            MATRIX_WIDTH + 60,
            lang,
        ),
        Answer::P0(settings, chance) => {
            let bar = exact::Bar::of_element(0, chance, lang);
            exact::bars(
                lang.say("Who comes first, exactly", "谁排第一，精确值"),
                &[bar],
                settings.n,
                lang,
            )
        }
        Answer::First(settings, chances) => {
            let bars: Vec<_> = chances
                .iter()
                .enumerate()
                .map(|(element, chance)| exact::Bar::of_element(element, chance, lang))
                .collect();
            exact::bars(
                lang.say("Who comes first, exactly", "谁排第一，精确值"),
                &bars,
                settings.n,
                lang,
            )
        }
        Answer::FailOver(settings, dead, second) => {
            let bars: Vec<_> = second
                .iter()
                .enumerate()
                .filter(|(server, _)| server != dead)
                .map(|(server, share)| exact::Bar {
                    name: format!("s{server}"),
                    share: *share,
                    words: format!("{share:.6}"),
                })
                .collect();
            let caption = lang.say(
                format!("Who is second when {dead} is first, exactly"),
                format!("{dead} 排第一时，谁排第二，精确值"),
            );
            exact::bars(&caption, &bars, settings.n - 1, lang)
        }
        Answer::Permutations(_, spread) => {
            let caption = lang.say(
                "How likely the orders are, exactly",
                "各种顺序的概率，精确值",
            );
            exact::bars(
                caption,
                &exact::spread_bars(spread, lang),
                spread.orders,
                lang,
            )
        }
        Answer::Matrix(_, matrix) => exact::matrix(matrix, lang),
        Answer::Clients(_, started) => clients(started, lang),
    }
}

fn counted(
    counts: &labs::shuffle::Counts,
    exact: &[f64],
    p_value: Option<f64>,
    lang: Lang,
) -> Html {
    let matrix = bias_matrix(counts, exact, p_value);
    let first = counts.first();
    let chances: Vec<f64> = exact.iter().step_by(counts.n()).copied().collect();
    let bars = FirstPosition {
        counts: &first,
        trials: counts.trials,
        exact: Some(&chances),
        exact_words: None,
        top: None,
    };
    html! {
        <div class="charts">
            { figure(lang.say("Where every element ends", "每个元素最后在哪里"), &matrix, MATRIX_WIDTH, lang) }
            { figure(lang.say("Who comes first", "谁排第一"), &bars, BARS_WIDTH, lang) }
        </div>
    }
}

fn figure(caption: &str, chart: &impl Chart, width: u32, lang: Lang) -> Html {
    let svg = charts::svg(chart, width, lang);
    html! {
        <figure class="chart">
            <figcaption>{ caption }</figcaption>
            { Html::from_html_unchecked(svg.into()) }
        </figure>
    }
}

/// Clients that start together: a row of servers each, and whom it talks to.
fn clients(started: &Clients, lang: Lang) -> Html {
    let class_of = |server: u8, order: &[u8]| match started.dead {
        _ if server == started.server(order) => Some("first"),
        Some(dead) if dead == usize::from(server) => Some("down"),
        _ => None,
    };
    html! {
        <ol class="clients">
            { for started.orders.iter().enumerate().map(|(client, order)| html! {
                <li>
                    <span class="name">{ lang.say(format!("client {}", client + 1), format!("客户端 {}", client + 1)) }</span>
                    <span class="servers">
                        { for order.iter().take(12).map(|&server| html! {
                            <span class={class_of(server, order)}>{ server }</span>
                        }) }
                    </span>
                </li>
            }) }
        </ol>
    }
}
