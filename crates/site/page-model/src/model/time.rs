//! The clock of the picture on the stage. A playground's time goes into the learner's run, a cell's into
//! its figure, and a challenge's into the answer.

use lesson::{Focus, Pace};

use super::board::Gesture;
use super::{Cue, Model};
use crate::effect::{Change, Effect};
use crate::event::{ChallengeEvent, ClockEvent, Move, PlaygroundEvent, SessionEvent};
use crate::session::{Changes, Clock, Figure, Moment};

/// Real and simulated milliseconds between two ticks of a world that has `World::idle`.
const TICK_MS: u32 = 200;

/// At a high speed, several beats share an event, so that there are at least this many milliseconds between two.
const INTERVAL_MIN_MS: f64 = 100.0;

impl Model {
    /// The clock, if the picture on the stage has one.
    pub fn clock(&self) -> Clock {
        let state = &self.own.page_state;
        if let Some(id) = self.running_game() {
            return self.board(&id).map_or(Clock::Held, |it| it.clock);
        }
        let is_lesson = !state.lesson.laboratory;
        let is_paced = self.own.setup.pace.is_some() && (is_lesson || state.lesson.is_blank());
        match state.playback.clock {
            _ if state.is_embedded || state.reviewing.is_some() => Clock::Absent,
            _ if self.shows_point_run() => Clock::Absent,
            _ if is_lesson && self.running_figure().is_none() => Clock::Absent,
            // Nothing moves in a link, saved work or an example until you ask for it.
            Clock::Absent if is_paced => Clock::Paused,
            clock => clock,
        }
    }

    /// The figure on the stage, if its cell has `clock=runs`.
    fn running_figure(&self) -> Option<Figure> {
        let own = &self.own;
        let is_cell = |it: &&Focus| own.page_state.challenge(&it.block).is_none();
        let cell = own
            .staging()
            .blocks()
            .iter()
            .filter(|it| it.has_clock())
            .find(is_cell)?;
        own.setup.pace?;
        let is_result = |it: &Figure| it.block == cell.block && it.moment == Moment::After;
        let figure = self.staged().filter(is_result)?;
        (figure.branch.is_none() && own.page_state.playback.pointing.is_none()).then_some(figure)
    }

    /// The pace of a challenge with `clock=runs`.
    pub(super) fn game_pace(&self, id: &str) -> Option<Pace> {
        let focus = self.own.staging().of(id).filter(|it| it.has_clock());
        focus
            .and(self.commands_challenge(id))
            .and(self.own.setup.pace)
    }

    /// The challenge on the stage, if time can go on from the learner's answer.
    fn running_game(&self) -> Option<String> {
        let id = self.answered()?;
        self.game_pace(&id)?;
        let is_answer = self.figure()?.moment == Moment::Before && !self.shows_link();
        (is_answer && self.own.can_preview(&id)).then_some(id)
    }

    /// The text of an answer, with the beats that have passed since it was written.
    pub fn answer_so_far(&self, id: &str) -> String {
        let text = self.attempt_text(id).to_owned();
        match self.game_pace(id).zip(self.board(id)) {
            Some((pace, board)) if board.beats > 0 => {
                pace.joined(&[text, pace.command(board.beats)])
            }
            _ => text,
        }
    }

    /// Stops a challenge's clock, and writes its beats into the answer.
    pub(super) fn hold_game(&mut self, id: &str) {
        if self.board(id).is_some_and(|it| it.beats > 0) {
            let text = self.answer_so_far(id);
            if let Some(latest) = self.latest_addition(id) {
                self.additions[latest][2].clone_from(&text);
            }
            let edit = ChallengeEvent::EditAttempt(id.to_owned(), text);
            self.own.update(SessionEvent::Challenge(edit));
        }
        self.restart_game(id);
    }

    /// Forgets the beats and the gesture of an answer that is about to change. Time waits for the next move.
    pub(super) fn restart_game(&mut self, id: &str) {
        if let Some(board) = self.boards.iter_mut().find(|it| it.id == id) {
            (board.beats, board.gesture) = (0, None);
            if board.clock.is_running() {
                board.clock = Clock::Held;
            }
        }
    }

    fn pass_in_game(&mut self, id: &str, beats: u64, ms: u32) {
        let board = self.board_mut(id);
        board.beats += beats;
        board.clock = board.clock.after(ms.into());
        // Waiting alone is no move.
        let attempt = &self.own.page_state.work.attempts[id];
        if attempt.text != attempt.start {
            self.note_gesture(id, Gesture::Move);
        }
        self.show(self.figure_of(id, Moment::After));
    }

    /// Whether time can go on from the picture: it has a clock, and you have not rewound it.
    pub fn is_live(&self) -> bool {
        if self.clock() == Clock::Absent {
            return false;
        }
        let shown = self.shown();
        let end = match (self.drawing(), self.running_figure()) {
            (Some(drawing), _) if drawing.is_plain => Some(drawing.origin),
            (None, Some(figure)) => shown.range_of(&figure.block).map(|step| step.end),
            _ => Some(shown.player.len()),
        };
        end == Some(shown.player.position()) && !shown.page_state.playback.playing
    }

