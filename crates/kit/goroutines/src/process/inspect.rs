//! What the laboratories need to open a program and to explain a run.

use std::collections::BTreeMap;

use super::{Process, Request, Stop};
use crate::machine::State;
use crate::module::constraint;
pub use crate::module::errors::compile_errors;
use crate::{Datum, Machine, Module, ModuleError, Program, SourceFile, compile, library};

/// Records a run line by line.
pub mod trace {
    pub use crate::machine::trace::*;
}

/// Lets the host decide how some goroutines interleave.
pub mod holds {
    pub use crate::machine::holds::{Act, Held, HeldState};
    use crate::{Process, Race};

    /// From now on, a task that waits in `host.Call` runs only on a [`grant`]. Held goroutines are numbered from 0.
    pub fn hold(process: &mut Process<'_>, task: u64) {
        process.machine.hold(task);
    }

    /// Lets a held goroutine take one step that others can observe, and run up to the next.
    pub fn grant(process: &mut Process<'_>, number: usize) {
        process.machine.grant(number);
    }

    /// Leaves all held goroutines to the scheduler.
    pub fn release(process: &mut Process<'_>) {
        process.machine.release_holds();
    }

    /// A held goroutine of an idle process.
    #[must_use]
    pub fn held(process: &Process<'_>, number: usize) -> Held {
        process.machine.held(number)
    }

    /// A data race between the next steps of two held goroutines, which it names by their numbers.
    #[must_use]
    pub fn race(process: &Process<'_>) -> Option<Race> {
        process.machine.held_race()
    }

    /// Frees the garbage of an idle process, which would make equal states hash differently.
    pub fn collect(process: &mut Process<'_>) {
        process.machine.collect();
    }

    /// A hash of all that the goroutines can observe, except the time, and the words that it covers.
    #[must_use]
    pub fn fingerprint(process: &Process<'_>) -> ((u64, u64), usize) {
        process.machine.fingerprint()
    }
}

/// Gives a module packages that stand in for real ones, each as its import path and its source. They are written like those of the
/// library, and import each other by their paths.
pub fn substitute(module: &mut Module, packages: &'static [(&'static str, &'static str)]) {
    module.substitutes = packages;
}

/// Adds a file of the user's to a directory under a name, whatever its own path is.
pub fn place(module: &mut Module, directory: &str, name: &str, file: SourceFile) {
    let files = module.directories.entry(directory.into()).or_default();
    files.insert(name.into(), file);
}

/// Whether `go build` compiles a file with this name and this text.
#[must_use]
pub fn is_built(name: &str, text: &str) -> bool {
    constraint::is_built(name, text)
}

/// The name and the import path of each package that a module can import from the library. Of two
/// with the same name, the usual one comes first.
pub fn packages() -> impl Iterator<Item = (&'static str, &'static str)> {
    library::public_paths().map(|path| (library::name_of(path), path))
}

/// Like [`Process::inspect`], with up to `longest` elements of each list, and of each `[]byte`.
#[must_use]
pub fn inspect_lists(process: &Process<'_>, global: &str, longest: usize) -> Datum {
    process.machine.inspect(global, Some(longest))
}

/// Takes the kind and the numbers of a `host.Call`, and [`Process::work`] after it. Returns the answer, or `None` to get
/// the call as a [`Request`].
pub type Answers<'a> = dyn FnMut(i64, [i64; 3], u64) -> Option<i64> + 'a;

/// Like [`Process::run`], but calls may go to `answers` instead of stopping the process. The run is the same as if each
/// were answered at once, without data.
pub fn run_answering(process: &mut Process<'_>, now: i64, answers: &mut Answers<'_>) -> Stop {
    process.machine.run_hosted(now, Some(answers))
}

/// Takes the import path and the source of a package of the library, and returns the source to use.
pub type Amend = fn(&str, String) -> String;

/// How [`read_dialect`] differs from [`Program::read_module`].
#[derive(Clone, Copy, Debug)]
pub struct Dialect {
    /// Changes the library.
    pub amend: Amend,
    /// Whether a variable may be unused.
    pub allows_unused: bool,
    /// Whether the library counts for as many instructions as in earlier releases, so that stored
    /// seeds keep their schedules. That is so in [`Program::read_module`].
    pub has_stored_seeds: bool,
}

/// Compiles a module in which an import may be unused, and any supplied type may lack members that it has in Go.
///
/// # Errors
/// The first compile error, and its file.
pub fn read_dialect(module: &Module, main: &str, dialect: Dialect) -> Result<Program, ModuleError> {
    Program::read_units(module, main, &|units| compile::dialect(units, dialect))
}

/// Like [`Program::read_module`], for processes that tell their [`printing`] from their other work.
///
/// # Errors
/// The first compile error, and its file.
pub fn read_marking_prints(module: &Module, main: &str) -> Result<Program, ModuleError> {
    Program::read_units(module, main, &compile::marking_prints)
}

/// Like [`Program::read_cell`], but `math/rand` and `math/rand/v2` have each other's members.
#[must_use]
pub fn read_cell_mixing_rands(source: &str) -> Option<Program> {
    compile::cell_mixing_rands(source).ok()
}

/// Like [`Program::read_module`], for a [`trace::Trace`].
///
/// # Errors
/// The first compile error, and its file.
pub fn read_traced(module: &Module, main: &str) -> Result<Program, ModuleError> {
    Program::read_units(module, main, &compile::traced)
}

/// What a process has spent on code that only prints.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Printing {
    /// The instructions, which are part of [`Process::work`].
    pub work: u64,
    /// The line of the latest print.
    pub line: u32,
    /// Whether a print was skipped.
    pub has_skipped: bool,
    /// Whether one was not, after the allowance was used up, because that could have changed a result.
    pub has_overrun: bool,
}

