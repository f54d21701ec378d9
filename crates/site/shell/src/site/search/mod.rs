//! Search over lessons and terms.

pub(crate) mod dialog;
pub(crate) mod filter;
pub mod index;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod lessons;
mod notes;
mod results;
mod slash;

pub use results::link_site_search;
