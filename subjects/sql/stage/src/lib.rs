//! The stage of distributed SQL.

#![warn(unreachable_pub)]

mod sql;
pub use self::sql::SqlStage;

#[cfg(test)]
mod tests;
