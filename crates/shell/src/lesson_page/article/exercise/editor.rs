//! The editor for Go: a text area over a hidden copy of its text, which gives it its size, its line numbers and the marked line.

use js_sys::{Function, Reflect};
use lesson::exercise::Place;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlTextAreaElement};
use yew::prelude::*;

use super::keys::{self, Edit, Key};
use crate::lesson_page::editor::is_composing;
use crate::lesson_page::editor::limit::use_limit;
use crate::strings::Lang;

/// The most lines that get a number, since each is an element.
const NUMBERED_MAX: usize = 1_000;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CodeEditorProps {
    pub text: String,
    pub label: String,
    pub lang: Lang,
    /// Where the last check found a fault.
    pub place: Option<Place>,
    pub on_edit: Callback<String>,
    pub on_check: Callback<()>,
}

#[component]
pub(super) fn CodeEditor(props: &CodeEditorProps) -> Html {
    let CodeEditorProps {
        text,
        label,
        lang,
        place,
        on_edit,
        on_check,
    } = props;
    let (scroller, limit) = (use_node_ref(), use_limit(text.len()));
    // Tab indents only once you work in the field, so that passing through it by keyboard changes nothing.
    let takes_tab = use_mut_ref(|| false);
    use_scrolling(scroller.clone(), text.len(), *place);
    let oninput = {
        let (text, limit, on_edit) = (text.clone(), limit.clone(), on_edit.clone());
        Callback::from(move |event: InputEvent| {
            let area: HtmlTextAreaElement = event.target_unchecked_into();
            let value = area.value();
            if limit.admits(value.len()) {
                on_edit.emit(value)
            } else {
                area.set_value(&text)
            }
        })
    };
    let onkeydown = {
        let (takes_tab, on_edit, on_check) = (takes_tab.clone(), on_edit.clone(), on_check.clone());
        Callback::from(move |event: KeyboardEvent| {
            let has_command = event.ctrl_key() || event.meta_key();
            let key = match event.key().as_str() {
                _ if is_composing(&event) => None,
                "Enter" if has_command => {
                    event.prevent_default();
                    return on_check.emit(());
                }
                "Escape" => return *takes_tab.borrow_mut() = false,
                "Shift" | "Control" | "Alt" | "Meta" => return,
                "Tab" if has_command || event.alt_key() || !*takes_tab.borrow() => return,
                "Tab" => Some(if event.shift_key() {
                    Key::Outdent
                } else {
                    Key::Indent
                }),
                "Enter" => Some(Key::Enter),
                "}" => Some(Key::ClosingBrace),
                _ => None,
            };
            *takes_tab.borrow_mut() = true;
            if key
                .and_then(|key| press(&event.target_unchecked_into(), key, &on_edit))
                .is_some()
            {
                event.prevent_default();
            }
        })
    };
    let onclick = {
        let takes_tab = takes_tab.clone();
        Callback::from(move |_: MouseEvent| *takes_tab.borrow_mut() = true)
    };
    let onblur = Callback::from(move |_: FocusEvent| *takes_tab.borrow_mut() = false);
    let row = |(at, line): (usize, &str)| {
        let is_wrong = place.is_some_and(|place| place.line as usize == at + 1);
        html! { <span class={classes!("row", is_wrong.then_some("faulty"))}><span>{ line }{ "\n" }</span></span> }
    };
    let keys = lang.say(
        "Tab indents. To leave the editor, press Escape and then Tab.",
        "Tab 用于缩进。要离开编辑器，先按 Esc 再按 Tab。",
    );
    html! {
        <>
            <div class="code-editor" ref={scroller}>
                <div>
                    <pre class="numbered" aria-hidden="true">
                        { for text.splitn(NUMBERED_MAX, '\n').enumerate().map(row) }
                    </pre>
                    <textarea aria-label={label.clone()} aria-description={keys} aria-invalid={place.is_some().to_string()} data-saved="" rows="1" wrap="off"
                        spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off" value={text.clone()}
                        {oninput} {onkeydown} {onclick} {onblur} onpaste={limit.guard::<Event>()} ondrop={limit.guard::<DragEvent>()} />
                </div>
            </div>
            { limit.alert(*lang) }
            <p class="editor-keys wide-only no-print" aria-hidden="true">{ keys }</p>
        </>
    }
}

/// Scrolls the editor to the faulty line, or to the end of a text that was not typed here, where a stage's new code is.
#[hook]
fn use_scrolling(scroller: NodeRef, length: usize, place: Option<Place>) {
    use_effect_with((length, place), move |_| {
        let Some(scroller) = scroller.cast::<Element>() else {
            return;
        };
        let faulty = scroller.query_selector(".faulty").ok().flatten();
        if let Some(row) = faulty.as_ref().and_then(Element::dyn_ref::<HtmlElement>) {
            let below_top = row.offset_top() - scroller.scroll_top();
            if below_top < 0 || below_top + row.offset_height() > scroller.client_height() {
                scroller.set_scroll_top(row.offset_top() - scroller.client_height() / 2);
            }
        } else if scroller.matches(":focus-within") == Ok(false) {
            scroller.set_scroll_top(scroller.scroll_height());
        }
    });
}

/// Applies a key to the field. Returns `None` if that is left to the browser.
fn press(area: &HtmlTextAreaElement, key: Key, on_edit: &Callback<String>) -> Option<()> {
    let units: Vec<u16> = area.value().encode_utf16().collect();
    let selection = area.selection_start().ok()?? as usize..area.selection_end().ok()?? as usize;
    let Edit {
        range,
        text,
        selection,
    } = keys::edit(&units, selection, key)?;
    if text.encode_utf16().ne(units[range.clone()].iter().copied()) {
        area.set_selection_range(range.start as u32, range.end as u32)
            .ok()?;
        if insert(&text) != Some(true) {
            area.set_range_text(&text).ok()?;
            on_edit.emit(area.value());
        }
    }
    area.set_selection_range(selection.start as u32, selection.end as u32)
        .ok()
}

/// Replaces the selection as if by typing. Only this deprecated command keeps the browser's undo history.
fn insert(text: &str) -> Option<bool> {
    let document = gloo_utils::document();
    let execute: Function = Reflect::get(&document, &"execCommand".into())
        .ok()?
        .dyn_into()
        .ok()?;
    let command = if text.is_empty() {
        "delete"
    } else {
        "insertText"
    };
    execute
        .call3(&document, &command.into(), &false.into(), &text.into())
        .ok()?
        .as_bool()
}
