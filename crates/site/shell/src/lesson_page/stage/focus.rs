//! Decides which panels the stage shows: those of the block that the run is at, unless the learner has chosen others.

use gloo::events::EventListener;
use lesson::{Challenge, Focus};
use page_model::{Moment, RunOrigin, Session};
use stage_kit::View;
use yew::prelude::*;

use crate::address;
use crate::lesson_page::any_stage::AnyStage;
use crate::lesson_page::context::Context;

/// The learner's choice in the list of views. It is not part of their work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Choice {
    /// What the lesson or the playground asks for.
    #[default]
    Automatic,
    /// The panel with this name.
    Panel(&'static str),
    /// The complete drawing.
    Everything,
}

/// How a link names the complete drawing.
const EVERYTHING: &str = "all";

impl Choice {
    /// What a link adds to its run and its figure.
    pub(crate) fn in_link(self) -> String {
        match self {
            Choice::Automatic => String::new(),
            Choice::Panel(name) => format!("&view={name}"),
            Choice::Everything => format!("&view={EVERYTHING}"),
        }
    }
}

/// Chooses the view that the page's link names.
#[hook]
pub(in crate::lesson_page) fn use_linked_view(context: &Context<'_>) {
    let (projector, shared, lang) = (
        context.projector.clone(),
        context.shared.clone(),
        context.lang(),
    );
    use_effect_with((), move |()| {
        let follow = move || {
            let hash = gloo::utils::window().location().hash().unwrap_or_default();
            let Some(name) = address::parameter(&hash, "view") else {
                return;
            };
            let panel = shared
                .stage()
                .panels(lang)
                .into_iter()
                .find(|it| it.0 == name);
            projector.choose(match panel {
                Some((name, _)) => Choice::Panel(name),
                None if name == EVERYTHING => Choice::Everything,
                None => Choice::Automatic,
            });
        };
        follow();
        let listener = EventListener::new(&gloo::utils::window(), "hashchange", move |_| follow());
        move || drop(listener)
    });
}

/// The view at the current position, in the wide layout.
pub(crate) fn view(stage: &dyn AnyStage, session: &Session, choice: Choice) -> View {
    let only = |name: Option<&str>| {
        let mut view = View::default();
        view.panels.extend(name.map(str::to_owned));
        view
    };
    match choice {
        Choice::Panel(name) => only(Some(name)),
        Choice::Everything => only(None),
        Choice::Automatic if session.page_state.lesson.is_blank() => {
            let mut view = only(stage.playground_panel(session));
            if let Some(kept) = &session.page_state.playback.kept_panels {
                view.panels.clone_from(kept);
            }
            view
        }
        Choice::Automatic => lesson_view(session),
    }
}

fn lesson_view(session: &Session) -> View {
    let Some(focus) = focus(session) else {
        return View::default();
    };
    let mut view = View::of(focus);
    let challenge = session.page_state.challenge(&focus.block);
    view.targets = challenge.map(Challenge::targets).unwrap_or_default();
    let drawing = session.page_state.drawing.as_ref();
    if let Some(panels) = drawing.and_then(|it| it.panels.as_ref()) {
        view.panels.clone_from(panels);
    }
    // A mark describes what the lesson's own commands did.
    let is_marked = !view.marks.is_empty()
        && drawing.is_none_or(|it| it.figure.moment == Moment::After)
        && session.steps_begun().next() == Some(&focus.block)
        && session.whose() == RunOrigin::Lesson;
    if !is_marked {
        view.marks.clear();
    }
    view
}

/// The focus of the figure, the question being asked, the challenge being worked on, or else the latest cell. A run from elsewhere has none.
fn focus(session: &Session) -> Option<&Focus> {
    let (state, staging, run) = (&session.page_state, session.staging(), &session.player);
    let first = staging.blocks().first()?;
    let drawing = state.drawing.as_ref();
    if let Some(focus) = drawing.and_then(|it| staging.of(&it.figure.block)) {
        return Some(focus);
    }
    let answered = state.playback.marked.as_ref();
    let answered = answered.filter(|(_, place)| *place == (run.current(), run.position()));
    let reviewed = state.reviewing.as_ref();
    let reviewed =
        reviewed.filter(|(_, position)| (0, *position) == (run.current(), run.position()));
    let asked = state
        .playback
        .pointing
        .as_ref()
        .or(state.playback.asking.as_ref());
    let asked = asked.or(reviewed.map(|(id, _)| id));
    let challenge = match session.whose() {
        RunOrigin::Start(id) | RunOrigin::Try(id) => Some(id),
        _ => None,
    };
    let block = asked.or(challenge.as_ref());
    match block.or(answered.map(|(id, _)| id)) {
        Some(id) => staging.of(id),
        None if run.position() == 0 => Some(first),
        None => session.steps_begun().find_map(|step| staging.of(step)),
    }
}

/// The panels of the lesson before the current step.
pub(crate) fn previous_panels(session: &Session) -> Option<&Vec<String>> {
    let mut earlier = session.steps_begun().skip(1);
    let focus = earlier.find_map(|step| session.staging().of(step))?;
    Some(&focus.panels)
}
