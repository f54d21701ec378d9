//! The row above the picture, which appears once there is a fork or an attempt: the menu of runs,
//! Undo, and the way back to the lesson.

use lesson::{Block, say};
use page_model::{EARLIER, PageEvent, PlayerEvent, RunEvent, RunOrigin};
use yew::prelude::*;

use super::rename::Rename;
use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::{dom, player};
use menu::Menu;

pub(super) mod menu;

/// The row, unless there is nothing to choose or to return from.
pub(crate) fn view(context: &Context) -> Option<Html> {
    let lang = context.lang();
    let origin = origin(context);
    if context.page_state.is_embedded || origin.is_none() && !has_tabs(context) {
        return None;
    }
    // Both buttons may remove the row, and the focus with it.
    let leaving = |event: RunEvent| {
        context.send.reform(move |_: MouseEvent| {
            player::focus();
            event.clone()
        })
    };
    let has_left = origin.is_some();
    Some(html! {
        <div class="stage-head">
            if has_tabs(context) {
                <Menu name={name(context, context.run.current())} {lang}>
                    { tabs(context) }
                    { rename(context) }
                    if let Some((label, event)) = beside(context) { { button("item", label, choosing(event, context)) } }
                </Menu>
            }
            if let Some(origin) = origin { { origin } }
            <span class="grow"></span>
            if let Some((label, event)) = beside(context).filter(|_| context.page_state.playback.beside.is_some()) {
                { button("btn text small wide-only", label, context.on(event)) }
            }
            if can_undo_run(context) { { button("btn text small", lang.say("Undo", "撤销"), leaving(RunEvent::Undo)) } }
            if has_left { { button("btn text small", lang.say("Back to the lesson", "回到课程"), leaving(RunEvent::BackToLesson)) } }
        </div>
    })
}

/// Whether to offer Undo for the run. In a challenge, Undo means the last action of the answer.
pub(crate) fn can_undo_run(context: &Context) -> bool {
    context.run.can_undo()
        && has_learners_runs(context)
        && !context.model.shows_point_run()
        && context.model.staged_challenge().is_none()
}

/// Whether the stage's branches are the learner's. A figure's own commands are on a branch that only the picture has.
pub(crate) fn has_learners_runs(context: &Context) -> bool {
    let drawing = context.page_state.drawing.as_ref();
    drawing.is_none_or(|it| it.is_plain && it.figure.branch.is_some())
}

/// Whether there are runs to choose from. A guide's script is the first branch and your own run the second, so it takes a third.
pub(crate) fn has_tabs(context: &Context) -> bool {
    let count = context.run.branches().count();
    let is_on_own_run = is_guided(context) && count == 2 && context.run.current() == 1;
    count > 1 && !is_on_own_run && has_learners_runs(context) && !context.page_state.is_embedded
}

fn is_guided(context: &Context) -> bool {
    context.page_state.lesson.laboratory && !context.page_state.lesson.is_blank()
}

/// The label and the event of the control that compares two runs.
pub(crate) fn beside(context: &Context) -> Option<(&'static str, PageEvent)> {
    let lang = context.lang();
    if context.page_state.playback.beside.is_some() {
        let label = lang.say("Show one run", "单独显示");
        return Some((label, PlayerEvent::Beside(None).into()));
    }
    let current = context.run.current();
    let parent = context.run.branch().from().map(|fork| fork.branch);
    let other = parent.unwrap_or(usize::from(current == 0));
    let event = PlayerEvent::Beside(Some(other)).into();
    has_tabs(context).then_some((lang.say("Side by side", "并排同步"), event))
}

/// The name of a branch on its tab.
pub(crate) fn name(context: &Context, branch: usize) -> String {
    let lang = context.lang();
    let name = context.run.branches()[branch].name();
    let blocks = context.page_state.lesson.blocks.iter();
    let challenges = blocks.filter(|block| matches!(block, Block::Challenge(_)));
    let attempt = challenges.clone().enumerate().find_map(|(i, challenge)| {
        Some((
            i + 1,
            name.strip_prefix(challenge.id()?)?.strip_prefix(' ')?,
        ))
    });
    if let Some((challenge, number)) = attempt {
        return match challenges.count() {
            1 => say!(lang, "Your answer {number}", "你的答案 {number}"),
            _ => say!(
                lang,
                "Challenge {challenge}, answer {number}",
                "挑战 {challenge}，答案 {number}",
            ),
        };
    }
    match (name, name.strip_prefix("fork "), name.strip_prefix(EARLIER)) {
        ("main", ..) if is_guided(context) => lang.say("Tour script", "导览脚本").to_owned(),
        ("main", ..) if context.page_state.lesson.laboratory => {
            lang.say("First run", "最初的运行").to_owned()
        }
        ("main", ..) => lang.say("The lesson’s run", "课程的运行").to_owned(),
        (_, Some(number), _) => say!(lang, "Your run {number}", "你的运行 {number}"),
        (.., Some("1")) => lang.say("Earlier version", "旧版").to_owned(),
        (.., Some(number)) => say!(lang, "Earlier version {number}", "旧版 {number}"),
        _ => name.to_owned(),
    }
}

