//! A practice case on its subject's page. See [`crate::site::practice`] for its address.
//!
//! The case becomes a lesson, with a cell for its set-up and a prediction for each step, and the page then shows it as it shows a
//! review. So grading, figures and outcomes are the lessons' own. This module is in the optional part `review`.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::internal::RecordKind;
use lesson::{Answer, Block, Cell, Lesson, Predict, Probe, Staging};
use stage_kit::internal::practice::{Case, Generator, Step};
use yew::prelude::*;

use super::context::Context;
use super::review::{given_answer, keep_answer, replace_address, unsaved_answer};
use super::state::{NotebookState, PageMessage};
use crate::address;
use crate::components::with_code;
use crate::page::{Page, Route, lesson_path};
use crate::site::journal;
use crate::site::practice::{self, CaseId, KINDS, Kind, LEVELS};
use crate::site::review::{Outcome, Sitting};

mod marks;
mod question;

/// The seeds that the page chooses are below this, so that an address is easy to read out.
const SEEDS: f64 = 100_000.0;

thread_local! {
    /// The page's case; `None` if its address names none.
    static OPEN: RefCell<Option<(CaseId, Rc<Case>)>> = const { RefCell::new(None) };
}

/// The ID of a step's prediction.
fn step_id(step: usize) -> String {
    format!("step-{step}")
}

/// An answer as a prediction stores it.
fn written(values: &[i64]) -> String {
    Vec::from_iter(values.iter().map(i64::to_string)).join(";")
}

/// The page with the case that its address names. What the address leaves out is chosen now, and written into it.
pub(super) fn open(page: &Page, generators: &[Generator]) -> (Page, Staging) {
    let query = gloo_utils::window().location().search().unwrap_or_default();
    let mut sitting = Sitting::of_this_page();
    let current = sitting.current();
    let named = address::parameter(&query, "case");
    let asked = current.map(|at| sitting.0[at].question.as_str()).or(named);
    let asked = asked.or(generators.first().map(|it| it.kind));
    let (log, seed) = (
        journal::answers(practice::ID),
        js_sys::Math::random() * SEEDS,
    );
    let id = asked.and_then(|asked| CaseId::parse(asked, &log, seed as u32));
    let generator = id.and_then(|id| generators.iter().find(|it| it.kind == id.kind.name));
    let Some((id, generator)) = id.zip(generator) else {
        return (page.clone(), Staging::default());
    };
    let address = match current {
        Some(at) => {
            sitting.0[at].question = id.to_string();
            page.link(&sitting.path(&page.summary))
        }
        None => format!("?case={id}"),
    };
    let answer = given_answer();
    replace_address(&address);
    if let Some(answer) = answer {
        keep_answer(&answer);
    }
    let case = generator.case(id.level, id.seed, page.lang);
    let lesson = Rc::new(as_lesson(&case, page.lesson()));
    let staging = Staging::with_panel(&lesson, case.panel);
    OPEN.set(Some((id, Rc::new(case))));
    let place = Route::Lesson { lesson };
    (
        Page {
            place,
            ..page.clone()
        },
        staging,
    )
}

fn as_lesson(case: &Case, placeholder: &Lesson) -> Lesson {
    let mut lesson = placeholder.with_seed(Case::SEED);
    let mut commands = &case.setup;
    for (number, step) in case.steps.iter().enumerate() {
        lesson.blocks.push(Block::Cell(Cell {
            id: format!("before-{number}"),
            line: 0,
            language: lesson.world.clone(),
            input: commands.clone(),
            output: None,
            whole: false,
        }));
        lesson.blocks.push(Block::Predict(Predict {
            id: step_id(number),
            line: 0,
            question: Vec::new(),
            answer: Answer::Choice {
                choices: Vec::new(),
                right: written(&step.answer()),
            },
            probes: vec![Probe {
                line: 0,
                command: step.probe.clone(),
                prints: None,
            }],
            at: None,
            look: None,
            why: Vec::new(),
        }));
        commands = &step.probe;
    }
    lesson
}

/// Asks the first step, and repeats the answers that the address holds after a reload.
pub(super) fn start(send: &Callback<PageMessage>) {
    send.emit(PageMessage::Review(step_id(0)));
    for (step, answer) in given_answer()
        .iter()
        .flat_map(|it| it.split(' '))
        .enumerate()
    {
        send.emit(PageMessage::Answer(step_id(step), answer.to_owned()));
    }
}

/// How far the learner has got.
#[derive(Clone, PartialEq)]
struct Standing {
    /// The step that is asked, or at which the case has ended.
    step: usize,
    /// The answers so far.
    answers: Vec<String>,
    /// "Show me" counts as skipped.
    outcome: Option<Outcome>,
}

impl Standing {
    fn of(case: &Case, state: &NotebookState) -> Standing {
        let mut answers = Vec::new();
        for step in 0..case.steps.len() {
            let given = state.predictions.get(&step_id(step));
            answers.extend(given.map(|it| it.answer.clone()));
            let outcome = match given.map(|it| it.right) {
                Some(true) if step + 1 < case.steps.len() => continue,
                Some(true) => Some(Outcome::Right),
                Some(false) => Some(Outcome::Wrong),
                None => state
                    .revealed
                    .contains(&step_id(step))
                    .then_some(Outcome::Skipped),
            };
            return Standing {
                step,
                answers,
                outcome,
            };
        }
        unreachable!("a case has a step")
    }

