//! Programs that run under a host's clock.

mod answers;
mod blocks;
mod busy;
mod hosting;
mod races;
mod seeds;

use goroutines::{Ending, Module, Process, ProcessOptions, Program, Race, SourceFile, Stop};

const MILLISECOND: i64 = 1_000_000;
const SECOND: i64 = 1_000 * MILLISECOND;

/// The imports take one line, so that the source's own lines count from 2.
const HEADER: &str = "package app; import (\"fmt\"; \"log\"; \"math/rand\"; \"os\"; \"runtime\"; \"sync\"; \"sync/atomic\"; \"time\"); \
    var _ = []any{fmt.Sprint, log.Flags, rand.Int, os.Exit, runtime.Gosched, sync.NewCond, atomic.LoadInt32, time.Now}";

/// A user's package `app` for a version of Go, with our `main`.
fn module(version: &str, source: &str, main: &str) -> Program {
    let files = vec![
        SourceFile::new("go.mod", format!("module m\ngo {version}\n")),
        SourceFile::new("app/app.go", format!("{HEADER}\n{source}")),
    ];
    Program::read_module(
        &Module::new(files),
        &format!("import app \"./app\"\n{main}"),
    )
    .unwrap_or_else(|error| panic!("{error}\n{source}"))
}

/// A program that calls the source's `Run`.
fn program(source: &str) -> Program {
    module("1.23", source, "func main() { app.Run() }")
}

/// The lines in the source that was given to [`module`].
fn lines(program: &Program, lines: &[u32]) -> Vec<u32> {
    let line = |it: &u32| program.locate(*it).expect("a user's line").1 - 1;
    lines.iter().map(line).collect()
}

#[derive(Debug, Default, PartialEq)]
pub(crate) struct Run {
    pub printed: String,
    pub races: Vec<Race>,
    pub ending: Option<Ending>,
    now: i64,
}

impl Run {
    /// Runs until nothing is left to do, or until a time. Requests are not answered.
    fn go_on(&mut self, process: &mut Process<'_>, end: i64) {
        while self.ending.is_none() {
            match process.run(self.now) {
                Stop::Idle(Some(alarm)) if alarm <= end => self.now = alarm,
                Stop::Busy(time) if self.now + time <= end => self.now += time,
                Stop::Idle(_) | Stop::Busy(_) => return,
                Stop::Printed { text, .. } => self.printed += &text,
                Stop::Raced(race) => self.races.push(race),
                Stop::Ended(ending) => self.ending = Some(ending),
                _ => {}
            }
        }
    }
}

/// Runs for up to two virtual minutes.
pub(crate) fn run(program: &Program, options: ProcessOptions) -> Run {
    let mut run = Run::default();
    run.go_on(&mut Process::new(program, options), 120 * SECOND);
    run
}
