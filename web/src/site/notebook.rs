//! The whole notebook: the learner's work on all lessons, as one file that can be imported again.
//!
//! ```json
//! { "lockstep": 1, "course": "", "name": "Ada",
//!   "lessons": { "shuffle": { "work": { "lesson": "shuffle", .. }, "progress": { "done": false, .. } } } }
//! ```
//!
//! A single lesson is exported as readable Markdown (`lesson_page::export`). This file is for moving to another browser
//! or machine, or for a backup. It holds the browser's stored work, and importing it restores that. Existing work is
//! set aside, not overwritten, and its lesson offers to restore it (see `site::aside`).

use std::collections::BTreeMap;

use js_sys::Uint8Array;
use lesson::{Notebook, Sentence, Summary, playground_id};
use serde::{Deserialize, Serialize};
use small_sort::SmallCollect;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{File, HtmlInputElement};
use yew::prelude::*;

use super::progress::{self, Progress};
use super::{aside, laboratories};
use crate::components::{button, download};
use crate::page::Page;
use crate::storage;
use crate::strings::Lang;

mod identity;
pub(crate) use identity::other_course;

mod summary;

/// The version that this code writes, and the only one it reads.
const VERSION: u32 = 1;

/// All saved work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct WholeNotebook {
    /// The version of the format.
    lockstep: u32,
    /// The id of its course; empty for Lockstep's own site, and absent in files of earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    course: Option<String>,
    /// The name that the learner gave, if any.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    name: String,
    /// By the lesson's id.
    lessons: BTreeMap<String, SavedLesson>,
}

/// The saved work of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
struct SavedLesson {
    work: Notebook,
    #[serde(default)]
    progress: Progress,
    /// The entries named in [`EXTRAS`] that the lesson has.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    extras: BTreeMap<String, String>,
}

/// What else the browser stores per lesson, as `lockstep.<name>.<lesson>`: work that was replaced or set aside, and view settings.
const EXTRAS: [&str; 3] = ["before", "aside", "view"];

fn extra_key(name: &str, lesson: &str) -> String {
    format!("lockstep.{name}.{lesson}")
}

/// The id and title of every page that saves work: lessons, the etcd laboratory and playgrounds.
fn pages(curriculum: &Summary, lang: Lang) -> Vec<(String, String)> {
    let titled = |id: &str| Some((id.to_owned(), lang.of(curriculum.title_of(id)?).clone()));
    let etcd = (
        "etcd".to_owned(),
        (*lang.of(&laboratories::ETCD)).to_owned(),
    );
    let playgrounds = curriculum.playgrounds.iter();
    let playgrounds = playgrounds.map(|it| (playground_id(&it.world), lang.of(&it.title).clone()));
    let lessons = curriculum.ids().filter_map(titled);
    let etcd = curriculum.course.is_none().then_some(etcd);
    lessons.chain(etcd).chain(playgrounds).collect()
}

/// Reads and decodes a chosen file. The browser's own decoding assumes UTF-8 and silently replaces invalid bytes.
///
/// # Errors
/// If the file cannot be read or decoded.
pub async fn text_of(file: &File) -> Result<String, Sentence> {
    let gone = || Sentence::new("the browser cannot read it", "浏览器读不了这个文件");
    let bytes = JsFuture::from(file.array_buffer())
        .await
        .map_err(|_| gone())?;
    lesson::text::read(&Uint8Array::new(&bytes).to_vec()).map_err(lesson::text::refusal)
}

/// Why a file can't be opened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ImportError {
    /// It has a newer format version.
    TooNew(u32),
    /// It is not a notebook file. Holds the parser's message.
    Malformed(String),
    /// It cannot be read as text.
    NoText(Sentence),
    /// Work is stored under another lesson's ID.
    Misfiled {
        /// The ID that it is stored under.
        under: String,
        /// The lesson that it belongs to.
        of: String,
    },
}

