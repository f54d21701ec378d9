//! The part of the site that knows no subject: the lesson page, playgrounds, the header and the core of the pre-renderer.
//!
//! ```text
//!   lesson, kits -> shell --+-> subject-site   one subject's lessons and playgrounds
//!                           +-> web            all subjects, the laboratories and the home page
//! ```
//!
//! It receives its stages as arguments, so it compiles before any engine does, and `cargo xtask serve` can show a lesson
//! early. `web` re-exports the public modules.
//!
//! # A field never loses text
//!
//! | Your field or control | What to do |
//! | --- | --- |
//! | is saved | Mark it `data-saved`. Otherwise `web/unsaved.js` asks before the learner leaves the page. |
//! | holds unsaved input outside a text area | Mark it `data-unsaved`. |
//! | replaces typed text | Keep the text, in a lesson as an earlier version, or ask first with `shell::internal::confirm`. |
//! | takes pastes of over 200 KB | Set `data-paste-max`. Otherwise `web/paste-limit.js` refuses them. |
//! | takes a deadlock report | Put it inside `data-takes-reports`, and do not save the report, which quotes production data. Other fields refuse one. |

/// A small map from string IDs to values, sorted by ID.
pub mod by_id {
    pub use notebook::internal::ById;
}
pub mod components;
pub mod frame;
pub mod lesson_page;
pub mod optional;
pub mod page_data;
pub mod site;
pub mod storage;
pub mod strings;

mod address;
mod app;
mod page;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
mod prerender;
mod travel;
mod workshop;

#[doc(hidden)]
pub mod internal;
