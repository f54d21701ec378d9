//! Row versions, snapshots and locks, by the rules of PostgreSQL 15 or of MariaDB 10.11's InnoDB.
//!
//! A [`Database`] has numbered sessions, and the caller decides which of them sends the next statement. A statement
//! answers at once or waits for a lock; the call that ends its wait returns its [`Reply`].
//!
//! ```
//! use transactions::{Database, Flavor, Level};
//!
//! let mut database = Database::new(Flavor::Postgres, Level::ReadCommitted);
//! for sql in ["CREATE TABLE t (v INT)", "INSERT INTO t VALUES (1)", "BEGIN", "UPDATE t SET v = 2"] {
//!     database.run(0, sql);
//! }
//! assert!(database.run(1, "UPDATE t SET v = v + 1").is_empty());
//! assert_eq!(database.run(0, "COMMIT").len(), 2);
//! ```
//!
//! `plan` resolves a statement, and `execution` drives it row by row so that it can stop at any lock. What the two systems
//! do differently is in `postgres` and `innodb`. Neither vacuums or purges: old versions and deleted keys stay.

mod answer;
mod change;
pub mod client;
mod control;
mod database;
mod define;
mod dependencies;
mod error;
mod execution;
pub mod explore;
mod ids;
mod innodb;
mod journal;
mod plan;
mod postgres;
mod prepared;
mod rules;
mod run;
mod schema;
pub mod script;
mod session;
mod table;
mod transaction;
mod view;
mod wait;

pub use answer::{Answer, Heading, Kind, Reply, Rows};
pub use database::{Database, Flavor, Statement};
pub use dependencies::{Conflict, Dependency};
pub use error::{Error, ErrorKind};
pub use journal::Effect;
pub use rules::{Rules, Sql};
pub use session::{SessionId, Status};
pub use sql::Value;
pub use sql::transactional::Level;
pub use table::{Entry, MAX_ROWS, Row, Version};
pub use transaction::{State, TransactionId};
pub use view::{AccessPath, AdvisoryLockView, LockKind, LockView, TableView, TransactionView};
