//! The charts that open on request: one trial of each side, the comparisons, and the film.

use gloo::timers::callback::Timeout;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::names;
use super::pane::{first_trial, heading};
use super::requests::Requests;
use super::settings::Settings;
use super::state::Phase;
use super::view::{View, Views, degrees};
use crate::lab::picture::{Picture, RenderedChart};
use crate::strings::Lang;

#[derive(PartialEq, Properties)]
pub(super) struct MoreChartsProps {
    pub lang: Lang,
    pub children: Html,
}

/// A fold whose charts are drawn only while it is open.
#[component]
pub(super) fn MoreCharts(MoreChartsProps { lang, children }: &MoreChartsProps) -> Html {
    let is_open = use_state_eq(|| false);
    let fold = use_node_ref();
    let follow = {
        let (is_open, fold) = (is_open.setter(), fold.clone());
        Callback::from(move |()| {
            let fold = fold.cast::<web_sys::Element>();
            is_open.set(fold.is_some_and(|it| it.has_attribute("open")));
        })
    };
    let ontoggle = follow.reform(|_: Event| ());
    // It may have been opened before the program had loaded.
    use_effect_with((), move |()| follow.emit(()));
    html! {
        <details ref={fold} class="on-request more-charts needs-script" {ontoggle}>
            <summary>{ lang.say("More charts: swaps, whole orders, and servers", "更多图表：交换过程、整体顺序和服务器") }</summary>
            if *is_open { { children.clone() } }
        </details>
    }
}

/// Properties of [`Board`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct BoardProps {
    /// The language.
    pub lang: Lang,
    pub settings: Settings,
    /// Which of the programs came with a link.
    pub theirs: [bool; 2],
    /// The results of both sides.
    pub views: Views,
    /// The phases of A and B.
    pub phases: [Phase; 2],
    /// The width of the charts.
    pub width: u32,
    /// Called with new settings for the servers.
    pub change: Callback<Settings>,
}

