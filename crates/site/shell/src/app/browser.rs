//! Starts a page in the browser.

use lesson::{Staging, World};
use page_model::{CommandLanguage, Practice};
use stage_kit::Stage;
use stage_kit::practice::Generator;
use yew::prelude::*;

use super::{LessonApp, LessonProps};
use crate::lesson_page::review::open_case;
use crate::lesson_page::{
    EarlyInput, Script, SharedSession, StaticHtml, follow_predecessors, load_initial_parts,
};
use crate::optional;
use crate::page::{Assets, Page};
use crate::site::practice::is_practice;
use crate::workshop::Workshop;

/// How a lesson takes over its pre-rendered page. It is a function, so that a program links only the way that it uses.
#[derive(Clone, Copy)]
pub(crate) struct Start(fn(LessonProps));

impl Start {
    /// Adopts the page.
    const HYDRATE: Start = Start(hydrate::<LessonApp>);

    /// Replaces a page that has no static content.
    pub(crate) const RENDER: Start = Start(|props| {
        mount::<LessonApp>(props, |page| {
            page.render();
        });
    });

    pub(crate) fn run(self, props: LessonProps) {
        (self.0)(props);
    }

    /// A notebook's page has yet to find its lesson.
    async fn begin(self, props: LessonProps) {
        match crate::site::notebooks::is_placeholder(props.page.lesson()) {
            true => crate::lesson_page::notebook::open(props).await,
            false => self.run(props),
        }
    }
}

/// Plays a lesson in slices, then renders it. Until then the pre-rendered HTML stays on the page.
pub fn start_lesson<R: Stage>(page: Page, assets: Assets, workshop: Workshop<R::World>) {
    wasm_bindgen_futures::spawn_local(async move {
        follow_predecessors(&page).await;
        // The loader has reported a failed download, and the page stays readable.
        if !load_initial_parts(page.lesson(), CommandLanguage::of::<R::World>()).await {
            return;
        }
        let (page, staging, practice, start) =
            with_staging(page, R::generators(), Start::HYDRATE).await;
        let lesson = page.lesson();
        let script = match lesson.world == R::World::NAME {
            true => Some(Script::in_slices(lesson).await),
            false => None,
        };
        let shared = script.clone().map(|script| {
            SharedSession::with_case::<R>(lesson.clone(), script, staging, workshop, practice)
        });
        start
            .begin(LessonProps {
                page,
                assets,
                shared,
                stills: StaticHtml::default(),
            })
            .await;
        // If this fails, whatever needs the part tries again, and reports it.
        optional::load(optional::INTERACTION).await;
        announce("lockstep-complete");
        if let Some(script) = script {
            script.work_out().await;
        }
    });
}

async fn with_staging(
    page: Page,
    generators: &[Generator],
    start: Start,
) -> (Page, Staging, Option<Practice>, Start) {
    match is_practice(page.lesson()) {
        true => open_case(&page, generators).await,
        false => (page, data_block("staging"), None, start),
    }
}

/// Hydrates the pre-rendered page and replays any input received before that.
pub fn hydrate<Root: BaseComponent>(props: Root::Properties) {
    mount::<Root>(props, |page| {
        page.hydrate();
    });
}

fn mount<Root: BaseComponent>(props: Root::Properties, draw: impl FnOnce(yew::Renderer<Root>)) {
    let root = gloo::utils::document()
        .get_element_by_id("app")
        .expect("the shell has an element with id app");
    let typed = EarlyInput::find();
    draw(yew::Renderer::<Root>::with_root_and_props(root, props));
    wasm_bindgen_futures::spawn_local(async move {
        // Effects have run by then: saved work is on the page.
        gloo::timers::future::TimeoutFuture::new(0).await;
        typed.again();
        // `static/waiting.js` has buffered the presses made before hydration.
        announce("lockstep-answers");
    });
}

/// Tells the page's scripts how far the program has started.
fn announce(name: &str) {
    if let Ok(event) = web_sys::Event::new(name) {
        let _ = gloo::utils::window().dispatch_event(&event);
    }
}

#[wasm_bindgen::prelude::wasm_bindgen]
extern "C" {
    /// The name of the world to run, if this program is in an experiment's worker and not in a page.
    #[wasm_bindgen(js_name = workerWorld)]
    pub fn worker_world() -> Option<String>;
    /// In such a worker, the optional part that serves the page.
    #[wasm_bindgen(js_name = workerPart)]
    fn worker_part() -> String;
}

/// Does what the page asks of this worker: an experiment's runs, or a notebook's check.
pub fn start_worker<W: World>() {
    let language = CommandLanguage::of::<W>();
    serve(lesson::world_type::<W>(), language);
}

fn serve(world_type: &'static dyn lesson::WorldType, language: CommandLanguage) {
    match worker_part() == optional::NOTEBOOK {
        true => crate::lesson_page::notebook::start_worker(world_type, language),
        false => crate::lesson_page::experiment::start_worker(world_type, language),
    }
}

/// Installs the hook that reports panics. A page hears of its worker's by itself.
pub fn report_panics() {
    if worker_world().is_some() {
        return;
    }
    crate::site::failure::install_panic_hook(|| data_block::<Assets>("assets").version);
}

/// Reads one of the page's data blocks.
///
/// # Panics
/// If the page has no such block, or another version wrote it.
pub fn data_block<T: serde::de::DeserializeOwned>(id: &str) -> T {
    let text = gloo::utils::document()
        .get_element_by_id(id)
        .and_then(|element| element.text_content())
        .unwrap_or_else(|| panic!("the page has no data block `{id}`"));
    crate::page_data::read(&text).unwrap_or_else(|error| panic!("data block `{id}`: {error}"))
}
