//! The picture's own grips, which need no `drag=`. Each has an invisible range input, which the
//! keyboard, a screen reader and `web/js/page/handles.js` all move.

use lesson::Block;
use page_model::{FigureEvent, Slide, Standing};
use stage_kit::{Grip, Handle};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::has_open_question;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;

/// The handles of the picture that can be dragged now. Only a challenge's rules and an open question take one away.
pub(super) fn offered<'a>(context: &'a Context) -> Vec<&'a Handle> {
    let (model, state) = (context.model, context.page_state);
    let is_free = match model.practice() {
        Some((.., Standing::Open)) => model.is_answered_by_dragging() || model.is_investigating(),
        Some(_) => true,
        None if state.lesson.is_blank() => !state.is_embedded,
        None => model
            .staged()
            .is_some_and(|figure| match state.lesson.block(&figure.block) {
                Some(Block::Predict(_)) => model.own().is_explained(&figure.block),
                Some(Block::Challenge(_)) => true,
                _ => !has_open_question(context, &figure.block, state.lesson.blocks.iter()),
            }),
    };
    let is_alone = state.playback.beside.is_none() && state.playback.pointing.is_none();
    // The judge's commands have moved the picture on, and only a setting means the same before them.
    let is_before_judge = model.follow_up_len() > 0;
    let is_allowed = |handle: &&Handle| {
        handle.own_grip().is_some_and(|(grip, _)| {
            let last = grip.stops.last().expect("it has a choice of stops");
            model.allows(&last.script) && (!is_before_judge || grip.setting.is_some())
        })
    };
    let handles = context.stills().0.handles().iter();
    let handles = handles.filter(|_| is_free && is_alone);
    handles.filter(is_allowed).collect()
}

#[derive(PartialEq, Properties)]
pub(super) struct GripInputProps {
    pub id: String,
    pub grip: Grip,
    /// The index of the stop at which it stands.
    pub at: usize,
    pub send: Sender,
}

/// A drag in progress. Its stops are those of the picture that it began in.
struct Held {
    grip: Grip,
    at: usize,
}

#[component]
pub(super) fn GripInput(props: &GripInputProps) -> Html {
    let held = use_mut_ref(|| None::<Held>);
    let redraw = use_force_update();
    let oninput = {
        let (held, grip) = (held.clone(), props.grip.clone());
        props.send.reform(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let before = held.take();
            let grip = before.as_ref().map_or(&grip, |it| &it.grip).clone();
            let at = (input.value_as_number() as usize).min(grip.stops.len() - 1);
            let commands = |at: usize| grip.stops[at].script.lines().count();
            let (replaces, prefix) = match (before, &grip.setting) {
                (Some(before), _) => (commands(before.at), String::new()),
                (None, Some(prefix)) => (commands(at), prefix.clone()),
                (None, None) => (0, String::new()),
            };
            let script = grip.stops[at].script.clone();
            held.replace(Some(Held { grip, at }));
            FigureEvent::Slide(Slide {
                script,
                replaces,
                prefix,
            })
        })
    };
    let onchange = {
        let held = held.clone();
        Callback::from(move |_: Event| {
            held.take();
            redraw.force_update();
        })
    };
    let held = held.borrow();
    let (grip, at) = held
        .as_ref()
        .map_or((&props.grip, props.at), |it| (&it.grip, it.at));
    html! {
        <input id={props.id.clone()} class="vh grip" type="range" min="0" max={(grip.stops.len() - 1).to_string()} value={at.to_string()}
            aria-label={grip.label.clone()} aria-valuetext={grip.stops[at].text.clone()} {oninput} {onchange} />
    }
}
