//! A breadth-first search of every schedule of the first ballots, for one that chooses two values.
//!
//! A message stays in the network once it is sent, so it can arrive late, twice or never. A node
//! that crashes for good is one whose messages never arrive. Three reductions keep the search
//! small:
//!
//! - A proposer may start its next ballot at any moment, so it needs no Reject or Accepted to tell
//!   it when. Those are never delivered.
//! - A Promise that its proposer no longer awaits is removed.
//! - States that differ only in the names of the acceptors count as one.

mod key;

use std::collections::BTreeSet;

use crate::message::{Ballot, Body, Message, chosen};
use crate::nodes::{ACCEPTORS, Nodes, Rule};
use key::{Key, key};

/// The highest ballot of a search. It takes three to need [`Rule::Highest`].
pub const BALLOTS_SEARCHED: Ballot = 3;

/// One move of the scheduler.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// This proposer starts its next ballot.
    Propose(usize),
    /// This message arrives.
    Deliver(Message),
    /// This acceptor restarts.
    Restart(usize),
}

/// The result of a search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// The rule that the nodes ignored.
    pub without: Option<Rule>,
    /// The number of states found.
    pub states: usize,
    /// A shortest schedule that chooses two values, if there is any.
    pub counterexample: Option<Vec<Step>>,
}

/// A search in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Search {
    /// Each state, with the index of its predecessor and the step from there.
    found: Vec<(State, Option<(usize, Step)>)>,
    expanded: usize,
    seen: BTreeSet<Key>,
    /// The ballots and bodies of the messages so far. Each one's index is its bit in a [`State`].
    catalogue: Vec<(Ballot, Body)>,
    /// The bits of the Promises among them.
    promises: u32,
    /// The bits of the Accepted messages.
    votes: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct State {
    nodes: Nodes,
    /// For each acceptor, the messages to and from it.
    sent: [u32; ACCEPTORS],
}

impl Search {
    /// A search of nodes that follow every rule but this one.
    #[must_use]
    pub fn new(without: Option<Rule>) -> Search {
        let start = State {
            nodes: Nodes::new(without),
            sent: [0; ACCEPTORS],
        };
        Search {
            found: vec![(start, None)],
            expanded: 0,
            seen: BTreeSet::from([key(&start)]),
            catalogue: Vec::new(),
            promises: 0,
            votes: 0,
        }
    }

    /// Searches to the end.
    #[must_use]
    pub fn run(without: Option<Rule>) -> Outcome {
        let outcome = Search::new(without).advance(usize::MAX);
        outcome.expect("there are fewer states than that")
    }

    /// Expands at most this many states. Returns the outcome once it is known.
    pub fn advance(&mut self, states: usize) -> Option<Outcome> {
        let (mut steps, mut sent) = (Vec::new(), Vec::new());
        for _ in 0..states {
            let Some(&(state, _)) = self.found.get(self.expanded) else {
                return Some(self.outcome(None));
            };
            self.list_steps(&state, &mut steps);
            for &step in &steps {
                let Some(next) = self.after(state, step, &mut sent) else {
                    continue;
                };
                if !self.seen.insert(key(&next)) {
                    continue;
                }
                self.found.push((next, Some((self.expanded, step))));
                // Only a vote can choose a value.
                if !matches!(step, Step::Deliver(message) if matches!(message.body, Body::Accept(_)))
                {
                    continue;
                }
                let chosen = chosen(self.messages(&next, self.votes));
                if chosen.iter().any(|other| other.value != chosen[0].value) {
                    return Some(self.outcome(Some(self.schedule_of_last())));
                }
            }
            self.expanded += 1;
        }
        None
    }

    /// The messages in a state's network that have one of these bits.
    fn messages(&self, state: &State, among: u32) -> impl Iterator<Item = Message> {
        let [first, second, third] = state.sent;
        ones((first | second | third) & among).flat_map(move |bit| {
            let acceptors = (0..ACCEPTORS).filter(move |&index| state.sent[index] & 1 << bit != 0);
            acceptors.map(move |acceptor| self.message(bit, acceptor))
        })
    }

    fn message(&self, bit: usize, acceptor: usize) -> Message {
        let (ballot, body) = self.catalogue[bit];
        Message {
            ballot,
            acceptor,
            body,
        }
    }

    /// Replaces `steps` with those that a state allows.
    fn list_steps(&self, state: &State, steps: &mut Vec<Step>) {
        steps.clear();
        let deliveries = self.messages(state, !self.votes).map(Step::Deliver);
        let proposers =
            (0..2).filter(|&proposer| state.nodes.next_ballot(proposer) <= BALLOTS_SEARCHED);
        deliveries
            .chain(proposers.map(Step::Propose))
            .chain((0..ACCEPTORS).map(Step::Restart))
            .for_each(|step| steps.push(step));
    }

    /// The state after a step; `None` if the step changes no node. `sent` is scratch space.
    fn after(&mut self, state: State, step: Step, sent: &mut Vec<Message>) -> Option<State> {
        let mut next = state;
        sent.clear();
        match step {
            Step::Propose(proposer) => _ = next.nodes.propose(proposer, sent),
            Step::Deliver(message) => _ = next.nodes.deliver(message, sent),
            Step::Restart(acceptor) => next.nodes.restart(acceptor),
        }
        if next.nodes == state.nodes {
            return None;
        }
        for message in sent {
            next.sent[message.acceptor] |= self.bit(message);
        }
        for (acceptor, sent) in next.sent.iter_mut().enumerate() {
            for bit in ones(*sent & self.promises) {
                if !next.nodes.awaits(self.message(bit, acceptor)) {
                    *sent &= !(1 << bit);
                }
            }
        }
        Some(next)
    }

    fn bit(&mut self, message: &Message) -> u32 {
        let entry = (message.ballot, message.body);
        let known = self.catalogue.iter().position(|other| *other == entry);
        if let Some(index) = known {
            return 1 << index;
        }
        assert!(self.catalogue.len() < 32, "{:?}", self.catalogue);
        let bit = 1 << self.catalogue.len();
        self.catalogue.push(entry);
        match message.body {
            Body::Promise(_) => self.promises |= bit,
            Body::Accepted(_) => self.votes |= bit,
            _ => {}
        }
        bit
    }

    fn schedule_of_last(&self) -> Vec<Step> {
        let mut schedule = Vec::new();
        let mut index = self.found.len() - 1;
        while let Some((previous, step)) = self.found[index].1 {
            schedule.push(step);
            index = previous;
        }
        schedule.reverse();
        schedule
    }

    fn outcome(&self, counterexample: Option<Vec<Step>>) -> Outcome {
        Outcome {
            without: self.found[0].0.nodes.without,
            states: self.found.len(),
            counterexample,
        }
    }
}

/// The positions of the bits that are set, lowest first.
fn ones(mut bits: u32) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let lowest = bits.lowest_one()?;
        bits &= bits - 1;
        Some(lowest as usize)
    })
}
