//! The visible state of a program between two steps.

use std::rc::Rc;

use super::{Machine, Outcome, SeenChannel, State, Step, Wait};
use crate::Program;
use crate::code::Value;

/// A program between two steps, without its text: it can be kept beside it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Moment {
    state: State,
    ended: Option<Outcome>,
}

/// A goroutine, as one looks at it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeenGoroutine<'p> {
    /// The function that it was started with; a function without a name is `func`.
    pub function: &'p str,
    /// The line of its next step; none if it is over.
    pub line: Option<u32>,
    /// How it stands.
    pub standing: Standing,
}

/// How a goroutine stands. When the program has ended, all of them are over.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// It can do its next step.
    Ready,
    /// It waits for others, in the words of Go's traces: `chan receive`.
    Waits(&'static str),
    /// `time.Sleep`
    Asleep,
    /// It has returned.
    Over,
}

impl<'p> Machine<'p> {
    /// Where the program is, to go on from later.
    #[must_use]
    pub fn into_moment(self) -> Moment {
        Moment {
            state: self.state,
            ended: self.ended,
        }
    }

    /// The program at a moment of its own.
    #[must_use]
    pub fn at(program: &'p Program, moment: Moment) -> Machine<'p> {
        Machine {
            returned: 0,
            program,
            state: moment.state,
            ended: moment.ended,
        }
    }

    /// Its goroutines; the first is `main`'s.
    #[must_use]
    pub fn goroutines(&self) -> Vec<SeenGoroutine<'p>> {
        let all = self.state.goroutines.iter().enumerate();
        all.map(|(at, goroutine)| {
            let frames = &goroutine.frames;
            let (Some(first), Some(last), None) = (frames.first(), frames.last(), &self.ended)
            else {
                return SeenGoroutine {
                    function: if at == 0 { "main" } else { "" },
                    line: None,
                    standing: Standing::Over,
                };
            };
            let name = match at {
                0 => "main",
                _ => self.program.functions[first.function].name.as_str(),
            };
            let standing = match (self.can_go_on(at), goroutine.wait) {
                (true, _) => Standing::Ready,
                (_, Wait::Asleep(_)) => Standing::Asleep,
                _ => Standing::Waits(self.waits(at)),
            };
            SeenGoroutine {
                function: if name.is_empty() { "func" } else { name },
                line: Some(self.program.functions[last.function].steps[last.at].1),
                standing,
            }
        })
        .collect()
    }

    /// The wait reason of each goroutine that had not returned when the program ended, by its number from 1.
    #[must_use]
    pub fn stuck(&self) -> Vec<(usize, &'static str)> {
        let all = 0..self.state.goroutines.len();
        let stuck = all.filter(|&at| self.next_of(at).is_some());
        stuck.map(|at| (at + 1, self.waits(at))).collect()
    }

    /// A preview of a goroutine's next step, if it can do one.
    #[must_use]
    pub fn next_step(&self, goroutine: usize) -> Option<Step> {
        let mut choices = Vec::new();
        self.choices_of(goroutine, &mut choices);
        let first = *choices.first()?;
        self.clone().step(first)
    }

    /// Variables that several goroutines may see, with their names.
    #[must_use]
    pub fn variables(&self) -> &[(Rc<str>, Value)] {
        &self.state.variables
    }

    /// Its channels, by their numbers: see [`Value::Channel`].
    #[must_use]
    pub fn channels(&self) -> Vec<SeenChannel<'_>> {
        self.state
            .channels
            .iter()
            .map(super::Channel::seen)
            .collect()
    }

    /// The output so far.
    #[must_use]
    pub fn printed(&self) -> &str {
        match &self.ended {
            Some(outcome) => &outcome.stdout,
            None => &self.state.printed,
        }
    }
}
