//! Renders pages to HTML natively.
//!
//! | Module | Job |
//! | --- | --- |
//! | `plan` | which pages a site has, and their files |
//! | `content` | computes the data of a planned page |
//! | `document`, `head` | render that data as an HTML file |
//! | `posters`, `swatches` | the pictures that stand for lessons and playgrounds |
//! | `print` | the page on which a track is printed |
//! | `offline_page`, `catalog` | what a site needs to be offline by use |
//! | `publishing` | what a site gains from knowing its address |

use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::{Arc, OnceLock};

use lesson::{Book, Lesson, Staging, Summary};
use shell::{StageRenderer, Template, read_book, read_text, search_path, without_descriptions};

use crate::page_data;
use crate::site::search::gather::gather;
use crate::site::swatch::Swatch;
use crate::stages::{HasWorkshop, Visitor, with_stage};
use crate::strings::Lang;
use plan::PlannedPage;

pub use shell::{Manifest, markdown, not_found, offline};
pub use swatches::Swatches;

mod catalog;
mod content;
pub(crate) mod document;
mod head;
mod offline_page;
mod plan;
mod posters;
mod print;
mod publishing;
mod swatches;
#[cfg(test)]
mod tests;

pub use shell::crawler_files::ROBOTS;

pub use catalog::{BY_USE_WORKER, CATALOG, Catalog};
pub use publishing::Publishing;

/// Everything that the site is rendered from.
pub struct Site {
    template: Template,
    book: Arc<Book>,
    /// The curriculum without the texts that only home shows.
    summary: Summary,
    /// One per listed lesson, for those that have no thumbnail. Each takes a run of its lesson, so they are computed on demand.
    swatches: Vec<OnceLock<Swatch>>,
    search: OnceLock<String>,
    /// The lessons' main files, by [`Lesson::file`].
    sources: Arc<BTreeMap<String, String>>,
    publishing: Publishing,
}

impl Site {
    /// Reads the shell and the book.
    ///
    /// # Errors
    /// If a file cannot be read, or the book has errors. The message names the file, and the line of each error.
    pub fn read(shell: &Path, lessons: &Path, files: Manifest) -> io::Result<Site> {
        let shell = read_text(shell)?;
        let sources = markdown(lessons)?;
        let book = read_book(&sources)?;
        let search = page_data::write(&gather(&book));
        let mut site = Site::new(shell, Arc::new(book), files, &search);
        site.search = search.into();
        Ok(site.with_sources(Arc::new(sources)))
    }

    /// A site that has computed nothing yet. `fingerprint` names the search index, so it must change when the book
    /// does.
    #[must_use]
    pub fn new(shell: String, book: Arc<Book>, files: Manifest, fingerprint: &str) -> Site {
        Site {
            template: Template {
                html: shell,
                assets: files.of_page(search_path(fingerprint)),
                files,
            },
            summary: without_descriptions(book.summary.clone()),
            swatches: book.lessons.iter().map(|_| OnceLock::new()).collect(),
            search: OnceLock::new(),
            sources: Arc::default(),
            publishing: Publishing::default(),
            book,
        }
    }

    /// Adds the texts that the lessons were parsed from, by [`Lesson::file`], for their [`Staging`]. Without them, every
    /// stage shows its complete drawing.
    #[must_use]
    pub fn with_sources(self, sources: Arc<BTreeMap<String, String>>) -> Site {
        Site { sources, ..self }
    }

    /// The path of every page, of every picture, of the search index and of any sitemap, below the site's root.
    #[must_use]
    pub fn paths(&self) -> Vec<String> {
        let pages = self.plan().map(|(lang, page)| self.file_of(lang, page));
        let files = pages.chain(self.posters().map(|(path, _)| path));
        let files = files.chain(self.crawler_files().into_iter().map(|(path, _)| path));
        files.chain([self.template.assets.search.clone()]).collect()
    }

    /// Renders one of [`Site::paths`], and nothing else.
    #[must_use]
    pub fn render_file(&self, path: &str, swatches: Swatches) -> Option<String> {
        if path == self.template.assets.search {
            return Some(self.search().clone());
        }
        if path.ends_with(".xml") || path.ends_with(".txt") {
            let mut files = self.crawler_files().into_iter();
            return files.find_map(|(known, content)| (known == path).then_some(content));
        }
        if [".svg", ".json", ".md"].iter().any(|it| path.ends_with(it)) {
            let (_, planned) = self.posters().find(|(known, _)| known == path)?;
            return self.draw_poster(planned);
        }
        let (lang, page) = self
            .plan()
            .find(|(lang, page)| self.file_of(*lang, *page) == path)?;
        Some(self.draw(lang, page, swatches).1)
    }

