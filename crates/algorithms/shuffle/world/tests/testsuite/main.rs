//! Tests of the subject's own guarantees. `world_tests!` adds the properties of all worlds.

#[cfg(feature = "script")]
mod examples;
mod film;
#[cfg(feature = "script")]
mod go;
#[cfg(feature = "script")]
mod go_series;
mod input;
#[cfg(feature = "script")]
mod judge;
mod metrics;
#[cfg(feature = "script")]
mod pasted;
mod program;
#[cfg(feature = "script")]
mod program_trials;
mod ranges;
mod reply;
mod reservoir;
mod sandbox;
mod shuffle;
mod shuffle_trials;
mod slices;
mod trials;

test_kit::world_tests! {
    mod shuffle: shuffle_world::shuffle::ShuffleWorld, random => shuffle_world::script::judge;
}
