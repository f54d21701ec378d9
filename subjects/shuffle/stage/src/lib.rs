//! The stage of shuffles.

mod shuffle;
pub use self::shuffle::ShuffleStage;

/// What the lesson page needs beyond the stage. It may change in any release.
#[doc(hidden)]
pub mod internal {
    pub use crate::shuffle::panels::own_shuffle::draw as draw_own_shuffle;
}
