//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod etcd_challenges;
mod guides;
mod operations;
