//! The buttons that lift the veil after an open prediction. `web/veil.js` draws it, over the blocks that follow a question with
//! `data-open`, and presses "Skip" when a link, a search or the focus leads into it.

use lesson::{Block, Lesson, Prose};
use yew::prelude::*;

use crate::components::button;
use crate::storage;
use crate::strings::Lang;

/// Stored, and an attribute of the root element, while the learner wants no veils.
const KEY: &str = "lockstep.reading";
const ATTRIBUTE: &str = "data-reading";

/// Whether anything stands between a prediction and the next heading.
fn covers_anything(lesson: &Lesson, id: &str) -> bool {
    let mut rest = lesson
        .blocks
        .iter()
        .skip_while(|block| block.id() != Some(id));
    rest.nth(1)
        .is_some_and(|block| !matches!(block, Block::Prose(Prose::Heading { .. })))
}

/// The line below an unanswered question. It keeps its space after a skip, so that nothing moves. `leave` moves the focus off a
/// button that is about to go.
pub(crate) fn controls(
    lesson: &Lesson,
    id: &str,
    lang: Lang,
    skip: &Callback<()>,
    leave: &Callback<()>,
) -> Html {
    let on_skip = {
        let (skip, leave) = (skip.clone(), leave.clone());
        Callback::from(move |event: MouseEvent| {
            // When the script presses it, the focus is where the learner wants it.
            if event.is_trusted() {
                leave.emit(());
            }
            skip.emit(());
        })
    };
    let read = |is_reading: bool| leave.reform(move |_: MouseEvent| set_reading(is_reading));
    html! {
        <p class="veil-controls needs-script no-print">
            <span class="veiling">
                if covers_anything(lesson, id) { <span>{ lang.say("What follows is blurred until you answer.", "作答之前，后面的内容是模糊的。") }</span> }
                { button("btn text small skip-question", lang.say("Skip", "跳过"), on_skip) }
                { button("btn text small", lang.say("Just let me read", "我只想阅读"), read(true)) }
            </span>
            <span class="reading">{ button("btn text small quiet", lang.say("Blur what follows a question", "模糊问题后面的内容"), read(false)) }</span>
        </p>
    }
}

fn set_reading(is_reading: bool) {
    // Without storage, the choice holds for this page.
    let _ = gloo_utils::document_element().toggle_attribute_with_force(ATTRIBUTE, is_reading);
    if is_reading {
        storage::set(KEY, &true);
    } else {
        storage::remove(KEY);
    }
}
