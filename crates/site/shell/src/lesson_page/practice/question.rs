//! The question of a practice case: what you pick in the picture or by name, and the explanation.

use lesson::Lang;
use lesson::practice::{Input, Step};
use page_model::{Model, Practice, PracticeEvent, Standing, step_id};
use yew::prelude::*;

use crate::components::{button, with_code};
use crate::lesson_page::context::Context;
use crate::lesson_page::inline;
use crate::lesson_page::question::{self, Choice, Form};
use crate::lesson_page::stage::marks::Marks;

/// More choices than this are set side by side.
const LISTED_MAX: usize = 6;

/// The number that the learner has given for each item of a step, if they have answered it.
fn given(model: &Model, step: usize) -> Option<Vec<i64>> {
    let prediction = model
        .own()
        .page_state
        .work
        .predictions
        .get(&step_id(step))?;
    let numbers = prediction.answer.split(';').filter_map(Practice::number);
    Some(numbers.collect())
}

pub(super) fn view(context: &Context) -> Option<Html> {
    let (practice, number, standing) = context.model.practice()?;
    let (case, lang, send) = (&practice.case, context.lang(), &context.send);
    let step = &case.steps[number];
    let is_open = standing == Standing::Open;
    let is_explained = !is_open && !practice.shows_mistake;
    let has_buttons = practice.is_move(step) && is_open;
    let given = given(context.model, number);
    // The goals say what a mistake has missed, and a reason would give the next try away.
    let reasoned = given
        .as_ref()
        .filter(|_| is_explained || case.goals.is_empty());
    let root = context.interface.question.clone();
    let inputs = step.items.iter().enumerate().map(|(at, item)| {
        let draft = &practice.draft[at];
        let given = given.as_ref().map(|it| it.get(at).copied().unwrap_or(0));
        if has_buttons {
            let root = root.clone();
            let onclick = send.reform(move |_| {
                question::keep_focus(&root);
                PracticeEvent::Pick(at)
            });
            return html! { <button type="button" class="btn" {onclick}><span>{ with_code(&item.label) }</span></button> };
        }
        if step.input == Input::Numbers {
            let text = given.map_or(draft.clone(), |it| it.to_string());
            let is_right = Practice::number(&text) == Some(item.value);
            let oninput = question::on_number(send.reform(move |text| PracticeEvent::Type(at, text)));
            return html! {
                <label class="number">
                    <span>{ &item.label }</span>
                    <input type="text" inputmode="numeric" autocomplete="off" size="6" value={text} readonly={!is_open} {oninput} />
                    if is_explained { { if is_right { question::correct(lang) } else { question::right_number(&item.value, lang) } } }
                </label>
            };
        }
        let choice = Choice {
            name: "pick".to_owned(),
            value: at.to_string(),
            label: with_code(&item.label),
            is_checkbox: step.input == Input::Several,
            is_picked: given.map_or(is_open && !draft.is_empty(), |it| it == 1),
            is_right: (!is_open).then_some(item.value == 1 && is_explained),
            is_answered: given.is_some(),
            onchange: context.on(PracticeEvent::Pick(at)),
        };
        choice.view(lang)
    });
    let class = match step.input {
        Input::Numbers => "fields",
        _ if has_buttons => "do",
        _ if step.items.len() > LISTED_MAX || context.model.is_investigating() => "choices in-rows",
        _ => "choices",
    };
    let is_no_number = |text: &String| !text.trim().is_empty() && Practice::number(text).is_none();
    let form = Form {
        question: root.clone(),
        is_open,
        is_complete: (!has_buttons).then(|| practice.values(step).is_some()),
        submit: context.on(PracticeEvent::Check),
        show_me: Some(context.on(PracticeEvent::ShowMe)),
        problem: (practice.draft.iter().any(is_no_number))
            .then(|| lang.say("Enter whole numbers", "请输入整数")),
    };
    let press = |event: PracticeEvent| {
        let root = root.clone();
        send.reform(move |_: MouseEvent| {
            question::keep_focus(&root);
            event.clone()
        })
    };
    Some(html! {
        <div class={classes!("callout", "predict", is_open.then_some("is-open"))} id={step_id(0)} data-step={number.to_string()} ref={root.clone()} tabindex="-1" role="group" aria-labelledby="asked">
            <div class="question">
                <p>{ with_code(&case.given) }</p>
                if !case.code.is_empty() { <pre class="code" tabindex="0"><code>{ &case.code }</code></pre> }
            </div>
            <div class="question" role="status">
                <p id="asked"><b>{ with_code(&step.question) }</b>{ " " }<span class="quiet">{ instruction(step, lang).filter(|_| is_open) }</span></p>
            </div>
            { inline::slot(&step_id(0)) }
            { form.view(html! { <div {class} role="group" aria-labelledby="asked">{ for inputs }</div> }, lang) }
            <div role="status">
                if !is_open {
                    <div class="why">
                        if let Standing::Answered(is_right) = standing { <p>{ question::status_chip(Some(is_right), lang) }</p> }
                        { for reasoned.iter().flat_map(|it| step.reasons(it)).map(|reason| html! { <p>{ with_code(reason) }</p> }) }
                        if let Some(why) = context.model.refused_answer() {
                            <p>{ lang.say("Your answer cannot be carried out: ", "你的答案无法执行：") }{ with_code(why.in_lang(lang)) }{ lang.say(".", "。") }</p>
                        }
                        if is_explained { <p>{ with_code(&step.why) }</p> }
                        if practice.is_repeated {
                            <p class="small quiet">{ lang.say("You have seen this case’s answer before, so it no longer counts.", "你之前已经看过这道题的答案，所以这次不计入成绩。") }</p>
                        } else if practice.is_retried || practice.shows_mistake { <p class="small quiet">{ lang.say("Only your first answer counts.", "只有第一次回答计入成绩。") }</p> }
                    </div>
                } else if number > 0 {
                    <p class="small quiet">{ lang.say("Right. ", "对。") }{ with_code(&case.steps[number - 1].why) }</p>
                }
            </div>
            if practice.shows_mistake {
                <p class="do">
                    { button("btn solid", lang.say("Try again", "再试一次"), press(PracticeEvent::Retry)) }
                    { button("btn", lang.say("Show the right answer", "看正确答案"), press(PracticeEvent::ShowRight)) }
                </p>
            }
        </div>
    })
}

