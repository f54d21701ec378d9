//! The world of ZooKeeper.

#![warn(unreachable_pub)]

pub mod zookeeper;

world_kit::declare! {
    zookeeper::ZooKeeperWorld, digest 0xd16e57_09;
}
