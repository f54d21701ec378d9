//! The stage of ZooKeeper.

#![warn(unreachable_pub)]

mod zookeeper;
pub use self::zookeeper::ZooKeeperStage;

#[cfg(test)]
mod tests;
