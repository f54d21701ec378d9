//! Search over lessons and terms, in a dialog that the `/` key opens.
//!
//! The native `<dialog>` traps the focus, closes on Escape and then restores the focus. Inside is a combobox: the focus
//! stays in the field, the arrow keys move through the list, and Enter opens the selected result.

use std::rc::Rc;

use wasm_bindgen::JsCast;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use super::index::Index;
use super::results::{CODE, Found};
use super::slash::use_slash;
use crate::components::{Icon, icon};
use crate::optional;
use crate::page::{Assets, Page};
use crate::site::load_failure::LoadFailure;
use crate::strings::Lang;

/// The most results shown. Refining the query helps more than a longer list.
pub(super) const MAX_RESULTS: usize = 12;

/// Properties of [`Search`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SearchProps {
    /// The current page.
    pub page: Page,
    /// The location of the index.
    pub assets: Assets,
}

/// The loading state of the index.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum IndexState {
    NotLoaded,
    Loading,
    Failed(LoadFailure),
    Ready(Rc<Index>),
}

/// The search button in the header, and its dialog.
#[component]
pub fn Search(SearchProps { page, assets }: &SearchProps) -> Html {
    let lang = page.lang;
    let dialog = use_node_ref();
    let loaded = use_state(|| IndexState::NotLoaded);
    // Whether the index is loaded or loading. A ref, because `open` is captured once and would see only the first
    // `loaded`.
    let fetched = use_mut_ref(|| false);

    let open = {
        let (dialog, loaded) = (dialog.clone(), loaded.clone());
        let url = format!("{}{}", page.to_root(), assets.search);
        Callback::from(move |()| {
            let Some(dialog) = dialog
                .cast::<HtmlDialogElement>()
                .filter(|dialog| !dialog.open())
            else {
                return;
            };
            // It focuses its first control, the field; `autofocus` would be an error in an embedded page.
            // This fails only for a dialog that is already open or not in the document.
            let _ = dialog.show_modal();
            if !fetched.replace(true) {
                loaded.set(IndexState::Loading);
                let (loaded, fetched, url) = (loaded.clone(), fetched.clone(), url.clone());
                spawn_local(async move {
                    loaded.set(match load(&url).await {
                        Ok(index) => IndexState::Ready(Rc::new(index)),
                        Err(why) => {
                            // Retry the next time the dialog opens.
                            fetched.replace(false);
                            IndexState::Failed(why)
                        }
                    });
                });
            }
        })
    };
    let (slash, set_slash) = use_slash(open.clone());

    let close = {
        let dialog = dialog.clone();
        Callback::from(move |()| {
            if let Some(dialog) = dialog.cast::<HtmlDialogElement>() {
                dialog.close();
            }
        })
    };
    let on_backdrop = {
        let close = close.clone();
        Callback::from(move |event: MouseEvent| {
            // Only a click on the backdrop targets the dialog itself; all others target its content.
            if event.target() == event.current_target() {
                close.emit(());
            }
        })
    };
    let words = lang.say("Search", "搜索");
    html! {
        <>
            <button class="search needs-script" type="button" aria-haspopup="dialog" aria-keyshortcuts={slash.then_some("/")} aria-label={words}
                onclick={let open = open.clone(); move |_| open.emit(())}>
                { icon(Icon::Search) }<span aria-hidden="true">{ words }</span>if slash { <kbd aria-hidden="true">{ "/" }</kbd> }
            </button>
            <dialog class="search-dialog" ref={dialog} aria-label={lang.say("Search lessons and terms", "搜索课程与术语")} onclick={on_backdrop}>
                <SearchBox page={page.clone()} loaded={(*loaded).clone()} {close}>
                    <label class="slash"><input type="checkbox" checked={slash} onchange={set_slash} />
                        { lang.say("Open search with the / key", "按 / 键打开搜索") }</label>
                </SearchBox>
            </dialog>
        </>
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct SearchBoxProps {
    page: Page,
    loaded: IndexState,
    close: Callback<()>,
    /// The footer.
    children: Html,
}

/// The search field and its results.
#[component]
fn SearchBox(
    SearchBoxProps {
        page,
        loaded,
        close,
        children,
    }: &SearchBoxProps,
) -> Html {
    let lang = page.lang;
    let question = use_state(String::new);
    let chosen = use_state(|| 0_usize);
    let found = match (loaded, CODE.get()) {
        (IndexState::Ready(index), Ok(code)) => (code.find)(index, &question, page),
        _ => Vec::new(),
    };
    let oninput = {
        let (question, chosen) = (question.clone(), chosen.clone());
        Callback::from(move |event: InputEvent| {
            question.set(event.target_unchecked_into::<HtmlInputElement>().value());
            chosen.set(0);
        })
    };
    let links: Vec<String> = found.iter().map(|found| found.href.clone()).collect();
    let onkeydown = {
        let (chosen, close) = (chosen.clone(), close.clone());
        Callback::from(move |event: KeyboardEvent| {
            // Enter and the arrow keys belong to an input method while it is composing. Safari ends the composition
            // before the Enter that commits it, which only its key code, 229, identifies.
            if event.is_composing() || event.key_code() == 229 || links.is_empty() {
                return;
            }
            let last = links.len() - 1;
            match event.key().as_str() {
                "ArrowDown" => chosen.set(if *chosen == last { 0 } else { *chosen + 1 }),
                "ArrowUp" => chosen.set(chosen.checked_sub(1).unwrap_or(last)),
                "Enter" => {
                    close.emit(());
                    navigate(&links[(*chosen).min(last)]);
                }
                _ => return,
            }
            event.prevent_default();
        })
    };
    let expanded = !found.is_empty();
    let active = expanded.then(|| format!("found-{}", *chosen));
    html! {
        <div class="search-box">
            <div class="field">
                { icon(Icon::Search) }
                <input type="text" role="combobox" autocomplete="off" spellcheck="false" autocapitalize="off" enterkeyhint="go"
                    aria-label={lang.say("Search lessons and terms", "搜索课程与术语")}
                    placeholder={lang.say("A lesson, a term, a word", "课程、术语或任意词")}
                    aria-autocomplete="list" aria-controls="found" aria-expanded={expanded.to_string()} aria-activedescendant={active}
                    {oninput} {onkeydown} />
                <button class="btn icon small" type="button" aria-label={lang.say("Close", "关闭")} onclick={let close = close.clone(); move |_| close.emit(())}>
                    { icon(Icon::Cross) }
                </button>
            </div>
            <p class="said" role="status">{ status_text(lang, loaded, &question, &found) }</p>
            <ul id="found" role="listbox" aria-label={lang.say("Found", "结果")}>
                { for found.into_iter().enumerate().map(|(at, Found { href, content, .. })| {
                    let close = close.clone();
                    html! {
                        <li role="option" id={format!("found-{at}")} aria-selected={(at == *chosen).to_string()}
                            onclick={move |_| { close.emit(()); navigate(&href); }}>
                            { content }
                        </li>
                    }
                }) }
            </ul>
            { children.clone() }
        </div>
    }
}

/// The status line above the list, which screen readers also announce.
fn status_text(lang: Lang, loaded: &IndexState, question: &str, found: &[Found]) -> String {
    if let Some(corrected) = found.first().and_then(|found| found.corrected.as_ref()) {
        return lang.say(
            format!("No exact match. These results are for “{corrected}”."),
            format!("没有完全匹配的结果，以下是“{corrected}”的结果。"),
        );
    }
    match loaded {
        IndexState::Failed(why) => why.words(lang).to_string(),
        _ if question.trim().is_empty() => lang
            .say(
                "In English or Chinese. Use the arrow keys to select a result, and Enter to open it.",
                "中文、英文都可以。用方向键选择，按回车前往。",
            )
            .to_string(),
        IndexState::NotLoaded | IndexState::Loading => lang.say("Loading …", "正在载入……").to_string(),
        IndexState::Ready(_) if found.iter().any(|found| found.is_partial) => lang
            .say("No page has all of these words. These come closest.", "没有页面包含全部关键词，以下是最接近的结果。")
            .to_string(),
        IndexState::Ready(_) => match found.len() {
            0 => lang.say(
                format!(
                    "Nothing found for “{}”. A shorter word may find more.",
                    question.trim()
                ),
                format!("没有找到“{}”。换个短一点的词试试。", question.trim()),
            ),
            1 => lang.say("1 result", "1 条结果").to_string(),
            MAX_RESULTS => lang.say(format!("The first {MAX_RESULTS}"), format!("前 {MAX_RESULTS} 条")),
            count => lang.say(format!("{count} results"), format!("{count} 条结果")),
        },
    }
}

fn navigate(link: &str) {
    // A relative link within the site is always a valid URL.
    let _ = gloo::utils::window().location().assign(link);
}

/// Downloads the index and, in parallel, the code that reads it.
pub(super) async fn load(url: &str) -> Result<Index, LoadFailure> {
    let response = JsFuture::from(gloo::utils::window().fetch_with_str(url));
    optional::load(optional::SITE_SEARCH).await;
    let index = match (text_of(response).await, CODE.get()) {
        (Some(text), Ok(code)) => (code.read)(&text),
        _ => None,
    };
    match index {
        Some(index) => Ok(index),
        None => Err(match LoadFailure::why(url).await {
            LoadFailure::Broken if CODE.get().is_err() => LoadFailure::Unreachable,
            why => why,
        }),
    }
}

async fn text_of(response: JsFuture) -> Option<String> {
    let response: web_sys::Response = response.await.ok()?.unchecked_into();
    // As bytes, because `text()` would convert the whole index to UTF-16 and back.
    let buffer = JsFuture::from(response.array_buffer().ok()?).await.ok()?;
    let bytes = js_sys::Uint8Array::new(&buffer).to_vec();
    String::from_utf8(bytes).ok().filter(|_| response.ok())
}
