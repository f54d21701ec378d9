//! The tests across crates, as one binary.

mod charts;
mod curriculum;
mod durability;
mod former_names;
mod lessons;
mod tidy;
