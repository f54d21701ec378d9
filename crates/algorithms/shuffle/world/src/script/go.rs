//! Pasted Go, compiled and run by [`goroutines`].
//!
//! ```text
//!   outline      splits the paste into declarations and bare statements
//!   excerpt      declares what it uses but lacks
//!   harness      writes the Go that calls a candidate, with `arguments`; `source` compiles it
//!   trial        runs that once, and answers the draws of the `library`
//!   result       finds the list that was shuffled
//!   subset       or else the pick or the sample; `caller` finds the arguments that `main` passes
//!   candidate    does all this for each function; `rank` orders them
//!   randomness   checks the seeds of the chosen one
//!   dependence   whether its result depends on the values in `made_up`
//!   own_data     if so, runs it with the paste's own data; `own_list` reads those results
//!   draw_tree    spares the trials that repeat the draws of an earlier one
//! ```

mod arguments;
mod caller;
mod candidate;
mod demo;
mod dependence;
mod draw_tree;
mod excerpt;
mod harness;
mod library;
mod made_up;
mod mixed;
mod outline;
mod own_data;
mod own_list;
mod problem;
mod randomness;
mod rank;
mod result;
mod source;
mod subset;
mod trial;
mod words;

use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;

use super::ScriptError;
use super::findings::Findings;
use super::language::DrawSource;
use super::own_shares::OwnShares;
use super::paste::Paste;
use super::program::{Code, Failure};
use super::strings::{not_a_subset, too_many_elements};
use super::tokens::{Position, Tokens};
use candidate::{Candidate, candidates, is_weighted};
use draw_tree::DrawTree;
use harness::{Harness, Options, Role};
use outline::{Entry, Outline};
use problem::Problem;
use randomness::Randomness;
use result::{Key, Location};
use subset::Subset;
use trial::{Conditions, Start, Trial};

/// A shuffle, a pick or a sample in Go.
pub(super) struct GoShuffle {
    harness: Harness,
    location: Location,
    subset: Option<Subset>,
    randomness: Randomness,
    /// For each length, the elements in ascending order. An element's number is its place there.
    elements: RefCell<BTreeMap<usize, Vec<Key>>>,
    series: RefCell<Option<Series>>,
    /// Whether it is a function, and whether its trials are successive calls now.
    can_repeat: bool,
    is_successive: Cell<bool>,
    next_call: RefCell<Option<Start>>,
    end: Position,
}

/// What a paste is searched for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Wanted {
    Shuffle,
    /// A pick or a sample too.
    Any,
}

/// What consecutive trials with the same n and k share.
struct Series {
    n: usize,
    k: u32,
    start: Start,
    known: DrawTree,
}

