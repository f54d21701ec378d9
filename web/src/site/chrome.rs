//! The shell's header and offer of a new version, for a page of the site.

use yew::prelude::*;

use crate::page::{Assets, Page};

/// The page header. `own` is the page's own content, such as a lesson's steps, placed between the breadcrumb and the
/// search.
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
