//! The timeline as a slider, with a needle at the current position.

use std::rc::Rc;

use page_model::Move;
use web_sys::Element;
use yew::prelude::*;

use super::axis::Axis;
use super::scale::{HEIGHT, RULER, Scale, WIDTH, units};
use super::threads::{Threads, min_width_class};
use crate::lesson_page::context::Context;
use crate::strings::Lang;
use stage_kit::Timeline;

/// The timeline of the run. `value_text` is the position in words: `event 42 of 310: n3 sends entry 7`.
pub(super) fn view(
    context: &Context,
    timeline: Rc<Timeline>,
    axis: Rc<Axis>,
    value_text: String,
) -> Html {
    let lang = context.lang();
    let scale = Scale { axis: &axis };
    let drag = on_drag(context, axis.clone());
    // From here on the timeline is hidden, because it would reveal a prediction's answer.
    let unseen = context.session.unseen();
    let difference = context.session.consequence();
    let difference = difference.or(context.session.difference());
    html! {
        <div class="timeline" role="slider" tabindex="0" aria-label={lang.say("Timeline", "时间线")}
            aria-orientation="horizontal" aria-valuemin="0" aria-valuemax={axis.last().to_string()}
            aria-valuenow={context.shown.to_string()} aria-valuetext={value_text}
            onpointerdown={drag.clone()} onpointermove={drag}>
            // Two stacked layers, so that moving the needle does not repaint the timeline.
            <svg class="wv still" width="100%" height="100%" aria-hidden="true" focusable="false">
                <Threads {timeline} axis={axis.clone()} steps={context.session.step_ends()} {lang} />
            </svg>
            <svg class="wv" width="100%" height="100%" aria-hidden="true" focusable="false">
                <svg width="100%" height="100%" viewBox={format!("0 0 {WIDTH} {HEIGHT}")} preserveAspectRatio="none">
                    { ribbons(context, scale) }
                    <rect class="fade" x={scale.unit(context.shown as f64)} y="0" width={units(WIDTH * 1.1)} height={units(HEIGHT - 14.0)} />
                    if let Some(unseen) = unseen {
                        <rect class="unseen" x={scale.unit(unseen as f64 + 0.2)} y="0" width={units(WIDTH * 1.1)} height={units(HEIGHT)} />
                    }
                </svg>
                { unseen.map_or_else(Html::default, |unseen| predict_first_label(unseen, scale, lang)) }
                { for super::changed_positions(context).into_iter().map(|position| html! {
                    <svg x={scale.percent(position as f64)} y="0" height="100%" overflow="visible" class="difference">
                        <path d="M0 2v7M0 12v2" />
                    </svg>
                }) }
                if let Some(position) = difference {
                    <svg x={scale.percent(position as f64)} y="0" height="100%" overflow="visible" class="difference">
                        <line x1="0" x2="0" y1="0" y2="100%" /><path d="M-5 16l5 6l5 -6" />
                    </svg>
                }
                <svg x={scale.percent(context.shown as f64)} y="0" height="100%" overflow="visible" class="needle">
                    <line x1="0" x2="0" y1="-4" y2="100%" />
                    <path d="M-7 -10h14v11l-7 7l-7 -7z" />
                    <circle cx="0" cy="100%" r="4" />
                </svg>
            </svg>
        </div>
    }
}

/// The handler that seeks to a pointer, from its press to its release.
fn on_drag(context: &Context, axis: Rc<Axis>) -> Callback<PointerEvent> {
    let send = context.send.clone();
    Callback::from(move |event: PointerEvent| {
        let target: Element = event.target_unchecked_into();
        let Ok(Some(slider)) = target.closest(".timeline") else {
            return;
        };
        if event.type_() == "pointerdown" {
            // Capture lets a drag end outside the timeline. Without it, a press still seeks.
            let _ = slider.set_pointer_capture(event.pointer_id());
        } else if !slider.has_pointer_capture(event.pointer_id()) {
            return;
        }
        let bounds = slider.get_bounding_client_rect();
        let share = (f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0);
        send.emit(Move::Seek(Scale { axis: &axis }.position_at(share)));
    })
}

/// The label that explains the hidden part of the timeline, if it fits.
fn predict_first_label(unseen: usize, scale: Scale, lang: Lang) -> Html {
    let words = lang.say(
        "Answer first: the rest shows the answer",
        "先回答问题，后面就是答案",
    );
    let from = unseen as f64 + 0.2;
    let remaining = 1.0 - scale.share(from);
    min_width_class(words, remaining).map_or_else(Html::default, |shown| {
        html! { <text class={classes!("lab", "quiet", shown)} x={scale.percent(from)} dx="12" y="50%" dy="4">{ words }</text> }
    })
}

/// The branches that fork from the current one, each drawn as a ribbon under the ruler.
fn ribbons(context: &Context, scale: Scale) -> Html {
    let current = context.run.current();
    let branches = context.run.branches().iter().enumerate();
    let ribbons = branches.filter_map(|(index, branch)| {
        let fork = branch.from()?;
        if fork.branch != current || index == current {
            return None;
        }
        let from = scale.unit(fork.position as f64);
        let to = scale.unit(branch.len().min(context.run.len()) as f64);
        Some(html! { <path class="ribbon" d={format!("M{from} {RULER}V17H{to}")} /> })
    });
    ribbons.collect()
}
