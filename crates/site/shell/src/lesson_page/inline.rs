//! The figures in the text, for a window in which two columns do not fit.
//!
//! Every slot has its space from the start (`web/css/figures.css`). One has the stage, and the
//! others show stills. Both are the same component, so a still keeps its elements when it goes
//! live, and the touch that woke it goes on to act. `web/js/page/figures.js` says which slot to wake.

use std::rc::Rc;

use gloo::timers::callback::Timeout;
use js_sys::Function;
use lesson::Block;
use page_model::{Columns, Figure, FigureEvent, OPENING, ReaderEvent};
use wasm_bindgen::prelude::*;
use web_sys::Element;
use yew::prelude::*;

use super::context::{Context, Sources};
use super::following;
use super::running::use_background_run;
use super::stage::focus::Choice;
use super::stage::{StageView, StageViewProps};

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = connectFigures)]
    fn connect_figures(set_inline: JsValue, wake: JsValue);
    #[wasm_bindgen(js_name = observeNearness)]
    pub(super) fn observe_nearness(slot: &Element, on_change: &Closure<dyn Fn(bool)>) -> Function;
}

/// Follows the window's size and the reader, for the lifetime of the page.
#[hook]
pub(super) fn use_figures(context: &Context<'_>) {
    let sources = context.sources.clone();
    use_effect_with((), move |()| {
        let set_inline = {
            let sources = sources.clone();
            move |is_inline| {
                if sources.shared.model().is_inline() != is_inline {
                    sources.interface.change(|layout| layout.popup = None);
                }
                let columns = if is_inline {
                    Columns::One
                } else {
                    Columns::Two
                };
                sources.send.emit(ReaderEvent::Resized(columns));
            }
        };
        let wake = move |slot: String, plays| wake(&sources, slot, plays);
        connect_figures(
            Closure::<dyn Fn(bool)>::new(set_inline).into_js_value(),
            Closure::<dyn Fn(String, bool)>::new(wake).into_js_value(),
        );
    });
}

/// Gives a slot the stage. With `plays`, a cell's figure then plays its film.
fn wake(sources: &Sources, slot: String, plays: bool) {
    if sources.shared.model().live_slot() != slot {
        let layout = sources.interface.layout();
        if layout.popup.is_some() || layout.has_numbers {
            (sources.interface).change(|it| (it.popup, it.has_numbers) = (None, false));
        }
        sources.projector.choose(Choice::Automatic);
    }
    sources.send.emit(ReaderEvent::Entered(slot, plays));
}

/// The place of a figure in the text.
pub(super) fn slot(name: &str) -> Html {
    html! { <Slot name={name.to_owned()} /> }
}

#[derive(PartialEq, Properties)]
struct SlotProps {
    name: String,
}

#[component]
fn Slot(SlotProps { name }: &SlotProps) -> Html {
    // A context, because the question around a slot does not render for a drag or a step.
    let stage: StageViewProps = use_context().expect("the body provides it");
    let model = stage.sources.shared.model();
    let node = use_node_ref();
    let is_near = use_nearness(&node, model.is_inline());
    let is_live = model.is_inline() && model.live_slot() == *name;
    let still = use_still(&stage.sources, name, is_live, is_near);
    let sources = is_live.then(|| stage.sources.clone()).or(still);
    let is_challenge = model.own().page_state.challenge(name).is_some();
    let has_goals = is_challenge || model.practice().is_some() && model.has_goals();
    html! {
        <div ref={node} class="figure-slot" data-slot={name.clone()} data-rows={slider_rows(&stage.sources, name).to_string()} data-goals={has_goals.then_some("")}>
            if let Some(sources) = sources { <StageView {sources} onkeydown={stage.onkeydown.clone()} /> }
        </div>
    }
}

