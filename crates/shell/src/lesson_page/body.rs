//! The page's body component: connects the state to the article, the stage and the timeline.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use lesson::Block;
use yew::prelude::*;

use super::autosave::{use_autosave, use_saved_view};
use super::axis::Axis;
use super::clock::now;
use super::context::Context;
use super::film::{use_projection, use_projector};
use super::gate::use_gate;
use super::judges::{self, Judges};
use super::running::use_background_run;
use super::scroll::{
    use_scroll_to_cell, use_scroll_to_item, use_scroll_to_notice, use_scroll_to_question,
    use_scroll_to_subject,
};
use super::session::SharedSession;
use super::state::{Message, Notice};
use super::static_html::StaticHtml;
use super::timeline::{Ribbon, TimelineBar};
use super::{
    article, embed, export, keys, playground, point_marks, save_alert, stage, terminal, transport,
};
use crate::components::notice;
use crate::page::{Assets, Page};
use crate::site::page_header;
use stage_kit::Timeline;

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
    let send = use_sender(shared, page, assets);
    let (projector, send) = use_projector(shared, page.lang, send);
    let (send, is_loading) = use_gate(shared, send);
    let session = shared.borrow();
    let context = Context {
        session: &*session,
        notebook_state: session.notebook_state(),
        run: session.outline(),
        shared,
        projector: &projector,
        send: send.clone(),
        page,
        assets,
        static_html,
    };
    let (notebook_state, run) = (context.notebook_state, &context.run);
    use_playback(notebook_state.playing, notebook_state.speed, send.clone());
    playground::use_clock(notebook_state.clock.is_running(), send.clone());
    use_background_run(session.background_run(), send.clone());
    let unsaved = use_autosave(shared, send.clone());
    use_saved_view(notebook_state, send.clone());
    embed::use_embedding(notebook_state.is_embedded, send.clone());
    use_scroll_to_cell(notebook_state.moves, run.step.map(str::to_string));
    let frame = projector.projection().map(|it| it.frame.0);
    use_scroll_to_subject((run.current, run.position, frame));
    use_projection(&projector, send.clone(), notebook_state.is_embedded);
    use_scroll_to_question(notebook_state.asking.clone());
    use_scroll_to_item(session.looks_at());
    let announcement = notebook_state
        .notice
        .as_ref()
        .filter(|it| **it != Notice::Opened && !super::notice::is_waiting(notebook_state));
    use_scroll_to_notice(announcement.map(std::mem::discriminant));
    let drawing = (notebook_state.beside, projector.view(), frame);
    point_marks::use_marks(point_marks::Marks::of(&context), drawing);

    let lang = page.lang;
    // Use the last entry as the cache key of the whole log, so that typing or seeking does not rebuild the timeline.
    let name = run.branches[run.current].name.to_string();
    let log = (name, run.len, context.entry(run.len));
    let timeline = use_memo(log, |_| session.timeline(lang));
    let steps = use_memo(session.step_ends(), Clone::clone);
    let axis = use_memo(
        (notebook_state.axis, run.len, timeline.clone()),
        |(by, len, timeline)| Axis::of(*by, *len, timeline.clock.as_ref()),
    );
    let help = use_state(|| false);
    let more = use_state(|| false);
    let terminal = use_state(terminal::TerminalView::default);

    let onkeydown = {
        let (send, help) = (send.clone(), help.clone());
        Callback::from(move |event: KeyboardEvent| match keys::message(&event) {
            // The shortcut list is above the drawer, so it closes first.
            Some(keys::Shortcut::Send(Message::Close)) if *help => help.set(false),
            Some(keys::Shortcut::Send(message)) => {
                event.prevent_default();
                send.emit(message);
            }
            Some(keys::Shortcut::Help) => help.set(!*help),
            None => {}
        })
    };
    html! {
        <>
            if !notebook_state.is_embedded {
                // The style sheet hides this, so it shows only where styles are blocked, as in a sandboxed frame.
                <p id="unstyled"><a href="./" target="_blank">{ lang.say("Open this page in a new tab", "在新标签页中打开此页") }</a></p>
                { page_header(page, assets, save_alert::mark(&context, &unsaved).unwrap_or_else(|| steps_in_head(&context))) }
                { save_alert::view(&context, &unsaved) }
            }
            if notebook_state.is_embedded {
                { export::embedded_view(&context, onkeydown.clone()) }
            } else if notebook_state.lesson.laboratory {
                { playground::view(&context, &terminal, onkeydown.clone()) }
            } else {
                <main id="main" class="lesson" tabindex="-1">
                    { article::view(&context) }
                    { stage::view(&context, onkeydown.clone()) }
                </main>
            }
            <section class="player" aria-label={lang.say("Player", "播放器")} {onkeydown}>
                { timeline_bar(&context, timeline.clone(), axis, steps) }
                { transport::view(&context, &timeline, &help, &more) }
                if *more { { transport::more(&context, &timeline) } }
                if *help { { keys::help(lang, timeline.clock.is_some(), help.clone()) } }
            </section>
            if is_loading { { notice(None, html! { lang.say("Loading the code for this command…", "正在载入这条命令所需的代码……") }) } }
        </>
    }
}

