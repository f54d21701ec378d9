//! The bar at the bottom of the window that shows the run as a timeline, once the learner has opened it: the optional
//! part `timeline`.

use std::rc::Rc;

use lesson::Deferred;
use page_model::PlayerEvent;
use stage_kit::Timeline;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::context::Context;
use super::player::position_text;
use crate::components::{Icon, icon};
use crate::optional;
use axis::{Axis, AxisMode};

pub mod axis;
pub(super) mod needle;
pub(super) mod scale;
pub(super) mod threads;

#[derive(Clone, Copy)]
struct Code {
    axis: fn(AxisMode, usize, &Timeline) -> Axis,
    view: fn(&Context, Rc<Timeline>, Rc<Axis>, Callback<KeyboardEvent>) -> Html,
}

const FUNCTIONS: Code = Code {
    axis: |mode, len, timeline| Axis::of(mode, len, timeline.clock.as_ref()),
    view: bar,
};

static CODE: Deferred<Code> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `timeline`.
pub fn link_timeline() {
    CODE.link(FUNCTIONS);
}

/// The run's timeline and its axis. Building them takes a pass over the whole log, so they are empty until `is_wanted`.
#[hook]
pub(super) fn use_timeline(
    context: &Context<'_>,
    is_wanted: bool,
) -> (Rc<Timeline>, Option<Rc<Axis>>) {
    let run = context.run;
    let code = CODE.get().ok();
    let interface = context.interface.clone();
    let is_missing = context.layout.has_timeline && code.is_none();
    use_effect_with(is_missing, move |&is_missing| {
        if is_missing {
            spawn_local(async move {
                let is_loaded = optional::load_or_report(optional::TIMELINE).await;
                interface.change(|layout| layout.has_timeline &= is_loaded);
            });
        }
    });
    // Use the last entry as the cache key of the whole log, so that typing or seeking does not rebuild the timeline.
    let name = run.branch().name();
    let log = is_wanted.then(|| (name.to_owned(), run.len(), context.entry(run.len())));
    let timeline = use_memo(log, |log| match log {
        Some(_) => context.stage.timeline(context.session, context.lang()),
        None => Timeline::default(),
    });
    let len = if is_wanted { run.len() } else { 0 };
    let mode = context.page_state.playback.axis;
    let axis = use_memo((mode, len, timeline.clone(), code.is_some()), |_| {
        code.map(|code| Rc::new((code.axis)(mode, len, &timeline)))
    });
    (timeline, Option::clone(&axis))
}

/// The bar, if it is open and its part is loaded.
pub(super) fn view(
    context: &Context,
    timeline: Rc<Timeline>,
    axis: Option<Rc<Axis>>,
    onkeydown: Callback<KeyboardEvent>,
) -> Option<Html> {
    let code = CODE.get().ok().filter(|_| context.layout.has_timeline)?;
    Some((code.view)(context, timeline, axis?, onkeydown))
}

fn bar(
    context: &Context,
    timeline: Rc<Timeline>,
    axis: Rc<Axis>,
    onkeydown: Callback<KeyboardEvent>,
) -> Html {
    let lang = context.lang();
    let value_text = position_text::with_time(context, timeline.clock.as_ref());
    let has_clock = timeline.clock.is_some();
    let close = lang.say("Close the timeline", "关闭时间线");
    let hide = context.interface.on(|layout| layout.has_timeline = false);
    let onclick = hide.reform(|_: MouseEvent| super::player::focus());
    html! {
        <section class="timeline-bar" aria-label={lang.say("Timeline", "时间线")} {onkeydown}>
            { needle::view(context, timeline, axis, value_text.clone()) }
            <div class="timeline-foot no-print">
                <span class="now">{ value_text }</span>
                if has_clock { { axis_choice(context) } }
                <button type="button" class="btn icon small text" aria-label={close} title={close} {onclick}>{ icon(Icon::Cross) }</button>
            </div>
        </section>
    }
}

fn axis_choice(context: &Context) -> Html {
    let lang = context.lang();
    let modes = [
        (AxisMode::Events, lang.say("Events", "事件")),
        (AxisMode::Time, lang.say("Time", "时间")),
    ];
    html! {
        <span class="seg" role="radiogroup" aria-label={lang.say("Timeline axis", "时间线的刻度")}>
            { for modes.map(|(by, name)| html! {
                <button type="button" role="radio" aria-checked={(by == context.page_state.playback.axis).to_string()}
                    onclick={context.on(PlayerEvent::Axis(by))}>{ name }</button>
            }) }
        </span>
    }
}

/// The positions in the current branch whose output has changed. Limited to `MARKS`: more would merge into one bar.
pub(super) fn changed_positions(context: &Context) -> Vec<usize> {
    const MARKS: usize = 200;
    let here = context.page_state.changed_in(context.run.current());
    here.map(|changed| changed.position).take(MARKS).collect()
}
