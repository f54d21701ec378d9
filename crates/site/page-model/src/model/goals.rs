//! The goals above the picture: those of a challenge, a guide's exercise, a playground or a practice case.

use lesson::{Deferred, Focus, Goal, GoalKind};

use super::board::{Gesture, Judged};
use super::{Model, Standing};
use crate::session::{VerdictSubject, is_exercise};
use crate::setup::INTERACTION;

/// The most goals that are not folded.
const SHOWN_MAX: usize = 3;

/// A list of goals, as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goals {
    /// Each keeps its place while you play.
    pub entries: Vec<GoalEntry>,
    /// How many of the first are not folded.
    pub shown: usize,
    /// The challenge whose **Try it** is the next step, because nothing else would judge or solve it.
    pub awaits_try: Option<String>,
}

/// A goal, and how it stands.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalEntry {
    /// Its words. Its value counts only if it has been judged.
    pub goal: Goal,
    /// Whether it holds.
    pub state: GoalState,
}

/// Whether a goal holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    /// The run on the stage has not been judged.
    Unknown,
    /// It does not hold, but further moves may get there.
    Open,
    /// It does not hold.
    Missed,
    /// It holds.
    Met,
}

static FOLLOW: Deferred<fn(&mut Model)> = Deferred::new(Model::judge_stage);

/// Only the entry point of the optional part `interaction` may call this.
pub fn link_goals() {
    FOLLOW.link(Model::judge_stage);
}

impl Goals {
    /// `start` has the goals before the first move, and `now` their present values. `has_moves`
    /// says whether an answer grows move by move.
    fn new(start: &[Goal], now: Option<&[Goal]>, has_moves: bool) -> Goals {
        let entry = |at: usize| {
            let goal = now.map_or(&start[at], |now| &now[at]).clone();
            let state = match now {
                None => GoalState::Unknown,
                Some(_) if goal.holds => GoalState::Met,
                Some(_) if has_moves && !start[at].holds => GoalState::Open,
                Some(_) => GoalState::Missed,
            };
            GoalEntry { goal, state }
        };
        let rank = |goal: &Goal| match goal.kind {
            GoalKind::Worded => 0,
            GoalKind::Derived if !goal.holds => 1,
            GoalKind::Derived => 2,
            GoalKind::Rule => 3,
        };
        let of_rank = |wanted| (0..start.len()).filter(move |at| rank(&start[*at]) == wanted);
        let count = |kind| start.iter().filter(|it| it.kind == kind).count();
        let shown = match count(GoalKind::Worded) {
            0 => count(GoalKind::Derived),
            worded => worded,
        };
        // The challenge lists its rules, so here one matters only while it is broken.
        let is_listed =
            |it: &GoalEntry| it.goal.kind != GoalKind::Rule || it.state == GoalState::Missed;
        Goals {
            entries: (0..4)
                .flat_map(of_rank)
                .map(entry)
                .filter(is_listed)
                .collect(),
            shown: shown.min(SHOWN_MAX),
            awaits_try: None,
        }
    }
}

impl Model {
    /// Whether the stage has goals, even if they have yet to be judged.
    pub fn has_goals(&self) -> bool {
        let state = &self.own.page_state;
        match (self.staged_challenge(), self.practice()) {
            (Some(id), _) => !is_exercise(&state.lesson, &id),
            (None, Some((practice, ..))) => !practice.case.goals.is_empty(),
            _ if state.is_embedded || self.shows_point_run() => false,
            _ => self.has_playground_goals() || state.terminal.guide.judged.is_some(),
        }
    }

    /// Brings the goals up to date after an event, once the judge's code has arrived.
    pub(super) fn follow_goals(&mut self) {
        if self.has_goals()
            && (self.own.setup.host.is_loaded)(INTERACTION)
            && let Ok(follow) = FOLLOW.get()
        {
            follow(self);
        }
    }

    fn judge_stage(&mut self) {
        match self.staged_challenge() {
            Some(id) if self.commands_challenge(&id).is_some() => self.follow_board(&id),
            Some(_) => {}
            None if self.practice.is_some() => self.follow_case(),
            None => self.follow_playground(),
        }
    }

    /// What a panel may draw of the goals of a playground or a practice case.
    pub fn targets(&self) -> &[(String, String)] {
        &self.state_goals.targets
    }

