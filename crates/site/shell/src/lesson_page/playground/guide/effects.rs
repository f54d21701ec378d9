//! The guide's browser effects: the URL, timers and focus.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use page_model::{GuideMessage, TourStep};
use web_sys::Element;
use yew::prelude::*;

use crate::lesson_page::dom::{find, focus_and_scroll};

/// The run is judged once it has been unchanged for this many milliseconds, so that dragging the timeline stays smooth.
const JUDGE_AFTER_MS: u32 = 100;

#[derive(PartialEq, Properties)]
pub(super) struct GuideEffectsProps {
    pub chosen: Option<usize>,
    /// The branch and the position of the run.
    pub position: (usize, usize),
    pub playing: Option<TourStep>,
    /// The number of answered predictions.
    pub answers: usize,
    pub send: Callback<GuideMessage>,
}

/// Runs the effects and renders nothing.
#[component]
pub(super) fn GuideEffects(props: &GuideEffectsProps) -> Html {
    let later = |ms: u32, event: GuideMessage| {
        let send = props.send.clone();
        move || Timeout::new(ms, move || send.emit(event))
    };
    let send = props.send.clone();
    use_effect_with((), move |()| {
        let find = move || {
            let hash = gloo::utils::window().location().hash().unwrap_or_default();
            if let Some(id) = crate::address::as_sent(&hash).strip_prefix('#') {
                send.emit(GuideMessage::Find(id.to_string()));
            }
        };
        find();
        let listener = EventListener::new(&gloo::utils::window(), "hashchange", move |_| find());
        move || drop(listener)
    });
    let advance = props
        .playing
        .as_ref()
        .map(|it| later(it.delay_ms, GuideMessage::Advance));
    use_effect_with(props.playing.clone(), move |_| {
        let timer = advance.map(|start| start());
        move || drop(timer)
    });
    let judge = later(JUDGE_AFTER_MS, GuideMessage::Judge);
    use_effect_with(props.position, move |_| {
        let timer = judge();
        move || drop(timer)
    });
    let shown = use_mut_ref(|| None::<Element>);
    use_effect_with(props.chosen, move |chosen| {
        let section = find(".guide .current");
        let before = shown.replace(section.clone());
        if chosen.is_some() && before != section {
            enter_section();
        }
    });
    use_effect_with(props.answers, |_| {
        // The answer's button is gone, and the explanation has pushed the next button down.
        if find(".guide .current .predict [role=status] > .why").is_some() && is_focus_free() {
            find(".guide .current .onward button").inspect(focus_and_scroll);
        }
    });
    html! {}
}

/// Whether the focus may be moved: it is nowhere, or inside a section. The tabs, the terminal and the stage keep their
/// focus.
fn is_focus_free() -> bool {
    let active = gloo::utils::document().active_element();
    active.is_none_or(|it| it.matches("body, main, #guide-panel *") == Ok(true))
}

/// Scrolls a new section to its top, and makes a screen reader continue from its heading.
fn enter_section() {
    if let Some(pane) = find(".desk > .prose") {
        pane.set_scroll_top(0);
    }
    if is_focus_free() {
        find(".guide .current > h2, .guide:not(.begun) h1").inspect(focus_and_scroll);
    }
}
