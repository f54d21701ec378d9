//! The boundary between the lesson page and a world's stage.
//!
//! ```text
//!   article · stage · player · model ──> dyn AnyStage ──> Stage
//!            compiled once                                compiled for each world
//! ```
//!
//! Markup is by far the largest part of the page's code. If it were generic over the stage, it would be compiled and
//! downloaded again for each world. So nothing on the left of this trait names a world's types.

use std::ops::Range;
use std::rc::Rc;

use charts::Description;
use lesson::{Branch, Client, DynWorld, Entry, ServerLog, World};
use page_model::{
    ChallengeEvent, DRAFT_ID, EARLIER_DRAFTS_ID, FigureEvent, OpenEvent, RunEvent, Session,
};
use stage_kit::{
    Action, Control, Explanation, Frame, Painter, QueryResult, Reel, ReelBuilder, Scene,
    Selectable, Situation, Stage, Still, Timeline, View,
};
use yew::prelude::*;

use super::context::Context;
use super::dispatch::Sender;
use super::log_entry::LogEntry;
use crate::strings::Lang;
use crate::workshop::{Draft, RunScript, Workshop, WorkshopInput};

/// A stage with its world's type erased. An undocumented method delegates to [`Stage`] at a session's position.
pub(super) trait AnyStage {
    /// The entry that leads to a position of a branch.
    fn entry(&self, session: &Session, branch: usize, position: usize) -> Option<LogEntry>;
    /// The clients of the world, for a terminal's tabs.
    fn clients(&self, session: &Session) -> Vec<Client>;
    /// The logs of its servers.
    fn server_logs(&self, session: &Session) -> Vec<ServerLog>;
    /// Whether the stage has an [`AnyStage::result`] to export.
    fn has_results(&self) -> bool;
    fn result(&self, session: &Session) -> Option<QueryResult>;
    /// Renders the current run, and the run beside it, if any.
    fn draw(&self, session: &Session, view: &View, canvas: Canvas) -> (Still, Option<Still>);
    /// Prepares the film of a range of the current run.
    fn film(
        &self,
        session: &Session,
        range: Range<usize>,
        view: View,
        canvas: Canvas,
    ) -> Box<dyn BuildReel>;
    /// The picture of a `figure` block with these commands.
    fn figure(&self, commands: &str, lang: Lang) -> Html;
    /// The name and title of each panel.
    fn panels(&self, lang: Lang) -> Vec<(&'static str, &'static str)>;
    fn playground_panel(&self, session: &Session) -> Option<&'static str>;
    /// The controls of a playground that you play by hand, while the stage shows this panel.
    fn controls(&self, session: &Session, panel: Option<&str>, lang: Lang) -> Vec<Control>;
    fn description(&self, session: &Session, lang: Lang) -> Description;
    fn timeline(&self, session: &Session, lang: Lang) -> Timeline;
    /// What can be selected at a position of the current run.
    fn points_at(&self, session: &Session, position: usize, lang: Lang) -> Vec<Selectable>;
    fn why(&self, session: &Session, point: &str, lang: Lang) -> Option<Explanation>;
    /// The actions of an element that a world would accept.
    fn actions(&self, world: &dyn DynWorld, point: &str, lang: Lang) -> Vec<Action>;
    fn fields(&self, session: &Session, point: &str, lang: Lang) -> Vec<(String, String)>;
    /// `unsaved` is [`Draft::unsaved`].
    fn workshop(&self, context: &Context, unsaved: Option<Html>) -> Html;
    fn prompt(&self) -> &'static str;
    fn playground_tools(&self, lang: Lang, act: Callback<String>) -> Html;
}

/// The part of a [`Scene`] that is the same for every world. Closures in generic code would have
/// one type for each, and so would the callbacks that hold them.
#[derive(Clone)]
pub(super) struct Canvas {
    pub id: &'static str,
    lang: Lang,
    on_point: Callback<AttrValue>,
    on_act: Callback<String>,
}

impl Canvas {
    pub(super) fn new(lang: Lang, send: &Sender) -> Canvas {
        Canvas {
            id: "a",
            lang,
            on_point: send.reform(|id: AttrValue| FigureEvent::Point(id.to_string())),
            on_act: send.reform(FigureEvent::Touch),
        }
    }
}

/// A [`ReelBuilder`] of any world.
pub(super) trait BuildReel {
    fn opening(&self) -> Reel;
    fn advance(&mut self, hurry: bool) -> Option<Reel>;
    /// Describes a still of a reel that it has built.
    fn description(&self, reel: &Reel, index: usize, lang: Lang) -> Description;
}

struct StageReel<R: Stage>(ReelBuilder<R::World>);

impl<R: Stage> BuildReel for StageReel<R> {
    fn opening(&self) -> Reel {
        self.0.opening()
    }

    fn advance(&mut self, hurry: bool) -> Option<Reel> {
        self.0.advance(hurry)
    }

    fn description(&self, reel: &Reel, index: usize, lang: Lang) -> Description {
        let (world, events) = self.0.state(reel, index);
        R::description(world, events, lang)
    }
}

pub(super) struct InStage<R: Stage>(pub Workshop<R::World>);

fn world<W: World>(session: &Session) -> &W {
    session.player.world().typed()
}

fn branch<W: World>(session: &Session) -> &Branch<W> {
    &session.player.branches().typed()[session.player.current()]
}

/// The log up to the current position.
fn log<W: World>(session: &Session) -> &[Rc<Entry<W>>] {
    &branch(session).log()[..session.player.position()]
}

fn latest<W: World>(log: &[Rc<Entry<W>>]) -> &[W::Event] {
    log.last().map_or(&[], |entry| entry.events())
}

