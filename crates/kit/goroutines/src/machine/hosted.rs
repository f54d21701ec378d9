//! The machine inside a [`Process`](crate::Process): its tasks, its requests to the host, and how it ends.
//!
//! Nothing here describes steps. `fast_path` executes the common instructions, `dispatch` the rest, and `turns` decides
//! which goroutine runs.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use super::detector::SyncPoint;
use super::lanes::Lanes;
use super::memory::CELL_BYTES;
use super::{ExecResult, Fault, Machine, State, Wait};
use crate::digest::random;
use crate::inspect::Answers;
use crate::library::third_party::CLOCK_OFFSET;
use crate::{Cause, Ending, ProcessOptions, Program, Request, Stop, Value};

mod accounts;
mod answers;
mod delays;
mod dispatch;
mod fast_path;
pub(crate) mod holds;
mod inspect;
mod locks;
mod pace;
mod spins;
mod stamps;
pub(crate) mod trace;
mod turns;
mod writes;

pub(super) const MILLISECOND: i64 = 1_000_000;
/// The most lines that are kept of a call stack.
const LINES_MAX: usize = 32;
/// The work after which a process that is never idle lets a millisecond pass: at first, and in the long run.
const SLICES: (usize, usize) = (500_000, 5_000);

#[derive(Clone, Debug, Default)]
pub(super) struct Host {
    /// The task of each goroutine.
    tasks: Vec<Task>,
    next_task: u64,
    /// The goroutine whose turn it is. Probes run in between.
    running: Option<usize>,
    /// The other goroutines that can run, sorted by task so that a reused number does not affect the schedule.
    ready: Vec<(u64, usize)>,
    probes: VecDeque<usize>,
    /// Whether the goroutine that is executing is a probe. The goroutines that it starts are probes too.
    is_probing: bool,
    /// The goroutines that the host started and that wait for the packages' initialisation. `None` after that.
    early: Option<Vec<usize>>,
    /// The tasks that wait for an answer, in order, each with its goroutine.
    calls: Vec<(u64, usize)>,
    pub locks: BTreeMap<usize, locks::Lock>,
    holds: Vec<holds::Hold>,
    /// The state of the scheduler's random numbers.
    random: u64,
    stalls: bool,
    delays: Option<delays::Delays>,
    /// The accesses to shared memory until the next preemption.
    accesses_left: usize,
    /// The work since time last passed, and how much is allowed.
    spent: usize,
    slice: usize,
    was_idle: bool,
    pub lanes: Option<Lanes>,
    /// `None` unless the host has asked for them.
    pub writes: Option<writes::Writes>,
    /// The work that was done on the way to each place. `None` unless the host has asked for it.
    profile: Option<BTreeMap<writes::Site, u64>>,
    accounts: accounts::Accounts,
    /// Whether requests have their callers, and goroutines are watched for spinning.
    tracks_callers: bool,
    pub stamps: stamps::Stamps,
    pub outbox: VecDeque<Stop>,
    /// The empty string: most answers, and the name of every variable in the effects of steps, which nobody reads.
    pub blank: Rc<str>,
    last_printed: Rc<[u8]>,
    /// The ending, if the last fault turns out to be one.
    ending: Option<Ending>,
    /// How many faults there have been, including panics that were recovered.
    faults: u64,
}

#[derive(Clone, Debug, Default)]
struct Task {
    id: u64,
    is_probe: bool,
    /// Whether the host started it, or it runs `main`.
    is_root: bool,
    /// Whether it is running or in a queue to run.
    is_ready: bool,
    /// Whether it has already given way before its next instruction.
    has_yielded: bool,
    /// Whether it has reached a synchronisation operation during [`Host::delays`].
    is_under_way: bool,
    /// When it began to wait.
    since: i64,
    /// The time from which it may be stalled again.
    steady_until: i64,
    /// The lock that it waits for, and how many it holds.
    lock: Option<usize>,
    held: usize,
    /// Its place in [`Host::holds`].
    hold: Option<usize>,
    pace: pace::Pace,
    stretch: spins::Stretch,
    /// All the instructions that it has executed.
    work: u64,
    /// While it prints: the depth of the call and the instruction at which that ends.
    print_end: Option<(usize, usize)>,
    /// Its call stack when it last panicked.
    panic_lines: Vec<u32>,
    /// While writes are tracked: who last sent to it, and what it is to reply.
    sender: writes::Site,
    reply: Option<writes::Reply>,
}