/// The marks of the case's items in the picture.
pub(in crate::lesson_page) fn marks(model: &Model) -> Marks {
    let (practice, number, standing) = model.practice().expect("the caller has seen the case");
    let given = given(model, number).unwrap_or_default();
    let mut objects = Vec::new();
    for (at, item) in practice.case.steps[number].items.iter().enumerate() {
        let mark = match standing {
            Standing::Open if practice.draft[at].is_empty() => "open",
            Standing::Open => "picked",
            // After the outcome, a position or a cursor is no longer what you picked.
            _ if practice.case.steps.len() > 1 || practice.shows_mistake => break,
            _ if item.value == 1 => "right",
            _ if given.get(at) == Some(&1) => "wrong",
            _ => continue,
        };
        objects.extend(item.targets.iter().map(|target| (target.clone(), mark)));
    }
    Marks {
        attribute: "data-pick",
        objects,
    }
}

fn instruction(step: &Step, lang: Lang) -> Option<&'static str> {
    let is_drawn = step.items.iter().any(|item| !item.targets.is_empty());
    match step.input {
        Input::One if is_drawn => {
            Some(lang.say("Pick one, in the picture or below.", "在图里或下面选一个。"))
        }
        Input::Several => Some(lang.say(
            "Pick them all, in the picture or below.",
            "在图里或下面把它们都选上。",
        )),
        Input::Numbers if step.items.iter().any(|item| item.metric.is_some()) => Some(lang.say(
            "Drag in the picture, or type below.",
            "在图里拖动，或在下面输入。",
        )),
        _ => None,
    }
}
