//! What a click or a key press on an element of the picture does: it answers an open question, or offers the element's actions.

use std::rc::Rc;

use lesson::{Answer, Block};
use page_model::{FigureEvent, PageEvent, PlayerEvent, QuestionEvent};
use stage_kit::{Action, View};
use web_sys::Element;
use yew::prelude::*;

use super::pointing;
use crate::lesson_page::context::Context;
use crate::lesson_page::player;
use crate::lesson_page::player::popup::Popup;
use crate::lesson_page::session::SharedSession;
use crate::strings::Lang;

/// The menu of an element.
#[derive(PartialEq)]
pub(crate) struct Offer {
    id: String,
    label: String,
    /// The names and values of a small table.
    fields: Vec<(String, String)>,
    actions: Vec<Action>,
    /// The question that the drawer would answer.
    why: Option<String>,
    /// The element that was touched.
    anchor: Element,
    /// What choosing an action does, if the menu is a playground's control.
    choose: Option<Callback<String>>,
}

impl Offer {
    /// The menu of a playground's control. `choose` gets the commands of an action.
    pub(crate) fn of_control(
        anchor: Element,
        actions: Vec<Action>,
        choose: Callback<String>,
    ) -> Offer {
        let label = anchor.text_content().unwrap_or_default();
        Offer {
            id: label.clone(),
            label,
            fields: Vec::new(),
            actions,
            why: None,
            anchor,
            choose: Some(choose),
        }
    }
}

pub(crate) enum Response {
    Send(PageEvent),
    Offer(Offer),
}

/// The response to touching the element `id`. Without actions or fields, the drawer explains it at once.
pub(crate) fn respond(shared: &SharedSession, id: String, lang: Lang) -> Response {
    if let Some(question) = open_question(shared) {
        return Response::Send(QuestionEvent::Answer(question, id).into());
    }
    let actions = actions(shared, &id, lang);
    if let [only] = &actions[..]
        && only.is_immediate()
    {
        return Response::Send(FigureEvent::Touch(only.commands.join("\n")).into());
    }
    let fields = shared.stage().fields(&shared.shown(), &id, lang);
    let Some(anchor) = element(&id).filter(|_| !actions.is_empty() || !fields.is_empty()) else {
        return Response::Send(PlayerEvent::Explain(id).into());
    };
    let why = shared.stage().why(&shared.shown(), &id, lang);
    Response::Offer(Offer {
        label: anchor.get_attribute("aria-label").unwrap_or_default(),
        why: why.map(|why| why.question),
        id,
        fields,
        actions,
        anchor,
        choose: None,
    })
}

/// What the picture offers to do to an element.
fn actions(shared: &SharedSession, id: &str, lang: Lang) -> Vec<Action> {
    let model = shared.model();
    let (state, run) = (&model.shown().page_state, &model.shown().player);
    // An action would be ambiguous between two runs.
    if state.playback.beside.is_some() {
        return Vec::new();
    }
    let mut actions = match model.follow_up_len() {
        0 => shared.stage().actions(run.world(), id, lang),
        later => {
            let world = run.world_at(run.current(), run.len().saturating_sub(later));
            shared.stage().actions(&*world, id, lang)
        }
    };
    if model.supplies_time() {
        actions = actions.into_iter().map(Action::without_time).collect();
    }
    actions.retain(|action| model.allows(&action.commands.join("\n")));
    actions
}

/// Rings the object that the lesson names with `invite=`. `occasion` changes with the picture, and is `None` while that should
/// have no ring.
#[hook]
pub(crate) fn use_hint(context: &Context<'_>, occasion: Option<(Option<usize>, View)>) {
    let invited = context.session.staging().invited().map(str::to_owned);
    use_effect_with(occasion, move |occasion| {
        let hinted = invited.filter(|_| occasion.is_some());
        let hinted = hinted.and_then(|id| element(&id));
        // These calls fail only for an invalid name.
        let _ = hinted.as_ref().map(|it| it.set_attribute("data-hint", ""));
        move || drop(hinted.map(|it| it.remove_attribute("data-hint")))
    });
}

