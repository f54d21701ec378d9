//! The worlds of timers and delayed tasks.

#![warn(unreachable_pub)]

pub mod tasks;
pub mod timers;

#[cfg(test)]
mod tests;

world_kit::declare! {
    tasks::TaskWorld, digest 0xd16e57_04;
    timers::TimerWorld, digest 0xd16e57_05;
}
