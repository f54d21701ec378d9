//! The integration tests of `balance`, in one binary so that they are linked once.

mod browser;
