//! The stage of full-text search.

#![warn(unreachable_pub)]

mod search;
pub use self::search::SearchStage;

#[cfg(test)]
mod tests;
