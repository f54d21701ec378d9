//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod challenges;
mod etcd_challenges;
mod guides;
mod metrics;
mod operations;
