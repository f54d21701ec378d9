//! The page's body component: connects the state to the article, the stage and the player.

use std::rc::Rc;

use page_model::{Change, FigureEvent, Notice, SessionEvent};
use yew::prelude::*;

use super::article::notes;
use super::article::scroll::{
    use_scroll_to_cell, use_scroll_to_feedback, use_scroll_to_item, use_scroll_to_notice,
    use_scroll_to_question,
};
use super::article::static_html::StaticHtml;
use super::context::{Context, Sources};
use super::dispatch::Dispatcher;
use super::interface::{PopupKind, use_interface};
use super::player::keys;
use super::running::use_background_run;
use super::saving::autosave::{use_autosave, use_autosaver, use_saved_view};
use super::saving::{answers, embed, export, recheck, save_alert};
use super::session::SharedSession;
use super::stage::film::{Projector, use_frames, use_projection};
use super::stage::{StageViewProps, pointing};
use super::{
    article, experiment, following, inline, interaction, notebook, panes, playground, region,
    review, stage, terminal, time, timeline,
};
use crate::components::notice;
use crate::page::{Assets, Page};
use crate::site::page_header;

/// Properties of [`LessonBody`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct LessonBodyProps {
    /// The page's data.
    pub page: Page,
    /// The locations of the workers.
    pub assets: Assets,
    /// The state of the page.
    pub shared: SharedSession,
    /// Its static content.
    pub static_html: StaticHtml,
}

/// A lesson.
#[component]
pub(crate) fn LessonBody(props: &LessonBodyProps) -> Html {
    let LessonBodyProps {
        page,
        assets,
        shared,
        static_html,
    } = props;
    let (page, static_html) = &notebook::current(page, static_html);
    shared.connect(use_force_update());
    let (autosave, unsaved) = use_autosaver(shared);
    let interface = use_interface(shared, page);
    let wiring = use_memo((), |()| {
        let dispatcher = Rc::new(Dispatcher {
            shared: shared.clone(),
            projector: Projector::new(shared, page.lang),
            interface: interface.clone(),
            autosave: autosave.clone(),
            page: page.clone().into(),
            assets: assets.clone(),
            checks: Default::default(),
            debounce: Default::default(),
            next_slice: Default::default(),
        });
        (dispatcher.sender(), dispatcher)
    });
    let (send, dispatcher) = &*wiring;
    dispatcher.set_page(page);
    let projector = &dispatcher.projector;
    let sources = Rc::new(Sources {
        shared: shared.clone(),
        projector: projector.clone(),
        interface,
        send: send.clone(),
        page: page.clone(),
        assets: assets.clone(),
        static_html: static_html.clone(),
        checks: dispatcher.checks.clone(),
        unsaved,
        revision: use_revision(shared, projector),
        stills: Default::default(),
        description: Default::default(),
        next_cell: Default::default(),
        awaited: Default::default(),
        staged_block: Default::default(),
        is_still: false,
    });
    region::count_render("body");
    let model = shared.model();
    let session = model.own();
    let context = Context::new(&sources, &model, session);
    let shown = model.shown();
    let staged = Context::new(&sources, &model, shown);
    let page_state = context.page_state;
    time::use_playback(&staged);
    time::use_clock(&context);
    use_background_run(
        session.background_run.clone(),
        send.reform(SessionEvent::Ran),
    );
    let drawing = shown.background_run.clone().filter(|_| model.is_drawing());
    use_background_run(drawing, send.reform(|_| FigureEvent::Drawn));
    // Before a link opens, whose run then stays in the opening figure.
    inline::use_figures(&context);
    use_autosave(&autosave, send.clone());
    time::use_arrival(&context);
    use_saved_view(page_state, send.clone());
    embed::use_embedding(page_state.is_embedded, send.clone());
    review::use_review(&context);
    answers::use_answer_log(&context);
    recheck::use_recheck(&context);
    notes::use_notes(&context);
    experiment::use_experiments(&context);
    stage::focus::use_linked_view(&context);
    // In the text, the player would scroll away from under the learner's finger.
    let is_beside = !model.is_inline();
    use_scroll_to_cell(
        page_state.playback.moves,
        session
            .steps_begun()
            .next()
            .filter(|_| is_beside)
            .map(str::to_string),
    );
    let has_own_stage = page_state.is_embedded || page_state.reviewing.is_some();
    use_projection(projector, send.clone(), has_own_stage);
    use_scroll_to_question(page_state.playback.asking.clone().filter(|_| is_beside));
    use_scroll_to_feedback();
    pointing::use_focus(page_state.playback.pointing.clone());
    use_scroll_to_item(session.looks_at());
    let announcement = page_state
        .notices
        .notice
        .as_ref()
        .filter(|it| **it != Notice::Opened && !super::saving::notice::is_waiting(page_state));
    use_scroll_to_notice(announcement.map(std::mem::discriminant));
    following::use_following(&context);
    stage::goals::use_first_judgement(&context);

    let lang = page.lang;
    let popup = context.layout.popup.as_ref();
    let is_wanted = context.layout.has_timeline || popup == Some(&PopupKind::Shortcuts);
    let (timeline, axis) = timeline::use_timeline(&staged, is_wanted);
    // These show a film's position outside the stage.
    use_frames(
        projector,
        is_wanted || popup.is_some() || page_state.is_embedded,
    );
    let terminal = use_state(terminal::TerminalView::default);
    let onkeydown = shortcuts(&context);
    let switch_pane = panes::use_switch();
    let popup = popup.and_then(|popup| {
        let views = interaction::views(&context)?;
        Some((views.popup)(&staged, popup, timeline.clock.is_some()))
    });
    let mark = save_alert::mark(&context, save_alert::HEADER_MARK);
    let alerts = mark.as_ref().map(|_| save_alert::view(&context));
    let stage = StageViewProps {
        sources: sources.clone(),
        onkeydown: onkeydown.clone(),
    };
    let page = html! {
        <ContextProvider<StageViewProps> context={stage}>
            if !page_state.is_embedded {
                // The style sheet hides this, so it shows only where styles are blocked, as in a sandboxed frame.
                <p id="unstyled"><a href="./" target="_blank">{ lang.say("Open this page in a new tab", "在新标签页中打开此页") }</a></p>
                if !page_state.lesson.laboratory { { panes::skip_link(lang) } }
                { region::steady(&context, 0, header) }
                { alerts.clone().unwrap_or_default() }
            }
            if page_state.is_embedded {
                { export::embedded_view(&staged, onkeydown.clone()) }
            } else if let Some((id, _)) = &page_state.reviewing {
                { review::view(&context, id, onkeydown.clone()) }
            } else if page_state.lesson.laboratory {
                { playground::view(&context, &terminal, alerts, onkeydown.clone()) }
            } else {
                <main id="main" class="lesson" tabindex="-1" data-opening={model.named_opening().map(str::to_owned)} onkeydown={switch_pane}>
                    { article::view(&context) }
                    { stage::view(&context, onkeydown.clone()) }
                </main>
            }
            if let Some(bar) = timeline::view(&staged, timeline, axis, onkeydown) { { bar } }
            // A bare `Option` would change the number of siblings, and Yew would rebuild the article without its static text.
            if let Some(popup) = popup { { popup } }
            if model.is_downloading() { { notice(None, html! { lang.say("Loading the code for this command…", "正在载入这条命令所需的代码……") }) } }
        </ContextProvider<StageViewProps>>
    };
    interaction::use_download(&context);
    page
}

