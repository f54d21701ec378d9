//! The root components, and how a page starts in the browser.
//!
//! The items here take the released [`Page`], for the programs of other crates. Our own program
//! starts in `internal`. Both render the trees of `views`, so either can hydrate a page.

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
use shell::internal::{Start, data_block, report_panics};
use yew::prelude::*;

use crate::lesson_page::{SharedSession, StaticHtml};
use crate::page::{Assets, Content, Page, SiteContent};
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
use crate::page::{PageData, data_block::DataBlock};
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
use crate::stages::Stage;

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub use shell::internal::hydrate;

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
#[doc(hidden)]
pub mod internal;
pub(crate) mod views;

/// Properties of a page's root component, from the pre-renderer or the program.
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct AppProps {
    /// The data that the page is rendered from.
    pub page: Page,
    /// The locations of the workers and the search index.
    pub assets: Assets,
}

/// The home page, the curriculum, the review, the glossary, command references, the list of laboratories, and the page for unknown addresses.
#[component]
pub fn SiteApp(AppProps { page, assets }: &AppProps) -> Html {
    let content = match Content::from(&page.place) {
        Content::Site(content) => content,
        _ => SiteContent::NotFound,
    };
    let main = views::site(&page.for_shell(), &content);
    with_layout(page, assets, main)
}

/// Properties of [`LessonApp`]. The lesson is played before its page is rendered.
#[derive(Clone, PartialEq, Properties)]
pub struct LessonProps {
    /// The data that the page is rendered from, including its lesson.
    pub page: Page,
    /// The locations of the workers and the search index.
    pub assets: Assets,
    /// The lesson's state and stage; `None` if the lesson belongs to another world.
    pub shared: Option<SharedSession>,
    /// The static content of the lesson.
    pub stills: StaticHtml,
}

/// A lesson on its world's stage. It renders its own page header, which shows the lesson's steps.
#[component]
pub fn LessonApp(props: &LessonProps) -> Html {
    shell::internal::lesson_app(&shell::internal::LessonProps {
        page: props.page.for_shell(),
        assets: props.assets.clone(),
        shared: props.shared.clone().map(|shared| shared.0),
        stills: props.stills.0.clone(),
    })
}

/// The shuffle laboratory.
#[component]
pub fn LaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = views::shuffle_laboratory(&page.for_shell(), assets);
    with_layout(page, assets, main)
}

/// The load laboratory.
#[component]
pub fn LoadLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = crate::adapters::load_laboratory(page, assets);
    with_layout(page, assets, main)
}

/// The trace laboratory.
#[component]
pub fn TraceLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main =
        html! { <crate::lab::trace::TracePage page={page.clone()} assets={assets.clone()} /> };
    with_layout(page, assets, main)
}

/// The history laboratory.
#[component]
pub fn HistoryLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = views::history_laboratory(&page.for_shell());
    with_layout(page, assets, main)
}

/// The Raft laboratory.
#[component]
pub fn RaftLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = views::raft_laboratory(&page.for_shell());
    with_layout(page, assets, main)
}

/// The client laboratory.
#[component]
pub fn ClientLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let snippets = match Content::from(&page.place) {
        Content::ClientLaboratory(snippets) => snippets,
        _ => Default::default(),
    };
    let main = views::client_laboratory(&page.for_shell(), &snippets);
    with_layout(page, assets, main)
}

fn with_layout(page: &Page, assets: &Assets, main: Html) -> Html {
    views::layout(&page.for_shell(), assets, main)
}

/// Starts a lesson on its world's stage.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub fn start_lesson<R: Stage>(props: AppProps) {
    internal::start_on::<R, false>(props.page.for_shell(), props.assets, Start::HYDRATE);
}

/// Like [`start_lesson`], for a page pre-rendered by an older program: re-renders everything but the static content.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub fn start_lesson_rerendered<R: Stage>(props: AppProps) {
    internal::start_on::<R, false>(props.page.for_shell(), props.assets, Start::RERENDER);
}

/// Reads the current page's data and asset locations, and installs the hook that reports panics.
///
/// # Panics
/// If the page has no data blocks, or another version wrote them. The pre-renderer and the app must come from the same
/// build.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub fn read_page_props() -> AppProps {
    report_panics();
    AppProps {
        page: PageData::from(data_block::<DataBlock>("page")).into(),
        assets: data_block("assets"),
    }
}

// Former names, kept for compatibility.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
#[doc(hidden)]
pub use self::{read_page_props as of_this_page, start_lesson_rerendered as start_lesson_anew};