fn scene<W: World>(session: &Session, canvas: Canvas) -> Scene<'_, W> {
    let state = &session.page_state;
    Scene {
        world: world(session),
        last: latest::<W>(log(session)),
        lang: canvas.lang,
        pointed: state.playback.picked.as_deref().or(state.inspected()),
        on_point: canvas.on_point,
        on_act: Some(canvas.on_act),
        id: canvas.id,
    }
}

impl<R: Stage> InStage<R> {
    fn painter() -> Painter<R::World> {
        Painter::new(R::draw, R::PANELS)
    }
}

impl<R: Stage> AnyStage for InStage<R> {
    fn entry(&self, session: &Session, branch: usize, position: usize) -> Option<LogEntry> {
        let log = session.player.branches().typed()[branch].log();
        log.get(position.checked_sub(1)?).map(LogEntry::of::<R>)
    }

    fn clients(&self, session: &Session) -> Vec<Client> {
        world::<R::World>(session).clients()
    }

    fn server_logs(&self, session: &Session) -> Vec<ServerLog> {
        world::<R::World>(session).server_logs()
    }

    fn has_results(&self) -> bool {
        R::HAS_RESULTS
    }

    fn result(&self, session: &Session) -> Option<QueryResult> {
        R::result(branch(session), session.player.position())
    }

    fn draw(&self, session: &Session, view: &View, canvas: Canvas) -> (Still, Option<Still>) {
        let beside = session.neighbour().map(|(branch, position, world)| {
            let log = &session.player.branches().typed()[branch].log()[..position];
            let scene = Scene {
                world: world.typed(),
                last: latest::<R::World>(log),
                // Only the current run accepts actions.
                on_act: None,
                id: "b",
                ..scene(session, canvas.clone())
            };
            Self::painter().paint(view, Frame::at_rest(scene, log))
        });
        let here = Frame::at_rest(scene(session, canvas), log(session));
        (Self::painter().paint(view, here), beside)
    }

    fn film(
        &self,
        session: &Session,
        range: Range<usize>,
        view: View,
        canvas: Canvas,
    ) -> Box<dyn BuildReel> {
        let scene = scene(session, canvas);
        let builder = ReelBuilder::of_any(Self::painter(), view, &session.player, range, &scene);
        Box::new(StageReel::<R>(builder))
    }

    fn figure(&self, commands: &str, lang: Lang) -> Html {
        super::article::static_html::picture::<R>(commands, lang)
    }

    fn panels(&self, lang: Lang) -> Vec<(&'static str, &'static str)> {
        let mut panels = Vec::new();
        for panel in R::PANELS {
            panels.push((panel.name(), panel.title(lang)));
        }
        panels
    }

    fn playground_panel(&self, session: &Session) -> Option<&'static str> {
        match R::play().filter(|_| session.is_by_hand()) {
            Some(play) => (play.panel)(world(session), log(session)),
            None => R::playground_panel(world(session), log(session)),
        }
    }

    fn controls(&self, session: &Session, panel: Option<&str>, lang: Lang) -> Vec<Control> {
        let Some(play) = R::play() else {
            return Vec::new();
        };
        (play.controls)(&Situation {
            world: world(session),
            log: log(session),
            panel,
            lang,
        })
    }

    fn description(&self, session: &Session, lang: Lang) -> Description {
        R::description(world(session), latest::<R::World>(log(session)), lang)
    }

    fn timeline(&self, session: &Session, lang: Lang) -> Timeline {
        R::timeline(branch(session), lang)
    }

    fn points_at(&self, session: &Session, position: usize, lang: Lang) -> Vec<Selectable> {
        let player = &session.player;
        let world = player.world_at(player.current(), position.min(player.len()));
        R::selectables(world.typed(), lang)
    }

    fn why(&self, session: &Session, point: &str, lang: Lang) -> Option<Explanation> {
        R::explain(branch(session), session.player.position(), point, lang)
    }

    fn actions(&self, world: &dyn DynWorld, point: &str, lang: Lang) -> Vec<Action> {
        let world = world.typed();
        stage_kit::offered(world, R::actions(world, point, lang))
    }

    fn fields(&self, session: &Session, point: &str, lang: Lang) -> Vec<(String, String)> {
        R::fields(world(session), point, lang)
    }

    fn workshop(&self, context: &Context, unsaved: Option<Html>) -> Html {
        let (open, vary, act) = workshop_callbacks(&context.send);
        (self.0)(&WorkshopInput {
            branch: branch(context.session),
            position: context.run.position(),
            page: context.page,
            open,
            vary,
            act,
            draft: draft(context, unsaved),
        })
    }

    fn prompt(&self) -> &'static str {
        R::PROMPT
    }

    fn playground_tools(&self, lang: Lang, act: Callback<String>) -> Html {
        R::playground_tools(lang, act)
    }
}

fn workshop_callbacks(
    send: &Sender,
) -> (
    Callback<RunScript>,
    Callback<crate::workshop::Variation>,
    Callback<String>,
) {
    let open = send.reform(|run| OpenEvent::OpenRun(Rc::new(run)));
    (
        open,
        send.reform(OpenEvent::Vary),
        send.reform(RunEvent::Act),
    )
}

fn draft(context: &Context, unsaved: Option<Html>) -> Draft {
    let text = |id| context.page_state.text_of(id).unwrap_or_default();
    let edit = |id: &'static str| {
        let event = move |text| ChallengeEvent::EditAttempt(id.to_owned(), text);
        context.send.reform(event)
    };
    Draft {
        text: text(DRAFT_ID).to_owned(),
        edit: edit(DRAFT_ID),
        earlier: text(EARLIER_DRAFTS_ID).to_owned(),
        edit_earlier: edit(EARLIER_DRAFTS_ID),
        unsaved,
    }
}
