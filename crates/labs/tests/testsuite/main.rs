//! Tests that involve the worlds of several subjects.

mod browser;
mod consensus_metrics;
mod durations;
mod links;
mod lock_verbs;
mod looking;
mod parts;
mod pasted;
mod playgrounds;
mod service_metrics;
mod state_metrics;
mod traffic_metrics;
mod typed;
mod typos;
