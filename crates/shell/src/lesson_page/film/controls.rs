//! The bar under the picture: watch the film again, skip it, step or scrub through it, and choose the view.

use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use super::{Action, Projection, SLIDER_MAX, cue};
use crate::components::{Icon, icon};
use crate::lesson_page::context::Context;
use crate::lesson_page::focus::Choice;

/// The bar. `projection` is the frame that the stage shows instead of the present.
pub(in crate::lesson_page) fn view(context: &Context, projection: Option<&Projection>) -> Html {
    let (projector, lang) = (context.projector, context.lang());
    let has_film = cue::current_step(context.session).is_some();
    let button = |sign: Icon, label: &'static str, action: Option<Action>, is_on: bool| {
        let projector = projector.clone();
        let onclick = Callback::from(move |_: MouseEvent| match action {
            _ if !is_on => {}
            Some(action) => projector.act(action),
            None => projector.skip(),
        });
        html! {
            <button type="button" class="btn icon small text" aria-label={label} title={label} aria-disabled={(!is_on).to_string()} {onclick}>{ icon(sign) }</button>
        }
    };
    let play = match projector.is_playing() {
        true => button(
            Icon::Last,
            lang.say("Skip the animation", "跳过动画"),
            None,
            true,
        ),
        false => button(
            Icon::Again,
            lang.say("Watch again", "再看一遍"),
            Some(Action::Play),
            has_film,
        ),
    };
    let is_first = projection.is_some_and(|it| it.frame.0 == 0);
    html! {
        <div class="film needs-script no-print" role="group" aria-label={lang.say("Animation", "动画")}>
            { play }
            { button(Icon::Back, lang.say("Previous frame", "上一帧"), Some(Action::PreviousFrame), has_film && !is_first) }
            { slider(context, projection, has_film) }
            { button(Icon::Next, lang.say("Next frame", "下一帧"), Some(Action::NextFrame), projection.is_some()) }
            { views(context) }
        </div>
    }
}

fn slider(context: &Context, projection: Option<&Projection>, has_film: bool) -> Html {
    let (projector, lang) = (context.projector.clone(), context.lang());
    let value_text = match projection {
        None => lang.say("last frame", "最后一帧").to_owned(),
        Some(Projection { still, frame, .. }) => {
            let (number, count, caption) = (frame.0 + 1, frame.1, &still.caption);
            lang.say(
                format!("frame {number} of {count}. {caption}"),
                format!("第 {number} 帧，共 {count} 帧。{caption}"),
            )
        }
    };
    let (node, value) = (projector.0.slider.clone(), projector.slider_value());
    let oninput = {
        let projector = projector.clone();
        Callback::from(move |event: InputEvent| {
            let value = event.target_unchecked_into::<HtmlInputElement>().value();
            projector.act(Action::Scrub(value.parse().unwrap_or(SLIDER_MAX)));
        })
    };
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        projector.act(match event.key().as_str() {
            "ArrowLeft" | "ArrowDown" => Action::PreviousFrame,
            "ArrowRight" | "ArrowUp" => Action::NextFrame,
            _ => return,
        });
        event.prevent_default();
    });
    html! {
        <input ref={node} type="range" min="0" max={SLIDER_MAX.to_string()} value={value.to_string()} disabled={!has_film}
            aria-label={lang.say("Position in the animation", "动画进度")} aria-valuetext={value_text} {oninput} {onkeydown} />
    }
}

/// The list of views, if the stage has panels.
fn views(context: &Context) -> Html {
    let (projector, lang) = (context.projector.clone(), context.lang());
    let panels = context.session.panels(lang);
    if panels.is_empty() {
        return html! {};
    }
    let mut choices = vec![(Choice::Automatic, lang.say("Automatic view", "自动视图"))];
    choices.extend(
        panels
            .into_iter()
            .map(|(name, title)| (Choice::Panel(name), title)),
    );
    choices.push((Choice::Everything, lang.say("All details", "全部细节")));
    let chosen = projector.0.state.borrow().choice;
    let options = choices.iter().map(|(choice, title)| {
        html! { <option selected={*choice == chosen}>{ *title }</option> }
    });
    let options: Html = options.collect();
    let onchange = Callback::from(move |event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        if let Some((choice, _)) = choices.get(select.selected_index() as usize) {
            projector.change(|state| state.choice = *choice);
            // The view may be the same, but a playground's example gives way to any choice.
            projector.0.redraw.force_update();
        }
    });
    html! { <select aria-label={lang.say("View", "视图")} {onchange}>{ options }</select> }
}