impl Host {
    fn place_of_call(&self, task: u64) -> Option<usize> {
        self.calls.binary_search_by_key(&task, |it| it.0).ok()
    }
}

impl<'p> Machine<'p> {
    pub(crate) fn hosted(program: &'p Program, options: ProcessOptions) -> Machine<'p> {
        let (mut state, mut seed) = (State::default(), options.seed);
        state.random = random(&mut seed);
        (state.clock.now, state.clock.offset) = (options.start, options.clock_offset);
        if program.has_late_clock {
            state.clock.offset = options.clock_offset.saturating_add(CLOCK_OFFSET);
        }
        state.run.is_concurrent = true;
        state.run.host = Some(Box::new(Host {
            early: Some(Vec::new()),
            random: random(&mut seed),
            stalls: options.stalls,
            slice: SLICES.0,
            lanes: options.detects_races.then(Lanes::default),
            ..Host::default()
        }));
        let mut machine = Machine { program, state };
        machine.start_collecting(options.memory_max);
        match machine
            .allocate_globals()
            .and_then(|()| machine.spawn(vec![Value::function(0)], 0))
        {
            Ok(main) => machine.task(main).is_root = true,
            Err(fault) => drop(machine.raise(0, 0, fault)),
        }
        machine
    }

    pub(super) fn is_hosted(&self) -> bool {
        self.state.run.host.is_some()
    }

    fn host(&mut self) -> &mut Host {
        self.state.run.host.as_mut().expect("it is a process")
    }

    fn seen_host(&self) -> &Host {
        self.state.run.host.as_ref().expect("it is a process")
    }

    fn task(&mut self, goroutine: usize) -> &mut Task {
        &mut self.host().tasks[goroutine]
    }

    pub(crate) fn run_hosted(&mut self, now: i64, mut answers: Option<&mut Answers<'_>>) -> Stop {
        self.set_clock(now);
        loop {
            match self.next_turn() {
                Ok(me) if self.hold_of(me).is_some() => self.take_held_turn(me),
                Ok(me) => self.take_turn(me, answers.as_deref_mut()),
                Err(stop) => return stop,
            }
        }
    }

    fn set_clock(&mut self, now: i64) {
        if now > self.now() && self.state.ended.is_none() {
            self.skip_freeze(now.saturating_sub(self.now()));
            self.state.clock.now = now;
            let host = self.host();
            (host.spent, host.is_probing) = (0, false);
            if std::mem::take(&mut host.was_idle) {
                host.slice = SLICES.0;
            }
            self.advance(0);
        }
    }

    /// The goroutine whose turn comes next, unless the host is needed first.
    fn next_turn(&mut self) -> Result<usize, Stop> {
        if let Some(stop) = self.host().outbox.pop_front() {
            return Err(stop);
        }
        if let Some(outcome) = &self.state.ended {
            let mut ending = self.seen_host().ending.clone().expect("it was noted");
            if ending.message.is_empty() {
                ending.message = outcome.stderr.first().cloned().unwrap_or_default();
            }
            return Err(Stop::Ended(ending));
        }
        self.admit_early_tasks();
        let host = self.host();
        if host.spent >= host.slice && host.running.is_none() && host.probes.is_empty() {
            (host.spent, host.was_idle) = (0, false);
            host.slice = (host.slice - host.slice / 32).max(SLICES.1);
            return Err(Stop::Busy(MILLISECOND));
        }
        let Some(me) = host.pick() else {
            host.was_idle = true;
            return Err(Stop::Idle(self.state.clock.alarms.first().map(|it| it.0)));
        };
        Ok(me)
    }

    /// Gives a new goroutine its task.
    pub(super) fn open_task(&mut self, goroutine: usize) {
        let now = self.now();
        let host = self.host();
        host.tasks
            .resize_with(host.tasks.len().max(goroutine + 1), Task::default);
        host.tasks[goroutine] = Task {
            id: host.next_task,
            is_probe: host.is_probing,
            stretch: spins::Stretch::new(now, 0),
            ..Task::default()
        };
        host.next_task += 1;
        if let Some(lanes) = &mut host.lanes {
            lanes.start(goroutine, host.is_probing);
        }
    }

    /// Ends the task of a goroutine that has returned.
    pub(super) fn close_task(&mut self, me: usize) {
        if self.task(me).is_root {
            self.meet_host(me, true);
        }
        self.host().suspend(me);
    }

    pub(crate) fn start_task(&mut self, name: &str, arguments: &[Value], is_probe: bool) -> u64 {
        let function = self.program.entry(name);
        let function = function.unwrap_or_else(|| panic!("main has no function {name}"));
        let task = self.host().next_task;
        if self.state.ended.is_some() {
            return task;
        }
        let call = [&[Value::function(function)], arguments].concat();
        self.host().is_probing = is_probe;
        let bytes = arguments.iter().map(|it| it.bytes().len()).sum();
        match self.reserve(bytes).and_then(|()| self.spawn(call, 0)) {
            Ok(new) => {
                self.task(new).is_root = true;
                self.meet_host(new, false);
                let host = self.host();
                if let Some(early) = &mut host.early {
                    early.push(new);
                    host.suspend(new);
                }
            }
            Err(fault) => drop(self.raise(usize::MAX, 0, fault)),
        }
        // The host's work is not that of the next goroutine.
        self.bank_work();
        task
    }

    /// Lets the host's tasks run once `main` has been called.
    fn admit_early_tasks(&mut self) {
        if self.host().early.is_none() {
            return;
        }
        let is_initialised = match &self.state.goroutines[0].frames[..] {
            [] => true,
            [_, called, ..] => self.code(called).name == "main",
            _ => false,
        };
        if let Some(early) = self.host().early.take_if(|_| is_initialised) {
            self.meet_host(0, true);
            for goroutine in early {
                self.meet_host(goroutine, false);
                self.host().make_ready(goroutine);
            }
        }
    }

    /// Tells the race detector that a goroutine speaks to the host, or hears from it.
    fn meet_host(&mut self, me: usize, speaks: bool) {
        if !self.task(me).is_probe {
            self.notify_detector(|detector| match speaks {
                true => detector.release(me, SyncPoint::Host),
                false => detector.acquire(me, SyncPoint::Host),
            });
        }
    }

    fn request(&mut self, me: usize, blocks: bool) {
        let arguments = self.top(me, 6);
        let request = Request {
            task: self.seen_host().tasks[me].id,
            kind: arguments[0].int(),
            numbers: [arguments[1].int(), arguments[2].int(), arguments[3].int()],
            texts: [arguments[4].shared_bytes(), arguments[5].shared_bytes()],
            line: self.user_line(me),
            blocks,
            callers: match self.seen_host().tracks_callers {
                true => self.user_lines(me, 1),
                false => Vec::new(),
            },
        };
        self.state.goroutines[me].stack.discard(6);
        self.meet_host(me, true);
        self.state.run.has_progressed = true;
        if blocks {
            let calls = &mut self.host().calls;
            let at = calls.partition_point(|it| it.0 < request.task);
            calls.insert(at, (request.task, me));
            self.set_wait(me, Wait::Host);
        }
        self.host().outbox.push_back(Stop::Request(request));
    }

    /// The goroutine of a task that is in `host.Call`.
    pub(super) fn waiting_for_host(&self, task: u64) -> Option<usize> {
        let host = self.seen_host();
        Some(host.calls[host.place_of_call(task)?].1)
    }

    pub(crate) fn answer(&mut self, task: u64, number: i64, data: &[u8]) {
        let Some(at) = self.host().place_of_call(task) else {
            return;
        };
        let (_, me) = self.host().calls.remove(at);
        self.push(me, Value::Int(number));
        let text = match data {
            [] => (self.reserve(CELL_BYTES)).map(|()| Value::Text(self.host().blank.clone())),
            _ => self.string(&[data]),
        };
        match text {
            Ok(text) => self.push(me, text),
            Err(fault) => drop(self.raise(me, 0, fault)),
        }
        self.meet_host(me, false);
        self.wake(me);
        self.bank_work();
    }

    fn print_line(&mut self, me: usize) {
        let (bytes, line) = (self.pop(me).shared_bytes(), self.user_line(me));
        let text = String::from_utf8_lossy(&bytes).into_owned();
        // Go locks a file for each write, and its race detector sees that.
        if !self.task(me).is_probe {
            self.notify_detector(|detector| {
                detector.acquire(me, SyncPoint::Output);
                detector.release(me, SyncPoint::Output);
            });
        }
        let host = self.host();
        host.last_printed = bytes;
        host.outbox.push_back(Stop::Printed { line, text });
    }

    fn exit(&mut self, me: usize) -> ExecResult {
        let status = self.pop(me).int();
        let mut calls = self.state.goroutines[me]
            .frames
            .iter()
            .map(|it| self.code(it));
        let (cause, message) = if calls.any(|it| it.is_library && it.name.contains("Fatal")) {
            let text = String::from_utf8_lossy(&self.seen_host().last_printed);
            (Cause::LogFatal, text.trim_end().to_string())
        } else {
            (Cause::Exit(status), format!("exit status {status}"))
        };
        self.host().ending = Some(Ending {
            message,
            ..self.ending(me, cause)
        });
        self.end(Vec::new(), status as u8);
        Ok(())
    }

    /// Records where a fault happened, before the stack is unwound.
    pub(super) fn note_fault(&mut self, me: usize, fault: &Fault) {
        if matches!(fault, Fault::Panic(_) | Fault::Runtime(_)) {
            self.abandon_print(me);
        }
        let mut ending = self.ending(me, Cause::Panic);
        let frames = self
            .state
            .goroutines
            .get(me)
            .map(|goroutine| &goroutine.frames[..]);
        // `sync.OnceFunc` recovers and panics again. The line to show is still that of the first panic.
        let is_repeated = matches!(frames, Some([.., unwinding, deferred])
            if unwinding.panic.is_some() && self.code(unwinding).is_library && self.code(deferred).is_library);
        match fault {
            Fault::Panic(_) if is_repeated => {}
            Fault::Panic(_) | Fault::Runtime(_) => {
                self.task(me).panic_lines = ending.lines.clone();
            }
            Fault::Crash(_) => ending.lines = self.task(me).panic_lines.clone(),
            Fault::Fatal(_) => ending.cause = Cause::Fatal,
            Fault::Limit(limit) => {
                let [english, chinese] = limit.messages(self.memory_max());
                (ending.cause, ending.message) = (Cause::Limit(*limit), english);
                ending.chinese = Some(chinese);
            }
        }
        self.host().ending = Some(ending);
        self.host().faults += 1;
    }

    /// An ending without its message. The goroutine need not exist.
    fn ending(&self, me: usize, cause: Cause) -> Ending {
        let host = self.seen_host();
        Ending {
            cause,
            message: String::new(),
            lines: self.user_lines(me, 1),
            task: host.tasks.get(me).map_or(host.next_task, |it| it.id),
            chinese: None,
        }
    }

    /// The user's lines in a call stack, from the instruction that is `before` positions before the next one.
    fn user_lines(&self, goroutine: usize, mut before: usize) -> Vec<u32> {
        let mut lines = Vec::new();
        let frames = self.state.goroutines.get(goroutine).map(|it| &it.frames);
        for frame in frames.into_iter().flatten().rev() {
            let line = self.line_in(frame, std::mem::replace(&mut before, 1));
            if line > 0 && lines.last() != Some(&line) && lines.len() < LINES_MAX {
                lines.push(line);
            }
        }
        lines
    }
}
