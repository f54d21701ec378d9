//! Exports: a table as CSV, a chart as SVG or PNG, and the settings as a link.

use std::rc::Rc;

use shuffle_output::Report;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::optional;
use super::settings::Settings;
use super::view::Views;
use crate::components::download;
use crate::strings::Lang;

/// Properties of [`Export`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct ExportProps {
    /// The language.
    pub lang: Lang,
    pub source: Source,
}

/// What the charts are of.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Source {
    Run(Rc<RunResults>),
    Output(Rc<Report>),
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct RunResults {
    /// The results of both sides.
    pub views: Views,
    pub settings: Settings,
    /// Which of the programs came with a link.
    pub theirs: [bool; 2],
}

/// The exportable charts: file name and title.
const CHARTS: [(&str, [&str; 2]); 10] = [
    ("matrix-a", ["Matrix A", "矩阵 A"]),
    ("matrix-b", ["Matrix B", "矩阵 B"]),
    ("first-a", ["First position, A", "首位分布，A"]),
    ("first-b", ["First position, B", "首位分布，B"]),
    ("threads-a", ["One trial, A", "一次试验，A"]),
    ("threads-b", ["One trial, B", "一次试验，B"]),
    ("chi-squared", ["Chi-squared", "卡方"]),
    ("servers", ["Servers", "服务器"]),
    ("orders-a", ["Permutations, A", "各种排列，A"]),
    ("orders-b", ["Permutations, B", "各种排列，B"]),
];

/// The chart selector and the export buttons.
#[component]
pub(crate) fn Export(props: &ExportProps) -> Html {
    let lang = props.lang;
    let choice = use_state_eq(|| 0_usize);
    let told = use_state_eq(String::new);
    let charts = match &props.source {
        Source::Run(_) => CHARTS.to_vec(),
        Source::Output(report) => super::output::Charts(report).names(),
    };
    let choose = {
        let choice = choice.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            choice.set(usize::try_from(select.selected_index()).unwrap_or(0));
        })
    };
    let give = |kind: Format| {
        let props = props.clone();
        let told = told.clone();
        // Another input may have fewer charts.
        let name = charts.get(*choice).unwrap_or(&charts[0]).0;
        Callback::from(move |_: MouseEvent| {
            let props = props.clone();
            let told = told.clone();
            spawn_local(async move {
                let saved = optional::load(lang)
                    .await
                    .map(|code| (code.save)(&props, name, kind));
                told.set(saved.unwrap_or_else(|why| why));
            });
        })
    };
    html! {
        <section class="carry needs-script">
            <h2>{ lang.say("Export", "导出") }</h2>
            <select onchange={choose} aria-label={lang.say("Chart to export", "要导出的图表")}>
                { for charts.iter().enumerate().map(|(index, (name, value_text))| html! { <option value={*name} selected={index == *choice}>{ value_text[lang as usize] }</option> }) }
            </select>
            <p class="exports">
                <button class="btn small" type="button" onclick={give(Format::Csv)}>{ "CSV" }</button>
                <button class="btn small" type="button" onclick={give(Format::Svg)}>{ "SVG" }</button>
                <button class="btn small" type="button" onclick={give(Format::Png)}>{ "PNG" }</button>
            </p>
            <p class="quiet" role="status">{ &*told }</p>
        </section>
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Format {
    Csv,
    Svg,
    Png,
}

#[derive(Clone, Debug, PartialEq, Properties)]
pub(super) struct CopyLinkProps {
    pub lang: Lang,
    /// The settings as a URL hash.
    pub hash: String,
}

#[component]
pub(super) fn CopyLink(CopyLinkProps { lang, hash }: &CopyLinkProps) -> Html {
    let lang = *lang;
    // The message is about one link, so it goes when the settings change.
    let told = use_state_eq(<(String, &str)>::default);
    let copy = {
        let told = told.clone();
        let hash = hash.clone();
        Callback::from(move |_: MouseEvent| {
            let told = told.clone();
            let hash = hash.clone();
            spawn_local(async move {
                let message = if download::copy(&link(&hash)).await {
                    lang.say("Link copied", "链接已复制")
                } else {
                    // Without a clipboard, the address bar must have the link.
                    crate::lab::url_hash::show_in_address_bar(&hash);
                    lang.say("Copy the address of this page", "请复制本页地址")
                };
                told.set((hash, message));
            });
        })
    };
    html! {
        <>
            <button class="btn small" type="button" onclick={copy}>{ lang.say("Copy link", "复制链接") }</button>
            <span class="quiet" role="status">if told.0 == *hash { { told.1 } }</span>
        </>
    }
}

fn link(hash: &str) -> String {
    let address = gloo::utils::window().location().href().unwrap_or_default();
    let page = address.split('#').next().unwrap_or_default();
    format!("{page}#{hash}")
}
