//! Judges a run that is still going on, by the state that it has reached: a guide's exercise, a
//! playground's goal, or a practice case.

use lesson::{AnyJudging, AnyWorld, Challenge, DynEntry, Goal, Judgement, Wording};

use super::Session;

impl Session {
    /// `start` is the position at which the task began, and the world there. The clock's waits and
    /// refused commands do not count as the learner's commands.
    pub(crate) fn judge_state(
        &self,
        challenge: &Challenge,
        (position, start): (usize, AnyWorld),
        wording: &Wording,
    ) -> Option<Judgement> {
        // A link does not say which commands were the clock's.
        let is_beat = |entry: &dyn DynEntry| {
            let pace = self
                .setup
                .pace
                .filter(|_| self.page_state.lesson.is_blank());
            pace.is_some_and(|pace| pace.beats(&entry.command().to_string()).is_some())
        };
        let own = (position..self.player.position()).filter(|at| !self.is_idle(at + 1));
        let log = own.map(|at| &self.player.branch().log()[at]);
        let accepted = log.filter(|entry| !entry.is_refused() && !is_beat(*entry));
        let log = accepted.map(DynEntry::boxed).collect();
        let judging = AnyJudging::of_state(challenge, start, self.player.world().boxed(), log);
        Some(judging.ok()?.judgement(wording))
    }
}

/// The goals before the first move.
pub(crate) fn goals_at_start(
    challenge: &Challenge,
    start: &AnyWorld,
    wording: &Wording,
) -> Vec<Goal> {
    let judging = AnyJudging::of_state(challenge, start.clone(), start.clone(), Vec::new());
    judging.map_or(Vec::new(), |mut it| it.judgement(wording).goals)
}
