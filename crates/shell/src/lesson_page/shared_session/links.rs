//! A figure in a share link, and across a reload.
//!
//! The link has the whole run, as it always had, and then the figure's address. If the lesson has changed so that the two no
//! longer agree, or an earlier release opens it, the run is shown as a shared one.

use std::rc::Rc;

use lesson::{ChallengeKind, Link};

use super::SharedSession;
use crate::lesson_page::state::{Figure, Moment, PageMessage, lines};

/// The longest program that a link carries, in bytes.
const PROGRAM_MAX: usize = 2000;

impl SharedSession {
    /// The ID of the challenge on the stage and the program that its picture shows: a link's, or else the editor's.
    pub(in crate::lesson_page) fn staged_program(&self) -> Option<(String, String)> {
        let (own, id) = (self.borrow(), self.staged_challenge()?);
        let challenge = own.notebook_state().challenge(&id)?;
        let is_program = matches!(challenge.work, ChallengeKind::Program { .. });
        (is_program && lesson::exercise::name_of(challenge).is_none()).then(|| {
            let linked = self.figure().and_then(|mut it| it.changes.actions.pop());
            let text = linked.unwrap_or_else(|| own.notebook_state().attempts[&id].text.clone());
            (id, text)
        })
    }

    /// The answer of a link to a challenge, while that is on the stage.
    pub(in crate::lesson_page) fn linked_answer(&self) -> Option<String> {
        let mut figure = self.figure()?;
        let linked = self.0.linked.borrow();
        let is_linked = linked
            .as_ref()
            .is_some_and(|it| it.is_same(&figure) && it.changes == figure.changes);
        figure.changes.actions.pop().filter(|_| is_linked)
    }

    /// The figure on the stage, at the frame that it has got to.
    fn framed(&self) -> Option<Figure> {
        let drawing = self.staged_drawing()?;
        let shown = self.shown();
        let run = shown.outline();
        let end = if drawing.is_plain {
            drawing.origin
        } else {
            run.len
        };
        let frame = (run.position != end).then(|| run.position.saturating_sub(drawing.start));
        Some(Figure {
            frame,
            ..drawing.figure
        })
    }

    /// The run on the stage, and its figure's address if someone else's page can draw that.
    pub(in crate::lesson_page) fn link(&self) -> (Link, Option<String>) {
        let (own, shown) = (self.borrow(), self.shown());
        let link = shown.link();
        let figure = self.framed().map(|mut figure| {
            // They lack your attempt, so it travels as an answer.
            if let Some(attempt) = shown
                .state()
                .range_of(&figure.block)
                .filter(|_| figure.branch.is_some())
                && own.notebook_state().challenge(&figure.block).is_some()
            {
                figure.moment = Moment::Before;
                figure.changes.actions = vec![lines(shown.state().player, attempt)];
            }
            if let Some(program) = self.staged_program().filter(|it| it.1.len() <= PROGRAM_MAX) {
                figure.changes.actions = vec![program.1];
            }
            Figure {
                branch: None,
                ..figure
            }
        });
        let figure = figure.filter(|it| own.state().is_linked(it, &link, own.staging()));
        (link, figure.map(|figure| figure.address()))
    }

    pub(super) fn open(&self, link: Rc<Link>, address: &str) {
        let own = self.borrow();
        let figure = Figure::parse(address).filter(|it| {
            let state = own.state();
            it.branch.is_none()
                && state.has_block(&it.block)
                && state.is_linked(it, &link, own.staging())
        });
        let is_answer = |figure: &Figure| own.notebook_state().challenge(&figure.block).is_some();
        let changed = figure
            .clone()
            .filter(|it| !it.changes.is_empty() && !is_answer(it));
        // A link to a challenge's starting state has its draft.
        let is_new = |it: &Figure| {
            it.changes.actions != [own.notebook_state().attempts[&it.block].text.clone()]
        };
        self.0
            .linked
            .replace(figure.clone().filter(|it| is_answer(it) && is_new(it)));
        drop(own);
        if figure.is_none() {
            return self.update_own(PageMessage::OpenLink(link));
        }
        if let Some(changed) = changed {
            self.tell_own(PageMessage::Remember(changed, false));
        }
        self.touch(figure);
    }

    /// What [`SharedSession::figure_at`] turns into this picture again; empty for the learner's run.
    pub(in crate::lesson_page) fn address(&self) -> String {
        let figure = self.figure().and(self.framed());
        figure.map(|figure| figure.address()).unwrap_or_default()
    }

    /// The figure at an address of this page's.
    pub(in crate::lesson_page) fn figure_at(&self, address: &str) -> Option<Figure> {
        Figure::parse(address).filter(|it| self.borrow().state().has_block(&it.block))
    }
}
