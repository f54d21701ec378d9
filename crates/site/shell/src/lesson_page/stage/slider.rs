//! The values that a block lets the learner set without typing: a cell's row under the picture,
//! its handles in the picture, and a challenge's row above its editor.

use lesson::{Block, Focus, Inline, Prose, Slider, Target};
use page_model::{Attempt, FigureEvent, ReaderEvent, Status};
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::{dom, experiment, panes};
use crate::strings::Lang;
use controls::Controls;

mod controls;
mod grips;
mod handles;
pub(crate) use handles::view as handles;

/// The id of a cell's first control, with which those of the others begin.
pub(crate) const ID: &str = "dragged-number";

/// The same for any figure. A label needs an ID, even in a still.
fn id_in_cell(context: &Context) -> String {
    let of_still = || format!("{ID}-in-{}", context.model.live_slot());
    context.id(ID).map_or_else(of_still, str::to_owned)
}

/// The cell whose end the stage shows, if it has a slider.
struct Current<'a> {
    focus: &'a Focus,
    /// Its text, with the dragged values.
    text: String,
}

fn current<'a>(context: &'a Context) -> Option<Current<'a>> {
    let state = context.page_state;
    // In the text, the cell's own figure has the slider.
    let slot = context.model.live_slot();
    let is_in_question =
        context.model.is_inline() && matches!(state.lesson.block(&slot), Some(Block::Predict(_)));
    let (cell, text) = match &state.drawing {
        _ if state.reviewing.is_some() || is_in_question => return None,
        Some(drawing) => {
            let cell = &state.work.cells[drawing.cell.as_ref()?.0];
            (&*cell.id, &cell.text)
        }
        None => {
            let latest = context.session.steps_begun().next()?;
            let index = state.work.cells.iter().position(|it| it.id == latest)?;
            let cell = &state.work.cells[index];
            let status = context.session.status(index);
            let has_run =
                status == Status::Done || status == Status::Failed && cell.failure.is_none();
            has_run.then_some((&*cell.id, &cell.text))?
        }
    };
    let focus = context.session.staging().of(cell)?;
    focus.sliders().find_map(|slider| slider.value_in(text))?;
    context.model.staged()?;
    let text = text.clone();
    Some(Current { focus, text })
}

/// The article's click handler. A bold link to a cell brings up its slider or its invited object, so the text can invite a
/// gesture wherever the picture is.
pub(crate) fn on_link(context: &Context) -> Callback<MouseEvent> {
    let sources = context.sources.clone();
    Callback::from(move |event: MouseEvent| {
        let cell = || {
            let target = event.target_dyn_into::<web_sys::Element>()?;
            let link = target.closest("a").ok()??;
            link.query_selector("strong").ok()??;
            let href = link.get_attribute("href")?;
            let (session, id) = (sources.shared.own(), href.strip_prefix('#')?);
            let focus = session.staging().of(id);
            focus.filter(|it| it.slider.is_some() || it.invited().is_some())?;
            let mut cells = session.page_state.work.cells.iter();
            cells.any(|cell| cell.id == id).then(|| id.to_owned())
        };
        if let Some(cell) = cell() {
            event.prevent_default();
            sources.send.emit(ReaderEvent::Show(cell.clone()));
            sources
                .interface
                .change(|layout| layout.wanted_slider = Some(cell));
        }
    })
}

/// Gives the invited object the focus, once a link has brought up its figure.
#[hook]
pub(crate) fn use_invitation(context: &Context<'_>) {
    let wanted = context
        .layout
        .wanted_slider
        .as_ref()
        .filter(|_| !context.sources.is_still);
    let focus = wanted.and_then(|cell| context.session.staging().of(cell));
    let invited = focus
        .filter(|it| it.slider.is_none())
        .and_then(Focus::invited);
    let interface = context.interface.clone();
    use_effect_with(invited.map(str::to_owned), move |invited| {
        if invited.is_some() {
            panes::focus_picture(invited.as_deref());
            interface.change(|layout| layout.wanted_slider = None);
        }
    });
}

/// The row under the picture.
pub(crate) fn view(context: &Context) -> Option<Html> {
    let Current { focus, text } = current(context)?;
    let sliders: Vec<Slider> = focus.sliders().cloned().collect();
    let has_handle = |index: &usize| handles::of(context, &sliders[*index], &text).is_some();
    let handled: Vec<usize> = (0..sliders.len()).filter(has_handle).collect();
    let is_wanted = context.layout.wanted_slider.as_ref() == Some(&focus.block);
    let focused = (is_wanted && !context.sources.is_still)
        .then(|| context.interface.on(|layout| layout.wanted_slider = None));
    let set = context.send.reform(FigureEvent::Drag);
    let (cell, commands) = (focus.block.clone(), text.clone());
    let origin = move |index| experiment::Origin::Slider(cell.clone(), index, commands.clone());
    let plot =
        (!context.page_state.is_embedded).then(|| experiment::on_create(context).reform(origin));
    Some(html! {
        <CellRow key={focus.block.clone()} id={id_in_cell(context)} {sliders} {handled} {text} {set} {plot} {focused} lang={context.lang()}
            is_busy={context.session.background_run.is_some()} is_held_back={would_answer(context, &focus.block)} />
    })
}