/// The click handler of an item of the menu.
fn choosing(event: PageEvent, context: &Context) -> Callback<MouseEvent> {
    context.send.reform(move |_| {
        menu::close();
        event.clone()
    })
}

/// A tab per branch, one below the other.
fn tabs(context: &Context) -> Html {
    let onkeydown = |event: KeyboardEvent| {
        let tab: web_sys::Element = event.target_unchecked_into();
        let neighbour = match event.key().as_str() {
            "ArrowDown" => tab.next_element_sibling(),
            "ArrowUp" => tab.previous_element_sibling(),
            _ => return,
        };
        event.prevent_default();
        neighbour.inspect(dom::focus_and_scroll);
    };
    let tab = |branch: usize| {
        let is_chosen = branch == context.run.current();
        html! {
            <button type="button" class="item" role="tab" aria-selected={is_chosen.to_string()} aria-controls="stage-panel"
                tabindex={if is_chosen { "0" } else { "-1" }} onclick={choosing(RunEvent::Switch(branch).into(), context)}>{ name(context, branch) }</button>
        }
    };
    html! {
        <div role="tablist" aria-orientation="vertical" aria-label={context.lang().say("Runs", "运行")} {onkeydown}>
            { for (0..context.run.branches().count()).map(tab) }
        </div>
    }
}

/// The control that renames the current run, shown once there are several.
fn rename(context: &Context) -> Html {
    let current = context.run.current();
    let branches = context.run.branches();
    // Both the displayed and the stored names must stay unique.
    let mut taken = Vec::new();
    for branch in (0..branches.count()).filter(|&branch| branch != current) {
        taken.push(name(context, branch));
        taken.push(branches[branch].name().to_owned());
    }
    let on_name = context
        .send
        .reform(move |name| RunEvent::Rename(current, name));
    html! { <Rename key={current} name={name(context, current)} {taken} lang={context.lang()} {on_name} /> }
}

/// Says which run is shown, if it is not the lesson's.
fn origin(context: &Context) -> Option<Html> {
    let lang = context.lang();
    let origin = context.session.whose();
    let words = match &origin {
        RunOrigin::Lesson => return None,
        // In a playground, the learner's own run is the normal case.
        RunOrigin::Own(_) | RunOrigin::Shared if context.page_state.lesson.laboratory => {
            return None;
        }
        RunOrigin::Start(_) => say!(lang, "The challenge starts here.", "挑战从这里开始。"),
        RunOrigin::Try(id) => attempt_text(context, id),
        RunOrigin::Shared => say!(
            lang,
            "This run was shared with you.",
            "这是别人分享给你的运行。"
        ),
        RunOrigin::Earlier => say!(
            lang,
            "This is your run from before the lesson was updated.",
            "这是课程更新之前你的运行。"
        ),
        RunOrigin::Own(_) if let Some(seed) = context.run.branch().seed() => say!(
            lang,
            "This is your own run, with seed {seed}.",
            "这是你自己的运行，种子为 {seed}。"
        ),
        RunOrigin::Own(0) => say!(
            lang,
            "Your run differs from the lesson’s from the start.",
            "你的运行从一开始就与课程不同。"
        ),
        RunOrigin::Own(at) => say!(
            lang,
            "Your run differs from the lesson’s after command {at}.",
            "从第 {at} 条命令之后，你的运行与课文不同。"
        ),
    };
    Some(html! {
        <p class="whose" role="status">
            <span>{ words }</span>
            if let RunOrigin::Start(id) | RunOrigin::Try(id) = origin { { " " }<a href={format!("#{id}")}>{ lang.say("The task", "看题目") }</a> }
        </p>
    })
}

/// Says whether the attempt on the stage is the one that the verdict describes.
fn attempt_text(context: &Context, id: &str) -> String {
    let lang = context.lang();
    let branch = context.run.branch();
    let is_latest = branch.name() == format!("{id} {}", context.page_state.work.attempts[id].tries);
    match branch.seed() {
        _ if !is_latest => say!(lang, "This is an earlier answer.", "这是之前的一次作答。"),
        None => say!(
            lang,
            "This is the run that was judged.",
            "这就是判题所用的运行。"
        ),
        Some(seed) => say!(
            lang,
            "This is the run that was judged, with seed {seed}.",
            "这就是判题所用的运行，种子为 {seed}。",
        ),
    }
}
