//! Replaces the lesson under a page, whose author has just edited it.

use std::rc::Rc;

use lesson::{AnyPlayer, Lesson, Staging};

use super::{Cause, Model};
use crate::session::Session;
use crate::setup::Setup;

impl Model {
    /// Becomes the page of another lesson in the same world, as that is before anything is done on it.
    pub fn replace_lesson(&mut self, lesson: Rc<Lesson>, script: Rc<AnyPlayer>, staging: Staging) {
        let setup = Setup {
            staging,
            ..Setup::clone(&self.own.setup)
        };
        *self = Model::new(Session::new(lesson, script, setup), None);
    }

    /// The same for its author. The stage stays with its block, and no question holds it back.
    pub fn revise(&mut self, lesson: Rc<Lesson>, script: Rc<AnyPlayer>, staging: Staging) {
        let (reader, staged) = (self.reader.clone(), self.staged());
        self.replace_lesson(lesson, script, staging);
        self.own.skip_questions();
        self.reader.columns = reader.columns;
        self.reader.touches = reader.touches;
        let state = &self.own.page_state;
        let Some(staged) = staged.filter(|it| state.lesson.block(&it.block).is_some()) else {
            return;
        };
        // A run that starts after a cell may no longer be the one behind its point.
        let is_kept = staged.run.as_ref().is_some_and(|run| run.from.is_empty());
        let figure = match is_kept && state.is_experiment(&staged.block) {
            true => Some(staged),
            false => self.figure_in(&staged.block),
        };
        if figure.is_some() {
            self.reader.cause = Cause::Scrolling;
            self.show(figure);
            self.enter_staged_slot();
        }
    }
}