/// How many rows of controls a slot keeps room for: one for each slider, and one for all handles
/// and menus.
fn slider_rows(sources: &Sources, slot: &str) -> usize {
    let (own, block) = (sources.shared.own(), sources.shared.model().block_in(slot));
    let is_cell = matches!(sources.page.lesson().block(&block), Some(Block::Cell(_)));
    let focus = own.staging().of(&block).filter(|_| is_cell);
    let sliders = || focus.into_iter().flat_map(|focus| focus.sliders());
    let wide = sliders().filter(|it| it.handle.is_none() && !it.has_words());
    sliders().count().min(wide.count() + 1)
}

/// Whether a slot is on the screen, or soon will be.
#[hook]
fn use_nearness(node: &NodeRef, is_inline: bool) -> bool {
    let is_near = use_state_eq(|| false);
    let (node, setter) = (node.clone(), is_near.setter());
    use_effect_with(is_inline, move |&is_inline| {
        let observed = node.cast::<Element>().filter(|_| is_inline).map(|slot| {
            let on_change = Closure::<dyn Fn(bool)>::new(move |is_near| setter.set(is_near));
            (observe_nearness(&slot, &on_change), on_change)
        });
        move || drop(observed.map(|(stop, _)| stop.call0(&JsValue::NULL)))
    });
    *is_near
}

/// A still is drawn again when this changes.
#[derive(PartialEq)]
struct Occasion {
    page: crate::page::Page,
    figure: Option<Figure>,
    branch: usize,
    branches: usize,
    position: usize,
    open_questions: usize,
    has_program: bool,
}

impl Occasion {
    fn of(stage: &Sources, slot: &str) -> Occasion {
        let state = stage.shared.own();
        Occasion {
            page: stage.page.clone(),
            figure: stage.shared.model().figure_in(slot),
            branch: state.player.current(),
            branches: state.player.branches().count(),
            position: state.player.position(),
            open_questions: state.awaited_questions().len(),
            has_program: stage
                .interface
                .layout()
                .program
                .is_some_and(|it| it.0 == slot),
        }
    }
}

#[derive(Default)]
struct Still {
    sources: Option<Rc<Sources>>,
    occasion: Option<Occasion>,
    was_live: bool,
    next_slice: Option<Timeout>,
}

/// What a slot draws while another has the stage. Far from the screen, it keeps what it has.
#[hook]
fn use_still(stage: &Sources, slot: &str, is_live: bool, is_near: bool) -> Option<Rc<Sources>> {
    let shared = &stage.shared;
    let kept = use_mut_ref(Still::default);
    let redraw = use_force_update();
    let mut still = kept.borrow_mut();
    let was_live = std::mem::replace(&mut still.was_live, is_live);
    if slot == OPENING && !stage.projector.is_connected() {
        // The page is rendered before it knows its window, so it has this picture in both places.
        let model = shared.model();
        let named = || model.named_opening().and_then(|_| model.figure_in(slot));
        (still.sources).get_or_insert_with(|| stage.of_still(shared.still(slot, named())));
    } else if is_live || !shared.model().is_inline() {
        (still.sources, still.occasion) = (None, None);
    } else if is_near || was_live {
        let occasion = Occasion::of(stage, slot);
        if still.occasion.as_ref() != Some(&occasion) {
            if following::prepares(shared, occasion.figure.as_ref()) {
                still.sources = Some(stage.of_still(shared.still(slot, occasion.figure.clone())));
                still.occasion = Some(occasion);
            } else {
                let redraw = redraw.clone();
                still.next_slice = Some(Timeout::new(0, move || redraw.force_update()));
            }
        }
    }
    let sources = still.sources.clone();
    drop(still);
    let drawing = sources
        .as_ref()
        .filter(|it| it.shared.model().figure().is_some());
    let run = drawing.and_then(|it| it.shared.shown().background_run.clone());
    let finish = Callback::from(move |_| {
        if let Some(sources) = &mut kept.borrow_mut().sources {
            // A still has no film, and so no effect to carry out.
            sources.shared.update(FigureEvent::Drawn.into());
            *sources = sources.of_still(sources.shared.clone());
        }
        redraw.force_update();
    });
    use_background_run(run, finish);
    sources
}