impl GoShuffle {
    /// Finds the shuffle. `findings` gets its name and the other choices, even if it fails.
    pub(super) fn open(
        paste: &Paste,
        findings: &mut Findings,
        wanted: Wanted,
    ) -> Result<GoShuffle, ScriptError> {
        let text = mixed::as_go(&paste.code);
        let tokens = Tokens::of(&text);
        check_brackets(&tokens)?;
        let outline = Outline::of(&tokens);
        let all = candidates(&outline, wanted);
        findings.choices = all.iter().map(label).collect();
        // An article may give several versions the same name.
        for (at, candidate) in all.iter().enumerate() {
            if all
                .iter()
                .filter(|other| other.name == candidate.name)
                .count()
                > 1
            {
                findings.choices[at] += &format!(":{}", outline.position(candidate.entry).0);
            }
        }
        let chosen = findings
            .choices
            .iter()
            .position(|name| *name == paste.choice)
            .unwrap_or(0);
        let candidate = all
            .get(chosen)
            .ok_or_else(|| ScriptError::no_draw(paste.end))?;
        findings.name = findings.choices[chosen].clone();
        findings.lines = Some(lines_of(&outline, candidate.entry));
        // A lesson gives the list itself, so nothing is made up there.
        let tries_own_data = |findings: &mut Findings, error: ScriptError| {
            if wanted == Wanted::Any {
                record_own_shares(&outline, candidate, &paste.shares, findings);
            }
            error
        };
        let found = candidate.found.as_ref();
        let (completed, probed) = found.map_err(|it| tries_own_data(findings, it.clone()))?;
        findings.assumptions = probed.harness.assumptions.clone();
        let mut subset = probed.subset.clone();
        let length = subset.is_none().then(|| probed.fixed_length()).flatten();
        if length.is_some_and(|length| length > balance::MAX_N) {
            return Err(ScriptError::at(
                probed.harness.position,
                too_many_elements(),
            ));
        }
        let counts_seed = tokens.words.windows(2).any(|pair| {
            pair[0].to_ascii_lowercase().contains("seed") && ["++", "+="].contains(&pair[1])
        });
        let randomness = Randomness::of(probed, candidate.is_script() || counts_seed);
        let mut randomness = randomness.map_err(|(problem, position)| problem.at(position))?;
        if wanted == Wanted::Any
            && let Some(name) = why_own_data(&outline, candidate, paste)
        {
            let error = Problem::NeedsData(&name).at(probed.harness.position);
            findings.assumptions.clear();
            let error = tries_own_data(findings, error);
            findings.warnings.append(&mut randomness.warnings);
            return Err(error);
        }
        findings.length = length;
        let users = all.iter().filter(|other| other.calls(candidate, &outline));
        findings.own_length = users.filter_map(|user| user.probed()?.own_length).max();
        if let Some(subset) = &subset {
            findings.own_length = probed.own_length;
            findings.returns_subset(subset.size, subset.is_fixed);
        } else if let passed @ balance::MIN_N.. =
            caller::given_to(&outline, candidate.entry, probed.options).length
        {
            findings.own_length = Some(passed);
            // Code that cannot take its caller's list must fail here too.
            if length.is_some_and(|length| !probed.ignores_beyond(length) || passed < length) {
                findings.length = Some(passed.min(balance::MAX_N));
            }
        }
        findings.assumptions.append(&mut randomness.assumptions);
        findings.warnings.append(&mut randomness.warnings);
        // A file often sets its seed in `main`.
        let script = all
            .iter()
            .find(|other| other.is_script() && findings.warnings.is_empty());
        match script
            .and_then(Candidate::probed)
            .map(|script| Randomness::of(script, true))
        {
            Some(Ok(of_script)) => findings.warnings = of_script.warnings,
            Some(Err((problem @ (Problem::FewSeeds | Problem::SlowSeed), position))) => {
                return Err(problem.at(position));
            }
            _ => {}
        }
        findings
            .warnings
            .extend(probed.harness.warnings.iter().cloned());
        if findings.length == length && length.is_some_and(|it| probed.ignores_beyond(it)) {
            findings.ignores_rest();
        }
        let mut others = all
            .iter()
            .zip(&findings.choices)
            .filter(|(other, _)| other.entry != candidate.entry);
        let biased = others.find(|(other, _)| other.is_plainly_biased());
        findings.biased_choice = biased.map(|(_, name)| name.clone());
        let mut location = probed.location.clone();
        let only = match subset.as_mut().map(|subset| &mut subset.slots[..]) {
            None => Some(std::mem::take(&mut location.slot)),
            Some([slot]) => Some(std::mem::take(slot)),
            Some(_) => None,
        };
        Ok(GoShuffle {
            harness: Harness::new(
                completed,
                candidate.entry,
                Options {
                    only,
                    ..probed.options
                },
            )?,
            location,
            subset,
            randomness,
            elements: RefCell::default(),
            series: RefCell::default(),
            can_repeat: !candidate.is_script(),
            is_successive: Cell::new(false),
            next_call: RefCell::default(),
            end: paste.end,
        })
    }

    fn conditions(&self, n: usize, k: u32) -> Conditions {
        Conditions {
            k: self.subset.as_ref().map_or(k, |subset| subset.count as u32),
            follows_seeds: self.randomness.follows_seeds,
            ..Conditions::of_length(n)
        }
    }

