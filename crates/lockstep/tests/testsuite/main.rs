//! The integration tests of `lockstep`, in one binary so that they are linked once.

mod cli;
