//! The stage of Raft.

#![warn(unreachable_pub)]

mod raft;
pub use self::raft::RaftStage;

#[cfg(test)]
mod tests;
