//! Integration tests. Each file next to this one is a suite; test data is under conformance/, and golden files under
//! golden/.
//!
//! This library holds the suites' shared helpers; `conform/` is the binary behind `cargo xtask conform`.

pub use test_kit::golden;
pub mod report;
pub mod rng;
