//! Drives background runs in time slices, and shows their status.

use gloo::timers::callback::Interval;
use gloo::timers::future::TimeoutFuture;
use page_model::{Progress, RunDriver};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::host::{SLICE_MS, now};
use crate::components::{Icon, icon};
use crate::strings::Lang;

/// The initial delay, which lets the browser paint the status first. One step of the run may take longer than a slice.
const PAINT_DELAY_MS: u32 = 40;

/// Advances a background run in slices, yielding to the page's other tasks in between. `done` gets its duration in ms.
#[hook]
pub fn use_background_run(background: Option<RunDriver>, done: Callback<f64>) {
    use_effect_with(background, move |background| {
        if let Some(background) = background.clone() {
            spawn_local(run(background, done));
        }
    });
}

/// Returns by itself if the background run is stopped.
async fn run(background: RunDriver, done: Callback<f64>) {
    let start = now();
    TimeoutFuture::new(PAINT_DELAY_MS).await;
    let mut slice = now();
    loop {
        match background.advance() {
            Progress::Gone => return,
            Progress::Done => break,
            Progress::More if now() - slice > SLICE_MS => {
                TimeoutFuture::new(0).await;
                slice = now();
            }
            Progress::More => {}
        }
    }
    done.emit(now() - start);
}

/// Properties of [`RunningChip`].
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct RunningChipProps {
    /// Whether it is waiting for another run.
    pub queued: bool,
    /// The language.
    pub lang: Lang,
    /// The run whose progress is shown after the seconds.
    #[prop_or_default]
    pub run: Option<RunDriver>,
}

/// 'queued', then 'running 1.2 s'. The timer runs only while this is mounted, and the seconds are hidden from screen
/// readers.
#[component]
pub(crate) fn RunningChip(RunningChipProps { queued, lang, run }: &RunningChipProps) -> Html {
    const STEP_MS: u32 = 200;
    let seconds = use_state(|| 0.0);
    use_effect_with(*queued, {
        let seconds = seconds.setter();
        move |&queued| {
            let start = now();
            let tick = move || seconds.set((now() - start) / 1000.0);
            let timer = (!queued).then(|| Interval::new(STEP_MS, tick));
            move || drop(timer)
        }
    });
    let words = match *queued {
        true => lang.say("queued", "排队中"),
        false => lang.say("running", "运行中"),
    };
    let progress = run.as_ref().and_then(RunDriver::progress);
    let progress = progress.map(|it| format!(" · {}", it.in_lang(*lang)));
    let counted = lang.say(
        format!(" {:.1}\u{a0}s", *seconds),
        format!(" {:.1}\u{a0}秒", *seconds),
    );
    html! {
        <span class="chip run">
            { icon(Icon::Play) }
            <span>{ words }if *seconds > 0.0 { <span aria-hidden="true">{ counted }{ progress }</span> }</span>
        </span>
    }
}
