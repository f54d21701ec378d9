//! The world of shuffles.

#![warn(unreachable_pub)]

pub mod script;
pub mod shuffle;
pub mod trials;

#[cfg(test)]
mod tests;

world_kit::declare! {
    shuffle::ShuffleWorld, digest 0xd16e57_15, judge crate::script::judge;
}
