//! "Earlier versions": a block's under its editor, and the page's under "Save and export".
//!
//! The lists are in the optional part `interaction`, since a first visit has none.

use yew::prelude::*;

use super::autosave::Autosave;
use super::tab::Tab;
use crate::lesson_page::context::Context;
use crate::lesson_page::interaction;
use crate::lesson_page::session::SharedSession;
use crate::lesson_page::state::PageMessage;
use crate::strings::Lang;

pub(in crate::lesson_page) mod list;

/// The earlier versions of a block, if it may have any.
pub(in crate::lesson_page) fn of_block(context: &Context, block: &str) -> Option<Html> {
    let state = context.notebook_state;
    let has_accepted = (state.attempts.get(block)).is_some_and(|it| !it.accepted.is_empty());
    if state.history.versions.of(block).next().is_none() && !has_accepted {
        return None;
    }
    Some((interaction::views(context)?.block_versions)(
        context, block,
    ))
}

/// The earlier versions of the whole page, if there are any versions at all.
pub(in crate::lesson_page) fn of_page(context: &Context) -> Option<Html> {
    if context.notebook_state.history.versions.is_empty() {
        return None;
    }
    Some((interaction::views(context)?.page_versions)(context))
}

/// The click handler of a button that gives a block another text.
pub(in crate::lesson_page) fn on_replace(
    context: &Context,
    block: &str,
    text: String,
) -> Callback<MouseEvent> {
    let (editor, block) = (Editor::of(context), block.to_owned());
    Callback::from(move |_| editor.replace(&block, &text))
}

/// What it takes to change the work from outside an editor.
#[derive(Clone)]
struct Editor {
    shared: SharedSession,
    autosave: Autosave,
    send: Callback<PageMessage>,
    lang: Lang,
}

/// A page has only one.
impl PartialEq for Editor {
    fn eq(&self, other: &Self) -> bool {
        self.shared == other.shared
    }
}

impl Editor {
    fn of(context: &Context) -> Editor {
        Editor {
            shared: context.shared.clone(),
            autosave: context.autosave.clone(),
            send: context.send.clone(),
            lang: context.lang(),
        }
    }

    /// Replaces a block's text, which becomes a version.
    fn replace(&self, block: &str, text: &str) {
        if let Some(message) = self.autosave.clone().prepare_replacement(block, text) {
            self.send.emit(message);
        }
    }
}
