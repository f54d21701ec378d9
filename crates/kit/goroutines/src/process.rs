//! A program that runs under its host's clock, as one server of a simulated cluster.
//!
//! A [`Machine`] shows every step and lets its caller choose the next one. A [`Process`] shows none, and a seed decides
//! everything that Go leaves to chance: the schedule, `select`, the order of maps and `math/rand`. It talks to its host
//! through package `host`. It does not end when `main` returns, and it is idle, not deadlocked, when every goroutine is
//! blocked. Only live memory, live goroutines and the depth of calls are limited.
//!
//! Computing takes no virtual time, unless it goes on for long. Sleeps and timers take at least a millisecond.

use crate::{Datum, MEMORY_MAX, Machine, Program, Value};

pub mod inspect;

mod stop;
pub use stop::{Blocked, Cause, Ending, Holder, Request, Stop};

/// A running program. A clone continues independently, and identically if it is treated alike.
#[derive(Clone, Debug)]
pub struct Process<'p> {
    machine: Machine<'p>,
}

/// The settings of a [`Process`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ProcessOptions {
    pub(crate) seed: u64,
    pub(crate) start: i64,
    pub(crate) clock_offset: i64,
    pub(crate) detects_races: bool,
    pub(crate) stalls: bool,
    pub(crate) memory_max: usize,
}

impl ProcessOptions {
    /// A process that starts at time 0, detects races, never stalls, and may keep [`MEMORY_MAX`] bytes.
    #[must_use]
    pub fn new(seed: u64) -> ProcessOptions {
        ProcessOptions {
            seed,
            start: 0,
            clock_offset: 0,
            detects_races: true,
            stalls: false,
            memory_max: MEMORY_MAX,
        }
    }

    /// The host's time at the start, in nanoseconds.
    #[must_use]
    pub fn starting_at(self, start: i64) -> ProcessOptions {
        ProcessOptions { start, ..self }
    }

    /// How many nanoseconds `time.Now` is ahead of the host's clock.
    #[must_use]
    pub fn clock_offset(self, clock_offset: i64) -> ProcessOptions {
        ProcessOptions {
            clock_offset,
            ..self
        }
    }

    /// Whether to report data races. It does not change the schedule.
    #[must_use]
    pub fn detecting_races(self, detects_races: bool) -> ProcessOptions {
        ProcessOptions {
            detects_races,
            ..self
        }
    }

    /// Whether a goroutine that holds no lock is now and then descheduled for up to 4 ms, as on a loaded machine.
    #[must_use]
    pub fn stalling(self, stalls: bool) -> ProcessOptions {
        ProcessOptions { stalls, ..self }
    }

    /// The limit on live memory, from 1 to 256 MiB. A byte of a string or a `[]byte` counts as 1, and any other scalar
    /// as 24.
    #[must_use]
    pub fn memory_max(self, bytes: usize) -> ProcessOptions {
        ProcessOptions {
            memory_max: bytes.clamp(1 << 20, 256 << 20),
            ..self
        }
    }
}

impl<'p> Process<'p> {
    /// Creates a process that has not run yet.
    #[must_use]
    pub fn new(program: &'p Program, options: ProcessOptions) -> Process<'p> {
        Process {
            machine: Machine::hosted(program, options),
        }
    }

    /// Sets the clock, which never goes backwards, fires the timers that are due, and runs until the host is needed.
    /// Unless it is idle, busy or has ended, call this again with the same time.
    pub fn run(&mut self, now: i64) -> Stop {
        self.machine.run_hosted(now, None)
    }

    /// Gives the results of `host.Call` to the task that waits for them. Does nothing if it is not waiting.
    pub fn answer(&mut self, task: u64, number: i64, data: &[u8]) {
        self.machine.answer(task, number, data);
    }

    /// Starts a function of package `main` in a new goroutine, once the packages are initialised, and returns its task.
    ///
    /// For the race detector, the start and every answer come after all earlier requests, and after the return of
    /// `main` and of the tasks that were started here.
    ///
    /// # Panics
    /// If there is no such function.
    pub fn spawn(&mut self, function: &str, arguments: &[Value]) -> u64 {
        self.machine.start_task(function, arguments, false)
    }

    /// Like [`Process::spawn`], for a goroutine that only observes. It runs before all others whenever it can, draws no
    /// random number and is never stalled. The race detector ignores its accesses and its requests.
    ///
    /// # Panics
    /// If there is no such function.
    pub fn probe(&mut self, function: &str, arguments: &[Value]) -> u64 {
        self.machine.start_task(function, arguments, true)
    }

    /// A copy of a variable of package `main`, shortened if it is large. Nil if there is no such variable.
    #[must_use]
    pub fn inspect(&self, global: &str) -> Datum {
        self.machine.inspect(global, None)
    }

    /// The goroutines that are waiting for something, oldest first.
    #[must_use]
    pub fn blocked(&self) -> Vec<Blocked> {
        self.machine.blocked()
    }

    /// How many goroutines have not returned.
    #[must_use]
    pub fn goroutines(&self) -> usize {
        self.machine.alive()
    }

    /// The work that it has done, in instructions.
    #[must_use]
    pub fn work(&self) -> u64 {
        self.machine.total_work()
    }
}
