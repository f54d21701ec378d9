//! The body of the page: state in the middle, article, stage and timeline around it.

use std::rc::Rc;

use gloo_timers::callback::Interval;
use lesson::{Block, Branch, Entry, World};
use yew::prelude::*;

use super::axis::Axis;
use super::clock::now;
use super::context::{Context, Shared};
use super::judges::{self, Judges};
use super::keep::{use_kept, use_kept_view};
use super::running::use_running;
use super::script::Script;
use super::sight::{use_following, use_look, use_question};
use super::state::{Message, State};
use super::still::Stills;
use super::timeline::{Ribbon, TimelineBar};
use super::{article, keys, stage, transport};
use crate::page::{Assets, Page};
use crate::rooms::{Room, Timeline};
use crate::site::head;

/// Properties of [`LessonBody`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct LessonBodyProps<W: World> {
    /// The page's data.
    pub page: Page,
    /// Where the workers lie.
    pub assets: Assets,
    /// The lesson's own run.
    pub script: Script<W>,
    /// Its static content.
    pub stills: Stills,
}

/// A lesson of one room.
#[component]
pub fn LessonBody<R: Room>(props: &LessonBodyProps<R::World>) -> Html {
    let LessonBodyProps {
        page,
        assets,
        script,
        stills,
    } = props;
    let shared = use_mut_ref(|| State::new(page.lesson().clone(), script.clone()));
    let send = use_sender(&shared, page, assets);
    let state = shared.borrow();
    use_playing(state.playing, state.speed, send.clone());
    use_running(state.errand.clone(), send.clone());
    use_kept(&shared, send.clone());
    use_kept_view(&state, send.clone());
    use_following(state.moves, &state.player);
    use_question(state.asking.clone());
    use_look(state.looks_at());

    let lang = page.lang;
    let branch = state.player.branch();
    let timeline = use_memo(Drawn::of(branch), |_| R::timeline(branch, lang));
    let steps = use_memo(state.step_ends(), Clone::clone);
    let axis = use_memo(
        (state.axis, branch.len(), timeline.clone()),
        |(by, len, timeline)| Axis::of(*by, *len, timeline.clock.as_ref()),
    );
    let help = use_state(|| false);
    let more = use_state(|| false);

    let context = Context::<R> {
        state: &state,
        shared: shared.clone(),
        send: send.clone(),
        page,
        assets,
        stills,
    };
    let onkeydown = {
        let (send, help) = (send.clone(), help.clone());
        Callback::from(move |event: KeyboardEvent| match keys::message(&event) {
            // The list lies above the drawer.
            Some(keys::Key::Send(Message::Close)) if *help => help.set(false),
            Some(keys::Key::Send(message)) => {
                event.prevent_default();
                send.emit(message);
            }
            Some(keys::Key::Help) => help.set(!*help),
            None => {}
        })
    };
    html! {
        <>
            { head(page, assets, steps_in_head(&context)) }
            <main id="main" class="lesson" tabindex="-1">
                { article::view(&context) }
                { stage::view(&context, onkeydown.clone()) }
            </main>
            <section class="player" aria-label={lang.say("Player", "播放器")} {onkeydown}>
                { timeline_bar(&context, timeline.clone(), axis, steps) }
                { transport::view(&context, &timeline, &help, &more) }
                if *more { { transport::more(&context, &timeline) } }
                if *help { { keys::help(lang, timeline.clock.is_some(), help.clone()) } }
            </section>
        </>
    }
}

/// The memo key of the timeline: it is not drawn again while one types or moves.
struct Drawn<W: World> {
    name: String,
    /// With its index: an entry stands in one place only, behind the same others.
    last: Option<(usize, Rc<Entry<W>>)>,
}

impl<W: World> Drawn<W> {
    fn of(branch: &Branch<W>) -> Self {
        Drawn {
            name: branch.name().to_string(),
            last: branch.log().last().map(|last| (branch.len(), last.clone())),
        }
    }
}

/// Entries by pointer: what was done is shared, and not done twice.
impl<W: World> PartialEq for Drawn<W> {
    fn eq(&self, other: &Self) -> bool {
        let same = match (&self.last, &other.last) {
            (Some((i, a)), Some((j, b))) => i == j && Rc::ptr_eq(a, b),
            (None, None) => true,
            _ => false,
        };
        same && self.name == other.name
    }
}

/// Where messages go: to the state, and where they ask for more, to a judge.
#[hook]
fn use_sender<W: World>(shared: &Shared<W>, page: &Page, assets: &Assets) -> Callback<Message> {
    let judges = use_memo((), |()| Judges::default());
    let dispatch = {
        let (shared, drawing) = (shared.clone(), use_force_update());
        Callback::from(move |message| {
            shared.borrow_mut().update(message);
            drawing.force_update();
        })
    };
    let (page, assets, shared) = (page.clone(), assets.clone(), shared.clone());
    use_callback((), move |message: Message, ()| {
        match &message {
            Message::Try(id) if judges::is_program(page.lesson(), id) => {
                let text = shared.borrow().attempts[id].text.clone();
                judges.call(id, &text, &page, &assets, dispatch.clone());
            }
            Message::Dismissed(id) => judges.dismiss(id),
            _ => {}
        }
        timed(message, &dispatch);
    })
}

/// A cell that ran at once is told how long it took.
fn timed(message: Message, dispatch: &Callback<Message>) {
    let Message::Run(cell) = message else {
        return dispatch.emit(message);
    };
    let start = now();
    dispatch.emit(message);
    dispatch.emit(Message::Took(cell, now() - start));
}

/// While the run plays, a tick for every command; none while it is paused or the page is hidden.
#[hook]
fn use_playing(playing: bool, speed: u32, send: Callback<Message>) {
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

fn timeline_bar<R: Room>(
    context: &Context<R>,
    timeline: Rc<Timeline>,
    axis: Rc<Axis>,
    steps: Rc<Vec<usize>>,
) -> Html {
    let value_text = transport::value_text(context, &timeline);
    let state = context.state;
    let current = state.player.current();
    let ribbons = state.player.branches().iter().enumerate();
    let ribbons = ribbons.filter_map(|(index, branch)| {
        let from = branch
            .from()
            .filter(|fork| fork.branch == current && index != current)?;
        Some(Ribbon {
            from: from.position,
            to: branch.len().min(state.player.len()),
        })
    });
    html! {
        <TimelineBar {timeline} {axis} {steps} position={state.player.position()} unseen={state.unseen()} {value_text} ribbons={ribbons.collect::<Vec<_>>()} difference={state.consequence().or(state.difference())}
            changed={marks(state)} on_seek={context.send.reform(Message::Seek)} lang={context.lang()} />
    }
}

/// Where the run on the stage answers otherwise than it did. More than these are one bar.
fn marks<W: World>(state: &State<W>) -> Vec<usize> {
    const MARKS: usize = 200;
    let here = state.changed_here().map(|changed| changed.position);
    here.take(MARKS).collect()
}

/// 'Step 5 of 9, about 6 min', with a pip per step: how far one has ever come, wherever one looks now.
fn steps_in_head<R: Room>(context: &Context<R>) -> Html {
    let (here, _) = context.state.step();
    let steps = context
        .state
        .tasks()
        .filter(|(block, _)| matches!(block, Block::Cell(_)));
    let steps: Vec<bool> = steps.map(|(_, done)| done).collect();
    let (done, all) = context.state.progress();
    let (step, of) = (steps.iter().filter(|done| **done).count(), steps.len());
    let minutes = context.state.lesson.minutes;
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
