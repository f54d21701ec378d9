//! The context that every part of the page is drawn from.

use yew::prelude::*;

use super::logged::Logged;
use super::session::{Outline, Session, Shared};
use super::state::{Message, Sheet};
use super::still::Stills;
use crate::page::{Assets, Page};
use crate::words::Lang;

/// The page as its parts see it.
pub(super) struct Context<'a> {
    /// The state, and the room that draws it.
    pub session: &'a dyn Session,
    /// Its cells, answers and notices.
    pub sheet: &'a Sheet,
    /// The shape of its run.
    pub run: Outline<'a>,
    /// The session, for callbacks that look when they are called.
    pub shared: &'a Shared,
    /// Where messages go.
    pub send: Callback<Message>,
    /// The page's data.
    pub page: &'a Page,
    /// Where the workers lie.
    pub assets: &'a Assets,
    /// The static content of the lesson.
    pub stills: &'a Stills,
}

impl Context<'_> {
    /// The language of the page.
    pub fn lang(&self) -> Lang {
        self.page.lang
    }

    /// The entry that leads to a position of the branch on the stage.
    pub fn entry(&self, position: usize) -> Option<Logged> {
        self.session.entry(self.run.current, position)
    }

    /// A callback that sends a message.
    pub fn on<E>(&self, message: Message) -> Callback<E> {
        let send = self.send.clone();
        Callback::from(move |_| send.emit(message.clone()))
    }
}
