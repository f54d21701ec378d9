//! A notebook's page: a lesson's page, whose lesson is read in the browser and may change.
//!
//! Only this file is in every lesson's download. The rest is the optional part `notebook`. Each world has one such
//! page, which is pre-rendered with a placeholder; [`crate::site::notebooks`] lists its addresses.
//!
//! ```text
//!   open ──> Desk: the Writer of the crate `notebook` ──show──> the model's lesson ──> stage, player, blocks
//!              ▲                                                                          │
//!              └──────────────────── writing: toolbar, block, source, cell ───────────────┘
//! ```
//!
//! | Modules | Job |
//! | --- | --- |
//! | `open`, `desk`, `saver` | what the address names; the page's state, and its edits; when they are stored |
//! | `shown` | reads the text, plays its cells, and gives the result to the model |
//! | `checker` | checks questions and challenges in a worker |
//! | `reading` | somebody else's notebook, which is an ordinary lesson below a note |
//! | `writing`, `toolbar`, `versions` | your own, its buttons, and its earlier versions |
//! | `block`, `add`, `source`, `cell` | a block with its menu, a new one, the field for its Markdown, and a cell |

use std::pin::Pin;

use lesson::experiment::Plan;
use lesson::{Deferred, Lesson, WorldType};
use page_model::CommandLanguage;
use yew::prelude::*;

use super::StaticHtml;
use super::context::Context;
use crate::app::LessonProps;
use crate::page::Page;
use crate::site::notebooks::is_placeholder;

mod add;
mod block;
mod cell;
mod checker;
mod desk;
mod open;
mod reading;
mod saver;
mod shown;
mod source;
mod toolbar;
mod versions;
mod writing;

/// The ID of the data block with the page's [`notebook::examples::Kit`].
pub(crate) const KIT: &str = "notebook-kit";

type Opening = Pin<Box<dyn Future<Output = ()>>>;

#[derive(Clone, Copy)]
#[cfg_attr(
    not(all(target_arch = "wasm32", feature = "csr")),
    expect(dead_code, reason = "only a browser opens a notebook")
)]
struct Part {
    open: fn(LessonProps) -> Opening,
    serve: fn(&'static dyn WorldType, CommandLanguage),
    shown: fn() -> (Page, StaticHtml),
    article: fn(&Context) -> Html,
    edit_experiment: fn(&str, &str),
    record_experiment: fn(&str, &Plan, &str),
}

const FUNCTIONS: Part = Part {
    open: |props| Box::pin(open::open(props)),
    serve: checker::serve,
    shown: || {
        let shown = desk::desk().shown();
        (shown.page.clone(), shown.static_html.clone())
    },
    article: |context| match desk::desk().is_writing {
        true => writing::view(context),
        false => reading::view(context),
    },
    edit_experiment: |id, fields| desk::desk().edit_experiment(id, fields),
    record_experiment: |id, plan, table| desk::desk().record_experiment(id, plan, table),
};

static PART: Deferred<Part> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `notebook`.
pub fn link_notebook() {
    PART.link(FUNCTIONS);
}

fn part() -> Part {
    PART.get().expect("a notebook's page starts with the part")
}

/// Replaces the pre-rendered page with the notebook that its address names.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) async fn open(props: LessonProps) {
    (part().open)(props).await;
}

/// Checks the notebook that the page sends to this worker.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) fn start_worker(world_type: &'static dyn WorldType, language: CommandLanguage) {
    wasm_bindgen_futures::spawn_local(async move {
        if crate::optional::load(crate::optional::NOTEBOOK).await {
            (part().serve)(world_type, language);
        }
    });
}

/// A page and its static content as they are now. Only a notebook's change after the start.
pub(super) fn current(page: &Page, static_html: &StaticHtml) -> (Page, StaticHtml) {
    match page.lesson().is_notebook() {
        true => (part().shown)(),
        false => (page.clone(), static_html.clone()),
    }
}

/// Whether this is a notebook that you are writing. Answers and runs on such a page are not saved.
pub(super) fn is_writing(lesson: &Lesson) -> bool {
    lesson.is_notebook() && crate::frame::is_writing()
}

/// The article of a notebook's page; `None` on any other.
pub(super) fn article(context: &Context) -> Option<Html> {
    let (lesson, lang) = (&context.page_state.lesson, context.lang());
    if lesson.is_notebook() {
        return Some((part().article)(context));
    }
    is_placeholder(lesson).then(|| html! {
        <article class="prose">
            <h1>{ &lesson.title }</h1>
            <p class="needs-script" role="status">{ lang.say("Opening the notebook…", "正在打开笔记本……") }</p>
            <p class="script-less">{ lang.say("A notebook needs JavaScript.", "笔记本需要启用 JavaScript。") }</p>
        </article>
    })
}

/// Whether this is a notebook without cells, whose world has nothing of its own to show.
pub(super) fn lacks_cells(lesson: &Lesson) -> bool {
    (lesson.is_notebook() || is_placeholder(lesson)) && lesson.cells().next().is_none()
}

/// The picture and the caption that replace the fresh world of such a notebook.
pub(super) fn empty_stage(context: &Context) -> Option<(Html, String)> {
    let is_empty = lacks_cells(&context.page_state.lesson) && context.model.figure().is_none();
    is_empty.then(|| {
        let words = context.lang().say(
            "A cell’s picture appears here, and so does the run behind a point of a chart.",
            "单元格的图会显示在这里，图表上某个点对应的那次运行也是。",
        );
        (html! {}, words.to_owned())
    })
}

/// Gives new fields to an experiment of the notebook that you are writing.
pub(super) fn edit_experiment(id: &str, fields: &str) {
    (part().edit_experiment)(id, fields);
}

/// Writes an experiment's finished table into that notebook.
pub(super) fn record_experiment(id: &str, plan: &Plan, table: &str) {
    (part().record_experiment)(id, plan, table);
}
