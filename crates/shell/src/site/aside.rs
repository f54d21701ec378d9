//! Saved work that the page cannot open is set aside, not deleted, and can be restored.
//!
//! If a lesson fails right after loading its saved work, every reload would fail again. On the second failure the panel
//! of [`super::failure`] offers a fresh start: the work moves from `lockstep.work.<lesson>` to
//! `lockstep.aside.<lesson>`, and the lesson then offers to restore it (a later version may have fixed the bug).

use yew::prelude::*;

use crate::components::{button, confirm, notice};
use crate::storage;
use crate::strings::Lang;

/// The key of a lesson's work.
pub(super) fn work_key(lesson: &str) -> String {
    format!("lockstep.work.{lesson}")
}

fn aside_key(lesson: &str) -> String {
    format!("lockstep.aside.{lesson}")
}

/// The lesson ID in a URL path: `shuffle` for `/zh/lessons/shuffle/`.
#[must_use]
pub(crate) fn lesson_of(path: &str) -> Option<&str> {
    path.split_once("lessons/")?
        .1
        .split('/')
        .next()
        .filter(|id| !id.is_empty())
}

/// Whether a lesson has saved work.
#[must_use]
pub(crate) fn has_work(lesson: &str) -> bool {
    storage::has(&work_key(lesson))
}

/// Sets a lesson's saved work aside, replacing any that was set aside before.
pub(crate) fn set_aside(lesson: &str) {
    storage::rename(&work_key(lesson), &aside_key(lesson));
}

/// Properties of [`RestoreOffer`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct RestoreOfferProps {
    /// The language of the page.
    pub lang: Lang,
    /// The id of the lesson whose work was set aside.
    pub lesson: String,
}

/// Offers to restore work that was set aside.
#[component]
pub fn RestoreOffer(RestoreOfferProps { lang, lesson }: &RestoreOfferProps) -> Html {
    let there = use_state_eq(|| false);
    use_effect_with(lesson.clone(), {
        let there = there.clone();
        move |lesson| there.set(storage::has(&aside_key(lesson)) && !crate::frame::is_review())
    });
    if !*there {
        return html! {};
    }
    let bring = {
        let lesson = lesson.clone();
        let question = lang.say(
            "This replaces your current work on this page. Continue?",
            "这会替换你在本页的当前进度。要继续吗？",
        );
        Callback::from(move |_: MouseEvent| {
            if has_work(&lesson) && !confirm(question) {
                return;
            }
            storage::rename(&aside_key(&lesson), &work_key(&lesson));
            // If the reload fails, the work appears at the next visit.
            let _ = gloo_utils::window().location().reload();
        })
    };
    let forget = {
        let (lesson, there) = (lesson.clone(), there.clone());
        Callback::from(move |_: MouseEvent| {
            storage::remove(&aside_key(&lesson));
            there.set(false);
        })
    };
    notice(
        None,
        html! {
            <>
                <span>{ lang.say("You have earlier work on this page that was set aside.", "本页先前的进度放在一边。") }</span>
                { button("btn small", lang.say("Restore it", "取回来"), bring) }
                { button("btn text small", lang.say("Discard it", "丢掉"), forget) }
            </>
        },
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_lesson_stands_in_the_address() {
        assert_eq!(lesson_of("/some/path/zh/lessons/shuffle/"), Some("shuffle"));
        assert_eq!(lesson_of("/lessons/"), None);
        assert_eq!(lesson_of("/glossary/"), None);
    }
}
