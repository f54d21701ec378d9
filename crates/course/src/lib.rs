//! A course on disk: configuration, loading, checking, rendering and grading.
//!
//! ```text
//! lockstep.toml            title, languages, colours, logo, tracks, included lessons, addresses
//! lessons/SUMMARY.md       the order of the lessons; optional
//! lessons/glossary.md      the course's own terms; optional
//! lessons/<id>/en.md       a lesson; zh.md is its translation, or the whole lesson in a Chinese-only course
//! lessons/<id>/*.png       the images that it shows
//! ```
//!
//! [`Course::load`] parses that folder. A [`Site`] combines the course with the compiled [`Assets`], which are the same
//! for every course, and renders one file on demand or builds them all. Nothing here knows where the repository is:
//! Lockstep's own lessons and the assets are passed in.
//!
//! # Differences from our own site
//!
//! A course is a `lesson::Book` like ours; with one language, both halves of every text are the same. What differs is page
//! data (`Summary::course`, `None` on our site):
//!
//! | | Our site | A course |
//! | --- | --- | --- |
//! | Name, logo, accent | Lockstep's | its own; the colours are an extra style sheet |
//! | Languages | both | one or both; a single language is at the root, with no switch |
//! | Home | the Raft demo, tracks, lessons | its description, tracks, lessons |
//! | `/lab/` | laboratories and all playgrounds | the playgrounds of its worlds |
//! | Glossary | all terms | its own, and those of ours that it links to; no page if there are none |
//! | Assets | all | those of its worlds, and a worker only if a page can start it |
//!
//! An included lesson's link to a lesson or laboratory that the course lacks is shown as plain text.
//! A lesson's image is a link with a reserved scheme (`Target::image`).
//!
//! # Rendering
//!
//! `Site` renders one file on demand (`web::prerender::Site::render_file`), so a server starts at once. The search
//! index is therefore named after a hash of its sources, not of itself. The home page's thumbnails need a run of every
//! lesson: a preview computes them in the background and shows those that are ready, and a build waits for all.
//!
//! `Site::build` lists what it wrote in `.lockstep-build`, and later replaces or removes only those files. It refuses a
//! folder that has content but no such list.

pub mod check;
#[cfg(feature = "site")]
pub mod grade;
pub mod record;

mod parallel;

#[cfg(feature = "site")]
mod assets;
#[cfg(feature = "site")]
mod build;
#[cfg(feature = "site")]
mod config;
#[cfg(feature = "site")]
mod load;
#[cfg(feature = "site")]
mod render;
#[cfg(feature = "site")]
mod source;
#[cfg(feature = "site")]
mod svg;

#[cfg(feature = "site")]
pub use {
    assets::Assets,
    build::Built,
    config::{Accents, Color, Config, Logo},
    load::{Course, Markdown},
    render::Site,
};

/// The file that configures a course, and marks its folder as one.
pub const CONFIG_FILE: &str = "lockstep.toml";

/// The folder of a course that holds its lessons.
pub const LESSONS_FOLDER: &str = "lessons";
