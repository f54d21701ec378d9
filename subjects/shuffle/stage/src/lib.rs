//! The stage of shuffles.

mod shuffle;
pub use self::shuffle::ShuffleStage;
