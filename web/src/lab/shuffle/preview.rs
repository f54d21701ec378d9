//! The preview of a shared link: a short run that starts at once, shown above the full run.

use charts::Chart;
use yew::prelude::*;

use super::names;
use super::settings::Settings;
use super::state::{Phase, Preview};
use super::view::View;
use crate::lab::picture::RenderedChart;
use crate::strings::{Lang, times};

/// Properties of [`PreviewView`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct PreviewViewProps {
    /// The language.
    pub lang: Lang,
    /// The settings of the link.
    pub settings: Settings,
    /// Which of the programs came with the link.
    pub theirs: [bool; 2],
    /// The results so far.
    pub look: Preview,
    /// The results, prepared for the charts.
    pub views: [View; 2],
    /// The width of the charts.
    pub width: u32,
    /// Stops the preview.
    pub stop: Callback<()>,
}

/// The first-position chart of each side, followed by the heading of the full run.
#[component]
pub(crate) fn PreviewView(
    PreviewViewProps {
        lang,
        settings,
        theirs,
        look,
        views,
        width,
        stop,
    }: &PreviewViewProps,
) -> Html {
    let lang = *lang;
    let top = views
        .iter()
        .map(|view| view.first(None).peak())
        .fold(0.0, f64::max);
    let side = |side: usize| {
        let (letter, view) = (["A", "B"][side], &views[side]);
        let first = RenderedChart::new(&view.first(Some(top)), *width, lang);
        html! {
            <section>
                <h3>{ letter }{ " " }{ names::name(&settings.programs[side], theirs[side], lang) }</h3>
                <p class="result">{ result(view, look.panes[side].phase, lang) }</p>
                <div class="drawn">{ Html::from_html_unchecked(first.svg) }</div>
            </section>
        }
    };
    let trials = charts::count(settings.trials, lang);
    html! {
        <>
            <section class="shown-by-link" aria-labelledby="look">
                <header>
                    <h2 id="look">{ lang.say("What this link shows", "这个链接的结果") }</h2>
                    if look.is_busy() {
                        <button class="btn small" type="button" onclick={stop.reform(|_: MouseEvent| ())}>{ lang.say("Stop", "停止") }</button>
                    }
                </header>
                <div class="pair">{ side(0) }{ side(1) }</div>
            </section>
            <h2 class="whole-name">{ lang.say(
                format!("The whole run, {trials} trials each: not started"),
                format!("完整运行，每边 {}试验：还没有开始", times(&trials)),
            ) }</h2>
        </>
    }
}

/// The verdict of the preview's trials, in a sentence.
fn result(view: &View, phase: Phase, lang: Lang) -> Html {
    if view.trials() == 0 {
        let words = match phase {
            Phase::Failed => lang.say(
                "The program has an error; see the marked line.",
                "程序有错，见标出的那一行。",
            ),
            phase if phase.is_busy() => {
                lang.say("Running in your browser …", "正在你的浏览器里运行……")
            }
            _ => lang.say(
                "Stopped before the first trial.",
                "在第一次试验之前就停止了。",
            ),
        };
        return html! { { words } };
    }
    let verdict = view.matrix().description(lang).verdict;
    let first = view.first(None).description(lang).finding;
    html! {
        <>
            <b>{ verdict }</b>{ lang.say(" ", "") }{ first }{ lang.say(" ", "") }
            { lang.say("Computed just now in your browser.", "刚刚在你的浏览器里算出。") }
        </>
    }
}
