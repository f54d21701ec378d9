//! The worlds, one module each, and the long experiments in `trials`. [`worlds`] lists the worlds.
//!
//! A world wraps an engine so that lines of text drive it. Each has its own command language, which its `World::verbs`
//! lists. The languages share [`mod@line`] (words, options, parse errors with spans) and [`help`]. The two worlds that
//! simulate a service under load share [`simulation`].

pub mod play;
pub mod samples;
pub mod trials;
pub mod worlds;

pub use etcd_world::{cluster, etcd, wal};
pub use go_world::go;
pub use ids_world::ids;
pub use load_world::{load, overload, simulation};
pub use operations_world::{config, discovery, operator};
pub use queues_world::{nsq, pipeline, stream};
pub use raft_world::raft;
pub use redis_world::redis;
pub use search_world::search;
pub use shuffle_world::{script, shuffle};
pub use sql_world::sql;
pub use timers_world::{tasks, timers};
pub use tracing_world::tracing;
pub use world_kit::{completion, help, line};
pub use zookeeper_world::zookeeper;
