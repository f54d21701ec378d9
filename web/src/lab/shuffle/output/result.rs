//! A verdict on output, with its charts and their export.

use std::rc::Rc;

use charts::{BiasKey, Chart};
use shuffle_output::internal::{Answer, Report};
use yew::prelude::*;

use super::Charts;
use crate::components::{Icon, icon, with_code};
use crate::lab::browser::use_widths;
use crate::lab::picture::{Picture, RenderedChart};
use crate::lab::shuffle::export::{Export, Source};
use crate::strings::Lang;

#[derive(PartialEq, Properties)]
pub(super) struct OutputResultProps {
    pub lang: Lang,
    pub report: Rc<Report>,
}

#[component]
pub(super) fn OutputResult(OutputResultProps { lang, report }: &OutputResultProps) -> Html {
    let lang = *lang;
    let board = use_node_ref();
    let (width, _) = use_widths(board.clone());
    let charts = Charts(report);
    let (tone, sign) = match report.answer {
        Answer::Biased => ("is-unfair", icon(Icon::Cross)),
        _ => ("is-open", Html::default()),
    };
    let pane = |title: &str, chart: Option<Html>| {
        chart.map(|chart| html! { <section class="pane"><h3>{ title }</h3>{ chart }</section> })
    };
    let key = Html::from_html_unchecked(RenderedChart::new(&BiasKey, width, lang).svg);
    let matrix = picture(charts.qualified_matrix(), width, lang);
    let panes = [
        pane(
            lang.say(
                "Where does each element end up?",
                "每个元素最终在哪个位置？",
            ),
            matrix.map(|it| html! { <>{ it }{ key }</> }),
        ),
        pane(
            lang.say("Which element comes first?", "哪个元素排第一？"),
            picture(charts.first(), width, lang),
        ),
        pane(
            lang.say(
                "Is every permutation equally likely?",
                "每种排列的概率相同吗？",
            ),
            picture(charts.orders(), width, lang),
        ),
    ];
    html! {
        <div ref={board}>
            <div class={classes!("ab", report.drawing.is_some().then_some("has-pattern"))}>
                <div class="side-outcome">
                    <div>
                        <h2 class={classes!("headline", tone)}>{ sign }<b>{ &report.headline }</b></h2>
                        { for report.evidence.iter().map(|it| html! { <p class="evidence">{ with_code(it) }</p> }) }
                    </div>
                </div>
                { for picture(charts.pattern(), width, lang) }
                <div class="pane">
                    <ul class="assumed">{ for report.notes.iter().map(|it| html! { <li>{ with_code(it) }</li> }) }</ul>
                </div>
            </div>
            if !charts.names().is_empty() {
                <div class="in-detail">
                    if let Some(key) = charts.key(lang) { <p class="verdict">{ with_code(&key) }</p> }
                    <div class="ab">{ for panes.into_iter().flatten() }</div>
                    <div class="settings no-print"><Export {lang} source={Source::Output(report.clone())} /></div>
                </div>
            }
        </div>
    }
}

fn picture(chart: Option<impl Chart>, width: u32, lang: Lang) -> Option<Html> {
    chart.map(|chart| html! { <Picture {lang} drawn={RenderedChart::new(&chart, width, lang)} /> })
}
