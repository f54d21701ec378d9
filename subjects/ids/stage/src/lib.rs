//! The stage of distributed IDs.

#![warn(unreachable_pub)]

mod ids;
pub use self::ids::IdStage;

#[cfg(test)]
mod tests;