/// It needs [`read_marking_prints`].
#[must_use]
pub fn printing(process: &Process<'_>) -> Printing {
    process.machine.printing()
}

/// Lets a process print for this many more instructions. It then skips each print that can have no other effect.
pub fn allow_printing(process: &mut Process<'_>, work: u64) {
    process.machine.allow_printing(work);
}

/// The work of each line since the last call, without printing. The first call starts the count, which changes the schedule.
pub fn take_line_work(process: &mut Process<'_>) -> BTreeMap<u32, u64> {
    process.machine.take_line_work()
}

/// The size of a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Footprint {
    /// At least its live memory.
    pub bytes: usize,
    /// What each clone still copies, in units of about one small object.
    pub copied: usize,
}

/// Makes the cost of cloning a process independent of the length of the arrays and slices that it has now.
pub fn prepare_clones(process: &mut Process<'_>) -> Footprint {
    process.machine.prepare_clones()
}

/// A process that does not borrow its program, so that one struct can own both.
#[derive(Debug)]
pub struct Checkpoint(State);

impl Checkpoint {
    /// Keeps a process as it is now.
    #[must_use]
    pub fn of(process: Process<'_>) -> Checkpoint {
        Checkpoint(process.machine.into_state())
    }

    /// A clone of that process. The program must be the one that it ran.
    #[must_use]
    pub fn restore<'p>(&self, program: &'p Program) -> Process<'p> {
        Process {
            machine: Machine::from_state(program, self.0.clone()),
        }
    }
}

/// Makes a process record the [`callers`] of each request, and watch for a [`spinner`], which then takes longer naps.
pub fn track_callers(process: &mut Process<'_>) {
    process.machine.track_callers();
}

/// The user's lines in the call stack of a request, innermost first. At most four.
#[must_use]
pub fn callers(request: &Request) -> &[u32] {
    &request.callers[..request.callers.len().min(4)]
}

/// A goroutine that is not blocked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spin {
    /// When it last blocked, plus the time for which the host has not run the process since then.
    pub since: i64,
    /// The user's lines in its call stack, innermost first.
    pub lines: Vec<u32>,
    /// Whether it repeats the same state, or keeps printing, or keeps polling channels, contexts or the clock.
    pub is_polling: bool,
}

/// The goroutine that has gone longest without blocking. It needs [`track_callers`].
#[must_use]
pub fn spinner(process: &Process<'_>) -> Option<Spin> {
    process.machine.spinner()
}

/// A goroutine that has not returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Activity {
    /// The goroutine.
    pub task: u64,
    /// Whether it is a probe, or a probe started it.
    pub is_probe: bool,
    /// The instructions that it has executed.
    pub work: u64,
    /// The user's lines in its call stack, innermost first.
    pub lines: Vec<u32>,
}

/// Every goroutine of a process, whether it waits or not.
#[must_use]
pub fn activities(process: &Process<'_>) -> Vec<Activity> {
    process.machine.activities()
}

/// The user's line that acquired each lock that is held.
#[must_use]
pub fn lock_lines(process: &Process<'_>) -> Vec<u32> {
    process.machine.lock_lines()
}

/// From now on, a goroutine without a lock may be descheduled for up to `longest` nanoseconds when it starts, and before each send on a
/// channel whose element type has this name. 0 ends that.
pub fn delay_senders(process: &mut Process<'_>, element: &'static str, longest: i64) {
    process.machine.delay_senders(element, longest);
}

/// Makes a process remember the line of each write from now on.
pub fn track_writes(process: &mut Process<'_>) {
    process.machine.track_writes();
}

/// The line that last wrote to a field of the struct behind an interface variable of package `main`, or to what that field refers to,
/// and up to two of its callers.
#[must_use]
pub fn last_write(process: &Process<'_>, global: &str, field: &str) -> Vec<u32> {
    process
        .machine
        .last_write(global, field)
        .unwrap_or_default()
}

/// The line that last sent to a task of the host's on an unbuffered channel, and its callers. It needs [`track_writes`].
#[must_use]
pub fn last_sender(process: &Process<'_>, task: u64) -> Vec<u32> {
    process.machine.last_sender(task)
}

/// For each field of the reply of a task's `rpc.Invoke`: the line that last wrote to it, and its callers. It needs [`track_writes`].
#[must_use]
pub fn reply_writes(process: &Process<'_>, task: u64) -> Vec<Vec<u32>> {
    process.machine.reply_writes(task).unwrap_or_default()
}

/// The type of an RPC's argument and that of its handler's parameter, if reflection would refuse the call.
///
/// The task waits in `host.Call`, called by a method whose second parameter is the argument. The handler is a method of the global.
#[must_use]
pub fn argument_mismatch(
    process: &Process<'_>,
    task: u64,
    global: &str,
    method: &str,
) -> Option<[String; 2]> {
    process.machine.argument_mismatch(task, global, method)
}

/// Makes a process note where its work goes from now on. Work counts for the next line that synchronises, prints or loops for long.
pub fn start_profile(process: &mut Process<'_>) {
    process.machine.start_profile();
}

/// The line with the most work since [`start_profile`] and its callers, and its share in percent.
#[must_use]
pub fn hottest(process: &Process<'_>) -> Option<(Vec<u32>, u64)> {
    process.machine.hottest()
}

/// The line of an access in a run's first data race on a map.
#[must_use]
pub fn map_race(machine: &Machine<'_>) -> Option<u32> {
    machine.map_race()
}
