//! Runs a harness once, and answers its requests for draws, seeds and the time.
//!
//! Each trial has its own process. Otherwise a list in a global variable would be shuffled again and
//! again, which makes any shuffle look fair. Only the judge's successive calls share one.

use balance::generator::{Kind, seed_for_chunk};
use goroutines::inspect::{Checkpoint, activities, inspect_lists, run_answering};
use goroutines::{Cause, Datum, Process, ProcessOptions, Request, Stop};

use super::caller::Given;
use super::dependence::Variation;
use super::harness::Harness;
use super::library::{KEPT, WATCHED};
use super::made_up::LeafKind;
use super::problem::Problem;
use crate::script::language::{BuiltinError, DrawSource};
use crate::script::program::Failure;
use crate::script::strings::{builtin_message, endless};
use crate::script::{OPERATIONS, ScriptError};

/// So many of the interpreter's instructions count as one operation, and take about as long as Rhai's.
const INSTRUCTIONS_PER_OPERATION: u64 = 5;

/// The interpreter's clock starts an hour before midnight. From midnight on, a small shift changes
/// only the small units.
const MIDNIGHT: i64 = 3_600_000_000_000;

/// The nanoseconds between two readings of the clock.
const READING: i64 = 1_009;

/// A wide number is drawn in pieces of this many bits. One is already too wide to enumerate.
const PIECE: u32 = 22;

// The requests of library/lab.go.
const BELOW: i64 = 0;
const SCALED: i64 = 1;
const BITS: i64 = 2;
const SEED: i64 = 3;
const CLOCK: i64 = 4;
const SETTING: i64 = 5;

// The settings that need more than a trial knows.
const KEEP: i64 = 6;
const VARIES: i64 = 7;

/// Everything but its draws that a trial can depend on.
#[derive(Clone, Copy, Default)]
pub(super) struct Conditions {
    pub n: usize,
    pub k: u32,
    /// The nanoseconds since midnight.
    pub time: i64,
    /// The nanoseconds between the initialisation and the call.
    pub delay: i64,
    /// The value of a parameter named `seed`.
    pub argument: u64,
    /// It decides the order of maps and of goroutines.
    pub schedule: u64,
    /// Whether generators with equal seeds give equal numbers. Otherwise each draw is the laboratory's.
    pub follows_seeds: bool,
    /// The made-up value that is replaced.
    pub variation: Option<Variation>,
}

impl Conditions {
    pub(super) fn of_length(n: usize) -> Conditions {
        Conditions {
            n,
            k: n as u32,
            ..Conditions::default()
        }
        .varied(0)
    }

    /// With another time, within two years, and another argument.
    pub(super) fn varied(self, entropy: u64) -> Conditions {
        Conditions {
            time: (seed_for_chunk(entropy, 0) >> 8) as i64,
            argument: seed_for_chunk(entropy, 1) >> 1,
            ..self
        }
    }
}

/// A generator that the program has seeded.
#[derive(Clone, Copy)]
pub(super) struct Stream {
    pub seed: i64,
    pub line: usize,
    /// Whether `rand.Seed` made it.
    pub is_global: bool,
    /// Whether the shuffle made it, as opposed to the package's initialisation.
    pub is_per_call: bool,
    pub draws: u64,
}

/// What a trial did.
#[derive(Clone, Default)]
pub(super) struct Trial {
    /// The watched variables at its end.
    pub watched: Vec<Datum>,
    /// The same before each draw, if the draws are watched.
    pub history: Vec<Vec<Datum>>,
    /// The values that it has passed to `lab.Keep`.
    pub kept: Vec<Datum>,
    pub streams: Vec<Stream>,
    pub has_drawn: bool,
    pub draws: usize,
    /// The longest list that the code itself has supplied, with the first count.
    pub given: Given,
    pub clock_readings: i64,
    pub operations: u64,
    pub failure: Option<Failure>,
    has_begun: bool,
    conditions: Conditions,
    /// The process's clock.
    now: i64,
    /// The draw that it waits for. `None` once it has ended.
    pending: Option<Request>,
    /// Why that draw has failed, if it has been tried.
    refusal: Option<BuiltinError>,
    /// The request with which it has ended. An answer starts the next call.
    end: Option<Request>,
    /// The process's instructions before this call.
    earlier_work: u64,
}

/// A trial before its first draw. Up to there, all trials with equal conditions are the same.
pub(super) struct Start {
    process: Checkpoint,
    trial: Trial,
}

impl Harness {
    /// A trial whose draws depend only on `seed`.
    pub(super) fn probe(&self, conditions: Conditions, seed: u64) -> Trial {
        let mut supply = DrawSource::default();
        supply.draw_from(Kind::Pcg32.seeded(seed));
        self.run(conditions, &mut supply)
    }

