//! The one way from a control to the model, and from the model's effects to the browser.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use page_model::{Effect, PageEvent, is_exercise};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::article::exercise::Checks;
use super::article::judges;
use super::interface::Interface;
use super::saving::autosave::Autosave;
use super::session::SharedSession;
use super::stage::film::Projector;
use super::stage::touch;
use super::{following, review};
use crate::components::confirm;
use crate::optional;
use crate::page::{Assets, Page};
use crate::site::retention;

/// Sends events to the page. It compares by identity.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Sender(Callback<PageEvent>);

impl Sender {
    /// A sender whose events go elsewhere than to the model.
    pub(super) fn new(receive: impl Fn(PageEvent) + 'static) -> Sender {
        Sender(Callback::from(receive))
    }

    pub(crate) fn emit(&self, event: impl Into<PageEvent>) {
        self.0.emit(event.into());
    }

    /// A callback that turns its argument into an event.
    pub(crate) fn reform<T, E>(&self, event: impl Fn(T) -> E + 'static) -> Callback<T>
    where
        E: Into<PageEvent>,
    {
        let send = self.0.clone();
        Callback::from(move |value| send.emit(event(value).into()))
    }
}

/// Everything that an effect can need. A page has one.
pub(super) struct Dispatcher {
    pub shared: SharedSession,
    pub projector: Projector,
    pub interface: Interface,
    pub autosave: Autosave,
    pub page: RefCell<Page>,
    pub assets: Assets,
    pub checks: Checks,
    /// The timer of [`Effect::Debounce`].
    pub debounce: RefCell<Option<Timeout>>,
    /// That of [`Effect::Yield`].
    pub next_slice: RefCell<Option<Timeout>>,
}

impl Dispatcher {
    pub(super) fn sender(self: &Rc<Self>) -> Sender {
        let this = self.clone();
        Sender(Callback::from(move |event| this.dispatch(event)))
    }

    /// Follows a notebook that has been edited. What was under way is about blocks that it may no longer have.
    pub(super) fn set_page(&self, page: &Page) {
        if *self.page.borrow() != *page {
            self.checks.forget_all();
            self.debounce.take();
            self.next_slice.take();
            self.page.replace(page.clone());
        }
    }

    fn dispatch(self: &Rc<Self>, event: PageEvent) {
        if event.starts_from_the_frame() {
            self.projector.settle();
        }
        for effect in self.shared.update(event) {
            self.carry_out(effect);
        }
    }

    fn carry_out(self: &Rc<Self>, effect: Effect) {
        let (shared, projector, page) =
            (&self.shared, &self.projector, &self.page.borrow().clone());
        let this = self.clone();
        match effect {
            Effect::Render(change) => {
                projector.drop_outdated_film();
                shared.render(change);
            }
            Effect::Film { cue, is_judged } => projector.play_cue(cue, is_judged),
            Effect::Cut(plays) => projector.cut(plays),
            Effect::Beat(ms) => projector.film_beat(ms),
            Effect::ScrollTo(place) => following::scroll_to_block(&place),
            Effect::Offer(object) => {
                projector.settle();
                self.interface.note_touch();
                match touch::respond(shared, object, page.lang) {
                    touch::Response::Send(event) => self.dispatch(event),
                    touch::Response::Offer(offer) => self.interface.offer(offer),
                }
            }
            Effect::CloseNumbers => self.interface.change(|it| it.has_numbers = false),
            Effect::OpenTimeline => self.interface.change(|it| it.has_timeline = true),
            Effect::Send(event) => self.dispatch(event),
            Effect::Debounce(event, ms) => {
                let timer = Timeout::new(ms, move || this.dispatch(event));
                self.debounce.replace(Some(timer));
            }
            Effect::Yield(event) => {
                let timer = Timeout::new(0, move || this.dispatch(event));
                self.next_slice.replace(Some(timer));
            }
            Effect::Confirm(question, event) => {
                if confirm(question.in_lang(page.lang)) {
                    self.dispatch(event);
                }
            }
            Effect::Download(part) => spawn_local(async move {
                optional::load_or_report(part).await;
                this.dispatch(PageEvent::Downloaded);
            }),
            Effect::Save => self.autosave.flush(),
            Effect::Persist => retention::request_persistence(),
            Effect::KeepMoves(moves) => review::keep_moves(&moves),
            Effect::RecordCase(moves, is_right) => {
                if !review::record_case(shared, &moves, is_right) {
                    self.interface.change(|it| it.is_answer_unsaved = true);
                }
            }
            Effect::StartJudge(id) if is_exercise(page.lesson(), &id) => {
                self.checks.start(&id, shared, page, &self.sender());
            }
            Effect::StartJudge(id) => {
                let text = shared.own().page_state.work.attempts[&id].text.clone();
                if let Some(judge) = judges::start(&id, &text, page, &self.assets, self.sender()) {
                    self.checks.keep(&id, judge);
                }
            }
            Effect::StopJudge(id) => self.checks.dismiss(&id),
            Effect::ForgetChecks => self.checks.clear(page.lesson()),
        }
    }
}
