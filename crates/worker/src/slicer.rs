//! The worker's event loop: it advances its work in slices, between messages.
//!
//! Scheduling slices as microtasks would starve incoming messages. So each slice ends by posting to a `MessageChannel`,
//! which queues behind whatever the page has sent meanwhile and, unlike a timer, is never throttled.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::{Function, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::{DedicatedWorkerGlobalScope, MessageChannel, MessageEvent, MessagePort};

use super::{Request, Response, Update, Work, message};

/// The worker's state. Both programs start with [`Slicer::serve`].
pub struct Slicer {
    scope: DedicatedWorkerGlobalScope,
    channel: MessagePort,
    /// The current run's number and remaining work.
    run: Option<(u32, Work)>,
    /// Turns a request into work.
    of: fn(&Request) -> Result<Work, Update>,
    now: Function,
    performance: JsValue,
}

impl Slicer {
    /// Handles the page's requests for the worker's lifetime. `of` turns each request into work.
    ///
    /// # Panics
    /// If called outside a worker.
    pub fn serve(of: fn(&Request) -> Result<Work, Update>) {
        let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
        let channel = MessageChannel::new().expect("every browser with workers has channels");
        let performance =
            Reflect::get(&scope, &"performance".into()).expect("every browser has a clock");
        let now = Reflect::get(&performance, &"now".into()).expect("and it can be read");
        let slicer = Rc::new(RefCell::new(Slicer {
            scope: scope.clone(),
            channel: channel.port2(),
            run: None,
            of,
            now: now.unchecked_into(),
            performance,
        }));
        let due = {
            let slicer = slicer.clone();
            Closure::<dyn Fn()>::new(move || slicer.borrow_mut().slice()).into_js_value()
        };
        channel.port1().set_onmessage(Some(due.unchecked_ref()));
        let hear = move |event: MessageEvent| {
            if let Some(ask) = message::read(&event.data()) {
                slicer.borrow_mut().handle_request(ask);
            }
        };
        let hear = Closure::<dyn Fn(MessageEvent)>::new(hear).into_js_value();
        scope.set_onmessage(Some(hear.unchecked_ref()));
        // Signal readiness. The page waits for this, because earlier messages would be lost.
        scope
            .post_message(&JsValue::NULL)
            .expect("nothing can be handed over");
    }

    fn send(&self, run: u32, update: Update) {
        message::post(&Response { run, news: update }, |data| {
            self.scope.post_message(data)
        });
    }

    fn begin(&mut self, run: u32, work: Result<Work, Update>) {
        match work {
            Ok(work) => {
                let idle = self.run.is_none();
                self.run = Some((run, work));
                if idle {
                    self.wake();
                }
            }
            Err(update) => {
                self.run = None;
                for update in [update, Update::Over] {
                    self.send(run, update);
                }
            }
        }
    }

    fn wake(&self) {
        self.channel
            .post_message(&JsValue::NULL)
            .expect("nothing can be handed over");
    }

    fn now(&self) -> f64 {
        let now = self.now.call0(&self.performance);
        now.ok().and_then(|now| now.as_f64()).unwrap_or_default()
    }

    fn slice(&mut self) {
        let Some((run, mut work)) = self.run.take() else {
            return;
        };
        let told = work.slice(|| self.now());
        let over = told.last() == Some(&Update::Over);
        for update in told {
            self.send(run, update);
        }
        if !over {
            self.run = Some((run, work));
            self.wake();
        }
    }

    fn handle_request(&mut self, ask: Request) {
        match ask.run() {
            Some(run) => self.begin(run, (self.of)(&ask)),
            None => {
                if let Some((run, work)) = self.run.take() {
                    for update in work.stop() {
                        self.send(run, update);
                    }
                }
            }
        }
    }
}
