//! A lesson's page without a browser, for tests. It has the page's own model and stage.

use std::cell::Ref;

use charts::Description;
use lesson::Lang;
use page_model::{Effect, FigureEvent, Model, PageEvent, Progress, SessionEvent};
use stage_kit::Still;

use super::SharedSession;
use super::any_stage::Canvas;
use super::dispatch::Sender;
use super::saving::opening::message_from_link;
use super::stage::focus::{self, Choice};

/// A page whose reader waits for every run to end, and agrees to every question.
pub struct HeadlessPage(pub(crate) SharedSession);

impl HeadlessPage {
    /// The page's state. No event may be sent while this borrow lasts.
    #[must_use]
    pub fn model(&self) -> Ref<'_, Model> {
        self.0.model()
    }

    /// Applies an event, and finishes all that it starts. Timers never fire, and nothing is stored.
    pub fn send(&self, event: impl Into<PageEvent>) {
        self.dispatch(event.into());
        loop {
            let model = self.model();
            let (run, done): (_, PageEvent) = match &model.own().background_run {
                Some(run) => (run.clone(), SessionEvent::Ran(0.0).into()),
                None if let Some(run) = &model.shown().background_run => {
                    (run.clone(), FigureEvent::Drawn.into())
                }
                None => return,
            };
            drop(model);
            while run.advance() == Progress::More {}
            self.dispatch(done);
        }
    }

    fn dispatch(&self, event: PageEvent) {
        for effect in self.0.update(event) {
            if let Effect::Send(next) | Effect::Yield(next) | Effect::Confirm(_, next) = effect {
                self.dispatch(next);
            }
        }
    }

    /// Opens the hash of a share link.
    pub fn open_link(&self, hash: &str) {
        let world = self.0.own().setup.language.world;
        self.send(message_from_link(hash, world));
    }

    /// The picture on the stage, at rest.
    #[must_use]
    pub fn picture(&self, lang: Lang) -> Still {
        let (stage, shown) = (self.0.stage(), self.0.shown());
        let view = focus::view(stage, &shown, Choice::Automatic);
        let canvas = Canvas::new(lang, &Sender::default());
        stage.draw(&shown, &view, canvas).0
    }

    /// What a screen reader gets for that picture.
    #[must_use]
    pub fn description(&self, lang: Lang) -> Description {
        self.0.description(lang)
    }

    /// The IDs of the items that can be selected in it.
    #[must_use]
    pub fn points(&self, lang: Lang) -> Vec<String> {
        let shown = self.0.shown();
        let position = shown.player.position();
        let points = self.0.stage().points_at(&shown, position, lang);
        points.into_iter().map(|point| point.id).collect()
    }
}
