//! A request in flight, and the events that the simulation schedules.

use std::cmp::Ordering;

use super::Call;
use super::proxy::ProxiedRequest;
use crate::backoff::DoublingBackoff;
use crate::breaker::gobreaker;

/// A request in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct Request {
    pub(super) number: u64,
    pub(super) came: u64,
    pub(super) work: u64,
    /// Whether it has higher priority or more work than others.
    pub(super) is_special: bool,
    pub(super) retries: u32,
    /// The index of this attempt among all that the layers may make together.
    pub(super) position: u64,
    pub(super) wait: DoublingBackoff,
    /// The call to report to the breaker.
    pub(super) promised: Option<gobreaker::Call>,
    /// The call to report to the balancer, and the server that it chose.
    pub(super) open: Option<(Call, usize)>,
}

#[derive(Clone, Debug)]
pub(super) enum Event {
    /// An attempt starts, either the first or a retry.
    Attempt(Request),
    /// The rate limiter releases a delayed call, which began at this time.
    Released(Request, u64),
    /// An attempt times out.
    TimedOut(Request),
    /// A response arrives. Scheduled only if a guard or a balancer needs the result.
    Answered(Option<gobreaker::Call>, Option<(Call, usize)>),
    /// A delay inside nginx ends, or an attempt at a server does.
    Proxied(Box<ProxiedRequest>),
    /// A closed-loop client finishes its think time and sends a request.
    ClientArrives,
}

#[derive(Clone, Debug)]
pub(super) struct ScheduledEvent {
    pub(super) at: u64,
    pub(super) sequence: u64,
    /// Boxed, because a heap moves its elements many times.
    pub(super) what: Box<Event>,
}

impl Ord for ScheduledEvent {
    fn cmp(&self, other: &ScheduledEvent) -> Ordering {
        (self.at, self.sequence).cmp(&(other.at, other.sequence))
    }
}

impl PartialOrd for ScheduledEvent {
    fn partial_cmp(&self, other: &ScheduledEvent) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl PartialEq for ScheduledEvent {
    fn eq(&self, other: &ScheduledEvent) -> bool {
        self.cmp(other).is_eq()
    }
}

impl Eq for ScheduledEvent {}
