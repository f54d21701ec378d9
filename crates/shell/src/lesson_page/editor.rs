//! The editor for commands or a program: a plain text area over a highlighted copy of its text, with completion and
//! history.

use std::rc::Rc;

use lesson::{Offer, Verb};
use yew::prelude::*;

use super::state::{Message, ParseFailure};
use crate::strings::Lang;
use completion::{Completion, current_line, last_word, offers, verb_at};

pub(super) mod caret;
pub(super) mod completion;

mod highlight;
use highlight::{MAX_HIGHLIGHTED, highlight};

mod history;
use history::use_history;

pub(super) mod limit;
use limit::use_limit;

/// Properties of [`Editor`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct EditorProps {
    pub text: String,
    /// Its accessible name.
    pub label: String,
    /// The parse error, if any.
    pub failure: Option<ParseFailure>,
    /// Texts that were run, oldest first.
    pub history: Rc<Vec<String>>,
    /// The verbs that a line can begin with; none for a program.
    pub verbs: &'static [Verb],
    /// The completions that can follow a verb.
    #[prop_or_default]
    pub further: &'static [Offer],
    /// The language.
    pub lang: Lang,
    /// The owner of the text, used to build messages. Not a callback: each new callback compares unequal, which would
    /// re-render the editor.
    pub of: EditTarget,
    /// Sends a message to the state.
    pub send: Callback<Message>,
    #[prop_or_default]
    pub placeholder: Option<String>,
    /// Whether it takes the focus when it appears.
    #[prop_or_default]
    pub takes_focus: bool,
}

/// The owner of a text that is edited and run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum EditTarget {
    /// The cell at this index.
    Cell(usize),
    /// The challenge or program with this ID.
    Attempt(String),
}

impl EditTarget {
    fn edit(&self, text: String) -> Message {
        match self {
            EditTarget::Cell(index) => Message::Edit(*index, text),
            EditTarget::Attempt(id) => Message::EditAttempt(id.clone(), text),
        }
    }

    fn run(&self) -> Message {
        match self {
            EditTarget::Cell(index) => Message::Run(*index),
            EditTarget::Attempt(id) => Message::Try(id.clone()),
        }
    }
}

