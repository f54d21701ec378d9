//! A challenge that is judged while you play. Its picture is the run that the judge has played.
//!
//! ```text
//!   gesture ──> answer ──> figure: the answer, then the judge's commands
//!                 └──────> judge, in slices ──> goals ──all hold, and the gesture is over──> solved
//! ```
//!
//! The figure does not wait for the judge. It borrows the commands of the previous judgement, and
//! is drawn again if the new one has others.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::{AnyJudging, AnyWorld, Challenge, ChallengeKind, Focus, Judgement};

use super::{Cue, Model};
use crate::effect::{Change, Effect};
use crate::event::FigureEvent;
use crate::session::{Clock, Figure, Moment, VerdictSubject};
use crate::setup::SLICE_MS;

/// A judge that costs more takes over 100 ms, and so waits for its button.
const LIVE_COST_MAX: u64 = lesson::MAX_ATTEMPT_COST / 5;

/// A drag is over once its value has stayed for this long, so a sweep across the solution does not win.
pub(super) const REST_MS: u32 = 600;

/// What the page knows about a challenge that has been on the stage.
#[derive(Clone)]
pub(super) struct Board {
    pub(super) id: String,
    /// Whether a changed answer is judged without a button.
    pub(super) is_live: bool,
    /// Its draft, which decides the order of the goals.
    pub(super) start: Option<Rc<Judged>>,
    pub(super) latest: Option<Rc<Judged>>,
    /// What the goals showed before the latest answer. They stay until its film has ended.
    pub(super) before: Option<Rc<Judged>>,
    /// The same for the answer on the stage; `None` if its goals are not known.
    pub(super) shown: Option<Rc<Judged>>,
    answer: String,
    pending: Option<(String, Box<AnyJudging>)>,
    /// The challenge's initial world on each seed.
    starts: Rc<RefCell<Vec<AnyWorld>>>,
    pub(super) gesture: Option<Gesture>,
    /// The clock of a challenge with `clock=runs`, and its beats since the answer was last written.
    pub(super) clock: Clock,
    pub(super) beats: u64,
}

/// An answer, and what the judge says about it.
pub(super) struct Judged {
    answer: String,
    pub(super) judgement: Judgement,
}

/// The gesture that has made the answer, until the judge has spoken. Nothing else wins without a button.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Gesture {
    Dragging,
    Dragged,
    Move,
}

impl Board {
    fn judged(&self, answer: &str) -> Option<&Rc<Judged>> {
        let mut known = self.latest.iter().chain(&self.start);
        known.find(|it| it.answer == answer)
    }
}

impl Model {
    pub(super) fn board(&self, id: &str) -> Option<&Board> {
        self.boards.iter().find(|it| it.id == id)
    }

    pub(super) fn board_mut(&mut self, id: &str) -> &mut Board {
        let at = self.boards.iter().position(|it| it.id == id);
        let at = at.unwrap_or_else(|| {
            let focus = self.own.staging().of(id);
            self.boards.push(Board {
                id: id.to_owned(),
                is_live: !focus.is_some_and(Focus::is_judged_on_request),
                start: None,
                latest: None,
                before: None,
                shown: None,
                answer: String::new(),
                pending: None,
                starts: Rc::default(),
                gesture: None,
                clock: Clock::Held,
                beats: 0,
            });
            self.boards.len() - 1
        });
        &mut self.boards[at]
    }

    /// The challenge with this ID, unless it is a program's.
    pub(super) fn commands_challenge(&self, id: &str) -> Option<&Challenge> {
        let challenge = self.own.page_state.challenge(id);
        challenge.filter(|it| matches!(it.work, ChallengeKind::Commands { .. }))
    }

    /// Whether a changed answer to a challenge is judged without a button.
    pub fn is_judged_live(&self, id: &str) -> bool {
        let focus = self.own.staging().of(id);
        let is_live = || !focus.is_some_and(Focus::is_judged_on_request);
        self.commands_challenge(id).is_some()
            && self.board(id).map_or_else(is_live, |it| it.is_live)
    }

