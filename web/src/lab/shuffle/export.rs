//! Exports: a table as CSV, a chart as SVG or PNG, and the settings as a link.

use charts::{Chart, Theme};
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::view::Views;
use crate::components::{download, picture};
use crate::strings::Lang;

/// Properties of [`Export`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct ExportProps {
    /// The language.
    pub lang: Lang,
    /// The results of both sides.
    pub views: Views,
    /// The settings as a URL hash, for the copied link.
    pub hash: String,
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

const WIDTH: u32 = 480;

/// The chart selector and the export buttons.
#[component]
pub(crate) fn Export(ExportProps { lang, views, hash }: &ExportProps) -> Html {
    let lang = *lang;
    let choice = use_state_eq(|| 0_usize);
    let told = use_state_eq(String::new);
    let choose = {
        let choice = choice.clone();
        Callback::from(move |event: Event| {
            let select: HtmlSelectElement = event.target_unchecked_into();
            choice.set(usize::try_from(select.selected_index()).unwrap_or(0));
        })
    };
    let give = |kind: Format| {
        let (views, told, name) = (views.clone(), told.clone(), CHARTS[*choice].0);
        Callback::from(
            move |_: MouseEvent| match export_chart(&views, name, lang) {
                Some(file) => {
                    let done = download_as(name, kind, &file);
                    told.set(match done {
                        Ok(()) => lang.say(format!("Saved {name}"), format!("已保存 {name}")),
                        Err(_) => lang.say(
                            "The browser refused to save it".to_owned(),
                            "浏览器拒绝保存".to_owned(),
                        ),
                    });
                }
                None => told.set(lang.say(
                    "No data yet: run the trials first".to_owned(),
                    "还没有数据，请先运行".to_owned(),
                )),
            },
        )
    };
    let copy = {
        let (told, hash) = (told.clone(), hash.clone());
        Callback::from(move |_: MouseEvent| {
            let (told, link) = (told.clone(), link(&hash));
            spawn_local(async move {
                told.set(match download::copy(&link).await {
                    true => lang.say("Link copied".to_owned(), "链接已复制".to_owned()),
                    // If the clipboard is unavailable, the address bar has the same link.
                    false => lang.say(
                        "Copy the address of this page".to_owned(),
                        "请复制本页地址".to_owned(),
                    ),
                });
            });
        })
    };
    html! {
        <section class="carry needs-script">
            <h2>{ lang.say("Export", "导出") }</h2>
            <select onchange={choose} aria-label={lang.say("Chart to export", "要导出的图表")}>
                { for CHARTS.iter().enumerate().map(|(index, (name, value_text))| html! { <option value={*name} selected={index == *choice}>{ value_text[lang as usize] }</option> }) }
            </select>
            <p class="exports">
                <button class="btn small" type="button" onclick={give(Format::Csv)}>{ "CSV" }</button>
                <button class="btn small" type="button" onclick={give(Format::Svg)}>{ "SVG" }</button>
                <button class="btn small" type="button" onclick={give(Format::Png)}>{ "PNG" }</button>
                <button class="btn text small" type="button" onclick={copy}>{ lang.say("Copy link", "复制链接") }</button>
            </p>
            <p class="quiet" role="status">{ &*told }</p>
        </section>
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    Csv,
    Svg,
    Png,
}

/// A chart in its export formats.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChartFiles {
    /// The chart as SVG.
    pub svg: String,
    /// Its table as CSV.
    pub csv: String,
}

/// Exports the named chart; `None` while it has no data.
#[must_use]
pub(crate) fn export_chart(views: &Views, name: &str, lang: Lang) -> Option<ChartFiles> {
    let side = &views.sides[usize::from(name.ends_with("-b"))];
    match name {
        "matrix-a" | "matrix-b" => Some(export_files(&side.qualified_matrix(), lang)),
        "first-a" | "first-b" => Some(export_files(&side.first(Some(views.top())), lang)),
        "threads-a" | "threads-b" => side.threads().map(|chart| export_files(&chart, lang)),
        "chi-squared" => Some(export_files(&views.course(), lang)),
        "servers" => views.servers().map(|chart| export_files(&chart, lang)),
        _ => side
            .qualified_orders()
            .map(|chart| export_files(&chart, lang)),
    }
}

fn export_files(chart: &impl Chart, lang: Lang) -> ChartFiles {
    ChartFiles {
        svg: charts::file(chart, WIDTH, lang, Theme::Light),
        csv: chart.sheet(lang).csv(),
    }
}

fn link(hash: &str) -> String {
    let address = gloo_utils::window().location().href().unwrap_or_default();
    let page = address.split('#').next().unwrap_or_default();
    format!("{page}#{hash}")
}

fn download_as(name: &str, kind: Format, file: &ChartFiles) -> Result<(), JsValue> {
    match kind {
        Format::Csv => download::save(&format!("{name}.csv"), "text/csv", &file.csv),
        Format::Svg => download::save(&format!("{name}.svg"), "image/svg+xml", &file.svg),
        Format::Png => picture::save_png(format!("{name}.png"), &file.svg),
    }
}
