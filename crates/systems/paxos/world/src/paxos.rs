//! The Paxos world: you are the network between two proposers and three acceptors. You can also let
//! a search try every schedule, or let the proposers duel on a clock. [`World::verbs`] lists the
//! commands.

use lesson::{Film, JudgedRun, Measurement, Refusal, Verb, World};
use paxos::{Backoff, Duel, Outcome, Rule, Search};

mod command;
mod event;
mod metrics;
mod reference;
mod run;
mod words;

pub use command::{Command, Kind, Selector};
pub use event::Event;
pub use run::{Fate, Run};
pub use words::{ACCEPTOR_NAMES, PROPOSER_NAMES, duel_result, rule_broken, rule_word, spell};

/// The states that one part of `explore` expands, which takes about a millisecond.
const STATES_PER_PART: usize = 200;
/// The ballots of a duel that its film plays one by one.
const BALLOTS_FILMED: usize = 6;

/// A run of Paxos, and the results of the searches and of the latest duel.
#[derive(Clone, Debug, PartialEq)]
pub struct PaxosWorld {
    seed: u64,
    state: State,
    /// The search that `explore` is in the middle of.
    search: Option<Search>,
    /// Whether only metrics are read. None of them depends on `explore`.
    is_narrowed: bool,
}

/// What a picture can show.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct State {
    /// The run that you schedule by hand.
    pub run: Run,
    /// The results of `explore`: with every rule, and then without each.
    pub outcomes: Vec<Outcome>,
    /// How the proposers of a duel back off.
    pub backoff: Backoff,
    /// The latest duel, until the backoff changes.
    pub duel: Option<Duel>,
    /// In a frame inside `duel`, how many of its ballots have been played.
    pub revealed: Option<usize>,
    /// What the latest command was about.
    pub view: View,
}

/// The three things that commands are about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum View {
    /// [`State::run`].
    #[default]
    Run,
    /// [`State::outcomes`].
    Search,
    /// [`State::duel`].
    Duel,
}

impl PaxosWorld {
    /// Advances the searches, one after another. Returns whether any remains.
    fn explore_part(&mut self, events: &mut Vec<Event>, film: &mut Film<Self>) -> bool {
        if self.search.is_none() {
            self.state.outcomes.clear();
            self.state.view = View::Search;
        }
        let search = self.search.get_or_insert_with(|| Search::new(None));
        let Some(outcome) = search.advance(STATES_PER_PART) else {
            return true;
        };
        events.push(Event::Explored(outcome.clone()));
        let next = Rule::SEARCHABLE.get(self.state.outcomes.len());
        self.state.outcomes.push(outcome);
        self.search = None;
        film.offer("explored", events.len(), || self.clone());
        self.search = next.map(|rule| Search::new(Some(*rule)));
        self.search.is_some()
    }

    fn film_duel(&self, film: &mut Film<Self>) {
        let ballots = self.state.duel.iter().flat_map(|duel| &duel.attempts);
        for count in 1..=ballots.count().min(BALLOTS_FILMED) {
            let kind = ["first", "second", "third", "later"][count.min(4) - 1];
            film.offer(kind, 0, || {
                let mut frame = self.clone();
                frame.state.revealed = Some(count);
                frame
            });
        }
    }

    /// Applies a command about the run, and offers a frame after each wave of messages.
    fn schedule(
        &mut self,
        command: &Command,
        film: &mut Film<Self>,
    ) -> Result<Vec<Event>, Refusal> {
        let mut run = self.state.run.clone();
        let mut events = Vec::new();
        let mut offer = |run: &Run, kind: &'static str, events: usize| {
            film.offer(kind, events, || {
                let mut frame = self.clone();
                frame.state.run = run.clone();
                frame.state.view = View::Run;
                frame
            });
        };
        match *command {
            Command::New(without) => {
                run = Run::new(without);
                events.push(Event::Started(without));
            }
            Command::Propose(proposer) => events.push(run.propose(proposer)?),
            Command::Restart(acceptor) => events.push(run.restart(acceptor)),
            Command::RestartProposer(proposer) => events.push(run.restart_proposer(proposer)),
            Command::Duplicate(selector) => events = run.duplicate(selector)?,
            Command::Deliver(selector) => {
                run.deliver_all(&run.select(selector)?, &mut events, &mut offer)
            }
            Command::Drop(selector) => events = run.divert(selector, Fate::Dropped)?,
            Command::Delay(selector) => events = run.divert(selector, Fate::Delayed)?,
            Command::Run => run.settle(&mut events, &mut offer)?,
            Command::Counterexample(rule) => {
                run = Run::counterexample(rule, &mut events, &mut offer)
            }
            _ => unreachable!("`{command}` is not about the run"),
        }
        self.state.run = run;
        self.state.view = View::Run;
        Ok(events)
    }

    /// Everything that a picture can show.
    #[must_use]
    pub fn state(&self) -> &State {
        &self.state
    }
}

impl World for PaxosWorld {
    type Command = Command;
    type Event = Event;

    const NAME: &'static str = "paxos";
    const INSPECTIONS: &'static [&'static str] = &["explore"];

    fn new(seed: u64) -> Self {
        PaxosWorld {
            seed,
            state: State::default(),
            search: None,
            is_narrowed: false,
        }
    }

    fn apply(&mut self, command: &Command) -> Result<Vec<Event>, Refusal> {
        lesson::apply_whole(self, command)
    }

    fn apply_part(
        &mut self,
        command: &Command,
        before: &Self,
        events: &mut Vec<Event>,
    ) -> Result<bool, Refusal> {
        self.film_part(command, before, events, &mut Film::off())
    }

    fn film_part(
        &mut self,
        command: &Command,
        _before: &Self,
        events: &mut Vec<Event>,
        film: &mut Film<Self>,
    ) -> Result<bool, Refusal> {
        match *command {
            Command::Help(help) => events.push(Event::Help(help.answer())),
            Command::Explore if self.is_narrowed => {}
            Command::Explore => return Ok(self.explore_part(events, film)),
            Command::Backoff(backoff) => {
                self.state.backoff = backoff;
                self.state.duel = None;
                self.state.view = View::Duel;
                events.push(Event::BackoffSet(backoff));
            }
            Command::Duel(conditions, seed) => {
                let duel = Duel::run(self.state.backoff, conditions, seed.unwrap_or(self.seed));
                events.push(Event::Duelled(words::duel_result(&duel)));
                self.state.duel = Some(duel);
                self.state.view = View::Duel;
                self.film_duel(film);
            }
            _ => *events = self.schedule(command, film)?,
        }
        Ok(false)
    }

    fn cost(command: &Command) -> u64 {
        match command {
            Command::Explore | Command::Counterexample(_) => 10_000,
            _ => 1,
        }
    }

    fn is_read_only(command: &Command) -> bool {
        matches!(command, Command::Help(_))
    }

    fn verbs() -> &'static [Verb] {
        reference::VERBS
    }

    fn completions() -> &'static [lesson::Offer] {
        reference::OFFERS
    }

    fn reference() -> lesson::Reference {
        reference::reference()
    }

    fn narrow_to(&mut self, _metrics: &[&str]) {
        self.is_narrowed = true;
    }

    fn measure(metric: &str, run: &JudgedRun<'_, Self>) -> Option<Measurement> {
        metrics::measure(metric, &run.world.state)
    }
}
