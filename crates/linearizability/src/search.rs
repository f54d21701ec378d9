//! The search for an order of one key's operations: Wing and Gong's depth-first search, with Lowe's memoisation.
//!
//! The next operation must have been invoked before the earliest response that is not yet explained. Three rules cut the
//! search without changing its result:
//!
//! - A read that fits the current state is taken at once, since it changes nothing.
//! - Of equal timed-out operations, only the oldest unused one is tried.
//! - A timed-out operation is never followed directly by a write, which would erase its effect.
//!
//! The search is exhaustive, so the furthest response that it ever waits for is the first that no order explains.

use crate::budget::Budget;
use crate::memo::{Memo, code};
use crate::model::{Model, State, Step};
use crate::{Operation, Outcome, POSSIBLE_MAX, Value, sorted};

/// The steps that remembering a configuration costs, so that the budget also bounds the memory.
const MEMO_COST: u64 = 16;

/// How a search ends. Operations are indexes into the history.
pub(crate) enum Ending {
    Explained(Vec<usize>),
    /// The first response that no order explains, and an order for those before it.
    Stuck(usize, Vec<usize>),
    OutOfBudget,
}

/// An operation that succeeded. They are kept in the order of their responses.
struct Completed {
    index: usize,
    invoked: u64,
    responded: u64,
    step: Step,
    is_read_only: bool,
    is_done: bool,
    /// The neighbours in a circular list of those not yet done, in the order of invocation.
    previous: usize,
    next: usize,
}

/// Timed-out operations with the same step, as indexes into the history, oldest first.
struct TimedOut {
    step: Step,
    members: Vec<usize>,
    used: usize,
}

/// A choice of the next operation. A configuration tries them in this order.
#[derive(Clone, Copy, PartialEq)]
enum Choice {
    /// Before the first choice.
    Start,
    /// A read that fits, which has no alternatives.
    Read(usize),
    /// The operation with the earliest response.
    Due(usize),
    Other(usize),
    /// The oldest unused member of a group.
    TimedOut(usize),
}

/// What a choice changes, apart from marking its operation.
#[derive(Clone, Copy)]
struct Position {
    state: State,
    /// The first operation that is not yet done.
    due: usize,
    /// The hash of the completed operations that are done.
    hash: u128,
    /// The timed-out operations that are used, as an index into `sets`.
    set: u32,
    /// The state in which the probe was taken.
    probed: Option<State>,
}

pub(crate) struct Search<'a> {
    history: &'a [Operation],
    model: Model<'a>,
    /// The last is the list's sentinel.
    completed: Vec<Completed>,
    timed_out: Vec<TimedOut>,
    /// The number of responses to explain.
    goal: usize,
    /// The operation that fits any state and records it.
    probe: Option<usize>,
    /// The states that the probe has seen in an order that reached the goal.
    found: Vec<State>,
    at: Position,
    /// Each choice so far, with the position before it and its operation.
    path: Vec<(Position, Choice, usize)>,
    /// Sets of timed-out operations as lists with shared tails: the tail, a group, and how many of it are used.
    sets: Vec<(u32, u32, u32)>,
    memo: Memo,
    /// The steps taken since the budget was last charged.
    steps: u64,
}

