//! What a click or a key press on an element of the picture does: it answers an open question, or offers the element's actions.

use std::rc::Rc;

use lesson::{Answer, Block};
use stage_kit::Action;
use web_sys::Element;
use yew::prelude::*;

use super::pointing;
use crate::lesson_page::context::Context;
use crate::lesson_page::player;
use crate::lesson_page::player::popup::Popup;
use crate::lesson_page::session::Session;
use crate::lesson_page::state::Message;
use crate::strings::Lang;

/// The menu of an element.
#[derive(PartialEq)]
pub(crate) struct Offer {
    id: String,
    label: String,
    actions: Vec<Action>,
    /// The question that the drawer would answer.
    why: Option<String>,
    /// The element that was touched.
    anchor: Element,
}

pub(crate) enum Response {
    Send(Message),
    Offer(Offer),
}

/// The response to touching the element `id`. Without actions, the drawer explains it at once.
pub(crate) fn respond(session: &dyn Session, id: String, lang: Lang) -> Response {
    if let Some(question) = open_question(session) {
        return Response::Send(Message::Answer(question, id));
    }
    // An action would be ambiguous between two runs.
    let actions = match session.notebook_state().beside {
        Some(_) => Vec::new(),
        None => session.actions(&id, lang),
    };
    let Some(anchor) = element(&id).filter(|_| !actions.is_empty()) else {
        return Response::Send(Message::Point(id));
    };
    Response::Offer(Offer {
        label: anchor.get_attribute("aria-label").unwrap_or_default(),
        why: session.why(&id, lang).map(|why| why.question),
        id,
        actions,
        anchor,
    })
}

/// The pointing question that a click answers: the one that the learner chose to point at, or else the next one of the
/// lesson, once they can see it and the picture shows its answer.
fn open_question(session: &dyn Session) -> Option<String> {
    let state = session.notebook_state();
    if state.pointing.is_some() {
        return state.pointing.clone();
    }
    let is_open = |id: &String| match state.lesson.block(id) {
        Some(Block::Predict(predict)) => {
            matches!(&predict.answer, Answer::Point { thing } if element(thing).is_some() && is_on_screen(id))
        }
        _ => false,
    };
    session.state().open_questions().into_iter().find(is_open)
}

/// Whether the first lines of a block are in the part of the window that shows the article.
fn is_on_screen(id: &str) -> bool {
    /// The height of a question's heading and first line, in pixels.
    const OPENING: f64 = 72.0;
    let document = gloo_utils::document();
    let Some(block) = document.get_element_by_id(id) else {
        return false;
    };
    let bounds = block.get_bounding_client_rect();
    let window_height = f64::from(gloo_utils::document_element().client_height());
    let stage = document.query_selector(".stage").ok().flatten();
    let stage = stage.map(|stage| stage.get_bounding_client_rect());
    // On a phone the stage covers the top of the article.
    let covering = stage.filter(|stage| stage.left() < bounds.right());
    let top = covering.map_or(0.0, |stage| stage.bottom());
    bounds.top() + OPENING < window_height && bounds.bottom() - OPENING > top
}

/// The element with this ID in the picture. If there are several, the one that has the focus.
fn element(id: &str) -> Option<Element> {
    let focused = gloo_utils::document().active_element();
    let mut candidates = focused.into_iter().chain(pointing::elements());
    candidates.find(|element: &Element| element.get_attribute("data-point").as_deref() == Some(id))
}

/// The menu: each action with its commands, and the question.
pub(crate) fn menu(context: &Context, offer: &Rc<Offer>) -> Html {
    let close = context.interface.on(|layout| layout.popup = None);
    let item = |label: &str, commands: &[String], message: Message| {
        let send = context.send.clone();
        let close = close.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            // The element may not survive its action, and Space should pause what follows.
            if matches!(message, Message::Act(_)) {
                player::focus();
            }
            send.emit(message.clone());
            close.emit(());
        });
        html! {
            <button type="button" class="item" {onclick}>
                { label }
                if !commands.is_empty() { <code>{ commands.join("\n") }</code> }
            </button>
        }
    };
    let actions = offer.actions.iter().map(|action| {
        let script = action.commands.join("\n");
        item(&action.label, &action.commands, Message::Act(script))
    });
    html! {
        <Popup key={offer.id.clone()} label={offer.label.clone()} anchor={Some(offer.anchor.clone())} close={close.clone()}>
            { for actions }
            if let Some(why) = &offer.why { <hr />{ item(why, &[], Message::Point(offer.id.clone())) } }
        </Popup>
    }
}
