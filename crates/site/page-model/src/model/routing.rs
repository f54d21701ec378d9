//! Gives an event to the session that draws the figure or to the learner's, and then shows the
//! picture that answers it.
//!
//! A move within a figure's own commands stays in the figure. Any other move first brings the
//! learner's run to the picture, so that it goes on from what they see.

use super::{Cause, Model, OPENING};
use crate::effect::{Change, Effect};
use crate::event::{
    CellEvent, ChallengeEvent, FigureEvent, Move, OpenEvent, PageEvent, PlayerEvent,
    PlaygroundEvent, QuestionEvent, RunEvent, SessionEvent, StoreEvent,
};
use crate::properties::Property;
use crate::session::{CellState, Figure, Moment, Task, is_exercise, is_program};
use crate::work::figures;

/// A line counts as finished after this pause in typing.
const TYPING_PAUSE_MS: u32 = 350;

/// After this many changes, a visit has work worth protecting even without a challenge.
const REAL_WORK: u64 = 30;

impl PageEvent {
    /// Whether it continues from what the learner sees, which in a paused film is not the run's position.
    #[must_use]
    pub fn starts_from_the_frame(&self) -> bool {
        match self {
            PageEvent::Session(event) => event.has(Property::StartsFromFrame),
            event => matches!(
                event,
                PageEvent::Figure(FigureEvent::Touch(_) | FigureEvent::Slide(_))
            ),
        }
    }
}

impl Model {
    pub(super) fn on_session(&mut self, event: SessionEvent) {
        let Some(event) = self.within_point_run(event) else {
            return;
        };
        let change = match event {
            // Saving must not cost a render.
            SessionEvent::Store(_) => return self.own.update(event),
            SessionEvent::Move(_) | SessionEvent::Player(PlayerEvent::Pause) => Change::Frame,
            _ => Change::Page,
        };
        let cue = self.cue_of(&event);
        match &event {
            SessionEvent::Challenge(ChallengeEvent::Try(id)) => self.hold_game(id),
            SessionEvent::Challenge(
                ChallengeEvent::EditAttempt(id, _) | ChallengeEvent::RestoreAttempt(id),
            ) => {
                self.restart_game(id);
                self.typed.retain(|typed| typed != id);
                self.typed.push(id.clone());
            }
            SessionEvent::Run(RunEvent::StartOver) => self.boards.clear(),
            SessionEvent::Playground(PlaygroundEvent::Arrive(_, clock)) => {
                self.allows_running = clock.is_running()
            }
            SessionEvent::Playground(PlaygroundEvent::Enter(_)) => self.resume_playground(),
            _ => {}
        }
        let is_judging = event.has(Property::Judges);
        let keeps_slot = self.keeps_slot(&event);
        let touches = self.reader.touches;
        self.note_effects(&event);
        match event {
            SessionEvent::Run(RunEvent::Undo) if self.can_undo() => self.undo(),
            SessionEvent::Run(RunEvent::BackToLesson) => self.back_to_lesson(),
            SessionEvent::Cell(CellEvent::Run(cell)) => self.run_cell(cell),
            SessionEvent::Playground(PlaygroundEvent::Gesture(script, replaces)) => {
                self.gesture(script, replaces);
                self.note_playground_drag();
            }
            SessionEvent::Move(Move::First) => self.update_own(event),
            // Any other move would stop the figure's commands halfway, and leave a result that it never has.
            SessionEvent::Move(_) | SessionEvent::Player(PlayerEvent::PlayOrPause)
                if self.is_drawing() =>
            {
                return;
            }
            event if self.stays_in_figure(&event) => {
                self.shown_mut().update(event);
                self.reader.note_touch();
            }
            event => self.update_own(event),
        }
        if !keeps_slot && self.reader.touches != touches {
            self.enter_staged_slot();
        }
        self.render(change);
        self.film(cue, is_judging);
    }

