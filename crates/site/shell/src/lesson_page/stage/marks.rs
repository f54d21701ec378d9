//! Marks what a question lets you pick in the picture, and afterwards your pick and the right one.
//!
//! The marks are attributes that an effect sets on the drawing, so no stage has to know about them.

use lesson::{Answer, Block};
use page_model::{FigureEvent, Moment};
use web_sys::Element;
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::{dom, review};

/// The objects to mark.
pub(crate) struct Marks {
    pub attribute: &'static str,
    /// The ID or the key of each object, and the attribute's value.
    pub objects: Vec<(String, &'static str)>,
}

impl Marks {
    pub(crate) fn of(context: &Context) -> Option<Marks> {
        match context.model.practice() {
            Some(_) => Some(review::marks_of_case(context.model)),
            None => Marks::of_outcome(context),
        }
    }

    /// Those of a prediction that was answered by pointing.
    fn of_outcome(context: &Context) -> Option<Marks> {
        let figure = context.model.figure();
        let figure = figure.filter(|it| it.moment == Moment::After)?;
        let state = &context.model.own().page_state;
        let Block::Predict(predict) = state.lesson.block(&figure.block)? else {
            return None;
        };
        let Answer::Point { thing } = &predict.answer else {
            return None;
        };
        let wrong = state
            .work
            .predictions
            .get(&predict.id)
            .filter(|it| !it.right);
        let wrong = wrong.map(|it| (it.answer.clone(), "wrong"));
        Some(Marks {
            attribute: "data-mark",
            objects: wrong
                .into_iter()
                .chain([(thing.clone(), "right")])
                .collect(),
        })
    }

    /// Sets the attribute on the objects of a stage, and returns their elements.
    fn set(&self, stage: &Element) -> Vec<Element> {
        let mut marked = dom::find_all(stage, ".pic :is([data-point], [data-key])");
        marked.retain(|element| {
            let name = element.get_attribute("data-point");
            let name = name.or_else(|| element.get_attribute("data-key"));
            let object = self.objects.iter().find(|it| Some(&it.0) == name.as_ref());
            object.is_some_and(|(_, mark)| element.set_attribute(self.attribute, mark).is_ok())
        });
        marked
    }
}

/// The key to the marks of a prediction's outcome, which also names both items.
pub(crate) fn key(context: &Context) -> Option<Html> {
    let (marks, lang) = (Marks::of_outcome(context)?, context.lang());
    // The outcome may have removed them, or changed their labels.
    let asked = context.page_state.drawing.as_ref()?.start;
    let points = context.stage.points_at(context.session, asked, lang);
    let entries = marks.objects.iter().map(|(id, mark)| {
        let point = points.iter().find(|it| it.id == *id);
        let name = match *mark {
            "wrong" => lang.say("Your answer: ", "你的回答："),
            _ => lang.say("Correct: ", "正确答案："),
        };
        // What follows a label's colon was true before the outcome, which the picture shows now.
        let label = point.map_or(id, |it| &it.label);
        let label = label
            .split_once(lang.say(": ", "："))
            .map_or(&**label, |it| it.0);
        html! { <span data-mark={*mark}>{ name }{ label }</span> }
    });
    Some(html! { <p class="pointing marks" role="status">{ for entries }</p> })
}

/// Sets the marks after each render of the stage, since every frame of a film has other elements.
#[hook]
pub fn use_marks(stage: &NodeRef, marks: Option<Marks>) {
    let stage = stage.clone();
    use_effect(move || {
        let marked = marks
            .zip(stage.cast())
            .map(|(marks, stage)| (marks.set(&stage), marks.attribute));
        move || {
            for (elements, attribute) in marked.iter() {
                // Removing an attribute fails only for an invalid name.
                elements
                    .iter()
                    .for_each(|it| drop(it.remove_attribute(attribute)));
            }
        }
    });
}

/// The click handler of a picture in which an object without an ID can be picked by its key. A
/// selectable object reports its own clicks.
pub(crate) fn on_click(context: &Context) -> Callback<MouseEvent> {
    let send = context.send.clone();
    Callback::from(move |event: MouseEvent| {
        let target: Element = event.target_unchecked_into();
        let object = target
            .closest("[data-pick]:not([data-point])")
            .ok()
            .flatten();
        if let Some(key) = object.and_then(|it| it.get_attribute("data-key")) {
            send.emit(FigureEvent::Point(key));
        }
    })
}