/// A command editor: a plain text area over a highlighted copy of its text.
///
/// Completions appear while typing (Tab accepts one, Escape closes the list). A verb's usage is shown below while the
/// cursor is on its line.
#[component]
pub(crate) fn Editor(props: &EditorProps) -> Html {
    let EditorProps {
        text,
        label,
        failure,
        history,
        verbs,
        further,
        lang,
        of,
        send,
        placeholder,
        takes_focus,
    } = props;
    let on_edit = {
        let of = of.clone();
        send.reform(move |text: String| of.edit(text))
    };
    let on_run = {
        let of = of.clone();
        send.reform(move |()| of.run())
    };
    let node = use_node_ref();
    use_effect_with((), {
        let (node, takes_focus) = (node.clone(), *takes_focus);
        move |()| {
            if let Some(area) = node
                .cast::<web_sys::HtmlTextAreaElement>()
                .filter(|_| takes_focus)
            {
                // If focusing fails, the field can still be clicked.
                let _ = area.focus();
            }
        }
    });
    let cursor = use_state(|| None::<usize>);
    let chosen = use_state(|| 0_usize);
    let closed = use_state(|| false);
    let history = use_history(history.clone());
    let limit = use_limit(text.len());

    let line = cursor.map(|at| current_line(text, at)).unwrap_or_default();
    let offered = if cursor.is_some() && !*closed {
        offers(line, verbs, further)
    } else {
        Vec::new()
    };
    let pick = (*chosen).min(offered.len().saturating_sub(1));
    let usage = verbs
        .iter()
        .find(|verb| line[verb_at(line)..].split_whitespace().next() == Some(verb.name))
        .filter(|_| !*closed);

    let note_cursor = {
        let (node, cursor) = (node.clone(), cursor.clone());
        move || cursor.set(cursor_offset(&node))
    };
    let oninput = {
        let (on_edit, note, closed) = (on_edit.clone(), note_cursor.clone(), closed.clone());
        let (text, limit, history) = (text.clone(), limit.clone(), history.clone());
        Callback::from(move |event: InputEvent| {
            let area: web_sys::HtmlTextAreaElement = event.target_unchecked_into();
            let value = area.value();
            if !limit.admits(value.len()) {
                return area.set_value(&text);
            }
            on_edit.emit(value);
            closed.set(false);
            history.reset();
            note();
        })
    };
    let (onpaste, ondrop) = (limit.guard::<Event>(), limit.guard::<DragEvent>());
    let complete = {
        let (node, text, on_edit) = (node.clone(), text.clone(), on_edit.clone());
        let cursor = cursor.clone();
        move |offered: Completion| {
            let at = cursor_offset(&node).unwrap_or(text.len());
            let line = current_line(&text, at);
            let start = at - line.len() + verb_at(line);
            let start = start + last_word(&text[start..at]);
            let space = if offered.goes_on { " " } else { "" };
            let before = format!("{}{}{space}", &text[..start], offered.word);
            let completed = format!("{before}{}", &text[at..]);
            if let Some(area) = node.cast::<web_sys::HtmlTextAreaElement>() {
                // Set the value here: setting it through a render would move the cursor to the last line.
                area.set_value(&completed);
                let units = before.encode_utf16().count() as u32;
                // This fails only for inputs that hold no text.
                let _ = area.set_selection_range(units, units);
            }
            cursor.set(Some(before.len()));
            on_edit.emit(completed);
        }
    };
    let onkeydown = {
        let (node, offered, chosen, closed, text) = (
            node.clone(),
            offered.clone(),
            chosen.clone(),
            closed.clone(),
            text.clone(),
        );
        let complete = complete.clone();
        Callback::from(move |event: KeyboardEvent| {
            // The player's shortcuts must not fire while typing.
            event.stop_propagation();
            // Neither must the editor's while an input method is composing.
            if is_composing(&event) {
                return;
            }
            let open = !offered.is_empty();
            match event.key().as_str() {
                "Enter" if event.ctrl_key() || event.meta_key() => {
                    event.prevent_default();
                    // The usage would cover the result's status.
                    closed.set(true);
                    on_run.emit(());
                }
                "Tab" if open && !event.shift_key() => {
                    event.prevent_default();
                    complete(offered[pick]);
                }
                "Escape" if open => closed.set(true),
                "ArrowDown" if open => {
                    event.prevent_default();
                    chosen.set((pick + 1) % offered.len());
                }
                "ArrowUp" if open => {
                    event.prevent_default();
                    chosen.set((pick + offered.len() - 1) % offered.len());
                }
                key @ ("ArrowUp" | "ArrowDown") => {
                    let at = cursor_offset(&node).unwrap_or(0);
                    if let Some(text) = history.step(&text, at, key == "ArrowUp") {
                        event.prevent_default();
                        on_edit.emit(text);
                    }
                }
                _ => {}
            }
        })
    };
    let onblur = {
        let cursor = cursor.clone();
        Callback::from(move |_: FocusEvent| cursor.set(None))
    };
    let moved = Callback::from({
        let note = note_cursor.clone();
        move |_: KeyboardEvent| note()
    });
    let placed = Callback::from(move |_: MouseEvent| note_cursor());
    let offer = |i: usize, offered: Completion| {
        let complete = complete.clone();
        // On mousedown: by the time of a click, the field has lost focus and the list has closed.
        let onmousedown = Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            complete(offered);
        });
        html! { <li role="option" aria-selected={(i == pick).to_string()} {onmousedown}><b>{ offered.word }</b><span>{ lang.say(offered.about[0], offered.about[1]) }</span></li> }
    };
    html! {
        <>
        <div class="in">
            <span aria-hidden="true">{ ">" }</span>
            <div class={classes!("field", (text.len() > MAX_HIGHLIGHTED).then_some("long"))}>
                <pre aria-hidden="true"><code>{ highlight(text, verbs, failure.as_ref()) }</code></pre>
                <textarea ref={node} aria-label={label.clone()} rows="1" data-saved="" spellcheck="false" autocapitalize="off" autocomplete="off" value={text.clone()}
                    aria-description={lang.say("Ctrl+Enter runs it. Tab leaves the field; if suggestions are open, press Escape first.", "Ctrl 加回车运行。Tab 离开；有候选词时先按 Esc。")}
                    placeholder={placeholder.clone()} aria-invalid={failure.is_some().to_string()} aria-autocomplete="list"
                    {oninput} {onpaste} {ondrop} {onkeydown} onkeyup={moved} onclick={placed} {onblur} />
                if !offered.is_empty() {
                    <ul class="offers" role="listbox" aria-label={lang.say("Commands", "命令")}>
                        { for offered.iter().enumerate().map(|(i, offered)| offer(i, *offered)) }
                    </ul>
                } else if let Some(verb) = usage {
                    <p class="usage"><code>{ verb.usage }</code>{ lang.say(verb.about[0], verb.about[1]) }</p>
                }
            </div>
        </div>
        { limit.alert(*lang) }
        </>
    }
}

/// Whether a key belongs to an input method. Safari sends the Enter that commits a word after the composition has ended, and
/// marks it by the code 229 only.
pub(super) fn is_composing(event: &KeyboardEvent) -> bool {
    event.is_composing() || event.key_code() == 229
}

/// The byte position of the cursor.
pub(super) fn cursor_offset(node: &NodeRef) -> Option<usize> {
    let area = node.cast::<web_sys::HtmlTextAreaElement>()?;
    let units = area.selection_start().ok()?? as usize;
    let mut passed = 0;
    let value = area.value();
    let at = value.char_indices().find(|(_, c)| {
        let here = passed >= units;
        passed += c.len_utf16();
        here
    });
    Some(at.map_or(value.len(), |(at, _)| at))
}