    /// Keeps the player to the run behind a point of a chart, which has no place in the learner's.
    /// `None` if the event would leave that run, or would undo a command that is out of sight.
    fn within_point_run(&self, event: SessionEvent) -> Option<SessionEvent> {
        let Some(drawing) = self.drawing().filter(|_| self.shows_point_run()) else {
            return Some(event);
        };
        let seek = |position: usize| SessionEvent::Move(Move::Seek(position.max(drawing.start)));
        match event {
            SessionEvent::Move(Move::First) => Some(seek(0)),
            SessionEvent::Move(Move::Seek(position)) => Some(seek(position)),
            SessionEvent::Move(_) | SessionEvent::Player(PlayerEvent::PlayOrPause) => {
                self.stays_in_figure(&event).then_some(event)
            }
            SessionEvent::Run(RunEvent::Undo) => self.can_undo().then_some(event),
            // A link has brought the run, and the playground's opening would take the stage from it.
            SessionEvent::Playground(PlaygroundEvent::Arrive(..)) => None,
            event => Some(event),
        }
    }

    /// Adds what the page must do about an event, besides showing its result.
    fn note_effects(&mut self, event: &SessionEvent) {
        use OpenEvent::{BringBack, Import, Keep, Open};
        let state = &self.own.page_state;
        self.effects.push(match event {
            SessionEvent::Challenge(ChallengeEvent::Try(id)) => {
                let judge = is_program(&state.lesson, id).then(|| Effect::StartJudge(id.clone()));
                return self
                    .effects
                    .extend(judge.into_iter().chain([Effect::Persist]));
            }
            SessionEvent::Challenge(ChallengeEvent::Dismissed(id)) => Effect::StopJudge(id.clone()),
            SessionEvent::Challenge(ChallengeEvent::EditAttempt(id, text)) => {
                let pause = if text.ends_with('\n') {
                    0
                } else {
                    TYPING_PAUSE_MS
                };
                Effect::Debounce(FigureEvent::Preview(id.clone()).into(), pause)
            }
            SessionEvent::Cell(CellEvent::Run(_))
            | SessionEvent::Playground(PlaygroundEvent::Enter(_))
                if state.work.revision >= REAL_WORK =>
            {
                Effect::Persist
            }
            SessionEvent::Open(Open(_) | Import(_) | Keep(_) | BringBack)
            | SessionEvent::Run(RunEvent::StartOver) => Effect::ForgetChecks,
            SessionEvent::Player(
                PlayerEvent::Explain(_) | PlayerEvent::Trace | PlayerEvent::Close,
            ) => Effect::CloseNumbers,
            SessionEvent::Player(PlayerEvent::TurnAxis) => Effect::OpenTimeline,
            _ => return,
        });
    }

    /// The run goes back to where it left the lesson's, which is above an edited cell. The picture stays with that cell.
    fn back_to_lesson(&mut self) {
        let block = self.staged().map(|figure| figure.block);
        self.update_own(SessionEvent::Run(RunEvent::BackToLesson));
        let state = &self.own.page_state;
        let is_edited = |id: &String| {
            state
                .work
                .cells
                .iter()
                .any(|it| it.id == *id && !it.is_original())
        };
        if let Some(cell) = block.filter(|id| is_edited(id) && state.lesson.block(id).is_some()) {
            self.show_for_learner(Some(Figure::of(&cell, Moment::After)));
        }
    }

    /// Runs a cell, and records how long its synchronous part took.
    fn run_cell(&mut self, cell: usize) {
        let host = self.own.setup.host;
        let start = host.now();
        if !self.runs_figure(cell) {
            self.update_own(SessionEvent::Cell(CellEvent::Run(cell)));
        }
        let took = CellEvent::Took(cell, host.now() - start);
        self.own.update(SessionEvent::Cell(took));
    }

