//! The world of Redis locks and rate limiters.

#![warn(unreachable_pub)]

pub mod redis;

#[cfg(test)]
mod tests;

world_kit::declare! {
    redis::RedisWorld, digest 0xd16e57_08;
}
