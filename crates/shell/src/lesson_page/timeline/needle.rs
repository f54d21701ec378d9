//! The timeline as a slider, with a needle at the current position.

use std::rc::Rc;

use yew::prelude::*;

use super::axis::Axis;
use super::scale::{HEIGHT, RULER, Scale, WIDTH, units};
use super::threads::{Threads, min_width_class};
use crate::strings::Lang;
use stage_kit::Timeline;

/// A branch that forks from the current one, drawn as a ribbon under the ruler.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Ribbon {
    /// The position of the fork.
    pub from: usize,
    /// The position at which the branch ends.
    pub to: usize,
}

/// Properties of [`TimelineBar`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct TimelineBarProps {
    /// The run.
    pub timeline: Rc<Timeline>,
    /// The coordinates of the positions.
    pub axis: Rc<Axis>,
    /// The current position.
    pub position: usize,
    /// The position from which the timeline is hidden, because it would reveal a prediction's answer.
    pub unseen: Option<usize>,
    /// The position in words: `event 42 of 310: n3 sends entry 7`.
    pub value_text: String,
    /// The positions at which steps end.
    pub steps: Rc<Vec<usize>>,
    /// The branches that fork from this one.
    pub ribbons: Vec<Ribbon>,
    /// The position at which two side-by-side branches first differ.
    pub difference: Option<usize>,
    /// The positions of the commands whose results have changed.
    pub changed: Vec<usize>,
    /// Called with the position to seek to.
    pub on_seek: Callback<usize>,
    /// The language.
    pub lang: Lang,
}

/// The timeline of the run.
#[component]
pub(crate) fn TimelineBar(props: &TimelineBarProps) -> Html {
    let scale = Scale { axis: &props.axis };
    let node = use_node_ref();
    let dragging = use_mut_ref(|| false);
    let seek_to_pointer = {
        let (node, on_seek, axis) = (node.clone(), props.on_seek.clone(), props.axis.clone());
        move |event: &PointerEvent| {
            if let Some(element) = node.cast::<web_sys::Element>() {
                let bounds = element.get_bounding_client_rect();
                let share = (f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0);
                on_seek.emit(Scale { axis: &axis }.position_at(share));
            }
        }
    };
    let onpointerdown = {
        let (dragging, seek) = (dragging.clone(), seek_to_pointer.clone());
        Callback::from(move |event: PointerEvent| {
            *dragging.borrow_mut() = true;
            if let Some(element) = event.target_dyn_into::<web_sys::Element>() {
                // Capture lets a drag end outside the timeline. A failure costs only that convenience.
                let _ = element.set_pointer_capture(event.pointer_id());
            }
            seek(&event);
        })
    };
    let onpointermove = {
        let (dragging, seek) = (dragging.clone(), seek_to_pointer);
        Callback::from(move |event: PointerEvent| {
            if *dragging.borrow() {
                seek(&event);
            }
        })
    };
    let stop = Callback::from(move |_: PointerEvent| *dragging.borrow_mut() = false);

    html! {
        <div ref={node} class="timeline" role="slider" tabindex="0" aria-label={props.lang.say("Timeline", "时间线")}
            aria-orientation="horizontal" aria-valuemin="0" aria-valuemax={props.axis.last().to_string()}
            aria-valuenow={props.position.to_string()} aria-valuetext={props.value_text.clone()}
            {onpointerdown} {onpointermove} onpointerup={stop.clone()} onpointercancel={stop}>
            // Two stacked layers, so that moving the needle does not repaint the timeline.
            <svg class="wv still" width="100%" height="100%" aria-hidden="true" focusable="false">
                <Threads timeline={props.timeline.clone()} axis={props.axis.clone()} steps={props.steps.clone()} lang={props.lang} />
            </svg>
            <svg class="wv" width="100%" height="100%" aria-hidden="true" focusable="false">
                <svg width="100%" height="100%" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none">
                    { for props.ribbons.iter().map(|ribbon| draw_ribbon(ribbon, scale)) }
                    <rect class="fade" x={scale.unit(props.position as f64)} y="0" width={units(WIDTH * 1.1)} height={units(HEIGHT - 14.0)} />
                    if let Some(unseen) = props.unseen {
                        <rect class="unseen" x={scale.unit(unseen as f64 + 0.2)} y="0" width={units(WIDTH * 1.1)} height={units(HEIGHT)} />
                    }
                </svg>
                { props.unseen.map_or_else(Html::default, |unseen| predict_first_label(unseen, scale, props.lang)) }
                { for props.changed.iter().map(|&position| html! {
                    <svg x={scale.percent(position as f64)} y="0" height="100%" overflow="visible" class="difference">
                        <path d="M0 2v7M0 12v2" />
                    </svg>
                }) }
                if let Some(position) = props.difference {
                    <svg x={scale.percent(position as f64)} y="0" height="100%" overflow="visible" class="difference">
                        <line x1="0" x2="0" y1="0" y2="100%" /><path d="M-5 16l5 6l5 -6" />
                    </svg>
                }
                <svg x={scale.percent(props.position as f64)} y="0" height="100%" overflow="visible" class="needle">
                    <line x1="0" x2="0" y1="-4" y2="100%" />
                    <path d="M-7 -10h14v11l-7 7l-7 -7z" />
                    <circle cx="0" cy="100%" r="4" />
                </svg>
            </svg>
        </div>
    }
}

/// The label that explains the hidden part of the timeline, if it fits.
fn predict_first_label(unseen: usize, scale: Scale, lang: Lang) -> Html {
    let words = lang.say(
        "Predict first: the rest shows the answer",
        "先猜一猜，后面就是答案",
    );
    let from = unseen as f64 + 0.2;
    let remaining = 1.0 - scale.share(from);
    min_width_class(words, remaining).map_or_else(Html::default, |shown| {
        html! { <text class={classes!("lab", "quiet", shown)} x={scale.percent(from)} dx="12" y="50%" dy="4">{ words }</text> }
    })
}

fn draw_ribbon(ribbon: &Ribbon, scale: Scale) -> Html {
    let (from, to) = (scale.unit(ribbon.from as f64), scale.unit(ribbon.to as f64));
    html! { <path class="ribbon" d={format!("M{from} {RULER}V17H{to}")} /> }
}
