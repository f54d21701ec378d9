//! The root components, one for each part of the program, so that a lesson page does not download the laboratories.

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
use shell::internal::{Start, data_block, report_panics};
use yew::prelude::*;

use crate::lab::load::LoadPage;
use crate::lab::shuffle::ShufflePage;
use crate::lesson_page::{SharedSession, StaticHtml};
use crate::page::{Assets, Page, Route};
use crate::site::curriculum::CurriculumPage;
use crate::site::reference::ReferencePage;
use crate::site::review::ReviewPage;
use crate::site::{HomePage, glossary_page, laboratories_page, not_found_page};
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
use crate::stages::{ForShell, Stage, workshop};

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub use shell::internal::hydrate;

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
    let main = match &page.place {
        Route::Home { swatches } => {
            html! { <HomePage page={page.clone()} swatches={swatches.clone()} /> }
        }
        route if route.is_curriculum() => html! { <CurriculumPage page={page.clone()} /> },
        route if route.is_review() => html! { <ReviewPage page={page.clone()} /> },
        Route::Glossary { glossary } => glossary_page(page, glossary),
        Route::Reference { manual } => {
            html! { <ReferencePage page={page.clone()} manual={manual.clone()} /> }
        }
        Route::Laboratories => laboratories_page(page),
        Route::NotFound
        | Route::Lesson { .. }
        | Route::Playground { .. }
        | Route::Laboratory
        | Route::TraceLaboratory
        | Route::LoadLaboratory { .. } => not_found_page(page),
    };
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
    let main = html! { <ShufflePage page={page.clone()} assets={assets.clone()} /> };
    with_layout(page, assets, main)
}

/// The load laboratory.
#[component]
pub fn LoadLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = html! { <LoadPage page={page.clone()} assets={assets.clone()} /> };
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
    let main =
        html! { <crate::lab::history::HistoryPage page={page.clone()} assets={assets.clone()} /> };
    with_layout(page, assets, main)
}

/// The Raft laboratory.
#[component]
pub fn RaftLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main = html! { <crate::lab::raft::RaftPage page={page.clone()} assets={assets.clone()} /> };
    with_layout(page, assets, main)
}

/// The client laboratory.
#[component]
pub fn ClientLaboratoryApp(AppProps { page, assets }: &AppProps) -> Html {
    let main =
        html! { <crate::lab::clients::ClientPage page={page.clone()} assets={assets.clone()} /> };
    with_layout(page, assets, main)
}

fn with_layout(page: &Page, assets: &Assets, main: Html) -> Html {
    let page = page.for_shell();
    html! {
        <>
            { shell::internal::page_header(&page, assets, html! {}) }
            <div id="main" tabindex="-1">{ main }</div>
            <shell::internal::UpdateOffer {page} assets={assets.clone()} />
        </>
    }
}

/// Starts a lesson on its world's stage.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub fn start_lesson<R: Stage>(props: AppProps) {
    start::<R>(props, Start::HYDRATE);
}

/// Like [`start_lesson`], for a page pre-rendered by an older program: re-renders everything but the static content.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub fn start_lesson_rerendered<R: Stage>(props: AppProps) {
    start::<R>(props, Start::RERENDER);
}

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
fn start<R: Stage>(AppProps { page, assets }: AppProps, start: Start) {
    crate::lesson_page::judge::install();
    shell::internal::start_lesson::<ForShell<R>>(
        page.for_shell(),
        assets,
        workshop::draw::<R>,
        start,
    );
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
        page: data_block("page"),
        assets: data_block("assets"),
    }
}

// Former names, kept for compatibility.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
#[doc(hidden)]
pub use self::{read_page_props as of_this_page, start_lesson_rerendered as start_lesson_anew};