    /// Adds to the figure of an answer the beats that have passed, or else what the judge does afterwards.
    pub(super) fn played(&self, mut figure: Figure) -> Figure {
        let board = self.board(&figure.block);
        let Some(board) = board.filter(|_| figure.moment == Moment::Before) else {
            return figure;
        };
        if let Some(pace) = self.game_pace(&board.id) {
            // The film of a beat shows the last command.
            let beats = [board.beats.saturating_sub(1), board.beats.min(1)].into_iter();
            let beats = beats.filter(|it| *it > 0).map(|it| pace.command(it));
            figure.changes.actions.extend(beats);
            return figure;
        }
        let answer = self.answer_in(&figure);
        let judged = board.judged(&answer).or(board.latest.as_ref());
        if let Some(judged) = judged.filter(|it| self.shows_judge(board, &answer, &it.judgement)) {
            let Judgement {
                follow_up,
                evidence,
                ..
            } = &judged.judgement;
            if !follow_up.is_empty() {
                figure.changes.actions = vec![answer];
                figure.changes.follow_up.clone_from(follow_up);
            }
            if evidence.seed != self.own.page_state.lesson.seed {
                figure.changes.seed = Some(evidence.seed);
            }
        }
        figure
    }

    /// The learner's part of a challenge's figure.
    fn answer_in(&self, figure: &Figure) -> String {
        match self.game_pace(&figure.block) {
            Some(pace) => pace.joined(&figure.changes.actions),
            None => figure.changes.answer().unwrap_or_default().to_owned(),
        }
    }

    /// Whether the page shows what the judge makes of an answer.
    fn shows_judge(&self, board: &Board, answer: &str, judgement: &Judgement) -> bool {
        let (state, evidence) = (&self.own.page_state, &judgement.evidence);
        let (attempt, focus) = (
            &state.work.attempts[&board.id],
            self.own.staging().of(&board.id),
        );
        let was_tried = attempt.verdict_subject() == Some(VerdictSubject::Current);
        let is_asked = board.is_live || answer == attempt.start || was_tried;
        let challenge = state.challenge(&board.id).expect("it has a board");
        // Before your first move you need to see the start, and after a failed command its error.
        let is_at_start = answer.is_empty() && self.own.start_of(challenge) > 0;
        let has_error = evidence.first_error.is_some()
            && !judgement.verdict.solved
            && !focus.is_some_and(|it| it.expects_error);
        let is_same_run = judgement.follow_up.is_empty() && evidence.seed == state.lesson.seed;
        is_asked && !evidence.is_cut_short && (is_same_run || !is_at_start && !has_error)
    }

    /// How many of the picture's last commands are the judge's. A gesture goes before them.
    pub fn follow_up_len(&self) -> usize {
        let figure = self.figure().filter(|it| self.board(&it.block).is_some());
        figure.map_or(0, |it| {
            self.own.world_type().commands(&it.changes.follow_up).len()
        })
    }

    /// Whether the stage shows the judged run of the answer in the editor.
    pub(super) fn shows_judged_answer(&self, id: &str) -> bool {
        let shown = self.board(id).and_then(|it| it.shown.as_ref());
        self.figure().is_some_and(|it| it.block == id)
            && shown.is_some_and(|it| it.answer == self.answer_so_far(id))
    }

    /// Notes the gesture that has changed an answer.
    pub(super) fn note_gesture(&mut self, id: &str, gesture: Gesture) {
        self.board_mut(id).gesture = Some(gesture);
        if gesture == Gesture::Dragging {
            let rested = FigureEvent::Rested(id.to_owned());
            self.effects.push(Effect::Debounce(rested.into(), REST_MS));
        }
    }

    /// Notes that a drag is over.
    pub(super) fn note_rest(&mut self, id: &str) {
        self.state_goals.is_dragged = false;
        for board in self.boards.iter_mut().filter(|it| it.id == id) {
            board.gesture = board.gesture.and(Some(Gesture::Dragged));
        }
    }

    /// Judges the answer on the stage for a slice of time, and acts on the result once there is one.
    pub(super) fn follow_board(&mut self, id: &str) {
        let preview = self.figure().filter(|it| it.moment == Moment::Before);
        let preview = preview.cloned();
        let tried = self.attempt(id).filter(|_| preview.is_none());
        let is_tried = tried.is_some();
        let answer = match (&preview, tried) {
            (Some(figure), _) => self.answer_in(figure),
            (None, tried) => tried.map(|[answer, _]| answer).unwrap_or_default(),
        };
        let board = self.board_mut(id);
        if board.answer != answer {
            board.answer.clone_from(&answer);
            board.before.clone_from(&board.shown);
        }
        let draft = self.own.page_state.work.attempts[id].start.clone();
        if !self.judge(id, &draft) || !self.judge(id, &answer) {
            return self.effects.push(Effect::Yield(FigureEvent::Judge.into()));
        }
        let board = self.board(id).expect("it has just been judged");
        let is_given = is_tried || self.shows_link();
        let is_shown =
            |it: &&Rc<Judged>| is_given || self.shows_judge(board, &answer, &it.judgement);
        let shown = board.judged(&answer).filter(is_shown).cloned();
        let has_changed = shown.as_ref().map(Rc::as_ptr) != board.shown.as_ref().map(Rc::as_ptr);
        self.board_mut(id).shown.clone_from(&shown);
        if has_changed {
            self.render(Change::Frame);
        }
        if let Some(figure) = preview.filter(|_| !self.shows_link()) {
            self.redraw_judged(figure, &answer);
            self.end_gesture(id, shown);
        }
    }

