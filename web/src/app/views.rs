//! The trees of the pages that have no stage: a view for each part of the program, in one layout.

use std::rc::Rc;

use shell::{Assets, Page, UpdateOffer, page_header};
use yew::prelude::*;

use crate::lab::clients::{ClientPage, Snippet};
use crate::lab::history::HistoryPage;
use crate::lab::load::LoadLaboratory;
use crate::lab::load::state::Results;
use crate::lab::raft::RaftPage;
use crate::lab::shuffle::ShuffleLaboratory;
use crate::lab::trace::TracePage;
use crate::page::SiteContent;
use crate::site::algorithm::AlgorithmPage;
use crate::site::curriculum::CurriculumPage;
use crate::site::home::HomeView;
use crate::site::notebooks::NotebooksPage;
use crate::site::notebooks::address::AddressPage;
use crate::site::play::PlayPage;
use crate::site::practice::PracticePage;
use crate::site::reference::ReferenceView;
use crate::site::review::ReviewPage;
use crate::site::{glossary, laboratories, not_found};

#[derive(PartialEq, Properties)]
pub(crate) struct LayoutProps {
    pub page: Page,
    pub assets: Assets,
    /// One of this module's views.
    pub main: Html,
}

/// The root component, in the pre-renderer and in the browser.
#[component]
pub(crate) fn Layout(LayoutProps { page, assets, main }: &LayoutProps) -> Html {
    html! {
        <>
            { page_header(page, assets, html! {}) }
            <div id="main" tabindex="-1">{ main.clone() }</div>
            <UpdateOffer page={page.clone()} assets={assets.clone()} />
        </>
    }
}

pub(crate) fn site(page: &Page, assets: &Assets, content: &SiteContent) -> Html {
    match content {
        SiteContent::Home(swatches) => {
            html! { <HomeView page={page.clone()} swatches={swatches.clone()} /> }
        }
        SiteContent::Curriculum => {
            html! { <CurriculumPage page={page.clone()} assets={assets.clone()} /> }
        }
        SiteContent::Review(catalogue) => {
            html! { <ReviewPage page={page.clone()} catalogue={catalogue.clone()} /> }
        }
        SiteContent::Practice => html! { <PracticePage page={page.clone()} /> },
        SiteContent::Notebooks => html! { <NotebooksPage page={page.clone()} /> },
        SiteContent::NotebookAddress => html! { <AddressPage page={page.clone()} /> },
        SiteContent::Glossary(terms) => glossary::view(page, terms),
        SiteContent::Reference(manual) => {
            html! { <ReferenceView page={page.clone()} manual={manual.clone()} /> }
        }
        SiteContent::Laboratories => laboratories::view(page),
        SiteContent::Play(playgrounds) => {
            html! { <PlayPage page={page.clone()} playgrounds={playgrounds.clone()} /> }
        }
        SiteContent::Algorithm(overview) => {
            html! { <AlgorithmPage page={page.clone()} overview={overview.clone()} /> }
        }
        SiteContent::NotFound => not_found::view(page),
    }
}

pub(crate) fn shuffle_laboratory(page: &Page, assets: &Assets) -> Html {
    html! { <ShuffleLaboratory page={page.clone()} assets={assets.clone()} /> }
}

pub(crate) fn load_laboratory(page: &Page, assets: &Assets, known: &Rc<Results>) -> Html {
    html! { <LoadLaboratory page={page.clone()} assets={assets.clone()} known={known.clone()} /> }
}

pub(crate) fn trace_laboratory(page: &Page, assets: &Assets) -> Html {
    html! { <TracePage page={page.clone()} assets={assets.clone()} /> }
}

pub(crate) fn history_laboratory(page: &Page) -> Html {
    html! { <HistoryPage page={page.clone()} /> }
}

pub(crate) fn raft_laboratory(page: &Page) -> Html {
    html! { <RaftPage page={page.clone()} /> }
}

pub(crate) fn client_laboratory(page: &Page, snippets: &Rc<Vec<Snippet>>) -> Html {
    html! { <ClientPage page={page.clone()} snippets={snippets.clone()} /> }
}
