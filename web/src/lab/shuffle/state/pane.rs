//! The state of one pane: the results of its run so far.

use std::rc::Rc;

use lesson::Sentence;
use shuffle_world::script::{Findings, OwnShares, ScriptError};
use shuffle_world::trials::PartialResult;

use crate::lab::shuffle::settings::Settings;
use crate::worker::Update;

/// The state of side A or B.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Pane {
    /// The phase of its run.
    pub phase: Phase,
    /// The counts so far.
    pub partial: Option<Rc<PartialResult>>,
    /// The times of the first and the latest count, in milliseconds.
    pub counting: Option<(f64, f64)>,
    /// The judge's output for a program.
    pub ruling: Vec<Sentence>,
    /// What the judge has found out about the program so far.
    pub findings: Rc<Findings>,
    /// The result and the swaps of a program's first trial.
    pub first_trial: Option<Rc<FirstTrial>>,
    /// The error in the program.
    pub mistake: Option<ScriptError>,
    /// The engine's refusal.
    pub refused: Option<String>,
    /// Whether its worker stopped responding.
    pub lost: bool,
}

/// The first trial of a learner's program.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstTrial {
    /// The shuffled list.
    pub order: Vec<u8>,
    /// The swaps, if they alone produce that list.
    pub swaps: Option<Rc<Vec<(usize, usize)>>>,
}

/// The phase of a pane's run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Phase {
    /// Not run.
    #[default]
    Idle,
    /// The worker is starting, or judging the program.
    Begun,
    /// Trials are running.
    Counting,
    /// The trials are complete, and the worker is about to say so.
    Counted,
    /// The run is complete.
    Over,
    /// Stopped before all trials were counted.
    Stopped,
    /// The program has an error, or the engine rejected the run.
    Failed,
}

impl Phase {
    /// Whether the worker is running.
    #[must_use]
    pub fn is_busy(self) -> bool {
        matches!(self, Phase::Begun | Phase::Counting | Phase::Counted)
    }
}

impl Pane {
    /// The findings behind its report. They are empty until it has the whole report, so that a verdict never appears
    /// without its grounds.
    pub(crate) fn concluded(&self) -> Rc<Findings> {
        match self.findings.report_length == Some(self.ruling.len()) {
            true => self.findings.clone(),
            false => Rc::default(),
        }
    }

    /// The number of trials run, if the run ended early with a clear verdict. It is 0 for code that
    /// was run with its own data instead.
    pub(super) fn enough(&self, settings: &Settings) -> Option<u64> {
        if OwnShares::is_report(&self.ruling) {
            return Some(0);
        }
        let trials = self.partial.as_ref()?.trials;
        let over = matches!(self.phase, Phase::Counted | Phase::Over);
        (over && trials < settings.trials).then_some(trials)
    }

    pub(super) fn on_update(&mut self, update: Update, at: f64) {
        let pane = self;
        match update {
            Update::Ruling(lines, _) => {
                pane.ruling = lines
                    .into_iter()
                    .map(|[en, zh]| Sentence::new(en, zh))
                    .collect();
            }
            Update::FirstTrial(order, swaps) => {
                pane.first_trial = Some(Rc::new(FirstTrial {
                    order,
                    swaps: swaps.map(Rc::new),
                }));
            }
            Update::Partial(partial, total) => {
                if pane.phase == Phase::Begun {
                    pane.phase = Phase::Counting;
                }
                if pane.phase == Phase::Counting && partial.trials >= total {
                    pane.phase = Phase::Counted;
                }
                pane.counting = pane
                    .counting
                    .map(|(start, _)| (start, at))
                    .or(Some((at, at)));
                pane.partial = Some(Rc::new(*partial));
            }
            // This laboratory never requests these.
            Update::Tails(_)
            | Update::Loads(_)
            | Update::Luck(_)
            | Update::Storms(_)
            | Update::Recoveries(_) => {}
            Update::Wrong(error) => {
                pane.mistake = Some(error);
                pane.phase = Phase::Failed;
            }
            Update::Refused(value_text) => {
                pane.refused = Some(value_text);
                pane.phase = Phase::Failed;
            }
            Update::Over => match pane.phase {
                Phase::Counted => pane.phase = Phase::Over,
                Phase::Begun if OwnShares::is_report(&pane.ruling) => pane.phase = Phase::Over,
                Phase::Begun | Phase::Counting => pane.phase = Phase::Stopped,
                _ => {}
            },
        }
    }

    /// Stops the run and keeps its results.
    pub(super) fn stop(&mut self) {
        self.phase = match self.phase {
            Phase::Begun if self.partial.is_none() => Phase::Idle,
            Phase::Begun | Phase::Counting => Phase::Stopped,
            Phase::Counted => Phase::Over,
            other => other,
        };
    }
}
