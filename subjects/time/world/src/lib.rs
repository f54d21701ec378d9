//! The worlds of timeouts and clocks.

pub mod clocks;
pub mod timeouts;

mod output;
pub use output::Output;

#[cfg(test)]
mod tests;

world_kit::declare! {
    clocks::ClocksWorld, digest 0x0871_7b9a_15f0_e7c0;
    timeouts::TimeoutsWorld, digest 0x396b_0bba_2c33_d35d;
}
