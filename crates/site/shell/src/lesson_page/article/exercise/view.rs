//! An exercise: takes its parts from the model, and gives them to its frame.

use lesson::{Challenge, ChallengeKind, exercise, say};
use page_model::{Attempt, ChallengeEvent, PageEvent, calls_ids};
use yew::prelude::*;

use super::bench::Bench;
use super::check::continued;
use super::pane::{PaneProps, SavedCalls};
use super::rules::{Rules, predecessor, section};
use super::skipping::Skipping;
use super::{Checked, saved, verdict, window};
use crate::components::{Icon, Tone, button, chip, coloured_go, icon};
use crate::lesson_page::article::{attempt, prose};
use crate::lesson_page::context::Context;
use crate::lesson_page::interaction;
use crate::lesson_page::saving::{earlier, recheck, save_alert};
use crate::strings::Lang;

pub(super) fn view(challenge: &Challenge, context: &Context) -> Html {
    let (lang, id) = (context.lang(), &challenge.id);
    let state = context.page_state;
    let attempt = &state.work.attempts[id];
    let exercises: Vec<&Challenge> = exercise::all(&state.lesson).collect();
    let number_of = |wanted: &str| exercises.iter().take_while(|it| it.id != wanted).count() + 1;
    let number = number_of(id);
    let count = exercises.len();
    let name = say!(
        lang,
        "Exercise {number} of {count}",
        "练习 {number}，共 {count} 个"
    );
    // Another tab may have checked other code since.
    let checked = context.checks.checked(id);
    let checked = checked.filter(|checked| attempt.was_submitted(&checked.program));
    let earlier = predecessor(&state.lesson, id);
    let own_start = earlier.and_then(|(earlier, added)| {
        let accepted = &state.work.attempts[&earlier.id].accepted;
        (!accepted.is_empty()).then(|| continued(accepted, added))
    });
    let is_begun = own_start.is_some()
        || attempt.text != attempt.start
        || attempt.tries > 0
        || state.work.history.was_edited(id);
    let skipping = earlier.map(|(earlier, _)| Skipping {
        earlier: earlier.id.clone().into(),
        number: number_of(&earlier.id),
        is_begun,
    });
    let explanation =
        html! { if attempt.solved { { attempt::explanation(challenge, attempt, context.page) } } };
    let (ChallengeKind::Program { solution, .. } | ChallengeKind::Commands { solution, .. }) =
        &challenge.work;
    let [calls, mut case] = calls_ids(id).map(|id| saved_calls(id, context));
    if let Some(checked) = checked.as_ref().filter(|checked| checked.is_case_waiting) {
        offer_case(checked.report.case.trim_end(), &mut case, context);
    }
    let pane = PaneProps {
        exercise: exercise::name_of(challenge).unwrap_or(id).to_owned().into(),
        code: attempt.text.clone().into(),
        solution: solution.clone().into(),
        lang,
        report: checked.as_ref().map(|checked| checked.report.clone()),
        is_solved: attempt.solved,
        calls,
        case,
        asked_line: (None, 0),
        on_marks: Callback::noop(),
        on_check: context.on(ChallengeEvent::Try(id.clone())),
    };
    let is_report_current = checked
        .as_ref()
        .is_some_and(|it| *it.program == attempt.text);
    // After the last exercise comes one that was skipped.
    let skipped = exercises
        .iter()
        .find(|other| other.id != *id && !state.work.attempts[&other.id].solved);
    let next = exercises.get(number).or(skipped).map(|next| &*next.id);
    let goal = html! { <>{ prose::blocks(&challenge.goal, context.page) }{ prose::blocks(&challenge.given, context.page) }</> };
    html! {
        <div class="callout challenge exercise" id={id.clone()} role="group" aria-label={name.clone()}>
            <div class="tag"><span>{ &name }</span>{ progress(attempt, lang) }</div>
            if let Some(warning) = recheck::warning(context, Some(id)) { { warning } }
            <Bench id={id.clone()} {name} {pane} {goal} {skipping} {is_report_current} {explanation} is_tried={attempt.tries > 0}
                tabs={tabs(&exercises, id, context)} rules={html! { <Rules id={id.clone()} page={context.page.clone()} /> }}
                help={help(challenge, solution, attempt, context)} hints={(attempt.hints, hint_button(challenge, attempt, context))}
                buttons={buttons(id, attempt, own_start, context)} versions={earlier::of_block(context, id).unwrap_or_default()}
                verdicts={verdicts(id, checked, next, context)} on_edit={on_edit(id, context)} />
        </div>
    }
}

fn on_edit(id: &str, context: &Context) -> Callback<String> {
    let id = id.to_owned();
    context
        .send
        .reform(move |text| ChallengeEvent::EditAttempt(id.clone(), text))
}

fn saved_calls(id: String, context: &Context) -> SavedCalls {
    SavedCalls {
        text: context.page_state.work.attempts[&id].text.clone().into(),
        on_edit: on_edit(&id, context),
        versions: earlier::of_block(context, &id).unwrap_or_default(),
        id: id.into(),
    }
}