/// The callback that sends messages to the state and, for programs, starts or stops the judge.
#[hook]
fn use_sender(shared: &SharedSession, page: &Page, assets: &Assets) -> Callback<Message> {
    let judges = use_memo((), |()| Judges::default());
    let dispatch = {
        let (shared, drawing) = (shared.clone(), use_force_update());
        Callback::from(move |message| {
            shared.update(message);
            drawing.force_update();
        })
    };
    let (page, assets, shared) = (page.clone(), assets.clone(), shared.clone());
    use_callback((), move |message: Message, ()| {
        match &message {
            Message::Try(id) if judges::is_program(page.lesson(), id) => {
                let text = shared.borrow().notebook_state().attempts[id].text.clone();
                judges.call(id, &text, &page, &assets, dispatch.clone());
            }
            Message::Dismissed(id) => judges.dismiss(id),
            _ => {}
        }
        dispatch_timed(message, &dispatch);
    })
}

/// Dispatches a message. For `Run`, also reports how long the cell's synchronous run took.
fn dispatch_timed(message: Message, dispatch: &Callback<Message>) {
    let Message::Run(cell) = message else {
        return dispatch.emit(message);
    };
    let start = now();
    dispatch.emit(message);
    dispatch.emit(Message::Took(cell, now() - start));
}

/// Sends one `Tick` per command during playback, and pauses when the page is hidden.
#[hook]
fn use_playback(playing: bool, speed: u32, send: Callback<Message>) {
    use_effect_with((playing, speed), move |&(playing, speed)| {
        let timer = playing.then(|| {
            Interval::new(1000 / speed, move || {
                let hidden = gloo_utils::document().hidden();
                send.emit(if hidden {
                    Message::Pause
                } else {
                    Message::Tick
                });
            })
        });
        move || drop(timer)
    });
}

fn timeline_bar(
    context: &Context,
    timeline: Rc<Timeline>,
    axis: Rc<Axis>,
    steps: Rc<Vec<usize>>,
) -> Html {
    let value_text = transport::value_text(context, &timeline);
    let current = context.run.current;
    let ribbons = context.run.branches.iter().enumerate();
    let ribbons = ribbons.filter_map(|(index, branch)| {
        let from = branch
            .from
            .filter(|fork| fork.branch == current && index != current)?;
        Some(Ribbon {
            from: from.position,
            to: branch.len.min(context.run.len),
        })
    });
    html! {
        <TimelineBar {timeline} {axis} {steps} position={context.run.position} unseen={context.session.unseen()} {value_text} ribbons={ribbons.collect::<Vec<_>>()} difference={context.session.consequence().or(context.session.difference())}
            changed={changed_positions(context)} on_seek={context.send.reform(Message::Seek)} lang={context.lang()} />
    }
}

/// The positions in the current branch whose output has changed. Limited to `MARKS`: more would merge into one bar.
fn changed_positions(context: &Context) -> Vec<usize> {
    const MARKS: usize = 200;
    let here = context
        .notebook_state
        .changed_in(context.run.current)
        .map(|changed| changed.position);
    here.take(MARKS).collect()
}

/// 'Step 5 of 9, about 6 min', with a pip per step. It counts the steps ever completed, whatever the current position.
fn steps_in_head(context: &Context) -> Html {
    if context.notebook_state.lesson.laboratory {
        return playground::progress(context);
    }
    let (here, _) = context.session.step();
    let steps = context
        .notebook_state
        .tasks()
        .filter(|(block, _)| matches!(block, Block::Cell(_)));
    let steps: Vec<bool> = steps.map(|(_, done)| done).collect();
    let (done, all) = context.notebook_state.progress();
    let (step, of) = (steps.iter().filter(|done| **done).count(), steps.len());
    let minutes = context.notebook_state.lesson.minutes;
    let left = (minutes as usize * (all - done))
        .div_ceil(all.max(1))
        .max(1);
    let pip = |i: usize| {
        let now = i + 1 == here;
        classes!(steps[i].then_some("done"), now.then_some("now"))
    };
    let pips = html! { <span class="pips" aria-hidden="true">{ for (0..of.min(24)).map(|i| html! { <i class={pip(i)}></i> }) }</span> };
    if done == all {
        return html! { <span class="steps">{ pips }<a href="#finish">{ context.lang().say("Done", "已学完") }</a></span> };
    }
    html! {
        <span class="steps">
            { pips }
            { context.lang().say(
                html! { <span><span class="xs">{ "Step " }</span>{ format!("{step} of {of}") }<span class="xs">{ format!(", about {left} min") }</span></span> },
                html! { <span>{ format!("第 {step} 步，共 {of} 步") }<span class="xs">{ format!("，约 {left} 分钟") }</span></span> },
            ) }
        </span>
    }
}
