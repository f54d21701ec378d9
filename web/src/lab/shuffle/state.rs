//! The laboratory's state, independent of the browser: the settings, two panes and the results of their runs.

use std::rc::Rc;

use shuffle_world::script::{Findings, TRIALS_ENOUGH};
use shuffle_world::trials::{Inconclusive, Proof};
use yew::Reducible;

use super::settings::Settings;
use crate::lab::url_hash::InvalidParam;
use crate::worker::{Response, ShuffleUnderTest};

mod pane;
pub use pane::{FirstTrial, Pane, Phase};

/// Everything the page shows.
#[derive(Clone, Debug, PartialEq)]
pub struct LabState {
    /// The settings of the experiment.
    pub settings: Settings,
    /// A and B.
    pub panes: [Pane; 2],
    /// The number of the run that the panes belong to, or 0 for none. Updates from other runs are ignored.
    pub run: u32,
    /// Earlier results with their settings, oldest first.
    pub earlier: Vec<Rc<(Settings, [Pane; 2])>>,
    /// The invalid parameters of the URL hash.
    pub wrong: Vec<InvalidParam>,
    /// The preview of a shared link, kept apart from the full run.
    pub look: Option<Preview>,
    /// The programs that came with a shared link, as opposed to the user's own.
    pub theirs: Vec<ShuffleUnderTest>,
}

/// A short run that starts automatically, so that a shared link shows its result at once.
#[derive(Clone, Debug, PartialEq)]
pub struct Preview {
    /// The number of the run.
    pub run: u32,
    /// A and B.
    pub panes: [Pane; 2],
}

impl Preview {
    /// Whether a worker is still running it.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.panes.iter().any(|pane| pane.phase.is_busy())
    }
}

/// How many earlier results are kept. With 100 elements, each takes 200 KB.
pub(super) const MAX_HISTORY: usize = 16;

/// An action on the state.
#[derive(Clone, Debug)]
pub enum LabAction {
    /// The URL hash was parsed: the settings, the invalid parameters, and whether it is someone else's link.
    Read(Settings, Vec<InvalidParam>, bool),
    /// A preview begins, with its nonzero run number.
    Look(u32),
    /// The settings changed. The caller has stopped any run that they affect.
    Set(Settings),
    /// A run begins, with its nonzero number and its settings.
    Start(u32, Settings),
    /// A worker's response: the side, the response and the time in milliseconds.
    Told(usize, Response, f64),
    /// What a worker has found out about its program: the side, the run's number and the findings.
    Found(usize, u32, Rc<Findings>),
    /// Stops the run and keeps its results.
    Stop,
    /// A worker has been silent for too long.
    Lost,
    /// Restores the most recent earlier results. The current ones become the oldest, so repeating this cycles through
    /// all of them.
    Back,
    /// Dismisses the errors about the URL.
    Dismiss,
}

impl LabState {
    /// The initial state.
    #[must_use]
    pub fn new() -> LabState {
        LabState {
            settings: Settings::default(),
            panes: Default::default(),
            run: 0,
            earlier: Vec::new(),
            wrong: Vec::new(),
            look: None,
            theirs: Vec::new(),
        }
    }

