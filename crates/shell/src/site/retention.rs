//! How long this browser keeps the learner's work.

use wasm_bindgen::JsValue;
use yew::prelude::*;

use crate::storage;
use crate::strings::Lang;

/// How long the browser keeps the learner's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retention {
    /// Until the learner clears it.
    Always,
    /// WebKit deletes script-written storage after seven days of use without a visit.
    AWeek,
    /// Storage is blocked.
    Never,
}

/// Detects the retention in an effect. Until then, assumes that of most browsers.
#[hook]
pub fn use_retention() -> Retention {
    let kept = use_state_eq(|| Retention::Always);
    use_effect_with((), {
        let kept = kept.clone();
        move |()| kept.set(detect_retention())
    });
    *kept
}

/// Properties of [`ExpiryWarning`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct ExpiryWarningProps {
    /// The language.
    pub lang: Lang,
}

/// A warning shown beside the export buttons in browsers that delete work after a week. Renders nothing in others.
#[component]
pub fn ExpiryWarning(ExpiryWarningProps { lang }: &ExpiryWarningProps) -> Html {
    match use_retention() {
        Retention::AWeek => {
            html! { <p>{ lang.say("This browser deletes it after seven days without a visit. Export your notebook before a longer break.", "七天没有访问，这个浏览器就会删除进度：离开较久之前，请先存成笔记本。") }</p> }
        }
        Retention::Always | Retention::Never => html! {},
    }
}

fn detect_retention() -> Retention {
    let about = |name: &str| {
        let navigator = gloo_utils::window().navigator();
        js_sys::Reflect::get(&navigator, &name.into()).unwrap_or(JsValue::UNDEFINED)
    };
    // Every browser on an iPhone is WebKit. A site added to the Home Screen is exempt.
    match storage::is_available() {
        false => Retention::Never,
        true if about("vendor") == "Apple Computer, Inc." && about("standalone") != true => {
            Retention::AWeek
        }
        true => Retention::Always,
    }
}
