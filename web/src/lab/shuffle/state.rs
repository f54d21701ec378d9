//! The state of the laboratory, without a browser: settings, two panes, and what has been told of their runs.

use std::rc::Rc;

use labs::trials::Open;
use yew::Reducible;

use super::settings::Settings;
use crate::lab::address::Wrong;
use crate::worker::{Tell, What};

mod pane;
pub use pane::{FirstTrial, Pane, Phase};

/// Everything the page shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Lab {
    /// The settings of the experiment.
    pub settings: Settings,
    /// A and B.
    pub panes: [Pane; 2],
    /// The number of the run that the panes belong to; 0 if to none. News of another run is not taken.
    pub run: u32,
    /// Earlier results with their settings, the last one last.
    pub earlier: Vec<Rc<(Settings, [Pane; 2])>>,
    /// The unreadable parts of the address.
    pub wrong: Vec<Wrong>,
    /// A first look at what a link shows, beside the run that its settings are for.
    pub look: Option<Look>,
    /// The programs of the link by which one came: they are not the reader's own.
    pub theirs: Vec<What>,
}

/// A short run that nobody asked for by hand: whoever follows a link sees at once what it leads to.
#[derive(Clone, Debug, PartialEq)]
pub struct Look {
    /// The number of the run.
    pub run: u32,
    /// A and B.
    pub panes: [Pane; 2],
}

impl Look {
    /// Whether a worker is at it.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.panes.iter().any(|pane| pane.phase.is_busy())
    }
}

/// So many earlier results are kept: those of a hundred elements take 200 KB each.
const EARLIER: usize = 16;

/// An action on the state.
#[derive(Clone, Debug)]
pub enum Act {
    /// The settings of an address, what is wrong with it, and whether it is a link of somebody else.
    Read(Settings, Vec<Wrong>, bool),
    /// A first look at a link begins: the number of its run, not 0.
    Look(u32),
    /// Other settings. What was running has been stopped.
    Set(Settings),
    /// A run begins: its number, not 0, and its settings.
    Start(u32, Settings),
    /// A worker tells something, at a time in milliseconds.
    Told(usize, Tell, f64),
    /// It is stopped: what is known stays.
    Stop,
    /// A worker has not said anything for long.
    Lost,
    /// Back to the last of the earlier results. Those on the board become the earliest, so that going back and back again leads
    /// past all of them.
    Back,
    /// The messages about the address are put away.
    Dismiss,
}

impl Lab {
    /// The laboratory before anything.
    #[must_use]
    pub fn new() -> Lab {
        Lab {
            settings: Settings::default(),
            panes: Default::default(),
            run: 0,
            earlier: Vec::new(),
            wrong: Vec::new(),
            look: None,
            theirs: Vec::new(),
        }
    }

