//! The released components that take a [`Page`]. Each converts it, and renders the site's own
//! component, whose module re-exports the adapter.

use std::rc::Rc;

use lesson::{Glossary, Summary};
use yew::prelude::*;

use crate::app::views;
use crate::by_id::ById;
use crate::lab::shuffle::ShuffleLaboratory;
use crate::page::{Assets, Page, Route};
use crate::site::home::HomeView;
use crate::site::reference::{Manual, ReferenceView};
use crate::site::swatch::Swatch;
use crate::site::{self, notebook};

/// Properties of [`HomePage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct HomePageProps {
    /// The page's data.
    pub page: Page,
    /// The swatches of the written lessons that have no thumbnail.
    pub swatches: Rc<ById<Swatch>>,
}

/// The home page.
#[component]
pub fn HomePage(HomePageProps { page, swatches }: &HomePageProps) -> Html {
    html! { <HomeView page={page.for_shell()} swatches={swatches.clone()} /> }
}

/// Properties of [`ReferencePage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ReferencePageProps {
    /// The data of the page that shows the reference.
    pub page: Page,
    /// Its content.
    pub manual: Rc<Manual>,
}

/// The reference, with a field that filters it.
#[component]
pub fn ReferencePage(ReferencePageProps { page, manual }: &ReferencePageProps) -> Html {
    html! { <ReferenceView page={page.for_shell()} manual={manual.clone()} /> }
}

/// Properties of [`MyNotebook`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct MyNotebookProps {
    /// The data of the page that shows the notebook.
    pub page: Page,
    /// The table of contents, which names the pages that can have saved work.
    pub curriculum: Summary,
    /// Called after an import, which makes the displayed progress stale.
    pub changed: Callback<()>,
}

/// The section that exports and imports all work.
#[component]
pub fn MyNotebook(props: &MyNotebookProps) -> Html {
    notebook::section(&props.curriculum, props.page.lang, &props.changed)
}

/// Properties of [`ShufflePage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ShufflePageProps {
    /// The page's data.
    pub page: Page,
    /// The locations of the workers.
    pub assets: Assets,
}

/// The shuffle laboratory's page.
#[component]
pub fn ShufflePage(ShufflePageProps { page, assets }: &ShufflePageProps) -> Html {
    html! { <ShuffleLaboratory page={page.for_shell()} assets={assets.clone()} /> }
}

/// Properties of [`LoadPage`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LoadPageProps {
    /// The page's data.
    pub page: Page,
    /// The locations of the workers.
    pub assets: Assets,
}

/// The load laboratory's page.
///
/// # Panics
/// If `page` is not the load laboratory.
#[component]
pub fn LoadPage(LoadPageProps { page, assets }: &LoadPageProps) -> Html {
    load_laboratory(page, assets)
}

pub(crate) fn load_laboratory(page: &Page, assets: &Assets) -> Html {
    let Route::LoadLaboratory { known } = &page.place else {
        panic!("this is another page")
    };
    views::load_laboratory(&page.for_shell(), assets, known)
}

/// Every term, by subject, with its name in the other language beside it.
pub fn glossary_page(page: &Page, glossary: &Glossary) -> Html {
    site::glossary::view(&page.for_shell(), glossary)
}

/// The page that lists the laboratories and playgrounds.
pub fn laboratories_page(page: &Page) -> Html {
    site::laboratories::view(&page.for_shell())
}

/// The 404 page.
pub fn not_found_page(page: &Page) -> Html {
    site::not_found::view(&page.for_shell())
}

/// The page footer.
pub fn footer(page: &Page) -> Html {
    site::footer::view(&page.for_shell())
}

/// The page header. `own` is the page's own content, such as a lesson's steps, placed between the
/// breadcrumb and the search.
pub fn page_header(page: &Page, assets: &Assets, own: Html) -> Html {
    shell::internal::page_header(&page.for_shell(), assets, own)
}

/// Properties of [`UpdateOffer`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct UpdateOfferProps {
    /// The current page, which gives the language and the path to the site's root.
    pub page: Page,
    /// The assets. Without a version (in development), no worker is registered.
    pub assets: Assets,
}

/// Registers the service worker; offers a newer version when there is one.
#[component]
pub fn UpdateOffer(UpdateOfferProps { page, assets }: &UpdateOfferProps) -> Html {
    html! { <shell::internal::UpdateOffer page={page.for_shell()} assets={assets.clone()} /> }
}