impl WholeNotebook {
    /// The saved work of these lessons. Call it only in response to a click: the pre-renderer has no storage.
    fn from_storage<'a>(lessons: impl Iterator<Item = &'a str>, name: &str) -> WholeNotebook {
        let lessons = lessons.filter_map(|id| {
            let work = storage::get(&aside::work_key(id))?;
            let progress = storage::get(&progress::key(id)).unwrap_or_default();
            let extra = |name: &str| Some((name.to_owned(), storage::text(&extra_key(name, id))?));
            let extras = EXTRAS.into_iter().filter_map(extra).small_collect();
            Some((
                id.to_owned(),
                SavedLesson {
                    work,
                    progress,
                    extras,
                },
            ))
        });
        WholeNotebook {
            lockstep: VERSION,
            course: Some(storage::course_id().unwrap_or_default()),
            name: name.trim().to_owned(),
            lessons: lessons.small_collect(),
        }
    }

    /// Parses a notebook file.
    ///
    /// # Errors
    /// If any part of it is invalid; a file is never imported partially.
    pub fn parse(text: &str) -> Result<WholeNotebook, ImportError> {
        #[derive(Deserialize)]
        struct Version {
            lockstep: u32,
        }
        let malformed = |error: serde_json::Error| ImportError::Malformed(error.to_string());
        // Check the version first: a newer file may differ in everything else.
        let Version { lockstep } = serde_json::from_str(text).map_err(malformed)?;
        if lockstep > VERSION {
            return Err(ImportError::TooNew(lockstep));
        }
        let whole: WholeNotebook = serde_json::from_str(text).map_err(malformed)?;
        match whole
            .lessons
            .iter()
            .find(|(id, kept)| **id != kept.work.lesson)
        {
            None => Ok(whole),
            Some((under, kept)) => Err(ImportError::Misfiled {
                under: under.clone(),
                of: kept.work.lesson.clone(),
            }),
        }
    }

    /// The id of the course that it was exported from, which is empty for Lockstep's own site. `None` if it names none.
    #[must_use]
    pub fn course(&self) -> Option<&str> {
        self.course.as_deref()
    }

    /// The name that the learner gave; empty if none.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The work on one lesson.
    #[must_use]
    pub fn of_lesson(&self, id: &str) -> Option<&Notebook> {
        Some(&self.lessons.get(id)?.work)
    }

    /// The work on every lesson, ordered by the lesson's id.
    pub fn into_notebooks(self) -> impl Iterator<Item = Notebook> {
        self.lessons.into_values().map(|saved| saved.work)
    }

    /// The content of the exported file.
    fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("texts and numbers are written as JSON") + "\n"
    }

    /// Imports it into the browser's storage.
    fn open<'a>(&self, known: impl Iterator<Item = &'a str>) -> ImportReport {
        let known: Vec<&str> = known.collect();
        let mut opened = ImportReport::default();
        for (id, kept) in &self.lessons {
            let name = id.clone();
            if !known.contains(&id.as_str()) {
                opened.unknown.push(name);
                continue;
            }
            let here = storage::get::<Notebook>(&aside::work_key(id));
            if here.as_ref() != Some(&kept.work) {
                if here.is_some() {
                    aside::set_aside(id);
                    opened.aside = true;
                }
                if !storage::set(&aside::work_key(id), &kept.work) {
                    opened.refused.push(name);
                    continue;
                }
            }
            // A failure is harmless: progress only marks the lesson list, and the lesson rewrites it.
            storage::set(&progress::key(id), &kept.progress);
            for extra in EXTRAS {
                let key = extra_key(extra, id);
                if let Some(text) = kept.extras.get(extra).filter(|_| !storage::has(&key)) {
                    storage::set_text(&key, text);
                }
            }
            opened.opened.push(name);
        }
        opened
    }
}

/// The outcome of importing each lesson of a file, by ID.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct ImportReport {
    opened: Vec<String>,
    /// Whether existing work was set aside.
    aside: bool,
    /// The lessons that this site does not have.
    unknown: Vec<String>,
    /// The lessons that could not be stored.
    refused: Vec<String>,
}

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

/// Properties of [`MyNotebook`].
#[derive(Clone, Debug, PartialEq, Properties)]
pub struct MyNotebookProps {
    /// The data of the page that shows the notebook.
    pub page: Page,
    /// The table of contents, which names the pages that can have saved work.
    pub curriculum: Summary,
    /// Called after an import, which makes the displayed progress stale.
    pub changed: Callback<()>,
}