    /// Whether a worker is running.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let looks = self.look.as_ref().is_some_and(Preview::is_busy);
        looks || self.panes.iter().any(|pane| pane.phase.is_busy())
    }

    /// For A and B, the number of trials after which the verdict was clear, if the run ended early.
    #[must_use]
    pub fn enough(&self) -> [Option<u64>; 2] {
        self.panes
            .each_ref()
            .map(|pane| pane.enough(&self.settings))
    }

    /// Why a program's trials continue although the judge has finished, given the proof for each side.
    pub(super) fn open_with(&self, proof: impl Fn(usize) -> Proof) -> Option<Inconclusive> {
        let programs = (0..2)
            .filter(|&side| matches!(self.settings.programs[side], ShuffleUnderTest::Program(_)));
        let mut counting = programs.filter(|&side| self.panes[side].phase == Phase::Counting);
        let open = counting.find_map(|side| self.panes[side].partial.as_ref()?.open(proof(side)));
        // Having too few trials so far needs no explanation.
        open.filter(|open| *open != Inconclusive::Few)
    }

    /// Whether the program on `side` came with the link and is unmodified.
    #[must_use]
    pub fn is_theirs(&self, side: usize) -> bool {
        self.theirs.contains(&self.settings.programs[side])
    }

    /// The panes with their programs' verdicts, taken from the preview where a side has not run.
    #[must_use]
    pub fn judged(&self) -> [Pane; 2] {
        let mut panes = self.panes.clone();
        if let Some(look) = &self.look {
            for (pane, looked) in panes.iter_mut().zip(&look.panes) {
                if pane.phase == Phase::Idle {
                    pane.phase = looked.phase;
                    pane.ruling = looked.ruling.clone();
                    pane.findings = looked.findings.clone();
                    pane.mistake = looked.mistake.clone();
                }
            }
        }
        panes
    }

    /// Whether trials are still running.
    #[must_use]
    pub fn is_counting(&self) -> bool {
        let counts = |pane: &Pane| matches!(pane.phase, Phase::Begun | Phase::Counting);
        self.panes.iter().any(counts)
    }

    /// The trials that A and B have completed; `None` for a failed side.
    #[must_use]
    pub fn counted(&self) -> [Option<u64>; 2] {
        self.panes.each_ref().map(|pane| {
            let trials = pane.partial.as_ref().map_or(0, |partial| partial.trials);
            (pane.phase != Phase::Failed).then_some(trials)
        })
    }

    /// The trials that both sides have completed, ignoring a failed side.
    #[must_use]
    pub fn done(&self) -> u64 {
        let enough = self.enough();
        let done = self.counted().into_iter().zip(enough);
        let done = done.filter_map(|(counted, enough)| match enough {
            Some(_) => Some(self.settings.trials),
            None => counted,
        });
        done.min().unwrap_or(0)
    }

    /// The slower side's trials per second, and the milliseconds until both sides finish.
    #[must_use]
    pub fn pace(&self) -> Option<(f64, f64)> {
        self.pace_of(false)
    }

    /// The same for a run that may end early: a program then has at most [`TRIALS_ENOUGH`].
    pub(super) fn pace_of(&self, ends_early: bool) -> Option<(f64, f64)> {
        let mut slowest: Option<(f64, f64)> = None;
        let sides = self.panes.iter().zip(&self.settings.programs);
        for (pane, program) in sides.filter(|(pane, _)| pane.phase != Phase::Failed) {
            let trials = match program {
                ShuffleUnderTest::Program(_) if ends_early => {
                    self.settings.trials.min(TRIALS_ENOUGH)
                }
                _ => self.settings.trials,
            };
            let (Some(partial), Some((start, last))) = (&pane.partial, pane.counting) else {
                continue;
            };
            if last - start < 100.0 || partial.trials == 0 {
                continue;
            }
            let rate = partial.trials as f64 / (last - start) * 1000.0;
            let left = match pane.enough(&self.settings) {
                Some(_) => 0,
                None => trials.saturating_sub(partial.trials),
            };
            let left = left as f64 / rate * 1000.0;
            slowest = Some(match slowest {
                Some((other, longest)) => (rate.min(other), left.max(longest)),
                None => (rate, left),
            });
        }
        slowest
    }

    /// The state with its run at the beginning, for one that is about to start again.
    pub(super) fn starting_again(&self) -> LabState {
        let mut lab = self.clone();
        let panes = lab
            .look
            .as_mut()
            .map_or(&mut lab.panes, |look| &mut look.panes);
        panes.fill(Pane {
            phase: Phase::Begun,
            ..Pane::default()
        });
        lab
    }

    /// Whether going back to the earlier results would replace a program that has none, and so is not kept.
    pub(super) fn back_loses_program(&self) -> bool {
        let Some(earlier) = self.earlier.last() else {
            return false;
        };
        let mut programs = self.settings.programs.iter().zip(&earlier.0.programs);
        self.panes.iter().all(|pane| pane.partial.is_none())
            && programs
                .any(|(now, then)| matches!(now, ShuffleUnderTest::Program(_)) && now != then)
    }

    /// A snapshot of the current results for the history, with the run stopped; `None` if nothing was counted.
    fn results(&self) -> Option<Rc<(Settings, [Pane; 2])>> {
        let counted = self.panes.iter().any(|pane| pane.partial.is_some());
        counted.then(|| {
            let mut panes = self.panes.clone();
            panes.iter_mut().for_each(Pane::stop);
            Rc::new((self.settings.clone(), panes))
        })
    }

    fn set(&mut self, settings: Settings) {
        if settings.same_run(&self.settings) {
            self.settings = settings;
            return;
        }
        self.earlier.extend(self.results());
        self.panes = Default::default();
        self.settings = settings;
        self.run = 0;
        self.look = None;
    }

    /// A side's pane, if it belongs to this run.
    fn pane_in(&mut self, run: u32, side: usize) -> Option<&mut Pane> {
        let pane = match &mut self.look {
            Some(look) if look.run == run => &mut look.panes[side],
            _ if run == self.run => &mut self.panes[side],
            _ => return None,
        };
        (pane.phase != Phase::Idle).then_some(pane)
    }
}

