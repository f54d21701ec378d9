//! What typing in an editor does: edits, completion and history.

use std::rc::Rc;

use lesson::Verb;
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::completion::{Completion, current_line, last_word, offers, verb_at};
use super::history::{History, use_history};
use super::limit::{LengthLimit, use_limit};
use super::{EditTarget, EditorProps, cursor_offset, is_composing};
use crate::lesson_page::dispatch::Sender;

/// An editor's text area as it was rendered, for its event handlers.
pub(super) struct Field {
    pub node: NodeRef,
    pub limit: LengthLimit,
    /// The completions of the word before the cursor.
    pub offered: Vec<Completion>,
    /// The verb of the cursor's line.
    pub usage: Option<&'static Verb>,
    text: String,
    target: EditTarget,
    send: Sender,
    on_next: Option<Callback<()>>,
    history: History,
    /// The cursor's byte position, while the field has the focus.
    cursor: UseStateHandle<Option<usize>>,
    chosen: UseStateHandle<usize>,
    /// Whether the completions and the usage stay hidden until the next edit.
    is_closed: UseStateHandle<bool>,
}

#[hook]
pub(super) fn use_field(props: &EditorProps) -> Rc<Field> {
    let node = use_node_ref();
    use_effect_with((), {
        let node = node.clone();
        let takes_focus = props.takes_focus;
        move |()| {
            if takes_focus && let Some(area) = node.cast::<HtmlTextAreaElement>() {
                // If focusing fails, the field can still be clicked.
                let _ = area.focus();
            }
        }
    });
    let cursor = use_state(|| None::<usize>);
    let chosen = use_state(|| 0_usize);
    let is_closed = use_state(|| false);
    let history = use_history(props.history.clone());
    let limit = use_limit(props.text.len());

    let line = cursor.filter(|_| !*is_closed);
    let line = line.map(|at| current_line(&props.text, at));
    let offered = line.map(|line| offers(line, props.verbs, props.further));
    let verb = line.and_then(|line| line[verb_at(line)..].split_whitespace().next());
    Rc::new(Field {
        node,
        limit,
        offered: offered.unwrap_or_default(),
        usage: props.verbs.iter().find(|known| Some(known.name) == verb),
        text: props.text.clone(),
        target: props.of.clone(),
        send: props.send.clone(),
        on_next: props.on_next.clone(),
        history,
        cursor,
        chosen,
        is_closed,
    })
}

impl Field {
    /// The index of the completion that Tab accepts.
    pub(super) fn chosen(&self) -> usize {
        (*self.chosen).min(self.offered.len().saturating_sub(1))
    }

    /// Takes in what was typed, or puts the old text back if the new one is too long.
    pub(super) fn input(&self) {
        let Some(area) = self.node.cast::<HtmlTextAreaElement>() else {
            return;
        };
        let value = area.value();
        if !self.limit.admits(value.len()) {
            return area.set_value(&self.text);
        }
        self.edit(value);
        self.is_closed.set(false);
        self.history.reset();
        self.note_cursor();
    }

    pub(super) fn note_cursor(&self) {
        self.cursor.set(cursor_offset(&self.node));
    }

    pub(super) fn leave(&self) {
        self.cursor.set(None);
    }

    pub(super) fn press(&self, event: &KeyboardEvent) {
        // The player's shortcuts must not fire while typing.
        event.stop_propagation();
        // Neither must the editor's while an input method is composing.
        if is_composing(event) {
            return;
        }
        let count = self.offered.len();
        let is_open = count > 0;
        match event.key().as_str() {
            "Enter" if event.ctrl_key() || event.meta_key() => {
                // The usage would cover the result's status.
                self.is_closed.set(true);
                self.send.emit(self.target.run());
            }
            "Enter"
                if event.shift_key()
                    && let Some(on_next) = &self.on_next =>
            {
                self.is_closed.set(true);
                on_next.emit(());
            }
            "Tab" if is_open && !event.shift_key() => self.complete(self.offered[self.chosen()]),
            "Escape" if is_open => return self.is_closed.set(true),
            "ArrowDown" if is_open => self.chosen.set((self.chosen() + 1) % count),
            "ArrowUp" if is_open => self.chosen.set((self.chosen() + count - 1) % count),
            key @ ("ArrowUp" | "ArrowDown") => {
                let at = cursor_offset(&self.node).unwrap_or(0);
                let Some(text) = self.history.step(&self.text, at, key == "ArrowUp") else {
                    return;
                };
                self.edit(text);
            }
            _ => return,
        }
        event.prevent_default();
    }

    /// Replaces the word before the cursor.
    pub(super) fn complete(&self, offered: Completion) {
        let text = &self.text;
        let at = cursor_offset(&self.node).unwrap_or(text.len());
        let line = current_line(text, at);
        let start = at - line.len() + verb_at(line);
        let start = start + last_word(&text[start..at]);
        let space = if offered.goes_on { " " } else { "" };
        let before = format!("{}{}{space}", &text[..start], offered.word);
        let completed = format!("{before}{}", &text[at..]);
        if let Some(area) = self.node.cast::<HtmlTextAreaElement>() {
            // Set the value here: setting it through a render would move the cursor to the last line.
            area.set_value(&completed);
            let units = before.encode_utf16().count() as u32;
            // This fails only for inputs that hold no text.
            let _ = area.set_selection_range(units, units);
        }
        self.cursor.set(Some(before.len()));
        self.edit(completed);
    }

    fn edit(&self, text: String) {
        self.send.emit(self.target.edit(text));
    }
}
