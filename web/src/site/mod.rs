//! The site around the lessons: the header, home page, glossary and search, and site-wide features (offline use, two
//! languages, two themes, error reporting).

pub use shell::site::{RestoreOffer, failure, load_failure, progress, track};

pub mod all_work;
pub(crate) mod home;
mod raft_demo;
pub mod swatch;

pub(crate) mod glossary;

pub mod laboratories;

pub mod reference;

pub mod search;

pub(crate) mod not_found;

pub mod footer;

pub(crate) mod algorithm;
mod card_picture;
pub(crate) mod curriculum;
mod goals;
mod interview;
mod learner;
pub mod notebooks;
mod notes;
pub(crate) mod play;
pub(crate) mod practice;
pub(crate) mod review;
pub(crate) mod six;
mod tools;
pub(crate) mod tracks;