/// The section that exports and imports all work.
#[component]
pub fn MyNotebook(
    MyNotebookProps {
        page,
        curriculum,
        changed,
    }: &MyNotebookProps,
) -> Html {
    let lang = page.lang;
    let status = use_state_eq(|| StatusMessage::Nothing);
    let name = use_node_ref();
    let export = {
        let (status, curriculum, name) = (status.clone(), curriculum.clone(), name.clone());
        Callback::from(move |()| {
            let pages = pages(&curriculum, lang);
            let name = name.cast::<HtmlInputElement>().map(|it| it.value());
            let ids = pages.iter().map(|(id, _)| id.as_str());
            let whole = WholeNotebook::from_storage(ids, &name.unwrap_or_default());
            let save = || {
                download::save(
                    &identity::file_name(&whole.name),
                    "application/json",
                    &whole.to_json(),
                )
            };
            let has_entry = |id: &str| {
                storage::has(&aside::work_key(id)) || storage::has(&extra_key("aside", id))
            };
            status.set(match whole.lessons.is_empty() || save().is_ok() {
                true => StatusMessage::Said(summary::of_export(&whole, &pages, has_entry, lang)),
                false => StatusMessage::NotSaved,
            });
        })
    };
    let onkeydown = export.filter_reform(|event: KeyboardEvent| {
        // 229 is the Enter with which an input method commits a word.
        (event.key() == "Enter" && event.key_code() != 229).then_some(())
    });
    let onkeydown = Callback::from(move |event| onkeydown.emit(event).unwrap_or_default());
    let onchange = {
        let (status, curriculum, changed) = (status.clone(), curriculum.clone(), changed.clone());
        Callback::from(move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            let Some(file) = input.files().and_then(|files| files.get(0)) else {
                return;
            };
            let (status, curriculum, changed) =
                (status.clone(), curriculum.clone(), changed.clone());
            spawn_local(async move {
                let read = text_of(&file).await.map_err(ImportError::NoText);
                let pages = pages(&curriculum, lang);
                status.set(match read.and_then(|text| WholeNotebook::parse(&text)) {
                    Ok(whole) => match identity::mismatch(whole.course.as_deref()) {
                        Some(why) => StatusMessage::Said(why.in_lang(lang).to_owned()),
                        None => StatusMessage::Opened(
                            whole.open(pages.iter().map(|(id, _)| id.as_str())),
                        ),
                    },
                    Err(error) => StatusMessage::Unreadable(error),
                });
                changed.emit(());
                // So that the same file can be chosen again.
                input.set_value("");
            });
        })
    };
    html! {
        <section class="notebook needs-script no-print" aria-labelledby="mine">
            <h2 id="mine">{ lang.say("Your notebook", "你的笔记本") }</h2>
            <div>
                <p>{ lang.say(
                    "Your work is saved in this browser and nowhere else. Export it as one file, and open that here in any browser.",
                    "你在课程里做的一切都只存在这个浏览器里。可以存成一个文件带走，在任何浏览器的这一页都能再打开。",
                ) }</p>
                <label class="owner">
                    { lang.say("Your name (optional), for the file and its file name", "你的名字（可不填），会写进文件和文件名") }
                    <input ref={name} type="text" autocomplete="name" maxlength="80" {onkeydown} />
                </label>
                <p class="do">
                    { button("btn", lang.say("Export my notebook", "导出我的笔记本"), export.reform(|_| ())) }
                    <label class="btn text file">{ lang.say("Open a notebook", "打开笔记本") }<input type="file" {onchange} /></label>
                </p>
                <p class="said" role="status">{ status_text(&status, curriculum, lang) }</p>
            </div>
        </section>
    }
}

