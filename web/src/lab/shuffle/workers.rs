//! The two workers, one per side: spawned on first use, sent requests, and monitored by a watchdog.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Interval;
use shell::Page;
use wasm_bindgen_futures::spawn_local;
use web_sys::EventTarget;
use yew::prelude::*;

use super::optional;
use super::settings::Settings;
use super::state::{LabAction, LabState};
use crate::lab::browser::listen;
use crate::page::Assets;
use crate::worker::programs::{self, Client};
use crate::worker::{Experiment, Request, Response, ShuffleUnderTest, Update, WorkerHandle};

/// For each side, whether its worker has the script engine, and the worker's handle.
pub(crate) type Workers = Rc<RefCell<[Option<(bool, WorkerHandle)>; 2]>>;

/// Worker responses buffered while the page was hidden.
pub(crate) type BufferedActions = Rc<RefCell<Vec<LabAction>>>;

/// Whether a worker has responded since the watchdog's last check.
pub(crate) type ActivityFlag = Rc<Cell<bool>>;

/// How many trials a run does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RunLength {
    /// The preview of a link: few trials.
    Preview,
    /// All trials, but a custom program stops once its verdict is clear.
    UntilClear,
    /// All trials, without stopping early.
    Full,
}

/// The most trials in a preview, for a built-in shuffle and for a custom program. Either takes only a moment.
const PREVIEW_TRIALS: [u64; 2] = [1_000_000, 100_000];

/// Starts and stops the runs of a page.
#[derive(Clone)]
pub(super) struct Runner {
    pub page: Page,
    pub assets: Assets,
    pub lab: UseReducerDispatcher<LabState>,
    pub hands: Workers,
    pub unseen: BufferedActions,
    pub heard: ActivityFlag,
    /// The number and the length of the latest run. Stopping uses up a number too.
    pub latest: Rc<Cell<(u32, RunLength)>>,
}

impl Runner {
    pub(super) fn start(self: Rc<Self>, settings: Settings, extent: RunLength) {
        let run = self.latest.get().0 + 1;
        self.latest.set((run, extent));
        self.lab.dispatch(match extent {
            RunLength::Preview => LabAction::Look(run),
            RunLength::UntilClear | RunLength::Full => LabAction::Start(run, settings.clone()),
        });
        spawn_local(async move {
            match optional::load(self.page.lang).await {
                _ if self.latest.get().0 != run => {}
                Ok(code) => (code.send)(&self, run, &settings, extent),
                Err(why) => {
                    for side in 0..2 {
                        let news = Update::Refused(why.clone());
                        self.lab
                            .dispatch(LabAction::Told(side, Response { run, news }, 0.0));
                    }
                }
            }
        });
    }

    pub(super) fn halt(&self) {
        self.latest.update(|(run, extent)| (run + 1, extent));
        for (_, hand) in self.hands.borrow().iter().flatten() {
            hand.ask(Request::Stop);
        }
    }

    pub(super) fn send(&self, run: u32, settings: &Settings, extent: RunLength) {
        for (side, hand) in self.hands.borrow_mut().iter_mut().enumerate() {
            let script = matches!(settings.programs[side], ShuffleUnderTest::Program(_));
            // The two kinds of worker are not interchangeable.
            hand.take_if(|(has_script, hand)| script != *has_script || hand.is_lost());
            let (_, hand) = hand.get_or_insert_with(|| (script, self.spawn(side, script)));
            hand.ask(Request::Run(run, experiment(settings, side, extent)));
        }
    }

