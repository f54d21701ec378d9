//! The page's side of a worker that holds a user's file, or that runs until the page drops it.

use std::cell::RefCell;
use std::rc::Rc;

use js_sys::Array;
use serde::Serialize;
use serde::de::DeserializeOwned;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Blob, MessageEvent, Worker, WorkerOptions, WorkerType};
use worker::message;
use yew::Callback;

use crate::strings::Lang;
use crate::worker::{named_in_head, why_lost};

/// A running worker. Dropping it terminates the worker, which frees the file.
#[derive(Debug)]
pub(crate) struct Client {
    /// `None` if the browser could not create it.
    worker: Option<Worker>,
    /// The messages that wait until the worker is ready; `None` from then on.
    queue: Rc<RefCell<Option<Vec<Array>>>>,
}

impl Client {
    /// Starts the worker that the page's head names.
    pub(crate) fn of_page<R: DeserializeOwned + 'static>(
        lang: Lang,
        tell: Callback<Result<R, String>>,
    ) -> Client {
        Client::spawn(named_in_head("worker"), lang, tell)
    }

    /// Starts the worker at `url`. `tell` gets each response, or the reason why the worker failed to load or crashed.
    pub(crate) fn spawn<R: DeserializeOwned + 'static>(
        url: String,
        lang: Lang,
        tell: Callback<Result<R, String>>,
    ) -> Client {
        Client::spawn_as("", url, lang, tell)
    }

    /// The same, for a worker whose name selects its job.
    pub(crate) fn spawn_as<R: DeserializeOwned + 'static>(
        name: &str,
        url: String,
        lang: Lang,
        tell: Callback<Result<R, String>>,
    ) -> Client {
        let options = WorkerOptions::new();
        options.set_name(name);
        options.set_type(WorkerType::Module);
        let client = Client {
            worker: Worker::new_with_options(&url, &options).ok(),
            queue: Rc::new(RefCell::new(Some(Vec::new()))),
        };
        let on_error = {
            let tell = tell.clone();
            move |event: JsValue| {
                let (tell, url) = (tell.clone(), url.clone());
                spawn_local(async move {
                    tell.emit(Err(why_lost(&url, &event).await.words(lang).into()))
                });
            }
        };
        let Some(worker) = &client.worker else {
            on_error(JsValue::NULL);
            return client;
        };
        let (target, queue) = (worker.clone(), client.queue.clone());
        let on_message = move |event: MessageEvent| match message::read(&event.data()) {
            Some(response) => tell.emit(Ok(response)),
            // The first message is empty, and says that the worker is ready.
            None => {
                for message in queue.take().into_iter().flatten() {
                    target
                        .post_message(&message)
                        .expect("bytes and blobs can be posted");
                }
            }
        };
        worker.set_onmessage(Some(
            Closure::<dyn Fn(MessageEvent)>::new(on_message)
                .into_js_value()
                .unchecked_ref(),
        ));
        worker.set_onerror(Some(
            Closure::<dyn Fn(JsValue)>::new(on_error)
                .into_js_value()
                .unchecked_ref(),
        ));
        client
    }

    /// Posts a request. A `Blob` is only a handle, so the file's bytes never reach this thread.
    pub(crate) fn send(&self, request: impl Serialize, file: Option<Blob>) {
        message::post(&request, |bytes| {
            let message = Array::of2(bytes, &file.into());
            match (&mut *self.queue.borrow_mut(), &self.worker) {
                (Some(queue), _) => queue.push(message),
                (None, Some(worker)) => worker.post_message(&message)?,
                (None, None) => {}
            }
            Ok(())
        });
    }
}

impl Drop for Client {
    fn drop(&mut self) {
        if let Some(worker) = &self.worker {
            worker.set_onmessage(None);
            worker.set_onerror(None);
            worker.terminate();
        }
    }
}
