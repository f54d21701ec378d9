//! The answer to a challenge, as the picture writes it: each gesture adds its commands to the text.

use lesson::ChallengeKind;

use super::board::Gesture;
use super::{Cue, Model, Standing};
use crate::effect::{Change, Effect};
use crate::event::{ChallengeEvent, SessionEvent, Slide, StoreEvent};
use crate::session::{Clock, Moment};

impl Model {
    /// The challenge whose answer the picture writes. An embedded page has no editor.
    pub(super) fn answered(&self) -> Option<String> {
        let is_embedded = self.own.page_state.is_embedded;
        self.staged_challenge().filter(|_| !is_embedded)
    }

    /// Whether the picture may offer an action. In a challenge, the rules decide, and an open
    /// case lets you only look.
    pub fn allows(&self, script: &str) -> bool {
        if let Some((practice, _, Standing::Open)) = self.practice()
            && !practice.case.inspections.is_empty()
        {
            let verb = script.split(' ').next().unwrap_or_default();
            return practice.case.inspections.contains(&verb);
        }
        let id = self.answered();
        let Some(challenge) = id.and_then(|id| self.own.page_state.challenge(&id)) else {
            return true;
        };
        let world_type = self.own.world_type();
        let commands = world_type.parse_script(script).unwrap_or_default();
        matches!(challenge.work, ChallengeKind::Commands { .. })
            && world_type.allows(challenge, &commands)
    }

    pub(super) fn attempt_text(&self, id: &str) -> &str {
        &self.own.page_state.work.attempts[id].text
    }

    /// Adds an action. Its film goes on from the previous move, and the goals wait for its end.
    pub(super) fn make_answer_move(&mut self, id: &str, script: String) {
        let challenge = self.own.page_state.challenge(id);
        let start = challenge.map_or(0, |it| self.own.start_of(it));
        let from = start
            + self
                .own
                .world_type()
                .commands(&self.answer_so_far(id))
                .len();
        let slide = Slide {
            script,
            ..Slide::default()
        };
        self.add_to_answer(id, &slide);
        self.note_gesture(id, Gesture::Move);
        self.render(Change::Page);
        if self.is_drawing() {
            self.film(Some(Cue::Since(from)), false);
        } else {
            let (cue, is_judged) = (Cue::Since(from), true);
            self.effects.push(Effect::Film { cue, is_judged });
        }
    }

    pub(super) fn add_to_answer(&mut self, id: &str, slide: &Slide) {
        let before = self.answer_so_far(id);
        let commands = self.own.world_type().commands(&before);
        let first = commands.len().checked_sub(slide.replaces);
        let first = first.and_then(|at| commands.get(at));
        let replaced = first.filter(|it| before[it.start..].starts_with(&slide.prefix));
        let kept = before[..replaced.map_or(before.len(), |it| it.start)].trim_end();
        let after = format!("{kept}\n{}", slide.script).trim().to_owned();
        // One Undo takes back a whole drag.
        match self.latest_addition(id).filter(|_| replaced.is_some()) {
            Some(latest) => self.additions[latest][2].clone_from(&after),
            None => self.additions.push([id.to_owned(), before, after.clone()]),
        }
        let was_paused = self.board_mut(id).clock == Clock::Paused;
        self.write_attempt(id, after);
        if !was_paused {
            self.board_mut(id).clock = Clock::Running(0);
        }
    }

    /// Sets the answer to a challenge, and shows it at once.
    pub(super) fn write_attempt(&mut self, id: &str, text: String) {
        self.restart_game(id);
        let edit = ChallengeEvent::EditAttempt(id.to_owned(), text);
        self.own.update(SessionEvent::Challenge(edit));
        self.show_task(id);
    }

    /// Shows a typed answer. Returns the cue of its film, unless the picture stays as it is.
    pub(super) fn preview(&mut self, id: &str) -> Option<Cue> {
        let before = self.figure().cloned();
        let is_staged = self.staged_challenge().as_deref() == Some(id);
        if is_staged && self.figure_of(id, Moment::After) != before {
            self.show_task(id);
        }
        (self.figure() != before.as_ref()).then_some(Cue::Last(1))
    }

    /// Shows the figure of a prediction or a challenge. A bad line keeps the last good picture.
    pub(super) fn show_task(&mut self, id: &str) {
        self.drop_link(id);
        let work = self.own.page_state.challenge(id).map(|it| &it.work);
        let is_bad =
            matches!(work, Some(ChallengeKind::Commands { .. })) && !self.own.can_preview(id);
        if is_bad && self.figure().is_some_and(|it| it.block == id) {
            self.reader.note_touch();
        } else {
            self.show_for_learner(self.figure_of(id, Moment::After));
        }
    }

    /// The index of the action that has given a challenge its present text.
    pub(super) fn latest_addition(&self, id: &str) -> Option<usize> {
        let latest = self.additions.iter().rposition(|[of, ..]| of == id)?;
        (self.additions[latest][2] == self.attempt_text(id)).then_some(latest)
    }

    pub(super) fn undo_addition(&mut self, id: &str) {
        let before = match self.latest_addition(id) {
            Some(latest) => std::mem::take(&mut self.additions.remove(latest)[1]),
            None => {
                let before = self.before_saved_move(id).expect("`can_undo` has seen it");
                // It may have been typed.
                self.own
                    .update(SessionEvent::Store(StoreEvent::Replacing(id.to_owned())));
                before
            }
        };
        self.write_attempt(id, before);
    }

    /// An answer from an earlier visit without its last move: a command, and the time that has passed since.
    pub(super) fn before_saved_move(&self, id: &str) -> Option<String> {
        let attempt = &self.own.page_state.work.attempts[id];
        let is_playing = self.figure().is_some_and(|it| it.moment == Moment::Before);
        let is_saved = attempt.text != attempt.start && !self.typed.iter().any(|it| it == id);
        if !is_playing || !is_saved || self.shows_link() || self.commands_challenge(id).is_none() {
            return None;
        }
        let (text, draft) = (&attempt.text, attempt.start.trim_end());
        let commands = self.own.world_type().commands(text).into_iter();
        let is_beat = |command: &str| self.game_pace(id).is_some() && self.is_time(command);
        let mut moves = commands.filter(|at| !is_beat(&text[at.clone()]));
        let before = text[..moves.next_back()?.start].trim_end();
        // A slider changes the draft's own commands.
        Some(
            if before.len() <= draft.len() {
                &attempt.start
            } else {
                before
            }
            .to_owned(),
        )
    }
}
