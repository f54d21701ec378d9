//! Warns before an export of the answers that a teacher's grading may reject.

use yew::prelude::*;

use crate::site::work::rechecked::{Recheck, Rechecked};
use crate::site::work::{Browser, Stored};
use crate::strings::Lang;

/// The titles of the lessons with an accepted answer that is not known to pass.
#[derive(Default, PartialEq)]
pub(super) struct Doubtful {
    failing: Vec<String>,
    unchecked: Vec<String>,
}

impl Doubtful {
    /// `pages` are ids and titles.
    pub(super) fn read(pages: &[(String, String)]) -> Doubtful {
        let mut doubtful = Doubtful::default();
        // A laboratory's guide has no recheck.
        for (id, title) in pages.iter().filter(|(id, _)| id != "etcd") {
            match Stored::read(&Browser, id).map(|stored| Rechecked::of_work(&stored.work)) {
                Some(Recheck::Fails) => doubtful.failing.push(title.clone()),
                Some(Recheck::NotJudged) => doubtful.unchecked.push(title.clone()),
                Some(Recheck::Passes) | None => {}
            }
        }
        doubtful
    }

    pub(super) fn view(&self, lang: Lang) -> Html {
        let [failing, unchecked] =
            [&self.failing, &self.unchecked].map(|titles| titles.join(lang.say("; ", "、")));
        html! {
            <>
                if !failing.is_empty() {
                    <p class="lost-mark">{ lang.say(
                        format!("These lessons have an answer that was accepted earlier, but fails today’s judge: {failing}."),
                        format!("这些课里有以前通过、但无法通过现在的判题程序的答案：{failing}。"),
                    ) }</p>
                }
                if !unchecked.is_empty() {
                    <p class="lost-mark">{ lang.say(
                        format!("If you hand this in for a grade, open these lessons first, so that today’s judge can check your earlier answers: {unchecked}."),
                        format!("如果要交给老师评分，请先打开这些课，让现在的判题程序重新检查你以前的答案：{unchecked}。"),
                    ) }</p>
                }
            </>
        }
    }
}
