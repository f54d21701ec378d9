//! The context from which every part of the page is rendered.

use std::cell::{Cell, OnceCell};
use std::rc::Rc;

use charts::Description;
use lesson::AnyPlayer;
use page_model::{Model, PageEvent, PageState, Session};
use stage_kit::Still;
use yew::prelude::*;

use super::any_stage::{AnyStage, Canvas};
use super::article::exercise::Checks;
use super::article::static_html::StaticHtml;
use super::dispatch::Sender;
use super::interface::{Interface, Layout};
use super::log_entry::LogEntry;
use super::saving::save_alert::Unsaved;
use super::session::SharedSession;
use super::stage::film::{Projection, Projector};
use crate::page::{Assets, Page};
use crate::strings::Lang;

/// The state and callbacks that the page's views share.
pub(super) struct Context<'a> {
    /// All of the page's state.
    pub model: &'a Model,
    /// The learner's session in the article, and the one that is shown on the stage.
    pub session: &'a Session,
    /// The stage that draws it.
    pub stage: &'a dyn AnyStage,
    /// Its cells, answers and notices.
    pub page_state: &'a PageState,
    /// Its run.
    pub run: &'a AnyPlayer,
    /// The model, for callbacks that read it when they are called.
    pub shared: &'a SharedSession,
    /// The view and the film of the stage.
    pub projector: &'a Projector,
    /// The frame that the stage shows instead of the present, if any.
    pub projection: Option<Projection>,
    /// The position that the stage shows. During a film the run is already further on.
    pub shown: usize,
    /// What is open or folded around the picture.
    pub layout: Layout,
    /// Changes that.
    pub interface: &'a Interface,
    /// Sends an event to the model.
    pub send: Sender,
    /// The page's data.
    pub page: &'a Page,
    /// The locations of the workers.
    pub assets: &'a Assets,
    /// The static content of the lesson.
    pub static_html: &'a StaticHtml,
    /// The reports on the learner's exercises.
    pub checks: &'a Checks,
    /// What the last save lacked.
    pub unsaved: &'a UseStateHandle<Option<Unsaved>>,
    /// Whether this render has missed a view of the part `interaction`.
    pub lacks_views: Cell<bool>,
    /// What a region makes its own context from.
    pub sources: &'a Rc<Sources>,
}

/// What one render of the body passes to its regions. They keep it for the frames of a film.
#[derive(Clone)]
pub(super) struct Sources {
    pub shared: SharedSession,
    pub projector: Projector,
    pub interface: Interface,
    pub send: Sender,
    pub page: Page,
    pub assets: Assets,
    pub static_html: StaticHtml,
    pub checks: Checks,
    pub unsaved: UseStateHandle<Option<Unsaved>>,
    /// It changes when the steady regions must render.
    pub revision: u32,
    pub stills: OnceCell<(Still, Option<Still>)>,
    pub description: OnceCell<Description>,
    pub next_cell: OnceCell<Option<usize>>,
    pub awaited: OnceCell<Vec<String>>,
    pub staged_block: OnceCell<Option<String>>,
    /// Whether it draws a figure in the text that does not have the stage.
    pub is_still: bool,
}

impl Sources {
    /// Those of the still that a session shows.
    pub(super) fn of_still(&self, shared: SharedSession) -> Rc<Sources> {
        Rc::new(Sources {
            projector: self.projector.of_still(&shared),
            shared,
            stills: OnceCell::new(),
            description: OnceCell::new(),
            next_cell: OnceCell::new(),
            awaited: OnceCell::new(),
            staged_block: OnceCell::new(),
            is_still: true,
            ..self.clone()
        })
    }
}

impl<'a> Context<'a> {
    pub(super) fn new(
        sources: &'a Rc<Sources>,
        model: &'a Model,
        session: &'a Session,
    ) -> Context<'a> {
        let projection = sources.projector.projection();
        let run = &session.player;
        Context {
            model,
            session,
            stage: sources.shared.stage(),
            page_state: &session.page_state,
            shown: projection
                .as_ref()
                .map_or(run.position(), |projection| projection.position),
            run,
            projection,
            layout: sources.interface.layout(),
            interface: &sources.interface,
            shared: &sources.shared,
            projector: &sources.projector,
            send: sources.send.clone(),
            page: &sources.page,
            assets: &sources.assets,
            static_html: &sources.static_html,
            checks: &sources.checks,
            unsaved: &sources.unsaved,
            lacks_views: Cell::default(),
            sources,
        }
    }

    /// The description of the picture at rest.
    pub(crate) fn description(&self) -> &Description {
        let describe = || self.shared.description(self.lang());
        self.sources.description.get_or_init(describe)
    }

    /// The learner's cell to run next. Every block asks, so it is found once for each render.
    pub(crate) fn next_cell(&self) -> Option<usize> {
        let find = || super::article::next_cell(self.model.own());
        *self.sources.next_cell.get_or_init(find)
    }

    /// The predictions that wait for the learner, and veil what follows them. They too are found once.
    pub(crate) fn awaited(&self) -> &[String] {
        self.sources.awaited.get_or_init(|| {
            let awaited = self.model.own().awaited_questions();
            awaited.into_iter().map(str::to_owned).collect()
        })
    }

    /// Whether this block is one of them.
    pub(crate) fn awaits(&self, id: &str) -> bool {
        self.awaited().iter().any(|it| it == id)
    }

    /// Whether the stage shows this block's figure. That too is found once.
    pub(crate) fn is_staged(&self, id: &str) -> bool {
        let find = || self.model.staged().map(|it| it.block);
        self.sources.staged_block.get_or_init(find).as_deref() == Some(id)
    }

    /// An element's ID. A still has none, so that the ID finds the stage's element.
    pub(crate) fn id(&self, id: &'static str) -> Option<&'static str> {
        (!self.sources.is_still).then_some(id)
    }

    /// The language of the page.
    pub(crate) fn lang(&self) -> Lang {
        self.page.lang
    }

    /// The picture at the run's position, and that of the run beside it. The listings need it too, so it is drawn once.
    pub(crate) fn stills(&self) -> &(Still, Option<Still>) {
        self.sources.stills.get_or_init(|| {
            let mut canvas = Canvas::new(self.lang(), &self.send);
            canvas.id = self.id(canvas.id).unwrap_or("still");
            self.stage
                .draw(self.model.shown(), &self.projector.view(), canvas)
        })
    }

    /// What the stage shows: a frame of the film, or else the present.
    pub(crate) fn shown_still(&self) -> &Still {
        match &self.projection {
            Some(projection) => &projection.still,
            None => &self.stills().0,
        }
    }

    /// The log entry that leads to `position` in the current branch.
    pub(crate) fn entry(&self, position: usize) -> Option<LogEntry> {
        self.stage.entry(self.session, self.run.current(), position)
    }

    /// A callback that sends an event.
    pub(crate) fn on<E>(&self, event: impl Into<PageEvent>) -> Callback<E> {
        let event = event.into();
        self.send.reform(move |_| event.clone())
    }
}
