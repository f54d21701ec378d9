//! The stages of timeouts and clocks.

mod clocks;
pub use self::clocks::ClocksStage;

mod details;
mod diagram;

mod timeouts;
pub use self::timeouts::TimeoutsStage;
