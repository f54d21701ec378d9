//! The stage of distributed tracing.

#![warn(unreachable_pub)]

mod tracing;
pub use self::tracing::TracingStage;

#[cfg(test)]
mod tests;
