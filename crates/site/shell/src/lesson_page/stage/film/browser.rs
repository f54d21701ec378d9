//! What the projector watches in the browser: the stage's size, and the events that end a film.

use js_sys::Function;
use page_model::ReaderEvent;
use stage_kit::WIDE;
use wasm_bindgen::prelude::*;
use web_sys::{Element, Event, KeyboardEvent};
use yew::TargetCast;

use super::Projector;

/// The wide box shrinks to this share of its size before the compact one replaces it.
const SCALE_MIN: f64 = 0.8;

/// The events that may end a film without reaching the model.
const ENDINGS: [&str; 3] = ["keydown", "click", "beforeprint"];

/// The controls that export the run or its picture, which must then be the same.
const EXPORTS: &str = ".export-menu, .share-figure";

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = observeSize)]
    fn observe_size(element: &Element, on_resize: &Closure<dyn Fn(f64, f64)>) -> Function;
}

/// Watches the stage's size, and the events that end a film, until it is dropped.
pub(super) struct Watch {
    stop_observing: Option<Function>,
    _on_resize: Closure<dyn Fn(f64, f64)>,
    on_event: Closure<dyn Fn(Event)>,
}

pub(super) fn watch(projector: &Projector) -> Option<Watch> {
    let stage = gloo::utils::document().get_element_by_id("stage-panel");
    // A figure in the text is always compact.
    let stage = stage.filter(|_| !projector.0.session.model().is_inline());
    let this = projector.clone();
    let on_resize = Closure::<dyn Fn(f64, f64)>::new(move |width: f64, height: f64| {
        let scale = (width / WIDE.0).min(height / WIDE.1);
        // The style sheet hides the stage just before it moves into the text.
        if scale > 0.0 {
            this.change(|state| state.is_compact = scale < SCALE_MIN);
        }
    });
    let this = projector.clone();
    let on_event = Closure::<dyn Fn(Event)>::new(move |event: Event| {
        if event.type_() == "click" && is_in(&event, EXPORTS) {
            // The menu at the end of the page is about your work, wherever you have scrolled since.
            let has_own_picture = this.0.session.own().has_own_picture();
            let has_figure = this.0.session.model().figure().is_some();
            if has_own_picture && has_figure && is_in(&event, ".export-menu") {
                this.send().emit(ReaderEvent::ShowOwn);
            }
            this.settle();
        } else if ends_film(&event) {
            this.skip();
        }
    });
    for name in ENDINGS {
        let listener = on_event.as_ref().unchecked_ref();
        let window = gloo::utils::window();
        window
            .add_event_listener_with_callback_and_bool(name, listener, true)
            .ok()?;
    }
    Some(Watch {
        stop_observing: stage.map(|stage| observe_size(&stage, &on_resize)),
        _on_resize: on_resize,
        on_event,
    })
}

/// Escape ends a film wherever the focus is, unless it closes a popup. So do printing and exporting, which must get the last frame.
fn ends_film(event: &Event) -> bool {
    match event.type_().as_str() {
        "keydown" => {
            (event.dyn_ref()).is_some_and(|key: &KeyboardEvent| key.key() == "Escape")
                && !is_in(event, ".popup")
        }
        "click" => is_in(event, ".take"),
        _ => true,
    }
}

fn is_in(event: &Event, selector: &str) -> bool {
    let target = event.target_dyn_into::<Element>();
    target.is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
}

impl Drop for Watch {
    fn drop(&mut self) {
        // Neither call has a way to fail that could be handled.
        if let Some(stop) = &self.stop_observing {
            let _ = stop.call0(&JsValue::NULL);
        }
        for name in ENDINGS {
            let listener = self.on_event.as_ref().unchecked_ref();
            let _ = gloo::utils::window()
                .remove_event_listener_with_callback_and_bool(name, listener, true);
        }
    }
}