fn status_text(status: &StatusMessage, curriculum: &Summary, lang: Lang) -> String {
    match status {
        StatusMessage::Nothing => String::new(),
        StatusMessage::Said(text) => text.clone(),
        StatusMessage::NotSaved => lang
            .say(
                "The browser refused to save the file.",
                "浏览器拒绝保存文件。",
            )
            .to_owned(),
        StatusMessage::Opened(opened) => import_report_text(opened, curriculum, lang),
        StatusMessage::Unreadable(ImportError::TooNew(version)) => lang.say(
            format!("Nothing was opened: the file has format version {version}, and this site reads version {VERSION}."),
            format!("没有打开：文件是第 {version} 版格式，本站只能读第 {VERSION} 版。"),
        ),
        StatusMessage::Unreadable(ImportError::Malformed(error)) => lang.say(
            format!("Nothing was opened: this is not an exported notebook ({error}). A single lesson’s Markdown opens on the page of its lesson."),
            format!("没有打开：这不是导出的笔记本（{error}）。单课的 Markdown 请在那一课的页面打开。"),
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

fn import_report_text(opened: &ImportReport, curriculum: &Summary, lang: Lang) -> String {
    let pages = pages(curriculum, lang);
    let names = |ids: &[String]| {
        let title = |id: &String| {
            let page = pages.iter().find(|(known, _)| known == id);
            page.map_or(id, |(_, title)| title).clone()
        };
        let titles: Vec<String> = ids.iter().map(title).collect();
        titles.join(lang.say(", ", "、"))
    };
    let mut status = Vec::new();
    if !opened.opened.is_empty() {
        let names = names(&opened.opened);
        status.push(lang.say(format!("Opened: {names}."), format!("已打开：{names}。")));
        if opened.aside {
            let words = lang.say(
                "Where your work here differed, it was set aside; you can restore it on its page.",
                "这里原有的不同内容已放在一边，可在对应页面取回。",
            );
            status.push(words.to_owned());
        }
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
            format!("Browser storage is full. Not saved: {names}."),
            format!("浏览器存不下：{names}。"),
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

// Former names, kept for compatibility.
#[doc(hidden)]
pub use self::ImportError as Unreadable;

#[cfg(test)]
mod tests {
    use super::*;

    fn work(lesson: &str) -> SavedLesson {
        SavedLesson {
            work: Notebook {
                lesson: lesson.to_owned(),
                version: "1".to_owned(),
                position: 3,
                ..Notebook::default()
            },
            progress: Progress {
                done: false,
                steps_done: 2,
                steps: 9,
            },
            extras: [("view".to_owned(), "\"time\"".to_owned())].into(),
        }
    }

    fn filed_under(id: &str) -> WholeNotebook {
        WholeNotebook {
            lockstep: VERSION,
            course: Some("caching".to_owned()),
            name: "Ada".to_owned(),
            lessons: [(id.to_owned(), work("shuffle"))].into(),
        }
    }

    #[test]
    fn an_export_names_the_tables_and_the_work_that_it_lacks() {
        let mut whole = filed_under("shuffle");
        let mut sql = work("play-sql");
        sql.work.branches.push(lesson::SavedBranch {
            name: "main".to_owned(),
            from: None,
            steps: vec![lesson::SavedStep {
                name: String::new(),
                continues: false,
                script: "import small \"a\"\nimport sales --not-saved\nimport old\n".to_owned(),
            }],
        });
        whole.lessons.insert("play-sql".to_owned(), sql);
        let pages = [("play-sql", "SQL"), ("mvcc", "MVCC"), ("wheel", "Wheel")];
        let pages = pages.map(|(id, title)| (id.to_owned(), title.to_owned()));
        let status = summary::of_export(&whole, &pages, |id| id != "wheel", Lang::En);
        assert!(
            status.starts_with("Saved: one lesson and one playground. "),
            "{status}"
        );
        assert!(status.contains(": sales, old (SQL). "), "{status}");
        assert!(status.ends_with(": MVCC."), "{status}");
    }

    #[test]
    fn what_is_written_is_read_again() {
        let whole = filed_under("shuffle");
        assert_eq!(WholeNotebook::parse(&whole.to_json()), Ok(whole.clone()));
        assert_eq!(
            whole.of_lesson("shuffle").map(|work| work.position),
            Some(3)
        );
        assert_eq!(whole.of_lesson("mvcc"), None);
    }

    #[test]
    fn a_file_of_another_kind_says_what_is_wrong() {
        let malformed = |text: &str| match WholeNotebook::parse(text) {
            Err(ImportError::Malformed(words)) => words,
            other => panic!("{text}: {other:?}"),
        };
        assert!(malformed("---\nlesson: shuffle\n").contains("line 1"));
        assert!(malformed("{}").contains("lockstep"));
        assert!(malformed(r#"{"lockstep":1}"#).contains("lessons"));
        assert!(malformed(r#"{"lockstep":1,"lessons":{"a":{"work":{}}}}"#).contains("lesson"));
        assert_eq!(
            WholeNotebook::parse(r#"{"lockstep":2,"shelves":[]}"#),
            Err(ImportError::TooNew(2))
        );
        let misfiled = filed_under("mvcc");
        assert_eq!(
            WholeNotebook::parse(&misfiled.to_json()),
            Err(ImportError::Misfiled {
                under: "mvcc".to_owned(),
                of: "shuffle".to_owned(),
            })
        );
    }

    #[test]
    fn no_damage_to_a_file_panics() {
        let whole = filed_under("shuffle");
        let text = whole.to_json();
        for at in 0..text.len() {
            for letter in [b'{', b'9', b'"', b' '] {
                let mut bytes = text.clone().into_bytes();
                bytes[at] = letter;
                // Any result is fine, as long as it does not panic.
                let _ = WholeNotebook::parse(&String::from_utf8_lossy(&bytes));
            }
            let _ = WholeNotebook::parse(&text[..at]);
        }
    }
}
