//! A figure in a share link, and across a reload.
//!
//! The link has the whole run, as it always had, and then the figure's address. If the lesson has changed so that the two no
//! longer agree, or an earlier release opens it, the run is shown as a shared one.

use std::rc::Rc;

use lesson::{ChallengeKind, Link};

use super::{Cause, Model};
use crate::event::{OpenEvent, SessionEvent};
use crate::session::{Figure, Moment, Progress, lines};

/// The longest program that a link carries, in bytes.
const PROGRAM_MAX: usize = 2000;

impl Model {
    /// The link's figure, if it stands in for this one. It does for both figures of a challenge.
    pub(super) fn link_for(&self, figure: &Figure) -> Option<&Figure> {
        let is_answer = self.own.page_state.challenge(&figure.block).is_some();
        let linked = self.linked.as_ref();
        linked.filter(|it| it.is_same(figure) || is_answer && it.block == figure.block)
    }

    /// Whether a link has led to this block's figure, which then needs its slot.
    pub fn was_linked(&self, block: &str) -> bool {
        self.linked_block.as_deref() == Some(block)
    }

    /// Forgets what a link has brought to a block on which the learner works.
    pub(super) fn drop_link(&mut self, block: &str) {
        self.linked.take_if(|linked| linked.block == block);
    }

    /// The ID of the challenge on the stage and the program that its picture shows: a link's, or else the editor's.
    pub fn staged_program(&self) -> Option<(String, String)> {
        let id = self.staged_challenge()?;
        let state = &self.own.page_state;
        let challenge = state.challenge(&id)?;
        let is_program = matches!(challenge.work, ChallengeKind::Program { .. });
        let linked = self.figure().and_then(|it| it.changes.answer());
        let text = linked.unwrap_or(&state.work.attempts[&id].text);
        (is_program && lesson::exercise::name_of(challenge).is_none())
            .then(|| (id, text.to_owned()))
    }

    /// The answer of a link to a challenge, while that is on the stage.
    pub fn linked_answer(&self) -> Option<&str> {
        let figure = self.figure().filter(|it| self.link_for(it).is_some())?;
        self.own.page_state.challenge(&figure.block)?;
        figure.changes.answer().filter(|it| !it.is_empty())
    }

    /// The figure on the stage, at the frame that it has got to.
    fn framed(&self) -> Option<Figure> {
        let drawing = self.staged_drawing()?;
        let player = &self.shown().player;
        let end = if drawing.is_plain {
            drawing.origin
        } else {
            player.len()
        };
        let frame = player.position().saturating_sub(drawing.start);
        Some(Figure {
            frame: (player.position() != end).then_some(frame),
            ..drawing.figure
        })
    }

    /// The attempt on the stage as two scripts: the learner's answer, and what the judge has added.
    pub(super) fn attempt(&self, id: &str) -> Option<[String; 2]> {
        let state = &self.own.page_state;
        let player = &self.shown().player;
        let played = self.shown().range_of(id)?;
        let attempt = state.work.attempts.get(id)?;
        let is_latest = player.branch().name() == format!("{id} {}", attempt.tries);
        let latest = attempt.outcome.as_ref().filter(|_| is_latest);
        // Of an earlier attempt, only its version says what was written.
        let count = latest.map(|outcome| outcome.commands).or_else(|| {
            let versions = state.work.history.versions.of(id);
            let written = versions.filter_map(|it| player.world_type().parse_script(&it.text).ok());
            let starts = written.filter(|it| {
                self.shown()
                    .played(&(played.start..played.end.min(played.start + it.len())), it)
            });
            starts.map(|commands| commands.len()).max()
        });
        let end = played.start + count.unwrap_or(usize::MAX).min(played.len());
        Some([played.start..end, end..played.end].map(|range| lines(player, range)))
    }

    /// The run on the stage, and its figure's address if someone else's page can draw that.
    pub fn link(&self) -> (Link, Option<String>) {
        let link = self.shown().link();
        let figure = self.framed().map(|mut figure| {
            // They lack your attempt, so it travels as an answer.
            if let Some([answer, follow_up]) = figure
                .branch
                .take()
                .and_then(|_| self.attempt(&figure.block))
            {
                figure.moment = Moment::Before;
                figure.changes.actions = vec![answer];
                figure.changes.follow_up = follow_up;
                figure.changes.seed = self.shown().player.branch().seed();
            }
            if let Some(program) = self.staged_program().filter(|it| it.1.len() <= PROGRAM_MAX) {
                figure.changes.actions = vec![program.1];
                figure.changes.follow_up.clear();
            }
            figure
        });
        let figure = figure.filter(|it| self.own.is_linked(it, &link));
        (link, figure.map(|figure| figure.address()))
    }

    /// The link to the picture that the learner last worked on, if they have only scrolled since.
    pub fn link_left_behind(&self) -> Option<(Link, Option<String>)> {
        let address = self.reader.left_picture.as_ref();
        let address = address.filter(|_| self.reader.cause == Cause::Scrolling)?;
        let mut still = self.still(&self.reader.slot, self.figure_at(address));
        if let Some(run) = still
            .shown()
            .background_run
            .clone()
            .filter(|_| still.is_drawing())
        {
            while run.advance() == Progress::More {}
            still.finish_drawing();
        }
        Some(still.link())
    }

    /// Shows a link's figure. Nothing of it is saved until the learner works on it.
    pub(super) fn open(&mut self, link: Rc<Link>, address: &str) {
        let figure = self.figure_at(address);
        let Some(figure) = figure.filter(|it| {
            // The run behind a point is all in its figure.
            it.run.is_some() || it.branch.is_none() && self.own.is_linked(it, &link)
        }) else {
            return self.update_own(SessionEvent::Open(OpenEvent::OpenLink(link)));
        };
        let state = &self.own.page_state;
        let is_own = match state.work.attempts.get(&figure.block) {
            // A link to a challenge's starting state has its draft, or nothing.
            Some(attempt) => figure.changes.answer().is_none_or(|it| it == attempt.text),
            None => state.changes_of(&figure) == figure.changes,
        };
        self.linked = (!is_own).then(|| figure.clone());
        self.linked_block = Some(figure.block.clone());
        self.reader.stopped_at = None;
        self.show_for_learner(Some(figure));
        self.reader.cause = Cause::Link;
        self.reveal();
    }

    /// What [`Model::figure_at`] turns into this picture again; empty for the learner's run.
    pub fn address(&self) -> String {
        let figure = self.figure().and(self.framed());
        figure.map(|figure| figure.address()).unwrap_or_default()
    }

    /// The figure at an address of this page's.
    pub fn figure_at(&self, address: &str) -> Option<Figure> {
        let mut figure = Figure::parse(address).filter(|it| self.own.has_block(&it.block))?;
        if figure.run.is_some() != self.own.page_state.is_experiment(&figure.block) {
            return None;
        }
        if self.own.page_state.challenge(&figure.block).is_some() {
            let changes = &mut figure.changes;
            changes.seed = changes
                .values
                .drain(..)
                .next()
                .and_then(|it| it.parse().ok());
            if changes.actions.len() > 1 && self.game_pace(&figure.block).is_none() {
                changes.follow_up = changes.actions.split_off(1).join("\n");
            }
        }
        Some(figure)
    }
}
