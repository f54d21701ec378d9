//! Optional parts of the program, which a page downloads on first use.
//!
//! `web/src/bin/page.rs` has their entry points, and [`lesson::Deferred`] keeps their code out of the other parts. In a build that
//! is not split, every part counts as loaded.
//!
//! | Part | Contents | Pages that can load it |
//! | --- | --- | --- |
//! | `interaction` | menus, the drawer and the tabs of forks; judging an attempt; opening work and links. Every lesson downloads it right after it has started | all worlds |
//! | `export` | the export menu; export and import of work, pictures, tables and query results; embedding | all worlds |
//! | `experiment` | an experiment's fields, runs, chart and controls. Its workers run the page's program too | all worlds |
//! | `notebook` | the lessons' parser and checker, and the editor of a notebook | all worlds, on their notebook's page |
//! | `playground` | the terminal and the guide | all worlds |
//! | `judge` | the page's side of the worker that judges a learner's program | all worlds |
//! | `exercise` | the editor for Go, the verdict and the frame of the workbench | all worlds |
//! | `workbench` | the calls, the picture of the learner's data and its player; the download of a Go module | all worlds |
//! | `saved_work` | the readers of stored work; notices about opened work and links | all worlds |
//! | `notes` | the learner's notes | all worlds |
//! | `review` | a question of a review, or a practice case | all worlds |
//! | `cases_<world>` | the generators of practice cases | that world |
//! | `timeline` | the timeline at the bottom of the window | all worlds |
//! | `site_search` | matching and results of the header's search | all pages |
//! | `draw_<world>`, `draw_<world>_<panel>` | the complete drawing, or one panel; `web/src/stages/drawing_parts.rs` lists them | that world |
//! | `shuffle_runs` | the page's side of the workers and of the sandbox; exports | the shuffle laboratory |
//! | `more_sql` | joins, functions and types in a query to a node | `commit`, `saga` |
//! | `nginx` | nginx configuration | `load`, `overload` |
//! | `own_shuffle` | the bars of the program in a challenge's editor | `shuffle` |
//! | `pasted_sql` | pasted layouts, real schemas, joins and deadlock reports; the playground's workshop, so that page always loads it | `transactions` |
//! | `raft_trace` | the runner of etcd-raft's test scripts | `raft` |
//! | `shell` | the shell interpreter | `cluster` |
//! | `sql_to_dsl` | the SQL translator | `search` |
//!
//! A page loads a part before it starts if the lesson, the saved work or the link needs it. If that download fails, the page
//! does not start, so it cannot overwrite work that it could not open. Otherwise the model asks for it on demand.
//!
//! # Adding an optional part
//!
//! `crates/algorithms/postings/world/src/search/sql.rs` is a small example. Besides its drawings, a world can
//! have one optional part.
//!
//! 1. Wrap the function, or a struct of functions, in a `static` `Deferred`. Call it only through `Deferred::get`: a direct
//!    call pulls the code back into the world's part.
//!    If two parts use one mutable static, the page's own code must use it too; the build says so otherwise.
//! 2. Write a public entry point that calls `Deferred::link`, and add it to `optional_parts!` in `web/src/bin/page.rs`.
//!    For a world's part, also call it in `crates/site/labs/tests/testsuite/browser.rs`.
//! 3. Add the part, and the worlds that can load it, to `OPTIONAL` in `crates/tools/wasm-split/src/layout.rs`.
//! 4. Set `World::OPTIONAL_PART`. Its `is_needed_by` says whether a command needs the part, and must work before the part
//!    is loaded. For a feature of the page rather than a command, await `optional::load_or_report` before you use it.
//! 5. Give the part a limit in its subject's `sizes.txt`, and a case in `tests/e2e/optional-parts.test.mjs`.
//!
//! Native tests and the quick build are not split, so check the result with `cargo xtask test site e2e sizes`.

use std::cell::{Cell, RefCell};
use std::pin::Pin;

use crate::components::show_notice;

/// Export and import of work, pictures and tables.
pub const EXPORT: &str = "export";
/// What a page shows or does only after the learner has asked for it.
pub(crate) const INTERACTION: &str = page_model::INTERACTION;
/// Experiments, on the page and in its workers.
pub(crate) const EXPERIMENT: &str = "experiment";
/// Reading and writing a notebook, on its page and in its worker.
pub(crate) const NOTEBOOK: &str = "notebook";
/// The terminal and the guide.
pub const PLAYGROUND: &str = "playground";
/// The page's side of the judge.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) const JUDGE: &str = "judge";
/// The editor and the verdicts of exercises.
pub(crate) const EXERCISE: &str = "exercise";
/// The run of an exercise's code.
pub(crate) const WORKBENCH: &str = "workbench";
/// The readers of stored work, and the notices about it.
pub(crate) const SAVED_WORK: &str = "saved_work";
/// The learner's notes.
pub(crate) const NOTES: &str = "notes";
/// A question of a review.
#[cfg(any(target_arch = "wasm32", feature = "ssr"))]
pub(crate) const REVIEW: &str = "review";
/// The timeline under a lesson.
pub(crate) const TIMELINE: &str = "timeline";
/// Matching and results of the search dialog.
pub(crate) const SITE_SEARCH: &str = "site_search";

/// Downloads and links the part with this name. The future gives false if the download fails.
pub type Loader = fn(&str) -> Pin<Box<dyn Future<Output = bool>>>;

thread_local! {
    static LOADER: Cell<Option<Loader>> = const { Cell::new(None) };
    static LOADED: RefCell<Vec<String>> = const { RefCell::new(Vec::new()) };
}

/// Declares that this build is split, and how it loads a part.
pub fn set_loader(loader: Loader) {
    LOADER.set(Some(loader));
}

/// Whether the code of a part can be called.
#[must_use]
pub fn is_loaded(part: &str) -> bool {
    LOADER.get().is_none() || LOADED.with_borrow(|loaded| loaded.iter().any(|it| it == part))
}

/// Whether the page has a file for this part that it did not start with.
pub(crate) fn is_offered(part: &str) -> bool {
    let link = format!("link[rel=optional-part][data-part=\"{part}\"]");
    matches!(gloo::utils::head().query_selector(&link), Ok(Some(_)))
}

/// Loads a part if necessary. Returns false if the download fails; a later call tries again.
pub async fn load(part: &str) -> bool {
    if let Some(loader) = LOADER.get()
        && !is_loaded(part)
        && loader(part).await
    {
        LOADED.with_borrow_mut(|loaded| loaded.push(part.to_owned()));
    }
    is_loaded(part)
}

/// Loads a part for something that the learner has just asked for, and shows a notice if that fails.
pub async fn load_or_report(part: &str) -> bool {
    let is_loaded = load(part).await;
    if !is_loaded {
        report_failure();
    }
    is_loaded
}

/// Says that something which the learner has asked for did not load.
pub(crate) fn report_failure() {
    show_notice(|lang| {
        lang.say(
            "This feature did not load, so nothing was changed. It needs a connection: try again when you are online, or reload the page.",
            "这项功能没有载入，所以没有作任何改动。它需要网络：请联网后重试，或重新载入页面。",
        )
    });
}

/// The optional parts that the pre-renderer has listed as needed from the start.
#[must_use]
pub fn listed_in_page() -> Vec<String> {
    let links = gloo::utils::document().query_selector_all("link[rel=part][data-part]");
    let links = links.expect("the selector is valid");
    let name = |at| {
        let link: web_sys::Element = wasm_bindgen::JsCast::unchecked_into(links.item(at)?);
        link.get_attribute("data-part")
    };
    (0..links.length()).filter_map(name).collect()
}
