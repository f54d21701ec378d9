//! The world of shuffles.

#![warn(unreachable_pub)]

pub mod script;
pub mod shuffle;
pub mod trials;

#[cfg(test)]
mod tests;

world_kit::declare! {
    shuffle::ShuffleWorld, digest 0xfb76_b8c8_0eaa_2893, judge crate::script::judge;
}
