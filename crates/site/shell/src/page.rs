//! A page as the shell sees it: its language, its address, and its lesson if it has one.

use std::rc::Rc;

use lesson::{Lang, Lesson, Part, Summary};
use serde::{Deserialize, Serialize};

use crate::site::notebooks;

/// What the header and the lesson page are rendered from.
///
/// Equality compares pointers, because components compare their properties on every message.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Page {
    /// The language it is written in.
    pub lang: Lang,
    /// The route, with its content.
    pub place: Route,
    /// The curriculum.
    pub summary: Rc<Summary>,
    /// Its place in the site, as the header shows it.
    pub crumb: Option<Rc<Crumb>>,
}

/// The kind of page.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Route {
    /// The home page.
    Home,
    /// One lesson.
    Lesson {
        /// The parsed lesson in the page's language.
        lesson: Rc<Lesson>,
    },
    /// A terminal beside the stage of a world.
    Playground {
        /// The guide of a laboratory, or a [blank](Lesson::blank) lesson.
        lesson: Rc<Lesson>,
        /// The examples to click.
        starters: Rc<Vec<Starter>>,
        /// Whether it shows its world's workshop.
        has_workshop: bool,
    },
    /// A page for which the shell renders only the header.
    Other {
        /// Its path, relative to the language's root.
        path: Rc<str>,
    },
}

/// A breadcrumb: the section of the site, and the page.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Crumb {
    /// The section's title. It is empty for a page at the top level.
    pub section: String,
    /// The path of the section's own page, if it has one.
    pub section_path: Option<String>,
    /// The page's title.
    pub name: String,
}

impl Crumb {
    /// The breadcrumb of a lesson, if the curriculum lists it.
    #[must_use]
    pub fn of_lesson(id: &str, summary: &Summary, lang: Lang) -> Option<Crumb> {
        let part = summary.part_of(id)?;
        let chapter = format!("{CURRICULUM_PATH}#{}", chapter_anchor(part));
        Some(Crumb {
            section: lang.of(&part.title).clone(),
            section_path: summary.course.is_none().then_some(chapter),
            name: lang.of(&summary.listed(id)?.title).clone(),
        })
    }

    /// The breadcrumb of a laboratory.
    #[must_use]
    pub fn of_laboratory(name: &str, summary: &Summary, lang: Lang) -> Crumb {
        Crumb {
            section: laboratories_title(summary, lang).to_owned(),
            section_path: Some("lab/".to_owned()),
            name: name.to_owned(),
        }
    }

    /// The breadcrumb of a playground. A course lists its playgrounds where we list our tools.
    #[must_use]
    pub fn of_playground(name: &str, summary: &Summary, lang: Lang) -> Crumb {
        if summary.course.is_some() {
            return Crumb::of_laboratory(name, summary, lang);
        }
        Crumb {
            section: (*lang.of(&PLAY_TITLE)).to_owned(),
            section_path: Some(PLAY_PATH.to_owned()),
            name: name.to_owned(),
        }
    }
}

/// An example that a click runs in a terminal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Starter {
    /// The label of its button.
    pub label: String,
    /// Its commands.
    pub script: String,
}

impl PartialEq for Page {
    fn eq(&self, other: &Page) -> bool {
        let same = match (&self.place, &other.place) {
            (Route::Home, Route::Home) => true,
            (Route::Lesson { lesson: a }, Route::Lesson { lesson: b })
            | (Route::Playground { lesson: a, .. }, Route::Playground { lesson: b, .. }) => {
                Rc::ptr_eq(a, b)
            }
            (Route::Other { path: a }, Route::Other { path: b }) => a == b,
            _ => false,
        };
        same && self.lang == other.lang && Rc::ptr_eq(&self.summary, &other.summary)
    }
}

impl Route {
    /// The path relative to the language's root, with a trailing slash. Empty for the home page.
    #[must_use]
    pub fn path(&self) -> String {
        match self {
            Route::Home => String::new(),
            Route::Lesson { lesson } | Route::Playground { lesson, .. } => path_of(lesson),
            Route::Other { path } => path.to_string(),
        }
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
        let folder = language_folder(&self.summary, self.lang);
        format!("{folder}{}", self.place.path())
    }

