//! The player under the picture: Play, two buttons that step, a scrubber and a menu.

use page_model::{Clock, RunEvent};
use yew::prelude::*;

use super::article::listing;
use super::context::Context;
use super::dom;
use super::interface::PopupKind;
use crate::components::button;

pub(super) mod keys;
pub(crate) mod popup;
pub(super) mod position_text;

pub(crate) mod controls;
mod figure_controls;
pub(super) mod menu;
mod scrubber;
mod stepping;
pub(super) mod track;

pub(super) use controls::more_button;
use controls::{PLAY_ID, Row};

/// The row of controls. `has_undo` says whether the bar above the picture has that button.
pub(super) fn view(context: &Context, has_undo: bool) -> Html {
    let lang = context.lang();
    let projector = context.projector.clone();
    let (is_inline, is_live) = (context.model.is_inline(), !context.sources.is_still);
    let has_clock = context.model.clock() != Clock::Absent;
    let row = Row {
        playback: projector.playback(),
        is_empty: !has_clock
            && (context.run.is_empty()
                || is_inline && context.run.position() > 0 && !projector.has_film()),
        toggle: Callback::from(move |_: MouseEvent| projector.toggle()),
        is_menu_open: is_live && context.layout.popup == Some(PopupKind::Menu),
        toggle_menu: context
            .interface
            .on(|layout| layout.toggle(PopupKind::Menu)),
    };
    // Every command of a playground is the learner's own, so it can be undone without a fork.
    let needs_undo = !has_undo
        && context.run.can_undo()
        && (!context.model.shows_point_run() || context.model.can_undo())
        && context.page_state.lesson.laboratory
        && !context.session.is_untouched();
    let middle = html! {
        <>
            { stepping::view(context) }
            // The scrubber spans the lesson, and a figure in the text is one block's.
            if is_inline {
                <span class="running-line" aria-hidden="true">{ listing::running_line(context) }</span>
            } else {
                { scrubber::view(context) }
            }
            if has_clock && context.page_state.lesson.laboratory && !context.model.is_running() {
                <span class="figure-name">{ lang.say("Paused", "已暂停") }</span>
            }
            if !context.page_state.lesson.laboratory { { figure_controls::view(context) } }
            if needs_undo { { button("btn text small", lang.say("Undo", "撤销"), context.on(RunEvent::Undo)) } }
        </>
    };
    row.with_ids(is_live, lang, middle)
}

/// Gives the play button the focus.
pub(super) fn focus() {
    if let Some(button) = gloo::utils::document().get_element_by_id(PLAY_ID) {
        dom::focus(&button);
    }
}