    fn asked<'a>(&self, case: &'a Case) -> &'a Step {
        &case.steps[self.step]
    }

    /// Puts the result of a case that has ended into the address, and into the journal unless that has one. Returns false if the storage
    /// refuses it.
    fn record(&self, id: CaseId) -> bool {
        let kind = match self.outcome {
            Some(Outcome::Right) => RecordKind::ReviewRight,
            Some(Outcome::Wrong) => RecordKind::ReviewWrong,
            _ => return true,
        };
        if given_answer().is_some() {
            return true;
        }
        let answers = self.answers.join(" ");
        keep_answer(&answers);
        id.is_answered(&journal::answers(practice::ID))
            || journal::record(practice::ID, kind, id.kind.name, &format!("{id} {answers}"))
    }
}

/// The player's keys, once the case has ended. Before that they would step into the answer.
pub(super) fn keys(
    context: &Context,
    onkeydown: Callback<KeyboardEvent>,
) -> Callback<KeyboardEvent> {
    let shared = context.shared.clone();
    Callback::from(move |event| {
        if shared.picker().is_none() {
            onkeydown.emit(event);
        }
    })
}

/// The text beside the picture.
pub(super) fn view(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let all = html! { <a href={page.link(practice::PATH)}>{ *lang.of(&practice::TITLE) }</a> };
    let Some((id, case)) = OPEN.with_borrow(Clone::clone) else {
        return html! {
            <article class="prose">
                <h1>{ all }</h1>
                <p>{ lang.say(
                    "This address names no case that this page can make. It is damaged, or comes from a newer release.",
                    "这个页面生成不了地址里的题目：地址已损坏，或者来自更新的版本。",
                ) }</p>
                <p class="do">
                    { for KINDS.iter().filter(|it| it.world == page.lesson().world).map(|kind| html! {
                        <a class="btn" href={page.link(&kind.path())}>{ *lang.of(&kind.title) }</a>
                    }) }
                </p>
            </article>
        };
    };
    let (standing, sitting, level) = (
        Standing::of(&case, context.notebook_state),
        Sitting::of_this_page(),
        id.level,
    );
    let place = sitting.current().map(|at| {
        let (number, count) = (at + 1, sitting.0.len());
        lesson::say!(
            lang,
            " · {number} of {count}",
            " · 第 {number} 题，共 {count} 题"
        )
    });
    let on_end = {
        let interface = context.interface.clone();
        Callback::from(move |standing: Standing| {
            if !standing.record(id) {
                interface.change(|layout| layout.is_answer_unsaved = true);
            }
        })
    };
    html! {
        <article class="prose">
            <p class="no">{ all }{ place }{ lesson::say!(lang, " · level {level} of {LEVELS}", " · 难度 {level}/{LEVELS}") }</p>
            <h1>{ *lang.of(&id.kind.title) }</h1>
            <question::Question case={case.clone()} standing={standing.clone()} {lang} shared={context.shared.clone()} send={context.send.clone()} {on_end} />
            if context.layout.is_answer_unsaved { { unsaved_answer(lang) } }
            { ways_on(page, id, &case, standing.outcome, &sitting) }
            if sitting.0.is_empty() { { for_a_class(page, id) } }
        </article>
    }
}

fn ways_on(
    page: &Page,
    id: CaseId,
    case: &Case,
    outcome: Option<Outcome>,
    sitting: &Sitting,
) -> Html {
    let lang = page.lang;
    let after = sitting.after(outcome.unwrap_or(Outcome::Skipped));
    let (next, label) = match (sitting.current(), after.current()) {
        (None, _) => (id.kind.path(), lang.say("Next case", "下一题")),
        (_, Some(_)) => (
            after.path(&page.summary),
            lang.say("Next question", "下一题"),
        ),
        (_, None) => (
            after.path(&page.summary),
            lang.say("See the results", "查看结果"),
        ),
    };
    let (class, label) = outcome.map_or(
        ("btn text", lang.say("Skip this case", "跳过这一题")),
        |_| ("btn solid", label),
    );
    let is_sibling =
        |it: &&Kind| it.world == id.kind.world && *it != id.kind && sitting.0.is_empty();
    let (lesson, section) = case.taught_in;
    let title = page.summary.title_of(lesson).map(|title| lang.of(title));
    html! {
        <p class="do review-next">
            <a {class} href={page.link(&next)}>{ label }</a>
            if let Some(other) = KINDS.iter().find(is_sibling) { <a class="btn text" href={page.link(&other.path())}>{ *lang.of(&other.title) }</a> }
            <a class="btn text" href={page.link(&format!("{}#section-{section}", lesson_path(lesson)))} target="_blank">
                { lang.say("Lesson: ", "课文：") }{ title.map(|title| with_code(title)) }
                <span class="vh">{ lang.say(" (new tab)", "（新标签页）") }</span>
            </a>
        </p>
    }
}

fn for_a_class(page: &Page, id: CaseId) -> Html {
    let lang = page.lang;
    html! {
        <details class="lead-up no-print">
            <summary>{ lang.say("For a class", "布置给全班") }</summary>
            <p>
                { lang.say("This page’s address gives everyone this case; copy it before you answer. For five that get harder, copy ", "这个页面的地址对所有人都是这一题，请在作答之前复制。要布置由易到难的五道题，请复制") }
                <a href={page.link(&id.for_a_class().path(&page.summary))}>{ lang.say("this link", "这个链接") }</a>{ lang.say(".", "。") }
            </p>
        </details>
    }
}