    /// Gives a block or a figure the text of an earlier version, or of a button.
    pub(super) fn replace(&mut self, block: String, text: String) {
        if figures::is_item(&block) {
            return self.restore_figure(&text);
        }
        let state = &self.own.page_state;
        let edit = match state.work.cells.iter().position(|cell| cell.id == block) {
            _ if state.text_of(&block) == Some(&text) => return,
            Some(cell) => SessionEvent::Cell(CellEvent::Edit(cell, text)),
            None if state.is_experiment(&block) => SessionEvent::Experiment(block.clone(), text),
            None => SessionEvent::Challenge(ChallengeEvent::EditAttempt(block.clone(), text)),
        };
        self.on_session(SessionEvent::Store(StoreEvent::Replacing(block)));
        self.on_session(edit);
    }

    fn stays_in_figure(&self, event: &SessionEvent) -> bool {
        let Some(drawing) = self.drawing() else {
            return false;
        };
        let player = &self.shown().player;
        match event {
            SessionEvent::Player(
                PlayerEvent::Explain(_) | PlayerEvent::Trace | PlayerEvent::Close,
            ) => true,
            _ if drawing.is_plain => false,
            SessionEvent::Move(Move::Seek(position)) => *position >= drawing.start,
            SessionEvent::Move(Move::Back | Move::PreviousStep) => {
                player.position() > drawing.start
            }
            SessionEvent::Move(Move::Next | Move::NextStep | Move::Last)
            | SessionEvent::Player(PlayerEvent::PlayOrPause) => player.position() < player.len(),
            SessionEvent::Move(Move::Tick) => true,
            _ => false,
        }
    }

    /// Sends an event to the learner's session, and shows the picture that answers it.
    pub(super) fn update_own(&mut self, event: SessionEvent) {
        if self.starts_from_the_picture(&event) {
            self.catch_up(&event);
        }
        if event.has(Property::ReachesFigure) && self.figure().is_some() {
            self.shown_mut().update(event.clone());
        }
        if let SessionEvent::Cell(
            CellEvent::Edit(cell, _) | CellEvent::Restore(cell) | CellEvent::Unrestore(cell),
        ) = event
        {
            self.forget_drag(cell);
        }
        let response = self.response_to(&event);
        let outline = self.outline();
        let is_import = matches!(event, SessionEvent::Open(OpenEvent::Import(_)));
        let work = is_import.then(|| self.own.saved_work());
        self.own.update(event);
        let has_moved = self.outline() != outline;
        let has_figure = self.figure().is_some();
        match response {
            // The last good picture stays until the next preview.
            Response::Typing(id) if self.figure().is_some_and(|it| it.block == id) => {
                self.drop_link(&id);
                self.reader.note_touch();
            }
            Response::Task(id) | Response::Typing(id) => self.show_task(&id),
            // Another tab's work leaves the stage to a figure, and a file without news to anything.
            Response::Merge if has_figure => self.refresh(),
            Response::Work if work.is_some_and(|it| it == self.own.saved_work()) => {}
            Response::Merge if has_moved => self.show_for_learner(self.left_figure()),
            Response::Merge => self.show(self.left_figure()),
            Response::Replay if has_figure => {}
            Response::Work | Response::Replay => {
                self.show_for_learner(self.left_figure());
                self.enter_game();
                self.reader.cause = Cause::SavedWork;
                self.reader.stopped_at = self.staged().map(|figure| figure.block);
            }
            Response::Run => self.show_for_learner(None),
            Response::RunIfMoved if has_moved => self.show_for_learner(None),
            Response::RunIfMoved => {}
        }
    }

