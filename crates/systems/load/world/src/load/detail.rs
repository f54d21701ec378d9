//! A run that is only measured leaves out what its metrics do not read, often a whole service.

use super::LoadWorld;
use crate::simulation::metrics::split_side;

/// How much of a side is read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Detail {
    Nothing,
    /// The state of its simulation.
    Totals,
    /// Also its latest requests.
    Requests,
}

impl LoadWorld {
    /// Promises that only these metrics will be read. They stay the same, and so do refusals, but events and accessors
    /// may be wrong from now on.
    pub fn narrow_to(&mut self, metrics: &[&str]) {
        self.details = [Detail::Nothing; 2];
        for (side, _, metric) in metrics.iter().copied().filter_map(split_side) {
            let detail = match metric.starts_with("recent-") {
                true => Detail::Requests,
                false => Detail::Totals,
            };
            self.details[side] = self.details[side].max(detail);
        }
    }
}
