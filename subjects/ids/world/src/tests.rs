//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod ids;
mod input;
mod metrics;
