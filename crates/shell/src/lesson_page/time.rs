//! Running pictures: the timer that sends them time, and the controls for it.
//!
//! ```text
//!   timer ──> Beat ──> SharedSession ──> a command in the log ──> the projector moves the objects until the next beat
//! ```
//!
//! A playground opens with a run, and `stage_kit::internal::Play` adds its controls and pace. While
//! the learner has only watched, that opening is no work: nothing is saved, and a link or an
//! example replaces it. In a lesson, the beats of a cell with `clock=runs` go into its figure.

use gloo_timers::callback::Interval;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::context::Context;
use super::player::controls::icon_button;
use super::state::{Clock, PageMessage, SPEEDS};
use crate::components::Icon;
use crate::travel;

/// Real and simulated milliseconds between two ticks of a world that has `World::idle`.
const TICK_MS: u32 = 200;

/// At a high speed, several beats share a message, so that there are at least this many milliseconds between two.
const INTERVAL_MIN_MS: f64 = 100.0;

/// The picture holds still while you type, hold a handle, or aim at an object with a finger or the keys.
/// `web/handles.js` and `web/press.js` set the two classes.
const BUSY: &str = "#prompt-line:focus:not(:placeholder-shown), .holds-handle, .holds-picture, .pics :focus-visible";

/// The message that lets time pass at a speed, and the milliseconds between two of them.
fn tick(context: &Context, speed: f64) -> (PageMessage, u32) {
    let Some(pace) = context.session.pace() else {
        let simulated = f64::from(TICK_MS) * speed;
        return (PageMessage::Elapse(simulated as u64), TICK_MS);
    };
    let each = f64::from(pace.ms) / speed;
    let beats = (INTERVAL_MIN_MS / each).ceil();
    let ms = (each * beats) as u32;
    (PageMessage::Beat(beats as u64, ms), ms)
}

/// Sends time while the clock runs and the learner is watching.
#[hook]
pub(super) fn use_clock(context: &Context<'_>) {
    let is_running = context.shared.is_running();
    let tick = is_running.then(|| tick(context, context.projector.speed()));
    let send = context.send.clone();
    use_effect_with(tick, move |tick| {
        let timer = tick.clone().map(|(message, ms)| {
            Interval::new(ms, move || {
                let is_busy = gloo_utils::document().query_selector(BUSY);
                // A cluster's leases and watches go on while its terminal fills a phone's screen.
                let watched = match message {
                    PageMessage::Elapse(_) => "main",
                    _ => "#stage-panel",
                };
                if travel::is_in_view(watched) && matches!(is_busy, Ok(None)) {
                    send.emit(message.clone());
                }
            })
        });
        move || drop(timer)
    });
}

/// Starts the page's running picture, unless it has opened a link or saved work. It must follow the hook that opens those.
#[hook]
pub(super) fn use_arrival(context: &Context<'_>) {
    let (shared, send) = (context.shared.clone(), context.send.clone());
    let is_blank = context.notebook_state.lesson.is_blank();
    let arrival = is_blank.then(|| super::playground::arrival(context));
    use_effect_with((), move |()| {
        let own = shared.borrow();
        let has_clock = own.staging().blocks().iter().any(|it| it.has_clock());
        let is_fresh = own.notebook_state().work == 0 && shared.reader().touches == 0;
        drop(own);
        match arrival {
            _ if crate::frame::is_embedded() => {}
            Some(arrive) => arrive.emit(()),
            None if has_clock && is_fresh && travel::allows_motion() => {
                send.emit(PageMessage::SetClock(Clock::Running(0)));
            }
            None => {}
        }
    });
}

/// The button that lets one beat pass.
pub(super) fn step_button(context: &Context) -> Html {
    let (shared, projector) = (context.shared.clone(), context.projector.clone());
    let (send, (tick, _)) = (context.send.clone(), tick(context, 1.0));
    let onclick = Callback::from(move |_| {
        projector.skip();
        if !shared.is_live() {
            return send.emit(PageMessage::Next);
        }
        send.emit(PageMessage::SetClock(Clock::Running(0)));
        send.emit(tick.clone());
        send.emit(PageMessage::SetClock(Clock::Paused));
    });
    icon_button(
        Icon::Next,
        context.lang().say("Step", "单步"),
        false,
        onclick,
    )
}

/// The menu of speeds.
pub(super) fn speed_menu(context: &Context) -> Html {
    let (projector, send) = (context.projector.clone(), context.send.clone());
    let chosen = (!projector.is_slowed()).then_some(context.notebook_state.speed);
    let onchange = Callback::from(move |event: Event| {
        let menu: HtmlSelectElement = event.target_unchecked_into();
        let index = menu.selected_index() as usize;
        projector.slow_down(index == 0);
        send.emit(PageMessage::Speed(SPEEDS[index.saturating_sub(1)]));
    });
    html! {
        <select class="speed" aria-label={context.lang().say("Speed", "速度")} {onchange}>
            <option selected={chosen.is_none()}>{ "½×" }</option>
            { for SPEEDS.iter().map(|&speed| html! { <option selected={chosen == Some(speed)}>{ format!("{speed}×") }</option> }) }
        </select>
    }
}
