//! What the tests of engines, worlds and stages share. Only a dev-dependency.

#![warn(unreachable_pub)]

mod seeds;
pub use seeds::seeds;
