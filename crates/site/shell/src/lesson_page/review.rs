//! One question of a review, on its lesson's page: the optional part `review`. See [`crate::site::review`].
//!
//! The page opens none of the learner's saved work and saves none, so the question gets the lesson's own run, at the moment that
//! it is about.

use lesson::{Block, Deferred, Lang, Lesson, Prose, RecordKind, say, without_trailing_punctuation};
use page_model::{
    CellEvent, Model, Practice, PracticeEvent, Prediction, QuestionEvent, link_practice,
};
use stage_kit::practice::Generator;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::article::{predict, prose};
use super::context::Context;
use super::dispatch::Sender;
use super::session::SharedSession;
use super::stage::marks::Marks;
use super::{practice, stage};
use crate::components::button;
use crate::page::Page;
use crate::site::journal;
use crate::site::practice::is_practice;
use crate::site::review::{Outcome, Sitting, is_about_its_picture};
use crate::{address, frame};

/// Follows the sitting in the address, once its current question is answered.
const ANSWER: &str = "answer";

/// Follows an answer that ends with punctuation, which would otherwise be taken for a sentence's.
const END: &str = "end";

#[derive(Clone, Copy)]
struct Code {
    start: fn(&SharedSession, &Sender),
    record: fn(&str, &str, &Prediction) -> bool,
    keep_answer: fn(&str),
    record_case: fn(&Practice, &str, Option<bool>) -> bool,
    marks_of_case: fn(&Model) -> Marks,
    view: fn(&Context, &str, Callback<KeyboardEvent>) -> Html,
    #[cfg_attr(
        not(all(target_arch = "wasm32", feature = "csr")),
        expect(dead_code, reason = "only a browser has an address")
    )]
    open_case: fn(&Page, &[Generator]) -> practice::Opened,
    #[cfg(all(target_arch = "wasm32", feature = "csr"))]
    render: crate::app::browser::Start,
}

const FUNCTIONS: Code = Code {
    start,
    record: record_once,
    keep_answer,
    record_case: practice::record,
    marks_of_case: practice::question::marks,
    view: layout,
    open_case: practice::open,
    #[cfg(all(target_arch = "wasm32", feature = "csr"))]
    render: crate::app::browser::Start::RENDER,
};

static CODE: Deferred<Code> = Deferred::new(FUNCTIONS);

/// The entry point of the optional part `review`.
pub fn link_review() {
    CODE.link(FUNCTIONS);
    link_practice();
}

fn code() -> Code {
    CODE.get()
        .expect("a review loads its part before it starts")
}

/// Switches a review's page to its question after hydration.
#[hook]
pub(super) fn use_review(context: &Context<'_>) {
    let (shared, send) = (context.shared.clone(), context.send.clone());
    use_effect_with((), move |()| {
        if frame::is_review() {
            (code().start)(&shared, &send);
        }
    });
}

/// Gives a practice page the case in its address, and loads that case's panel. The pre-rendered page has no case, so it is replaced.
#[cfg(all(target_arch = "wasm32", feature = "csr"))]
pub(crate) async fn open_case(
    page: &Page,
    generators: &[Generator],
) -> (
    Page,
    lesson::Staging,
    Option<Practice>,
    crate::app::browser::Start,
) {
    let (page, staging, practice) = (code().open_case)(page, generators);
    let panels = staging.blocks().first().map_or(&[][..], |it| &it.panels);
    for part in stage::drawings::missing_parts(&page.lesson().world, panels) {
        // If this fails, the stage tries again, and reports it.
        crate::optional::load(&part).await;
    }
    (page, staging, practice, code().render)
}

/// Adds an answer to its lesson's log. Returns false if the storage refuses it.
pub(super) fn record(lesson: &str, id: &str, prediction: &Prediction) -> bool {
    (code().record)(lesson, id, prediction)
}

/// Writes a practice case's moves into the address.
pub(super) fn keep_moves(moves: &str) {
    (code().keep_answer)(moves);
}

/// Adds the moves that have ended a case to the journal. Returns false if the storage refuses them.
pub(super) fn record_case(shared: &SharedSession, moves: &str, is_right: Option<bool>) -> bool {
    let model = shared.model();
    (model.practice()).is_none_or(|(case, ..)| (code().record_case)(case, moves, is_right))
}

/// The marks of a case's items in the picture.
pub(super) fn marks_of_case(model: &Model) -> Marks {
    (code().marks_of_case)(model)
}

/// Everything below the page header.
pub(super) fn view(context: &Context, id: &str, onkeydown: Callback<KeyboardEvent>) -> Html {
    (code().view)(context, id, onkeydown)
}

fn start(shared: &SharedSession, send: &Sender) {
    let lesson = shared.own().page_state.lesson.clone();
    if is_practice(&lesson) {
        return send.emit(PracticeEvent::Begin(given_answer().unwrap_or_default()));
    }
    let id = question(&lesson.id);
    send.emit(QuestionEvent::Review(id.clone()));
    if let Some(answer) = given_answer() {
        send.emit(QuestionEvent::Answer(id, answer));
    }
}

