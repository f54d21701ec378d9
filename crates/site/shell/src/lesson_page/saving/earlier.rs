//! "Earlier versions": a block's under its editor, and the page's under "Save and export".
//!
//! The lists are in the optional part `interaction`, since a first visit has none.

use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::interaction;

pub(in crate::lesson_page) mod list;

/// The earlier versions of a block, if it may have any.
pub(in crate::lesson_page) fn of_block(context: &Context, block: &str) -> Option<Html> {
    let state = context.page_state;
    let has_accepted = (state.work.attempts.get(block)).is_some_and(|it| !it.accepted.is_empty());
    if state.work.history.versions.of(block).next().is_none() && !has_accepted {
        return None;
    }
    Some((interaction::views(context)?.block_versions)(
        context, block,
    ))
}

/// The earlier versions of the whole page, if there are any versions at all.
pub(in crate::lesson_page) fn of_page(context: &Context) -> Option<Html> {
    if context.page_state.work.history.versions.is_empty() {
        return None;
    }
    Some((interaction::views(context)?.page_versions)(context))
}
