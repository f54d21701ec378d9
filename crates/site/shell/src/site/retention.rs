//! How long this browser keeps the learner's work.

use std::cell::Cell;

use js_sys::{Function, Promise, Reflect};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

use crate::storage;
use crate::strings::Lang;

/// How long the browser keeps the learner's work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retention {
    /// Until the learner clears it.
    Always,
    /// WebKit deletes script-written storage after seven days of use without interaction with the
    /// site. Scrolling does not count.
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
            html! { <p>{ lang.say("This browser deletes your work after seven days without a click, tap or key press on this site. Export your work before a longer break.", "七天没有在本站点击或按键，这个浏览器就会删除进度：离开较久之前，请先导出你的进度。") }</p> }
        }
        Retention::Always | Retention::Never => html! {},
    }
}

thread_local! {
    static HAS_REQUESTED: Cell<bool> = const { Cell::new(false) };
}

/// Asks the browser, once per visit, not to evict the site's storage when the disk is low. Firefox
/// passes the question on to the learner, so call this only when they have just done real work.
pub(crate) fn request_persistence() {
    if HAS_REQUESTED.replace(true) || !storage::is_available() {
        return;
    }
    let request = || -> Result<Promise, JsValue> {
        // It is missing on a page without HTTPS.
        let manager = Reflect::get(&gloo::utils::window().navigator(), &"storage".into())?;
        let persist: Function = Reflect::get(&manager, &"persist".into())?.dyn_into()?;
        persist.call0(&manager)?.dyn_into()
    };
    // Nothing depends on the answer, but a rejection without a handler would count as an error.
    drop(request().map(JsFuture::from));
}

fn detect_retention() -> Retention {
    let about = |name: &str| {
        let navigator = gloo::utils::window().navigator();
        Reflect::get(&navigator, &name.into()).unwrap_or(JsValue::UNDEFINED)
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
