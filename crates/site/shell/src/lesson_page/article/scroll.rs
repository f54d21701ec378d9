//! Automatic scrolling: to the current cell, to the current question, and to the item that it asks about.

use page_model::{Notice, RunEvent};
use wasm_bindgen::JsCast;
use web_sys::{Element, ScrollIntoViewOptions, ScrollLogicalPosition};
use yew::prelude::*;

/// Scrolls the current cell into view after the player moves.
#[hook]
pub fn use_scroll_to_cell(moves: u64, step: Option<String>) {
    // Skip moves within a step: querying an element's position forces a synchronous layout.
    let followed = use_mut_ref(|| None::<String>);
    use_effect_with(moves, move |&moves| {
        let before = followed.replace(step.clone());
        let element = step
            .filter(|step| moves > 0 && before.as_ref() != Some(step))
            .and_then(|id| gloo::utils::document().get_element_by_id(&id));
        if let Some(element) = element {
            scroll_to(&element, ScrollLogicalPosition::Nearest);
        }
    });
}

/// Brings the first lines of a new verdict or error into sight, if they are just below the window.
#[hook]
pub fn use_scroll_to_feedback() {
    const FEEDBACK: &str = ".prose .cell:focus-within :is(.printed[role=status], .refused)";
    /// The height of those lines, in pixels.
    const OPENING: f64 = 120.0;
    /// A longer way would take the line that you are typing out of sight.
    const DISTANCE_MAX: f64 = 240.0;
    let known = use_mut_ref(|| None::<String>);
    use_effect(move || {
        let Ok(Some(feedback)) = gloo::utils::document().query_selector(FEEDBACK) else {
            return;
        };
        let text = feedback.text_content();
        if known.replace(text.clone()) == text {
            return;
        }
        let bounds = feedback.get_bounding_client_rect();
        let window_height = f64::from(gloo::utils::document_element().client_height());
        let hidden = bounds.bottom().min(bounds.top() + OPENING) - window_height;
        let pressed = gloo::utils::document().query_selector(".challenge header :focus");
        let distance_max = match pressed {
            Ok(Some(_)) => window_height,
            _ => DISTANCE_MAX,
        };
        if hidden > 0.0 && hidden <= distance_max {
            gloo::utils::window().scroll_by_with_x_and_y(0.0, hidden + 8.0);
        }
    });
}

/// Scrolls to the question at which the run has paused.
#[hook]
pub fn use_scroll_to_question(asking: Option<String>) {
    use_effect_with(asking, |asking| {
        let element = asking
            .as_ref()
            .and_then(|id| gloo::utils::document().get_element_by_id(id));
        if let Some(element) = element {
            scroll_to(&element, ScrollLogicalPosition::Center);
        }
    });
}

/// Scrolls to a new notice, which is at the top of the article while the button that caused it is usually far below.
#[hook]
pub fn use_scroll_to_notice(kind: Option<std::mem::Discriminant<Notice>>) {
    use_effect_with(kind, |kind| {
        // A frame would scroll the page around it.
        if kind.is_some() && !crate::frame::is_embedded() {
            show_notices();
        }
    });
}

/// Scrolls to the stage, for a script whose effect shows there. On a phone a playground's tools are far below it.
pub(crate) fn showing_stage(script: String) -> RunEvent {
    if let Ok(Some(stage)) = gloo::utils::document().query_selector(".stage") {
        scroll_to(&stage, ScrollLogicalPosition::Nearest);
    }
    RunEvent::Act(script)
}

/// Scrolls only as far as it takes to show all of an element.
pub(crate) fn show_whole(element: &Element) {
    scroll_to(element, ScrollLogicalPosition::Nearest);
}

/// Scrolls the article's first notice into view.
pub(crate) fn show_notices() {
    if let Ok(Some(element)) = gloo::utils::document().query_selector(".prose > .about-work") {
        scroll_to(&element, ScrollLogicalPosition::Nearest);
    }
}

/// Scrolls to the part of the picture that a question is about. On a phone the stage is shorter than its pictures.
#[hook]
pub fn use_scroll_to_item(looks_at: Option<(String, String)>) {
    use_effect_with(looks_at, |looks_at| {
        let thing = looks_at.as_ref().and_then(|(_, thing)| {
            let things = gloo::utils::document().query_selector_all("#stage-panel [data-point]");
            let things = things.ok()?;
            let mut things = (0..things.length()).filter_map(|i| things.item(i)?.dyn_into().ok());
            things.find(|it: &Element| it.get_attribute("data-point").as_ref() == Some(thing))
        });
        if let Some(figure) = thing.and_then(|thing| thing.closest("figure").ok()?) {
            scroll_in_panel(&figure);
        }
    });
}

/// Whenever the run moves, scrolls the element that the stage marks with the class `subject` into view: sideways within its
/// figure, and up or down within the stage. The page itself stays where it is.
/// `position` is the branch, the position, and the frame of a film; a still has none.
#[hook]
pub fn use_scroll_to_subject(position: Option<(usize, usize, Option<usize>)>) {
    use_effect_with(position, |position| {
        let subject = gloo::utils::document().query_selector("#stage-panel .subject");
        if let (Ok(Some(subject)), Some(_)) = (subject, position) {
            scroll_horizontally(&subject);
            scroll_in_panel(&subject);
        }
    });
}

fn scroll_to(element: &Element, position: ScrollLogicalPosition) {
    // `web/js/page/digressions.js` opens the fold that hides it.
    if let Ok(event) = web_sys::Event::new("lockstep-reveal") {
        let _ = element.dispatch_event(&event);
    }
    let options = ScrollIntoViewOptions::new();
    options.set_block(position);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

/// Scrolls each ancestor within the stage that is too narrow for its content.
fn scroll_horizontally(subject: &Element) {
    /// The space left beside the subject, in pixels.
    const MARGIN: f64 = 16.0;
    let ancestors = std::iter::successors(subject.parent_element(), |it| it.parent_element());
    for ancestor in ancestors.take_while(|it| it.matches(".stage *") == Ok(true)) {
        let (seen, wanted) = (
            ancestor.get_bounding_client_rect(),
            subject.get_bounding_client_rect(),
        );
        let left = wanted.left() - MARGIN - seen.left();
        let right = wanted.right() + MARGIN - seen.right();
        let by = if left < 0.0 {
            left
        } else {
            left.min(right).max(0.0)
        };
        ancestor.set_scroll_left(ancestor.scroll_left() + by.round() as i32);
    }
}

/// Scrolls only the stage, and only as far as needed. A figure taller than the stage is aligned to its top.
fn scroll_in_panel(figure: &Element) {
    let Some(panel) = gloo::utils::document().get_element_by_id("stage-panel") else {
        return;
    };
    let (seen, wanted) = (
        panel.get_bounding_client_rect(),
        figure.get_bounding_client_rect(),
    );
    let above = wanted.top() - seen.top();
    let below = wanted.bottom() - seen.bottom();
    if above < 0.0 || below > 0.0 {
        let by = if above < 0.0 { above } else { above.min(below) };
        panel.set_scroll_top(panel.scroll_top() + by.ceil() as i32);
    }
}
