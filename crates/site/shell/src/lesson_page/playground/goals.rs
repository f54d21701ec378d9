//! A playground's goals, all of which count. The stage shows how the one that you choose stands.

use lesson::{Link, PlaygroundGoal, say};
use page_model::FigureEvent;
use yew::prelude::*;

use crate::address;
use crate::components::{Icon, button, icon, with_code};
use crate::lesson_page::context::Context;
use crate::lesson_page::review::replace_address;
use crate::page::lesson_path;

pub(super) fn view(context: &Context) -> Html {
    let (session, lang, page) = (context.session, context.lang(), context.page);
    let (goals, chosen) = (session.setup.goals, context.model.chosen_goal());
    let Some(goal) = goals.get(chosen) else {
        return html! {};
    };
    let solution = context
        .model
        .chosen_solution(context.projector.holds_verdict());
    let is_reached = |index, goal| match index == chosen {
        true => solution.is_some(),
        false => context.page_state.solution_of(goal).is_some(),
    };
    let choose = |index: usize| {
        context.send.reform(move |_: MouseEvent| {
            let hash = gloo::utils::window().location().hash().unwrap_or_default();
            replace_address(&address_of(&goals[index], &hash));
            FigureEvent::ChooseGoal(index)
        })
    };
    let buttons = goals.iter().enumerate().map(|(index, goal)| html! {
        <button type="button" class="btn small" aria-pressed={(index == chosen).to_string()} onclick={choose(index)}>
            if is_reached(index, goal) { { icon(Icon::Check) }<span class="vh">{ lang.say("Reached: ", "已达成：") }</span> }
            { *lang.of(&goal.title) }
        </button>
    });
    // A course has only its own lessons.
    let lesson = page.summary.title_of(goal.lesson).map(|title| html! {
        <a href={page.link(&lesson_path(goal.lesson))}>{ lang.say("Why it happens: ", "原因：") }{ with_code(lang.of(title).as_str()) }</a>
    });
    let hint = *lang.of(&goal.hint);
    // A plain click plays the run here. The address is for sharing it.
    let (send, world) = (context.send.clone(), session.world_type().name());
    let hash = solution.clone().unwrap_or_default();
    let replay = Callback::from(move |event: MouseEvent| {
        let is_plain = !(event.ctrl_key() || event.meta_key() || event.shift_key());
        if is_plain && let Ok(link) = Link::decode(&hash, &[world]) {
            event.prevent_default();
            send.emit(FigureEvent::ReplayGoal(link.into()));
        }
    });
    let mut later = (1..goals.len()).map(|by| (chosen + by) % goals.len());
    let next = later.find(|index| !is_reached(*index, &goals[*index]));
    let is_elsewhere = context.projector.is_connected() && !session.has_opening();
    html! {
        <div class="play-goals" role="group" aria-label={lang.say("Choose a goal", "选择一个目标")}>
            <div class="play-buttons"><span aria-hidden="true">{ lang.say("Goal", "目标") }</span>{ for buttons }</div>
            <p role="status">
                if let Some(link) = solution.clone() {
                    <b>{ lang.say("Reached. ", "已达成。") }</b>
                    if let Some(lesson) = lesson { { lesson }{ " " } }
                    if !link.is_empty() { <a href={if named_in_address(goals) == Some(chosen) { link } else { address_of(goal, &link) }} onclick={replay}>{ lang.say("Replay your solution", "回放你的解法") }</a> }
                    if let Some(next) = next {
                        { " " }{ button("btn small next-goal", lang.say("Next goal", "下一个目标"), choose(next)) }
                    }
                } else if is_elsewhere {
                    { say!(lang, "Goals start from the opening run. Press Reset to return to it.", "目标从开场的运行算起。按“重置”回到那里。") }
                } else if session.goes_on_from_link() {
                    { say!(lang, "A run from a link does not count. Press Reset to try it yourself.", "来自链接的运行不算数。按“重置”，自己试一试。") }
                } else {
                    { with_code(hint) }
                }
            </p>
        </div>
    }
}

/// This playground's address with a goal and a run.
fn address_of(goal: &PlaygroundGoal, hash: &str) -> String {
    format!("?goal={}{hash}", goal.id)
}

/// The index of the goal that the page's address asks for with `?goal=`.
pub(super) fn named_in_address(goals: &[PlaygroundGoal]) -> Option<usize> {
    let query = gloo::utils::window().location().search().ok()?;
    let id = address::parameter(&query, "goal")?;
    goals.iter().position(|goal| goal.id == id)
}
