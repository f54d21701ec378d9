//! The integration tests of `sim`, in one binary so that they are linked once.

mod actions;
mod browser;
mod rules;
mod silent_ticks;
mod simulation;
