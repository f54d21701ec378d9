//! Judges a shuffle by the orders that it prints, for `lockstep shuffle` and the shuffle laboratory.
//! docs/shuffles.md is its manual.
//!
//! ```text
//!   records   decodes the bytes, and joins a list that spans lines; `table` splits a printed map
//!   guess     finds the `layout` and the elements, from the first megabyte
//!   orders    reads each order into a `tally`; `first_places` reads what has only the first element
//!   pattern   tests a tally, and `wording` says what it found
//!   judge     does all this for a stream
//! ```

mod first_places;
mod guess;
mod judge;
mod layout;
mod orders;
mod pattern;
mod records;
mod refusal;
mod report;
mod snippets;
mod table;
mod tally;
mod wording;

/// For this workspace's crates only. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::judge::{Judge, Request, Response};
    pub use crate::report::{Answer, Bar, Counts, Drawing, Report};
    pub use crate::snippets::SNIPPETS;
    pub use crate::tally::Sample;
}

/// The most elements of a list.
const MAX_ELEMENTS: usize = 1_000;

/// The most bytes of one order.
const MAX_RECORD: usize = 64_000;

/// The most shuffles that counts may add up to.
const MAX_TRIALS: u64 = 1_000_000_000_000;

/// The share of fair shuffles that all tests together may call biased.
const FALSE_ALARM: f64 = 0.001;
