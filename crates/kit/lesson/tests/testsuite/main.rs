//! The integration tests of `lesson`, in one binary so that they are linked once.

mod book;
mod check;
mod counter;
mod digression;
mod experiment;
mod film;
mod format;
mod journal;
mod lang;
mod link;
mod metrics;
mod player;
mod replacement;
mod saved_work;
mod staging;
