//! The learner's notes: the optional part `notes`, which a page loads only if it has a note or you ask for one.

use gloo::events::EventListener;
use lesson::Deferred;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::interface::Interface;
use crate::site::journal::notes::{self, IMPORTED, IN_LINK};
use crate::{frame, optional};

mod card;
mod hosts;
mod list;

const VIEW: fn(&Context) -> Html = list::view;

static CODE: Deferred<fn(&Context) -> Html> = Deferred::new(VIEW);

/// The entry point of the optional part `notes`.
pub fn link_notes() {
    CODE.link(VIEW);
}

/// Shows the notes as soon as the storage, the address or an import has any.
#[hook]
pub(crate) fn use_notes(context: &Context<'_>) {
    let lesson = context.page_state.lesson.id.clone();
    let interface = context.interface.clone();
    use_effect_with((), move |()| {
        let look = move || {
            let hash = gloo::utils::window().location().hash().unwrap_or_default();
            let has_any = notes::exist(&lesson) || hash.contains(IN_LINK);
            if has_any
                && !interface.layout().has_notes
                && !frame::is_embedded()
                && !frame::keeps_no_work()
            {
                show(&interface, false);
            }
        };
        look();
        let listeners = ["storage", "hashchange", IMPORTED].map(|name| {
            let look = look.clone();
            EventListener::new(&gloo::utils::window(), name, move |_| look())
        });
        move || drop(listeners)
    });
}

fn show(interface: &Interface, is_adding: bool) {
    let interface = interface.clone();
    spawn_local(async move {
        if optional::load_or_report(optional::NOTES).await {
            interface.change(|layout| {
                layout.has_notes = true;
                layout.is_adding_note |= is_adding;
                layout.popup.take_if(|_| is_adding);
            });
        }
    });
}

/// The notes, once they are loaded. In a lesson, most of them appear elsewhere, after their blocks.
pub(in crate::lesson_page) fn view(context: &Context) -> Option<Html> {
    let view = CODE.get().ok().filter(|_| context.layout.has_notes)?;
    Some(view(context))
}

/// A button that starts a new note.
pub(in crate::lesson_page) fn add_button(context: &Context, class: &'static str) -> Html {
    let interface = context.interface.clone();
    let onclick = Callback::from(move |_: MouseEvent| show(&interface, true));
    crate::components::button(class, context.lang().say("Add a note", "写笔记"), onclick)
}
