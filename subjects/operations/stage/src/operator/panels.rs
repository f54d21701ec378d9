//! The operator's panels.

pub(super) mod reconcile;