    /// Whether a worker is at work.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        let looks = self.look.as_ref().is_some_and(Look::is_busy);
        looks || self.panes.iter().any(|pane| pane.phase.is_busy())
    }

    /// Of A and B, how many trials were enough: the verdict was clear before all were counted.
    #[must_use]
    pub fn enough(&self) -> [Option<u64>; 2] {
        self.panes
            .each_ref()
            .map(|pane| pane.enough(&self.settings))
    }

    /// Why a program is still counted though its judge has spoken.
    #[must_use]
    pub fn open(&self) -> Option<Open> {
        let programs =
            (0..2).filter(|&side| matches!(self.settings.programs[side], What::Program(_)));
        let counting = programs.map(|side| &self.panes[side]);
        let mut counting = counting.filter(|pane| pane.phase == Phase::Counting);
        let open = counting.find_map(|pane| pane.partial.as_ref()?.open(pane.proof()));
        // That there were few trials yet needs no words.
        open.filter(|open| *open != Open::Few)
    }

    /// Whether the program on that side came with the link, and is as it came.
    #[must_use]
    pub fn is_theirs(&self, side: usize) -> bool {
        self.theirs.contains(&self.settings.programs[side])
    }

    /// The verdicts on the programs themselves: by their run, or by the first look at the link.
    #[must_use]
    pub fn judged(&self) -> [Pane; 2] {
        let mut panes = self.panes.clone();
        if let Some(look) = &self.look {
            for (pane, looked) in panes.iter_mut().zip(&look.panes) {
                if pane.phase == Phase::Idle {
                    pane.phase = looked.phase;
                    pane.ruling = looked.ruling.clone();
                    pane.mistake = looked.mistake.clone();
                }
            }
        }
        panes
    }

    /// Whether trials are still being counted (afterwards come the seeds, which nobody waits for).
    #[must_use]
    pub fn is_counting(&self) -> bool {
        let counts = |pane: &Pane| matches!(pane.phase, Phase::Begun | Phase::Counting);
        self.panes.iter().any(counts)
    }

    /// The trials that A and B have done; nothing of one that has failed.
    #[must_use]
    pub fn counted(&self) -> [Option<u64>; 2] {
        self.panes.each_ref().map(|pane| {
            let trials = pane.partial.as_ref().map_or(0, |partial| partial.trials);
            (pane.phase != Phase::Failed).then_some(trials)
        })
    }

    /// Trials that both have done; of one alone, if the other has failed.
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

    /// Trials a second of the slower of the two, and the milliseconds that the slower needs to the end.
    #[must_use]
    pub fn pace(&self) -> Option<(f64, f64)> {
        let mut slowest: Option<(f64, f64)> = None;
        for pane in self.panes.iter().filter(|pane| pane.phase != Phase::Failed) {
            let (Some(partial), Some((start, last))) = (&pane.partial, pane.counting) else {
                continue;
            };
            if last - start < 100.0 || partial.trials == 0 {
                continue;
            }
            let rate = partial.trials as f64 / (last - start) * 1000.0;
            let left = match pane.enough(&self.settings) {
                Some(_) => 0,
                None => self.settings.trials.saturating_sub(partial.trials),
            };
            let left = left as f64 / rate * 1000.0;
            slowest = Some(match slowest {
                Some((other, longest)) => (rate.min(other), left.max(longest)),
                None => (rate, left),
            });
        }
        slowest
    }

    /// The results on the board, if anything was counted, to be kept: its run is over.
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
        let keep = settings.same_but_for_seed(&self.settings);
        for pane in &mut self.panes {
            let verdicts = pane.verdicts.take().filter(|_| keep);
            *pane = Pane {
                verdicts,
                ..Pane::default()
            };
        }
        self.settings = settings;
        self.run = 0;
        self.look = None;
    }

    fn told(&mut self, side: usize, tell: Tell, at: f64) {
        let pane = match &mut self.look {
            Some(look) if look.run == tell.run => &mut look.panes[side],
            _ if tell.run == self.run => &mut self.panes[side],
            _ => return,
        };
        if pane.phase != Phase::Idle {
            pane.hear(tell.news, at);
        }
    }
}

impl Default for Lab {
    fn default() -> Lab {
        Lab::new()
    }
}

impl Reducible for Lab {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let mut lab = (*self).clone();
        match act {
            Act::Read(settings, wrong, theirs) => {
                lab.theirs = match theirs {
                    true => settings.programs.to_vec(),
                    false => Vec::new(),
                };
                lab.set(settings);
                lab.wrong = wrong;
            }
            Act::Look(run) => {
                let pane = Pane {
                    phase: Phase::Begun,
                    ..Pane::default()
                };
                let panes = [pane.clone(), pane];
                lab.look = Some(Look { run, panes });
            }
            Act::Set(settings) => lab.set(settings),
            Act::Start(run, settings) => {
                lab.set(settings);
                // The same run once more: the board still has the results of the last one.
                lab.earlier.extend(lab.results());
                lab.run = run;
                lab.look = None;
                for pane in &mut lab.panes {
                    *pane = Pane {
                        phase: Phase::Begun,
                        verdicts: pane.verdicts.take(),
                        ..Pane::default()
                    };
                }
            }
            Act::Told(side, tell, at) => lab.told(side, tell, at),
            Act::Stop => {
                lab.panes.iter_mut().for_each(Pane::stop);
                if let Some(look) = &mut lab.look {
                    look.panes.iter_mut().for_each(Pane::stop);
                }
            }
            Act::Lost => {
                // Nobody has asked for a look: without a worker there is none.
                lab.look = lab.look.take().filter(|look| !look.is_busy());
                for pane in lab.panes.iter_mut().filter(|pane| pane.phase.is_busy()) {
                    pane.stop();
                    pane.lost = true;
                }
            }
            Act::Back => {
                if let Some(last) = lab.earlier.pop() {
                    lab.earlier.splice(0..0, lab.results());
                    (lab.settings, lab.panes) = (*last).clone();
                    lab.run = 0;
                    lab.look = None;
                }
            }
            Act::Dismiss => lab.wrong.clear(),
        }
        let too_many = lab.earlier.len().saturating_sub(EARLIER);
        lab.earlier.drain(..too_many);
        lab.into()
    }
}

#[cfg(test)]
mod tests;
