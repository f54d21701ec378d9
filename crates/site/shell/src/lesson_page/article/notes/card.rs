//! One note: its text, or the field that edits it.

use lesson::{Note, say};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use crate::components::button;
use crate::strings::Lang;

/// The largest paste, in bytes. All of a site's work shares about 5 MB of storage.
const PASTE_MAX: &str = "20000";

/// What the learner does to a note.
pub(super) enum Action {
    Edit,
    Type(String),
    Finish,
    Delete,
    /// Makes a shared note their own.
    Keep,
}

/// How a note is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mode {
    Own,
    Editing,
    /// It came with a link.
    Shared,
}

/// How well a note's place is known in this version and language of the lesson.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fit {
    Exact,
    Guess,
    Gone,
}

/// The id of a note's element.
pub(super) fn element_id(note: &Note, mode: Mode) -> String {
    let start = if mode == Mode::Shared {
        "shared-note_"
    } else {
        crate::site::journal::notes::ANCHOR
    };
    format!("{start}{}", note.id)
}

pub(super) fn view(note: &Note, mode: Mode, fit: Fit, lang: Lang, act: &Callback<Action>) -> Html {
    let name = match mode {
        Mode::Shared => lang.say("Note shared with you", "别人分享的笔记"),
        Mode::Own | Mode::Editing => lang.say("Your note", "你的笔记"),
    };
    let on = |action: fn() -> Action| act.reform(move |_: MouseEvent| action());
    let is_unsaved = mode != Mode::Shared && crate::site::journal::notes::is_unsaved(&note.id);
    let id = element_id(note, mode);
    html! {
        <div key={id.as_str()} id={id.clone()} class={classes!("my-note", (mode == Mode::Editing).then_some("editing"))} role="group" aria-label={name} tabindex="-1">
            <p class="tag">
                <span>{ name }</span>
                { match mode {
                    Mode::Own => button("btn text small", lang.say("Edit", "编辑"), on(|| Action::Edit)),
                    Mode::Editing => button("btn text small", lang.say("Done", "完成"), on(|| Action::Finish)),
                    Mode::Shared => button("btn text small", lang.say("Keep as my note", "存为我的笔记"), on(|| Action::Keep)),
                } }
                if mode != Mode::Shared { { button("btn text small quiet", lang.say("Delete", "删除"), on(|| Action::Delete)) } }
            </p>
            if fit != Fit::Exact { <p class="quiet">{ former_place(note, fit, lang) }</p> }
            if mode == Mode::Editing { { field(note, name, lang, act) } }
            <p class="words" dir="auto">{ &note.text }</p>
            if is_unsaved {
                <p class="fail" role="alert" data-unsaved="">{ lang.say(
                    "Not saved: this browser’s storage is full or disabled. To keep the note, export your work on this page before you leave.",
                    "没有保存：浏览器的存储已满或被关闭。要保留这条笔记，请在离开前导出本页的进度。",
                ) }</p>
            }
        </div>
    }
}

fn former_place(note: &Note, fit: Fit, lang: Lang) -> String {
    if fit == Fit::Guess {
        let quote = &note.place.quote;
        return say!(
            lang,
            "This note followed “{quote}…”. Those words are not on this page, so its place is a guess.",
            "这条笔记原来在“{quote}……”之后。本页没有这段文字，所以它的位置是推测的。"
        );
    }
    let gone = lang.say(
        "The lesson has changed, and this note’s place is gone.",
        "课程已经更新，这条笔记原来的位置不在了。",
    );
    match note.place.quote.as_str() {
        "" => gone.to_owned(),
        quote => say!(
            lang,
            "{gone} It followed “{quote}…”",
            "{gone}它原来在“{quote}……”之后。"
        ),
    }
}

fn field(note: &Note, name: &'static str, lang: Lang, act: &Callback<Action>) -> Html {
    let oninput = act.reform(|event: InputEvent| {
        Action::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let act = act.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        let submits = event.key() == "Enter" && (event.ctrl_key() || event.meta_key());
        // An input method takes Escape to drop its word.
        if (submits || event.key() == "Escape") && !event.is_composing() {
            event.prevent_default();
            act.emit(Action::Finish);
        }
    });
    html! {
        <textarea value={note.text.clone()} rows="4" dir="auto" aria-label={name} data-saved="" data-paste-max={PASTE_MAX}
            placeholder={lang.say("In your own words. It is saved as you type.", "用你自己的话写下来，边写边保存。")} {oninput} {onkeydown} />
    }
}
