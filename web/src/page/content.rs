//! What each page is rendered from, and what follows from that: its path, part and breadcrumb.

use std::rc::Rc;

use lesson::{Glossary, Lang, Lesson, Summary, World as _};
use serde::{Deserialize, Serialize};
use shell::{
    ALGORITHM_PATHS, ById, Crumb, PLAY_PATH, PLAY_TITLE, Page, Route, Starter, laboratories_title,
    notebooks, path_of, practice,
};

use crate::lab::clients::Snippet;
use crate::lab::load::state::Results;
use crate::site::algorithm::Overview;
use crate::site::notebooks::address;
use crate::site::play::Playgrounds;
use crate::site::reference::Manual;
use crate::site::review::Catalogue;
use crate::site::swatch::Swatch;
use crate::site::{curriculum, laboratories, review, six};

/// Everything that a page's first frame depends on.
#[derive(Debug)]
pub(crate) struct PageData {
    pub lang: Lang,
    pub summary: Rc<Summary>,
    pub content: Content,
}

/// The kind of page, with its data. Each variant has its own entry point in the browser, which
/// reads only that variant's field.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Content {
    Site(SiteContent),
    Stage(StageContent),
    ShuffleLaboratory,
    /// With the results of its default settings.
    LoadLaboratory(Rc<Results>),
    TraceLaboratory,
    HistoryLaboratory,
    RaftLaboratory,
    ClientLaboratory(Rc<Vec<Snippet>>),
}

/// The pages around the lessons, which share the part `home`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum SiteContent {
    /// With the swatches of the lessons that have no thumbnail.
    Home(Rc<ById<Swatch>>),
    Curriculum,
    Review(Rc<Catalogue>),
    Glossary(Rc<Glossary>),
    Reference(Rc<Manual>),
    Laboratories,
    NotFound,
    Practice,
    Play(Rc<Playgrounds>),
    Algorithm(Rc<Overview>),
    Notebooks,
    NotebookAddress,
}

/// The pages that the shell renders on a world's stage.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum StageContent {
    Lesson(Rc<Lesson>),
    Playground {
        /// The guide of a laboratory, or a blank lesson.
        lesson: Rc<Lesson>,
        starters: Rc<Vec<Starter>>,
    },
}

impl PageData {
    /// The page as components take it.
    pub(crate) fn for_shell(&self) -> Page {
        let place = if let Content::Stage(stage) = &self.content {
            stage.route()
        } else if self.content.is_home() {
            Route::Home
        } else {
            Route::Other {
                path: self.content.path().into(),
            }
        };
        Page {
            lang: self.lang,
            place,
            summary: self.summary.clone(),
            crumb: self.crumb().map(Rc::new),
        }
    }

    pub(super) fn crumb(&self) -> Option<Crumb> {
        let lang = self.lang;
        let laboratory = |name: &str| Some(Crumb::of_laboratory(name, &self.summary, lang));
        let top_level = |name: &str| {
            Some(Crumb {
                name: name.to_owned(),
                ..Crumb::default()
            })
        };
        let below_notebooks = |name: &str| {
            Some(Crumb {
                section: (*lang.of(&notebooks::TITLE)).to_owned(),
                section_path: Some(notebooks::PATH.to_owned()),
                name: name.to_owned(),
            })
        };
        match &self.content {
            Content::Site(site) => match site {
                SiteContent::Home(_) | SiteContent::NotFound => None,
                SiteContent::Notebooks => top_level(lang.of::<&str>(&notebooks::TITLE)),
                SiteContent::NotebookAddress => below_notebooks(lang.of::<&str>(&address::TITLE)),
                SiteContent::Curriculum => top_level(lang.of::<&str>(&curriculum::TITLE)),
                SiteContent::Review(_) => top_level(lang.of::<&str>(&review::TITLE)),
                SiteContent::Practice => top_level(lang.of::<&str>(&practice::TITLE)),
                SiteContent::Play(_) => top_level(lang.of::<&str>(&PLAY_TITLE)),
                SiteContent::Algorithm(overview) => top_level(six::name(overview.index, lang)),
                SiteContent::Glossary(_) => top_level(lang.say("Glossary", "术语表")),
                SiteContent::Reference(manual) => Some(Crumb {
                    section: manual.playground.clone(),
                    section_path: Some(super::playground_path(&manual.world)),
                    name: lang.say("Command reference", "命令参考").to_owned(),
                }),
                SiteContent::Laboratories => top_level(laboratories_title(&self.summary, lang)),
            },
            Content::Stage(stage) => match stage {
                StageContent::Lesson(lesson) if lesson.id.starts_with(practice::PATH) => {
                    top_level(&lesson.title)
                }
                StageContent::Lesson(lesson) if notebooks::is_placeholder(lesson) => {
                    below_notebooks(&lesson.title)
                }
                StageContent::Lesson(lesson) => Crumb::of_lesson(&lesson.id, &self.summary, lang),
                StageContent::Playground { lesson, .. } if lesson.is_blank() => {
                    Some(Crumb::of_playground(&lesson.title, &self.summary, lang))
                }
                StageContent::Playground { lesson, .. } => {
                    laboratory(lang.of::<&str>(&laboratories::named(&lesson.id)))
                }
            },
            Content::ShuffleLaboratory => laboratory(lang.say("Shuffle laboratory", "洗牌实验室")),
            Content::LoadLaboratory(_) => laboratory(lang.say("Load laboratory", "负载实验室")),
            Content::TraceLaboratory => laboratory(lang.say("Trace laboratory", "链路追踪实验室")),
            Content::HistoryLaboratory => {
                laboratory(lang.say("History laboratory", "历史检查实验室"))
            }
            Content::RaftLaboratory => laboratory(lang.say("Raft laboratory", "Raft 实验室")),
            Content::ClientLaboratory(_) => {
                laboratory(lang.say("Client laboratory", "客户端实验室"))
            }
        }
    }
}

