//! The layout of a playground: a guide and controls above the terminal, and the stage beside them.

use lesson::experiment::PLAYGROUND_ID;
use lesson::{Deferred, playground_id};
use page_model::{Clock, FigureEvent, PageEvent, PlaygroundEvent, RunEvent};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::article::notes;
use super::context::Context;
use super::saving::{export, notice};
use super::{dom, experiment, stage, terminal};
use crate::components::{button, with_code};
use crate::page::{Route, example_path, playground_path, reference_path};
use crate::site::core_lessons::{ALGORITHM_NAMES, ALGORITHM_PATHS};
use crate::site::practice;
use crate::site::work::slot_key;
use crate::{storage, travel};

mod controls;
#[cfg(feature = "ssr")]
pub(crate) mod data;
mod goals;
pub(super) mod guide;

type TerminalState = UseStateHandle<terminal::TerminalView>;

/// The markup that only playgrounds have: the optional part `playground`.
#[derive(Clone, Copy)]
struct Views {
    main: fn(&Context, &TerminalState, Option<Html>, Callback<KeyboardEvent>) -> Html,
    progress: fn(&Context) -> Html,
    example: fn(&Context) -> Option<(Html, String)>,
    arrival: fn(&Context) -> Callback<()>,
}

const FUNCTIONS: Views = Views {
    main,
    progress: guide::progress,
    example: poster,
    arrival: on_arrival,
};

static VIEWS: Deferred<Views> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `playground`.
pub fn link_playground() {
    VIEWS.link(FUNCTIONS);
    page_model::link_playground_handlers();
}

fn views() -> Views {
    VIEWS
        .get()
        .expect("a playground loads its part before it starts")
}

/// The guide's progress, for the page header.
pub(super) fn progress(context: &Context) -> Html {
    (views().progress)(context)
}

/// What a playground's stage shows, and says, until the program has started: a poster of its opening.
pub(super) fn example(context: &Context) -> Option<(Html, String)> {
    let is_blank = context.page_state.lesson.is_blank();
    is_blank.then(|| (views().example)(context))?
}

fn poster(context: &Context) -> Option<(Html, String)> {
    let lang = context.lang();
    if context.projector.is_connected() || context.stage.panels(lang).is_empty() {
        return None;
    }
    let path = example_path(&context.page_state.lesson.world);
    let picture =
        html! { <div class="example"><img src={context.page.link(&path)} alt="" /></div> };
    let caption = lang.say(
        "The run that this playground opens with.",
        "演练场打开时的运行。",
    );
    Some((picture, caption.to_owned()))
}

/// The callback that runs a playground's opening.
pub(super) fn arrival(context: &Context) -> Callback<()> {
    (views().arrival)(context)
}

/// A playground without an opening of its own has its first example.
fn on_arrival(context: &Context) -> Callback<()> {
    let (shared, send) = (context.shared.clone(), context.send.clone());
    let (opening, place) = (context.session.setup.opening, context.page.place.clone());
    Callback::from(move |()| {
        let Route::Playground { starters, .. } = &place else {
            return;
        };
        let clock = match shared.model().clock() {
            Clock::Absent => Clock::Absent,
            _ if travel::allows_motion() => Clock::Running(0),
            Clock::Paused => Clock::Paused,
            _ => Clock::Held,
        };
        let key = slot_key(MOVES, &shared.own().page_state.lesson.id);
        let is_empty = shared.own().player.is_empty() && shared.own().background_run.is_none();
        let moves = storage::text(&key).filter(|moves| is_empty && !moves.is_empty());
        storage::remove(&key);
        if let Some(script) = opening.or(starters.first().map(|it| it.script.as_str())) {
            send.emit(PlaygroundEvent::Arrive(script.to_owned(), clock));
        }
        let goal = goals::named_in_address(shared.own().setup.goals);
        if let Some(index) = goal {
            send.emit(FigureEvent::ChooseGoal(index));
        }
        if let Some(moves) = moves {
            send.emit(PlaygroundEvent::Gesture(moves, 0));
        }
    })
}

/// The slot in which another page leaves commands for a playground.
const MOVES: &str = "moves";

/// Has a world's playground run these commands after its opening, unless it opens saved work.
/// They count as the learner's own, so they travel through the storage and not in a link.
pub fn pass_moves(world: &str, script: &str) {
    storage::set_text(&slot_key(MOVES, &playground_id(world)), script);
}

