//! The virtual machine: runs a program one step of one goroutine at a time.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::hash::{Hash, Hasher};

use crate::code::{Instruction, Native};
use crate::digest::Ignored;
use crate::{Effect, Limit, Program, STEPS_MAX, Value};

mod access;
mod arithmetic;
mod assumptions;
mod block;
mod budget;
mod channel;
mod clock;
mod collection;
mod collector;
mod detector;
mod fault;
mod floats;
mod format;
mod hashes;
mod hosted;
mod instant;
mod lanes;
mod library_writes;
mod lifecycle;
mod local;
mod maps;
mod memory;
mod native;
mod number;
mod operands;
mod outcome;
mod race;
mod reflect;
mod schedule;
mod services;
mod stack;
mod sync;
mod trailing;
mod unicode;
mod unwind;
mod values;
mod vector_clock;
mod view;

pub use assumptions::Assumptions;
pub(crate) use block::Block;
pub use channel::ChannelView;
pub use channel::{ChannelRole, Intent};
use fault::{ExecResult, Fault};
pub(crate) use hosted::{holds, trace};
pub(crate) use memory::CELLS_MAX;
pub use outcome::Outcome;
pub(crate) use race::RACES_MAX;
pub use race::Race;
pub use view::{GoroutineView, Leak, Snapshot, Status};

/// The program with all its goroutines, between two steps.
#[derive(Clone, Debug)]
pub struct Machine<'p> {
    program: &'p Program,
    state: State,
}

/// All state that determines future behaviour.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct State {
    memory: memory::Memory,
    channels: Vec<channel::Channel>,
    /// Goroutine 0 runs `main`.
    goroutines: Vec<Goroutine>,
    /// The goroutines blocked on a WaitGroup, a Cond or an RWMutex, keyed by its address.
    waiters: BTreeMap<usize, VecDeque<usize>>,
    clock: clock::Clock,
    /// The state of `math/rand`.
    random: u64,
    /// Empty unless time imposes no ordering, as in a verification.
    trailing: trailing::Trailing,
    printed: String,
    ended: Option<Outcome>,
    run: Ignored<Bookkeeping>,
}

/// Budgets, indexes and history. Two states that differ only in these are the same.
#[derive(Clone, Debug, Default)]
struct Bookkeeping {
    steps: usize,
    instructions: usize,
    /// An upper bound on the memory in use, in bytes.
    bytes: usize,
    /// The goroutines that are not waiting to be woken. One of them may still find its mutex locked.
    awake: BTreeSet<usize>,
    alive: usize,
    /// The goroutines that have yet to run up to their next step.
    woken: VecDeque<usize>,
    /// Whether a second goroutine or a timer that starts one has ever existed.
    is_concurrent: bool,
    /// Whether the current step has changed anything that a polling goroutine could notice.
    has_progressed: bool,
    /// Whether the current step has passed the end of a loop.
    has_looped: bool,
    scheduler: schedule::Scheduler,
    detector: Option<detector::Detector>,
    detector_work: usize,
    races: Vec<Race>,
    /// The line of an access in the first race on a map.
    map_race: Option<u32>,
    /// Whether the clock was read since the last `UnixNano`, and how many such pairs of calls no
    /// seed has used. See `library/rand/seeds.go`.
    has_read_clock: bool,
    readings: u64,
    assumptions: Assumptions,
    failed_at: Option<(usize, u32)>,
    /// Whether the limits on steps and instructions are lifted, and the instructions that no longer count towards them.
    is_unlimited: bool,
    banked: u64,
    collector: Option<budget::Collector>,
    /// The channels that have been collected, the lowest last.
    free_channels: Vec<usize>,
    /// The goroutines that have returned, once their numbers are reused.
    free_goroutines: Option<Vec<usize>>,
    /// Only a process has this.
    host: Option<Box<hosted::Host>>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Goroutine {
    /// The call stack. Empty once the goroutine has returned.
    frames: Vec<Frame>,
    /// The slots and the operands of each call.
    stack: values::Stack,
    wait: Wait,
    /// The channel of each case of the `select` in which it is blocked, and whether the case sends.
    cases: Vec<(Option<usize>, bool)>,
    /// Whether it is in the queue of a Cond.
    awaits_signal: bool,
    /// The line of its `go` statement.
    started: Ignored<u32>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Frame {
    function: usize,
    at: usize,
    /// Its first slot in the stack.
    base: usize,
    /// For library code, the user's line that called it.
    origin: u32,
    /// The line, and the function with its arguments, of each deferred call.
    deferred: Vec<(u32, Vec<Value>)>,
    /// The panic that is unwinding this frame.
    panic: Option<Box<unwind::Panic>>,
    /// Whether the call's results are discarded.
    is_detached: bool,
}

/// The reason why a goroutine is blocked, if others have to wake it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Wait {
    #[default]
    Ready,
    Receive,
    Send,
    Select,
    /// Blocked forever, on a nil channel or in a `select` without cases.
    Never(&'static str),
    /// Waiting for a writer to release an RWMutex.
    Read,
    /// Waiting for the WaitGroup at this address. The flag is true once it has been woken.
    Group(usize, bool),
    Signal,
    /// The channel on which it was sending was closed.
    Closed,
    Asleep,
    /// Waiting for the answer to `host.Call`.
    Host,
}

impl Wait {
    fn can_run(self) -> bool {
        matches!(self, Wait::Ready | Wait::Closed | Wait::Group(_, true))
    }
}

/// A scheduling choice: the next goroutine, and which case of a `select` if several are ready.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Choice {
    /// The goroutine; 0 is `main`'s.
    pub goroutine: usize,
    /// The `select` case, or a timer: see [`Choice::timer`].
    pub case: Option<usize>,
}

impl Choice {
    /// Cases from this number on encode timers.
    const FIRST_TIMER: usize = 1 << 20;