    fn spawn(&self, side: usize, script: bool) -> WorkerHandle {
        let Runner {
            page,
            assets,
            lab,
            unseen,
            heard,
            latest,
            ..
        } = self.clone();
        let state = lab.clone();
        let tell = move |response| {
            heard.set(true);
            on_response(&lab, &unseen, side, response);
        };
        if !script {
            return WorkerHandle::spawn_engines(&page, &assets, tell);
        }
        let client = Client {
            tell: Box::new(tell),
            found: Box::new(move |request, findings| {
                if let Request::Run(run, _) = request {
                    state.dispatch(LabAction::Found(side, *run, Rc::new(findings)));
                }
            }),
            // A preview starts by itself, and JavaScript from a link must not.
            allows_javascript: Box::new(move |run| {
                let (latest, extent) = latest.get();
                run == latest && extent != RunLength::Preview
            }),
        };
        programs::spawn(
            format!("{}{}", page.to_root(), assets.script_worker),
            page.lang,
            client,
        )
    }
}

fn experiment(settings: &Settings, side: usize, extent: RunLength) -> Experiment {
    let what = settings.programs[side].clone();
    // Custom programs are a hundred times slower than built-in shuffles.
    let look = PREVIEW_TRIALS[usize::from(matches!(what, ShuffleUnderTest::Program(_)))];
    Experiment {
        what,
        n: settings.n,
        k: settings.k,
        generator: settings.generator.name().to_owned(),
        seed: settings.seed,
        trials: match extent {
            RunLength::Preview => settings.trials.min(look),
            RunLength::UntilClear | RunLength::Full => settings.trials,
        },
        until_clear: extent != RunLength::Full,
    }
}

/// Handles a worker's response. While the page is hidden, responses are buffered instead of rendered, and intermediate
/// counts are dropped.
fn on_response(
    dispatch: &UseReducerDispatcher<LabState>,
    unseen: &BufferedActions,
    side: usize,
    tell: Response,
) {
    let counts = |act: &LabAction| matches!(act, LabAction::Told(of, Response { news: Update::Partial(..), .. }, _) if *of == side);
    let act = LabAction::Told(side, tell, js_sys::Date::now());
    if !gloo::utils::document().hidden() {
        return dispatch.dispatch(act);
    }
    let mut unseen = unseen.borrow_mut();
    // Keep the first count: its timestamp is when counting began.
    if counts(&act) && unseen.iter().filter(|act| counts(act)).count() > 1 {
        let last = unseen.iter().rposition(counts).expect("there is one");
        unseen.remove(last);
    }
    unseen.push(act);
}

/// Dispatches the buffered responses when the page becomes visible again.
#[hook]
pub fn use_visibility(lab: &UseReducerHandle<LabState>, unseen: BufferedActions) {
    let dispatch = lab.dispatcher();
    use_effect_with((), move |()| {
        let document = gloo::utils::document();
        let target: EventTarget = document.clone().into();
        listen(target, "visibilitychange", move || {
            if !document.hidden() {
                for act in unseen.take() {
                    dispatch.dispatch(act);
                }
            }
        })
    });
}

/// The watchdog's interval, and how many silent checks it allows. It counts checks, not elapsed time, so that a
/// suspended computer misses only one.
const WATCHDOG_MS: u32 = 2_000;
const MAX_SILENT_CHECKS: u32 = 6;

/// Ends the run if the workers have loaded but stay silent for too long, which means that they hang.
#[hook]
pub fn use_watchdog(lab: &UseReducerHandle<LabState>, hands: Workers, heard: ActivityFlag) {
    let dispatch = lab.dispatcher();
    use_effect_with(lab.is_busy(), move |&busy| {
        let silent = Cell::new(0);
        let timer = busy.then(|| {
            Interval::new(WATCHDOG_MS, move || {
                let coming = hands
                    .borrow()
                    .iter()
                    .flatten()
                    .any(|(_, hand)| hand.is_coming());
                silent.set(
                    if heard.replace(false) || coming || hands.borrow()[0].is_none() {
                        0
                    } else {
                        silent.get() + 1
                    },
                );
                if silent.get() >= MAX_SILENT_CHECKS {
                    hands.take();
                    dispatch.dispatch(LabAction::Lost);
                }
            })
        });
        move || drop(timer)
    });
}
