//! The optional part `interaction`: what a page shows or does only after the learner has asked for
//! it.
//!
//! That is the menus, the drawer, the tabs of forks, earlier versions, goals, judging an attempt, and opening saved work or
//! a link. None of it is on a lesson's first screen, so the page starts without it, and downloads it next.
//! Stepping, running a cell and answering a prediction do not need it. An event that does waits in
//! the model, and a view appears when its code has arrived.

use lesson::{Challenge, Deferred};
use page_model::{Attempt, Outcome};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::article::{attempt, verdict};
use super::context::Context;
use super::interface::PopupKind;
use super::player::{keys, menu};
use super::saving::{earlier, recheck};
use super::stage::{comparison, drawer, goals, runs_bar, touch};
use crate::optional;
use crate::strings::Lang;

/// The views of the part. The model has its own handlers.
#[derive(Clone, Copy)]
pub(super) struct Views {
    /// The flag says whether the run has a clock.
    pub popup: fn(&Context, &PopupKind, bool) -> Html,
    pub goals: fn(&Context) -> Html,
    pub drawer: fn(&Context) -> Html,
    pub runs_bar: fn(&Context) -> Option<Html>,
    pub difference: fn(&Context) -> Html,
    pub verdict: fn(Option<&Challenge>, &Outcome, &Context) -> Html,
    pub verdict_note: fn(&Attempt, Lang) -> Html,
    pub block_versions: fn(&Context, &str) -> Html,
    pub page_versions: fn(&Context) -> Html,
    pub recheck: fn(recheck::Step),
}

const FUNCTIONS: Views = Views {
    popup,
    goals: goals::list,
    drawer: drawer::view,
    runs_bar: runs_bar::view,
    difference: comparison::difference,
    verdict: verdict::view,
    verdict_note: attempt::verdict_note,
    block_versions: earlier::list::of_block,
    page_versions: earlier::list::of_page,
    recheck: recheck::Step::start,
};

static VIEWS: Deferred<Views> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `interaction`.
pub fn link_interaction() {
    VIEWS.link(FUNCTIONS);
    page_model::link_interaction_handlers();
    page_model::link_goals();
}

pub(super) fn is_loaded() -> bool {
    VIEWS.get().is_ok()
}

/// The views, if the part is loaded. If it is not, [`use_download`] renders the page again when it
/// is.
pub(super) fn views(context: &Context) -> Option<Views> {
    let views = VIEWS.get().ok();
    context.lacks_views.set(views.is_none());
    views
}

/// Downloads the part if this render has missed one of its views, so call it after them.
#[hook]
pub(super) fn use_download(context: &Context<'_>) {
    let interface = context.interface.clone();
    use_effect_with(context.lacks_views.get(), move |&is_missed| {
        if is_missed {
            spawn_local(async move {
                let is_loaded = optional::load_or_report(optional::INTERACTION).await;
                // A menu that cannot be shown counts as closed, so that the next click tries again.
                interface.change(|layout| drop(layout.popup.take_if(|_| !is_loaded)));
            });
        }
    });
}

fn popup(context: &Context, popup: &PopupKind, has_clock: bool) -> Html {
    match popup {
        PopupKind::Menu => menu::view(context),
        PopupKind::Shortcuts => keys::help(context, has_clock),
        PopupKind::Actions(offer) => touch::menu(context, offer),
    }
}
