//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod config;
mod discovery;
mod films;
mod metrics;
mod operator;
