//! The layout of a playground: a guide above the terminal, and the stage beside them.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use lesson::Deferred;
use yew::prelude::*;

use super::article::notes;
use super::context::Context;
use super::saving::{export, notice};
use super::state::{Input, PageMessage};
use super::{stage, terminal};
use crate::components::{Icon, icon, with_code};
use crate::page::{Route, example_path, playground_path, reference_path};

#[cfg(feature = "ssr")]
pub(crate) mod data;
pub(super) mod guide;

/// Real and simulated milliseconds between two ticks of the clock.
const TICK_MS: u32 = 200;

/// Ticks while the clock runs and the page is visible.
#[hook]
pub fn use_clock(is_running: bool, send: Callback<PageMessage>) {
    use_effect_with(is_running, move |&is_running| {
        let tick = move || {
            if !gloo_utils::document().hidden() {
                send.emit(PageMessage::Elapse(TICK_MS.into()));
            }
        };
        let timer = is_running.then(|| Interval::new(TICK_MS, tick));
        move || drop(timer)
    });
}

type TerminalState = UseStateHandle<terminal::TerminalView>;

/// The markup that only playgrounds have: the optional part `playground`.
#[derive(Clone, Copy)]
struct Views {
    main: fn(&Context, &TerminalState, Option<Html>, Callback<KeyboardEvent>) -> Html,
    progress: fn(&Context) -> Html,
    example: fn(&Context) -> Option<(Html, String)>,
}

const FUNCTIONS: Views = Views {
    main,
    progress: guide::progress,
    example: first_example,
};

static SUBFIELDS: Deferred<Views> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `playground`.
pub fn link_playground() {
    SUBFIELDS.link(FUNCTIONS);
    super::state::link_playground_handlers();
}

fn views() -> Views {
    SUBFIELDS
        .get()
        .expect("a playground loads its part before it starts")
}

/// The guide's progress, for the page header.
pub(super) fn progress(context: &Context) -> Html {
    (views().progress)(context)
}

/// What a playground's stage shows, and says, instead of an empty world: its first example, with a button that runs it.
pub(super) fn example(context: &Context) -> Option<(Html, String)> {
    let is_blank = context.notebook_state.lesson.is_blank();
    is_blank.then(|| (views().example)(context))?
}

/// The picture is an image from the pre-renderer, so that opening the page runs no command.
fn first_example(context: &Context) -> Option<(Html, String)> {
    let Route::Playground {
        starters, lesson, ..
    } = &context.page.place
    else {
        return None;
    };
    let lang = context.lang();
    let is_untouched = context.run.len == 0
        && context.run.branches.len() == 1
        && context.session.background_run().is_none()
        && context.projector.is_automatic();
    let has_panels = !context.session.panels(lang).is_empty();
    let starter = starters.first().filter(|_| is_untouched && has_panels)?;
    let run = context.on(PageMessage::Enter(Rc::new(Input {
        text: format!("{}\n", starter.script),
        client: None,
    })));
    // The button disappears with the example, so the focus needs a new place.
    let onclick = run.reform(|event| {
        terminal::focus("terminal-screen");
        event
    });
    let picture = html! {
        <div class="example">
            <img src={context.page.link(&example_path(&lesson.world))} alt="" />
            <button type="button" class="btn solid needs-script no-print" {onclick}>{ icon(Icon::Play) }{ lang.say("Run this example", "运行这个示例") }</button>
        </div>
    };
    let label = &starter.label;
    let caption = lang.say(
        format!("An example: {label}. Run it, or type your own commands."),
        format!("示例：{label}。可以运行它，也可以自己输入命令。"),
    );
    Some((picture, caption))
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
    let (lang, lesson) = (context.lang(), &context.notebook_state.lesson);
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
                    { context.session.playground_tools(lang, &context.send.reform(super::article::scroll::showing_stage)) }
                    if matches!(context.page.place, Route::Playground { has_workshop: true, .. }) {
                        { context.session.workshop(context, unsaved) }
                    }
                    if let Some(notes) = notes::view(context) { { notes } }
                    <div class="aside no-print">
                        { notes::add_button(context, "btn text small") }
                        <a href={link(reference_path(&lesson.world))}>{ lang.say("Command reference", "命令参考") }</a>
                        if is_guided {
                            <a href={link(playground_path(&lesson.world))}>{ lang.say("Playground without the guide", "不带导览的演练场") }</a>
                        }
                        { export::view(context) }
                    </div>
                </article>
                { terminal::view(context, terminal) }
            </div>
            { stage::view(context, onkeydown) }
        </main>
    }
}