    /// The names in the manifest of the workers that the pages can start.
    #[must_use]
    pub fn workers(&self) -> Vec<&'static str> {
        let is_ours = self.summary.course.is_none();
        let lessons = || self.lessons().map(|[lesson, _]| lesson);
        [
            ("worker", false),
            ("script_worker", lessons().any(head::has_shuffle_program)),
            ("trace_worker", false),
            ("history_worker", false),
            ("raft_worker", lessons().any(head::runs_go)),
            ("client_worker", false),
            (
                "orders_worker",
                lessons().any(|it| it.world == "transactions"),
            ),
        ]
        .into_iter()
        .filter_map(|(name, is_used)| (is_ours || is_used).then_some(name))
        .collect()
    }

    /// Every page, every picture and the search index: its path below the site's root, and its content.
    pub fn render(&self) -> impl Iterator<Item = (String, String)> + '_ {
        self.render_share(0, 1)
    }

    /// The pages for thread number `share` (0-based) out of `of` threads.
    pub fn render_share(&self, share: usize, of: usize) -> impl Iterator<Item = (String, String)> {
        let search =
            (share == 0).then(|| (self.template.assets.search.clone(), self.search().clone()));
        // A page's languages and posters are drawn together, so that they share the lesson's run.
        let mut posters = Vec::from_iter(self.posters());
        let planned = self.planned_pages().into_iter().skip(share).step_by(of);
        let files = planned.flat_map(move |page| {
            let languages = self.languages().into_iter();
            let pages = languages.map(move |lang| self.draw(lang, page, Swatches::All));
            let own = posters.extract_if(.., |(_, poster)| self.is_poster_of(*poster, page));
            let own = Vec::from_iter(own).into_iter();
            pages.chain(own.filter_map(move |(path, it)| Some((path, self.draw_poster(it)?))))
        });
        let crawler_files = (share == 0).then(|| self.crawler_files());
        let files = files.chain(search);
        files.chain(crawler_files.into_iter().flatten())
    }

    /// The pages of one lesson, in each language; none if there is no such lesson.
    pub fn render_lesson(&self, id: &str) -> impl Iterator<Item = (String, String)> {
        let position = self.lessons().position(|[lesson, _]| lesson.id == id);
        let pages = self.plan();
        let pages = pages.filter(move |(_, page)| Some(*page) == position.map(PlannedPage::Lesson));
        pages.map(|(lang, page)| self.draw(lang, page, Swatches::All))
    }

    fn draw(&self, lang: Lang, planned: PlannedPage, swatches: Swatches) -> (String, String) {
        if planned == PlannedPage::Home && swatches == Swatches::All {
            self.compute_swatches().for_each(drop);
        }
        let html = match self.page_data(lang, planned) {
            Some(page) => self.html_file(page, self.indexing(planned)),
            None => self.plain_page(lang, planned),
        };
        (self.file_of(lang, planned), html)
    }

    fn search(&self) -> &String {
        self.search
            .get_or_init(|| page_data::write(&gather(&self.book)))
    }

    fn lessons(&self) -> impl Iterator<Item = &[Lesson; 2]> {
        self.book.lessons.iter().chain(&self.book.retired)
    }

    fn staging(&self, lesson: &Lesson) -> Staging {
        let source = self.sources.get(&lesson.file);
        source.map(|it| Staging::parse(it)).unwrap_or_default()
    }

    /// Applies the settings to the site.
    #[must_use]
    pub fn published(mut self, publishing: Publishing) -> Site {
        if publishing.is_offline_by_use() {
            // Every page names the index. A hash of its content would change them all with any
            // lesson, so it is named after the program that can read it, outside `assets/`.
            let assets = &mut self.template.assets;
            assets.search = format!("search-{}.json", assets.version);
        }
        Site { publishing, ..self }
    }

    /// The path and the content of the image that the site's link previews need, which [`Site::paths`] does not list.
    #[must_use]
    pub fn preview_image(&self) -> Option<(&'static str, &'static [u8])> {
        self.publishing.preview_image(&self.summary)
    }
}

/// The metrics of a world; none if it does not exist.
fn metrics(world: &str) -> Vec<lesson::Metric> {
    labs::worlds::metrics(world).unwrap_or_default()
}

/// The renderer of a world's stage, with its workshop.
#[must_use]
pub fn renderer(world: &str) -> Option<StageRenderer> {
    with_stage(world, Renderer)
}

struct Renderer;

impl Visitor for Renderer {
    type Out = StageRenderer;

    fn run<R: HasWorkshop>(self) -> StageRenderer {
        StageRenderer::of::<R>(R::WORKSHOP)
    }
}
