//! The slider under the picture, for a cell that declares a number to drag.

use lesson::Block;
use lesson::internal::Slider;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::player::popup;
use crate::lesson_page::state::{Message, Origin, PrivateMessage, Status};
use crate::strings::Lang;

/// The id of the input.
pub(crate) const ID: &str = "dragged-number";

/// The index and the slider of the cell whose end the stage shows, if it has one.
fn current<'a>(context: &'a Context) -> Option<(usize, &'a Slider)> {
    let state = context.notebook_state;
    let id = context
        .run
        .step
        .filter(|_| !state.is_embedded && state.reviewing.is_none())?;
    let slider = context.session.staging().of(id)?.slider.as_ref()?;
    let index = state.cells.iter().position(|cell| cell.id == id)?;
    let has_run = matches!(
        context.session.status(index),
        Status::Done | Status::Failed | Status::Running
    );
    has_run.then_some((index, slider))
}

pub(crate) fn is_shown(context: &Context) -> bool {
    current(context).is_some()
}

/// The article's click handler. A bold link to a cell with a slider brings up that slider, so the text can invite a drag wherever
/// the picture is.
pub(crate) fn on_link(context: &Context) -> Callback<MouseEvent> {
    let (shared, send, interface) = (
        context.shared.clone(),
        context.send.clone(),
        context.interface.clone(),
    );
    Callback::from(move |event: MouseEvent| {
        let cell = || {
            let target = event.target_dyn_into::<web_sys::Element>()?;
            let link = target.closest("a").ok()??;
            link.query_selector("strong").ok()??;
            let href = link.get_attribute("href")?;
            let (session, id) = (shared.borrow(), href.strip_prefix('#')?);
            session.staging().of(id)?.slider.as_ref()?;
            session
                .notebook_state()
                .cells
                .iter()
                .position(|cell| cell.id == id)
        };
        if let Some(cell) = cell() {
            event.prevent_default();
            send.emit(Message::Run(cell));
            interface.change(|layout| (layout.wants_slider, layout.fold) = (true, None));
        }
    })
}

/// The row under the picture.
pub(crate) fn view(context: &Context) -> Option<Html> {
    let (index, slider) = current(context)?;
    let cell = &context.notebook_state.cells[index];
    let Origin::Lesson { input, .. } = &cell.origin else {
        return None;
    };
    let value = slider.value_in(&cell.text)?;
    let original = slider.index_of(slider.value_in(input)?);
    let undo = context
        .session
        .state()
        .has_drag()
        .then(|| context.on(Message::Undo));
    let focused = context
        .layout
        .wants_slider
        .then(|| context.interface.on(|layout| layout.wants_slider = false));
    let set = {
        let (shared, slider, text) = (context.shared.clone(), slider.clone(), cell.text.clone());
        context.send.reform(move |chosen: usize| {
            let text = slider.with_value(&text, &slider.values[chosen]);
            shared.update_private(PrivateMessage::Drag(index, text));
            Message::Pause
        })
    };
    Some(html! {
        <NumberSlider slider={slider.clone()} value={value.to_owned()} {original} {set} {undo} {focused} lang={context.lang()}
            is_busy={context.session.background_run().is_some()} is_held_back={would_answer(context, &cell.id)} />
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
    /// Undoes the drag, while that is the latest edit. Afterwards the button only drags back.
    undo: Option<Callback<()>>,
    /// Asks for the focus, and is called once the slider has it.
    focused: Option<Callback<()>>,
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
    use_effect_with(props.focused.is_some(), {
        let focused = props.focused.clone();
        move |_| {
            if let Some(focused) = focused {
                focus();
                focused.emit(());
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
    let (original, undo) = (props.original, props.undo.clone());
    let label = if undo.is_some() {
        lang.say("Undo", "撤销")
    } else {
        lang.say("Reset", "复原")
    };
    let reset = Callback::from(move |_: MouseEvent| {
        match &undo {
            Some(undo) => undo.emit(()),
            None => wanted.set(Some(original)),
        }
        // The button goes.
        focus();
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
            { button(class, label, reset) }
        </div>
    }
}

fn focus() {
    if let Some(input) = gloo_utils::document().get_element_by_id(ID) {
        popup::focus(&input);
    }
}
