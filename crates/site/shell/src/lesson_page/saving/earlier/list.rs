//! The lists of earlier versions, newest first. Call them only through the part `interaction`.

use lesson::{SavedWork, say};
use page_model::{Figure, NoticeEvent, OpenEvent, PageEvent, PageState, StoreEvent};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::prelude::*;

use crate::components::{Icon, Tone, button, chip, confirm};
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::dom::focus;
use crate::site::work::figures;
use crate::site::work::merge::{same_text, texts};
use crate::site::work::versions::{PAGES_MAX, PageVersion, Reason, TEXTS_MAX, Version};
use crate::strings::{Lang, plural};

/// The versions of a block that differ from its text and from the lesson's.
fn versions_of(state: &PageState, block: &str) -> Vec<Version> {
    let mut versions: Vec<Version> = state
        .work
        .history
        .versions
        .of(block)
        .rev()
        .cloned()
        .collect();
    // The work itself holds the last text that passed.
    let accepted = state.work.attempts.get(block).map_or("", |it| &it.accepted);
    match versions.iter_mut().find(|it| same_text(&it.text, accepted)) {
        Some(version) => version.passed = true,
        None if accepted.is_empty() => {}
        None => versions.push(Version {
            passed: true,
            ..Version::new(block, accepted, Reason::Checked)
        }),
    }
    let figure = versions.first().and_then(figure_of);
    let figure = figure.map(|it| state.as_left(&it).address());
    let current = state
        .text_of(block)
        .or(figure.as_deref())
        .unwrap_or_default();
    versions.retain(|it| !same_text(&it.text, current) && !state.is_starter(block, &it.text));
    versions
}

/// The figure that a version has, if it is not a text's.
fn figure_of(version: &Version) -> Option<Figure> {
    Figure::parse(&version.text).filter(|_| figures::is_item(&version.block))
}

pub(in crate::lesson_page) fn of_block(context: &Context, block: &str) -> Html {
    let texts = versions_of(context.page_state, block);
    let texts: Vec<_> = texts.into_iter().map(|version| (version, true)).collect();
    html! {
        if !texts.is_empty() { <List {texts} pages={None} lang={context.lang()} send={context.send.clone()} /> }
    }
}

/// The versions of the whole page, and those of blocks and figures that have no list of their own.
pub(in crate::lesson_page) fn of_page(context: &Context) -> Html {
    let state = context.page_state;
    let versions = &state.work.history.versions;
    let mut blocks: Vec<&str> = Vec::new();
    for Version { block, .. } in &versions.texts {
        let has_list = state.text_of(block).is_some() && !state.lesson.laboratory;
        if !has_list && !blocks.contains(&block.as_str()) {
            blocks.push(block);
        }
    }
    let texts = blocks.iter().flat_map(|block| versions_of(state, block));
    let texts = texts.map(|version| {
        let has_figure = figure_of(&version).is_some_and(|it| context.session.has_block(&it.block));
        let has_block = state.text_of(&version.block).is_some() || has_figure;
        (version, has_block)
    });
    let pages: Vec<_> = versions.pages.iter().rev().cloned().collect();
    html! { <List texts={texts.collect::<Vec<_>>()} pages={Some(pages)} lang={context.lang()} send={context.send.clone()} /> }
}

#[derive(PartialEq, Properties)]
struct ListProps {
    /// Each with whether its block still exists.
    texts: Vec<(Version, bool)>,
    /// `None` in a block's list.
    pages: Option<Vec<PageVersion>>,
    lang: Lang,
    send: Sender,
}

/// It renders its rows only while it is open.
#[component]
fn List(
    ListProps {
        texts,
        pages,
        lang,
        send,
    }: &ListProps,
) -> Html {
    let lang = *lang;
    let is_open = use_state_eq(|| false);
    let ontoggle = {
        let is_open = is_open.clone();
        Callback::from(move |event: Event| {
            is_open.set(
                event
                    .target_unchecked_into::<Element>()
                    .has_attribute("open"),
            );
        })
    };
    let count = texts.len();
    let name = match pages {
        Some(_) => lang
            .say("Earlier versions of this page", "本页的历史版本")
            .to_owned(),
        None => say!(lang, "Earlier versions ({count})", "历史版本（{count}）"),
    };
    html! {
        <details class="earlier no-print" {ontoggle}>
            <summary>{ name }</summary>
            if *is_open {
                <ol>
                    { for pages.iter().flatten().map(|page| page_row(page, send, lang)) }
                    { for texts.iter().map(|(text, has_block)| text_row(text, *has_block, pages.is_some(), send, lang)) }
                </ol>
                if pages.is_some() { { limits(send, lang) } }
            }
        </details>
    }
}

