//! The handles of the picture, as two layers: tracks below the picture, so that its objects
//! can still be clicked, and grips above it. `web/js/page/handles.js` follows the pointer.

use lesson::Slider;
use stage_kit::{COMPACT, Handle, WIDE};
use yew::prelude::*;

use super::controls::id_of;
use super::grips::{self, GripInput};
use super::{Current, answer, current, id_in_cell, id_in_challenge, would_answer};
use crate::lesson_page::context::Context;

/// A handle, its values, and the id of the input that it moves.
type Wired<'a> = (&'a Handle, Slider, String);

/// A slider's handle, if the picture at rest shows the number of this text. After an edit it may
/// show another command's.
pub(super) fn of<'a>(context: &'a Context, slider: &Slider, text: &str) -> Option<&'a Handle> {
    let state = context.page_state;
    let name = slider.handle.as_ref()?;
    let handle = context.stills().0.handle(name)?;
    let is_current =
        handle.is_at(slider.value_in(text)?) || context.session.background_run.is_some();
    (is_current && state.playback.beside.is_none() && state.playback.pointing.is_none())
        .then_some(handle)
}

/// The challenge on the stage, and the id of its first control. An embedded page has none.
fn of_challenge<'a>(context: &'a Context) -> Option<(Current<'a>, String)> {
    let id = context.model.staged_challenge();
    let id = id.filter(|_| !context.page_state.is_embedded)?;
    let focus = context.session.staging().of(&id)?;
    let text = answer(&context.model.own().page_state.work.attempts[&id]).to_owned();
    Some((Current { focus, text }, id_in_challenge(&id)))
}

/// Each handle that a block's `handle=` names, with its slider and the id of that one's input, and whether a question
/// holds them back.
fn named<'a>(context: &'a Context) -> Option<(Vec<Wired<'a>>, bool)> {
    let (Current { focus, text }, first) = match current(context) {
        Some(cell) => (cell, id_in_cell(context)),
        None => of_challenge(context)?,
    };
    let is_held_back = first == id_in_cell(context) && would_answer(context, &focus.block);
    let handles = focus.sliders().enumerate().filter_map(|(index, slider)| {
        Some((
            of(context, slider, &text)?,
            slider.clone(),
            id_of(&first, index),
        ))
    });
    Some((handles.collect(), is_held_back))
}

/// The layers, which go last into the picture's box.
pub(crate) fn view(context: &Context) -> Option<Html> {
    let (mut handles, is_held_back) = named(context).unwrap_or_default();
    let mut inputs = Vec::new();
    for handle in grips::offered(context) {
        let Some((grip, at)) = handle.own_grip() else {
            continue;
        };
        if handles.iter().all(|it| it.0.name() != handle.name()) {
            let id = format!("{}-grip-{}", id_in_cell(context), inputs.len());
            let values = grip.stops.iter().map(|it| it.value.to_string());
            handles.push((handle, Slider::of(values.collect(), "", ""), id.clone()));
            inputs.push(html! { <GripInput key={handle.name()} {id} grip={grip.clone()} {at} send={context.send.clone()} /> });
        }
    }
    if handles.is_empty() {
        return None;
    }
    let tracks = handles
        .iter()
        .map(|(handle, slider, input)| handle.track(slider, input));
    // In a film, a grip stays with its object.
    let grips = handles.iter().filter_map(|(handle, slider, input)| {
        Some(
            context
                .shown_still()
                .handle(handle.name())?
                .grip(slider, input),
        )
    });
    let view = context.projector.view();
    let is_half = !view.is_compact && view.panels.len() > 1;
    let size = if view.is_compact || is_half {
        COMPACT
    } else {
        WIDE
    };
    let view_box = format!("0 0 {} {}", size.0 as u32, size.1 as u32);
    let held_back = is_held_back.then_some("held-back");
    Some(html! {
        <div class={classes!("handles", "needs-script", "no-print", is_half.then_some("of-first-panel"), held_back)}>
            { for inputs }
            <svg class="handle-tracks" aria-hidden="true" viewBox={view_box.clone()}>{ for tracks }</svg>
            <svg class="handle-grips" aria-hidden="true" viewBox={view_box}>{ for grips }</svg>
        </div>
    })
}
