//! The terminal of a playground: tabs, scrollback and a command line.
//!
//! The scrollback is the log of the run up to the current position, so it rewinds with the timeline and is saved with it.
//!
//! A gesture gets the short output of a lesson's cell, and so does the clock when something has happened.
//!
//! It echoes each command as you typed it, or in its canonical spelling if the run comes from a link or a file. Lines that do
//! not parse, or that you stop, are shown but not logged.
//!
//! A world supplies continuation prompts, clients, server logs and suggested commands through `World::continuation`,
//! `clients`, `server_logs` and `suggestion`. A stage can name the prompt (`Stage::PROMPT`), add controls
//! (`Stage::playground_tools`), and offer a query's rows as CSV (`Stage::result`). A dropped file travels inside a command,
//! and the terminal shows its short form (`World::without_file`).

use std::rc::Rc;

use lesson::Client;
use page_model::{Echo, Input, PageEvent, PlaygroundEvent, RunEvent};
use yew::prelude::*;

use super::context::Context;
use super::playground;
use super::running::RunningChip;
use crate::components::button;
use crate::page::Route;
use crate::strings::Lang;

mod echo;
use echo::StoredEchoes;

mod prompt;
use prompt::Prompt;

mod screen;

/// What the terminal shows.
#[derive(Clone, Debug, PartialEq)]
enum Tab {
    /// Every client's commands.
    All,
    /// One client's commands.
    Client(String),
    /// The log of a server.
    Log(String),
}

/// The terminal's own state, which is no part of the saved work.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TerminalView {
    tab: Tab,
    /// The position of the last `clear`, and how many rejected lines there were then.
    cleared: Option<(usize, usize)>,
    /// The most commands to show.
    rows: usize,
    /// The commands as they were typed on earlier visits.
    typed: Rc<Vec<Echo>>,
    /// Whether the terminal covers the guide.
    pub is_expanded: bool,
}

impl Default for TerminalView {
    fn default() -> Self {
        TerminalView {
            tab: Tab::All,
            cleared: None,
            rows: screen::ROWS,
            typed: Rc::default(),
            is_expanded: false,
        }
    }
}

/// A callback that changes the view.
fn view_callback<E>(
    view: &UseStateHandle<TerminalView>,
    change: impl Fn(&mut TerminalView) + 'static,
) -> Callback<E> {
    let view = view.clone();
    Callback::from(move |_| {
        let mut changed = (*view).clone();
        change(&mut changed);
        view.set(changed);
    })
}

/// The terminal.
pub(crate) fn view(context: &Context, view: &UseStateHandle<TerminalView>) -> Html {
    let lang = context.lang();
    // The tabs and the scrollback belong to the run on the stage, and the prompt to your own.
    let point_run = (context.model.shows_point_run())
        .then(|| Context::new(context.sources, context.model, context.model.shown()));
    let shown = point_run.as_ref().unwrap_or(context);
    let clients = context.stage.clients(shown.session);
    let logs = context.stage.server_logs(shown.session);
    let mut tabs = vec![(Tab::All, lang.say("Terminal", "终端").to_owned(), None)];
    tabs.extend(clients.iter().map(|client| {
        let name = format!("@{}", client.name);
        (Tab::Client(client.name.clone()), name, Some(client))
    }));
    tabs.extend(logs.iter().map(|log| {
        let name = lang.say(format!("{} log", log.name), format!("{} 日志", log.name));
        (Tab::Log(log.name.clone()), name, None)
    }));
    // A client or a server may be gone after a rewind.
    let at = tabs.iter().position(|(tab, ..)| *tab == view.tab);
    let tab = &tabs[at.unwrap_or(0)].0;
    let client = match tab {
        Tab::Client(name) => Some(name.clone()),
        Tab::All | Tab::Log(_) => None,
    };
    let (screen, announcement) = match logs.iter().find(|log| *tab == Tab::Log(log.name.clone())) {
        Some(log) => (screen::log(log, lang), String::new()),
        None => screen::commands(shown, client.as_deref(), view),
    };
    let interrupt = interruption(context, &clients, client.as_deref());
    let state = context.page_state;
    let cleared = Some((context.run.position(), state.terminal.rejected.len()));
    let starters = match &context.page.place {
        Route::Playground { starters, .. } => starters.clone(),
        _ => Rc::default(),
    };
    let on_load = {
        let view = view.clone();
        Callback::from(move |typed| {
            view.set(TerminalView {
                typed,
                ..(*view).clone()
            })
        })
    };
    let session = context.session;
    let has_opening = session.has_opening();
    // The first example of the other playgrounds is their opening, and their examples work one after another.
    let is_in_the_way = session.is_untouched() || has_opening && session.setup.opening.is_some();
    let start_empty = has_opening.then(|| playground::start_empty(context));
    let expand = match view.is_expanded {
        true => lang.say("Shrink", "收起"),
        false => lang.say("Expand", "展开"),
    };
    html! {
        <section id="terminal" class="terminal needs-script" aria-label={lang.say("Terminal", "终端")}>
            <h2 class="announcement">{ lang.say("Terminal and picture", "终端与图") }</h2>
            <header>
                { tab_list(&tabs, at.unwrap_or(0), view, lang) }
                { restart(context) }
                { button("btn text small", expand, view_callback(view, |view| view.is_expanded ^= true)) }
            </header>
            <div id="terminal-screen" class="screen" role="tabpanel" tabindex="0" aria-label={lang.say("Output", "输出")}>
                <div>
                    { screen }
                    if point_run.is_some() { <p class="hint">{ lang.say("This is the output of the chart’s run. A command returns to yours.", "这是图表中那次运行的输出。输入命令会回到你自己的运行。") }</p> }
                    if let Some(run) = context.session.background_run.clone() { <p class="busy"><RunningChip queued={false} {lang} {run} /></p> }
                </div>
            </div>
            <StoredEchoes lesson={state.lesson.id.clone()} typed={state.terminal.typed.clone()} {on_load} />
            <p class="announcement" aria-live="polite">{ announcement }</p>
            <Prompt sign={context.stage.prompt()} language={context.session.setup.language} {lang} {client} {starters} {start_empty} {is_in_the_way} {interrupt} shared={context.shared.clone()}
                returned={state.terminal.returned.clone()} send={context.send.clone()}
                on_clear={view_callback(view, move |view| view.cleared = cleared)}
                on_enter={view_callback(view, |view| if let Tab::Log(_) = view.tab { view.tab = Tab::All })} />
        </section>
    }
}