impl<'a> Search<'a> {
    /// A search among the operations `key` of a history. With a `horizon`, it ends before that operation's response; with
    /// `probes` too, it ends after it, and treats that operation as the probe.
    pub(crate) fn new(
        history: &'a [Operation],
        key: &[usize],
        initial: &'a Value,
        horizon: Option<usize>,
        probes: bool,
    ) -> Self {
        let operations = Vec::from_iter(key.iter().map(|index| &history[*index]));
        let mut model = Model::new(&operations, initial, probes);
        let (mut succeeded, mut unknown) = (Vec::new(), Vec::new());
        for &index in key {
            let step = model.step(&history[index]);
            match history[index].outcome {
                Outcome::Ok(time) => {
                    succeeded.push((time.max(history[index].invoked), index, step))
                }
                Outcome::Unknown if !model.is_read_only(step) => {
                    unknown.push((step, history[index].invoked, index))
                }
                Outcome::Unknown | Outcome::Failed(_) => {}
            }
        }

        let entry = |(responded, index, step): (u64, usize, Step), invoked| Completed {
            index,
            invoked,
            responded,
            step,
            is_read_only: model.is_read_only(step),
            is_done: false,
            previous: 0,
            next: 0,
        };
        let by_response = sorted(succeeded.len(), &|a, b| succeeded[a].0.cmp(&succeeded[b].0));
        let by_response = by_response.into_iter().map(|at| succeeded[at]);
        let mut completed = Vec::from_iter(by_response.map(|it| entry(it, history[it.1].invoked)));
        let count = completed.len();
        let goal = horizon.map_or(count, |horizon| {
            let end = (history[horizon].outcome.time(), horizon);
            completed.partition_point(|it| (history[it.index].outcome.time(), it.index) < end)
        });
        let by_invocation = sorted(count, &|a, b| {
            completed[a].invoked.cmp(&completed[b].invoked)
        });
        completed.push(entry((u64::MAX, 0, Step::Nothing), u64::MAX));
        let mut previous = count;
        for at in by_invocation.into_iter().chain([count]) {
            (completed[previous].next, completed[at].previous) = (at, previous);
            previous = at;
        }
        if probes {
            (completed[goal].step, completed[goal].is_read_only) = (Step::Nothing, false);
        }

        let by_step = sorted(unknown.len(), &|a, b| unknown[a].cmp(&unknown[b]));
        let groups = by_step.chunk_by(|a, b| unknown[*a].0 == unknown[*b].0);
        let timed_out = groups.map(|group| TimedOut {
            step: unknown[group[0]].0,
            members: group.iter().map(|at| unknown[*at].2).collect(),
            used: 0,
        });
        Search {
            history,
            at: Position {
                state: model.initial,
                due: 0,
                hash: 0,
                set: 0,
                probed: None,
            },
            model,
            completed,
            timed_out: timed_out.collect(),
            goal: goal + usize::from(probes),
            probe: probes.then_some(goal),
            found: Vec::new(),
            path: Vec::with_capacity(count),
            sets: vec![(0, 0, 0)],
            memo: Memo::new(),
            steps: 0,
        }
    }

    /// The values that the probe can see, and whether these are all.
    pub(crate) fn possible_values(mut self, budget: &mut Budget) -> (Vec<Value>, bool) {
        let is_complete = matches!(self.run(budget), Ending::Stuck(..));
        let values = Vec::from_iter(
            self.found
                .iter()
                .take(POSSIBLE_MAX)
                .map(|state| self.model.value(*state)),
        );
        let order = sorted(values.len(), &|a, b| values[a].cmp(&values[b]));
        let mut values = Vec::from_iter(order.into_iter().map(|at| values[at].clone()));
        values.dedup();
        (values, is_complete)
    }

    pub(crate) fn run(&mut self, budget: &mut Budget) -> Ending {
        // The order that got furthest, and how much of it the current path still shares.
        let (mut furthest, mut best, mut shared) = (0, Vec::new(), 0);
        let mut last = Choice::Start;
        loop {
            if self.at.due > furthest {
                best.truncate(shared);
                best.extend(self.path[shared..].iter().map(|taken| taken.2));
                (furthest, shared) = (self.at.due, self.path.len());
            }
            let is_found = |state| self.found.contains(&state);
            let mut is_dead_end = self.at.probed.is_some_and(is_found);
            if self.at.due >= self.goal && !is_dead_end {
                self.found.extend(self.at.probed);
                if self.probe.is_none() || self.found.len() > POSSIBLE_MAX {
                    return Ending::Explained(best);
                }
                is_dead_end = true;
            }
            if !budget.spend(std::mem::take(&mut self.steps)) {
                return Ending::OutOfBudget;
            }
            let next = if is_dead_end {
                None
            } else {
                self.choice_after(last)
            };
            last = match next {
                Some((choice, state)) if self.take(choice, state) => Choice::Start,
                None if self.path.is_empty() => {
                    let stuck = self.completed[furthest.min(self.goal - 1)].index;
                    return Ending::Stuck(stuck, best);
                }
                _ => self.undo(),
            };
            shared = shared.min(self.path.len());
        }
    }