/// A number that changes with every render, unless that is only for a step, a drag or following.
#[hook]
fn use_revision(shared: &SharedSession, projector: &Projector) -> u32 {
    let revision = use_mut_ref(|| 0u32);
    let known = use_mut_ref(|| None);
    let model = shared.model();
    let session = model.own();
    let state = &session.page_state;
    // A step can also reach a question or a challenge, finish a cell, or stop a run. A film's end can bring a verdict.
    let effects = Some((
        state.playback.asking.clone(),
        session.awaited_questions().len(),
        state.progress(),
        article::next_cell(session).is_none(),
        session.background_run.is_some(),
        model.staged_challenge(),
        model.linked_answer().is_some(),
        projector.holds_verdict(),
        model
            .staged_challenge()
            .map(|id| (model.live_miss(&id), model.is_judged_live(&id))),
    ));
    let has_effects = known.replace(effects.clone()) != effects;
    let is_frame = shared.take_change() == Some(Change::Frame) && !has_effects;
    revision.replace_with(|revision| revision.wrapping_add(u32::from(!is_frame)));
    *revision.borrow()
}

fn header(context: &Context, _: usize) -> Html {
    let mark = save_alert::mark(context, save_alert::HEADER_MARK);
    page_header(
        context.page,
        context.assets,
        mark.unwrap_or_else(|| in_head(context)),
    )
}

/// The handler of the player's keys.
fn shortcuts(context: &Context) -> Callback<KeyboardEvent> {
    let send = context.send.clone();
    let projector = context.projector.clone();
    let interface = context.interface.clone();
    let is_pointing = context.page_state.playback.pointing.is_some();
    Callback::from(move |event: KeyboardEvent| {
        match keys::message(&event) {
            // Moving the run could remove the answer from the picture.
            _ if is_pointing && pointing::moves_focus(&event) => {}
            Some(keys::Shortcut::Send(event)) => send.emit(event),
            Some(keys::Shortcut::Toggle) => projector.toggle(),
            Some(keys::Shortcut::Frame(is_forward)) => projector.step_frame(is_forward),
            Some(keys::Shortcut::Help) => {
                interface.change(|layout| layout.toggle(PopupKind::Shortcuts))
            }
            None => return,
        }
        event.prevent_default();
    })
}

/// The page's own part of the header.
fn in_head(context: &Context) -> Html {
    if context.page_state.lesson.laboratory {
        return playground::progress(context);
    }
    let lesson = &context.page_state.lesson;
    if context.page_state.reviewing.is_some()
        || notebook::is_writing(lesson)
        || notebook::lacks_cells(lesson)
        || !article::finish::is_finishable(context)
    {
        return html! {};
    }
    html! { <>{ progress(context) }{ notes::add_button(context, "switch add-note") }</> }
}

/// The page's one count of your progress, with a pip for each task. It leads to the list of those that are left.
fn progress(context: &Context) -> Html {
    const PIPS_MAX: usize = 24;
    let (tasks, lang) = (context.page_state.counted_tasks(), context.lang());
    let (done, all) = (tasks.iter().filter(|(_, done)| *done).count(), tasks.len());
    let pip = |(_, done): &(_, bool)| html! { <i class={done.then_some("done")}></i> };
    let words = if done == all && !context.projector.holds_verdict() {
        lang.say("Done", "已学完").to_owned()
    } else {
        lesson::say!(lang, "{done} of {all} done", "已完成 {done}/{all}")
    };
    html! {
        <span class="steps">
            <span class="pips" aria-hidden="true">{ for tasks.iter().take(PIPS_MAX).map(pip) }</span>
            <a href="#finish">{ words }</a>
        </span>
    }
}