fn text_row(
    version: &Version,
    has_block: bool,
    names_block: bool,
    send: &Sender,
    lang: Lang,
) -> Html {
    let restore = {
        let (send, version) = (send.clone(), version.clone());
        Callback::from(move |_| {
            send.emit(PageEvent::Replace(
                version.block.clone(),
                version.text.clone(),
            ));
            // The button leaves with its row.
            let block = gloo::utils::document().get_element_by_id(&version.block);
            let field = block.and_then(|block| block.query_selector("textarea").ok()?);
            field.inspect(focus);
        })
    };
    let (name, text) = match figure_of(version) {
        Some(Figure { block, changes, .. }) => {
            let values = changes.values.iter().filter(|value| !value.is_empty());
            let values = values.map(|value| say!(lang, "dragged to {value}", "拖到 {value}"));
            (
                block,
                Vec::from_iter(values.chain(changes.actions)).join("\n"),
            )
        }
        None => (version.block.clone(), version.text.clone()),
    };
    html! {
        <li>
            <p>
                if version.passed { { chip(Tone::Ok, Some(Icon::Check), lang.say("passed", "已通过")) } }
                if names_block { <code>{ name }</code> }
                <span>{ origin(version.reason, version.time, lang) }</span>
                if has_block { { button("btn small", lang.say("Restore", "恢复"), restore) } }
            </p>
            <pre class="code" tabindex="0">{ text }</pre>
        </li>
    }
}

fn page_row(page: &PageVersion, send: &Sender, lang: Lang) -> Html {
    let restore = {
        let (send, work) = (send.clone(), page.work.clone());
        Callback::from(move |_| {
            send.emit(NoticeEvent::Before(work.clone()));
            send.emit(OpenEvent::BringBack);
        })
    };
    html! {
        <li>
            <p>
                <span>{ origin(page.reason, page.time, lang) }{ " · " }{ contents(&page.work, lang) }</span>
                { button("btn small", lang.say("Restore the page", "恢复整页"), restore) }
            </p>
        </li>
    }
}

fn contents(work: &SavedWork, lang: Lang) -> String {
    let steps = work.branches.iter().flat_map(|branch| &branch.steps);
    let lines: usize = steps.map(|step| step.script.lines().count()).sum();
    let (texts, answers) = (texts(work).count(), work.answers.len());
    let counts = [
        (texts, "edited block", "处编辑"),
        (answers, "answer", "个回答"),
        (lines, "command line", "行命令"),
    ];
    let counts = counts.iter().filter(|(count, ..)| *count > 0);
    let counts =
        counts.map(|(count, en, zh)| lang.say(plural(*count, en), format!("{count} {zh}")));
    counts.collect::<Vec<_>>().join(lang.say(", ", "，"))
}

/// Why and when a version was kept.
fn origin(reason: Reason, time: u64, lang: Lang) -> String {
    let why = match reason {
        Reason::Checked => lang.say("Checked", "检查过的版本"),
        Reason::Edited => lang.say("Before you edited it", "编辑之前的版本"),
        Reason::OtherTab => lang.say("From another tab", "来自另一个标签页"),
        Reason::Imported => lang.say("From a file", "来自文件"),
        Reason::Early => lang.say("Typed while the page loaded", "页面载入期间输入的"),
        Reason::Replaced => lang.say("Before it was replaced", "被替换之前的版本"),
    };
    if time == 0 {
        return why.to_owned();
    }
    let date = js_sys::Date::new(&JsValue::from_f64(time as f64 * 1000.0));
    let options = js_sys::JSON::parse(r#"{"dateStyle":"medium","timeStyle":"short"}"#);
    let when = date.to_locale_string(lang.tag(), &options.unwrap_or_default());
    format!("{why} · {}", String::from(when))
}

/// How many versions are kept, and the button that frees their space.
fn limits(send: &Sender, lang: Lang) -> Html {
    let send = send.clone();
    let clear = Callback::from(move |_| {
        let question = lang.say(
            "Delete all earlier versions of this page and its blocks? Your current work and your accepted answers stay.",
            "删除本页及其中各处的全部历史版本？当前进度和已通过的答案会保留。",
        );
        if confirm(question) {
            send.emit(StoreEvent::ClearVersions);
            send.emit(NoticeEvent::Notice(None));
            let heading = gloo::utils::document().get_element_by_id("take-name");
            heading.inspect(focus);
        }
    });
    html! {
        <p class="limits">
            <span>{ say!(
                lang,
                "This page keeps up to {PAGES_MAX} versions of itself, and up to {TEXTS_MAX} of each block under that block’s editor.",
                "整页最多保留 {PAGES_MAX} 个版本；每个编辑器下方另有它自己的历史版本，最多 {TEXTS_MAX} 个。",
            ) }</span>
            { button("btn text small", lang.say("Delete all earlier versions", "删除全部历史版本"), clear) }
        </p>
    }
}
