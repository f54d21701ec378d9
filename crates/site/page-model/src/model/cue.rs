//! Which events start a film, and of which commands.

use std::ops::Range;

use super::Model;
use crate::effect::Effect;
use crate::event::{
    CellEvent, ChallengeEvent, Move, NoticeEvent, OpenEvent, PlayerEvent, PlaygroundEvent,
    QuestionEvent, RunEvent, SessionEvent,
};
use crate::session::{Clock, Drawing, GuideMessage, Session, Task};

/// What follows the film in progress, which an event has ended.
#[derive(Clone, Debug, PartialEq)]
pub enum Cue {
    /// No film.
    End,
    /// The film of one command, if the run has moved on from this position.
    Command(usize),
    /// The film of the commands after this position.
    Since(usize),
    /// The film of the step with this name, if the run has reached it.
    Step(String),
    /// The film of this many commands, the last before the position.
    Last(usize),
}

impl Model {
    /// The cue of an event that is about to be applied; `None` if a film goes on playing.
    pub(super) fn cue_of(&self, event: &SessionEvent) -> Option<Cue> {
        use ChallengeEvent::{Hint, Judged, Judging, Try};
        use SessionEvent::{Cell, Challenge, Player, Playground, Question};
        let position = self.shown().player.position();
        Some(match event {
            SessionEvent::Move(Move::Next | Move::Tick) => Cue::Command(position),
            SessionEvent::Move(Move::NextStep)
            | SessionEvent::Run(RunEvent::Act(_))
            | Playground(PlaygroundEvent::Enter(_)) => Cue::Since(position),
            Cell(CellEvent::Run(cell) | CellEvent::Fix(cell, ..)) => {
                Cue::Step(self.own.page_state.work.cells[*cell].id.clone())
            }
            // A run that you have watched is judged at once.
            Challenge(Try(id)) if self.shows_judged_answer(id) => Cue::End,
            Challenge(Try(id))
            | Question(QuestionEvent::Answer(id, _) | QuestionEvent::Reveal(id)) => {
                Cue::Step(id.clone())
            }
            SessionEvent::Ran(_) => match self.own.task() {
                Some(Task::Cell(id, _)) if self.shows_judged_answer(id) => Cue::End,
                Some(Task::Cell(id, _)) => Cue::Step(id.clone()),
                Some(Task::Input) => Cue::Since(position),
                _ => Cue::End,
            },
            Player(PlayerEvent::Skip | PlayerEvent::Beside(_) | PlayerEvent::Explain(_)) => {
                Cue::End
            }
            Player(_)
            | Cell(CellEvent::Edit(..) | CellEvent::Whole(_))
            | Question(QuestionEvent::Skip(_))
            | Challenge(Hint(_) | Judging(..) | Judged(..))
            | Playground(PlaygroundEvent::Guide(GuideMessage::Judge))
            | SessionEvent::Open(OpenEvent::Kept(_))
            | SessionEvent::Notice(NoticeEvent::Notice(_))
            | SessionEvent::Experiment(..)
            | SessionEvent::Reparse => return None,
            _ => Cue::End,
        })
    }

    /// Has the page play the film of a cue, at once or when the figure has been drawn.
    pub(super) fn film(&mut self, cue: Option<Cue>, is_judging: bool) {
        let Some(mut cue) = cue else {
            return;
        };
        let is_judged = is_judging && self.figure().is_none() && self.staged_challenge().is_some();
        if self.figure().is_some() && is_judging {
            // A program's verdict has no run, and neither has a long attempt yet.
            cue = Cue::End;
        } else if self.is_drawing() {
            self.awaited_film = Some(std::mem::replace(&mut cue, Cue::End));
        }
        self.effects.push(Effect::Film { cue, is_judged });
    }

    /// The commands to film, now that the cue's event has been applied.
    pub fn filmed(&self, cue: Cue, has_panel: bool) -> Option<Range<usize>> {
        let session = self.shown();
        let position = session.player.position();
        let step = session.current_step();
        let step = step.filter(|_| session.background_run.is_none())?;
        // The complete drawing only cross-fades, which would just delay a single command or a running clock.
        let is_worth_it = has_panel || matches!(self.clock(), Clock::Absent | Clock::Paused);
        let is_latest = |name: &str| session.steps_begun().next() == Some(name);
        let range = match cue {
            Cue::Command(from) if has_panel => from..position,
            Cue::Since(from) => from..position,
            Cue::Last(count) => position.saturating_sub(count).max(session.step_start())..position,
            Cue::Step(name) if is_latest(&name) && !session.has_failed(&name) => step,
            _ => return None,
        };
        (is_worth_it && !range.is_empty()).then_some(range)
    }
}

impl Session {
    /// Whether a cell or an attempt did not parse, so that the step of its name is an earlier run.
    fn has_failed(&self, id: &str) -> bool {
        let state = &self.page_state;
        let cell = state.work.cells.iter().find(|cell| cell.id == id);
        let attempt = state.work.attempts.get(id);
        cell.is_some_and(|it| it.failure.is_some())
            || attempt.is_some_and(|it| it.failure.is_some())
    }

    /// The current step, up to the current position. Two runs side by side have no film.
    pub fn current_step(&self) -> Option<Range<usize>> {
        let state = &self.page_state;
        let position = self.player.position();
        let step_start = self.step_start();
        // The step before a challenge is no part of its starting state.
        let is_start =
            |it: &Drawing| it.start == position && state.challenge(&it.figure.block).is_some();
        let is_alone =
            state.playback.beside.is_none() && !state.drawing.as_ref().is_some_and(is_start);
        // The world before a lesson's first command is a default that the text never mentions.
        let is_opening = step_start == 0 && position > 1 && !state.lesson.laboratory;
        let mut start = if is_opening { 1 } else { step_start };
        let drawing = state.drawing.as_ref().filter(|it| it.start == step_start);
        let setup = self.steps_begun().next().map_or(0, |id| self.setup_of(id));
        let after_setup = step_start + setup.max(drawing.map_or(0, |it| it.setup));
        if after_setup < position {
            start = start.max(after_setup);
        }
        (position > 0 && is_alone).then_some(start..position)
    }
}
