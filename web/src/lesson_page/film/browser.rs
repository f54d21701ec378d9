//! The projector's access to the browser, and to `web/travel.js`.

use std::cell::RefCell;

use js_sys::{Function, Promise};
use stage_kit::{Playhead, WIDE};
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Element, Event, KeyboardEvent};

use super::Projector;

/// The wide box shrinks to this share of its size before the compact one replaces it.
const SCALE_MIN: f64 = 0.9;

/// The events that may end a film without being a message.
const ENDINGS: [&str; 3] = ["keydown", "click", "beforeprint"];

#[wasm_bindgen]
extern "C" {
    fn travel(overlay: &Element, picture: &Element, ms: u32);

    #[wasm_bindgen(js_name = setTravelTime)]
    fn set_travel_time(ms: u32);

    #[wasm_bindgen(js_name = observeSize)]
    fn observe_size(element: &Element, on_resize: &Closure<dyn Fn(f64, f64)>) -> Function;
}

thread_local! {
    /// The overlay whose travel has been prepared.
    static PREPARED: RefCell<Option<Element>> = const { RefCell::new(None) };
}

/// Whether the learner has not asked for reduced motion. No style sheet can stop a scripted animation.
pub(super) fn allows_motion() -> bool {
    let query = gloo_utils::window().match_media("(prefers-reduced-motion: reduce)");
    !query.ok().flatten().is_some_and(|query| query.matches())
}

pub(super) async fn animation_frame() {
    let request = Promise::new(&mut |resolve, _| {
        // This fails only in a detached document, where nobody is watching.
        let _ = gloo_utils::window().request_animation_frame(&resolve);
    });
    let _ = JsFuture::from(request).await;
}

/// Puts the objects of the overlay with this key where they are at the playhead. The page may not have rendered it yet.
pub(super) fn pose(playhead: Playhead, key: &str) -> Option<()> {
    let ms = playhead.travel?;
    let overlay = gloo_utils::document().query_selector(&format!("[data-travel=\"{key}\"]"));
    let overlay = overlay.ok()??;
    if PREPARED.replace(Some(overlay.clone())).as_ref() != Some(&overlay) {
        travel(&overlay, &overlay.previous_element_sibling()?, ms);
    }
    set_travel_time(playhead.elapsed);
    Some(())
}

/// Watches the stage's size, and the events that end a film, until it is dropped.
pub(super) struct Watch {
    stop_observing: Function,
    _on_resize: Closure<dyn Fn(f64, f64)>,
    on_event: Closure<dyn Fn(Event)>,
}

pub(super) fn watch(projector: &Projector) -> Option<Watch> {
    let stage = gloo_utils::document().get_element_by_id("stage-panel")?;
    let this = projector.clone();
    let on_resize = Closure::<dyn Fn(f64, f64)>::new(move |width: f64, height: f64| {
        let scale = (width / WIDE.0).min(height / WIDE.1);
        this.change(|state| state.is_compact = scale < SCALE_MIN);
    });
    let this = projector.clone();
    let on_event = Closure::<dyn Fn(Event)>::new(move |event: Event| {
        if ends_film(&event) {
            this.skip();
        }
    });
    for name in ENDINGS {
        let listener = on_event.as_ref().unchecked_ref();
        let window = gloo_utils::window();
        window
            .add_event_listener_with_callback_and_bool(name, listener, true)
            .ok()?;
    }
    Some(Watch {
        stop_observing: observe_size(&stage, &on_resize),
        _on_resize: on_resize,
        on_event,
    })
}

/// Escape ends a film wherever the focus is. So do printing and exporting, which must get the last frame.
fn ends_film(event: &Event) -> bool {
    match event.type_().as_str() {
        "keydown" => (event.dyn_ref()).is_some_and(|it: &KeyboardEvent| it.key() == "Escape"),
        "click" => {
            let target = event.target().and_then(|it| it.dyn_into::<Element>().ok());
            target.is_some_and(|it| matches!(it.closest(".take"), Ok(Some(_))))
        }
        _ => true,
    }
}

impl Drop for Watch {
    fn drop(&mut self) {
        // Neither call has a way to fail that could be handled.
        let _ = self.stop_observing.call0(&JsValue::NULL);
        for name in ENDINGS {
            let listener = self.on_event.as_ref().unchecked_ref();
            let _ = gloo_utils::window()
                .remove_event_listener_with_callback_and_bool(name, listener, true);
        }
    }
}