    /// How the stage responds to an event that is about to be applied.
    fn response_to(&self, event: &SessionEvent) -> Response {
        use ChallengeEvent::{EditAttempt, RestoreAttempt, Try, WorkOn};
        use QuestionEvent::{Answer, Forget, Reveal, Review};
        let state = &self.own.page_state;
        // An exercise has the workbench.
        let is_drawn = |id: &str| self.own.has_block(id) && !is_exercise(&state.lesson, id);
        match (event, self.own.task()) {
            (SessionEvent::Challenge(EditAttempt(id, _)), _) if is_drawn(id) => {
                Response::Typing(id.clone())
            }
            (SessionEvent::Question(Answer(id, _) | Reveal(id) | Forget(id)), _)
            | (SessionEvent::Challenge(RestoreAttempt(id) | Try(id)), _)
                if is_drawn(id) =>
            {
                Response::Task(id.clone())
            }
            (SessionEvent::Ran(_) | SessionEvent::Run(RunEvent::Halt), Some(Task::Cell(id, _)))
                if state.challenge(id).is_some() && is_drawn(id) =>
            {
                Response::Task(id.clone())
            }
            (SessionEvent::Ran(_), Some(Task::Work(_))) => Response::Replay,
            (SessionEvent::Open(OpenEvent::Kept(_)), _) => Response::Merge,
            (SessionEvent::Open(OpenEvent::Open(_) | OpenEvent::Import(_)), _) => Response::Work,
            (SessionEvent::Run(RunEvent::Halt | RunEvent::Act(_)), _) => Response::RunIfMoved,
            (SessionEvent::Run(_) | SessionEvent::Open(_), _)
            | (SessionEvent::Cell(CellEvent::Run(_) | CellEvent::Fix(..)), _)
            | (SessionEvent::Challenge(Try(_) | WorkOn(_)), _)
            | (SessionEvent::Question(Review(_)), _) => Response::Run,
            _ => Response::RunIfMoved,
        }
    }

    /// What changes when an event moves the learner's run, or the cells that a figure counts.
    fn outline(&self) -> (usize, usize, Option<String>, bool, usize) {
        let own = &self.own;
        (
            own.player.current(),
            own.player.position(),
            own.page_state.working.clone(),
            own.background_run.is_some(),
            own.page_state.work.cells.len(),
        )
    }

    /// What the learner has left in the figure at which their run stands, if anything.
    fn left_figure(&self) -> Option<Figure> {
        let own = &self.own;
        let home = own
            .own_figure()
            .filter(|_| own.background_run.is_none())
            // Work that stands at an attempt opens there, even without its verdict.
            .filter(|it| it.branch.is_none() || own.page_state.challenge(&it.block).is_none())?;
        own.figure_of(&home.block, Moment::After)
            .filter(|it| !it.changes.is_empty())
    }

    /// Draws the figure again, because the work has changed under it.
    fn refresh(&mut self) {
        if let Some(figure) = self.figure() {
            let slot = if self.is_previewing() {
                OPENING
            } else {
                &figure.block
            };
            self.show(self.figure_for(slot, figure.moment));
        }
    }

    fn starts_from_the_picture(&self, event: &SessionEvent) -> bool {
        match event {
            // An old action far above must not change the result that you see. An edit is meant to.
            SessionEvent::Cell(CellEvent::Run(cell)) => {
                let above = &self.own.page_state.work.cells[..=*cell];
                above.iter().all(CellState::is_original) && !self.is_previewing()
            }
            event => event.has(Property::StartsFromPicture),
        }
    }

    /// Brings the learner's run to the picture, from which an event goes on.
    fn catch_up(&mut self, event: &SessionEvent) {
        if let SessionEvent::Question(QuestionEvent::Pointing(Some(id))) = event
            && self.own.has_block(id)
        {
            let question = self.own.drawing_of(&Figure::of(id, Moment::Before));
            self.own.catch_up(&question.figure, question.origin);
        } else if let Some(drawing) = self.drawing().cloned() {
            let position = self.shown().player.position();
            let position = if position <= drawing.start {
                position.min(drawing.origin)
            } else {
                drawing.origin
            };
            self.own.catch_up(&drawing.figure, position);
        }
        self.show_for_learner(None);
    }
}

/// What the stage shows after an event of the learner's session.
enum Response {
    /// The figure of this prediction or challenge.
    Task(String),
    /// That of this challenge, whose answer is being typed.
    Typing(String),
    /// Its present block, with what another tab has done there.
    Merge,
    /// The place at which opened work stands.
    Work,
    /// The same after a long replay, unless the reader has gone on meanwhile.
    Replay,
    /// Their run.
    Run,
    /// Their run, if the event has moved it.
    RunIfMoved,
}