/// Whether a world's playground would open saved work, and so ignore [`pass_moves`].
#[must_use]
pub fn has_playground_work(world: &str) -> bool {
    storage::has(&slot_key("work", &playground_id(world)))
}

/// The callback that empties the run. Work is set aside, and can be restored.
pub(super) fn start_empty(context: &Context) -> Callback<()> {
    let (shared, send) = (context.shared.clone(), context.send.clone());
    Callback::from(move |()| {
        let is_untouched = shared.own().is_untouched();
        send.emit(match is_untouched {
            true => PageEvent::from(PlaygroundEvent::DropOpening),
            false => RunEvent::StartOver.into(),
        });
    })
}

/// Everything below the page header. `unsaved` has the alerts, while the work is not saved.
pub(super) fn view(
    context: &Context,
    terminal: &TerminalState,
    unsaved: Option<Html>,
    onkeydown: Callback<KeyboardEvent>,
) -> Html {
    (views().main)(context, terminal, unsaved, onkeydown)
}

fn main(
    context: &Context,
    terminal: &TerminalState,
    unsaved: Option<Html>,
    onkeydown: Callback<KeyboardEvent>,
) -> Html {
    let (lang, lesson) = (context.lang(), &context.page_state.lesson);
    let is_guided = !lesson.is_blank();
    let link = |path: String| context.page.link(&path);
    html! {
        <main id="main" class={classes!("lesson", "playground", is_guided.then_some("guided"))} tabindex="-1">
            <div class={classes!("desk", terminal.is_expanded.then_some("expanded"))}>
                <article class="prose">
                    { notice::view(context) }
                    if is_guided {
                        { guide::view(context) }
                    } else {
                        <h1>{ &lesson.title }</h1>
                        <p class="intro">{ with_code(&lesson.summary) }</p>
                    }
                    { context.stage.playground_tools(lang, context.send.reform(super::article::scroll::showing_stage)) }
                    // A workshop knows whether it has anything for a playground.
                    if !is_guided {
                        { context.stage.workshop(context, unsaved) }
                    }
                    if let Some(notes) = notes::view(context) { { notes } }
                    if !is_guided { { experiment::view(context, PLAYGROUND_ID) } }
                    <div class="aside no-print">
                        if !is_guided {
                            { button("btn text small needs-script", lang.say("Make this an experiment", "把它做成实验"), experiment::on_create(context).reform(|_| experiment::Origin::Run)) }
                        }
                        if !is_guided && context.page.summary.course.is_none() {
                            { button("btn text small needs-script", lang.say("Make this a notebook", "把它做成笔记本"), experiment::on_create(context).reform(|_| experiment::Origin::Notebook)) }
                        }
                        { notes::add_button(context, "btn text small") }
                        <a href={link(reference_path(&lesson.world))}>{ lang.say("Command reference", "命令参考") }</a>
                        if let Some(index) = practice::algorithm_of_world(&lesson.world, &context.page.summary) {
                            <a href={link(ALGORITHM_PATHS[index].to_owned())}>{ *lang.of(&ALGORITHM_NAMES[index]) }{ lang.say(": overview", "：总览") }</a>
                        }
                        if is_guided {
                            <a href={link(playground_path(&lesson.world))}>{ lang.say("Playground without the guide", "不带导览的演练场") }</a>
                        }
                        { export::view(context) }
                    </div>
                </article>
                { controls::view(context) }
                { terminal::view(context, terminal) }
            </div>
            { stage::view(context, onkeydown) }
        </main>
    }
}

/// Selects the adjacent tab of the guide or the terminal on an arrow key.
pub(super) fn move_among_tabs(event: KeyboardEvent) {
    let tab: Element = event.target_unchecked_into();
    // A list that scrolls can have the focus itself.
    let Some(list) = tab
        .parent_element()
        .filter(|it| it.matches(".tabs") == Ok(true))
    else {
        return;
    };
    let other = match event.key().as_str() {
        "ArrowRight" => tab.next_element_sibling().or(list.first_element_child()),
        "ArrowLeft" => tab.previous_element_sibling().or(list.last_element_child()),
        _ => None,
    };
    if let Some(other) = other {
        event.prevent_default();
        dom::focus_and_scroll(&other);
        other.unchecked_ref::<HtmlElement>().click();
    }
}
