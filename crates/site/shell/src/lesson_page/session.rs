//! The handle through which the views read the model, and the stage that draws it.

use std::cell::{Cell, Ref, RefCell};
use std::rc::Rc;

use charts::Description;
use lesson::{Lang, Lesson, Staging};
use page_model::{
    Change, CommandLanguage, Effect, Figure, Model, PageEvent, Practice, Session, Setup,
};
use stage_kit::Stage;
use yew::prelude::*;

use super::any_stage::{AnyStage, InStage};
use super::host::HOST;
use super::script::Script;
use crate::workshop::Workshop;

/// The page's model, shared by its components and callbacks. Events change it in place: cloning
/// a run of ten thousand commands takes longer than rendering it.
#[derive(Clone)]
pub struct SharedSession(Rc<Shared>);

struct Shared {
    model: RefCell<Model>,
    stage: Rc<dyn AnyStage>,
    /// Renders the page's body.
    redraw: RefCell<Option<UseForceUpdateHandle>>,
    /// The most that has changed since it did.
    change: Cell<Option<Change>>,
}

impl SharedSession {
    /// A lesson's initial session on stage `R`, with the panels and marks that its blocks ask for.
    #[must_use]
    pub fn new<R: Stage>(
        lesson: Rc<Lesson>,
        script: Script<R::World>,
        staging: Staging,
        workshop: Workshop<R::World>,
    ) -> SharedSession {
        SharedSession::with_case::<R>(lesson, script, staging, workshop, None)
    }

    /// The same for a lesson that may have been made from a practice case.
    pub(crate) fn with_case<R: Stage>(
        lesson: Rc<Lesson>,
        script: Script<R::World>,
        staging: Staging,
        workshop: Workshop<R::World>,
        practice: Option<Practice>,
    ) -> SharedSession {
        let setup = Setup {
            staging,
            language: CommandLanguage::of::<R::World>(),
            opening: R::play().map(|play| play.opening),
            goals: R::play().map_or(&[], |play| play.goals),
            pace: R::play().and_then(|play| play.pace),
            host: HOST,
        };
        let model = Model::new(Session::new(lesson, script.run, setup), practice);
        SharedSession::of(model, Rc::new(InStage::<R>(workshop)))
    }

    fn of(model: Model, stage: Rc<dyn AnyStage>) -> SharedSession {
        SharedSession(Rc::new(Shared {
            model: RefCell::new(model),
            stage,
            redraw: RefCell::default(),
            change: Cell::default(),
        }))
    }

    /// A second stage over the same work, for a slot that is not live.
    pub(super) fn still(&self, slot: &str, figure: Option<Figure>) -> SharedSession {
        SharedSession::of(self.model().still(slot, figure), self.0.stage.clone())
    }

    /// No event may be sent while this borrow lasts, or one of the next two.
    pub(super) fn model(&self) -> Ref<'_, Model> {
        self.0.model.borrow()
    }

    /// The learner's session.
    pub(super) fn own(&self) -> Ref<'_, Session> {
        Ref::map(self.model(), Model::own)
    }

    /// The session on the stage.
    pub(super) fn shown(&self) -> Ref<'_, Session> {
        Ref::map(self.model(), Model::shown)
    }

    pub(super) fn stage(&self) -> &dyn AnyStage {
        &*self.0.stage
    }

    /// For a notebook, which has no address of its own: its world's playground, and a link to the run on the stage.
    pub(super) fn in_playground(&self) -> Option<(String, lesson::Link)> {
        let lesson = self.own().page_state.lesson.clone();
        let page = || {
            crate::address::absolute(&format!(
                "../../{}",
                crate::page::playground_path(&lesson.world)
            ))
        };
        lesson.is_notebook().then(|| (page(), self.shown().link()))
    }

    /// The description of the picture at rest.
    pub(super) fn description(&self, lang: Lang) -> Description {
        self.stage().description(&self.shown(), lang)
    }

    /// Only `dispatch` calls this for the page's own model, since the effects must be carried out.
    pub(super) fn update(&self, event: PageEvent) -> Vec<Effect> {
        self.0.model.borrow_mut().update(event)
    }

    /// Changes the model without an event, and so without effects.
    pub(super) fn change_model(&self, change: impl FnOnce(&mut Model)) {
        change(&mut self.0.model.borrow_mut());
    }

    pub(super) fn connect(&self, redraw: UseForceUpdateHandle) {
        self.0.redraw.replace(Some(redraw));
    }

    /// Renders the page again, as far as it has changed.
    pub(super) fn render(&self, change: Change) {
        self.0.change.set(self.0.change.get().max(Some(change)));
        let redraw = self.0.redraw.borrow().clone();
        redraw.inspect(UseForceUpdateHandle::force_update);
    }

    pub(super) fn take_change(&self) -> Option<Change> {
        self.0.change.take()
    }
}

/// Compares by identity.
impl PartialEq for SharedSession {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