    /// The next possible choice of the current configuration, with the state that it leads to.
    fn choice_after(&mut self, last: Choice) -> Option<(Choice, State)> {
        let (sentinel, due) = (self.completed.len() - 1, self.at.due);
        let bound = self.completed[due].responded;
        let first = self.completed[sentinel].next;
        let (mut at, mut group) = (first, 0);
        match last {
            Choice::Start => {
                while at != sentinel && self.completed[at].invoked <= bound {
                    let Completed {
                        step,
                        is_read_only,
                        next,
                        ..
                    } = self.completed[at];
                    self.steps += 1;
                    if is_read_only && let Some(state) = self.state_after(step) {
                        return Some((Choice::Read(at), state));
                    }
                    at = next;
                }
                if let Some(state) = self.state_after(self.completed[due].step) {
                    return Some((Choice::Due(due), state));
                }
                at = first;
            }
            Choice::Read(_) => return None,
            Choice::Due(_) => {}
            Choice::Other(tried) => at = self.completed[tried].next,
            Choice::TimedOut(tried) => (at, group) = (sentinel, tried + 1),
        }
        while at != sentinel && self.completed[at].invoked <= bound {
            let Completed {
                step,
                is_read_only,
                next,
                ..
            } = self.completed[at];
            self.steps += 1;
            if at != due
                && !is_read_only
                && let Some(state) = self.state_after(step)
            {
                return Some((Choice::Other(at), state));
            }
            at = next;
        }
        (group..self.timed_out.len()).find_map(|group| {
            let TimedOut {
                step,
                ref members,
                used,
            } = self.timed_out[group];
            self.steps += 1;
            members
                .get(used)
                .filter(|index| self.history[**index].invoked <= bound)?;
            let state = self
                .state_after(step)
                .filter(|state| *state != self.at.state)?;
            Some((Choice::TimedOut(group), state))
        })
    }

    fn state_after(&mut self, step: Step) -> Option<State> {
        if let (Step::Write(_), Some((_, Choice::TimedOut(_), _))) = (step, self.path.last()) {
            return None;
        }
        self.steps += self.model.cost(step);
        self.model.apply(self.at.state, step)
    }

    /// Extends the path. Returns false if that leads to a configuration that need not be explored again.
    fn take(&mut self, choice: Choice, state: State) -> bool {
        let before = self.at;
        self.at.state = state;
        let index = match choice {
            Choice::Read(at) | Choice::Due(at) | Choice::Other(at) => {
                let Completed {
                    previous,
                    next,
                    index,
                    ..
                } = self.completed[at];
                (self.completed[previous].next, self.completed[next].previous) = (next, previous);
                self.completed[at].is_done = true;
                self.at.hash ^= code(at as u64);
                while self.completed[self.at.due].is_done {
                    self.at.due += 1;
                    self.steps += 1;
                }
                if self.probe == Some(at) {
                    self.at.probed = Some(state);
                    self.at.hash ^= code(1 << 32 | u64::from(state));
                }
                index
            }
            Choice::TimedOut(group) => {
                let TimedOut { members, used, .. } = &mut self.timed_out[group];
                *used += 1;
                self.at.set = self.sets.len() as u32;
                self.sets.push((before.set, group as u32, *used as u32));
                members[*used - 1]
            }
            Choice::Start => panic!("the start is no operation"),
        };
        self.path.push((before, choice, index));
        if matches!(choice, Choice::Read(_)) {
            return true;
        }
        self.steps += MEMO_COST;
        let hash = self.at.hash ^ code(2 << 32 | u64::from(state));
        self.memo.visit(hash, self.at.set, |mut set| {
            while set != 0 {
                let (tail, group, used) = self.sets[set as usize];
                self.steps += 1;
                if self.timed_out[group as usize].used < used as usize {
                    return false;
                }
                set = tail;
            }
            true
        })
    }

    /// Takes back the last choice, and returns it.
    fn undo(&mut self) -> Choice {
        let (before, choice, _) = self.path.pop().expect("a choice was made");
        self.at = before;
        match choice {
            Choice::Read(at) | Choice::Due(at) | Choice::Other(at) => {
                let Completed { previous, next, .. } = self.completed[at];
                (self.completed[previous].next, self.completed[next].previous) = (at, at);
                self.completed[at].is_done = false;
            }
            Choice::TimedOut(group) => self.timed_out[group].used -= 1,
            Choice::Start => {}
        }
        choice
    }
}
