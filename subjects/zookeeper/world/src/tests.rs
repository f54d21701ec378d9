//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod challenges;
mod filming;
mod input;
mod metrics;
