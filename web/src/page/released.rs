//! The released [`Page`] and [`Route`], and their conversions to and from the site's own types.
//!
//! A new variant of `Route` would break other crates' matches. So a later page is a `Route::Lesson`
//! whose lesson has the page's path as its ID, and its data in blocks of code whose language is a
//! lesson's ID. Only this file knows that encoding.

use std::mem;
use std::rc::Rc;

use lesson::{Block, Glossary, Lang, Lesson, Prose, Summary};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use shell::internal::{
    self as shell_page, ALGORITHM_NAMES, ALGORITHM_PATHS, PLAY_PATH, PLAY_TITLE,
    laboratories_title, site_name, to_root,
};

use super::{
    CLIENTS_PATH, CURRICULUM_PATH, Content, HISTORY_PATH, PageData, RAFT_PATH, REVIEW_PATH,
    SiteContent, StageContent, Starter, language_folder,
};
use crate::by_id::ById;
use crate::lab::clients::Snippet;
use crate::lab::load::state::Results;
use crate::site::laboratories::{CLIENTS, CLIENTS_ABOUT, HISTORY, HISTORY_ABOUT, RAFT, RAFT_ABOUT};
use crate::site::reference::Manual;
use crate::site::review::{Catalogue, LessonQuestions, Question};
use crate::site::swatch::Swatch;
use crate::site::{curriculum, play, review};
use shell::internal::practice;

/// A page of the site: everything its first frame depends on.
///
/// Equality compares pointers, because components compare their properties on every message.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Page {
    /// The language it is written in.
    pub lang: Lang,
    /// The route, with its content.
    pub place: Route,
    /// The curriculum: parts and lessons in their order, in both languages.
    pub summary: Rc<Summary>,
}

/// The kind of page, with the content that it shows.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Route {
    /// The home page. A course's has its curriculum too.
    Home {
        /// The swatches of the lessons that show no panel, by lesson ID. The others have a
        /// thumbnail.
        swatches: Rc<ById<Swatch>>,
    },
    /// One lesson.
    Lesson {
        /// The parsed lesson in the page's language. A Markdown parser would take a sixth of the
        /// first page's size budget.
        lesson: Rc<Lesson>,
    },
    /// A terminal beside the stage of a world.
    Playground {
        /// The guide of a laboratory, or a [blank](Lesson::blank) lesson.
        lesson: Rc<Lesson>,
        /// The examples to click.
        starters: Rc<Vec<Starter>>,
    },
    /// The command reference of a world.
    Reference {
        /// Its content.
        manual: Rc<Manual>,
    },
    /// The shuffle laboratory.
    Laboratory,
    /// The load laboratory.
    LoadLaboratory {
        /// The results of its default settings.
        known: Rc<Results>,
    },
    /// The trace laboratory.
    TraceLaboratory,
    /// The list of laboratories, at the parent path of their URLs.
    Laboratories,
    /// Every term, in both languages.
    Glossary {
        /// The parsed glossary.
        glossary: Rc<Glossary>,
    },
    /// The 404 page.
    NotFound,
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        let same = match (&self.place, &other.place) {
            (Route::Home { swatches: a }, Route::Home { swatches: b }) => Rc::ptr_eq(a, b),
            (Route::Lesson { lesson: a }, Route::Lesson { lesson: b })
            | (Route::Playground { lesson: a, .. }, Route::Playground { lesson: b, .. }) => {
                Rc::ptr_eq(a, b)
            }
            (Route::Reference { manual: a }, Route::Reference { manual: b }) => Rc::ptr_eq(a, b),
            (Route::Glossary { glossary: a }, Route::Glossary { glossary: b }) => Rc::ptr_eq(a, b),
            (a, b) => mem::discriminant(a) == mem::discriminant(b),
        };
        same && self.lang == other.lang && Rc::ptr_eq(&self.summary, &other.summary)
    }
}

impl Route {
    /// The path relative to the language's root, with a trailing slash: `lessons/shuffle/`. Empty
    /// for the home page.
    #[must_use]
    pub fn path(&self) -> String {
        Content::from(self).path()
    }

    /// The part of the program that hydrates this page; see `web/src/bin/page.rs`. A lesson's part
    /// is named after its world.
    #[must_use]
    pub fn part(&self) -> &'static str {
        Content::from(self).part()
    }
}

