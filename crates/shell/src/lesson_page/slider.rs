//! The slider under the picture, for a cell that declares a number to drag.

use lesson::Block;
use lesson::internal::Slider;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::context::Context;
use super::popup;
use super::state::{Message, Origin, PrivateMessage, Status};
use crate::components::button;
use crate::strings::Lang;

/// The id of the input.
pub(super) const ID: &str = "dragged-number";

/// The slider of the cell whose end the stage shows, if it has one.
pub(super) fn view(context: &Context) -> Option<Html> {
    let state = context.notebook_state;
    if state.is_embedded || state.reviewing.is_some() {
        return None;
    }
    let id = context.run.step?;
    let slider = context.session.staging().of(id)?.slider.as_ref()?;
    let index = state.cells.iter().position(|cell| cell.id == id)?;
    let cell = &state.cells[index];
    let status = context.session.status(index);
    let Origin::Lesson { input, .. } = &cell.origin else {
        return None;
    };
    if !matches!(status, Status::Done | Status::Failed | Status::Running) {
        return None;
    }
    let value = slider.value_in(&cell.text)?;
    let original = slider.index_of(slider.value_in(input)?);
    let set = {
        let (shared, slider, text) = (context.shared.clone(), slider.clone(), cell.text.clone());
        context.send.reform(move |chosen: usize| {
            let text = slider.with_value(&text, &slider.values[chosen]);
            shared.update_private(PrivateMessage::Drag(index, text));
            Message::Pause
        })
    };
    Some(html! {
        <NumberSlider slider={slider.clone()} value={value.to_owned()} {original} {set} lang={context.lang()}
            is_busy={context.session.background_run().is_some()} is_held_back={would_answer(context, id)} />
    })
}

/// Whether a prediction between the cell and the next one is open.
fn would_answer(context: &Context, cell: &str) -> bool {
    let blocks = context.notebook_state.lesson.blocks.iter();
    let below = blocks.skip_while(|block| block.id() != Some(cell)).skip(1);
    let below = below.take_while(|block| !matches!(block, Block::Cell(_)));
    below
        .filter_map(Block::id)
        .any(|id| context.awaited.contains(&id))
}

#[derive(PartialEq, Properties)]
struct NumberSliderProps {
    slider: Slider,
    /// The number in the cell.
    value: String,
    /// The index of the lesson's own value.
    original: usize,
    /// Runs the cell with the value of an index.
    set: Callback<usize>,
    is_busy: bool,
    is_held_back: bool,
    lang: Lang,
}

#[component]
fn NumberSlider(props: &NumberSliderProps) -> Html {
    let NumberSliderProps { slider, lang, .. } = props;
    // The hand's position, until it has run. Stopping a long run for each new value would never show a result.
    let wanted = use_state_eq(|| None::<usize>);
    use_effect_with((*wanted, props.is_busy), {
        let (wanted, set) = (wanted.clone(), props.set.clone());
        move |&(index, is_busy)| {
            if let Some(index) = index.filter(|_| !is_busy) {
                wanted.set(None);
                set.emit(index);
            }
        }
    });
    let shown = wanted.map_or(&props.value, |index| &slider.values[index]);
    let text = format!("{shown}{}", slider.unit());
    let oninput = {
        let wanted = wanted.clone();
        Callback::from(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            wanted.set(input.value().parse().ok());
        })
    };
    let original = props.original;
    let reset = Callback::from(move |_: MouseEvent| {
        wanted.set(Some(original));
        // The button goes.
        if let Some(input) = gloo_utils::document().get_element_by_id(ID) {
            popup::focus(&input);
        }
    });
    // A hidden button keeps its space, so the track never moves under the hand.
    let class = if *shown == slider.values[original] {
        "btn text small spent"
    } else {
        "btn text small"
    };
    html! {
        <div class={classes!("drag", "needs-script", "no-print", props.is_held_back.then_some("held-back"))}>
            <label for={ID}>{ lang.of(&slider.label) }</label>
            <b aria-hidden="true">{ &text }</b>
            <input id={ID} type="range" min="0" max={(slider.values.len() - 1).to_string()}
                value={slider.index_of(shown).to_string()} aria-valuetext={text.clone()} {oninput} />
            { button(class, lang.say("Reset", "复原"), reset) }
        </div>
    }
}
