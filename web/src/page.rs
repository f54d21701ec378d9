//! The site's pages: their URLs, and the data that each is rendered from.
//!
//! | Module | Job |
//! | --- | --- |
//! | `content` | a variant and typed data for each page, which the site is rendered from |
//! | `data_block` | carries that data from the pre-renderer to the browser |
//!
//! A component takes the shell's page, for the language, the curriculum and links, and its own data
//! beside it. So it links no code for the data of other pages.
//!
//! | URL | Page |
//! | --- | --- |
//! | `/`, `/lessons/`, `/lessons/<id>/` | home, the curriculum and a lesson |
//! | `/algorithms/<name>/` | everything on one of the six core algorithms |
//! | `/review/`, `/practice/`, `/practice/<world>/` | what is due, the kinds of practice, and a generated case |
//! | `/lab/`, `/lab/<name>/` | the list of tools, and a laboratory |
//! | `/play/`, `/play/<world>/`, `/play/<world>/reference/` | the list of playgrounds, a playground and its command reference |
//! | `/notebooks/`, `/notebooks/open/`, `/notebooks/<world>/` | your notebooks, one on another host, and the page on which you read or write one |
//! | `/glossary/` | the glossary |
//! | `/print/?track=<id>`, `/offline/` | a track as one document, and "Save for offline"; neither has WebAssembly or a variant |
//!
//! To add a page, add a variant to `Content` and to `PlannedPage`, list it in `Site::plan`, and
//! follow the compiler's errors.

pub use shell::{Assets, Starter, language_folder, lesson_path, playground_path, reference_path};

pub(crate) use shell::CURRICULUM_PATH;
pub(crate) use shell::review::REVIEW_PATH;

#[cfg_attr(
    not(feature = "ssr"),
    expect(dead_code, reason = "the browser reads only one variant")
)]
mod content;
pub(crate) use content::{Content, PageData, SiteContent, StageContent};

#[cfg(any(feature = "ssr", feature = "csr"))]
#[cfg_attr(
    not(feature = "ssr"),
    expect(dead_code, reason = "the browser reads only one variant")
)]
pub(crate) mod data_block;

#[cfg(all(test, feature = "ssr", not(target_arch = "wasm32")))]
mod tests;

/// The path of the glossary.
pub(crate) const GLOSSARY_PATH: &str = "glossary/";

/// The path of the list of laboratories.
pub(crate) const LABORATORIES_PATH: &str = "lab/";

/// The path of the shuffle laboratory.
pub(crate) const SHUFFLE_PATH: &str = "lab/shuffle/";

/// The path of the trace laboratory.
pub(crate) const TRACE_PATH: &str = "lab/trace/";

/// The path of the load laboratory.
pub const LOAD_PATH: &str = "lab/load/";

/// The path of the history laboratory.
pub(crate) const HISTORY_PATH: &str = "lab/history/";

/// The path of the Raft laboratory.
pub(crate) const RAFT_PATH: &str = "lab/raft/";

/// The path of the client laboratory.
pub(crate) const CLIENTS_PATH: &str = "lab/clients/";

/// The path of a lesson's thumbnail, relative to the site's root: it has no text, so the languages share it.
pub(crate) fn thumbnail_path(id: &str) -> String {
    format!("lessons/{id}/thumbnail.svg")
}

/// The path of the picture on a core algorithm's card, relative to the language's root.
pub(crate) fn card_picture_path(lesson: &str) -> String {
    format!("lessons/{lesson}/picture.svg")
}

/// The path of its film.
pub(crate) fn card_film_path(lesson: &str) -> String {
    format!("lessons/{lesson}/film.svg")
}
