//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod filming;
mod input;
mod metrics;
mod slices;
mod timers;
