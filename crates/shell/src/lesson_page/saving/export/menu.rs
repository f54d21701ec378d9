//! The export menu. It belongs to the optional part `export`, so call it only through [`super::Files`].

use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::{CopyLink, Format, on_save};
use crate::components::{button, download};
use crate::lesson_page::context::Context;
use crate::lesson_page::saving::embed::EmbedButton;
use crate::lesson_page::session::SharedSession;
use crate::site::journal::notes::link_suffix;
use crate::strings::Lang;

pub(super) fn view(context: &Context) -> Html {
    let (lang, shared, send) = (context.lang(), context.shared, &context.send);
    let item = |label: &'static str, format| button("item", label, on_save(context, format));
    let notes = Callback::from(|lesson: String| link_suffix(&lesson));
    html! {
        <div class="export-menu" role="group" aria-label={lang.say("Share or export", "分享或导出")}>
            <p>{ lang.say("This run", "这次运行") }</p>
            <CopyLink shared={shared.clone()} {lang} send={send.clone()} />
            if context.layout.has_notes { <CopyLink shared={shared.clone()} {lang} send={send.clone()} {notes} /> }
            <EmbedButton shared={shared.clone()} {lang} />
            <p>{ lang.say("Your work and notes", "你的进度和笔记") }</p>
            { item(lang.say("Notebook (Markdown)", "笔记本（Markdown）"), Format::Notebook) }
            <p>{ lang.say("The picture", "图") }</p>
            { item("SVG", Format::Svg) }
            { item("PNG", Format::Png) }
            <p>{ lang.say("Its numbers", "图里的数字") }</p>
            if context.session.has_results() {
                { item(lang.say("Query result (CSV)", "查询结果（CSV）"), Format::Result) }
                { item(lang.say("Stage data (CSV)", "舞台数据（CSV）"), Format::Csv) }
            } else {
                { item("CSV", Format::Csv) }
            }
            <CopyTable shared={shared.clone()} {lang} />
            <p>{ lang.say("In the table, a leading ' stops spreadsheets from converting IDs, formulas and dates.", "表格里，电子表格会改动的内容（长编号、公式、日期）前面加了 '。") }</p>
        </div>
    }
}

/// Properties of [`CopyTable`].
#[derive(Clone, PartialEq, Properties)]
struct CopyTableProps {
    shared: SharedSession,
    lang: Lang,
}

/// Copies the picture's data table, for pasting into a spreadsheet.
#[component]
fn CopyTable(CopyTableProps { shared, lang }: &CopyTableProps) -> Html {
    let lang = *lang;
    let copied = use_state(|| None::<bool>);
    let onclick = {
        let (shared, copied) = (shared.clone(), copied.clone());
        Callback::from(move |_: MouseEvent| {
            let description = shared.borrow().description(lang);
            let (text, copied) = (description.table.tabbed(), copied.clone());
            spawn_local(async move { copied.set(Some(download::copy(&text).await)) });
        })
    };
    let status = match *copied {
        None => "",
        Some(true) => lang.say("copied", "已复制"),
        Some(false) => lang.say(
            "the browser blocked the clipboard; use the CSV",
            "浏览器不允许，请用 CSV",
        ),
    };
    html! {
        <span class="copy-link">
            { button("item", lang.say("Copy table", "复制表格"), onclick) }
            <span role="status">{ status }</span>
        </span>
    }
}
