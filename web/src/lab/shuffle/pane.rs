//! A side's charts below the bars: the heat map of positions and, on request, one trial with a line per element.

use charts::Chart;
use yew::prelude::*;

use super::names;
use super::settings::Settings;
use super::view::{ExactComparison, Swaps, View, threads};
use crate::lab::picture::{Picture, RenderedChart};
use crate::strings::Lang;

#[derive(PartialEq, Properties)]
pub(super) struct HeatMapsProps {
    pub lang: Lang,
    pub settings: Settings,
    /// Which of the programs came with a link.
    pub theirs: [bool; 2],
    pub shows_b: bool,
    /// Until then, only a page without JavaScript shows them.
    pub has_started: bool,
    /// Whether the counts are changing.
    pub live: bool,
    pub views: [View; 2],
    /// The width of a chart, and of the board.
    pub width: u32,
    pub board_width: u32,
}

#[component]
pub(super) fn HeatMaps(props: &HeatMapsProps) -> Html {
    let &HeatMapsProps {
        lang,
        shows_b,
        live,
        width,
        ..
    } = props;
    let hidden = (!props.has_started).then_some("script-less");
    // A page that renders again has JavaScript, so nobody would see a hidden map.
    let is_first_render = use_mut_ref(|| true).replace(false);
    let is_drawn = props.has_started || is_first_render;
    let map = |side: usize| {
        let view = &props.views[side];
        let name = names::name(&props.settings.programs[side], props.theirs[side], lang);
        html! {
            <section class="pane">
                <div class={hidden}>
                    <h2>if shows_b { { ["A ", "B "][side] }{ name } } else { { lang.say("All positions", "全部位置") } }</h2>
                    { heading(lang.say("Where does each element end up?", "每个元素最终在哪个位置？"), view.basis(lang)) }
                    if is_drawn && view.is_known() { <Picture {lang} {live} drawn={RenderedChart::new(&view.qualified_matrix(), width, lang)} /> }
                </div>
            </section>
        }
    };
    let key = RenderedChart::new(&charts::BiasKey, props.board_width.clamp(280, 580), lang);
    html! {
        <>
            <div class="ab heat-maps">{ map(0) }if shows_b { { map(1) } }</div>
            if props.views[0].is_known() { <div class={classes!("scale", hidden)}>{ Html::from_html_unchecked(key.svg) }</div> }
        </>
    }
}

/// A side's first trial, and how near its counts are to the exact probability.
pub(super) fn first_trial(title: String, view: &View, n: usize, width: u32, lang: Lang) -> Html {
    html! {
        <section class="pane">
            <h2>{ title }</h2>
            { heading(lang.say("The swaps, one line per element", "交换过程，每个元素一条线"), lang.say("the first trial with this seed", "这个种子的第一次试验").to_owned()) }
            <ThreadsView {lang} {width} {n} swaps={view.swaps()} known={view.is_known()} />
            if let Some(against) = view.against_exact() { <p class="exact">{ comparison_text(against, lang) }</p> }
        </section>
    }
}

/// A chart's title, and whether the chart is exact or a sample.
pub(super) fn heading(title: &str, basis: String) -> Html {
    html! { <h3>{ title }{ " " }<span class="chart-basis">{ basis }</span></h3> }
}

/// The most swaps that a chart can show legibly.
const MAX_DRAWN_SWAPS: usize = 120;

#[derive(Clone, Debug, PartialEq, Properties)]
struct ThreadsViewProps {
    lang: Lang,
    width: u32,
    n: usize,
    swaps: Option<Swaps>,
    /// Whether this side has any other results to show.
    known: bool,
}

/// One trial, with a line per element. It does not change while trials are counted.
#[component]
fn ThreadsView(
    ThreadsViewProps {
        lang,
        width,
        n,
        swaps,
        known,
    }: &ThreadsViewProps,
) -> Html {
    let lang = *lang;
    let note = |words: &str| html! { <p class="verdict">{ words }</p> };
    match swaps {
        Some(swaps) if swaps.len() <= MAX_DRAWN_SWAPS => html! {
            <Picture {lang} drawn={RenderedChart::new(&threads(*n, swaps), *width, lang)} />
        },
        Some(swaps) => note(&threads(*n, swaps).description(lang).sentence()),
        None if *known => note(lang.say(
            "The laboratory cannot follow this program swap by swap, so its trial is not drawn.",
            "实验室无法逐次跟踪这个程序的交换，所以不画线图。",
        )),
        None => note(lang.say("Run the program to see this.", "程序运行后才知道。")),
    }
}

fn comparison_text(
    ExactComparison {
        element,
        exact,
        counted,
    }: ExactComparison,
    lang: Lang,
) -> Html {
    let exact = html! { <b>{ format!("{exact:.12}") }</b> };
    match counted {
        Some((share, off)) => {
            let (share, off) = (format!("{share:.6}"), format!("{:.1}", off.abs()));
            lang.say(
                html! { <>{ format!("Element {element} first: counted {share}, exactly ") }{ exact.clone() }{ format!("; {off} standard errors apart.") }</> },
                html! { <>{ format!("元素 {element} 排第一：实测 {share}，精确值 ") }{ exact }{ format!("，相差 {off} 个标准误。") }</> },
            )
        }
        None => lang.say(
            html! { <>{ format!("Element {element} first: exactly ") }{ exact.clone() }{ "." }</> },
            html! { <>{ format!("元素 {element} 排第一：精确值 ") }{ exact }{ "。" }</> },
        ),
    }
}
