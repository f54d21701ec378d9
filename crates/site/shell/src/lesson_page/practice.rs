//! A practice case on its subject's page. See [`crate::site::practice`] for its address.
//!
//! The model turns the case into a lesson, which the page shows as it shows a review. This module is in the optional part `review`.

use std::rc::Rc;

use lesson::practice::Generator;
use lesson::{RecordKind, Staging, say};
use page_model::{Practice, Standing};
use yew::prelude::*;

use super::context::Context;
use super::review::{given_answer, keep_answer, replace_address, unsaved_answer};
use crate::address;
use crate::components::with_code;
use crate::page::{Page, Route, lesson_path};
use crate::site::core_lessons::{ALGORITHM_NAMES, ALGORITHM_PATHS};
use crate::site::journal;
use crate::site::practice::{self, CaseId, KINDS, Kind, LEVELS};
use crate::site::review::{Outcome, Sitting};

pub(super) mod question;

/// The seeds that the page chooses are below this, so that an address is easy to read out.
const SEEDS: f64 = 100_000.0;

/// A page with its case, if its address names one.
pub(super) type Opened = (Page, Staging, Option<Practice>);

/// The page with the case that its address names. What the address leaves out is chosen now, and written into it.
pub(super) fn open(page: &Page, generators: &[Generator]) -> Opened {
    let query = gloo::utils::window()
        .location()
        .search()
        .unwrap_or_default();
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
    let generator = id.and_then(|id| generators.iter().find(|it| it.kind == id.generator()));
    let Some((id, generator)) = id.zip(generator) else {
        return (page.clone(), Staging::default(), None);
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
    if let Some(answer) = &answer {
        keep_answer(answer);
    }
    let case = generator.case(id.level, id.seed, page.lang);
    let practice = Practice {
        is_repeated: answer.is_none() && id.has_ended(&log),
        ..Practice::new(id.to_string(), case)
    };
    let lesson = Rc::new(practice.lesson(page.lesson()));
    let staging = Staging::with_panel(&lesson, practice.case.panel);
    let page = Page {
        place: Route::Lesson { lesson },
        ..page.clone()
    };
    (page, staging, Some(practice))
}

fn id_of(practice: &Practice) -> CaseId {
    CaseId::parse(&practice.id, &[], 0).expect("`open` has written it")
}

/// Adds the moves that have ended a case to the journal, unless it has ended before. Returns false
/// if the storage refuses them. `is_right` is `None` if the answer was shown.
pub(super) fn record(practice: &Practice, moves: &str, is_right: Option<bool>) -> bool {
    let id = id_of(practice);
    let kind = match is_right {
        Some(true) => RecordKind::ReviewRight,
        Some(false) => RecordKind::ReviewWrong,
        None => RecordKind::Shown,
    };
    id.has_ended(&journal::answers(practice::ID))
        || journal::record(practice::ID, kind, id.kind.name, &format!("{id} {moves}"))
}

/// The player's keys, once the case has ended. Before that they would step into the answer.
pub(super) fn keys(
    context: &Context,
    onkeydown: Callback<KeyboardEvent>,
) -> Callback<KeyboardEvent> {
    let shared = context.shared.clone();
    Callback::from(move |event| {
        if !matches!(shared.model().practice(), Some((.., Standing::Open))) {
            onkeydown.emit(event);
        }
    })
}

/// The text beside the picture.
pub(super) fn view(context: &Context) -> Html {
    let (page, lang) = (context.page, context.lang());
    let all = html! { <a href={page.link(practice::PATH)}>{ *lang.of(&practice::TITLE) }</a> };
    let Some((open, _, standing)) = context.model.practice() else {
        return html! {
            <article class="prose">
                <h1>{ all }</h1>
                <p>{ lang.say(
                    "We can’t open this case. Its address is damaged, or comes from a newer release.",
                    "无法打开这道题：地址已损坏，或者来自更新的版本。",
                ) }</p>
                <p class="do">
                    { for KINDS.iter().filter(|it| it.world == page.lesson().world).map(|kind| html! {
                        <a class="btn" href={page.link(&kind.path())}>{ *lang.of(&kind.title) }</a>
                    }) }
                </p>
            </article>
        };
    };
    let id = id_of(open);
    let level = id.level;
    let sitting = Sitting::of_this_page();
    let place = sitting.current().map(|at| {
        let (number, count) = (at + 1, sitting.0.len());
        say!(
            lang,
            " · {number} of {count}",
            " · 第 {number} 题，共 {count} 题"
        )
    });
    let algorithm = practice::algorithm_of_world(id.kind.world, &page.summary).map(|index| html! {
        <>{ " · " }<a href={page.link(ALGORITHM_PATHS[index])}>{ *lang.of(&ALGORITHM_NAMES[index]) }</a></>
    });
    html! {
        <article class="prose">
            <p class="no">{ all }{ algorithm }{ place }{ say!(lang, " · level {level} of {LEVELS}", " · 难度 {level}/{LEVELS}") }</p>
            <h1>{ *lang.of(&id.kind.title) }</h1>
            { question::view(context) }
            if context.layout.is_answer_unsaved { { unsaved_answer(lang) } }
            { ways_on(page, id, open, standing, &sitting) }
            if sitting.0.is_empty() { { for_a_class(page, id) } }
        </article>
    }
}

fn ways_on(
    page: &Page,
    id: CaseId,
    open: &Practice,
    standing: Standing,
    sitting: &Sitting,
) -> Html {
    let lang = page.lang;
    let outcome = match standing {
        _ if open.is_retried => Some(Outcome::Wrong),
        Standing::Open => None,
        Standing::Answered(true) => Some(Outcome::Right),
        Standing::Answered(false) => Some(Outcome::Wrong),
        Standing::Shown => Some(Outcome::Skipped),
    };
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
    let (lesson, section) = open.case.taught_in;
    // The lesson of an investigation would give its answer away.
    let is_explained = standing != Standing::Open && !open.shows_mistake;
    let names_lesson = is_explained || open.case.inspections.is_empty();
    let title = page.summary.title_of(lesson).map(|title| lang.of(title));
    html! {
        <p class="do review-next">
            <a {class} href={page.link(&next)}>{ label }</a>
            if let Some(other) = KINDS.iter().find(is_sibling) { <a class="btn text" href={page.link(&other.path())}>{ *lang.of(&other.title) }</a> }
            if names_lesson {
                <a class="btn text" href={page.link(&format!("{}#section-{section}", lesson_path(lesson)))} target="_blank">
                    { lang.say("Lesson: ", "课文：") }{ title.map(|title| with_code(title)) }
                    <span class="vh">{ lang.say(" (new tab)", "（新标签页）") }</span>
                </a>
            }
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
