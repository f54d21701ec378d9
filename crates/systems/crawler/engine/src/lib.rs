//! A small search engine, in which the six core algorithms run together.
//!
//! A crawler keeps the twelve pages of an imaginary town searchable, while their owners edit them.
//! Each part is the engine that its own lessons use. This crate only connects them.
//!
//! ```text
//!   1 timing wheel ──> 2 shuffle ──> 3 Snowflake ID      fetching.rs
//!     when to visit      who fetches   the copy's name
//!                                          │ only if the text has changed
//!   6 posting lists <── 5 MVCC <───── 4 Raft             storage.rs, indexing.rs
//!     answer a search     versions      three nodes agree
//! ```
//!
//! Read `town`, those three, and then `system`, which runs them and compares a search with the
//! sites' own text. Each part has a bug that can be switched on, and `incident` hides one.
//!
//! Each part has its own random stream, so a bug in one leaves the others' choices as they were.
//! `crates/systems/crawler/README.md` says what is simplified.

mod town;

mod fetching;
mod indexing;
mod storage;

mod fault;
mod system;

mod incident;

pub use fault::{Bugs, Fault, Machine, Part};
pub use fetching::{CLOCK_STEP, Fetcher, Outcome, SLOTS, Visit, WORKERS, id_parts};
pub use incident::{
    Change, END, INCIDENTS, Incident, LEVELS, PER_LEVEL, PLAIN_INCIDENTS, START, Symptom,
};
pub use indexing::{Indexer, Search, terms};
pub use storage::{NODES, Storage, Version};
pub use system::{Crawler, Damage, Event, FRESH, PageCopy, Standing};
pub use town::{NEWS, PAGES, Page, SITES, Site};

/// A time, in quarters of a second from the start.
pub type Tick = u32;

/// The ticks of a second.
pub const SECOND: Tick = 4;

/// The seed of one of a run's independent random streams.
fn stream(seed: u64, name: &str) -> u64 {
    let number = name.bytes().fold(0, |sum, byte| sum << 8 | u64::from(byte));
    balance::generator::seed_for_chunk(seed, number)
}