/// The answer that this page's address holds, after a reload or the Back button.
pub(super) fn given_answer() -> Option<String> {
    let query = gloo::utils::window().location().search().ok()?;
    // A program that adds a parameter may encode the spaces again.
    let encoded = answer_in(&query)?.replace('+', " ");
    Some(js_sys::decode_uri_component(&encoded).ok()?.into())
}

/// The answer in a query, percent-encoded.
fn answer_in(query: &str) -> Option<&str> {
    let exact = address::exact_parameter(query, ANSWER)?;
    // Earlier releases did not mark the end, and a percent sign changes a number's value.
    if address::parameter(query, END).is_some() || exact.ends_with("%25") {
        return Some(exact);
    }
    Some(without_trailing_punctuation(exact))
}

/// A query with a percent-encoded answer, in place of any that it has.
fn with_answer(query: &str, encoded: &str) -> String {
    let query = query.split(&format!("&{ANSWER}=")).next().unwrap_or(query);
    if without_trailing_punctuation(encoded) == encoded {
        format!("{query}&{ANSWER}={encoded}")
    } else {
        format!("{query}&{ANSWER}={encoded}&{END}=1")
    }
}

/// Puts the answer into the address too, so that it stays the only one.
fn record_once(lesson: &str, id: &str, prediction: &Prediction) -> bool {
    if given_answer().is_some() {
        return true;
    }
    keep_answer(&prediction.answer);
    let kind = if prediction.right {
        RecordKind::ReviewRight
    } else {
        RecordKind::ReviewWrong
    };
    journal::record(lesson, kind, id, &prediction.answer)
}

/// Puts an answer into the address.
pub(super) fn keep_answer(answer: &str) {
    let query = gloo::utils::window()
        .location()
        .search()
        .unwrap_or_default();
    let answer = String::from(js_sys::encode_uri_component(answer));
    replace_address(&with_answer(&query, &answer));
}

pub(super) fn replace_address(address: &str) {
    if let Ok(history) = gloo::utils::window().history() {
        // If the browser refuses, a reload asks again.
        let _ = history.replace_state_with_url(&JsValue::NULL, "", Some(address));
    }
}

/// The id of the question that the address asks for; empty if that is not one of this lesson's.
fn question(lesson: &str) -> String {
    let sitting = Sitting::of_this_page();
    let item = sitting.current().map(|current| &sitting.0[current]);
    let item = item.filter(|item| item.lesson == lesson);
    item.map(|item| item.question.clone()).unwrap_or_default()
}

fn layout(context: &Context, id: &str, onkeydown: Callback<KeyboardEvent>) -> Html {
    let (lesson, lang) = (&context.page_state.lesson, context.lang());
    if is_practice(lesson) {
        let investigating = context.model.is_investigating().then_some("investigating");
        return html! {
            <main id="main" class={classes!("lesson", "review", "practising", investigating)} tabindex="-1">
                { practice::view(context) }
                { stage::view(context, practice::keys(context, onkeydown)) }
                <FocusMain />
            </main>
        };
    }
    let sitting = Sitting::of_this_page();
    let count = sitting.0.len();
    let number = sitting.current().map_or(count, |current| current + 1);
    let heading = match count {
        0 => lang.say("Review", "复习").to_owned(),
        _ => say!(
            lang,
            "Review · question {number} of {count}",
            "复习 · 第 {number} 题，共 {count} 题"
        ),
    };
    let question = match lesson.block(id) {
        Some(Block::Predict(question)) => predict::view(question, context),
        _ if count == 0 => {
            html! { <p>{ lang.say("This review’s address is damaged, so it names no question.", "这个复习地址已损坏，里面没有题目。") }</p> }
        }
        _ => {
            html! { <p>{ lang.say("This lesson no longer has that question.", "这一课已经没有这个问题了。") }</p> }
        }
    };
    // The answer plays the question's own case, so from then on the picture is about it.
    let is_answered = context.page_state.work.predictions.get(id).is_some();
    let is_other_case = !is_answered && !is_about_its_picture(lesson, id);
    html! {
        <main id="main" class={classes!("lesson", "review", is_other_case.then_some("other-case"))} tabindex="-1">
            <article class="prose">
                <p class="no">{ heading }</p>
                <h1>{ &lesson.title }</h1>
                { question }
                if context.layout.is_answer_unsaved { { unsaved_answer(lang) } }
                { ways_on(context, id, &sitting) }
                { lead_up(context, id, is_other_case) }
            </article>
            { stage::view(context, onkeydown) }
            <FocusMain />
        </main>
    }
}

pub(super) fn unsaved_answer(lang: Lang) -> Html {
    html! {
        <p class="about-work" role="alert">{ lang.say(
            "This browser cannot save your answer: its storage is full or disabled. You can go on, but your schedule will not change.",
            "浏览器无法保存你的回答：存储已满或被关闭。你可以继续复习，但复习计划不会更新。",
        ) }</p>
    }
}

