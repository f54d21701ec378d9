//! The page's end of an experiment's workers. Each takes the next runs from one queue.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use lesson::experiment::{Plan, Run};
use wasm_bindgen::prelude::*;
use web_sys::{MessageEvent, Worker};
use yew::Callback;

use super::wire::{self, Batch};

/// Each worker has a memory of its own, with a copy of the world's tables.
const WORKERS_MAX: usize = 16;

/// How long a batch should take. Longer ones would leave workers idle at the end.
const BATCH_MS: f64 = 25.0;

const BATCH_MAX: usize = 4_000;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = startExperimentWorker, catch)]
    fn start_worker(world: &str, program: JsValue, part: &str) -> Result<Worker, JsValue>;
}

/// The runs that have yet to be asked for.
type Queue = Rc<RefCell<VecDeque<usize>>>;

/// Running workers. Dropping it ends them.
pub(super) struct Pool {
    queue: Queue,
    workers: Vec<(Worker, [EventListener; 2])>,
}

impl Pool {
    /// Starts to make some runs, on all cores. `report` gets them as they arrive, or `None` if a worker has failed.
    pub(super) fn start(
        plan: &Plan,
        runs: Vec<usize>,
        report: &Callback<Option<Vec<(usize, Run)>>>,
    ) -> Option<Pool> {
        let cores = gloo::utils::window().navigator().hardware_concurrency() as usize;
        let count = cores.clamp(1, WORKERS_MAX).min(runs.len());
        let mut pool = Pool {
            queue: Rc::new(RefCell::new(runs.into())),
            workers: Vec::new(),
        };
        for _ in 0..count {
            let worker = start_worker(
                &plan.world,
                wasm_bindgen::module(),
                crate::optional::EXPERIMENT,
            )
            .ok()?;
            let listeners = listen(&worker, wire::write_plan(plan), pool.queue.clone(), report);
            pool.workers.push((worker, listeners));
        }
        Some(pool)
    }

    /// Moves some runs to the front of the queue.
    pub(super) fn prefer(&self, is_wanted: impl Fn(&usize) -> bool) {
        let mut queue = self.queue.borrow_mut();
        let (mut wanted, others): (VecDeque<usize>, VecDeque<usize>) =
            queue.drain(..).partition(is_wanted);
        wanted.extend(others);
        *queue = wanted;
    }
}

impl Drop for Pool {
    fn drop(&mut self) {
        for (worker, _) in &self.workers {
            worker.terminate();
        }
    }
}

fn listen(
    worker: &Worker,
    plan: JsValue,
    queue: Queue,
    report: &Callback<Option<Vec<(usize, Run)>>>,
) -> [EventListener; 2] {
    let (sender, on_runs, on_error) = (worker.clone(), report.clone(), report.clone());
    let post = move |message: &JsValue| {
        sender
            .post_message(message)
            .expect("numbers and strings can be sent")
    };
    let on_message = move |event: &web_sys::Event| {
        let message = event.unchecked_ref::<MessageEvent>().data();
        if message.is_null() {
            return post(&plan);
        }
        let Batch { runs, ms } = Batch::read(message);
        // With a second request waiting, a worker is not idle while the page draws.
        let requests = if runs.is_empty() { 2 } else { 1 };
        let fitting = runs.len() as f64 * (BATCH_MS / ms.max(1.0)).min(4.0);
        for _ in 0..requests {
            let mut queue = queue.borrow_mut();
            let size = (fitting as usize).clamp(1, BATCH_MAX).min(queue.len());
            if size > 0 {
                post(&wire::write_indexes(&Vec::from_iter(queue.drain(..size))));
            }
        }
        on_runs.emit(Some(runs));
    };
    let options = EventListenerOptions::enable_prevent_default();
    [
        EventListener::new(worker, "message", on_message),
        EventListener::new_with_options(worker, "error", options, move |event| {
            event.prevent_default();
            on_error.emit(None);
        }),
    ]
}
