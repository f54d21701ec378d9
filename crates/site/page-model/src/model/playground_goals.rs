//! The goals of a playground. All are judged on the running world after every event, and the stage shows the one that you choose.
//!
//! A run counts if it goes on from the opening. One that a link has brought is judged, but never kept as yours.

use std::rc::Rc;

use lesson::{AnyWorld, Link, PlaygroundGoal, decode_text, encode_text};

use super::board::REST_MS;
use super::{Cue, Model};
use crate::effect::{Change, Effect};
use crate::event::{FigureEvent, OpenEvent, SessionEvent, Slide};
use crate::session::{PageState, goals_at_start};

/// The goal that you have chosen.
#[derive(Clone)]
pub(super) struct Choice {
    index: usize,
    /// The world after the opening, and its seed.
    start: Option<(u64, AnyWorld)>,
}

/// A reached goal is one more item of the work's `reached`: `goal:`, its ID, `:` and the encoded link to the run.
#[must_use]
pub fn goal_prefix(id: &str) -> String {
    format!("goal:{id}:")
}

impl PageState {
    /// If a goal has been reached, the hash of the link that replays how. It is empty if the run was too long for one.
    #[must_use]
    pub fn solution_of(&self, goal: &PlaygroundGoal) -> Option<String> {
        let prefix = goal_prefix(goal.id);
        let link = self
            .work
            .ever
            .iter()
            .find_map(|it| it.strip_prefix(&prefix))?;
        Some(decode_text(link).unwrap_or_default())
    }
}

impl Model {
    pub(super) fn has_playground_goals(&self) -> bool {
        self.own.page_state.lesson.is_blank() && !self.own.setup.goals.is_empty()
    }

    /// The index of the goal that is shown. At first it is the easiest that you have yet to reach.
    pub fn chosen_goal(&self) -> usize {
        let (state, mut goals) = (&self.own.page_state, self.own.setup.goals.iter());
        let chosen = self.choice.as_ref().map(|it| it.index);
        let open = || goals.position(|it| state.solution_of(it).is_none());
        chosen.or_else(open).unwrap_or(0)
    }

    pub(super) fn choose_goal(&mut self, index: usize) {
        self.choice = Some(Choice { index, start: None });
        self.state_goals.before = None;
        self.state_goals.is_just_reached = false;
    }

    /// The link of the chosen goal, if it is reached. With `is_withheld`, the film that is playing does not count.
    ///
    /// It becomes an address, and an imported file may hold any text. So it is empty unless it opens a run of this playground.
    pub fn chosen_solution(&self, is_withheld: bool) -> Option<String> {
        let goal = self.own.setup.goals.get(self.chosen_goal())?;
        if is_withheld && self.state_goals.is_just_reached {
            return None;
        }
        let mut link = self.own.page_state.solution_of(goal)?;
        let world = self.own.world_type().name();
        if !link.starts_with('#') || Link::decode(&link, &[world]).is_err() {
            link.clear();
        }
        Some(link)
    }

    /// Carries out an action. The goals wait for the end of its film.
    pub(super) fn make_playground_move(&mut self, script: String) {
        self.state_goals.before.clone_from(&self.state_goals.now);
        self.state_goals.is_just_reached = false;
        self.state_goals.is_dragged = false;
        let cue = Cue::Last(self.own.world_type().commands(&script).len());
        self.act(Slide {
            script,
            ..Slide::default()
        });
        self.render(Change::Page);
        let is_judged = true;
        self.effects.push(Effect::Film { cue, is_judged });
    }

    /// Notes that a grip or a slider of the playground has moved.
    pub(super) fn note_playground_drag(&mut self) {
        if self.has_playground_goals() {
            self.state_goals.is_dragged = true;
            let rested = FigureEvent::Rested(String::new());
            self.effects.push(Effect::Debounce(rested.into(), REST_MS));
        }
    }

    /// Opens the run that has reached the chosen goal, and returns the cue of its film.
    pub(super) fn replay_goal(&mut self, link: Rc<Link>) -> Cue {
        self.update_own(SessionEvent::Open(OpenEvent::OpenLink(link)));
        // It would say that someone has shared the run with you.
        self.own.page_state.notices.notice = None;
        Cue::Since(self.opening_end())
    }

    fn opening_end(&self) -> usize {
        let opening = self.own.setup.opening.unwrap_or_default();
        self.own.world_type().commands(opening).len()
    }

    pub(super) fn follow_playground(&mut self) {
        let index = self.chosen_goal();
        let goal = self.own.setup.goals.get(index).copied();
        let Some(goal) = goal.filter(|_| self.has_playground_goals()) else {
            return;
        };
        let (own, position) = (&self.own, self.opening_end());
        self.state_goals.now = None;
        self.state_goals.targets.clear();
        if !own.has_opening() || own.player.position() < position {
            return;
        }
        let (challenge, wording) = goal.challenge();
        self.state_goals.targets = challenge.targets();
        let seed = own.page_state.lesson.seed;
        let choice = self.choice.get_or_insert(Choice { index, start: None });
        if choice.start.as_ref().is_none_or(|it| it.0 != seed) {
            let world = own.player.branch().world_at(position);
            self.state_goals.start = goals_at_start(&challenge, &world, &wording);
            choice.start = Some((seed, world));
        }
        let (_, start) = choice.start.clone().expect("it has just been set");
        let Some(judgement) = own.judge_state(&challenge, (position, start.clone()), &wording)
        else {
            return;
        };
        self.state_goals.now = Some(judgement.goals);
        if own.goes_on_from_link() || own.is_untouched() || self.state_goals.is_dragged {
            return;
        }
        let is_met = |at: usize, goal: &PlaygroundGoal| {
            if at == index {
                return judgement.verdict.solved;
            }
            let (challenge, wording) = goal.challenge();
            let judgement = own.judge_state(&challenge, (position, start.clone()), &wording);
            judgement.is_some_and(|it| it.verdict.solved)
        };
        let goals = own.setup.goals.iter().enumerate();
        let open = goals.filter(|(_, goal)| own.page_state.solution_of(goal).is_none());
        for (at, goal) in Vec::from_iter(open.filter(|(at, goal)| is_met(*at, goal))) {
            let link = encode_text(&self.own.link().encode().unwrap_or_default());
            let work = &mut self.own.page_state.work;
            work.ever.push(goal_prefix(goal.id) + link.as_str());
            work.revision += 1;
            self.state_goals.is_just_reached |= at == index;
            self.effects.push(Effect::Persist);
            self.render(Change::Page);
        }
    }
}
