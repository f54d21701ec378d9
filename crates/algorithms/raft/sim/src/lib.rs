//! A cluster of raft nodes in one process, with injection of the faults that occur in production.
//!
//! ```text
//!   Action  "deliver 1->2"
//!      |
//!      v                    +----------+  what was sent, delivered, lost, applied
//!   Cluster --------------> | Observer | --------------------------------------> Violation, or none
//!   |-- Member: node, disk, state machine, storage threads
//!   |-- Network: one queue per link, links that are cut
//! ```
//!
//! Nothing runs by itself: ticks, delivery, disk work and crashes are [`Action`]s, each of which is a line of text. A
//! schedule that draws them from a seed ([`random`]) is therefore a script that can be replayed, minimized
//! ([`shorten()`]) and opened in a lesson.
//!
//! The [`Observer`] has a global view of all nodes, and checks Raft's invariants after every action.

mod action;
mod cluster;
mod event;
mod member;
mod network;
mod observer;
mod settle;
mod shorten;
mod violation;

pub mod random;

pub use action::Action;
pub use cluster::{ActionError, Cluster, Settings};
pub use event::SimEvent;
pub use member::{Member, StateMachine};
pub use network::{Link, Network};
pub use observer::{Observed, Observer};
pub use settle::Settled;
pub use shorten::shorten;
pub use violation::{Invariant, Violation};