    pub(super) fn run(&self, conditions: Conditions, supply: &mut DrawSource) -> Trial {
        let (mut process, trial) = self.begin(conditions);
        self.finish(&mut process, trial, supply)
    }

    pub(super) fn start(&self, conditions: Conditions) -> Start {
        let (process, trial) = self.begin(conditions);
        let process = Checkpoint::of(process);
        Start { process, trial }
    }

    /// Like [`Harness::run`], without initialising the packages and filling the list again.
    pub(super) fn resume(&self, start: &Start, supply: &mut DrawSource) -> Trial {
        let mut process = start.process.restore(&self.compiled.program);
        self.finish(&mut process, start.trial.clone(), supply)
    }

    /// Like [`Harness::resume`], but it moves `start` on to the next call, which comes at another time.
    pub(super) fn call_once(&self, start: &mut Start, supply: &mut DrawSource) -> Trial {
        let mut process = start.process.restore(&self.compiled.program);
        let trial = self.finish(&mut process, start.trial.clone(), supply);
        let mut next = trial.clone();
        if let Some(end) = next.end.take() {
            next.earlier_work = process.work();
            next.conditions = next.conditions.varied(next.conditions.argument);
            process.answer(end.task, 0, &[]);
            next.failure = self.run_to_draw(&mut process, &mut next, None).err();
        }
        start.process = Checkpoint::of(process);
        start.trial = next;
        trial
    }

    fn begin(&self, conditions: Conditions) -> (Process<'_>, Trial) {
        let options = ProcessOptions::new(conditions.schedule).detecting_races(false);
        let mut process = Process::new(&self.compiled.program, options);
        let mut trial = Trial {
            conditions,
            ..Trial::default()
        };
        trial.failure = self.run_to_draw(&mut process, &mut trial, None).err();
        (process, trial)
    }

    fn finish(&self, process: &mut Process, mut trial: Trial, supply: &mut DrawSource) -> Trial {
        while let Some(request) = trial.pending.take() {
            if supply.watched {
                trial.history.push(watched(process));
            }
            trial.failure = match trial.draw(request.kind, request.numbers, supply) {
                Ok(number) => {
                    process.answer(request.task, number as i64, &[]);
                    let supply = (!supply.watched).then_some(&mut *supply);
                    self.run_to_draw(process, &mut trial, supply).err()
                }
                Err(error) => {
                    let position = (self.line_among(&[request.line]), 1);
                    Some(Failure::Limit(ScriptError::at(
                        position,
                        builtin_message(error),
                    )))
                }
            };
        }
        trial.operations = (process.work() - trial.earlier_work) / INSTRUCTIONS_PER_OPERATION;
        trial
    }

    /// Runs until a draw is pending, or the trial has ended. With a supply, it makes most draws on the way.
    fn run_to_draw(
        &self,
        process: &mut Process,
        trial: &mut Trial,
        mut supply: Option<&mut DrawSource>,
    ) -> Result<(), Failure> {
        let work_max = trial.earlier_work + OPERATIONS * INSTRUCTIONS_PER_OPERATION;
        while process.work() <= work_max {
            let now = trial.now;
            let mut answers = |kind, numbers, work| {
                if kind > BITS || work > work_max {
                    return None;
                }
                let number = trial.draw(kind, numbers, supply.as_mut()?);
                trial.refusal = number.err();
                Some(number.ok()? as i64)
            };
            match run_answering(process, now, &mut answers) {
                Stop::Request(request) if request.kind <= BITS => {
                    trial.pending = Some(request);
                    return Ok(());
                }
                Stop::Request(request) if request.kind > SETTING => {
                    trial.watched = watched(process);
                    trial.end = Some(request);
                    return Ok(());
                }
                Stop::Request(request) => {
                    let answer = match (request.kind, request.numbers) {
                        (SETTING, [KEEP, ..]) => {
                            trial.kept.extend(values_of(process, KEPT));
                            0
                        }
                        (SETTING, [VARIES, asked, _]) => self.varies(trial, asked).into(),
                        _ => trial.answer(&request, || self.line_among(&[request.line])),
                    };
                    process.answer(request.task, answer, &[]);
                }
                Stop::Idle(Some(alarm)) => trial.now = alarm,
                Stop::Busy(time) => trial.now = trial.now.saturating_add(time),
                Stop::Idle(None) => {
                    return Err(Problem::Deadlock.at((self.current_line(process), 1)).into());
                }
                Stop::Ended(ending) => {
                    let error = Problem::Ended(&ending).at((self.line_among(&ending.lines), 1));
                    return Err(match ending.cause {
                        Cause::Limit(_) => Failure::Limit(error),
                        _ => error.into(),
                    });
                }
                _ => {}
            }
        }
        Err(Failure::Limit(ScriptError::at(
            (self.current_line(process), 1),
            endless(),
        )))
    }

