//! A prediction: a question that the learner answers before seeing the result.

use lesson::{Answer, Block, Grade, Predict, Prose};
use page_model::{Figure, Moment, Prediction, QuestionEvent};
use yew::prelude::*;

use super::{prose, veil};
use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::inline;
use crate::lesson_page::question::{self, Choice, Form};
use crate::lesson_page::session::SharedSession;
use crate::page::Page;
use stage_kit::Selectable;

/// Renders a prediction.
pub(crate) fn view(predict: &Predict, context: &Context) -> Html {
    let page_state = context.page_state;
    let waiting = page_state.playback.pointing.as_deref() == Some(&predict.id);
    html! {
        <PredictView key={predict.id.clone()} id={predict.id.clone()} prediction={page_state.work.predictions.get(&predict.id).cloned()}
            is_revealed={page_state.work.revealed.contains(&predict.id)} is_open={context.awaits(&predict.id)} is_review={page_state.reviewing.is_some()} is_linked={context.model.was_linked(&predict.id)}
            shared={context.shared.clone()} {waiting} asked={page_state.playback.asking.as_deref() == Some(&predict.id)} page={context.page.clone()} send={context.send.clone()} />
    }
}

#[derive(Clone, PartialEq, Properties)]
struct PredictViewProps {
    id: String,
    prediction: Option<Prediction>,
    shared: SharedSession,
    waiting: bool,
    asked: bool,
    /// Whether the learner has asked for the answer without giving one.
    is_revealed: bool,
    /// Whether it veils its answer.
    is_open: bool,
    is_review: bool,
    /// Whether a link shows its figure, even if the reader has not answered it.
    is_linked: bool,
    page: Page,
    send: Sender,
}

#[component]
fn PredictView(props: &PredictViewProps) -> Html {
    let PredictViewProps {
        id,
        prediction,
        page,
        send,
        asked,
        ..
    } = props;
    let Some(Block::Predict(predict)) = page.lesson().block(id) else {
        panic!("the lesson has no prediction `{id}`");
    };
    let lang = page.lang;
    // Those of the question's own moment, so that the text keeps its height wherever the stage is.
    let points = use_memo((), |()| match predict.answer {
        Answer::Point { .. } => {
            let figure = Figure::of(id, Moment::Before);
            let asked = props.shared.own().drawing(&figure, None);
            (props.shared.stage()).points_at(&asked, asked.player.position(), lang)
        }
        _ => Vec::new(),
    });
    // The selected or typed answer, before it is submitted.
    let draft = use_state(String::new);
    let gradable = !draft.trim().is_empty() && predict.grade(&draft) != Grade::NoNumber;
    let root = use_node_ref();
    let heading = format!("{}-question", predict.id);
    let is_explained = prediction.is_some() || props.is_revealed;
    let is_in_lesson = !props.is_review && !page.lesson().laboratory;
    let repeats = is_in_lesson && props.shared.model().repeats_figure(id);
    let veil_controls = (!is_explained && is_in_lesson).then(|| {
        let (root, skipped) = (root.clone(), id.clone());
        let skip = send.reform(move |()| QuestionEvent::Skip(skipped.clone()));
        let keep_focus = Callback::from(move |()| question::keep_focus(&root));
        veil::controls(page.lesson(), id, lang, &skip, &keep_focus)
    });
    let press = |event: fn(String) -> QuestionEvent| {
        let (id, draft, root) = (id.clone(), draft.clone(), root.clone());
        send.reform(move |()| {
            question::keep_focus(&root);
            draft.set(String::new());
            event(id.clone())
        })
    };
    let answer = QuestionEvent::Answer(id.clone(), (*draft).clone());
    let is_no_number = matches!(predict.answer, Answer::Number { .. }) && !draft.trim().is_empty();
    let form = Form {
        question: root.clone(),
        is_open: !is_explained,
        is_complete: Some(gradable),
        submit: send.reform(move |()| answer.clone()),
        show_me: is_in_lesson.then(|| press(QuestionEvent::Reveal)),
        problem: (is_no_number && !gradable).then(|| {
            lang.say(
                "Enter a number, such as 0.25 or 1/4",
                "请输入一个数，例如 0.25 或 1/4",
            )
        }),
    };
    let inputs = html! {
        <fieldset disabled={props.is_revealed && prediction.is_none()} role="presentation">{ answer_input(predict, props, &points, &draft, &heading) }</fieldset>
    };
    let forget = press(QuestionEvent::Forget).reform(drop);
    let name = lang.say("Question", "问题");
    html! {
        <div class={classes!("callout", "predict", asked.then_some("asked"))} id={predict.id.clone()} ref={root} tabindex="-1" role="group" aria-label={name}
            data-open={props.is_open.then_some("")}>
            <div class="tag"><span>{ name }</span>{ question::status_chip(prediction.as_ref().map(|it| it.right), lang) }</div>
            <div id={heading.clone()} class="question">{ prose::blocks(&predict.question, page) }</div>
            if !page.lesson().laboratory && !repeats { { inline::slot(id) } }
            { form.view(inputs, lang) }
            if let Some(controls) = veil_controls { { controls } }
            // A screen reader may skip a status that arrives together with its text.
            <div role="status">
                if let Some(prediction) = prediction {
                    <div class="why">
                        <span class="vh">{ if prediction.right { lang.say("Correct. ", "回答正确。") } else { lang.say("Incorrect. ", "回答不对。") } }</span>
                        { feedback(predict, prediction, page) }{ prose::blocks(&predict.why, page) }
                    </div>
                } else if props.is_revealed {
                    <div class="why">{ right_answer(predict, &points, page) }{ prose::blocks(&predict.why, page) }</div>
                }
            </div>
            if repeats && (is_explained || props.is_linked) { { inline::slot(id) } }
            if prediction.is_some() {
                if !props.is_review { <p class="do">{ button("btn text small", lang.say("Answer again", "重新作答"), forget) }</p> }
            } else if props.is_revealed {
                <p class="do">{ button("btn text small", lang.say("Answer it yourself", "自己作答"), forget) }</p>
            } else {
                <div class="why scriptless">{ right_answer(predict, &points, page) }{ prose::blocks(&predict.why, page) }</div>
            }
        </div>
    }
}

