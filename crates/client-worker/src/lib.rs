//! The worker of the client laboratory, and the parts of its page that need no browser.
//!
//! ```text
//!   page: Draft ──Request──> Runner, one in each worker
//!         Search, Storyboard <──Response──┘
//! ```
//!
//! Only a `Runner` calls the interpreter and the servers, so the page's program does not link them.

mod draft;
mod message;
#[cfg(feature = "runner")]
mod runner;
mod storyboard;

/// What the page and the worker's program need. It is not an API, and may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::draft::{Desk, Draft};
    pub use crate::message::{Files, Request, Response};
    #[cfg(feature = "runner")]
    pub use crate::runner::Runner;
    pub use crate::storyboard::{Row, State, Storyboard};
}
