//! The integration tests of `timers`, in one binary so that they are linked once.

mod model;
mod tasks;
