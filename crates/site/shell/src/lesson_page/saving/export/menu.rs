//! The export menu. It belongs to the optional part `export`, so call it only through [`super::Files`].

use std::rc::Rc;

use charts::Table;
use page_model::RunEvent;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{HtmlElement, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

use super::{CopyLink, FILE_FIELD, Format, on_save, table};
use crate::components::{button, download};
use crate::lesson_page::context::Context;
use crate::lesson_page::dom;
use crate::lesson_page::session::SharedSession;
use crate::site::journal::notes::link_suffix;
use crate::strings::Lang;

pub(super) fn view(context: &Context) -> Html {
    let (lang, shared, send) = (context.lang(), context.shared, &context.send);
    let item = |label: &'static str, format| button("item", label, on_save(context, format));
    let notes = Callback::from(|lesson: String| link_suffix(&lesson));
    let view = context.projector.choice();
    let numbers = &context.shown_still().numbers;
    let choose_file = Callback::from(|_| {
        let field = gloo::utils::document().get_element_by_id(FILE_FIELD);
        field.inspect(|field| field.unchecked_ref::<HtmlElement>().click());
    });
    let interface = context.interface.clone();
    let close = Callback::from(move |()| {
        dom::find("#take-name").inspect(dom::focus_and_scroll);
        interface.change(|layout| layout.has_exports = false);
    });
    let onkeydown = {
        let close = close.clone();
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" {
                close.emit(());
            }
        })
    };
    let start_over = send.reform(move |_| {
        close.emit(());
        RunEvent::StartOver
    });
    html! {
        <Frame {onkeydown}>
            <p>{ lang.say("The picture that you last worked on", "你最近操作过的图") }</p>
            <CopyLink shared={shared.clone()} {lang} send={send.clone()} {view} is_at_end=true />
            if context.layout.has_notes && !context.page_state.lesson.is_notebook() { <CopyLink shared={shared.clone()} {lang} send={send.clone()} {view} is_at_end=true {notes} /> }
            <p>{ lang.say("Your work and notes: this browser saves them, and the page tells you if it cannot", "你的进度和笔记：自动存在这个浏览器里，存不了时会提醒你") }</p>
            { item(lang.say("Your work (Markdown)", "你的进度（Markdown）"), Format::SavedWork) }
            { button("item", lang.say("Open a file", "打开文件"), choose_file) }
            <p>{ lang.say("The picture’s numbers. To save or embed the picture, use the ⋯ under it.", "图里的数字。要保存或嵌入图本身，请用图下方的 ⋯。") }</p>
            if context.stage.has_results() {
                { item(lang.say("Query result (CSV)", "查询结果（CSV）"), Format::Result) }
                { item(lang.say("The picture’s table (CSV)", "图的数据表（CSV）"), Format::Csv(numbers.clone())) }
            } else {
                { item("CSV", Format::Csv(numbers.clone())) }
            }
            <CopyTable numbers={numbers.clone()} shared={shared.clone()} {lang} />
            <p>{ lang.say("In the table, a leading ' stops spreadsheets from converting IDs, formulas and dates.", "表格里，电子表格会改动的内容（长编号、公式、日期）前面加了 '。") }</p>
            <hr />
            { button("item", lang.say("Start over", "从头开始"), start_over) }
            <p>{ lang.say("Keeps your notes, your review schedule and the answers that solved a challenge.", "笔记、复习计划和已通过的挑战答案都会保留。") }</p>
        </Frame>
    }
}

#[derive(PartialEq, Properties)]
struct FrameProps {
    onkeydown: Callback<KeyboardEvent>,
    children: Html,
}

/// The menu's box. It opens at the end of the page, so it scrolls into sight.
#[component]
fn Frame(props: &FrameProps) -> Html {
    use_effect_with((), |()| {
        if let Some(section) = dom::find("#take-name").and_then(|button| button.parent_element()) {
            let options = ScrollIntoViewOptions::new();
            options.set_block(ScrollLogicalPosition::Nearest);
            section.scroll_into_view_with_scroll_into_view_options(&options);
        }
    });
    html! { <div class="export-menu" role="group" aria-labelledby="take-name" onkeydown={&props.onkeydown}>{ props.children.clone() }</div> }
}

/// Properties of [`CopyTable`].
#[derive(Clone, PartialEq, Properties)]
struct CopyTableProps {
    numbers: Option<Rc<Table>>,
    shared: SharedSession,
    lang: Lang,
}

/// Copies the picture's data table, for pasting into a spreadsheet.
#[component]
fn CopyTable(props: &CopyTableProps) -> Html {
    let lang = props.lang;
    let copied = use_state(|| None::<bool>);
    let onclick = {
        let (props, copied) = (props.clone(), copied.clone());
        Callback::from(move |_: MouseEvent| {
            let table = table(props.numbers.clone(), &props.shared, lang);
            let (text, copied) = (table.tabbed(), copied.clone());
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