    /// The goals of the picture. With `is_withheld`, they are those from before the film that is playing.
    pub fn goals(&self, is_withheld: bool) -> Option<Goals> {
        if let Some(id) = self.staged_challenge() {
            return match self.commands_challenge(&id) {
                Some(_) => self.goals_of_board(&id, is_withheld),
                None => self.goals_of_program(&id),
            };
        }
        let state = &self.own.page_state;
        let (start, now) = match &state.terminal.guide.judged {
            Some(_) => (
                &state.terminal.exercise_goals[0],
                Some(&state.terminal.exercise_goals[1]),
            ),
            None if is_withheld => (&self.state_goals.start, self.state_goals.before.as_ref()),
            None => (&self.state_goals.start, self.state_goals.now.as_ref()),
        };
        let now = match self.practice() {
            Some((.., Standing::Open)) => None,
            _ => now.map(Vec::as_slice),
        };
        let mut goals = Goals::new(start, now, self.practice.is_none());
        // A guide's stage shares its height with the timeline.
        if state.terminal.guide.judged.is_some() {
            goals.shown = 0;
        }
        Some(goals).filter(|it| !it.entries.is_empty())
    }

    fn goals_of_board(&self, id: &str, is_withheld: bool) -> Option<Goals> {
        let board = self.board(id)?;
        let now = if is_withheld {
            &board.before
        } else {
            &board.shown
        };
        let now = now.as_deref().map(|it: &Judged| &it.judgement);
        let has_moves = self
            .own
            .staging()
            .of(id)
            .is_none_or(|it| it.slider.is_none());
        let attempt = &self.own.page_state.work.attempts[id];
        let start = &board.start.as_ref()?.judgement.goals;
        let mut goals = Goals::new(start, now.map(|it| &it.goals[..]), has_moves);
        let awaits_try = match now {
            Some(now) => now.verdict.solved && !attempt.solved,
            None => !board.is_live && attempt.text != attempt.start,
        };
        let is_busy = is_withheld
            || attempt.judging.is_some()
            || board.gesture == Some(Gesture::Dragging)
            || self.shows_link()
            || self.own.page_state.is_embedded;
        goals.awaits_try = (awaits_try && !is_busy).then(|| id.to_owned());
        Some(goals)
    }

    /// A program is judged in a worker, so only its attempts have goals.
    fn goals_of_program(&self, id: &str) -> Option<Goals> {
        let state = &self.own.page_state;
        let (challenge, attempt) = (state.challenge(id)?, &state.work.attempts[id]);
        let wording = self.own.staging().of(id).map_or(&[][..], Focus::wording);
        let outcome = attempt.outcome.as_ref();
        let outcome =
            outcome.filter(|_| attempt.verdict_subject() == Some(VerdictSubject::Current));
        // Saved work may have the verdict of other conditions.
        let verdict = outcome.and_then(|it| it.verdict.as_ref());
        let verdict = verdict.filter(|it| it.findings.len() == challenge.conditions.len());
        let now = verdict.map(|verdict| challenge.goals(verdict, 0, &[], wording));
        let start = challenge.goals(&challenge.judged(&[]), 0, &[], wording);
        Some(Goals::new(&start, now.as_deref(), false))
    }

    /// The index of the first condition that a changed answer misses, unless a verdict says that already.
    pub fn live_miss(&self, id: &str) -> Option<usize> {
        let (board, attempt) = (self.board(id)?, &self.own.page_state.work.attempts[id]);
        let is_untried = attempt.verdict_subject() != Some(VerdictSubject::Current);
        let is_changed = attempt.text != attempt.start && is_untried;
        let judged = board
            .latest
            .as_ref()
            .filter(|_| board.is_live && is_changed)?;
        self.commands_challenge(id)?
            .first_unmet(&judged.judgement.verdict)
    }
}

/// The goals of a playground or a practice case, which are judged on the state of its world.
#[derive(Clone, Default)]
pub(super) struct StateGoals {
    pub(super) start: Vec<Goal>,
    /// `None` if the run on the stage cannot be judged.
    pub(super) now: Option<Vec<Goal>>,
    pub(super) targets: Vec<(String, String)>,
    /// What `now` was before the latest move in a playground. It is shown until that move's film ends.
    pub(super) before: Option<Vec<Goal>>,
    /// Whether that move has reached the goal for the first time.
    pub(super) is_just_reached: bool,
    /// Whether a drag is in progress. A value that it only passes reaches no goal.
    pub(super) is_dragged: bool,
}
