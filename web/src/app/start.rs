//! The entry points of the page's program. Each reads only the data of its own pages, so the files
//! that all pages load have no code for any of it.

use serde::de::DeserializeOwned;
use shell::{Assets, Page, data_block, hydrate};
use yew::Html;

use super::views::{self, Layout, LayoutProps};
use crate::page::StageContent;
use crate::page::data_block::{OneVariant, part_of};
#[cfg(feature = "parts")]
pub use crate::stages::drawing_parts::panel_in;
use crate::workshops::HasWorkshop;

/// The name of the part that hydrates this page, or that an experiment's worker runs. It is empty if the page names none.
#[must_use]
pub fn part_of_this_page() -> String {
    if let Some(world) = shell::worker_world() {
        return world;
    }
    let element = gloo::utils::document().get_element_by_id("page");
    let block = element.and_then(|element| element.text_content());
    block
        .as_deref()
        .and_then(part_of)
        .unwrap_or_default()
        .to_owned()
}

/// Starts a lesson or a playground on the stage `R`.
pub fn start_stage<R: HasWorkshop>() {
    if shell::worker_world().is_some() {
        return shell::start_worker::<R::World>();
    }
    let (page, assets) = read_stage_page();
    crate::lesson_page::install_judges();
    #[cfg(feature = "parts")]
    shell::start_lesson::<crate::stages::Split<R>>(page, assets, R::WORKSHOP);
    #[cfg(not(feature = "parts"))]
    shell::start_lesson::<R>(page, assets, R::WORKSHOP);
}

// Inlining would copy the deserialisers into the part of every world.
#[inline(never)]
fn read_stage_page() -> (Page, Assets) {
    let block: OneVariant<StageContent> = data_block("page");
    (block.into(), data_block("assets"))
}

/// Hydrates one of the pages around the lessons.
pub fn start_site() {
    hydrate_view(views::site);
}

/// Hydrates the shuffle laboratory.
pub fn start_shuffle_laboratory() {
    hydrate_view(|page, assets, &()| views::shuffle_laboratory(page, assets));
}

/// Hydrates the load laboratory.
pub fn start_load_laboratory() {
    hydrate_view(views::load_laboratory);
}

/// Hydrates the trace laboratory.
pub fn start_trace_laboratory() {
    hydrate_view(|page, assets, &()| views::trace_laboratory(page, assets));
}

/// Hydrates the history laboratory.
pub fn start_history_laboratory() {
    hydrate_view(|page, _, &()| views::history_laboratory(page));
}

/// Hydrates the Raft laboratory.
pub fn start_raft_laboratory() {
    hydrate_view(|page, _, &()| views::raft_laboratory(page));
}

/// Hydrates the client laboratory.
pub fn start_client_laboratory() {
    hydrate_view(|page, _, snippets| views::client_laboratory(page, snippets));
}

fn hydrate_view<T: DeserializeOwned>(view: fn(&Page, &Assets, &T) -> Html) {
    let block: OneVariant<T> = data_block("page");
    let page = Page::from(block.common);
    let assets: Assets = data_block("assets");
    let main = view(&page, &assets, &block.data);
    hydrate::<Layout>(LayoutProps { page, assets, main });
}
