//! The state of a lesson's page, without a browser: one value, which events update.
//!
//! ```text
//!            PageEvent                       effects
//!   page ────────────────> Model::update ────────────────> the page renders, plays a film, saves..
//! ```
//!
//! | Module | Job |
//! | --- | --- |
//! | `event`, `effect` | everything that can happen, and everything that the page must then do |
//! | `model` | what the stage shows, where the reader is, the clock, and a practice case |
//! | `session` | a run with its cells, answers and notices: the learner's, or a figure's copy |
//! | `work` | stored work, its earlier versions, and merging |
//!
//! Nothing here names a world's type, so it is compiled and downloaded once for all worlds. The
//! little that it must know about its surroundings comes from a [`Host`].

mod by_id;
mod effect;
mod event;
mod language;
mod model;
mod properties;
mod session;
mod setup;
pub mod work;

#[cfg(test)]
mod tests;

pub use by_id::ById;
pub use effect::{Change, Effect};
pub use event::*;
pub use language::CommandLanguage;
pub use model::*;
pub use session::*;
pub use setup::{Host, INTERACTION, SLICE_MS, Setup};
