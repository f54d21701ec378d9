//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod films;
mod metrics;
mod nsq;
mod pipeline;
mod stream;
