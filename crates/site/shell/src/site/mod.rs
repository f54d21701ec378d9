//! What every page has around its content: the header and its search, offline use, two languages, two themes, the
//! learner's progress, and error reporting.

pub mod all_work;
pub mod failure;
pub mod load_failure;
pub mod notebooks;
pub mod progress;
pub mod search;
pub mod track;

mod aside;
pub use aside::RestoreOffer;

pub(crate) mod header;
pub(crate) use header::page_header;

pub(crate) mod core_lessons;
pub(crate) mod journal;
mod language;
pub(crate) mod offline;
pub(crate) mod practice;
pub(crate) mod retention;
pub(crate) mod review;
pub(crate) mod succession;
mod theme;
pub(crate) mod work;
