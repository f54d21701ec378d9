//! The page's side of a worker.
//!
//! `WorkerHandle` reports a worker that crashes or fails to load. `site::load_failure` finds the cause: after a deployment, an
//! open page may request files that no longer exist.

pub(crate) mod programs;

use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use lesson::Sentence;
use shell::{Assets, Page};
use shuffle_world::script::ScriptError;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{MessageEvent, Worker, WorkerOptions, WorkerType};

use crate::site::load_failure::LoadFailure;
use crate::strings::Lang;
use worker::message;
pub use worker::{Experiment, Request, Response, ServiceExperiment, ShuffleUnderTest, Update};

/// A handle to a web worker. Dropping it terminates the worker.
pub struct WorkerHandle {
    /// `None` if the browser could not create the worker.
    worker: Option<Worker>,
    known: Rc<WorkerState>,
    _patience: Timeout,
    relay: Option<Rc<dyn Relay>>,
}

/// Passes some of a worker's requests on to another.
trait Relay {
    fn on_request(&self, request: &Request);

    /// Whether the other worker is still loading.
    fn is_coming(&self) -> bool;
}

/// The URL that the page's head gives under this name.
pub(crate) fn named_in_head(name: &str) -> String {
    let meta = gloo::utils::document().query_selector(&["meta[name=", name, "]"].concat());
    meta.ok()
        .flatten()
        .and_then(|meta| meta.get_attribute("content"))
        .unwrap_or_default()
}

/// How long a worker may take to load, in ms. Half a minute is not rare on a slow connection.
const LOAD_TIMEOUT_MS: u32 = 60_000;

/// The state that the page tracks for a worker.
#[derive(Default)]
struct WorkerState {
    /// The requests queued until the worker is ready; `None` from then on.
    waiting: RefCell<Option<Vec<Request>>>,
    /// The number of the last requested run.
    run: Cell<u32>,
    /// Whether it failed to load or crashed.
    lost: Cell<bool>,
}

impl fmt::Debug for WorkerHandle {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("WorkerHandle")
    }
}

/// Why the worker at `url` failed, given its `error` event, if any. Its script may load although its WebAssembly file does
/// not; `web/js/page/start.js` reports that with the message below.
pub(crate) async fn why_lost(url: &str, event: &JsValue) -> LoadFailure {
    let message = js_sys::Reflect::get(event, &"message".into()).ok();
    let message = message.and_then(|message| message.as_string());
    match LoadFailure::why(url).await {
        LoadFailure::Broken if message.is_some_and(|text| text.ends_with("download failed")) => {
            LoadFailure::Unreachable
        }
        failure => failure,
    }
}

/// Why the optional part that talks to a worker has not loaded.
pub(crate) async fn why_part_is_missing(part: &str, lang: Lang) -> String {
    let link = gloo::utils::document().query_selector(&["link[data-part=", part, "]"].concat());
    let url = link
        .ok()
        .flatten()
        .and_then(|link| link.get_attribute("href"));
    LoadFailure::why(&url.unwrap_or_default())
        .await
        .words(lang)
        .to_owned()
}

impl WorkerHandle {
    /// Spawns the worker with the script engine. Its responses go to `tell`. If the worker fails, the
    /// run is reported as refused, with the reason.
    pub(crate) fn spawn_scripts(
        page: &Page,
        assets: &Assets,
        tell: impl Fn(Response) + 'static,
    ) -> WorkerHandle {
        let client = programs::Client {
            tell: Box::new(tell),
            found: Box::new(|_, _| ()),
            allows_javascript: Box::new(|_| false),
        };
        programs::spawn(
            format!("{}{}", page.to_root(), assets.script_worker),
            page.lang,
            client,
        )
    }

    /// Spawns the worker without the script engine, and links none of the code for programs.
    pub(crate) fn spawn_engines(
        page: &Page,
        assets: &Assets,
        tell: impl Fn(Response) + 'static,
    ) -> WorkerHandle {
        Self::start(
            format!("{}{}", page.to_root(), assets.worker),
            "",
            page.lang,
            tell,
            |_, _| (),
        )
    }