    /// `asked` has a leaf and a place, as `lab.Varies` packs them.
    fn varies(&self, trial: &Trial, asked: i64) -> bool {
        let (leaf, place) = (
            asked as usize >> 16,
            (asked as usize & 0xffff).checked_sub(1),
        );
        let is_flag = || {
            self.made_up
                .leaves
                .get(leaf)
                .is_some_and(|it| it.kind == LeafKind::Flag)
        };
        trial.conditions.variation.is_some_and(|variation| {
            variation.leaf.map_or_else(is_flag, |it| it == leaf)
                && place.is_none_or(|it| it == variation.place)
        })
    }

    fn current_line(&self, process: &Process) -> usize {
        let busiest = activities(process)
            .into_iter()
            .max_by_key(|activity| activity.work);
        self.line_among(&busiest.map(|activity| activity.lines).unwrap_or_default())
    }

    /// The innermost line of a call stack that is in the paste.
    fn line_among(&self, lines: &[u32]) -> usize {
        let mut pasted = lines
            .iter()
            .filter_map(|line| self.compiled.pasted_line(*line));
        pasted
            .find(|line| *line <= self.last_line)
            .unwrap_or(self.position.0)
    }
}

fn watched(process: &Process) -> Vec<Datum> {
    values_of(process, WATCHED)
}

fn values_of(process: &Process, global: &str) -> Vec<Datum> {
    match inspect_lists(process, global, 4 * balance::MAX_N) {
        Datum::List(_, variables) => variables,
        _ => Vec::new(),
    }
}

impl Trial {
    /// Answers a request that is not a draw.
    fn answer(&mut self, request: &Request, line: impl Fn() -> usize) -> i64 {
        let conditions = self.conditions;
        let [first, second, _] = request.numbers;
        match (request.kind, first) {
            (SEED, seed) => {
                self.streams.push(Stream {
                    seed,
                    line: line(),
                    is_global: second == 1,
                    is_per_call: self.has_begun,
                    draws: 0,
                });
                self.streams.len() as i64
            }
            (CLOCK, _) => {
                self.clock_readings += 1;
                let delay = if self.has_begun { conditions.delay } else { 0 };
                MIDNIGHT + conditions.time + delay + self.clock_readings * READING
            }
            (SETTING, 0) => conditions.n as i64,
            (SETTING, 1) => conditions.k.into(),
            (SETTING, 2) => {
                self.has_begun = true;
                0
            }
            (SETTING, 4) => {
                self.given.length = self.given.length.max(second.max(0) as usize);
                0
            }
            (SETTING, 5) => {
                if self.given.count == 0 {
                    self.given.count = second.max(0) as usize;
                }
                0
            }
            (SETTING, 8) => conditions.variation.map_or(0, |it| it.value),
            _ => conditions.argument as i64,
        }
    }

    fn draw(
        &mut self,
        kind: i64,
        [stream, size, _]: [i64; 3],
        supply: &mut DrawSource,
    ) -> Result<u64, BuiltinError> {
        self.refusal.map_or(Ok(()), Err)?;
        let size = size as u64;
        self.has_drawn |= self.has_begun;
        self.draws += 1;
        Ok(match (kind, self.next_word(stream as usize)) {
            (BITS, None) => bits(supply, size as u32)?,
            (_, None) => below(supply, size)?,
            (BELOW, Some(word)) => word % size,
            (SCALED, Some(word)) => ((u128::from(word) * u128::from(size)) >> 64) as u64,
            (_, Some(word)) => word >> (64 - size),
        })
    }

    /// Counts a draw from a stream. Returns its 64 bits, if the stream's seed decides them.
    fn next_word(&mut self, stream: usize) -> Option<u64> {
        let stream = &mut self.streams[stream.checked_sub(1)?];
        stream.draws += 1;
        self.conditions
            .follows_seeds
            .then(|| seed_for_chunk(stream.seed as u64, stream.draws))
    }
}

pub(super) fn bits(supply: &mut DrawSource, count: u32) -> Result<u64, BuiltinError> {
    (0..count)
        .step_by(PIECE as usize)
        .try_fold(0, |number, done| {
            let width = PIECE.min(count - done);
            Ok(number << width | u64::from(supply.draw(1 << width)?))
        })
}

fn below(supply: &mut DrawSource, bound: u64) -> Result<u64, BuiltinError> {
    if bound <= i32::MAX as u64 {
        return supply.draw(bound as u32).map(u64::from);
    }
    loop {
        let number = bits(supply, (bound - 1).ilog2() + 1)?;
        if number < bound {
            return Ok(number);
        }
    }
}