/// One slider of a playground's controls. `set` gets the text with a new value.
pub(crate) fn of_playground(
    index: usize,
    slider: Slider,
    text: &str,
    set: Callback<String>,
    lang: Lang,
) -> Html {
    let controls = Controls {
        id: &controls::id_of(ID, index),
        sliders: &[slider],
        handled: &[],
        text,
        set,
        plot: None,
        lang,
    };
    controls.view()
}

/// The id of a challenge's first control.
fn id_in_challenge(challenge: &str) -> String {
    format!("{challenge}-value")
}

/// The text in which a challenge's controls find their values. An emptied editor starts again from the draft.
fn answer(attempt: &Attempt) -> &str {
    match attempt.text.trim() {
        "" => &attempt.start,
        _ => &attempt.text,
    }
}

/// The row that writes a challenge's answer. It edits the text, as typing does.
pub(crate) fn of_challenge(id: &str, context: &Context) -> Option<Html> {
    let focus = context.session.staging().of(id)?;
    focus.slider.as_ref()?;
    let sliders: Vec<Slider> = focus.sliders().cloned().collect();
    let attempt = context.page_state.work.attempts.get(id)?;
    let block = id.to_owned();
    let controls = Controls {
        id: &id_in_challenge(id),
        sliders: &sliders,
        handled: &[],
        text: answer(attempt),
        set: context
            .send
            .reform(move |text| FigureEvent::DragAnswer(block.clone(), text)),
        plot: None,
        lang: context.lang(),
    };
    Some(html! { <div class="drag-answer needs-script no-print">{ controls.view() }</div> })
}

/// Whether a prediction between the cell and the next one is open, and the text has not yet
/// invited a drag.
fn would_answer(context: &Context, cell: &str) -> bool {
    let is_link =
        |run: &Inline| matches!(run, Inline::Link { to: Target::Here(id), .. } if id == cell);
    let invites = |block: &Block| matches!(block, Block::Prose(Prose::Paragraph(runs)) if runs.iter().any(is_link));
    let blocks = context.page_state.lesson.blocks.iter();
    has_open_question(context, cell, blocks.take_while(|block| !invites(block)))
}

/// Whether a prediction between the cell and the next one is among these blocks, and open.
fn has_open_question<'a>(
    context: &Context,
    cell: &str,
    blocks: impl Iterator<Item = &'a Block>,
) -> bool {
    let below = blocks.skip_while(|block| block.id() != Some(cell)).skip(1);
    let below = below.take_while(|block| !matches!(block, Block::Cell(_)));
    below.filter_map(Block::id).any(|id| context.awaits(id))
}

#[derive(PartialEq, Properties)]
struct CellRowProps {
    id: String,
    sliders: Vec<Slider>,
    /// The indexes of those that have a handle in the picture.
    handled: Vec<usize>,
    /// The cell's text.
    text: String,
    /// Shows the cell with a text.
    set: Callback<String>,
    /// Plots the slider with an index.
    plot: Option<Callback<usize>>,
    /// Asks for the focus, and is called once the slider has it.
    focused: Option<Callback<()>>,
    is_busy: bool,
    is_held_back: bool,
    lang: Lang,
}

#[component]
fn CellRow(props: &CellRowProps) -> Html {
    let lang = props.lang;
    // The text that waits for a long run. Stopping that for each value would never show a result.
    let wanted = use_state_eq(|| None::<String>);
    use_effect_with(((*wanted).clone(), props.is_busy), {
        let wanted = wanted.clone();
        let set = props.set.clone();
        move |(text, is_busy)| {
            if let Some(text) = text.clone().filter(|_| !is_busy) {
                wanted.set(None);
                set.emit(text);
            }
        }
    });
    let row = use_node_ref();
    use_effect_with(props.focused.is_some(), {
        let (focused, row) = (props.focused.clone(), row.clone());
        move |_| {
            if let Some(focused) = focused {
                focus(&row);
                focused.emit(());
            }
        }
    });
    let set = if props.is_busy {
        let wanted = wanted.clone();
        Callback::from(move |text| wanted.set(Some(text)))
    } else {
        props.set.clone()
    };
    let controls = Controls {
        id: &props.id,
        sliders: &props.sliders,
        handled: &props.handled,
        text: wanted.as_ref().unwrap_or(&props.text),
        set,
        plot: props.plot.clone(),
        lang,
    };
    html! {
        <div ref={row} class={classes!("drag", "needs-script", "no-print", props.is_held_back.then_some("held-back"))}>
            { controls.view() }
        </div>
    }
}

/// Looks only in the row, because the figure that has just left the stage may still have the same ID.
fn focus(row: &NodeRef) {
    let row = row.cast::<web_sys::Element>();
    if let Some(input) = row.and_then(|it| it.query_selector(&format!("#{ID}")).ok()?) {
        dom::focus(&input);
    }
}
