//! The root component of a lesson or a playground.

use yew::prelude::*;

use crate::lesson_page::root::lesson_page;
use crate::lesson_page::{SharedSession, StaticHtml};
use crate::page::{Assets, Page};
use crate::site::RestoreOffer;
use crate::site::offline::UpdateOffer;

#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) mod browser;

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
    lesson_app(props)
}

/// The content of [`LessonApp`].
pub fn lesson_app(props: &LessonProps) -> Html {
    let LessonProps {
        page,
        assets,
        shared,
        stills,
    } = props;
    html! {
        <>
            { lesson_page(page, assets, shared.as_ref(), stills) }
            <RestoreOffer lang={page.lang} lesson={page.lesson().id.clone()} />
            <UpdateOffer page={page.clone()} assets={assets.clone()} />
        </>
    }
}

/// Replaces the pre-rendered page.
pub(crate) fn render(props: LessonProps) {
    #[cfg(all(target_arch = "wasm32", feature = "csr"))]
    browser::Start::RENDER.run(props);
    #[cfg(not(all(target_arch = "wasm32", feature = "csr")))]
    unreachable!("only a browser opens {}", props.page.path());
}
