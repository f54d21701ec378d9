//! The verdict on an exercise.

use std::rc::Rc;

use lesson::Sentence;
use lesson::exercise::{Outcome, Report};
use page_model::OpenEvent;
use yew::prelude::*;

use super::window;
use crate::components::{button, coloured_go, with_code};
use crate::lesson_page::article::next::lesson_link;
use crate::lesson_page::context::Context;
use crate::strings::without_direction_controls;
use crate::workshop::RunScript;

/// A report as the article shows it, and as the workbench does. There the case stands beside it,
/// and the space is short. `next` is the id of the exercise to do next, unless the lesson is done.
pub(super) fn views(id: &str, report: &Report, next: Option<&str>, context: &Context) -> [Html; 2] {
    let lang = context.lang();
    let words = |text: &Sentence| with_code(&without_direction_controls(text.in_lang(lang)));
    let paragraphs = |texts: &[Sentence]| html! { { for texts.iter().map(|it| html! { <p>{ words(it) }</p> }) } };
    let quoted = |title: &str, lines: &[String], show: fn(&str) -> Html| {
        html! {
            if !lines.is_empty() {
                <p class="tag">{ title }</p>
                <pre class="code">{ show(&without_direction_controls(&lines.join("\n"))) }</pre>
            }
        }
    };
    let printed = quoted(
        lang.say("Your code printed", "你的代码输出了"),
        &report.printed,
        |it| it.into(),
    );
    let engine = on_engine(id, report, context);
    let has_passed = report.outcome == Outcome::Passed;
    let class = match report.outcome {
        Outcome::Passed => "report passed",
        Outcome::NotJudged => "report not-judged",
        _ => "report failed",
    };
    let headline = html! { <strong>{ words(&report.headline) }</strong> };
    let tried = html! {
        <details><summary>{ lang.say("What the judge tried", "判题程序试了什么") }</summary>{ paragraphs(&report.details) }</details>
    };
    let done = (has_passed && next.is_none()).then(|| lesson_done(context));
    let in_article = html! {
        <div {class}>
            <p>{ headline.clone() }</p>
            { done.clone() }
            if has_passed { { tried.clone() } } else { { paragraphs(&report.details) } }
            { quoted(lang.say("The smallest failing case", "最小的失败用例"), &report.calls, coloured_go) }
            { printed }
            { engine.clone() }
        </div>
    };
    let shown = if report.calls.is_empty() && report.case.is_empty() {
        report.details.len()
    } else {
        1
    };
    let (evidence, advice) = report.details.split_at(shown.min(report.details.len()));
    let go_on = next.filter(|_| has_passed).map(|next| {
        let label = lang.say("Next exercise", "下一个练习");
        button("btn small", label, window::opener(next))
    });
    let in_workbench = html! {
        <div {class}>
            <p>{ headline }if let Some(go_on) = go_on { { " " }{ go_on } }</p>
            { done }
            if has_passed {
                { tried }
            } else {
                { paragraphs(evidence) }
                if !advice.is_empty() {
                    <details><summary>{ lang.say("Where to look", "从哪里查起") }</summary>{ paragraphs(advice) }{ engine }</details>
                }
            }
        </div>
    };
    [in_article, in_workbench]
}

/// Says that the lesson is done, and offers the next.
fn lesson_done(context: &Context) -> Html {
    const CLASS: &str = "btn small next-step";
    let lang = context.lang();
    let link = lesson_link(CLASS, context).unwrap_or_else(|| {
        html! { <a class={CLASS} href={context.page.curriculum_link()}>{ lang.say("All lessons", "全部课程") }</a> }
    });
    html! { <p class="lesson-done">{ lang.say("You have solved every exercise, so this lesson is done.", "所有练习都已通过，这一课学完了。") }{ link }</p> }
}

/// The button that runs a failing case on the lesson's stage, if its world can express the case.
fn on_engine(id: &str, report: &Report, context: &Context) -> Html {
    if report.commands.is_empty() || report.world != context.page_state.lesson.world {
        return html! {};
    }
    let run = Rc::new(RunScript {
        name: id.to_owned(),
        steps: vec![(String::new(), report.commands.clone())],
        position: report.commands.len(),
        beside: false,
    });
    let onclick = context.send.reform(move |_| {
        window::close();
        OpenEvent::OpenRun(run.clone())
    });
    let label = context
        .lang()
        .say("Run this case on the engine", "在引擎上运行这个用例");
    html! { <p class="do no-print">{ button("btn text small", label, onclick) }</p> }
}
