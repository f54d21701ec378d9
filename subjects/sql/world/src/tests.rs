//! Tests of the subject's own guarantees. `declare!` adds the properties of all worlds.

mod challenges;
mod dumps;
mod sql;
mod sql_changes;
mod sql_import;
mod sql_metrics;
mod sql_unsaved;
