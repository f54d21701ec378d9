//! Simulates a service under load: requests arrive, a balancer sends each to a server, servers process their queues in
//! FIFO order, and clients time out and retry.
//!
//! ```text
//!   arrivals -> breaker, limit -> balancer -> queue | workers -> answer
//!      ^               |                        |        |
//!      +-- retries <---+------------------------+--------+   rejected, or timed out
//! ```
//!
//! A request's completion time is known when it joins a queue: the work ahead of it is known, and slowdowns are
//! scheduled in advance. So a response needs no event. Only failed attempts are scheduled for later, which is why a
//! request to a service without faults is cheap. It takes so few instructions that calls between
//! its steps would add much to them, so those steps are inlined. A [simple](Simulation::is_simple) service runs in
//! batches.
//!
//! nginx can run in front of the servers, with its own limits and retries: [`Simulation::set_proxy`].
//!
//! The same seed produces the same requests with the same work, whatever the other settings, so two services can be
//! compared request by request.

mod balancer;
mod call;
mod choose;
mod completions;
mod distribution;
mod exponential;
mod guard;
mod histogram;
mod inspect;
mod proxy;
mod queue;
mod request;
mod retry;
mod settings;
mod simple;
mod simulation;
mod tally;
mod watch;

pub use balancer::{
    Balancer, BoundedLoadsBalancer, Call, Haproxy, MaglevBalancer, Nginx, PeakEwma, Sticky,
};
pub use distribution::Distribution;
pub use guard::{Guard, RateLimit};
pub use proxy::{KeyPart, Limits, ProxyCounts, ProxySettings, client_address};
pub use settings::{Arrivals, BalancingPolicy, Client, Fault, FaultKind, Settings, Special};
pub use simulation::{Attempt, RequestResult, Simulation};
pub use tally::{ClassCounts, SliceCounts, Tally, Traffic};
pub use watch::WatchedAttempt;

use fastrand::Rng;

/// A random index below `many`. Drawn as a `u32`, because the generator's `usize` draws differ between 32-bit and
/// 64-bit platforms.
fn below(random: &mut Rng, many: usize) -> usize {
    random.u32(..many as u32) as usize
}
