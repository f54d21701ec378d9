//! What a page is given when it starts, and never changes.

use lesson::{Pace, PlaygroundGoal, Staging};

use crate::language::CommandLanguage;

/// The time slice of work that runs in the page, as in a worker: input waits at most half a frame.
pub const SLICE_MS: f64 = 8.0;

/// The name of the optional part that opens runs and judges attempts.
pub const INTERACTION: &str = "interaction";

/// What the lesson, its world and its stage declare.
#[derive(Clone, Debug)]
pub struct Setup {
    /// What the lesson's blocks ask the stage to show.
    pub staging: Staging,
    /// The language of the cells.
    pub language: CommandLanguage,
    /// The commands that a playground opens with, if you play it by hand.
    pub opening: Option<&'static str>,
    /// The goals of that playground.
    pub goals: &'static [PlaygroundGoal],
    /// How time passes in a running picture.
    pub pace: Option<Pace>,
    /// The browser, or a test.
    pub host: Host,
}

/// The questions that the model may ask of its surroundings. None of them changes anything.
#[derive(Clone, Copy, Debug)]
pub struct Host {
    /// Reads a stopwatch, in milliseconds. Without one, work that looks short is never divided.
    pub stopwatch: Option<fn() -> f64>,
    /// Whether an optional part of the program has been downloaded.
    pub is_loaded: fn(&str) -> bool,
    /// See `work::place::former_counts`. A browser has only those of its own lesson.
    pub former_counts: fn(&str) -> String,
}

impl Host {
    /// A program that has all its parts, and no stopwatch.
    pub const NATIVE: Host = Host {
        stopwatch: None,
        is_loaded: |_| true,
        former_counts: crate::work::place::former_counts,
    };

    pub(crate) fn now(&self) -> f64 {
        self.stopwatch.map_or(0.0, |read| read())
    }
}
