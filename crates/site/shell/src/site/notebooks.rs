//! The addresses of notebooks, and what one page hands to another to open one.
//!
//! | Address | Opens |
//! | --- | --- |
//! | `notebooks/` | the list |
//! | `notebooks/open/?url=..` | the only page that may fetch from another host |
//! | `notebooks/<world>/` | a blank notebook, or what has been [handed over](Handover) |
//! | `notebooks/<world>/?id=<key>` | one of yours |
//! | `notebooks/<world>/?lesson=<id>&experiment=<id>` | a copy of a lesson, or of one of its experiments |
//! | `notebooks/<world>/#notebook=..` | the one in the link, to read |
//!
//! A course has none of these.

use lesson::format::front_value;
use lesson::{Lang, Lesson};
use wasm_bindgen::JsValue;

use crate::components::show_notice;
use crate::page::Page;
use crate::storage;

/// The path of the list.
pub const PATH: &str = "notebooks/";

/// The path of the page that opens an address.
pub const OPEN_PATH: &str = "notebooks/open/";

/// The list's title, in English and in Chinese.
pub const TITLE: [&str; 2] = ["Notebooks", "笔记本"];

/// Its description.
pub const ABOUT: [&str; 2] = [
    "Write your own text, cells and charts on any of the simulated systems, and share them as a link.",
    "在任一模拟系统上写下你自己的文字、单元格和图表，再用一个链接分享出去。",
];

/// The lesson that a world's page is pre-rendered with.
#[must_use]
pub fn placeholder(world: &str, title: String, lang: Lang) -> Lesson {
    let mut lesson = Lesson::blank(world, title, (*lang.of(&ABOUT)).to_owned());
    (lesson.id, lesson.laboratory) = (format!("{PATH}{world}"), false);
    lesson
}

/// Whether it is such a lesson.
#[must_use]
pub fn is_placeholder(lesson: &Lesson) -> bool {
    lesson.id.starts_with(PATH)
}

/// The path of a world's page.
#[must_use]
pub fn path_of(world: &str) -> String {
    format!("{PATH}{world}/")
}

/// A link to it.
#[must_use]
pub fn link(page: &Page, world: &str) -> String {
    page.link(&path_of(world))
}

/// The query that opens one of your notebooks there.
#[must_use]
pub fn own_query(key: &str) -> String {
    format!("?id={key}")
}

/// A link that opens a copy of a lesson.
#[must_use]
pub fn copy_link(page: &Page, world: &str, lesson: &str) -> String {
    format!("{}?lesson={lesson}", link(page, world))
}

/// The path of the file with that copy, relative to the language's root.
#[must_use]
pub fn copy_path(lesson: &str) -> String {
    format!("lessons/{lesson}/notebook.md")
}

/// A time in seconds since 1970, as the reader's calendar and clock have it.
#[must_use]
pub fn when(seconds: u64, lang: Lang) -> String {
    let time = js_sys::Date::new(&JsValue::from(seconds as f64 * 1000.0));
    time.to_locale_string(lang.say("en-GB", "zh-CN"), &JsValue::UNDEFINED)
        .into()
}

/// Whether a file is a notebook or a lesson, and not exported work.
#[must_use]
pub fn is_notebook_file(text: &str) -> bool {
    front_value(text, "world").is_some() && front_value(text, "lesson").is_none()
}

/// What a page passes to the next in this tab, since it may be too long for an address.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Handover {
    /// A file to read.
    File {
        /// Its name.
        name: String,
        /// Its content.
        text: String,
    },
    /// A playground's run, to make a notebook of.
    Run {
        /// Its seed.
        seed: String,
        /// What its stage showed, as the value of `show=`.
        panel: String,
        /// Its commands.
        commands: String,
        /// The fields of the playground's experiment, if it has one.
        experiment: String,
    },
}

/// In the tab's storage: the texts of a handover, separated by a character that none of them has.
const KEY: &str = "lockstep.notebook-handover";
const SEPARATOR: &str = "\0";

impl Handover {
    /// Goes to a page that takes it, or says why it cannot.
    pub fn go_to(&self, address: &str) {
        let texts = match self {
            Handover::File { name, text } => [&**name, text].join(SEPARATOR),
            Handover::Run {
                seed,
                panel,
                commands,
                experiment,
            } => [&**seed, panel, commands, experiment].join(SEPARATOR),
        };
        storage::set_text_in_tab(KEY, &texts);
        let is_stored = storage::text_in_tab(KEY).is_some_and(|it| it == texts);
        if !is_stored || gloo::utils::window().location().assign(address).is_err() {
            show_notice(|lang| {
                lang.say(
                    "This browser cannot pass that on to a notebook: it is too large, or the browser’s storage is disabled.",
                    "浏览器无法把它交给笔记本：内容太大，或者浏览器的存储被关闭了。",
                )
            });
        }
    }

    /// Takes what the page before has left.
    #[must_use]
    pub fn take() -> Option<Handover> {
        let texts = storage::text_in_tab(KEY)?;
        storage::remove_from_tab(KEY);
        let texts = Vec::from_iter(texts.split(SEPARATOR).map(str::to_owned));
        match <[String; 2]>::try_from(texts) {
            Ok([name, text]) => Some(Handover::File { name, text }),
            Err(texts) => {
                let [seed, panel, commands, experiment] = texts.try_into().ok()?;
                Some(Handover::Run {
                    seed,
                    panel,
                    commands,
                    experiment,
                })
            }
        }
    }
}

/// Takes a notebook's file to the list, which opens it. Returns false for any other file, and in a course.
pub(crate) fn forward(name: &str, text: &str) -> bool {
    let is_forwarded = storage::course_id().is_none() && is_notebook_file(text);
    if is_forwarded {
        let root = gloo::utils::document_element()
            .get_attribute("data-root")
            .unwrap_or_default();
        let language = crate::strings::of_document().say("", "zh/");
        let (name, text) = (name.to_owned(), text.to_owned());
        Handover::File { name, text }.go_to(&format!("{root}{language}{PATH}"));
    }
    is_forwarded
}
