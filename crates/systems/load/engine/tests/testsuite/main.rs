//! The integration tests of `load`, in one binary so that they are linked once.

mod batches;
mod properties;
mod queues;
mod service;
