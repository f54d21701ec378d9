//! Load balancing, rate limiting and backoff: who gets the next request, who is refused, and how long to wait before trying again.
//!
//! ```text
//!   nginx       an upstream: seven methods, failures, backups, retries on the next server
//!   haproxy     a backend: turns, tables, fewest connections, rings of hashes; retries, and servers that are marked down
//!   choose      methods by themselves: two choices, bounded loads, Maglev, subsets, moving averages, outliers
//!   limit       requests a second (nginx, Go's token bucket, windows), and open ones per key
//!   breaker     gobreaker and resilience4j
//!   backoff     how long to wait before the next try
//!   budget      how many retries there may be at all
//!   amplification  what retries in several layers do to the lowest
//!   service     a simulation around them: arrivals, queues, clients that give up and try again
//!   exact       what queueing theory says of it
//! ```
//!
//! # Conventions
//! * Time is a number of nanoseconds from 0 ([`MS`], [`SECOND`]) that the caller gives, and so is chance: a draw is an
//!   argument. The same calls give the same answers everywhere.
//! * It is asked and told: `choose` gives a server, `ended` hears how the request went there and says what is next. A
//!   server is its place in the configuration, from 0. Nothing is allocated for a request, as long as there are no more than 64
//!   servers.
//! * Where a real program is named, behaviour, defaults and messages are its own, with their surprises.

pub mod amplification;
pub mod attempt;
pub mod backoff;
pub mod breaker;
pub mod budget;
pub mod choose;
pub mod exact;
pub mod haproxy;
pub mod limit;
pub mod nginx;
pub mod service;

mod crc32;

pub use attempt::{Key, Outcome, Reaction};

/// A millisecond, in the unit of all times here.
pub const MS: u64 = 1_000_000;

/// A second, in the unit of all times here.
pub const SECOND: u64 = 1_000_000_000;