    /// Runs a trial from its first instruction.
    fn run_alone(
        &self,
        n: usize,
        k: u32,
        supply: &mut DrawSource,
    ) -> (Result<Vec<u8>, Failure>, u64) {
        let mut conditions = self.conditions(n, k);
        if self.randomness.needs_entropy {
            conditions =
                conditions.varied(trial::bits(supply, 64).expect("these are the first draws"));
        }
        let trial = self.harness.run(conditions, supply);
        let operations = trial.operations;
        (self.order(trial, n, supply), operations)
    }

    /// Has the same result, but reuses the work of earlier trials.
    fn run_in_series(
        &self,
        n: usize,
        k: u32,
        supply: &mut DrawSource,
    ) -> (Result<Vec<u8>, Failure>, u64) {
        let mut series = self.series.borrow_mut();
        series.take_if(|series| series.n != n || series.k != k);
        let Series { start, known, .. } = series.get_or_insert_with(|| Series {
            n,
            k,
            start: self.harness.start(self.conditions(n, k)),
            known: DrawTree::new(),
        });
        if let Some((order, operations)) = known.recall(supply) {
            return (Ok(order), operations);
        }
        let trial = self.harness.resume(start, supply);
        let operations = trial.operations;
        let order = self.order(trial, n, supply);
        if let Ok(order) = &order {
            known.remember(supply.path(), order, operations);
        }
        (order, operations)
    }

    fn order(&self, trial: Trial, n: usize, supply: &mut DrawSource) -> Result<Vec<u8>, Failure> {
        if let Some(failure) = trial.failure {
            return Err(failure);
        }
        if let Some(subset) = &self.subset {
            return self.subset_first(&subset.read(&trial.watched, n), subset.size, n);
        }
        let list = self.location.read(&trial.watched);
        let mut elements = self.elements.borrow_mut();
        let elements = elements.entry(n).or_insert_with(|| {
            let mut sorted = list.clone();
            sorted.sort();
            sorted.dedup();
            let is_ours =
                self.harness.has_list && sorted.iter().any(|key| matches!(key, Key::Number(_)));
            if is_ours && sorted.len() != n {
                (0..n as i64).map(Key::Number).collect()
            } else {
                sorted
            }
        });
        let mut order = Vec::with_capacity(n);
        for key in &list {
            if let Some(place) = key.place_in(elements) {
                order.push(place as u8);
            }
        }
        if list.len() != n || !super::program::is_permutation(&order, n) {
            let [list, elements] =
                [&list, &*elements].map(|keys| keys.iter().map(Key::to_string).collect::<Vec<_>>());
            return Err(ScriptError::not_a_permutation(
                self.end,
                &list,
                &elements,
                &supply.drawn(),
            )
            .into());
        }
        if supply.watched {
            let earlier = trial
                .history
                .iter()
                .map(|watched| self.location.read(watched));
            supply.swaps = swaps_between(&earlier.chain([list]).collect::<Vec<_>>());
        }
        Ok(order)
    }

    /// The returned elements, and then the others.
    fn subset_first(&self, list: &[Option<u8>], size: usize, n: usize) -> Result<Vec<u8>, Failure> {
        let mut order: Vec<u8> = list.iter().flatten().copied().collect();
        order.extend((0..n as u8).filter(|element| !list.contains(&Some(*element))));
        if list.len() == size && !list.contains(&None) && order.len() == n {
            return Ok(order);
        }
        let name = |element: &Option<u8>| element.map_or("?".to_owned(), |it| it.to_string());
        let names: Vec<String> = list.iter().map(name).collect();
        let shown = format!("[{}]", names.join(", "));
        Err(ScriptError::at(self.end, not_a_subset(&shown, size)).into())
    }
}

impl Code for GoShuffle {
    fn run(
        &self,
        n: usize,
        k: u32,
        supply: &RefCell<DrawSource>,
    ) -> (Result<Vec<u8>, Failure>, u64) {
        let supply = &mut *supply.borrow_mut();
        if self.is_successive.get() {
            let mut start = self.next_call.borrow_mut();
            let start = start.get_or_insert_with(|| self.harness.start(self.conditions(n, k)));
            let trial = self.harness.call_once(start, supply);
            let operations = trial.operations;
            return (self.order(trial, n, supply), operations);
        }
        // Trials at different times have no common start, and the tree has no swaps to watch.
        if self.randomness.needs_entropy || supply.watched {
            self.run_alone(n, k, supply)
        } else {
            self.run_in_series(n, k, supply)
        }
    }

