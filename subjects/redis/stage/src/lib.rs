//! The stage of Redis locks and rate limiters.

#![warn(unreachable_pub)]

mod redis;
pub use self::redis::RedisStage;

#[cfg(test)]
mod tests;
