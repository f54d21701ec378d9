//! An experiment's chart as a file, an image on the clipboard, a link or a frame.

use charts::{ExperimentChart, Table, Theme};
use gloo::timers::future::TimeoutFuture;
use lesson::experiment::Results;
use lesson::prose::plain_all;
use lesson::{LINK_MAX, say};
use wasm_bindgen_futures::spawn_local;

use super::address;
use super::message::Message;
use super::view::View;
use crate::components::{download, picture};
use crate::frame;
use crate::lesson_page::saving::embed::snippet;

/// The width of a file's chart, in pixels.
const WIDTH: u32 = 720;

const ROWS_PER_SLICE: usize = 2_000;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Export {
    Image,
    Png,
    Svg,
    Csv,
    Link,
    Embed,
}

/// `text` is the experiment's fields.
pub(super) fn export(kind: Export, view: &View, text: &str) {
    let (lang, tell) = (view.lang, view.send.reform(Message::Told));
    let chart = view.study.chart(lang);
    let title = view
        .caption()
        .map_or_else(|| chart.plain_title(), plain_all);
    let chart = ExperimentChart {
        title: Some(&title),
        chosen: None,
        ..chart
    };
    // A slide or a document is light, whatever the page's theme.
    let svg = || charts::file(&chart, WIDTH, lang, Theme::Light);
    let name = |extension: &str| match view.page.lesson() {
        lesson if lesson.is_notebook() => format!("{}.{extension}", view.id),
        lesson => format!("{}-{}.{extension}", lesson.id, view.id),
    };
    tell.emit(String::new());
    let saved = match kind {
        Export::Png => picture::save_png(name("png"), &svg()),
        Export::Svg => download::save(&name("svg"), "image/svg+xml", &svg()),
        Export::Csv => {
            let results = view
                .study
                .results
                .clone()
                .expect("it has waited for the runs");
            return spawn_local(save_csv(name("csv"), results));
        }
        Export::Image => {
            let copied = picture::copy_png(&svg());
            return spawn_local(async move {
                tell.emit(match copied.await {
                    true => lang.say("Copied. Paste it into your document.", "已复制，可以粘贴到文档里。"),
                    false => lang.say(
                        "This browser does not let the page copy an image. Choose More, and then PNG.",
                        "这个浏览器不允许页面复制图片。请点“更多”，再选 PNG。",
                    ),
                }.to_owned());
            });
        }
        Export::Link | Export::Embed => {
            let (page, hash) = match address::of_chart(view, text) {
                Ok(address) => address,
                Err(why) => return tell.emit(why.to_owned()),
            };
            if hash.len() > LINK_MAX {
                let words = lang.say(
                    "These commands are too long for a link. Use “Save and export” instead.",
                    "命令太长，链接里放不下。请改用“保存与导出”。",
                );
                return tell.emit(words.to_owned());
            }
            let copy = match kind {
                Export::Embed => snippet(&format!("{page}{}{hash}", frame::QUERY), &title),
                _ => page + hash.as_str(),
            };
            return spawn_local(async move {
                tell.emit(match download::copy(&copy).await {
                    true => lang.say("Copied.", "已复制。").to_owned(),
                    false => say!(lang, "Copy this: {copy}", "请复制：{copy}"),
                });
            });
        }
    };
    if let Err(error) = saved {
        web_sys::console::error_1(&error);
    }
}

/// Writes the file in slices, because it can have a quarter of a million rows.
async fn save_csv(name: String, results: Results) {
    let header = Table {
        caption: String::new(),
        headers: results.columns(),
        rows: Vec::new(),
    };
    let (mut csv, mut rows) = (header.csv(), results.rows().peekable());
    while rows.peek().is_some() {
        Table::extend_csv(
            &mut csv,
            &Vec::from_iter(rows.by_ref().take(ROWS_PER_SLICE)),
        );
        TimeoutFuture::new(0).await;
    }
    if let Err(error) = download::save(&name, "text/csv", &csv) {
        web_sys::console::error_1(&error);
    }
}