    /// Returns whether the judge is done with an answer. One that it cannot take has no judgement.
    fn judge(&mut self, id: &str, answer: &str) -> bool {
        if self.board_mut(id).judged(answer).is_some() {
            return true;
        }
        let pending = self.board_mut(id).pending.take();
        let pending = pending.filter(|it| it.0 == answer).map(|it| it.1);
        let Some(mut judging) = pending.or_else(|| self.judging(id, answer)) else {
            return true;
        };
        let starts = self.board_mut(id).starts.clone();
        if starts.borrow().is_empty() {
            self.prepare_board(id);
        }
        let host = self.own.setup.host;
        let start = host.now();
        while judging.advance_from(&mut starts.borrow_mut()) {
            if host.now() - start > SLICE_MS {
                self.board_mut(id).pending = Some((answer.to_owned(), judging));
                return false;
            }
        }
        let wording = self.own.staging().of(id).map_or(&[][..], Focus::wording);
        let judged = Rc::new(Judged {
            answer: answer.to_owned(),
            judgement: judging.judgement(wording),
        });
        let board = self.board_mut(id);
        board.start.get_or_insert_with(|| judged.clone());
        board.latest = Some(judged);
        true
    }

    fn judging(&self, id: &str, answer: &str) -> Option<Box<AnyJudging>> {
        let (world_type, challenge) = (self.own.world_type(), self.commands_challenge(id)?);
        let commands = world_type.parse_script(answer).ok()?;
        let is_bearable = world_type.first_over_budget(challenge, &commands).is_none();
        let lesson = &self.own.page_state.lesson;
        let judging = AnyJudging::new(world_type, challenge, lesson, &commands).ok();
        judging.filter(|_| is_bearable).map(Box::new)
    }

    /// Takes the first seed's start from the lesson's own run, and sees whether the judge is quick enough.
    fn prepare_board(&mut self, id: &str) {
        let challenge = self.commands_challenge(id).expect("it is being judged");
        let (ChallengeKind::Commands { solution, .. } | ChallengeKind::Program { solution, .. }) =
            &challenge.work;
        let cost = self.judging(id, solution).map(|it| it.cost_from_start());
        let world = self.own.script.world_at(0, self.own.start_of(challenge));
        let board = self.board_mut(id);
        board.starts.borrow_mut().push(world);
        board.is_live &= cost.is_none_or(|cost| cost <= LIVE_COST_MAX);
    }

    /// Draws the figure again if the judge has played another run than it shows.
    fn redraw_judged(&mut self, figure: Figure, answer: &str) {
        if self.game_pace(&figure.block).is_some() {
            return;
        }
        let mut bare = Figure::of(&figure.block, Moment::Before);
        let answer = Some(answer.to_owned()).filter(|it| !it.is_empty());
        bare.changes.actions.extend(answer);
        let judged = self.played(bare);
        if judged.changes != figure.changes {
            self.show(Some(judged));
            self.render(Change::Frame);
        }
    }

    /// A gesture that reaches every goal solves the challenge. A drag that does not plays the judge's run, to show why.
    fn end_gesture(&mut self, id: &str, judged: Option<Rc<Judged>>) {
        let board = self.board_mut(id);
        let Some(gesture) = board.gesture.take_if(|it| *it != Gesture::Dragging) else {
            return;
        };
        let is_own = |it: &Rc<Judged>| it.answer == self.answer_so_far(id);
        let Some(judged) = judged.filter(is_own).filter(|_| self.is_judged_live(id)) else {
            return;
        };
        let verdict = &judged.judgement.verdict;
        if verdict.solved {
            self.hold_game(id);
            if !self.own.page_state.work.attempts[id].solved {
                self.own.accept(id, verdict.clone());
                self.effects.push(Effect::Persist);
            }
            self.render(Change::Page);
        } else if gesture == Gesture::Dragged && self.follow_up_len() > 0 {
            self.film(Some(Cue::Last(self.follow_up_len())), false);
        }
    }
}