    /// `on_other` gets each message that is no response.
    fn start(
        url: String,
        name: &str,
        lang: Lang,
        tell: impl Fn(Response) + 'static,
        on_other: impl Fn(&Worker, &JsValue) + 'static,
    ) -> WorkerHandle {
        let known = Rc::new(WorkerState::default());
        *known.waiting.borrow_mut() = Some(Vec::new());
        let tell = Rc::new(tell);
        let lose = {
            let (known, tell, url) = (known.clone(), tell.clone(), url.clone());
            move |event: JsValue| {
                if known.lost.replace(true) {
                    return;
                }
                let (known, tell, url) = (known.clone(), tell.clone(), url.clone());
                spawn_local(async move {
                    let why = why_lost(&url, &event).await.words(lang).to_string();
                    let run = known.run.get();
                    for update in [Update::Refused(why), Update::Over] {
                        tell(Response { run, news: update });
                    }
                });
            }
        };
        let patience = {
            let (known, lose) = (known.clone(), lose.clone());
            Timeout::new(LOAD_TIMEOUT_MS, move || {
                if known.waiting.borrow().is_some() {
                    lose(JsValue::NULL);
                }
            })
        };
        let options = WorkerOptions::new();
        options.set_type(WorkerType::Module);
        options.set_name(name);
        let worker = Worker::new_with_options(&url, &options).ok();
        match &worker {
            Some(worker) => {
                let hear = {
                    let (worker, known) = (worker.clone(), known.clone());
                    move |event: MessageEvent| match message::read(&event.data()) {
                        Some(told) => tell(told),
                        None if !event.data().is_null() => on_other(&worker, &event.data()),
                        // Its first message is empty and signals that it is ready.
                        None => {
                            for ask in known.waiting.take().into_iter().flatten() {
                                message::post(&ask, |data| worker.post_message(data));
                            }
                        }
                    }
                };
                let hear = Closure::<dyn Fn(MessageEvent)>::new(hear).into_js_value();
                worker.set_onmessage(Some(hear.unchecked_ref()));
                let lose = Closure::<dyn Fn(JsValue)>::new(lose).into_js_value();
                worker.set_onerror(Some(lose.unchecked_ref()));
            }
            None => lose(JsValue::NULL),
        }
        WorkerHandle {
            worker,
            known,
            _patience: patience,
            relay: None,
        }
    }

    /// Sends a request. Requests sent before the worker has loaded are queued.
    pub fn ask(&self, ask: Request) {
        if let Some(relay) = &self.relay {
            relay.on_request(&ask);
        }
        if let Some(run) = ask.run() {
            self.known.run.set(run);
        }
        match (&mut *self.known.waiting.borrow_mut(), &self.worker) {
            (Some(waiting), _) => waiting.push(ask),
            (None, Some(worker)) => message::post(&ask, |data| worker.post_message(data)),
            (None, None) => {}
        }
    }

    /// Whether the worker is still loading.
    #[must_use]
    pub fn is_coming(&self) -> bool {
        self.known.waiting.borrow().is_some() && !self.is_lost()
            || self.relay.as_ref().is_some_and(|relay| relay.is_coming())
    }

    /// Whether the worker has failed, so that a new one must be spawned.
    #[must_use]
    pub fn is_lost(&self) -> bool {
        self.known.lost.get()
    }
}

impl Drop for WorkerHandle {
    fn drop(&mut self) {
        if let Some(worker) = &self.worker {
            worker.terminate();
        }
    }
}

/// Judges a learner's program in a worker with the script engine. Dropping it stops the worker.
#[derive(Debug)]
pub struct Judge {
    _worker: WorkerHandle,
}

/// An update from the judge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum JudgeUpdate {
    /// The output so far, and the number of runs of the program.
    Going(Vec<Sentence>, u64),
    /// The complete output. Its last line is the verdict.
    Verdict(Vec<Sentence>),
    /// The error in the program, with its position.
    Wrong(ScriptError),
    /// Why the program was not judged: the worker failed to load or crashed.
    Unheard(String),
}

impl Judge {
    /// Starts judging a program. It gives the same output, or the same error, as [`shuffle_world::script`] does natively.
    pub(crate) fn start(
        page: &Page,
        assets: &Assets,
        text: &str,
        tell: impl Fn(JudgeUpdate) + 'static,
    ) -> Judge {
        let output = JudgeOutput::default();
        let worker = WorkerHandle::spawn_scripts(page, assets, move |response| {
            if let Some(update) = output.update(response.news) {
                tell(update);
            }
        });
        worker.ask(Request::Judge(0, text.to_owned()));
        Judge { _worker: worker }
    }
}

/// The judge's latest output. It is the verdict if the run ends without an error.
#[derive(Default)]
struct JudgeOutput(Cell<Option<Vec<Sentence>>>);

impl JudgeOutput {
    fn update(&self, update: Update) -> Option<JudgeUpdate> {
        let latest = self.0.take();
        match update {
            Update::Ruling(lines, runs) => {
                let lines = lines.into_iter().map(|[en, zh]| Sentence::new(en, zh));
                let lines: Vec<Sentence> = lines.collect();
                self.0.set(Some(lines.clone()));
                Some(JudgeUpdate::Going(lines, runs))
            }
            Update::Over => latest.map(JudgeUpdate::Verdict),
            Update::Wrong(error) => Some(JudgeUpdate::Wrong(error)),
            Update::Refused(why) => Some(JudgeUpdate::Unheard(why)),
            _ => {
                self.0.set(latest);
                None
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::assert_matches;

    fn ruling(line: &str) -> Update {
        Update::Ruling(vec![[line.to_owned(), line.to_owned()]], 1)
    }

    #[test]
    fn the_last_output_is_the_verdict_whatever_its_wording() {
        let output = JudgeOutput::default();
        for line in ["verdict: pending", "fair"] {
            let update = output.update(ruling(line));
            assert_matches!(update, Some(JudgeUpdate::Going(..)));
        }
        let verdict = JudgeUpdate::Verdict(vec![Sentence::new("fair", "fair")]);
        assert_eq!(output.update(Update::Over), Some(verdict));
    }

    #[test]
    fn a_run_that_fails_has_no_verdict() {
        let output = JudgeOutput::default();
        output.update(ruling("n = 2"));
        output.update(Update::Refused("the worker crashed".to_owned()));
        assert_eq!(output.update(Update::Over), None);
    }
}
