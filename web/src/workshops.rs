//! The workshops below some worlds' lessons. They hold state and can start workers, so they belong to the page and not
//! to a stage.

pub(crate) mod raft;
pub(crate) mod search;
