//! The handlers of the messages that only a playground sends. They are in the optional part `playground`, so that a lesson does
//! not download them.

use std::rc::Rc;

use lesson::Deferred;

use super::{GuideMessage, Input, StateMut};

#[derive(Clone, Copy)]
pub(super) struct Handlers {
    pub(super) enter: fn(&mut StateMut<'_>, &Rc<Input>),
    pub(super) elapse: fn(&mut StateMut<'_>, u64),
    pub(super) guide: fn(&mut StateMut<'_>, GuideMessage),
}

const FUNCTIONS: Handlers = Handlers {
    enter: |state, input| state.enter(input),
    elapse: |state, ms| state.elapse(ms),
    guide: |state, message| state.guide(message),
};

static HANDLERS: Deferred<Handlers> = Deferred::new(FUNCTIONS);

/// Only the entry point of the optional part may call this.
pub(crate) fn link_playground_handlers() {
    HANDLERS.link(FUNCTIONS);
}

pub(super) fn handlers() -> Handlers {
    HANDLERS
        .get()
        .expect("a playground loads its part before it starts")
}