/// The pointing question that a click answers: the one that the learner chose to point at, or else the next one of the
/// lesson, once they can see it and the picture shows its answer.
fn open_question(shared: &SharedSession) -> Option<String> {
    let model = shared.model();
    let (own, session) = (model.own(), model.shown());
    let state = &own.page_state;
    if let Some(pointing) = &session.page_state.playback.pointing {
        return Some(pointing.clone());
    }
    let is_open = |id: &String| match state.lesson.block(id) {
        _ if own.is_explained(id) || model.staged_challenge().is_some() => false,
        Some(Block::Predict(predict)) => {
            matches!(&predict.answer, Answer::Point { thing } if element(thing).is_some() && is_on_screen(id))
        }
        _ => false,
    };
    if model.is_inline() {
        return Some(model.live_slot()).filter(is_open);
    }
    // At the top of a lesson, a click follows the lead's invitation, even if a tall window shows a question too.
    let is_at_lead = state.reviewing.is_none()
        && !state.lesson.laboratory
        && gloo::utils::window().scroll_y().is_ok_and(|it| it <= 0.0);
    let questions = session.open_questions().into_iter();
    questions.filter(|_| !is_at_lead).find(is_open)
}

/// Whether the first lines of a block are in the window.
fn is_on_screen(id: &str) -> bool {
    /// The height of a question's heading and first line, in pixels.
    const OPENING: f64 = 72.0;
    let document = gloo::utils::document();
    let Some(block) = document.get_element_by_id(id) else {
        return false;
    };
    let bounds = block.get_bounding_client_rect();
    let window_height = f64::from(gloo::utils::document_element().client_height());
    bounds.top() + OPENING < window_height && bounds.bottom() - OPENING > 0.0
}

/// The element with this ID in the picture. If there are several, the one that has the focus.
fn element(id: &str) -> Option<Element> {
    let focused = gloo::utils::document().active_element();
    let mut candidates = focused.into_iter().chain(pointing::elements());
    candidates.find(|element: &Element| element.get_attribute("data-point").as_deref() == Some(id))
}

/// The menu: each action with its commands, the element's fields, and the question.
pub(crate) fn menu(context: &Context, offer: &Rc<Offer>) -> Html {
    let close = context.interface.on(|layout| layout.popup = None);
    let item = |label: &str, commands: &[String], act: Callback<()>| {
        let close = close.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            act.emit(());
            close.emit(());
        });
        html! {
            <button type="button" class="item" {onclick}>
                { label }
                if !commands.is_empty() { <code>{ listed(commands) }</code> }
            </button>
        }
    };
    let choose = offer.choose.clone().unwrap_or_else(|| {
        context.send.reform(|script| {
            // The element may not survive its action, and Space should pause what follows.
            player::focus();
            FigureEvent::Touch(script)
        })
    });
    let actions = offer.actions.iter().map(|action| {
        let script = action.commands.join("\n");
        item(
            &action.label,
            &action.commands,
            choose.reform(move |()| script.clone()),
        )
    });
    html! {
        <Popup key={offer.id.clone()} label={offer.label.clone()} anchor={Some(offer.anchor.clone())} close={close.clone()}>
            { for actions }
            if !offer.fields.is_empty() {
                if !offer.actions.is_empty() { <hr /> }
                <table class="fields-table">
                    { for offer.fields.iter().map(|(name, value)| html! { <tr><th scope="row">{ name }</th><td>{ value }</td></tr> }) }
                </table>
            }
            if let Some(why) = &offer.why { <hr />{ item(why, &[], context.on(PlayerEvent::Explain(offer.id.clone()))) } }
        </Popup>
    }
}

/// An action's commands. Of a long script, the first says what it does, and the rest rebuild the scene.
fn listed(commands: &[String]) -> String {
    match commands {
        // Each item of the menu would repeat a pasted text.
        [only] if only.len() > 48 => String::new(),
        [first, _, _, _, ..] => format!("{first} …"),
        _ => commands.join("\n"),
    }
}