/// The answer for a reader who cannot submit one. An explanation need not repeat it.
fn right_answer(predict: &Predict, points: &[Selectable], page: &Page) -> Html {
    let answer = match &predict.answer {
        Answer::Choice { choices, right } => {
            let choice = choices.iter().find(|choice| choice.id == *right);
            choice
                .map(|choice| prose_line(&choice.text, page))
                .unwrap_or_default()
        }
        Answer::Number { value, unit, .. } => format!("{value} {unit}").trim_end().into(),
        Answer::Point { thing } => {
            let point = points.iter().find(|point| point.id == *thing);
            point.map_or(thing, |point| &point.label).as_str().into()
        }
    };
    html! { <div class="right-answer"><b>{ page.lang.say("Answer: ", "答案：") }</b>{ answer }</div> }
}

fn answer_input(
    predict: &Predict,
    props: &PredictViewProps,
    points: &[Selectable],
    draft: &UseStateHandle<String>,
    heading: &str,
) -> Html {
    let PredictViewProps {
        prediction,
        waiting,
        page,
        send,
        ..
    } = props;
    let lang = page.lang;
    let radios = |options: Vec<(String, Html)>, right: &str| {
        let mine = prediction.as_ref().map(|prediction| &prediction.answer);
        let choices = options.into_iter().map(|(value, label)| {
            let (setter, picked) = (draft.setter(), value.clone());
            let choice = Choice {
                name: predict.id.clone(),
                label,
                is_checkbox: false,
                is_picked: *mine.unwrap_or(draft) == value,
                is_right: mine.map(|_| value == right),
                is_answered: mine.is_some(),
                onchange: Callback::from(move |_| setter.set(picked.clone())),
                value,
            };
            choice.view(lang)
        });
        html! { <div class="choices" role="radiogroup" aria-labelledby={heading.to_string()}>{ for choices }</div> }
    };
    match &predict.answer {
        Answer::Choice { choices, right } => {
            let mut options: Vec<_> = choices
                .iter()
                .map(|choice| (choice.id.clone(), prose_line(&choice.text, page)))
                .collect();
            // An answer from when the question took a typed number.
            let typed = prediction
                .as_ref()
                .filter(|given| choices.iter().all(|choice| choice.id != given.answer));
            options.extend(typed.map(|given| (given.answer.clone(), html! { { &given.answer } })));
            let right = typed
                .filter(|given| given.right)
                .map_or(right, |given| &given.answer);
            radios(options, right)
        }
        Answer::Number { value, unit, .. } => {
            let setter = draft.setter();
            let oninput = question::on_number(Callback::from(move |text| setter.set(text)));
            let given = prediction
                .as_ref()
                .map(|prediction| prediction.answer.clone());
            html! {
                <p class="number">
                    <input type="text" inputmode="decimal" autocomplete="off" aria-labelledby={heading.to_string()} size="12"
                        value={given.clone().unwrap_or_else(|| (**draft).clone())} readonly={given.is_some()} {oninput}
                        data-unsaved={(given.is_none() && !draft.trim().is_empty()).then_some("")} />
                    <span>{ unit }</span>
                    if given.is_some() { { question::right_number(value, lang) } }
                </p>
            }
        }
        Answer::Point { thing } => {
            // A world lists the objects of all its panels. In an ID such as `slot 5`, the first word is their kind.
            let kind = thing.find(' ').map_or("", |at| &thing[..=at]);
            let is_given = |id: &str| prediction.as_ref().is_some_and(|it| it.answer == id);
            let options: Vec<_> = points
                .iter()
                .filter(|point| point.id.starts_with(kind) || is_given(&point.id))
                .map(|point| (point.id.clone(), html! { { &point.label } }))
                .collect();
            let wait = {
                let (id, waiting) = (predict.id.clone(), *waiting);
                send.reform(move |_: MouseEvent| {
                    QuestionEvent::Pointing((!waiting).then(|| id.clone()))
                })
            };
            html! {
                <details class="by-name">
                    <summary>{ match prediction {
                        None if !props.is_revealed => lang.say("Click your answer in the picture, or open this list", "在图中点击你的答案，或者打开这个列表"),
                        _ => lang.say("All options", "全部选项"),
                    } }</summary>
                    { radios(options.clone(), thing) }
                    if prediction.is_none() && !props.is_revealed {
                        <p class="do">
                            <button type="button" class="btn text small" aria-pressed={waiting.to_string()} onclick={wait}>
                                { if *waiting { lang.say("Click it in the picture", "请在图中点击") } else { lang.say("Point at it in the picture", "在图中指出") } }
                            </button>
                        </p>
                    }
                </details>
            }
        }
    }
}

/// The feedback on this choice.
fn feedback(predict: &Predict, prediction: &Prediction, page: &Page) -> Html {
    match &predict.answer {
        Answer::Choice { choices, .. } => choices
            .iter()
            .find(|choice| choice.id == prediction.answer)
            .map(|choice| prose::blocks(&choice.feedback, page))
            .unwrap_or_default(),
        _ => html! {},
    }
}

/// Renders a choice, inline if it is a single paragraph.
fn prose_line(text: &[Prose], page: &Page) -> Html {
    match text {
        [Prose::Paragraph(text)] => prose::inline(text, page),
        text => prose::blocks(text, page),
    }
}
