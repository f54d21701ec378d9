//! The stage of shuffles.

#![warn(unreachable_pub)]

mod shuffle;
pub use self::shuffle::ShuffleStage;

#[cfg(test)]
mod tests;