impl Page {
    /// The lesson of a lesson page or playground.
    ///
    /// # Panics
    /// On any other page. Lesson code never runs there.
    #[must_use]
    pub fn lesson(&self) -> &Rc<Lesson> {
        match &self.place {
            Route::Lesson { lesson } | Route::Playground { lesson, .. } => lesson,
            _ => panic!("the program of lessons is started on {:?}", self.path()),
        }
    }

    /// The path relative to the site's root: `zh/lessons/shuffle/`.
    #[must_use]
    pub fn path(&self) -> String {
        format!("{}{}", self.folder_of(self.lang), self.place.path())
    }

    /// The relative path from this page to the site's root: `./`, `../`, `../../`.
    #[must_use]
    pub fn to_root(&self) -> String {
        to_root(&self.path())
    }

    /// A relative link to a path of this page's language.
    #[must_use]
    pub fn link(&self, path: &str) -> String {
        self.link_in(self.lang, path)
    }

    /// A relative link to a path of the given language.
    #[must_use]
    pub fn link_in(&self, lang: Lang, path: &str) -> String {
        format!("{}{}{path}", self.to_root(), self.folder_of(lang))
    }

    fn folder_of(&self, lang: Lang) -> &'static str {
        language_folder(&self.summary, lang)
    }

    /// The title of the list of laboratories. A course lists only its playgrounds there.
    #[must_use]
    pub fn laboratories_title(&self) -> &'static str {
        laboratories_title(&self.summary, self.lang)
    }

    /// The name of the site: a course's title, or Lockstep.
    #[must_use]
    pub fn site_name(&self) -> &str {
        site_name(&self.summary, self.lang)
    }

    /// The page as the site's own components take it.
    pub(crate) fn for_shell(&self) -> shell_page::Page {
        PageData::from(self).for_shell()
    }

    /// The lesson page or playground that the shell passes to a workshop or a judge.
    pub(crate) fn of_shell(page: &shell_page::Page) -> Page {
        let lesson = page.lesson().clone();
        let place = match &page.place {
            shell_page::Route::Playground { starters, .. } => Route::Playground {
                lesson,
                starters: starters.clone(),
            },
            _ => Route::Lesson { lesson },
        };
        Page {
            lang: page.lang,
            place,
            summary: page.summary.clone(),
        }
    }
}

impl From<&Page> for PageData {
    fn from(page: &Page) -> PageData {
        PageData {
            lang: page.lang,
            summary: page.summary.clone(),
            content: Content::from(&page.place),
        }
    }
}

impl From<&Route> for Content {
    fn from(route: &Route) -> Content {
        match route.clone() {
            Route::Home { swatches } => Content::Site(SiteContent::Home(swatches)),
            Route::Lesson { lesson } => match lesson.id.as_str() {
                CURRICULUM_PATH => Content::Site(SiteContent::Curriculum),
                REVIEW_PATH => {
                    let catalogue = Catalogue(decode_blocks(&lesson, decode_questions));
                    Content::Site(SiteContent::Review(Rc::new(catalogue)))
                }
                practice::PATH => Content::Site(SiteContent::Practice),
                PLAY_PATH => Content::Site(SiteContent::Play(decode_data(&lesson))),
                path if ALGORITHM_PATHS.contains(&path) => {
                    Content::Site(SiteContent::Algorithm(decode_data(&lesson)))
                }
                HISTORY_PATH => Content::HistoryLaboratory,
                RAFT_PATH => Content::RaftLaboratory,
                CLIENTS_PATH => {
                    Content::ClientLaboratory(Rc::new(decode_blocks(&lesson, decode_snippet)))
                }
                _ => Content::Stage(StageContent::Lesson(lesson)),
            },
            Route::Playground { lesson, starters } => {
                Content::Stage(StageContent::Playground { lesson, starters })
            }
            Route::Reference { manual } => Content::Site(SiteContent::Reference(manual)),
            Route::Laboratory => Content::ShuffleLaboratory,
            Route::LoadLaboratory { known } => Content::LoadLaboratory(known),
            Route::TraceLaboratory => Content::TraceLaboratory,
            Route::Laboratories => Content::Site(SiteContent::Laboratories),
            Route::Glossary { glossary } => Content::Site(SiteContent::Glossary(glossary)),
            Route::NotFound => Content::Site(SiteContent::NotFound),
        }
    }
}

