//! The stages of timers and delayed tasks.

#![warn(unreachable_pub)]

mod labels;
mod tasks;
pub use self::tasks::TaskStage;

mod timers;
pub use self::timers::TimerStage;

#[cfg(test)]
mod tests;