impl Default for LabState {
    fn default() -> LabState {
        LabState::new()
    }
}

impl Reducible for LabState {
    type Action = LabAction;

    fn reduce(self: Rc<Self>, act: LabAction) -> Rc<Self> {
        let mut lab = (*self).clone();
        match act {
            LabAction::Read(settings, wrong, theirs) => {
                lab.theirs = match theirs {
                    true => settings.programs.to_vec(),
                    false => Vec::new(),
                };
                lab.set(settings);
                lab.wrong = wrong;
            }
            LabAction::Look(run) => {
                let pane = Pane {
                    phase: Phase::Begun,
                    ..Pane::default()
                };
                let panes = [pane.clone(), pane];
                lab.look = Some(Preview { run, panes });
            }
            LabAction::Set(settings) => lab.set(settings),
            LabAction::Start(run, settings) => {
                lab.set(settings);
                // When the same run is repeated, the board still holds the previous results.
                lab.earlier.extend(lab.results());
                lab.run = run;
                let judged = lab.judged();
                lab.look = None;
                for (pane, judged) in lab.panes.iter_mut().zip(judged) {
                    *pane = Pane {
                        phase: Phase::Begun,
                        // The choices beside the verdict stay while the same program runs again.
                        findings: judged.findings,
                        ..Pane::default()
                    };
                }
            }
            LabAction::Told(side, tell, at) => {
                if let Some(pane) = lab.pane_in(tell.run, side) {
                    pane.on_update(tell.news, at);
                }
            }
            LabAction::Found(side, run, findings) => {
                if let Some(pane) = lab.pane_in(run, side) {
                    pane.findings = findings;
                }
            }
            LabAction::Stop => {
                lab.panes.iter_mut().for_each(Pane::stop);
                if let Some(look) = &mut lab.look {
                    look.panes.iter_mut().for_each(Pane::stop);
                }
            }
            LabAction::Lost => {
                // The user did not ask for the preview, so drop it silently if its worker is lost.
                lab.look = lab.look.take().filter(|look| !look.is_busy());
                for pane in lab.panes.iter_mut().filter(|pane| pane.phase.is_busy()) {
                    pane.stop();
                    pane.lost = true;
                }
            }
            LabAction::Back => {
                if let Some(last) = lab.earlier.pop() {
                    lab.earlier.splice(0..0, lab.results());
                    (lab.settings, lab.panes) = (*last).clone();
                    lab.run = 0;
                    lab.look = None;
                }
            }
            LabAction::Dismiss => lab.wrong.clear(),
        }
        let too_many = lab.earlier.len().saturating_sub(MAX_HISTORY);
        lab.earlier.drain(..too_many);
        lab.into()
    }
}

#[cfg(test)]
mod tests;
