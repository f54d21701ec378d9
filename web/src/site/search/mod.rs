//! Search over lessons and terms, in a dialog that the `/` key opens.

use yew::prelude::*;

use crate::page::{Assets, Page};

#[cfg(not(target_arch = "wasm32"))]
pub mod gather;

pub use shell::site::search::{index, link_site_search};

/// Properties of [`Search`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct SearchProps {
    /// The current page.
    pub page: Page,
    /// The location of the index.
    pub assets: Assets,
}

/// The search button and its dialog.
#[component]
pub fn Search(SearchProps { page, assets }: &SearchProps) -> Html {
    html! { <shell::internal::Search page={page.for_shell()} assets={assets.clone()} /> }
}
