//! The controls of a playground that you play by hand. The stage describes them (`stage_kit::Control`), and each sends commands.

use lesson::Slider;
use page_model::{FigureEvent, PlaygroundEvent};
use stage_kit::{Action, Control, Range};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::button;
use crate::lesson_page::context::Context;
use crate::lesson_page::editor::is_composing;
use crate::lesson_page::stage::slider;
use crate::lesson_page::stage::touch::Offer;
use crate::lesson_page::terminal;

/// The ID of the text field.
const FIELD: &str = "play-field";

fn controls(context: &Context) -> Vec<Control> {
    if !context.page_state.lesson.is_blank() {
        return Vec::new();
    }
    let view = context.projector.view();
    let panel = view.panels.first().map(String::as_str);
    context
        .stage
        .controls(context.session, panel, context.lang())
}

fn ranges(controls: &[Control]) -> impl Iterator<Item = &Range> {
    controls.iter().filter_map(|control| match control {
        Control::Range(range) => Some(range),
        _ => None,
    })
}

pub(super) fn view(context: &Context) -> Html {
    let controls = controls(context);
    if controls.is_empty() {
        return html! {};
    }
    let buttons = controls.iter().enumerate();
    let buttons = buttons.map(|(key, it)| html! { <key={key}>{ button_of(context, it) }</> });
    let ranges = ranges(&controls).enumerate();
    let ranges = ranges.map(|(key, it)| html! { <key={key}>{ range(context, key, it) }</> });
    html! {
        <section class="play-controls needs-script no-print" aria-label={context.lang().say("Controls", "控制")}>
            { super::goals::view(context) }
            <div class="play-buttons">{ for buttons }</div>
            <div class="play-ranges">{ for ranges }</div>
        </section>
    }
}

fn button_of(context: &Context, control: &Control) -> Html {
    let send = context.send.clone();
    let act = Callback::from(move |script| {
        // The lesson's picture may not show what the control does.
        send.emit(PlaygroundEvent::KeepPanels(None));
        send.emit(FigureEvent::Touch(script));
    });
    match control {
        Control::Button(Action {
            label, commands, ..
        }) => {
            let script = commands.join("\n");
            button(
                "btn small",
                label.clone(),
                act.reform(move |_| script.clone()),
            )
        }
        Control::Menu(label, actions) => menu(context, label, actions.clone(), act, || None),
        Control::Field {
            label,
            example,
            verb,
            actions,
        } => {
            // The text may be anything, so it takes the terminal's way, which explains a line that does not parse.
            let enter = context
                .send
                .reform(|line| terminal::enter(format!("{line}\n"), None));
            html! {
                <span class="play-field">
                    <input id={FIELD} type="text" aria-label={*label} placeholder={*label} data-example={*example}
                        maxlength="200" autocomplete="off" autocapitalize="off" spellcheck="false" onkeydown={on_enter(actions, enter.clone())} />
                    { menu(context, verb, actions.clone(), enter, field_text) }
                </span>
            }
        }
        Control::Link(label, path) if context.page.summary.course.is_none() => {
            html! { <a class="btn small text" href={context.page.link(path)}>{ *label }</a> }
        }
        Control::Link(..) | Control::Range(_) => html! {},
    }
}

fn field_text() -> Option<String> {
    let field = gloo::utils::document().get_element_by_id(FIELD)?;
    let field: HtmlInputElement = wasm_bindgen::JsCast::unchecked_into(field);
    match field.value().trim() {
        "" => field.get_attribute("data-example"),
        text => Some(text.to_owned()),
    }
}

/// The Enter key runs the field's first action.
fn on_enter(actions: &[Action], enter: Callback<String>) -> Callback<KeyboardEvent> {
    let script = actions.first().map(|it| it.commands.join("\n"));
    Callback::from(move |event: KeyboardEvent| {
        let is_enter = event.key() == "Enter" && !is_composing(&event);
        if let Some((script, text)) = script.as_ref().filter(|_| is_enter).zip(field_text()) {
            enter.emit(script.replace("{}", &text));
        }
    })
}

/// A button that opens a menu. `text` gives what takes the place of `{}` in its commands.
fn menu(
    context: &Context,
    label: &str,
    actions: Vec<Action>,
    choose: Callback<String>,
    text: fn() -> Option<String>,
) -> Html {
    let (interface, is_empty) = (context.interface.clone(), actions.is_empty());
    let onclick = Callback::from(move |event: MouseEvent| {
        let mut actions = actions.clone();
        if let Some(text) = text() {
            let commands = actions.iter_mut().flat_map(|action| &mut action.commands);
            commands.for_each(|command| *command = command.replace("{}", &text));
        }
        if !is_empty {
            let offer = Offer::of_control(event.target_unchecked_into(), actions, choose.clone());
            interface.offer(offer);
        }
    });
    html! {
        <button type="button" class="btn small opens-menu" aria-haspopup="dialog" aria-disabled={is_empty.then_some("true")} {onclick}>{ label.to_owned() }</button>
    }
}

fn range(context: &Context, index: usize, range: &Range) -> Html {
    let values = range.stops.iter().map(|(value, _)| value.to_string());
    let own = Slider::of(values.collect(), range.unit, range.label);
    let text = format!("{}{}", range.value, range.unit);
    let Range {
        stops,
        replaces,
        unit,
        ..
    } = range.clone();
    let send = context.send.clone();
    let set = Callback::from(move |text: String| {
        let value = text.strip_suffix(unit).and_then(|it| it.parse().ok());
        if let Some((_, script)) = stops.iter().find(|stop| Some(stop.0) == value) {
            send.emit(PlaygroundEvent::KeepPanels(None));
            send.emit(PlaygroundEvent::Gesture(script.clone(), replaces));
        }
    });
    slider::of_playground(index, own, &text, set, context.lang())
}
