//! The worker's end of an experiment. It runs in the page's own program; see `web/js/page/experiment-worker.js`.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::Date;
use lesson::WorldType;
use lesson::experiment::{Plan, Runner};
use page_model::CommandLanguage;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::spawn_local;
use web_sys::{DedicatedWorkerGlobalScope, MessageEvent};

use super::wire::{self, Batch};
use crate::optional;

pub(super) fn serve(world_type: &'static dyn WorldType, language: CommandLanguage) {
    let runner: Rc<RefCell<Option<Runner>>> = Rc::default();
    let listener = EventListener::new(&scope(), "message", move |event| {
        let message = event.unchecked_ref::<MessageEvent>().data();
        if let Some(runner) = &mut *runner.borrow_mut() {
            let start = Date::now();
            let indexes = wire::read_indexes(message).into_iter();
            let runs = indexes.map(|index| (index, runner.run(index))).collect();
            let ms = Date::now() - start;
            return post(&Batch { runs, ms }.write());
        }
        let plan =
            wire::read_plan(&message, language.world).expect("the page sends its plan first");
        let runner = runner.clone();
        spawn_local(async move {
            if let Some(part) = language
                .optional_part
                .filter(|_| needs_part(&plan, language))
            {
                optional::load(part).await;
            }
            runner.replace(Some(Runner::new(world_type, plan)));
            post(&Batch::default().write());
        });
    });
    listener.forget();
    post(&JsValue::NULL);
}

/// Whether a command needs the world's optional part. The argument of a metric may be a statement too.
fn needs_part(plan: &Plan, language: CommandLanguage) -> bool {
    let design = &plan.design;
    let cases = (0..design.cases()).map(|case| design.commands_of(case));
    let arguments = design
        .measures
        .iter()
        .filter_map(|it| Some(it.metric().split_once(' ')?.1.to_owned()));
    let mut texts = plan.prelude.iter().cloned().chain(cases).chain(arguments);
    texts.any(|text| (language.needs_optional_part)(&text))
}

fn scope() -> DedicatedWorkerGlobalScope {
    js_sys::global().unchecked_into()
}

fn post(message: &JsValue) {
    scope()
        .post_message(message)
        .expect("numbers and strings can be sent");
}