/// Adds a button that puts a new failing case into its editor.
fn offer_case(new: &str, case: &mut SavedCalls, context: &Context) {
    if case.text != new {
        let label = context
            .lang()
            .say("Show the new failing case", "显示新的失败用例");
        let show = context.on(PageEvent::Replace(case.id.to_string(), new.to_owned()));
        case.versions =
            html! { <>{ button("btn small", label, show) }{ case.versions.clone() }</> };
    }
}

fn tabs(exercises: &[&Challenge], current: &str, context: &Context) -> Html {
    let (state, lang) = (context.page_state, context.lang());
    let tab = |(at, exercise): (usize, &&Challenge)| {
        let id = exercise.id.clone();
        let title = section(&state.lesson, &id)
            .0
            .unwrap_or_else(|| (at + 1).to_string());
        let is_solved = state.work.attempts[&id].solved;
        html! {
            <button type="button" aria-current={(id == current).then_some("step")} onclick={window::opener(&id)}>
                { title }
                if is_solved { { icon(Icon::Check) }<span class="vh">{ lang.say(", solved", "，已解决") }</span> }
            </button>
        }
    };
    html! {
        <>
            <nav class="tabs" aria-label={lang.say("Exercises", "练习")}>{ for exercises.iter().enumerate().map(tab) }</nav>
            if let Some(mark) = save_alert::mark(context, save_alert::WORKBENCH_MARK) { { mark } }
        </>
    }
}

fn progress(attempt: &Attempt, lang: Lang) -> Html {
    if attempt.solved {
        chip(Tone::Ok, Some(Icon::Check), lang.say("solved", "已解决"))
    } else if !attempt.accepted.is_empty() {
        chip(
            Tone::Plain,
            Some(Icon::Check),
            lang.say("solved in an earlier version", "历史版本中已解决"),
        )
    } else {
        chip(Tone::Plain, None, lang.say("not solved", "未解决"))
    }
}

/// See [`BenchProps::buttons`](super::bench::BenchProps::buttons).
fn buttons(id: &str, attempt: &Attempt, own_start: Option<String>, context: &Context) -> Html {
    let lang = context.lang();
    let start = own_start.unwrap_or_else(|| attempt.start.clone());
    html! {
        <>
            <button type="button" class="btn text small" aria-disabled={(start == attempt.text).then_some("true")} onclick={context.on(PageEvent::Replace(id.to_owned(), start.clone()))}>
                { lang.say("Start again", "重新开始") }
            </button>
            if attempt.judging.is_some() {
                { button("btn text small", lang.say("Stop", "停止"), context.on(ChallengeEvent::Dismissed(id.to_owned()))) }
            }
        </>
    }
}

fn hint_button(challenge: &Challenge, attempt: &Attempt, context: &Context) -> Html {
    let number = attempt.hints + 1;
    let label = say!(context.lang(), "Hint {number}", "提示 {number}");
    html! {
        if number <= challenge.hints.len() {
            { button("btn text small", label, context.on(ChallengeEvent::Hint(challenge.id.clone()))) }
        }
    }
}

/// The hints. Our solution is offered after a check, or once all hints are revealed.
fn help(challenge: &Challenge, solution: &str, attempt: &Attempt, context: &Context) -> Html {
    html! {
        <>
            { attempt::hints(challenge, attempt, context) }
            if attempt.solved || attempt.tries > 0 || attempt.hints == challenge.hints.len() {
                <Solution text={solution.trim_end().to_owned()} lang={context.lang()} />
            }
        </>
    }
}

#[derive(PartialEq, Properties)]
struct SolutionProps {
    text: AttrValue,
    lang: Lang,
}

/// A component, so that it is not coloured again on each key.
#[component]
fn Solution(SolutionProps { text, lang }: &SolutionProps) -> Html {
    html! {
        <details class="why solution">
            <summary>{ lang.say("A solution", "参考答案") }</summary>
            <pre class="code" tabindex="0">{ coloured_go(text) }</pre>
        </details>
    }
}

/// See [`BenchProps::verdicts`](super::bench::BenchProps::verdicts).
fn verdicts(
    id: &str,
    checked: Option<Checked>,
    next: Option<&str>,
    context: &Context,
) -> [Html; 2] {
    let lang = context.lang();
    let attempt = &context.page_state.work.attempts[id];
    let remark = |words: &str| html! { <p class="why">{ words }</p> };
    let reports = match (checked, &attempt.outcome) {
        _ if attempt.judging.is_some() => {
            [(); 2].map(|()| remark(lang.say("Checking…", "正在检查……")))
        }
        _ if attempt.stopped => {
            [(); 2].map(|()| remark(lang.say("The check was stopped.", "检查已停止。")))
        }
        (Some(Checked { report, .. }), _) => verdict::views(id, &report, next, context),
        (None, Some(outcome)) => verdict::views(id, &saved::report(outcome), next, context),
        (None, None) => {
            let words = lang.say(
                "Your code runs on the calls below as you type. Check gives it to the judge.",
                "你一边写，代码就会在下面的调用上运行。点“检查”，把它交给判题程序。",
            );
            return [html! {}, remark(words)];
        }
    };
    let views = attempt
        .outcome
        .as_ref()
        .and_then(|_| interaction::views(context));
    let note = views
        .map(|views| (views.verdict_note)(attempt, lang))
        .unwrap_or_default();
    reports.map(|report| html! { <>{ note.clone() }{ report }</> })
}
