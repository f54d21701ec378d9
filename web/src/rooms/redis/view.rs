//! The view: the part of the world that is shown, chosen once for the picture and for its words.

use labs::redis::RedisWorld;

/// The ids of the stores, as lessons name them.
pub(super) const STORES: [&str; 2] = ["plain store", "fenced store"];

/// The stores that have something to tell.
pub(super) fn shown(world: &RedisWorld) -> &'static [&'static str] {
    match (world.store().writes.is_empty(), world.store().has_numbers()) {
        (true, _) => &[],
        (_, false) => &STORES[..1],
        _ => &STORES,
    }
}
