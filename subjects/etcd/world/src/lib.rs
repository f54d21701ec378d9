//! The worlds of etcd's store, write-ahead log and cluster.

#![warn(unreachable_pub)]

pub mod cluster;
pub mod etcd;
mod shell;
pub mod wal;

#[cfg(test)]
mod tests;

world_kit::declare! {
    cluster::ClusterWorld, digest 0xd16e57_0c;
    etcd::EtcdWorld, digest 0xd16e57_0d;
    wal::WalWorld, digest 0xd16e57_0e;
}
