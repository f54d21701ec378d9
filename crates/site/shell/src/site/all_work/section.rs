//! The controls that export and import all work, and what they report.

use std::rc::Rc;

use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::marks::Doubtful;
use super::{AllWork, ImportError, ImportReport, VERSION, identity, summary, text_of};
use crate::components::{button, download};
use crate::site::notebooks;
use crate::site::retention::{Retention, use_retention};
use crate::site::work::shelf;
use crate::storage;
use crate::strings::Lang;

/// The status message after a click.
#[derive(Clone, Debug, PartialEq)]
enum StatusMessage {
    Nothing,
    /// A finished text.
    Said(String),
    NotSaved,
    Opened(ImportReport),
    Unreadable(ImportError),
}

/// Properties of [`WorkSection`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct WorkSectionProps {
    /// The page's language.
    pub lang: Lang,
    /// The ID and title of every page that saves work.
    pub pages: Rc<[(String, String)]>,
    /// Called after an import, which makes the displayed progress stale.
    pub changed: Callback<()>,
}

/// The section that exports and imports all work.
#[component]
pub fn WorkSection(
    WorkSectionProps {
        lang,
        pages,
        changed,
    }: &WorkSectionProps,
) -> Html {
    let lang = *lang;
    let status = use_state_eq(|| StatusMessage::Nothing);
    let name = use_node_ref();
    let keeps_nothing = use_retention() == Retention::Never;
    let has_work = use_state_eq(|| false);
    // The page renders this again when you come back from another tab.
    use_effect({
        let has_work = has_work.setter();
        move || has_work.set(is_anything_stored())
    });
    let doubtful = use_state_eq(Doubtful::default);
    // An import changes the status.
    use_effect_with((*status).clone(), {
        let (doubtful, pages) = (doubtful.setter(), pages.clone());
        move |_| doubtful.set(Doubtful::read(&pages))
    });
    let export = {
        let (status, pages, name) = (status.clone(), pages.clone(), name.clone());
        Callback::from(move |()| {
            let name = name.cast::<HtmlInputElement>().map(|it| it.value());
            let (status, pages) = (status.clone(), pages.clone());
            spawn_local(async move {
                load_files(&pages).await;
                let ids = pages.iter().map(|(id, _)| id.as_str());
                let whole = AllWork::from_storage(ids, &name.unwrap_or_default());
                let file_name = identity::file_name(&whole.name);
                let is_empty = whole.ids().next().is_none() && whole.entries.is_empty();
                let is_done = is_empty
                    || download::save(&file_name, "application/json", &whole.to_json()).is_ok();
                status.set(match is_done {
                    true => StatusMessage::Said(summary::of_export(&whole, &pages, lang)),
                    false => StatusMessage::NotSaved,
                });
            });
        })
    };
    let onkeydown = export.filter_reform(|event: KeyboardEvent| {
        // 229 is the Enter with which an input method commits a word.
        (event.key() == "Enter" && event.key_code() != 229).then_some(())
    });
    let onkeydown = Callback::from(move |event| onkeydown.emit(event).unwrap_or_default());
    let onchange = {
        let (status, pages, changed) = (status.clone(), pages.clone(), changed.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            let (status, pages, changed) = (status.clone(), pages.clone(), changed.clone());
            spawn_local(async move {
                match text_of(&file).await {
                    Ok(text) if notebooks::forward(&file.name(), &text) => {}
                    Ok(text) => status.set(import(&text, &file.name(), &pages, lang).await),
                    Err(why) => status.set(StatusMessage::Unreadable(ImportError::NoText(why))),
                }
                changed.emit(());
                // So that the same file can be chosen again.
                input.set_value("");
            });
        })
    };
    html! {
        <section class="all-work needs-script no-print" aria-labelledby="mine">
            <h2 id="mine">{ lang.say("Your work", "你的进度") }</h2>
            <div>
                if keeps_nothing {
                    <p>{ lang.say(
                        "This browser stores nothing for this site. To keep your work, export it at the end of each lesson.",
                        "这个浏览器不为本站保存任何内容。要保留进度，请在每课末尾导出那一课的进度。",
                    ) }</p>
                } else if !*has_work {
                    <p>{ lang.say(
                        "What you do here is saved in this browser. If you have exported work in another, open that file.",
                        "你在这里做的一切都会存在这个浏览器里。如果在别的浏览器里导出过进度，可以在这里打开那个文件。",
                    ) }</p>
                } else {
                    <p>{ lang.say(
                        "Your work, notes and review schedule are saved in this browser and nowhere else. Export them as one file, and open that here in any browser.",
                        "你的进度、笔记和复习计划都只存在这个浏览器里。可以存成一个文件带走，在任何浏览器的这一页都能再打开。",
                    ) }</p>
                }
                { doubtful.view(lang) }
                if *has_work {
                    <label class="owner">
                        { lang.say("Your name (optional), for the file and its file name", "你的名字（可不填），会写进文件和文件名") }
                        <input ref={name} type="text" autocomplete="name" maxlength="80" {onkeydown} />
                    </label>
                }
                <p class="do">
                    if *has_work { { button("btn", lang.say("Export my work", "导出我的进度"), export.reform(|_| ())) } }
                    <label class="btn text file">{ lang.say("Open a file", "打开文件") }<input type="file" {onchange} /></label>
                </p>
                <p class="said" role="status">{ status_text(&status, pages, lang) }</p>
            </div>
        </section>
    }
}

