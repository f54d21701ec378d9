//! The menu of runs. Its button names the current run, and it drops down over the picture.

use gloo::events::EventListener;
use web_sys::Element;
use yew::prelude::*;

use crate::components::{Icon, icon};
use crate::lesson_page::dom;
use crate::strings::Lang;

#[derive(PartialEq, Properties)]
pub(super) struct MenuProps {
    /// The name of the current run.
    pub name: String,
    pub lang: Lang,
    pub children: Html,
}

#[component]
pub(super) fn Menu(props: &MenuProps) -> Html {
    use_effect_with((), |()| {
        let listeners = ["pointerdown", "focusin"].map(|name| {
            EventListener::new(&gloo::utils::window(), name, |event| {
                let target = event.target_dyn_into::<Element>();
                if let Some(menu) = opened().filter(|menu| !menu.contains(target.as_deref())) {
                    // Removing an attribute cannot fail.
                    let _ = menu.remove_attribute("open");
                }
            })
        });
        move || drop(listeners)
    });
    let onkeydown = |event: KeyboardEvent| {
        if opened().is_some() {
            // The player's shortcuts wait until the menu is closed.
            event.stop_propagation();
            if event.key() == "Escape" {
                close();
            }
        }
    };
    html! {
        <details class="runs" {onkeydown}>
            <summary class="btn small" title={props.lang.say("Runs", "各次运行")}>{ &props.name }{ icon(Icon::Next) }</summary>
            <div class="runs-menu">{ props.children.clone() }</div>
        </details>
    }
}

fn opened() -> Option<Element> {
    dom::find(".stage-head > .runs[open]")
}

/// Closes the menu, and gives its button the focus.
pub(in crate::lesson_page::stage) fn close() {
    if let Some(menu) = opened() {
        menu.first_element_child().inspect(dom::focus);
        let _ = menu.remove_attribute("open");
    }
}
