//! The editor for commands or a program: a plain text area over a highlighted copy of its text, with completion and
//! history.

use std::rc::Rc;

use lesson::{Offer, Verb, say};
use page_model::{CellEvent, ChallengeEvent, PageEvent, ParseFailure};
use yew::prelude::*;

use super::dispatch::Sender;
use crate::strings::{Lang, plural};

pub(super) mod caret;
pub(super) mod completion;
mod field;
mod highlight;
mod history;
pub(super) mod limit;

use completion::Completion;
use field::{Field, use_field};
use highlight::{MAX_HIGHLIGHTED, highlight};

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
    /// The owner of the text, used to build events. Not a callback: each new callback compares unequal, which would
    /// re-render the editor.
    pub of: EditTarget,
    /// Sends an event to the model.
    pub send: Sender,
    #[prop_or_default]
    pub placeholder: Option<String>,
    /// What Shift+Enter does, if not to begin a line.
    #[prop_or_default]
    pub on_next: Option<Callback<()>>,
    /// Whether it takes the focus when it appears.
    #[prop_or_default]
    pub takes_focus: bool,
    /// The commands that show as one line until the editor gets the focus: their number, and their
    /// length in bytes.
    #[prop_or_default]
    pub folded: Option<(usize, usize)>,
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
    fn edit(&self, text: String) -> PageEvent {
        match self {
            EditTarget::Cell(index) => CellEvent::Edit(*index, text).into(),
            EditTarget::Attempt(id) => ChallengeEvent::EditAttempt(id.clone(), text).into(),
        }
    }

    fn run(&self) -> PageEvent {
        match self {
            EditTarget::Cell(index) => CellEvent::Run(*index).into(),
            EditTarget::Attempt(id) => ChallengeEvent::Try(id.clone()).into(),
        }
    }

    /// A callback that replaces the text with a suggested one, and runs that.
    pub(super) fn on_mend(self, send: &Sender) -> Callback<String> {
        let send = send.clone();
        Callback::from(move |text| {
            send.emit(self.edit(text));
            send.emit(self.run());
        })
    }
}

/// A command editor: a plain text area over a highlighted copy of its text.
///
/// Completions appear while typing (Tab accepts one, Escape closes the list). A verb's usage is shown below while the
/// cursor is on its line.
#[component]
pub(crate) fn Editor(props: &EditorProps) -> Html {
    let (text, lang) = (&props.text, props.lang);
    let field = use_field(props);
    let limit = &field.limit;
    let on = |handle: fn(&Field)| {
        let field = field.clone();
        Callback::from(move |_: Event| handle(&field))
    };
    let onkeydown = {
        let field = field.clone();
        Callback::from(move |event| field.press(&event))
    };
    let oninput = on(Field::input).reform(InputEvent::into);
    let moved = on(Field::note_cursor);
    let onblur = on(Field::leave).reform(FocusEvent::into);
    let is_unfolded = use_state_eq(|| false);
    let folded = props.folded.filter(|_| !*is_unfolded).map(|(count, length)| {
        let (commands, rest) = (plural(count, "command"), &text[length..]);
        let line = match rest {
            "" => say!(lang, "▸ {commands}", "▸ {count} 条命令"),
            _ => say!(lang, "▸ first, {commands}", "▸ 先运行 {count} 条命令"),
        };
        html! {
            <pre class={classes!("folded-setup", rest.is_empty().then_some("of-all"))} aria-hidden="true"><code>
                <i class="comment">{ line }{ (!rest.is_empty()).then_some("\n") }</i>{ highlight(rest, props.verbs, None) }
            </code></pre>
        }
    });
    let onfocus = folded
        .is_some()
        .then(|| Callback::from(move |_: FocusEvent| is_unfolded.set(true)));
    html! {
        <>
        <div class="in">
            <span aria-hidden="true">{ ">" }</span>
            <div class={classes!("field", (text.len() > MAX_HIGHLIGHTED).then_some("long"))}>
                if let Some(folded) = folded { { folded } }
                <pre aria-hidden="true"><code>{ highlight(text, props.verbs, props.failure.as_ref()) }</code></pre>
                <textarea ref={field.node.clone()} aria-label={props.label.clone()} rows="1" data-saved="" spellcheck="false" autocapitalize="off" autocomplete="off" value={text.clone()}
                    aria-description={lang.say("Ctrl+Enter runs it. Tab leaves the field; if suggestions are open, press Escape first.", "Ctrl 加回车运行。Tab 离开；有候选词时先按 Esc。")}
                    placeholder={props.placeholder.clone()} aria-invalid={props.failure.is_some().to_string()} aria-autocomplete="list"
                    {oninput} onpaste={limit.guard::<Event>()} ondrop={limit.guard::<DragEvent>()} {onkeydown}
                    onkeyup={moved.reform(KeyboardEvent::into)} onclick={moved.reform(MouseEvent::into)} {onfocus} {onblur} />
                if !field.offered.is_empty() {
                    { completions(&field, lang) }
                } else if let Some(verb) = field.usage {
                    <p class="usage"><code>{ verb.usage }</code>{ lang.say(verb.about[0], verb.about[1]) }</p>
                }
            </div>
        </div>
        { limit.alert(lang) }
        </>
    }
}

/// The list of completions under the cursor's line.
fn completions(field: &Rc<Field>, lang: Lang) -> Html {
    let option = |(index, &offered): (usize, &Completion)| {
        let is_chosen = index == field.chosen();
        let field = field.clone();
        // On mousedown: by the time of a click, the field has lost focus and the list has closed.
        let onmousedown = Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            field.complete(offered);
        });
        html! {
            <li role="option" aria-selected={is_chosen.to_string()} {onmousedown}>
                <b>{ offered.word }</b><span>{ lang.say(offered.about[0], offered.about[1]) }</span>
            </li>
        }
    };
    html! {
        <ul class="offers" role="listbox" aria-label={lang.say("Commands", "命令")}>
            { for field.offered.iter().enumerate().map(option) }
        </ul>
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
    let units = area.selection_start().ok()??;
    Some(byte_offset(&area.value(), units))
}

/// Converts a position in a text from the browser's UTF-16 units to bytes.
pub(super) fn byte_offset(text: &str, units: u32) -> usize {
    let mut passed = 0;
    for (at, letter) in text.char_indices() {
        passed += letter.len_utf16();
        if passed > units as usize {
            return at;
        }
    }
    text.len()
}
