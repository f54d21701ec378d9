//! The guide's tabs, the pager within a tab, and the progress indicator in the page header.

use lesson::{Block, say};
use page_model::{GuideMessage, PlaygroundEvent, Tab};
use yew::prelude::*;

use crate::components::{Icon, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::playground::move_among_tabs;
use crate::strings::Lang;

const TABS: [Tab; 3] = [Tab::Tour, Tab::Exercises, Tab::Production];

pub(super) fn name(tab: Tab, lang: Lang) -> &'static str {
    match tab {
        Tab::Tour => lang.say("Tour", "导览"),
        Tab::Exercises => lang.say("Exercises", "练习"),
        Tab::Production => lang.say("In production", "生产实践"),
    }
}

/// The sections of a tab.
fn sections_of(tab: Tab, context: &Context) -> Vec<usize> {
    let sections = &context.page_state.terminal.guide.sections;
    (0..sections.len())
        .filter(|&at| sections[at].tab == tab)
        .collect()
}

/// Whether the exercise of a section was solved, or the cells of a step were played.
fn is_done(section: usize, context: &Context) -> bool {
    let state = context.page_state;
    let blocks = &state.lesson.blocks[state.terminal.guide.sections[section].blocks.clone()];
    let is_own = |task: &Block| blocks.iter().any(|block| std::ptr::eq(block, task));
    let mut tasks = state
        .tasks()
        .filter(|(task, _)| is_own(task) && !matches!(task, Block::Predict(_)));
    match state.terminal.guide.sections[section].tab {
        Tab::Exercises => tasks.any(|(task, done)| done && matches!(task, Block::Challenge(_))),
        _ => tasks.last().map_or_else(
            || section > 0 && is_done(section - 1, context),
            |(_, done)| done,
        ),
    }
}

/// The section at which a tab opens: the exercise in progress, or its first unfinished section.
fn initial_section(tab: Tab, context: &Context) -> Option<usize> {
    let (sections, guide) = (
        sections_of(tab, context),
        &context.page_state.terminal.guide,
    );
    let exercise = guide
        .judged
        .as_ref()
        .and_then(|it| guide.section_after(&context.page_state.lesson, &it.id));
    let open = sections.iter().find(|&&at| !is_done(at, context));
    exercise
        .filter(|at| sections.contains(at))
        .or(open.or(sections.first()).copied())
}

pub(super) fn view(current: usize, context: &Context) -> Html {
    let lang = context.lang();
    let tab = context.page_state.terminal.guide.sections[current].tab;
    let show = |section: usize| {
        context.on::<MouseEvent>(PlaygroundEvent::Guide(GuideMessage::Show(section)))
    };
    let tabs = TABS.into_iter().filter_map(|one| {
        let section = if one == tab { current } else { initial_section(one, context)? };
        Some(html! {
            <button type="button" role="tab" aria-selected={(one == tab).to_string()} aria-controls="guide-panel"
                tabindex={if one == tab { "0" } else { "-1" }} onclick={show(section)}>{ name(one, lang) }</button>
        })
    });
    let sections = sections_of(tab, context);
    let at = sections.iter().position(|&it| it == current).unwrap_or(0);
    let turn = |to: Option<usize>, sign: Icon, label: &'static str| {
        let to = to.and_then(|to| sections.get(to).copied());
        html! {
            <button type="button" class="btn icon small text" aria-label={label} title={label}
                aria-disabled={to.is_none().then_some("true")} onclick={show(to.unwrap_or(current))}>{ icon(sign) }</button>
        }
    };
    let [back, next] = match tab {
        Tab::Exercises => lang.say(
            ["Previous exercise", "Next exercise"],
            ["上一道练习", "下一道练习"],
        ),
        _ => lang.say(
            ["Previous tour step", "Next tour step"],
            ["导览的上一步", "导览的下一步"],
        ),
    };
    html! {
        <div class="guide-head needs-script no-print">
            <div class="tabs" role="tablist" aria-label={lang.say("Guide", "指南")} onkeydown={move_among_tabs}>{ for tabs }</div>
            if sections.len() > 1 {
                <div class="pager">
                    { turn(at.checked_sub(1), Icon::Back, back) }
                    <span aria-live="polite">{ format!("{}/{}", at + 1, sections.len()) }</span>
                    { turn(Some(at + 1), Icon::Next, next) }
                </div>
            }
        </div>
    }
}

/// `Step 3 of 9`, or how many exercises are solved.
pub(crate) fn progress(context: &Context) -> Html {
    let (lang, guide) = (context.lang(), &context.page_state.terminal.guide);
    if guide.sections.is_empty() {
        return html! {};
    }
    let current = super::current(context);
    let tab = match guide.sections[current].tab {
        Tab::Tour => Tab::Tour,
        _ => Tab::Exercises,
    };
    let sections = sections_of(tab, context);
    let (step, all) = (current + 1, sections.len());
    let done: Vec<bool> = sections.iter().map(|&at| is_done(at, context)).collect();
    let solved = done.iter().filter(|done| **done).count();
    let text = match tab {
        Tab::Tour => say!(lang, "Step {step} of {all}", "第 {step} 步，共 {all} 步"),
        _ => say!(lang, "{solved} of {all} solved", "已解决 {solved}/{all}"),
    };
    let pip = |(&at, done): (&usize, bool)| html! { <i class={classes!(done.then_some("done"), (at == current).then_some("now"))}></i> };
    html! {
        <span class="steps needs-script">
            <span class="pips" aria-hidden="true">{ for sections.iter().zip(done).map(pip) }</span><span>{ text }</span>
        </span>
    }
}
