//! The list of worlds ([`worlds`]), and a console that plays any of them ([`play`]).
//!
//! The worlds are in `subjects/*/world`, and what they share is in [`world_kit`]. The re-exports keep
//! the paths of earlier releases working; a new world needs none.

pub mod play;
#[doc(hidden)]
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
pub use world_kit::{columns, completion, help, line};
pub use zookeeper_world::zookeeper;