    fn set_tentative(&self, is_tentative: bool) {
        self.is_successive.update(|it| it && is_tentative);
        self.next_call.take();
    }

    fn keep_state(&self) -> bool {
        self.is_successive.set(self.can_repeat);
        self.can_repeat
    }
}

/// The name of what the candidate's result depends on, if made-up data and equal shares will not do.
fn why_own_data(outline: &Outline, candidate: &Candidate, paste: &Paste) -> Option<String> {
    let (completed, probed) = candidate.found.as_ref().ok()?;
    // A weight may be a constant, which no change of the data shows.
    let has_weights = probed.subset.is_some() && is_weighted(outline, candidate.entry);
    dependence::decisive(completed, candidate.entry, probed)
        .or_else(|| (has_weights || !paste.shares.is_empty()).then(String::new))
}

fn record_own_shares(
    outline: &Outline,
    candidate: &Candidate,
    stated: &str,
    findings: &mut Findings,
) {
    let Some((entry, shares)) = own_data::measure(outline, candidate) else {
        return;
    };
    if let Some(function) = outline.function(entry).filter(|_| entry != candidate.entry) {
        findings.name = function.full_name();
        findings.lines = Some(lines_of(outline, entry));
    }
    let stated = stated.to_owned();
    findings.has_own_shares(OwnShares { stated, ..shares });
}

/// The first and the last.
fn lines_of(outline: &Outline, entry: Entry) -> [usize; 2] {
    let body = outline.body(entry);
    let ends = [body[0].range.start, body[body.len() - 1].range.end - 1];
    ends.map(|at| outline.tokens.positions[at].0)
}

/// `Deck.Shuffle`, or `main: cards` if the result is a local variable. Bare statements go by their list.
fn label(candidate: &Candidate) -> String {
    let slot = candidate
        .probed()
        .map(|probed| &probed.harness.slots[probed.location.slot]);
    match (&*candidate.name, slot) {
        ("", Some(slot)) if !slot.name.is_empty() => {
            [super::findings::STATEMENTS, &slot.name].concat()
        }
        ("", _) => super::findings::STATEMENTS.trim_end().to_owned(),
        (name, Some(slot)) if slot.role >= Role::Local && !slot.name.is_empty() => {
            format!("{name}: {}", slot.name)
        }
        (name, _) => name.to_owned(),
    }
}

/// The swaps that lead from each list to the next, where one swap does.
fn swaps_between(lists: &[Vec<Key>]) -> Vec<(usize, usize)> {
    let swap = |pair: &[Vec<Key>]| {
        let length = pair[0]
            .len()
            .min(pair[1].len())
            .min(lists[lists.len() - 1].len());
        let changed: Vec<usize> = (0..length)
            .filter(|&at| pair[0][at] != pair[1][at])
            .collect();
        <[usize; 2]>::try_from(changed)
            .ok()
            .map(|[low, high]| (high, low))
    };
    lists.windows(2).filter_map(swap).collect()
}

fn check_brackets(tokens: &Tokens) -> Result<(), ScriptError> {
    let mut open: Vec<usize> = Vec::new();
    for (at, word) in tokens.words.iter().enumerate() {
        match (open.last().map(|last| tokens.words[*last]), *word) {
            (_, "(" | "[" | "{") => open.push(at),
            (Some("("), ")") | (Some("["), "]") | (Some("{"), "}") => drop(open.pop()),
            (None | Some("{"), ")" | "]" | "}") => {
                return Err(Problem::Unopened(word).at(tokens.positions[at]));
            }
            (_, ")" | "]" | "}") => break,
            _ => {}
        }
    }
    open.pop().map_or(Ok(()), |at| {
        Err(Problem::Unclosed(tokens.words[at]).at(tokens.positions[at]))
    })
}
