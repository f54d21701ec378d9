//! An experiment on the page: its commands, its chart, and the run behind each point.
//!
//! Only this file is in every lesson's download. The rest is the optional part `experiment`, and until
//! that has arrived, the page keeps what the pre-renderer has drawn from the recorded table.
//!
//! | Modules | Job |
//! | --- | --- |
//! | `study` | an experiment's text, its results so far, and the chosen point |
//! | `component`, `message`, `view` | the block, what each control does, and what it is rendered from |
//! | `commands`, `measures`, `chart`, `options` | its four parts, from top to bottom |
//! | `pool`, `worker`, `wire` | the two ends of the workers, and what they send each other |
//! | `metrics` | a world's list of metrics, which is a file of the site |
//! | `create`, `address`, `export` | a new experiment, a link to one, and its files |

use std::pin::Pin;
use std::rc::Rc;

use gloo::events::EventListener;
use lesson::{Deferred, WorldType};
use page_model::CommandLanguage;
use wasm_bindgen::{JsValue, closure::Closure};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::context::{Context, Sources};
use super::inline::observe_nearness;
use crate::optional;

pub(crate) mod address;
mod chart;
mod commands;
mod component;
mod create;
mod export;
mod measures;
mod message;
pub(crate) mod metrics;
mod options;
mod pool;
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub(crate) mod still;
mod study;
mod view;
mod wire;
mod worker;

/// How the hash of a link to an experiment begins.
const IN_ADDRESS: &str = "#experiment=";

/// Where a new experiment comes from.
#[derive(Clone)]
pub(super) enum Origin {
    /// The ID of a cell, the index of one of its sliders, and the commands that its figure shows.
    Slider(String, usize, String),
    /// A playground's run.
    Run,
    /// The same, to make a notebook of it and of its experiment.
    Notebook,
}

type Preparation = Pin<Box<dyn Future<Output = bool>>>;

#[derive(Clone, Copy)]
struct Part {
    prepare: fn(Rc<Sources>) -> Preparation,
    block: fn(&Context, &str) -> Option<Html>,
    create: fn(&Sources, Origin),
    #[cfg_attr(
        not(all(target_arch = "wasm32", feature = "csr")),
        expect(dead_code, reason = "only a browser has workers")
    )]
    serve: fn(&'static dyn WorldType, CommandLanguage),
}

const FUNCTIONS: Part = Part {
    prepare: |sources| Box::pin(create::prepare(sources)),
    block: component::view,
    create: create::create,
    serve: worker::serve,
};

static PART: Deferred<Part> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `experiment`.
pub fn link_experiment() {
    PART.link(FUNCTIONS);
}

/// Loads the part, and what it needs for this page.
async fn load(sources: Rc<Sources>) -> Option<Part> {
    optional::load(optional::EXPERIMENT).await;
    let part = PART.get().ok()?;
    (part.prepare)(sources).await.then_some(part)
}

fn load_in_background(sources: Rc<Sources>) {
    spawn_local(async move {
        load(sources).await;
    });
}

/// Makes the runs that the page asks of this worker.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) fn start_worker(world_type: &'static dyn WorldType, language: CommandLanguage) {
    spawn_local(async move {
        // If this fails, the page hears of it.
        optional::load(optional::EXPERIMENT).await;
        if let Ok(part) = PART.get() {
            (part.serve)(world_type, language);
        }
    });
}

/// Loads the part once the page has an experiment of yours, or its address names one.
#[hook]
pub(super) fn use_experiments(context: &Context<'_>) {
    let sources = context.sources.clone();
    let lesson = &context.page_state.lesson;
    // A notebook has no pre-rendered charts, and an edit may bring another world.
    let notebook = (lesson.is_notebook() && lesson.experiments().next().is_some())
        .then(|| context.page.clone());
    use_effect_with(
        (
            context.page_state.has_own_experiment() || notebook.is_some(),
            notebook,
        ),
        move |&(has_experiment, _)| {
            let window = gloo::utils::window();
            let follow = move || {
                let hash = gloo::utils::window().location().hash();
                if has_experiment || hash.is_ok_and(|hash| hash.starts_with(IN_ADDRESS)) {
                    load_in_background(sources.clone());
                }
            };
            follow();
            let listener = EventListener::new(&window, "hashchange", move |_| follow());
            move || drop(listener)
        },
    );
}

/// The experiment with this ID, and the place of its run where the figures are in the text. One that you have yet to make is empty.
pub(super) fn view(context: &Context, id: &str) -> Html {
    let part = PART.get().ok().filter(|_| context.layout.has_experiments);
    let still = || {
        let is_in_lesson = context.page_state.lesson.block(id).is_some();
        let (sources, id) = (context.sources.clone(), id.to_owned());
        is_in_lesson.then(|| html! { <Still {sources} {id} /> })
    };
    let block = part
        .and_then(|part| (part.block)(context, id))
        .or_else(still);
    let has_slot = context.model.point_run(id).is_some() && !context.page_state.lesson.laboratory;
    html! {
        <>
            if let Some(block) = block { { block } }
            if has_slot { { super::inline::slot(id) } }
        </>
    }
}

#[derive(Properties)]
struct StillProps {
    sources: Rc<Sources>,
    id: String,
}

impl PartialEq for StillProps {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

/// A lesson's experiment as it was pre-rendered. It loads the part once it is near the screen.
#[component]
fn Still(StillProps { sources, id }: &StillProps) -> Html {
    let own = sources.clone();
    use_effect_with(id.clone(), move |id| {
        let on_change = Closure::<dyn Fn(bool)>::new(move |is_near| {
            if is_near {
                load_in_background(own.clone());
            }
        });
        let block = gloo::utils::document().get_element_by_id(id);
        let stop = block.map(|block| observe_nearness(&block, &on_change));
        move || drop((stop.map(|stop| stop.call0(&JsValue::NULL)), on_change))
    });
    sources.static_html.experiment(id)
}

/// The callback of a button that makes an experiment.
pub(super) fn on_create(context: &Context) -> Callback<Origin> {
    let sources = context.sources.clone();
    Callback::from(move |origin| {
        let sources = sources.clone();
        spawn_local(async move {
            match load(sources.clone()).await {
                Some(part) => (part.create)(&sources, origin),
                None => optional::report_failure(),
            }
        });
    })
}
