//! The world of distributed IDs.

#![warn(unreachable_pub)]

pub mod ids;

#[cfg(test)]
mod tests;

world_kit::declare! {
    ids::IdWorld, digest 0xca20_50d4_831c_1415;
}