/// Moves the focus past the header. Each question is a new page, so you would otherwise tab through it every time.
#[component]
fn FocusMain() -> Html {
    use_effect_with((), |()| {
        if let Some(main) = gloo::utils::document().get_element_by_id("main") {
            // Only an element that cannot take the focus fails.
            let _ = main.unchecked_into::<HtmlElement>().focus();
        }
    });
    html! {}
}

/// The links to the next question, to the lesson and to the results.
fn ways_on(context: &Context, id: &str, sitting: &Sitting) -> Html {
    let (page, lang, state) = (context.page, context.lang(), context.page_state);
    let outcome = match state.work.predictions.get(id) {
        Some(prediction) if prediction.right => Outcome::Right,
        Some(_) => Outcome::Wrong,
        None => Outcome::Skipped,
    };
    let next = sitting.after(outcome);
    let is_answered = outcome != Outcome::Skipped;
    let (class, label) = match next.current() {
        _ if !is_answered => ("btn text", lang.say("Skip this question", "跳过这一题")),
        Some(_) => ("btn solid", lang.say("Next question", "下一题")),
        None => ("btn solid", lang.say("See the results", "查看结果")),
    };
    let ended = if is_answered { &next } else { sitting }.clone().ended();
    let cell = next_cell(&state.lesson, id).filter(|_| is_answered);
    html! {
        <p class="do review-next">
            <a {class} href={page.link(&next.path(&page.summary))}>{ label }</a>
            if let Some(cell) = cell { { button("btn", lang.say("Run the next step", "运行下一步"), context.on(CellEvent::Run(cell))) } }
            if is_answered {
                <a class="btn text" href={format!("./#{id}")} target="_blank">
                    { lang.say("Reread it in the lesson", "回到课文重读") }
                    <span class="vh">{ lang.say(" (new tab)", "（新标签页）") }</span>
                </a>
            }
            if next.current().is_some() { <a class="btn text quiet" href={page.link(&ended.path(&page.summary))}>{ lang.say("Stop here", "到此为止") }</a> }
        </p>
    }
}

/// The index of the cell that follows a question in its section.
fn next_cell(lesson: &Lesson, id: &str) -> Option<usize> {
    let below = lesson
        .blocks
        .iter()
        .skip_while(|block| block.id() != Some(id));
    let mut section =
        below.take_while(|block| !matches!(block, Block::Prose(Prose::Heading { .. })));
    let cell = section.find(|block| matches!(block, Block::Cell(_)))?;
    lesson
        .cells()
        .position(|other| Some(other.id.as_str()) == cell.id())
}

/// What the lesson shows just before the question: the commands of the latest cell, and the paragraphs around them.
///
/// If the question has a case of its own, that cell's picture could suggest a wrong answer. The
/// style sheet then shows it only while this is open.
fn lead_up(context: &Context, id: &str, is_other_case: bool) -> Html {
    let blocks = &context.page_state.lesson.blocks;
    let Some(end) = blocks.iter().position(|block| block.id() == Some(id)) else {
        return html! {};
    };
    let is_cell = |block: &Block| matches!(block, Block::Cell(_));
    let cell = blocks[..end].iter().rposition(is_cell).unwrap_or(0);
    let block = |block: &Block| match block {
        Block::Cell(cell) => Some(
            html! { <pre class="code" tabindex="0"><code>{ cell.input.trim_end() }</code></pre> },
        ),
        Block::Prose(Prose::Heading { .. }) => None,
        Block::Prose(text) => Some(prose::view(text, context.page)),
        _ => None,
    };
    html! {
        <details class="lead-up">
            <summary>{ context.lang().say("What led here", "前面发生了什么") }</summary>
            if is_other_case {
                <p class="small quiet">{ context.lang().say(
                    "The picture shows this earlier step. The question is about a new case, so rely on its words.",
                    "图里是前面的这一步。这道题讨论的是一个新的情形，请以题目的描述为准。",
                ) }</p>
            }
            { for blocks[cell.saturating_sub(1)..end].iter().filter_map(block) }
        </details>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_answer_survives_mail_and_chat_with_its_own_punctuation() {
        for answer in ["few", "0%3B1%202", "", "22.4%25", "f(x)", "%E5%A4%A9"] {
            for added in address::tests::ADDED {
                let query = with_answer("?review=wheel.slot).", answer) + added;
                assert_eq!(answer_in(&query), Some(answer), "{query}");
            }
        }
        assert_eq!(answer_in("?review=a.b&answer=22.4%25"), Some("22.4%25"));
        assert_eq!(answer_in("?review=a.b"), None);
        assert_eq!(
            with_answer("?case=a&answer=1)&end=1", "2"),
            "?case=a&answer=2"
        );
    }
}
