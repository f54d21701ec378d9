//! The integration tests of `mvcc`, in one binary so that they are linked once.

mod server;
mod txn;
mod watch;
