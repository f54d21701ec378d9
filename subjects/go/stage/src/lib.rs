//! The stage of concurrent Go programs.

#![warn(unreachable_pub)]

mod go;
pub use self::go::GoStage;

#[cfg(test)]
mod tests;
