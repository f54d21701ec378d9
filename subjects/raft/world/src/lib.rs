//! The world of Raft.

#![warn(unreachable_pub)]

pub mod raft;
pub mod trials;

#[cfg(test)]
mod tests;

world_kit::declare! {
    raft::RaftWorld, digest 0xd16e57_14;
}
