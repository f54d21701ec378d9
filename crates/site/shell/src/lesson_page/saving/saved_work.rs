//! The optional part `saved_work`: the readers of what the browser has stored, and the notices about opened work and links.
//!
//! A first visit needs neither. A page loads the part before it starts if there is anything to open (`opening::opens_anything`),
//! and otherwise when a notice needs it or another tab saves.

use lesson::{Deferred, SavedWork};
use page_model::{Conflict, Notice};
use yew::Html;

use super::notice::deferred;
use crate::lesson_page::context::Context;
use crate::site::progress::Progress;
use crate::site::succession;
use crate::site::work::{self, Browser, Disk, NotRestored, Stored};
use crate::{optional, storage};

/// The functions of the part.
#[derive(Clone, Copy)]
pub(crate) struct Code {
    saved_work: fn(&str) -> Option<SavedWork>,
    progress: fn(&str) -> Option<Progress>,
    pub parse: fn(&str) -> Option<Stored>,
    pub adopt_before: fn(&dyn Disk, &str, u64),
    #[cfg_attr(
        not(target_arch = "wasm32"),
        expect(dead_code, reason = "only a browser starts a page")
    )]
    pub follow_predecessors: fn(&lesson::Lesson),
    pub restore_aside: fn(&dyn Disk, &str, u64) -> Result<(), NotRestored>,
    pub question_notice: fn(&Conflict, &Context) -> Html,
    pub info_notice: fn(&Notice, &Context) -> Html,
    pub changed_results: fn(&Context) -> Html,
}

const FUNCTIONS: Code = Code {
    saved_work: storage::get,
    progress: storage::get,
    parse: Stored::parse,
    adopt_before: work::adopt_before,
    follow_predecessors: succession::work::follow,
    restore_aside: work::restore_aside,
    question_notice: deferred::question_notice,
    info_notice: deferred::info_notice,
    changed_results: deferred::changed_results,
};

static CODE: Deferred<Code> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `saved_work`.
pub fn link_saved_work() {
    CODE.link(FUNCTIONS);
}

/// The part's functions, if it is loaded.
pub(crate) fn code() -> Option<Code> {
    CODE.get().ok()
}

/// Merges the work that was set aside into a lesson's own. `None` if the part does not load.
pub(crate) async fn restore_aside(lesson: &str) -> Option<Result<(), NotRestored>> {
    optional::load_or_report(optional::SAVED_WORK).await;
    let now = crate::site::journal::now();
    Some((code()?.restore_aside)(&Browser, lesson, now))
}

/// Copies what the page's lesson inherits from a lesson that was split. If the part does not load,
/// the next visit does that.
#[cfg(target_arch = "wasm32")]
pub(crate) async fn follow_predecessors(page: &crate::page::Page) {
    if succession::work::may_follow(&page.summary)
        && optional::load(optional::SAVED_WORK).await
        && let Some(code) = code()
    {
        (code.follow_predecessors)(page.lesson());
    }
}

/// The work stored under `key`. `None` also while the part is not loaded.
pub(crate) fn saved_work(key: &str) -> Option<SavedWork> {
    (code()?.saved_work)(key)
}

/// The progress stored under `key`. `None` also while the part is not loaded.
pub(crate) fn progress(key: &str) -> Option<Progress> {
    (code()?.progress)(key)
}
