//! "Continue in the playground": takes your own run, or else the lesson's main picture as far as you have read it, to the world's playground.
//!
//! The run is passed through the browser's storage, since it may be too long for a link. Without storage, a link is
//! used.

use std::rc::Rc;

use lesson::{Lesson, SavedWork};
use page_model::{Moment, OPENING, OpenEvent, PageEvent, PlaygroundEvent};
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::stage::focus::{self, Choice};
use crate::page::playground_path;
use crate::storage;

const KEY: &str = "lockstep.handoff";
/// The names of the panels that the lesson showed.
const PANELS_KEY: &str = "lockstep.handoff-panels";

/// The link from a lesson to its playground.
pub(crate) fn link(context: &Context) -> Html {
    let page = context.page;
    let href = page.link(&playground_path(&context.page_state.lesson.world));
    let onclick = {
        let (shared, href) = (context.shared.clone(), href.clone());
        Callback::from(move |event: MouseEvent| {
            let model = shared.model();
            let own = model.own();
            // The end of the page shows a challenge's start, which says little about the lesson.
            let cells_read = model.reader().cells_read;
            let mut cells = own.page_state.work.cells.iter().take(cells_read);
            let panels = |id: &str| own.staging().of(id).map(|focus| &focus.panels);
            let main = panels(&model.block_in(OPENING));
            let last = cells.rfind(|cell| panels(&cell.id) == main);
            let last = last.filter(|_| !own.has_own_picture());
            let last = last.and_then(|cell| own.figure_of(&cell.id, Moment::After));
            let drawn = last.map(|figure| own.drawing(&figure, None));
            let session = drawn.as_ref().unwrap_or(own);
            let view = focus::view(shared.stage(), session, Choice::Automatic);
            // If this fails, the playground chooses a panel.
            storage::set(PANELS_KEY, &view.panels);
            if !storage::set(KEY, &session.handoff())
                && let Ok(hash) = session.link().encode()
            {
                event.prevent_default();
                // A browser that refuses to navigate stays on the lesson.
                let _ = gloo::utils::window()
                    .location()
                    .assign(&format!("{href}{hash}"));
            }
        })
    };
    let words = context
        .lang()
        .say("Continue in the playground", "到演练场里继续");
    html! { <p class="do no-print"><a class="btn text" {href} {onclick}>{ words }</a>{ crate::lesson_page::article::copy_link(context) }{ crate::lesson_page::article::notes::add_button(context, "btn text") }</p> }
}

/// Whether a lesson may have left a run for this page.
pub(crate) fn is_waiting(lesson: &Lesson) -> bool {
    lesson.laboratory && storage::has(KEY)
}

/// The run that a lesson has left for this playground.
pub(crate) fn peek(playground: &Lesson) -> Option<SavedWork> {
    super::saved_work::saved_work(KEY).filter(|run| run.lesson == playground.id)
}

/// Takes the run that a lesson has left for this playground: the event that opens it, and the one that keeps its picture.
pub(crate) fn take(playground: &Lesson) -> Option<[PageEvent; 2]> {
    let run = peek(playground)?;
    let panels = storage::get(PANELS_KEY);
    storage::remove(KEY);
    storage::remove(PANELS_KEY);
    Some([
        OpenEvent::Open(Rc::new(run)).into(),
        PlaygroundEvent::KeepPanels(panels).into(),
    ])
}
