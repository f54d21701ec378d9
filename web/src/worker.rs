//! The page's side of a worker.

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use labs::script::Mistake;
use lesson::Sentence;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::page::{Assets, Page};
use crate::site::missing::Missing;
use worker::message;
pub use worker::{Ask, Experiment, News, Service, Strip, Tell, What};

/// A worker at work for the page. Dropped, it ends.
pub struct Hand {
    /// None where the browser does not even begin one.
    worker: Option<Worker>,
    known: Rc<Known>,
    _patience: Timeout,
}

/// So long a worker may take to arrive, in ms: on a slow line half a minute is not rare.
const PATIENCE: u32 = 60_000;

/// The page's state of a worker.
#[derive(Default)]
struct Known {
    /// The requests queued before it listened; `None` from then on.
    waiting: RefCell<Option<Vec<Ask>>>,
    /// The last run that it was asked for.
    run: Cell<u32>,
    /// It could not be loaded, or it broke off.
    lost: Cell<bool>,
}

impl fmt::Debug for Hand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Hand")
    }
}

impl Hand {
    /// Starts a worker, with the script engine or without. It answers to `tell`; if it is lost, the run is refused, and why.
    pub fn hire(page: &Page, assets: &Assets, script: bool, tell: impl Fn(Tell) + 'static) -> Hand {
        let program = if script {
            &assets.script_worker
        } else {
            &assets.worker
        };
        let (url, lang) = (format!("{}{program}", page.to_root()), page.lang);
        let known = Rc::new(Known::default());
        *known.waiting.borrow_mut() = Some(Vec::new());
        let tell = Rc::new(tell);
        let lose = {
            let (known, tell, url) = (known.clone(), tell.clone(), url.clone());
            move || {
                if known.lost.replace(true) {
                    return;
                }
                let (known, tell, url) = (known.clone(), tell.clone(), url.clone());
                spawn_local(async move {
                    let why = Missing::why(&url).await.words(lang).to_string();
                    let run = known.run.get();
                    for news in [News::Refused(why), News::Over] {
                        tell(Tell { run, news });
                    }
                });
            }
        };
        let patience = {
            let (known, lose) = (known.clone(), lose.clone());
            Timeout::new(PATIENCE, move || {
                if known.waiting.borrow().is_some() {
                    lose();
                }
            })
        };
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        let worker = Worker::new_with_options(&url, &options).ok();
        match &worker {
            Some(worker) => {
                let hear = {
                    let (worker, known) = (worker.clone(), known.clone());
                    move |event: MessageEvent| match message::read(&event.data()) {
                        Some(told) => tell(told),
                        // Its first word is empty: it listens.
                        None => {
                            for ask in known.waiting.take().into_iter().flatten() {
                                message::post(&ask, |data| worker.post_message(data));
                            }
                        }
                    }
                };
                let hear = Closure::<dyn Fn(MessageEvent)>::new(hear).into_js_value();
                worker.set_onmessage(Some(hear.unchecked_ref()));
                let lose = Closure::<dyn Fn()>::new(lose).into_js_value();
                worker.set_onerror(Some(lose.unchecked_ref()));
            }
            None => lose(),
        }
        Hand {
            worker,
            known,
            _patience: patience,
        }
    }

    /// Asks something of it. What is asked before it has loaded waits until then.
    pub fn ask(&self, ask: Ask) {
        if let Some(run) = ask.run() {
            self.known.run.set(run);
        }
        match (&mut *self.known.waiting.borrow_mut(), &self.worker) {
            (Some(waiting), _) => waiting.push(ask),
            (None, Some(worker)) => message::post(&ask, |data| worker.post_message(data)),
            (None, None) => {}
        }
    }

    /// Whether it is still on its way.
    #[must_use]
    pub fn is_coming(&self) -> bool {
        self.known.waiting.borrow().is_some() && !self.is_lost()
    }

    /// Whether it can do nothing any more: another has to be hired.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.known.lost.get()
    }
}

impl Drop for Hand {
    fn drop(&mut self) {
        if let Some(worker) = &self.worker {
            worker.terminate();
        }
    }
}

/// A learner's program before its judge, in a worker with the script engine. Dropped, it stops.
#[derive(Debug)]
pub struct Judge {
    _hand: Hand,
}

/// The judge's verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Judged {
    /// The lines so far, after so many runs of the program.
    Going(Vec<Sentence>, u64),
    /// All lines; the last of them is the verdict.
    Verdict(Vec<Sentence>),
    /// The error in the program, with its position.
    Wrong(Mistake),
    /// Why the program was not read: the judge did not come, or broke off.
    Unheard(String),
}

impl Judge {
    /// Starts to judge a program: the same lines, or the same mistake, as [`labs::script`] gives natively.
    pub fn start(
        page: &Page,
        assets: &Assets,
        text: &str,
        tell: impl Fn(Judged) + 'static,
    ) -> Judge {
        let hand = Hand::hire(page, assets, true, move |Tell { news, .. }| match news {
            News::Ruling(lines, runs) => {
                let lines: Vec<Sentence> = lines
                    .into_iter()
                    .map(|[en, zh]| Sentence::new(en, zh))
                    .collect();
                match is_whole(&lines) {
                    true => tell(Judged::Verdict(lines)),
                    false => tell(Judged::Going(lines, runs)),
                }
            }
            News::Wrong(mistake) => tell(Judged::Wrong(mistake)),
            News::Refused(why) => tell(Judged::Unheard(why)),
            _ => {}
        });
        hand.ask(Ask::Judge(0, text.to_owned()));
        Judge { _hand: hand }
    }
}

fn is_whole(lines: &[Sentence]) -> bool {
    lines
        .last()
        .is_some_and(|line| line.en().starts_with("verdict: "))
}
