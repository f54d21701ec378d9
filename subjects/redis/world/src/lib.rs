//! The world of Redis locks and rate limiters.

#![warn(unreachable_pub)]

pub mod redis;

#[cfg(test)]
mod tests;

world_kit::declare! {
    redis::RedisWorld, digest 0xd7c6_9226_2b40_69c3;
}