/// Whether the storage has more than preferences. A course's entries cannot be listed, so it always may have.
fn is_anything_stored() -> bool {
    const PREFERENCES: [&str; 5] = ["theme", "lang", "slash", "reading", "still"];
    let is_work = |name: &String| {
        name.strip_prefix("lockstep.")
            .is_some_and(|it| !PREFERENCES.contains(&it))
    };
    storage::course_id().is_some() || storage::names().iter().any(is_work)
}

async fn import(text: &str, name: &str, pages: &[(String, String)], lang: Lang) -> StatusMessage {
    let whole = match AllWork::of_any(text, name) {
        Ok(whole) => whole,
        Err(error) => return StatusMessage::Unreadable(error),
    };
    if let Some(why) = identity::mismatch(whole.course.as_deref()) {
        return StatusMessage::Said(why.in_lang(lang).to_owned());
    }
    load_files(pages).await;
    let mut report = whole.open(pages.iter().map(|(id, _)| id.as_str()));
    report.lacks_files = !shelf::settle().await;
    StatusMessage::Opened(report)
}

/// Imports a file of exported work, and says what has come of it. `pages` is as in `WorkSectionProps`.
pub async fn open_export(text: &str, name: &str, pages: &[(String, String)], lang: Lang) -> String {
    status_text(&import(text, name, pages, lang).await, pages, lang)
}

async fn load_files(pages: &[(String, String)]) {
    for (id, _) in pages {
        shelf::load(id).await;
    }
}

fn status_text(status: &StatusMessage, pages: &[(String, String)], lang: Lang) -> String {
    match status {
        StatusMessage::Nothing => String::new(),
        StatusMessage::Said(text) => text.clone(),
        StatusMessage::NotSaved => lang
            .say(
                "The browser refused to save the file.",
                "浏览器拒绝保存文件。",
            )
            .to_owned(),
        StatusMessage::Opened(opened) => import_report_text(opened, pages, lang),
        StatusMessage::Unreadable(ImportError::TooNew(version)) => lang.say(
            format!("Nothing was opened: the file has format version {version}, and this site reads version {VERSION}."),
            format!("没有打开：文件是第 {version} 版格式，本站只能读第 {VERSION} 版。"),
        ),
        StatusMessage::Unreadable(ImportError::Malformed(error)) => lang.say(
            format!("Nothing was opened: this is not exported work ({error})."),
            format!("没有打开：这不是导出的进度（{error}）。"),
        ),
        StatusMessage::Unreadable(ImportError::NoText(why)) => lang.say(
            format!("Nothing was opened: {why}."),
            format!("没有打开：{}。", why.zh()),
        ),
        StatusMessage::Unreadable(ImportError::Misfiled { under, of }) => lang.say(
            format!("Nothing was opened: the file stores work for lesson “{of}” under “{under}”."),
            format!("没有打开：文件把课程“{of}”的内容放在了“{under}”名下。"),
        ),
    }
}

fn import_report_text(opened: &ImportReport, pages: &[(String, String)], lang: Lang) -> String {
    let names = |ids: &[String]| {
        let title = |id: &String| {
            let page = pages.iter().find(|(known, _)| known == id);
            match page {
                Some((_, title)) => title.clone(),
                None if super::is_of_notebook(id) => lang
                    .say("your answers to a notebook", "你对一个笔记本的作答")
                    .to_owned(),
                None => id.clone(),
            }
        };
        let titles: Vec<String> = ids.iter().map(title).collect();
        titles.join(lang.say(", ", "、"))
    };
    let mut status = Vec::new();
    if !opened.opened.is_empty() {
        let names = names(&opened.opened);
        status.push(lang.say(format!("Opened: {names}."), format!("已打开：{names}。")));
    }
    if !opened.displaced.is_empty() {
        let names = names(&opened.displaced);
        status.push(lang.say(
            format!("The file and this browser had different work in the same place. What the file replaced is under “Earlier versions” in: {names}."),
            format!("文件和这个浏览器在同一处有不同的内容。被替换的内容在这些页面的“历史版本”里：{names}。"),
        ));
    }
    if !opened.unknown.is_empty() {
        let names = names(&opened.unknown);
        status.push(lang.say(
            format!("Not in this version of the site: {names}."),
            format!("本站没有的课程：{names}。"),
        ));
    }
    if !opened.refused.is_empty() {
        let names = names(&opened.refused);
        status.push(lang.say(
            format!("Browser storage is full, so these were not opened, and your work on them is unchanged: {names}."),
            format!("浏览器存不下，所以这些页面没有导入，你在那里的进度保持不变：{names}。"),
        ));
    }
    if opened.lacks_files {
        status.push(lang.say(
            "This browser could not store the data of a large import. Keep the file.".to_owned(),
            "浏览器存不下其中较大的导入数据，请保留这个文件。".to_owned(),
        ));
    }
    if status.is_empty() {
        status.push(lang.say(
            "The file contains no work.".to_owned(),
            "文件里没有内容。".to_owned(),
        ));
    }
    status.join(lang.say(" ", ""))
}
