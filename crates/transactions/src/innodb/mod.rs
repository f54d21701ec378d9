//! InnoDB's rules. Plain reads use a snapshot. Everything else walks an index, locks the entries that it passes, and
//! works on their newest versions. From REPEATABLE READ up, it also locks the gaps between them.

mod gaps;
mod locks;
pub(crate) mod metadata;
mod queue;
mod scan;
mod write;

pub(crate) use queue::{Lock, Structure};
pub(crate) use scan::Scan;
