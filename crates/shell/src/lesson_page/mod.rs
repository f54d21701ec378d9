//! The lesson page. [`state::State`] owns all state; everything else is a function of its inputs.
//!
//! ```text
//!            messages                      a view
//!   page ───────────────> State::update ───────────> head steps · article · stage · player
//! ```
//!
//! The article on the left is the lesson's prose with its cells, predictions and challenges. The stage on the right
//! shows the world at the run's current position. The player under it moves through the run and its films. A playground
//! replaces most of the article with a terminal.
//!
//! After an attempt at a challenge, the stage shows the run that the verdict describes (`lesson::Evidence`). If that is another
//! seed's, it gets a branch with its own initial world (`Player::fork_with_seed`), which is saved with an empty first step
//! named `seed-<n>`. Commands that only look (`World::INSPECTIONS`, `World::QUERIES`) print their output and count as no
//! attempt, unless they solve the challenge.

pub mod state;

mod script;
pub use script::Script;

mod body;
pub(crate) mod root;

pub(crate) mod session;
pub(crate) use session::SharedSession;

mod context;
mod gate;
#[cfg(target_arch = "wasm32")]
pub use gate::load_initial_parts;
mod language;
mod log_entry;

pub(crate) mod static_html;
pub(crate) use static_html::StaticHtml;

#[cfg(target_arch = "wasm32")]
mod early_input;
mod verdict;
#[cfg(target_arch = "wasm32")]
pub use early_input::EarlyInput;

mod article;
mod attempt;
mod caret;
mod cell;
mod clock;
mod completion;
mod editor;
pub(crate) mod exercise;
pub(crate) mod judges;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) use judges::has_program;
pub use judges::is_program;
mod listing;
mod output;
mod point_marks;
mod predict;
pub(crate) mod prose;
mod running;
mod scroll;
mod slider;
mod veil;

mod answers;
pub(crate) mod notes;
pub(crate) mod review;

mod guide;
mod handoff;
mod playground;
pub use playground::link_playground;
#[cfg(feature = "ssr")]
pub(crate) mod playground_data;
mod terminal;

mod drawer;
mod embed;
mod export;
mod next;
mod notice;
mod result_csv;
pub use export::link_export;

mod finish;

mod comparison;
pub(crate) mod description;
mod film;
mod focus;
mod interface;
mod panes;
pub(crate) mod player;
mod pointing;
pub(crate) mod popup;
mod position_text;
mod rename;
mod runs_bar;
mod stage;
mod touch;

mod keys;

mod autosave;
pub mod axis;
mod files;
mod save_alert;
mod saved_work;
pub use saved_work::link_saved_work;
mod scale;
mod threads;
mod timeline;
pub(crate) mod timeline_bar;

// Former names, kept for compatibility.
#[cfg(target_arch = "wasm32")]
#[doc(hidden)]
pub use self::EarlyInput as Typed;
