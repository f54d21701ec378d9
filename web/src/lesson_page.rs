//! The lesson page, for the site's [`Page`] and [`Stage`]. Its code is in [`shell::lesson_page`].

use std::rc::Rc;

use lesson::{Lesson, Staging};
use yew::Html;

use crate::page::{Assets, Page};
use crate::stages::{ForShell, Stage, workshop};

pub use shell::lesson_page::*;

mod exercise;
#[doc(hidden)]
pub use exercise::{link_exercise, link_workbench};

mod workbench;

pub(crate) mod judge;
#[doc(hidden)]
pub use crate::workshops::transactions::link_pasted_sql;
pub use judge::link_judge;
mod own_shuffle;
#[doc(hidden)]
pub use own_shuffle::link_own_shuffle;

pub mod prose;

/// Renders a lesson on its world's stage, or an error page if `shared` is `None`.
pub fn lesson_page(
    page: &Page,
    assets: &Assets,
    shared: Option<&SharedSession>,
    static_html: &StaticHtml,
) -> Html {
    let shared = shared.map(|shared| &shared.0);
    shell::internal::lesson_page(&page.for_shell(), assets, shared, &static_html.0)
}

/// The page's state and stage, shared by its components and callbacks. It compares by identity.
#[derive(Clone, PartialEq)]
pub struct SharedSession(pub(crate) shell::internal::SharedSession);

impl SharedSession {
    /// A lesson's initial session on stage `R`.
    #[must_use]
    pub fn new<R: Stage>(lesson: Rc<Lesson>, script: Script<R::World>) -> SharedSession {
        judge::install();
        SharedSession(shell::internal::SharedSession::new::<ForShell<R>>(
            lesson,
            script,
            Staging::default(),
            workshop::draw::<R>,
        ))
    }
}

/// The HTML of a lesson's static segments, in order. Empty in the browser, where it is already in the DOM.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StaticHtml(pub(crate) shell::internal::StaticHtml);

impl StaticHtml {
    /// Renders the static segments of a page's lesson.
    #[cfg(feature = "ssr")]
    #[must_use]
    pub fn of<R: Stage>(page: &Page) -> StaticHtml {
        StaticHtml(shell::internal::StaticHtml::of::<ForShell<R>>(
            &page.for_shell(),
        ))
    }

    /// Extracts the segments from the current page, for a program that re-renders it.
    #[cfg(all(target_arch = "wasm32", feature = "csr"))]
    pub fn of_this_page() -> StaticHtml {
        StaticHtml(shell::internal::StaticHtml::of_this_page())
    }

    /// The static segment with this index.
    pub fn part(&self, number: usize) -> Html {
        self.0.part(number)
    }
}

// Former names, kept for compatibility.
#[doc(hidden)]
pub use self::{SharedSession as Shared, StaticHtml as Stills};
