//! The goals above the picture. The group has its height before they are judged, and whatever
//! they say, so that the picture never moves under your hand.

use lesson::say;
use page_model::{ChallengeEvent, FigureEvent, GoalEntry, GoalState};
use yew::prelude::*;

use crate::components::{Icon, button, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::interaction;
use crate::strings::{Lang, without_direction_controls};

pub(super) fn view(context: &Context) -> Html {
    // Their code arrives after the page has been hydrated.
    let views = (context.projector.is_connected()).then(|| interaction::views(context));
    html! {
        <div class="goals needs-script" role="group" aria-label={context.lang().say("Goals", "目标")}>
            if let Some(views) = views.flatten() { { (views.goals)(context) } }
        </div>
    }
}

/// Has the model judge the picture once the code for that has arrived. Later events do so by themselves.
#[hook]
pub(in crate::lesson_page) fn use_first_judgement(context: &Context<'_>) {
    let is_due = context.model.has_goals() && interaction::is_loaded();
    let send = context.send.clone();
    use_effect_with(is_due, move |is_due| {
        if *is_due {
            send.emit(FigureEvent::Judge);
        }
    });
}

/// The entries, and a line for the folded ones.
pub(in crate::lesson_page) fn list(context: &Context) -> Html {
    let lang = context.lang();
    let Some(goals) = context.model.goals(context.projector.holds_verdict()) else {
        return html! {};
    };
    let (shown, folded) = goals.entries.split_at(goals.shown);
    let entries = |entries: &[GoalEntry]| {
        html! { <ul>{ for entries.iter().map(|it| html! { <li class={class(it.state)}>{ entry(it, lang) }</li> }) }</ul> }
    };
    let is_unmet = |it: &&GoalEntry| matches!(it.state, GoalState::Open | GoalState::Missed);
    let is_judged = goals
        .entries
        .iter()
        .all(|it| it.state != GoalState::Unknown);
    let is_reached = is_judged && !goals.entries.iter().any(|it| is_unmet(&it));
    // A playground has other goals to choose from.
    let state = context.page_state;
    let is_playground = state.lesson.is_blank() && state.terminal.guide.judged.is_none();
    let reached = match is_playground || goals.entries.len() == 1 {
        true => lang.say("Goal reached", "目标达成"),
        false => lang.say("All goals reached", "目标全部达成"),
    };
    let count = folded.len();
    // A goal that you have just broken matters more than one that you have yet to reach.
    let broken = folded.iter().find(|it| it.state == GoalState::Missed);
    let foremost = broken.or_else(|| folded.iter().find(is_unmet));
    let more = match shown {
        [] => say!(lang, "{count} goals", "{count} 个目标"),
        _ => say!(lang, "{count} more", "另有 {count} 项"),
    };
    let try_it = goals.awaits_try.map(|id| {
        let label = match is_reached {
            true => lang.say("Hand it in", "提交"),
            false => lang.say("Judge my answer", "判定我的答案"),
        };
        button(
            "btn solid small",
            label,
            context.on(ChallengeEvent::Try(id)),
        )
    });
    // A value may change with every beat, so only a change of what holds is announced.
    let spoken = goals.entries.iter().filter(|_| is_judged).filter(is_unmet);
    let spoken = Vec::from_iter(spoken.map(|it| it.goal.label.in_lang(lang))).join("; ");
    html! {
        <>
            if !shown.is_empty() { { entries(shown) } }
            <div class="more-goals">
                <p role="status" class={if is_reached { "reached" } else { "vh" }}>
                    if is_reached {
                        { icon(Icon::Check) }{ reached }
                    } else if is_judged {
                        { say!(lang, "Not reached: {spoken}", "尚未达成：{spoken}") }
                    }
                </p>
                if count > 0 {
                    <details>
                        <summary>
                            <span>{ more }</span>
                            if let Some(first) = foremost { <span class={class(first.state)}>{ entry(first, lang) }</span> }
                        </summary>
                        { entries(folded) }
                    </details>
                }
                if let Some(try_it) = try_it { { try_it } }
            </div>
        </>
    }
}

fn class(state: GoalState) -> &'static str {
    match state {
        GoalState::Unknown => "unjudged",
        GoalState::Open => "unmet",
        GoalState::Missed => "missed",
        GoalState::Met => "met",
    }
}

fn entry(GoalEntry { goal, state }: &GoalEntry, lang: Lang) -> Html {
    let [label, value, target] = [&goal.label, &goal.value, &goal.target]
        .map(|it| without_direction_controls(it.in_lang(lang)));
    let (sign, words) = match state {
        GoalState::Unknown => (html! { "?" }, lang.say("not judged yet", "尚未判定")),
        GoalState::Open => (html! { <i></i> }, lang.say("not yet", "尚未达成")),
        GoalState::Missed => (icon(Icon::Cross), lang.say("missed", "未达成")),
        GoalState::Met => (icon(Icon::Check), lang.say("reached", "已达成")),
    };
    html! {
        <>
            <span class="wanted" title={label.clone()}>{ label }</span>
            <span class="standing">
                <b>
                    <span aria-hidden="true">{ sign }</span><span class="vh">{ format!(" {words} ") }</span>
                    if *state != GoalState::Unknown { { value } }
                </b>
                if !target.is_empty() { <small>{ say!(lang, "goal: {target}", "目标：{target}") }</small> }
            </span>
        </>
    }
}
