//! The timers of playback and of a running picture.
//!
//! ```text
//!   timer ──> Pass ──> Model ──> a command in the log ──> the projector moves the objects until the next beat
//! ```
//!
//! A playground opens with a run, and `stage_kit::Play` adds its controls and pace. While
//! the learner has only watched, that opening is no work: nothing is saved, and a link or an
//! example replaces it. In a lesson, the beats of a cell with `clock=runs` go into its figure.

use gloo::timers::callback::Interval;
use page_model::{Clock, ClockEvent, PlayerEvent};
use yew::prelude::*;

use super::context::Context;
use crate::travel;

/// The picture holds still while you type, hold a handle, or aim at an object with a finger or the keys.
/// `web/js/page/handles.js` and `web/js/page/press.js` set the two classes.
const BUSY: &str = "#prompt-line:focus:not(:placeholder-shown), .holds-handle, .holds-picture, .pics :focus-visible";

/// Sends one `Tick` per command during playback, and pauses when the page is hidden.
#[hook]
pub(super) fn use_playback(context: &Context<'_>) {
    let (state, sources) = (context.page_state, context.sources.clone());
    use_effect_with(
        state.playback.playing.then_some(state.playback.speed),
        move |speed| {
            let timer = speed.map(|speed| {
                Interval::new(1000 / speed, move || {
                    if gloo::utils::document().hidden() {
                        sources.send.emit(PlayerEvent::Skip);
                    } else if !sources.interface.has_offer() {
                        sources.projector.tick();
                    }
                })
            });
            move || drop(timer)
        },
    );
}

/// Sends time while the clock runs and the learner is watching.
#[hook]
pub(super) fn use_clock(context: &Context<'_>) {
    let (model, sources) = (context.model, context.sources.clone());
    let speed = model.is_running().then(|| context.projector.speed());
    let beat = speed.map(|speed| (speed, model.interval_ms(speed)));
    // A cluster's leases and watches go on while its terminal fills a phone's screen.
    let watched = model.own().setup.pace.map_or("main", |_| "#stage-panel");
    use_effect_with(beat, move |beat| {
        let timer = beat.map(|(speed, ms)| {
            Interval::new(ms, move || {
                let is_held = sources.interface.has_offer()
                    || sources.projector.holds_clock()
                    || !matches!(gloo::utils::document().query_selector(BUSY), Ok(None));
                if travel::is_in_view(watched) && !is_held {
                    sources.send.emit(ClockEvent::Pass(speed));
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
    let is_blank = context.page_state.lesson.is_blank();
    let arrival = is_blank.then(|| super::playground::arrival(context));
    use_effect_with((), move |()| {
        let own = shared.own();
        let has_clock = own.staging().blocks().iter().any(|it| it.has_clock());
        let is_fresh = own.page_state.work.revision == 0 && shared.model().reader().touches == 0;
        drop(own);
        match arrival {
            _ if crate::frame::is_embedded() => {}
            Some(arrive) => arrive.emit(()),
            None if has_clock && is_fresh && travel::allows_motion() => {
                send.emit(ClockEvent::Set(Clock::Running(0)));
            }
            None => {}
        }
    });
}
