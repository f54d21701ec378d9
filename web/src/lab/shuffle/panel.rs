//! The slider for n, and what opens on request: the other settings, the shuffle to compare with, and the exports.

use balance::generator::Kind;
use balance::{MAX_N, MIN_N};
use shell::Page;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::editor::Editor;
use super::export::{CopyLink, Export, RunResults, Source};
use super::findings::Offer;
use super::names;
use super::settings::{MAX_K, MAX_SEED, MAX_TRIALS, Settings};
use super::state::Pane;
use super::view::Views;
use crate::lab::slider::Slider;
use crate::page::lesson_path;
use crate::strings::Lang;

/// Properties of [`Panel`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct PanelProps {
    pub page: Page,
    pub settings: Settings,
    /// A and B.
    pub panes: [Pane; 2],
    /// Which of the programs came with a link.
    pub theirs: [bool; 2],
    /// The results of both sides.
    pub views: Views,
    /// Called with new settings.
    pub change: Callback<Settings>,
    /// Starts a run.
    pub start: Callback<()>,
    /// Runs a side with another part of its text selected.
    pub accept: Callback<(usize, Offer)>,
}

/// The stops of the length slider. Every short length is one.
static LENGTHS: [u64; 25] = [
    2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 18, 20, 25, 30, 40, 52, 60, 70, 80, 100,
];

/// The stops of the swaps slider.
static SWAPS: [u64; 25] = [
    0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 16, 18, 20, 25, 30, 40, 60, 100, 150, 200,
];

/// The stops of the trials slider.
static TRIALS: [u64; 19] = [
    1_000,
    2_000,
    5_000,
    10_000,
    20_000,
    50_000,
    100_000,
    200_000,
    500_000,
    1_000_000,
    2_000_000,
    5_000_000,
    10_000_000,
    20_000_000,
    50_000_000,
    100_000_000,
    200_000_000,
    500_000_000,
    1_000_000_000,
];

pub(super) fn length_slider(settings: &Settings, change: &Callback<Settings>, lang: Lang) -> Html {
    let before = settings.clone();
    html! {
        <Slider {lang} id="n" label={lang.say("Elements, n", "元素个数 n")} value={settings.n as u64} min={MIN_N as u64} max={MAX_N as u64} stops={&LENGTHS[..]}
            change={change.reform(move |n| before.with_n(n as usize))} />
    }
}

/// The fold's title, which names the hidden settings that can change a verdict.
fn title(settings: &Settings, lang: Lang) -> String {
    let mut parts = vec![lang.say("Settings", "设置").to_owned()];
    if settings.k as usize != settings.n {
        parts.push(format!("k = {}", settings.k));
    }
    if settings.generator != Settings::default().generator {
        parts.push(names::generator(settings.generator, lang).to_string());
    }
    parts.join(" · ")
}

/// All settings but program A and n.
#[component]
pub(crate) fn Panel(props: &PanelProps) -> Html {
    let PanelProps {
        page,
        settings,
        panes,
        theirs,
        views,
        change,
        start,
        accept,
    } = props;
    let lang = page.lang;
    let with = |make: fn(&Settings, u64) -> Settings| {
        let (change, settings) = (change.clone(), settings.clone());
        Callback::from(move |value: u64| change.emit(make(&settings, value)))
    };
    let generator = {
        let (change, settings) = (change.clone(), settings.clone());
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            let at = usize::try_from(select.selected_index()).unwrap_or(0);
            let generator = Kind::ALL.get(at).copied().unwrap_or(Kind::Pcg32);
            change.emit(Settings {
                generator,
                ..settings.clone()
            });
        })
    };
    html! {
        <section class="settings" id="settings" aria-label={lang.say("Settings", "设置")}>
            <details class="on-request more-settings needs-script">
                <summary>{ title(settings, lang) }</summary>
                <Slider {lang} id="k" label={lang.say("Swaps, k", "交换次数 k")} value={u64::from(settings.k)} min={0} max={u64::from(MAX_K)} stops={&SWAPS[..]}
                    change={with(|settings, k| Settings { k: k as u32, ..settings.clone() })} />
                <Slider {lang} id="trials" label={lang.say("Trials", "试验次数")} value={settings.trials} min={1} max={MAX_TRIALS} stops={&TRIALS[..]}
                    value_text={charts::count(settings.trials, lang)} change={with(|settings, trials| Settings { trials, ..settings.clone() })} />
                <Slider {lang} id="seed" label={lang.say("Seed", "种子")} value={settings.seed} min={0} max={MAX_SEED} reach={127}
                    change={with(|settings, seed| Settings { seed, ..settings.clone() })} />
                <label class="choice"><span>{ lang.say("Generator", "随机数生成器") }</span>
                    <select onchange={generator}>
                        { for Kind::ALL.into_iter().map(|kind| html! { <option value={kind.name()} selected={kind == settings.generator}>{ names::generator(kind, lang) }</option> }) }
                    </select>
                </label>
                <Editor {lang} settings={settings.clone()} side={1} theirs={theirs[1]} mistake={panes[1].mistake.clone()} judged={views.sides[1].findings().lines} offers_fix=true accept={accept.clone()} change={change.clone()} start={start.clone()} />
            </details>
            <details class="on-request more-exports needs-script">
                <summary>{ lang.say("Export a chart", "导出图表") }</summary>
                <Export {lang} source={Source::Run(RunResults { views: views.clone(), settings: settings.without_texts(), theirs: *theirs }.into())} />
            </details>
            <p class="exports needs-script"><CopyLink {lang} hash={settings.to_hash()} /></p>
            <p class="why">{ lang.say("The lesson: ", "相关课程：") }<a href={page.link(&lesson_path("fair-shuffle"))}>{ lang.say("why some shuffles are unfair", "为什么有些洗牌不公平") }</a></p>
        </section>
    }
}