/// The event for Ctrl+C: it stops a long command, or else interrupts the tab's client. In the tab for all clients, it
/// picks the busy client that ran a command last.
fn interruption(context: &Context, clients: &[Client], tab: Option<&str>) -> Option<PageEvent> {
    if context.session.background_run.is_some() {
        return Some(RunEvent::Halt.into());
    }
    let is_shown = |client: &&Client| client.is_busy && tab.is_none_or(|tab| tab == client.name);
    let busy: Vec<&Client> = clients.iter().filter(is_shown).collect();
    let first = busy.first()?;
    let mut latest = (1..=context.run.position()).rev().take(screen::ROWS);
    let latest = latest.find_map(|position| {
        let name = context.entry(position)?.client()?;
        busy.iter().find(|client| client.name == name)
    });
    let client = latest.unwrap_or(first).name.clone();
    Some(enter("^C".to_owned(), Some(client)))
}

/// The event that enters a text in a client's tab, or else in the one for all.
pub(super) fn enter(text: String, client: Option<String>) -> PageEvent {
    PlaygroundEvent::Enter(Rc::new(Input { text, client })).into()
}

fn tab_list(
    tabs: &[(Tab, String, Option<&Client>)],
    selected: usize,
    view: &UseStateHandle<TerminalView>,
    lang: Lang,
) -> Html {
    let select = |at: usize| {
        let tab = tabs[at].0.clone();
        view_callback(view, move |view| view.tab = tab.clone())
    };
    html! {
        <div class="tabs" role="tablist" aria-label={lang.say("Clients and logs", "客户端与日志")} onkeydown={playground::move_among_tabs}>
            { for tabs.iter().enumerate().map(|(at, (_, name, client))| html! {
                <button id={format!("terminal-tab-{at}")} type="button" role="tab" aria-selected={(at == selected).to_string()}
                    aria-controls="terminal-screen" tabindex={if at == selected { "0" } else { "-1" }}
                    title={client.map(|client| client.label.in_lang(lang).to_owned())} onclick={select(at)}>
                    { name }
                    if client.is_some_and(|client| client.is_busy) {
                        <i role="img" aria-label={lang.say("running", "运行中")}></i>
                    }
                </button>
            }) }
        </div>
    }
}

/// The button that empties a playground, and the one that brings its opening back.
fn restart(context: &Context) -> Html {
    let lang = context.lang();
    if !context.page_state.lesson.is_blank() {
        return html! {};
    }
    let empty = playground::start_empty(context);
    let arrive = playground::arrival(context);
    let (shared, start_empty) = (context.shared.clone(), empty.reform(drop));
    let again = Callback::from(move |_| {
        empty.emit(());
        // The learner may have chosen to keep their text.
        if shared.own().player.is_empty() {
            arrive.emit(());
        }
    });
    html! {
        <>
            { button("btn text small", lang.say("Reset", "重置"), again) }
            { button("btn text small", lang.say("Start empty", "从空白开始"), start_empty) }
        </>
    }
}
