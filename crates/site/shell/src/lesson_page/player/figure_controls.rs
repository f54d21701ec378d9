//! The part of the player that says which figure it plays, and takes back what you have done there.

use lesson::{Answer, Block};
use page_model::{ChallengeEvent, FigureEvent, GoalState, Moment, PageEvent, RunEvent};
use yew::prelude::*;

use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::question;

pub(super) fn view(context: &Context) -> Html {
    let (lang, model) = (context.lang(), context.model);
    let state = &model.own().page_state;
    let figure = model.figure();
    let moment = figure.map(|it| it.moment);
    let block = figure.and_then(|it| state.lesson.block(&it.block));
    let is_outcome = matches!(block, Some(Block::Predict(_))) && moment == Some(Moment::After);
    // In the text, the marked choices may be below the window while the outcome plays.
    let answer = block.and_then(|it| state.work.predictions.get(it.id()?));
    let answer = answer.filter(|_| is_outcome && model.is_inline());
    let changes = model.own_changes();
    let (name, reset, has_undo) = match model.staged_challenge() {
        Some(_) if state.is_embedded => (None, None, false),
        Some(id) => {
            let attempt = &state.work.attempts[&id];
            let is_edited = model.answer_so_far(&id) != attempt.start;
            let is_shared = model.linked_answer().is_some();
            let name = is_shared.then(|| lang.say("Shared answer", "别人分享的答案"));
            let reset = if is_shared {
                Some(FigureEvent::ResetFigure.into())
            } else {
                is_edited.then(|| PageEvent::from(ChallengeEvent::RestoreAttempt(id)))
            };
            (name, reset, model.can_undo())
        }
        None => (
            match block {
                _ if model.shows_link() => Some(lang.say("Shared picture", "别人分享的图")),
                _ if model.practice().is_some_and(|it| it.0.shows_mistake) => {
                    Some(lang.say("Your answer", "你的回答"))
                }
                _ if is_outcome => Some(lang.say("What happens", "实际的结果")),
                // If the question goes on to a new case, this could seem to support a wrong answer.
                Some(Block::Predict(_)) if !changes.is_empty() => None,
                Some(Block::Predict(it)) if !matches!(it.answer, Answer::Point { .. }) => {
                    Some(lang.say("Before the question", "提问之前"))
                }
                _ => None,
            },
            (!changes.is_empty() && model.practice().is_none() || model.shows_link())
                .then(|| FigureEvent::ResetFigure.into()),
            changes.actions.len() > 1,
        ),
    };
    let game = model
        .staged_challenge()
        .and_then(|id| model.own().staging().of(&id));
    let game = game.filter(|it| it.is_played_in_picture() && !model.shows_link());
    let goals = game.and_then(|_| model.goals(context.projector.holds_verdict()));
    let reset_label =
        match goals.is_some_and(|it| it.entries.iter().any(|it| it.state == GoalState::Missed)) {
            true => lang.say("Try again", "再试一次"),
            false => lang.say("Reset", "重置"),
        };
    // A button goes once it has done its work, and `web/js/page/focus.js` passes the focus on.
    html! {
        <>
            if answer.is_some() {
                <span class="figure-name">{ question::status_chip(answer.map(|it| it.right), lang) }</span>
            } else if let Some(name) = name {
                <span class="figure-name">{ name }</span>
            } else {
                // The style sheet shows it while an object has the hint.
                <span class="figure-name hint">{ lang.say("Click the highlighted object", "点击高亮的对象") }</span>
            }
            if has_undo { { button("btn text small", lang.say("Undo", "撤销"), context.on(RunEvent::Undo)) } }
            if let Some(reset) = reset { { button("btn text small reset-figure", reset_label, context.on(reset)) } }
        </>
    }
}