    /// The number of the timer, if the choice is to fire one that the goroutine started. Only [`Machine::ignoring_sleep`] offers this.
    #[must_use]
    pub fn timer(&self) -> Option<usize> {
        self.case?.checked_sub(Choice::FIRST_TIMER)
    }
}

/// An executed step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The goroutine that ran it.
    pub goroutine: usize,
    /// The line in the program.
    pub line: u32,
    /// Its effect: `reads n: 1`.
    pub did: Effect,
}

impl Hash for Machine<'_> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

impl<'p> Machine<'p> {
    /// Creates a machine before its first step. The program may already have failed.
    #[must_use]
    pub fn new(program: &'p Program) -> Machine<'p> {
        Machine::start(program, false, true)
    }

    /// Like [`Machine::new`], but time imposes no ordering. As in Go, the other goroutines may not have run at all when
    /// `time.Sleep` returns, and a timer may fire before any of their steps.
    #[must_use]
    pub fn ignoring_sleep(program: &'p Program) -> Machine<'p> {
        Machine::start(program, true, true)
    }

    pub(crate) fn start(
        program: &'p Program,
        ignores_sleep: bool,
        detects_races: bool,
    ) -> Machine<'p> {
        let mut machine = Machine {
            program,
            state: State::default(),
        };
        machine.state.clock = clock::Clock::new(ignores_sleep, program.reads_clock);
        if program.has_late_clock {
            machine.state.clock.offset = crate::library::third_party::CLOCK_OFFSET;
        }
        machine.state.run.detector = detects_races.then(Default::default);
        if let Err(fault) = machine
            .allocate_globals()
            .and_then(|()| machine.spawn(vec![Value::function(0)], 0))
        {
            machine.raise(0, 0, fault);
        }
        machine.settle();
        machine
    }

    pub(crate) fn into_state(self) -> State {
        self.state
    }

    pub(crate) fn from_state(program: &'p Program, state: State) -> Machine<'p> {
        Machine { program, state }
    }

    /// The outcome, once the program has ended.
    #[must_use]
    pub fn outcome(&self) -> Option<&Outcome> {
        self.state.ended.as_ref()
    }

    /// Executes a step. Returns `None` and does nothing if the choice is not possible.
    pub fn step(&mut self, choice: Choice) -> Option<Step> {
        let goroutine = choice.goroutine;
        if self.state.ended.is_some() {
            return None;
        }
        let line = match choice.timer() {
            Some(timer) => self.line_of_timer(timer)?,
            None if goroutine < self.state.goroutines.len() && self.is_runnable(goroutine) => {
                self.line_of(goroutine)
            }
            None => return None,
        };
        if self.state.run.is_unlimited {
            self.bank_work();
        }
        (self.state.run.has_progressed, self.state.run.has_looped) = (false, false);
        let done = match choice.timer() {
            Some(timer) => self.fire_early(timer).map(|()| Effect::Fires),
            None => {
                self.state.trailing.forget(goroutine);
                self.perform(goroutine, choice.case)
            }
        };
        let did = done.unwrap_or_else(|fault| self.raise(goroutine, line, fault));
        self.state.run.steps = (self.state.run.steps + 1).min(i32::MAX as usize);
        self.state.run.woken.push_back(goroutine);
        self.run_woken();
        self.account(goroutine, &did);
        self.settle();
        let run = &self.state.run;
        if run.steps >= STEPS_MAX && !run.is_unlimited && self.state.ended.is_none() {
            self.raise(goroutine, line, Limit::Steps.into());
        }
        Some(Step {
            goroutine,
            line,
            did,
        })
    }

    /// Executes the instruction of a step, which other goroutines can observe.
    fn perform(&mut self, me: usize, case: Option<usize>) -> ExecResult<Effect> {
        match self.state.goroutines[me].wait {
            Wait::Closed => {
                self.set_wait(me, Wait::Ready);
                return Err(channel::closed());
            }
            Wait::Group(address, _) => return self.leave_group(me, address),
            _ => {}
        }
        let (next, line) = (self.next_of(me).expect("it can go on"), self.line_of(me));
        if !self.is_step(me, next) {
            return Ok(Effect::Computes);
        }
        self.frame(me).at += 1;
        self.perform_instruction(me, next, case, line)
    }

    fn perform_instruction(
        &mut self,
        me: usize,
        next: &Instruction,
        case: Option<usize>,
        line: u32,
    ) -> ExecResult<Effect> {
        if let Some(target) = self.library_target(me, next) {
            return self.write_target(me, next, target, line);
        }
        match next {
            Instruction::Go(count) => {
                let call = self.pop_many(me, count + 1);
                let new = self.spawn(call, line)?;
                self.notify_detector(|detector| detector.fork(me, new));
                Ok(Effect::Starts(new + 1))
            }
            Instruction::Finish => {
                self.state.goroutines[me].frames.clear();
                self.retire(me);
                self.end(Vec::new(), 0);
                Ok(Effect::Returns)
            }
            Instruction::Panic => Err(match self.pop(me) {
                Value::Nil => Fault::Runtime("panic called with nil argument".to_string()),
                value => Fault::Panic(value),
            }),
            Instruction::ChannelLength => Ok(self.channel_length(me)),
            Instruction::Send => self.send(me),
            Instruction::Receive => self.receive(me),
            Instruction::Close => self.close(me),
            Instruction::Select { sends, default } => self.select(me, sends, *default, case),
            Instruction::Native(native, count)
                if !matches!(
                    native,
                    Native::Render | Native::SwapElements | Native::Atomic(..)
                ) =>
            {
                let arguments = self.pop_many(me, *count);
                self.native_step(me, *native, &arguments)
            }
            _ => self.access(me, next, line),
        }
    }

    /// Advances time while no goroutine can run. If no timer is pending either, reports a deadlock.
    fn settle(&mut self) {
        loop {
            self.run_woken();
            if self.state.ended.is_some() || self.has_runnable() {
                return;
            }
            if !self.pass_idle_time() {
                let mut waiting: Vec<String> = self
                    .stuck()
                    .iter()
                    .map(|(_, reason)| format!("goroutine N [{reason}]:"))
                    .collect();
                waiting.sort();
                let message = match self.state.run.alive {
                    0 => outcome::NO_GOROUTINES,
                    _ => outcome::DEADLOCK,
                };
                waiting.insert(0, message.to_string());
                return self.end(waiting, 2);
            }
        }
    }

    fn end(&mut self, stderr: Vec<String>, exit: u8) {
        let stdout = std::mem::take(&mut self.state.printed);
        self.state.ended = Some(Outcome {
            stdout,
            stderr,
            exit,
        });
    }
}

/// The address in a pointer.
fn address_of(pointer: &Value) -> ExecResult<usize> {
    match pointer {
        Value::Address(address) => Ok(*address),
        _ => Err(Fault::nil()),
    }
}
