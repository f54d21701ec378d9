//! `observe`: servers that are judged by how they treat real requests.

use crate::Outcome;

/// The observed layer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Layer {
    /// `layer4`: whether connections succeed.
    Connections,
    /// `layer7`: the answers too. 5xx is an error, but for 501 and 505, which are the client's fault.
    Answers,
}

/// `on-error`: what too many errors in a row do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OnError {
    /// `fastinter`: health checks come faster, which is all.
    FastInter,
    /// `fail-check`: they count as one failed health check; the default.
    FailCheck,
    /// `sudden-death`: the same, and one more failed check is enough.
    SuddenDeath,
    /// `mark-down`: the server leaves.
    MarkDown,
}

/// The settings of servers that are observed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Observe {
    /// The observed layer.
    pub layer: Layer,
    /// `error-limit`: so many errors in a row are too many.
    pub error_limit: u32,
    /// The action on errors.
    pub on_error: OnError,
    /// `fall`: so many failed checks take a server out that has passed one. Before that, the first one does.
    pub fall: u32,
}

impl Observe {
    /// The defaults: 10 errors count as a failed check, and 3 of these take a server out.
    #[must_use]
    pub fn new(layer: Layer) -> Self {
        Observe {
            layer,
            error_limit: 10,
            on_error: OnError::FailCheck,
            fall: 3,
        }
    }
}

/// How a server stands.
#[derive(Clone, Debug)]
pub(super) struct Health {
    /// Errors in a row.
    errors: u32,
    /// The failed check that takes it out, counted from now. It begins at the edge, before any check has passed.
    checks: u32,
}

impl Health {
    pub(super) fn new() -> Self {
        Health {
            errors: 0,
            checks: 1,
        }
    }

    /// A health check has passed.
    pub(super) fn passed(&mut self, observe: &Observe) {
        self.checks = observe.fall;
    }

    /// Counts an outcome, and says whether the server is to leave.
    pub(super) fn is_down_after(&mut self, observe: &Observe, outcome: Outcome) -> bool {
        let is_error = match (observe.layer, outcome) {
            (_, Outcome::Refused) => true,
            (Layer::Connections, _) => false,
            (Layer::Answers, Outcome::Cut | Outcome::TimedOut) => true,
            (Layer::Answers, Outcome::Status(status)) => {
                status >= 500 && !matches!(status, 501 | 505)
            }
        };
        self.errors = if is_error { self.errors + 1 } else { 0 };
        if !is_error || self.errors < observe.error_limit {
            return false;
        }
        self.errors = 0;
        self.checks = match observe.on_error {
            OnError::FastInter => return false,
            OnError::FailCheck => self.checks.saturating_sub(1),
            OnError::SuddenDeath => self.checks.saturating_sub(1).min(1),
            OnError::MarkDown => 0,
        };
        self.checks == 0
    }
}
