//! The worlds of load balancing and overload.

#![warn(unreachable_pub)]

pub mod load;
pub mod overload;
pub mod simulation;
pub mod trials;

#[cfg(test)]
mod tests;

world_kit::declare! {
    load::LoadWorld, digest 0xd16e57_12;
    overload::OverloadWorld, digest 0xd16e57_13;
}