/// Panes A and B, and the comparisons.
#[component]
pub(crate) fn Board(
    BoardProps {
        lang,
        settings,
        theirs,
        views,
        phases,
        width,
        change,
    }: &BoardProps,
) -> Html {
    let (lang, width) = (*lang, *width);
    let live = phases.contains(&Phase::Counting);
    let pane = |side: usize| {
        let name = names::name(&settings.programs[side], theirs[side], lang);
        first_trial(
            [["A ", "B "][side], name].concat(),
            &views.sides[side],
            settings.n,
            width,
            lang,
        )
    };
    html! {
        <>
            <div class="ab">{ pane(0) }{ pane(1) }</div>
            <Comparisons {lang} {live} {width} settings={settings.clone()} views={views.clone()} change={change.clone()} />
            <Requests {lang} settings={settings.clone()} theirs={*theirs} views={views.clone()} />
        </>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ComparisonsProps {
    lang: Lang,
    live: bool,
    width: u32,
    settings: Settings,
    views: Views,
    change: Callback<Settings>,
}

/// The comparisons of both sides. They render in a separate browser task after the panes, to avoid one long task.
#[component]
fn Comparisons(props: &ComparisonsProps) -> Html {
    let shown = use_state_eq(|| props.clone());
    use_effect_with(props.clone(), {
        let shown = shown.clone();
        move |props: &ComparisonsProps| {
            let props = props.clone();
            let later = Timeout::new(0, move || shown.set(props));
            move || drop(later)
        }
    });
    // Show the user's own changes at once.
    let shown = match shown.settings == props.settings {
        true => (*shown).clone(),
        false => props.clone(),
    };
    html! { <ComparisonCharts ..shown /> }
}

#[component]
fn ComparisonCharts(
    ComparisonsProps {
        lang,
        live,
        width,
        settings,
        views,
        change,
    }: &ComparisonsProps,
) -> Html {
    let lang = *lang;
    html! {
        <div class="further">
            if views.sides.iter().any(|view| view.trials() > 0) { <section>
                { heading(&lang.say(
                    format!("Chi-squared of the matrix by number of trials, {} degrees of freedom", degrees(settings.n)),
                    format!("矩阵的卡方随试验次数的变化，自由度 {}", degrees(settings.n)),
                ), both_bases(views, lang)) }
                <Picture {lang} live={*live} drawn={RenderedChart::new(&views.course(), *width, lang)}>
                    if let Some(note) = missed_bias(views, lang) { <p class="verdict">{ note }</p> }
                </Picture>
            </section> }
            <ServersView {lang} live={*live} width={*width} settings={settings.clone()} views={views.clone()} change={change.clone()} />
            <PermutationsView {lang} live={*live} width={*width} side={0} n={settings.n} view={views.sides[0].clone()} />
            <PermutationsView {lang} live={*live} width={*width} side={1} n={settings.n} view={views.sides[1].clone()} />
        </div>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct ServersViewProps {
    lang: Lang,
    live: bool,
    width: u32,
    settings: Settings,
    views: Views,
    change: Callback<Settings>,
}

/// The load on each server when clients try them in shuffled order.
#[component]
fn ServersView(
    ServersViewProps {
        lang,
        live,
        width,
        settings,
        views,
        change,
    }: &ServersViewProps,
) -> Html {
    let lang = *lang;
    let choose = {
        let (change, settings) = (change.clone(), settings.clone());
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            // The first option means that no server is down.
            let dead = usize::try_from(select.selected_index())
                .unwrap_or(0)
                .checked_sub(1);
            change.emit(Settings {
                dead,
                ..settings.clone()
            });
        })
    };
    let retry = {
        let (change, settings) = (change.clone(), settings.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            change.emit(Settings {
                retries: input.checked(),
                ..settings.clone()
            });
        })
    };
    let has_fair_sample =
        (views.sides.iter()).any(|view| view.trials() > 0 && !view.verdict().is_bad());
    let lost = settings.dead.filter(|_| !settings.retries);
    html! {
        <section>
            { heading(&title(settings, lang), both_bases(views, lang)) }
            <p class="verdict">{ lang.say(
                "Here the elements are servers, s0, s1 and so on, which a client tries in the shuffled order.",
                "这里把元素看作服务器 s0、s1 等，客户端按洗牌后的顺序尝试它们。",
            ) }</p>
            <p class="asks">
                <label>{ lang.say("Down ", "宕机 ") }
                    <select onchange={choose}>
                        <option selected={settings.dead.is_none()}>{ lang.say("none", "无") }</option>
                        { for (0..settings.n).map(|server| html! { <option selected={settings.dead == Some(server)}>{ format!("s{server}") }</option> }) }
                    </select>
                </label>
                <label><input type="checkbox" checked={settings.retries} onchange={retry} />{ lang.say(" fail over to the next server", " 失败后试下一台") }</label>
            </p>
            { match views.servers() {
                Some(servers) => html! {
                    <Picture {lang} live={*live} drawn={RenderedChart::new(&servers, *width, lang)}>
                        if let Some(dead) = lost { <p class="exact">{ failed_requests_text(&servers, dead, lang) }</p> }
                        if has_fair_sample { <p class="verdict">{ lang.say(
                            "In a sample, even a fair shuffle’s shares differ a little by chance.",
                            "在样本中，公平洗牌的各个份额也会因随机波动而略有不同。",
                        ) }</p> }
                    </Picture>
                },
                None => html! { <p class="verdict">{ lang.say("Run program A to see this.", "程序 A 运行后才知道。") }</p> },
            } }
        </section>
    }
}

/// The basis of a chart that shows both sides.
fn both_bases(views: &Views, lang: Lang) -> String {
    let [a, b] = views.sides.each_ref().map(|view| view.basis(lang));
    match a == b {
        true => a,
        false => lang.say(format!("A: {a}; B: {b}"), format!("A：{a}；B：{b}")),
    }
}

/// The warning for a chart that is based on the test of the matrix, if that test misses a known bias.
fn missed_bias(views: &Views, lang: Lang) -> Option<String> {
    let sides = match views.sides.each_ref().map(View::matrix_misses_bias) {
        [false, false] => return None,
        [true, false] => "A",
        [false, true] => "B",
        [true, true] => lang.say("A and B", "A 和 B"),
    };
    Some(lang.say(
        format!("This tests only the matrix, which misses the bias of {sides}."),
        format!("这里只检验矩阵，而矩阵看不出 {sides} 的偏差。"),
    ))
}

fn title(settings: &Settings, lang: Lang) -> String {
    match (settings.dead, settings.retries) {
        (None, _) => lang.say(
            "Your servers: all are up, and each request goes to the first in its list".to_owned(),
            "你的服务器：全部正常，请求都发给排第一的".to_owned(),
        ),
        (Some(dead), true) => lang.say(
            format!("Your servers: s{dead} is down, and requests fail over to the next server"),
            format!("你的服务器：s{dead} 宕机，请求改发下一台"),
        ),
        (Some(dead), false) => lang.say(
            format!("Your servers: s{dead} is down, and clients do not retry"),
            format!("你的服务器：s{dead} 宕机，且不重试"),
        ),
    }
}

fn failed_requests_text(servers: &charts::Servers<'_>, dead: usize, lang: Lang) -> String {
    let share = |load: &[f64]| charts::percent(load[dead], lang);
    let a = share(servers.a);
    match servers.b.map(share) {
        Some(b) => lang.say(
            format!("Requests sent to s{dead} fail: {a} with A, {b} with B."),
            format!("发到 s{dead} 的请求都失败：A 为 {a}，B 为 {b}。"),
        ),
        None => lang.say(
            format!("Requests sent to s{dead} fail: {a} with A."),
            format!("发到 s{dead} 的请求都失败：A 为 {a}。"),
        ),
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct PermutationsViewProps {
    lang: Lang,
    live: bool,
    width: u32,
    side: usize,
    n: usize,
    view: View,
}

/// Whether all permutations are equally likely; for short lists only.
#[component]
fn PermutationsView(
    PermutationsViewProps {
        lang,
        live,
        width,
        side,
        n,
        view,
    }: &PermutationsViewProps,
) -> Html {
    let lang = *lang;
    let letter = ["A", "B"][*side];
    let note = |words: String| html! { <p class="verdict">{ words }</p> };
    html! {
        <section>
            { heading(&lang.say(format!("{letter}: is every permutation equally likely?"), format!("{letter}：每种排列的概率相同吗？")), view.basis(lang)) }
            { match view.qualified_orders() {
                Some(orders) => html! { <Picture {lang} live={*live} drawn={RenderedChart::new(&orders, *width, lang)} /> },
                None if *n > balance::MAX_N_ORDERS => note(lang.say(
                    format!("Permutations are counted for up to 7 elements; {n} elements have too many."),
                    format!("7 个元素以内逐一统计排列；{n} 个元素的排列太多。"),
                )),
                None => note(lang.say("Run the trials to see this.".to_owned(), "运行试验后才知道。".to_owned())),
            } }
        </section>
    }
}