impl From<PageData> for Page {
    fn from(page: PageData) -> Page {
        let lang = page.lang;
        let path = page.content.path();
        let as_lesson = |title: [&str; 2], about: [&str; 2], blocks: Vec<Block>| {
            let [title, about] = [title, about].map(|both| lang.of(&both).to_string());
            let mut lesson = Lesson::blank("", title, about);
            lesson.id = path;
            lesson.blocks = blocks;
            Route::Lesson {
                lesson: Rc::new(lesson),
            }
        };
        let place = match page.content {
            Content::Site(site) => match site {
                SiteContent::Home(swatches) => Route::Home { swatches },
                SiteContent::Curriculum => {
                    as_lesson(curriculum::TITLE, curriculum::ABOUT, Vec::new())
                }
                SiteContent::Review(catalogue) => {
                    let blocks = catalogue.0.iter().map(encode_questions).collect();
                    as_lesson(review::TITLE, review::ABOUT, blocks)
                }
                SiteContent::Practice => as_lesson(practice::TITLE, practice::ABOUT, Vec::new()),
                SiteContent::Play(data) => as_lesson(PLAY_TITLE, play::ABOUT, encode_data(&data)),
                SiteContent::Algorithm(data) => {
                    as_lesson(ALGORITHM_NAMES[data.index], ["", ""], encode_data(&data))
                }
                SiteContent::Glossary(glossary) => Route::Glossary { glossary },
                SiteContent::Reference(manual) => Route::Reference { manual },
                SiteContent::Laboratories => Route::Laboratories,
                SiteContent::NotFound => Route::NotFound,
            },
            Content::Stage(stage) => stage.into(),
            Content::ShuffleLaboratory => Route::Laboratory,
            Content::LoadLaboratory(known) => Route::LoadLaboratory { known },
            Content::TraceLaboratory => Route::TraceLaboratory,
            Content::HistoryLaboratory => as_lesson(HISTORY, HISTORY_ABOUT, Vec::new()),
            Content::RaftLaboratory => as_lesson(RAFT, RAFT_ABOUT, Vec::new()),
            Content::ClientLaboratory(snippets) => {
                let blocks = snippets.iter().map(encode_snippet).collect();
                as_lesson(CLIENTS, CLIENTS_ABOUT, blocks)
            }
        };
        Page {
            lang,
            place,
            summary: page.summary,
        }
    }
}

impl From<StageContent> for Route {
    fn from(stage: StageContent) -> Route {
        match stage {
            StageContent::Lesson(lesson) => Route::Lesson { lesson },
            StageContent::Playground { lesson, starters } => Route::Playground { lesson, starters },
        }
    }
}

fn decode_blocks<T>(lesson: &Lesson, decode: fn(&str, &str) -> T) -> Vec<T> {
    let item = |block: &Block| match block {
        Block::Prose(Prose::Code { language, text }) => Some(decode(language, text)),
        _ => None,
    };
    lesson.blocks.iter().filter_map(item).collect()
}

fn encode_data(data: &impl Serialize) -> Vec<Block> {
    vec![Block::Prose(Prose::Code {
        language: String::new(),
        text: serde_json::to_string(data).expect("strings and lists serialise"),
    })]
}

fn decode_data<T: DeserializeOwned + Default>(lesson: &Lesson) -> Rc<T> {
    let data = decode_blocks(lesson, |_, text| serde_json::from_str(text).ok());
    Rc::new(data.into_iter().flatten().next().unwrap_or_default())
}

fn encode_snippet(snippet: &Snippet) -> Block {
    Block::Prose(Prose::Code {
        language: snippet.lesson.clone(),
        text: snippet.code.clone(),
    })
}

fn decode_snippet(lesson: &str, code: &str) -> Snippet {
    Snippet {
        lesson: lesson.to_owned(),
        code: code.to_owned(),
    }
}

/// A line per question: its ID, `+` if it is about its picture or else `-`, and its words.
fn encode_questions(entry: &LessonQuestions) -> Block {
    let line = |question: &Question| {
        let mark = if question.is_about_its_picture {
            '+'
        } else {
            '-'
        };
        format!("{} {mark} {}\n", question.id, question.words)
    };
    Block::Prose(Prose::Code {
        language: entry.lesson.clone(),
        text: entry.questions.iter().map(line).collect(),
    })
}

fn decode_questions(lesson: &str, text: &str) -> LessonQuestions {
    let question = |line: &str| {
        let (id, rest) = line.split_once(' ')?;
        let (mark, words) = rest.split_once(' ')?;
        Some(Question {
            id: id.to_owned(),
            is_about_its_picture: mark == "+",
            words: words.to_owned(),
        })
    };
    LessonQuestions {
        lesson: lesson.to_owned(),
        questions: text.lines().filter_map(question).collect(),
    }
}
