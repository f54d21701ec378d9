//! The two buttons under the picture. They step through its film, and at either end of that go on to the next command.

use page_model::{Clock, ClockEvent, Move, PageEvent};
use yew::prelude::*;

use super::controls::icon_button;
use crate::components::Icon;
use crate::lesson_page::context::Context;

/// What a button does.
#[derive(Clone)]
enum Step {
    Frame,
    Send(PageEvent),
}

fn back(context: &Context) -> Option<Step> {
    let frame = context.projection.as_ref().map(|it| it.frame.0);
    match frame {
        Some(0) if context.model.is_inline() && !context.page_state.lesson.laboratory => None,
        Some(0) => Some(Step::Send(Move::PreviousStep.into())),
        _ if context.projector.has_film() => Some(Step::Frame),
        _ => (context.shown > 0).then(|| Step::Send(Move::Back.into())),
    }
}

/// It stops at the last cell that has run, because the next could answer a question. A figure in the text stops at its own end.
fn forward(context: &Context) -> Option<Step> {
    let is_figure = context.model.is_inline() && !context.page_state.lesson.laboratory;
    if context.projection.is_some() && !context.model.is_running() {
        Some(Step::Frame)
    } else if context.model.clock() != Clock::Absent {
        Some(Step::Send(ClockEvent::Step.into()))
    } else {
        let has_more = !is_figure && context.shown < context.session.reached();
        has_more.then(|| Step::Send(Move::Next.into()))
    }
}

pub(super) fn view(context: &Context) -> Html {
    let lang = context.lang();
    let button = |is_forward: bool, sign, label, step: Option<Step>| {
        let (send, projector) = (context.send.clone(), context.projector.clone());
        let (is_off, is_running) = (step.is_none(), context.model.is_running());
        let onclick = Callback::from(move |_| match step.clone() {
            Some(Step::Frame) => {
                if is_running {
                    send.emit(ClockEvent::Set(Clock::Paused));
                }
                projector.step_frame(is_forward);
            }
            Some(Step::Send(event)) => send.emit(event),
            None => {}
        });
        icon_button(sign, label, is_off, onclick)
    };
    html! {
        <>
            { button(false, Icon::Back, lang.say("Step back", "后退一步"), back(context)) }
            { button(true, Icon::Next, lang.say("Step forward", "前进一步"), forward(context)) }
        </>
    }
}