    /// The relative path from this page to the site's root.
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
        self.to_root() + language_folder(&self.summary, lang) + path
    }

    /// A relative link to the list of all lessons.
    #[must_use]
    pub fn curriculum_link(&self) -> String {
        let is_course = self.summary.course.is_some();
        self.link(if is_course { "" } else { CURRICULUM_PATH })
    }

    /// The title of the list of laboratories.
    #[must_use]
    pub fn laboratories_title(&self) -> &'static str {
        laboratories_title(&self.summary, self.lang)
    }

    /// The name of the site: a course's title, or Lockstep.
    #[must_use]
    pub fn site_name(&self) -> &str {
        site_name(&self.summary, self.lang)
    }
}

/// The name of the site: a course's title, or Lockstep.
#[must_use]
pub fn site_name(summary: &Summary, lang: Lang) -> &str {
    let course = summary.course.as_ref();
    course.map_or("Lockstep", |course| lang.of(&course.title).as_str())
}

/// The title of the list of laboratories. A course lists only its playgrounds there.
#[must_use]
pub fn laboratories_title(summary: &Summary, lang: Lang) -> &'static str {
    match summary.course {
        Some(_) => lang.say("Playgrounds", "演练场"),
        None => lang.say("Laboratories", "实验室"),
    }
}

/// The relative path from the page at `path` to the site's root: `./`, `../`, `../../`.
#[must_use]
pub fn to_root(path: &str) -> String {
    match path.matches('/').count() {
        0 => "./".to_string(),
        depth => "../".repeat(depth),
    }
}

/// The path of a lesson, a playground's blank lesson or a laboratory's guide.
#[must_use]
pub fn path_of(lesson: &Lesson) -> String {
    match lesson.laboratory {
        true if lesson.is_blank() => playground_path(&lesson.world),
        true => format!("lab/{}/", lesson.id),
        false if crate::site::practice::is_practice(lesson) => format!("{}/", lesson.id),
        false if lesson.is_notebook() || notebooks::is_placeholder(lesson) => {
            notebooks::path_of(&lesson.world)
        }
        false => lesson_path(&lesson.id),
    }
}

/// The folder of a language's pages. A site in one language has them at its root.
#[must_use]
pub fn language_folder(summary: &Summary, lang: Lang) -> &'static str {
    match summary.only_language() {
        Some(_) => "",
        None => lang.say("", "zh/"),
    }
}

/// The path of the list of all lessons. A course lists them on its home page instead.
pub const CURRICULUM_PATH: &str = "lessons/";

/// The id of a chapter in that list.
#[must_use]
pub fn chapter_anchor(part: &Part) -> String {
    let title = part.title[0].to_ascii_lowercase();
    let mut anchor = "chapter".to_owned();
    for word in title.split(' ') {
        anchor.push('-');
        anchor.push_str(word);
    }
    anchor
}

/// A lesson's path, relative to the language's root.
#[must_use]
pub fn lesson_path(id: &str) -> String {
    format!("lessons/{id}/")
}

/// The path of the list of playgrounds.
pub const PLAY_PATH: &str = "play/";

/// Its title, in English and in Chinese.
pub const PLAY_TITLE: [&str; 2] = ["Playgrounds", "演练场"];

/// The path of a world's playground with one of its goals chosen.
#[must_use]
pub fn goal_path(world: &str, goal: &str) -> String {
    format!("play/{world}/?goal={goal}")
}

/// The path of a world's playground.
#[must_use]
pub fn playground_path(world: &str) -> String {
    format!("play/{world}/")
}

/// The path of the picture that a world's playground opens with.
#[must_use]
pub fn example_path(world: &str) -> String {
    format!("play/{world}/example.svg")
}

/// The path of a world's command reference.
#[must_use]
pub fn reference_path(world: &str) -> String {
    format!("play/{world}/reference/")
}

/// The hashed paths, from the site's root, of the files that a running page loads. Only the pre-renderer knows the
/// files that `<head>` loads.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Assets {
    /// The worker that runs compiled experiments.
    pub worker: String,
    /// The worker that runs a learner's own program.
    pub script_worker: String,
    /// The worker that reads and analyses traces.
    pub trace_worker: String,
    /// The search index; fetched at the first search.
    pub search: String,
    /// The site's version, which changes whenever any of its content does.
    pub version: String,
}
