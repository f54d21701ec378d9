//! The world of distributed IDs.

#![warn(unreachable_pub)]

pub mod ids;

#[cfg(test)]
mod tests;

world_kit::declare! {
    ids::IdWorld, digest 0xd16e57_03;
}
