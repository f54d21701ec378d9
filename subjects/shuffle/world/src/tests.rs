//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

#[cfg(feature = "script")]
mod go;
mod input;
mod metrics;
mod shuffle;
mod slices;