    /// Whether the clock gives an action the time that it needs. In a paused figure of a lesson, the action brings its own.
    pub fn supplies_time(&self) -> bool {
        match self.clock() {
            Clock::Absent => false,
            _ if self.own.page_state.lesson.laboratory => {
                self.own.setup.pace.is_some() && self.own.is_by_hand()
            }
            Clock::Paused => self.running_game().is_some(),
            Clock::Held | Clock::Running(_) => true,
        }
    }

    /// If a lesson's picture runs on from an action: a number that tells that action from others, and the milliseconds since.
    pub fn since_action(&self) -> Option<(u64, u64)> {
        let has_acted = !self.own_changes().is_empty();
        match self.clock() {
            Clock::Running(ms) if has_acted => Some((self.own.page_state.work.revision, ms)),
            _ => None,
        }
    }

    /// Whether time is passing by itself.
    pub fn is_running(&self) -> bool {
        self.clock().is_running() && self.is_live()
    }

    /// The milliseconds between two events of the timer at a speed.
    pub fn interval_ms(&self, speed: f64) -> u32 {
        self.own.setup.pace.map_or(TICK_MS, |pace| {
            let each = f64::from(pace.ms) / speed;
            (each * beats(each)) as u32
        })
    }

    pub(super) fn on_clock(&mut self, event: ClockEvent) {
        match event {
            ClockEvent::Pass(speed) => self.pass(speed),
            ClockEvent::Step if !self.is_live() => self.on_session(SessionEvent::Move(Move::Next)),
            ClockEvent::Step => {
                self.film(Some(Cue::End), false);
                self.on_clock(ClockEvent::Set(Clock::Running(0)));
                self.pass(1.0);
                self.on_clock(ClockEvent::Set(Clock::Paused));
            }
            ClockEvent::Set(clock) => {
                match self.running_game() {
                    Some(id) => self.board_mut(&id).clock = clock,
                    None => self.own.page_state.playback.clock = clock,
                }
                self.render(Change::Page);
            }
        }
    }

    fn pass(&mut self, speed: f64) {
        if !self.is_running() || self.shown().background_run.is_some() {
            return;
        }
        let Some(pace) = self.own.setup.pace else {
            self.own.elapse((f64::from(TICK_MS) * speed) as u64);
            return self.render(Change::Page);
        };
        if self.figure().is_none() {
            self.show(self.running_figure());
        }
        let ms = self.interval_ms(speed);
        let beats = beats(f64::from(pace.ms) / speed) as u64;
        if let Some(id) = self.running_game() {
            self.pass_in_game(&id, beats, ms);
        } else {
            let is_accepted = self.shown_mut().pass(pace, beats);
            let clock = &mut self.own.page_state.playback.clock;
            *clock = if is_accepted {
                clock.after(ms.into())
            } else {
                Clock::Paused
            };
        }
        self.render(Change::Frame);
        self.effects.push(Effect::Beat(ms));
    }

    /// A lesson's clock goes on when the learner acts, unless they have paused it.
    pub(super) fn release_clock(&mut self) {
        let clock = &mut self.own.page_state.playback.clock;
        if matches!(clock, Clock::Held | Clock::Running(_)) {
            *clock = Clock::Running(0);
        }
    }

    /// Lets the next move start the clock of a playground that has opened saved work or a link.
    pub(super) fn resume_playground(&mut self) {
        let is_paced = self.own.setup.pace.is_some() && self.own.is_by_hand();
        let clock = &mut self.own.page_state.playback.clock;
        if self.allows_running && is_paced && *clock == Clock::Absent {
            *clock = Clock::Held;
        }
    }

    /// Sends a gesture to a playground. The beats before it become one command.
    pub(super) fn gesture(&mut self, script: String, replaces: usize) {
        self.resume_playground();
        let pace = self.own.setup.pace;
        if let Some(pace) = pace.filter(|_| replaces == 0 && self.is_live()) {
            self.own.merge_time(pace, 2);
        }
        let gesture = PlaygroundEvent::Gesture(script, replaces);
        self.update_own(SessionEvent::Playground(gesture));
    }

    /// Whether a figure's action only lets beats pass.
    pub(super) fn is_time(&self, action: &str) -> bool {
        let pace = self.own.setup.pace;
        pace.is_some_and(|pace| pace.beats(action).is_some())
    }

    /// The changes of the figure on the stage, without the time that has passed since its last action.
    pub fn own_changes(&self) -> Changes {
        let changes = self.figure().map(|figure| figure.changes.clone());
        let mut changes = changes.unwrap_or_default();
        if self.running_figure().is_some() {
            while changes.actions.pop_if(|it| self.is_time(it)).is_some() {}
        }
        changes
    }
}

/// How many beats share an event, if each takes this many milliseconds.
fn beats(each_ms: f64) -> f64 {
    (INTERVAL_MIN_MS / each_ms).ceil()
}
