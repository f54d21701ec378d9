//! The footer of the pages around the lessons.

use shell::{ALGORITHM_NAMES, ALGORITHM_PATHS, Page, Retention, use_retention};
use yew::prelude::*;

use crate::page::{GLOSSARY_PATH, LABORATORIES_PATH};
use crate::strings::Lang;

pub use shell::{ExpiryWarning, ExpiryWarningProps};

pub(crate) const OFFLINE_PATH: &str = "offline/";
pub(crate) const OFFLINE_TITLE: [&str; 2] = ["Save for offline", "离线保存"];

/// The page footer.
pub(crate) fn view(page: &Page) -> Html {
    let lang = page.lang;
    html! {
        <footer class="foot no-print">
            <span>
                { lang.say("Pages that you have opened work offline. ", "打开过的页面离线也能用。") }
                <a href={page.link(OFFLINE_PATH)}>{ *lang.of(&OFFLINE_TITLE) }</a>
            </span>
            <span><StorageNote {lang} export={format!("{}#mine", page.link(""))} /></span>
            { for other_pages(page).into_iter().map(|(path, title)| html! { <a href={page.link(path)}>{ title }</a> }) }
        </footer>
    }
}

/// The path and title of the site's main pages, besides home and those in the header.
pub(super) fn other_pages(page: &Page) -> Vec<(&'static str, &'static str)> {
    let lang = page.lang;
    let review = (crate::page::REVIEW_PATH, lang.say("Review", "复习"));
    let glossary = (GLOSSARY_PATH, lang.say("Glossary", "术语表"));
    let playgrounds = (LABORATORIES_PATH, page.laboratories_title());
    match &page.summary.course {
        Some(course) if course.has_glossary => vec![review, glossary, playgrounds],
        Some(_) => vec![review, playgrounds],
        None => {
            let algorithms = ALGORITHM_PATHS.into_iter().zip(&ALGORITHM_NAMES);
            let algorithms = algorithms.map(|(path, name)| (path, *lang.of(name)));
            algorithms.chain([review, glossary]).collect()
        }
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct StorageNoteProps {
    lang: Lang,
    /// The link to the export of all work.
    export: String,
}

/// The note on how a learner's work is stored.
#[component]
fn StorageNote(StorageNoteProps { lang, export }: &StorageNoteProps) -> Html {
    let lang = *lang;
    match use_retention() {
        Retention::Always => lang.say(
            "No account, no tracking; your work stays in this browser.",
            "没有账号，没有跟踪；你的进度只留在这个浏览器里。",
        ).into(),
        Retention::AWeek => html! {
            <>
                { lang.say("No account, no tracking. This browser deletes your work after seven days without a click, tap or key press on this site: ", "没有账号，没有跟踪。七天没有在本站点击或按键，这个浏览器就会删除你的进度：") }
                <a href={export.clone()}>{ lang.say("save it as a file", "请存成文件") }</a>
            </>
        },
        Retention::Never => lang.say(
            "No account, no tracking. This browser stores nothing for this site: save your work as a file at the end of a lesson.",
            "没有账号，没有跟踪。这个浏览器不为本站保存任何内容：请在每课末尾把进度存成文件。",
        ).into(),
    }
}
