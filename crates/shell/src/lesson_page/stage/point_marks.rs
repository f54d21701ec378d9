//! After a prediction was answered by pointing, marks the chosen and the right item in its outcome.
//!
//! The marks are attributes that an effect sets on the drawing, so no stage has to know about them.

use lesson::{Answer, Block};
use stage_kit::View;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::state::Moment;

/// The items to mark.
#[derive(Clone, PartialEq)]
pub(crate) struct Marks {
    /// The position at which the question was asked.
    asked: usize,
    right: String,
    /// The learner's answer, unless it was right.
    wrong: Option<String>,
}

impl Marks {
    pub(crate) fn of(context: &Context) -> Option<Marks> {
        let figure = context
            .shared
            .figure()
            .filter(|it| it.moment == Moment::After)?;
        let own = context.shared.borrow();
        let state = own.notebook_state();
        let Block::Predict(predict) = state.lesson.block(&figure.block)? else {
            return None;
        };
        let Answer::Point { thing } = &predict.answer else {
            return None;
        };
        let wrong = state.predictions.get(&predict.id).filter(|it| !it.right);
        Some(Marks {
            asked: context.notebook_state.drawing.as_ref()?.start,
            right: thing.clone(),
            wrong: wrong.map(|it| it.answer.clone()),
        })
    }

    /// The key to the marks, which also names both items.
    pub(crate) fn banner(&self, context: &Context) -> Html {
        let lang = context.lang();
        // The outcome may have removed them, or changed their labels.
        let points = context.session.points_at(self.asked, lang);
        let label = |id: &String| {
            let point = points.iter().find(|it| it.id == *id);
            point.map_or(id, |it| &it.label).clone()
        };
        html! {
            <p class="pointing marks" role="status">
                if let Some(wrong) = &self.wrong { <span data-mark="wrong">{ lang.say("Your answer: ", "你的回答：") }{ label(wrong) }</span> }
                <span data-mark="right">{ lang.say("Correct: ", "正确答案：") }{ label(&self.right) }</span>
            </p>
        }
    }
}

/// Sets the attribute `data-mark` on the marked items. `drawing` is what the drawing changes with at one position: the run
/// beside this one, the view, and the frame of a film.
#[hook]
pub fn use_marks(
    stage: &NodeRef,
    marks: Option<Marks>,
    drawing: (Option<usize>, View, Option<usize>),
) {
    let stage = stage.clone();
    use_effect_with((marks, drawing), move |(marks, _)| {
        let marked = marks
            .as_ref()
            .and_then(|marks| mark(&stage, marks))
            .unwrap_or_default();
        move || {
            for item in marked {
                // Removing an attribute fails only for an invalid name.
                let _ = item.remove_attribute("data-mark");
            }
        }
    });
}

fn mark(stage: &NodeRef, marks: &Marks) -> Option<Vec<Element>> {
    let picture = stage.cast::<Element>()?.query_selector(".pic").ok()??;
    let items = picture.query_selector_all("[data-point]").ok()?;
    let items = (0..items.length()).filter_map(|at| items.item(at)?.dyn_into().ok());
    let marked = items.filter(|item: &Element| {
        let mark = match item.get_attribute("data-point") {
            Some(id) if id == marks.right => "right",
            id if id == marks.wrong => "wrong",
            _ => return false,
        };
        item.set_attribute("data-mark", mark).is_ok()
    });
    Some(marked.collect())
}
