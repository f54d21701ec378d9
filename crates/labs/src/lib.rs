//! The worlds, one module each, and the long experiments in `trials`. [`worlds`] lists the worlds.
//!
//! A world wraps an engine so that lines of text drive it. Each has its own command language, which its `World::verbs`
//! lists. The languages share [`mod@line`] (words, options, parse errors with spans) and [`help`]. The two worlds that
//! simulate a service under load share [`simulation`].

pub mod config;
pub mod discovery;
pub mod load;
pub mod operator;
pub mod overload;
pub mod play;
pub mod raft;
pub mod samples;
pub mod script;
pub mod shuffle;
pub mod simulation;
pub mod trials;
pub mod worlds;

pub use etcd_world::{cluster, etcd, wal};
pub use go_world::go;
pub use ids_world::ids;
pub use queues_world::{nsq, pipeline, stream};
pub use redis_world::redis;
pub use search_world::search;
pub use sql_world::sql;
pub use timers_world::{tasks, timers};
pub use tracing_world::tracing;
pub use world_kit::{completion, help, line};
pub use zookeeper_world::zookeeper;

world_kit::declare! {
    config::ConfigWorld, digest 0x2e0b_daca_8e60_44f5;
    discovery::DiscoveryWorld, digest 0x1656_782f_8d93_48f6;
    load::LoadWorld, digest 0xd16e57_12;
    operator::OperatorWorld, digest 0xb7fc_71c5_9a81_50b1;
    overload::OverloadWorld, digest 0xd16e57_13;
    raft::RaftWorld, digest 0xd16e57_14;
    shuffle::ShuffleWorld, digest 0xd16e57_15, judge crate::script::judge;
}
