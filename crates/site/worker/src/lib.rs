//! Runs long jobs in a web worker, so that the page stays responsive.
//!
//! ```text
//!   page                                    worker
//!   Request::Run(7, experiment) ──────────> Slicer ──> Work: tasks, advanced about 8 ms at a time
//!   Response(7, Partial ..)     <────────── after the first slice, then about 5 times a second
//!   Request::Stop               ──────────> handled between two slices
//!   Response(7, Partial), Over  <────────── the result so far
//! ```
//!
//! This crate builds two programs. `worker` runs the built-in [`engines`]; `script_worker` has the script engine
//! (`programs`), and is loaded only to run or judge a learner's program. Every response carries its run's number, so
//! that a late one is not attributed to the next run.

pub mod message;

mod work;
pub use work::Work;

pub mod engines;
#[cfg(feature = "script")]
pub mod programs;

#[cfg(feature = "script")]
mod output;
#[cfg(feature = "script")]
mod sandbox;
pub mod shuffles;

mod slicer;
pub use slicer::Slicer;

#[cfg(test)]
mod tests;

use load_world::trials::{Recovery, StormResults, StormSettings, TailResults, TailSettings};
use serde::{Deserialize, Serialize};
use shuffle_world::script::ScriptError;
use shuffle_world::trials::PartialResult;

/// A request from the page to a worker.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Request {
    /// Runs an experiment, replacing the current run.
    Run(u32, Experiment),
    /// Judges a program.
    Judge(u32, String),
    /// Simulates two services under load.
    Serve(u32, ServiceExperiment),
    /// Stops the current run and reports the result so far.
    Stop,
}

impl Request {
    /// The number of the run that this request starts; `None` for `Stop`.
    #[must_use]
    pub fn run(&self) -> Option<u32> {
        match self {
            Request::Run(run, _) | Request::Judge(run, _) | Request::Serve(run, _) => Some(*run),
            Request::Stop => None,
        }
    }
}

/// An experiment with two services.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ServiceExperiment {
    /// Tail latency, followed by a load sweep if the flag is set, and a seed sweep.
    Tail(TailSettings, bool),
    /// A retry storm after a fault.
    Storm(StormSettings),
}

/// An experiment with a shuffle.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Experiment {
    /// The shuffle.
    pub what: ShuffleUnderTest,
    /// The length of the list.
    pub n: usize,
    /// The number of swaps, for shuffles that have one.
    pub k: u32,
    /// The generator's name.
    pub generator: String,
    /// The seed of the random number generator.
    pub seed: u64,
    /// The number of trials.
    pub trials: u64,
    /// Whether a program stops running once its verdict is conclusive.
    pub until_clear: bool,
}

/// The shuffle under test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ShuffleUnderTest {
    /// A built-in shuffle, by its name in [`balance::shuffle::NAMES`].
    Shuffle(String),
    /// The learner's program.
    Program(String),
}

/// A worker's message about a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Response {
    /// The number of the run.
    pub run: u32,
    /// The update.
    pub news: Update,
}

/// A result or status of a run.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Update {
    /// The judge's lines so far, and how many runs of the program they took.
    Ruling(Vec<[String; 2]>, u64),
    /// The permutation from a program's first trial, and its swaps if they account for it.
    FirstTrial(Vec<u8>, Option<Vec<(usize, usize)>>),
    /// The counts so far, and the planned number of trials.
    Partial(Box<PartialResult>, u64),
    /// The latencies so far.
    Tails(Box<TailResults>),
    /// The p99 latency of A and B at each load so far, in order.
    Loads(Vec<[u64; 2]>),
    /// The p99 latency of A and B for each seed so far.
    Luck(Vec<[u64; 2]>),
    /// The results of the retry storm so far.
    Storms(Box<StormResults>),
    /// The recovery times of A and B for each seed so far.
    Recoveries(Vec<[Recovery; 2]>),
    /// An error in the program, which ends the run.
    Wrong(ScriptError),
    /// The engine rejected the request, which ends the run.
    Refused(String),
    /// The run finished or was stopped.
    Over,
}
