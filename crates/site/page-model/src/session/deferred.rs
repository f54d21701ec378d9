//! The handlers that are in optional parts, so that a lesson starts without them: that of the
//! events that only a playground sends, and those of the part `interaction`.

use lesson::Deferred;

use super::attempt_run::AttemptRun;
use super::background_run::PendingWork;
use super::{Session, Task};
use crate::event::{OpenEvent, PlaygroundEvent};

#[derive(Clone, Copy)]
pub(super) struct PlaygroundHandlers {
    pub(super) update: fn(&mut Session, PlaygroundEvent),
    pub(super) elapse: fn(&mut Session, u64),
}

const PLAYGROUND_FUNCTIONS: PlaygroundHandlers = PlaygroundHandlers {
    update: Session::on_playground,
    elapse: Session::log_elapsed,
};

static PLAYGROUND: Deferred<PlaygroundHandlers> = Deferred::new(PLAYGROUND_FUNCTIONS);

/// Only the entry point of the optional part may call this.
pub fn link_playground_handlers() {
    PLAYGROUND.link(PLAYGROUND_FUNCTIONS);
}

pub(super) fn playground() -> PlaygroundHandlers {
    PLAYGROUND
        .get()
        .expect("a playground loads its part before it starts")
}

#[derive(Clone, Copy)]
pub(super) struct InteractionHandlers {
    pub(super) open: fn(&mut Session, OpenEvent),
    pub(super) try_challenge: fn(&mut Session, &str),
    pub(super) advance_attempt: fn(&mut AttemptRun) -> bool,
    /// Adopts the work that one of those has started. The flag says whether it is complete.
    pub(super) adopt: fn(&mut Session, Task, PendingWork, bool),
}

const INTERACTION_FUNCTIONS: InteractionHandlers = InteractionHandlers {
    open: Session::on_open,
    try_challenge: Session::try_challenge,
    advance_attempt: AttemptRun::advance,
    adopt: Session::adopt_opened,
};

static INTERACTION: Deferred<InteractionHandlers> = Deferred::new(INTERACTION_FUNCTIONS);

/// Only the entry point of the optional part may call this.
pub fn link_interaction_handlers() {
    INTERACTION.link(INTERACTION_FUNCTIONS);
}

pub(super) fn interaction() -> InteractionHandlers {
    INTERACTION
        .get()
        .expect("an event waits until its part is loaded")
}