impl Content {
    /// The path relative to the language's root, with a trailing slash. Empty for the home page.
    pub(crate) fn path(&self) -> String {
        let fixed = match self {
            Content::Site(site) => match site {
                SiteContent::Home(_) | SiteContent::NotFound => "",
                SiteContent::Curriculum => super::CURRICULUM_PATH,
                SiteContent::Review(_) => super::REVIEW_PATH,
                SiteContent::Practice => practice::PATH,
                SiteContent::Notebooks => notebooks::PATH,
                SiteContent::NotebookAddress => notebooks::OPEN_PATH,
                SiteContent::Play(_) => PLAY_PATH,
                SiteContent::Algorithm(overview) => ALGORITHM_PATHS[overview.index],
                SiteContent::Glossary(_) => super::GLOSSARY_PATH,
                SiteContent::Reference(manual) => return super::reference_path(&manual.world),
                SiteContent::Laboratories => super::LABORATORIES_PATH,
            },
            Content::Stage(stage) => return path_of(stage.lesson()),
            Content::ShuffleLaboratory => super::SHUFFLE_PATH,
            Content::LoadLaboratory(_) => super::LOAD_PATH,
            Content::TraceLaboratory => super::TRACE_PATH,
            Content::HistoryLaboratory => super::HISTORY_PATH,
            Content::RaftLaboratory => super::RAFT_PATH,
            Content::ClientLaboratory(_) => super::CLIENTS_PATH,
        };
        fixed.to_owned()
    }

    /// The part of the program that hydrates the page; see `web/src/bin/page.rs`.
    pub(crate) fn part(&self) -> &'static str {
        match self {
            Content::Site(_) => "home",
            Content::Stage(stage) => labs::worlds::NAMES
                .into_iter()
                .find(|world| *world == stage.lesson().world)
                // For a world without a stage, any lesson part can show the error.
                .unwrap_or(shuffle_world::shuffle::ShuffleWorld::NAME),
            Content::ShuffleLaboratory => "laboratory",
            Content::LoadLaboratory(_) => "load_laboratory",
            Content::TraceLaboratory => "trace_laboratory",
            Content::HistoryLaboratory => "history_laboratory",
            Content::RaftLaboratory => "raft_laboratory",
            Content::ClientLaboratory(_) => "client_laboratory",
        }
    }

    pub(crate) fn is_home(&self) -> bool {
        matches!(self, Content::Site(SiteContent::Home(_)))
    }
}

impl StageContent {
    pub(crate) fn lesson(&self) -> &Lesson {
        match self {
            StageContent::Lesson(lesson) | StageContent::Playground { lesson, .. } => lesson,
        }
    }

    /// Whether this is the transactions playground, whose workshop has a worker.
    pub(crate) fn tries_every_order(&self) -> bool {
        matches!(self, StageContent::Playground { lesson, .. } if lesson.world == "transactions")
    }

    pub(super) fn route(&self) -> Route {
        match self {
            StageContent::Lesson(lesson) => Route::Lesson {
                lesson: lesson.clone(),
            },
            StageContent::Playground { lesson, starters } => Route::Playground {
                lesson: lesson.clone(),
                starters: starters.clone(),
                has_workshop: self.tries_every_order(),
            },
        }
    }
}
