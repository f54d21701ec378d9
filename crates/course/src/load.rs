//! Loads a course: its configuration, its own lessons, and those of Lockstep's that it includes.
//!
//! The result is a [`Book`], like Lockstep's own. A book has every text in two languages; in a course with one, both are
//! the same. Loading parses but plays nothing, so it is quick enough to repeat on every save.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use labs::worlds::{self, Task};
use lesson::format::front_value;
use lesson::format::notebook::{Notebook, NotebookWorld, unknown_world};
use lesson::{Book, CourseInfo, Diagnostic, Glossary, Lesson, Summary, World};
use web::prerender::offline::short_hash;

use crate::source::{at, line_of};
use crate::{CONFIG_FILE, Config};

mod folder;
mod glossary;
mod images;
mod lessons;
mod summary;

use folder::Folder;

/// Markdown files by their path below a `lessons` folder: `SUMMARY.md`, `wheel/en.md`.
pub type Markdown = BTreeMap<String, String>;

/// A parsed course, or Lockstep's own site. Clones share the lessons.
#[derive(Clone, Debug)]
pub struct Course {
    config: Option<Config>,
    pub(crate) book: Arc<Book>,
    warnings: Vec<Diagnostic>,
    /// The author's Markdown files, by their path from the course's folder.
    texts: Arc<Markdown>,
    /// The main file of each lesson, own or included, by [`Lesson::file`].
    pub(crate) sources: Arc<Markdown>,
    /// The images that its lessons show, by their path in the site.
    pub(crate) images: Arc<BTreeMap<String, Vec<u8>>>,
    /// Changes with anything that the book was made from.
    pub(crate) sources_hash: String,
}

impl Course {
    /// Loads the course in `folder`. `built_in` holds Lockstep's lessons, which it may include.
    ///
    /// # Errors
    /// Every problem found, with its file relative to `folder`. The lessons are not read while the configuration or the
    /// table of contents has errors.
    pub fn load(folder: &Path, built_in: &Markdown) -> Result<Course, Vec<Diagnostic>> {
        let config = Config::read(folder)?;
        let mut loader = Loader {
            config: &config,
            folder: Folder::read(folder)?,
            built_in,
            errors: Vec::new(),
            warnings: config.warnings.clone(),
        };
        let book = loader.book();
        let images = book.as_ref().map(|book| loader.images(folder, book));
        let sources_hash = hash(&[&loader.folder.texts, built_in], &format!("{config:?}"));
        let (mut errors, warnings) = (loader.errors, loader.warnings);
        let texts = Arc::new(loader.folder.texts);
        errors.sort();
        errors.dedup();
        match book.filter(|_| errors.is_empty()) {
            Some(book) => Ok(Course {
                sources: Arc::new(sources(&book, &[&texts, built_in])),
                config: Some(config),
                book: Arc::new(book),
                warnings,
                texts,
                images: Arc::new(images.unwrap_or_default()),
                sources_hash,
            }),
            None => Err(errors),
        }
    }

    /// Lockstep's own site.
    ///
    /// # Errors
    /// If the lessons do not parse.
    pub fn built_in(built_in: &Markdown) -> Result<Course, Vec<Diagnostic>> {
        Ok(Course {
            config: None,
            book: Arc::new(Book::read(built_in)?),
            warnings: Vec::new(),
            texts: Arc::default(),
            sources: Arc::new(built_in.clone()),
            images: Arc::default(),
            sources_hash: hash(&[built_in], ""),
        })
    }

    /// One notebook, as its readers have answered it on Lockstep's own site.
    ///
    /// # Errors
    /// If a block has an error. A challenge may then be missing, or start elsewhere than its author meant.
    pub fn of_notebook(text: &str, file: &str) -> Result<Course, Vec<Diagnostic>> {
        let named = front_value(text, "world").unwrap_or_default();
        let Some((world_type, language)) = worlds::world_type(&named).zip(worlds::language(&named))
        else {
            let message = match named.as_str() {
                "" => "this is no notebook: its front matter has no `world:`".to_owned(),
                named => unknown_world(named, &worlds::NAMES).to_string(),
            };
            return Err(vec![at(file, line_of("world:", text), message)]);
        };
        let names = &worlds::NAMES;
        let world = NotebookWorld {
            world_type,
            language,
            names,
        };
        let Notebook {
            lesson, problems, ..
        } = Notebook::read_file(text, file, world).map_err(|it| vec![it])?;
        if !problems.is_empty() {
            return Err(problems);
        }
        let book = Book {
            summary: Summary::default(),
            glossary: Glossary::default(),
            lessons: vec![[lesson.clone(), lesson]],
            retired: Vec::new(),
        };
        Ok(Course {
            config: None,
            book: Arc::new(book),
            warnings: Vec::new(),
            texts: Arc::default(),
            sources: Arc::default(),
            images: Arc::default(),
            sources_hash: hash(&[], text),
        })
    }

    /// Its settings; `None` for Lockstep's own site.
    #[must_use]
    pub fn config(&self) -> Option<&Config> {
        self.config.as_ref()
    }

    /// Problems that do not stop the course from being built.
    #[must_use]
    pub fn warnings(&self) -> &[Diagnostic] {
        &self.warnings
    }

    /// Plays one of the author's lessons, and warns of commands that fail unexpectedly and of misspelt fields.
    #[must_use]
    pub fn typos(&self, lesson: &Lesson) -> Vec<Diagnostic> {
        struct Play<'a>(&'a Lesson, &'a str);
        impl Task for Play<'_> {
            type Output = Vec<Diagnostic>;
            fn run<W: World>(self) -> Vec<Diagnostic> {
                lesson::warnings::<W>(self.0, self.1)
            }
        }
        let source = self.texts.get(&lesson.file);
        let found = source.and_then(|source| worlds::visit(&lesson.world, Play(lesson, source)));
        found.unwrap_or_default()
    }

    /// Reports the panels and elements that these lessons name in `show=` and `mark=`, but their stages lack.
    pub fn check_staging<'a>(
        &self,
        lessons: impl IntoIterator<Item = &'a Lesson>,
    ) -> Vec<Diagnostic> {
        let found = crate::parallel::map(&Vec::from_iter(lessons), |lesson| {
            let source = self.sources.get(&lesson.file)?;
            Some(web::stages::check_staging(lesson, source))
        });
        found.into_iter().flatten().flatten().collect()
    }

    /// Its lessons, table of contents and glossary.
    #[must_use]
    pub fn book(&self) -> &Book {
        &self.book
    }

    /// The listed lessons in order, own and included, in the course's first language.
    pub fn lessons(&self) -> impl Iterator<Item = &Lesson> {
        self.book.lessons.iter().map(|[lesson, _]| lesson)
    }

    /// The lessons that the author wrote, listed or superseded. [`Lesson::file`] is the file with the cells.
    pub fn own_lessons(&self) -> impl Iterator<Item = &Lesson> {
        let is_included = |id| self.config().is_some_and(|config| config.includes(id));
        let retired = self.book.retired.iter().map(|[lesson, _]| lesson);
        let all = self.lessons().chain(retired);
        all.filter(move |lesson| !is_included(&lesson.id))
    }
}

fn sources(book: &Book, folders: &[&Markdown]) -> Markdown {
    let source = |[lesson, _]: &[Lesson; 2]| {
        let text = folders.iter().find_map(|it| it.get(&lesson.file))?;
        Some((lesson.file.clone(), text.clone()))
    };
    let lessons = book.lessons.iter().chain(&book.retired);
    lessons.filter_map(source).collect()
}

fn hash(folders: &[&Markdown], config: &str) -> String {
    let files = folders.iter().copied().flatten();
    let texts = files.flat_map(|(path, text)| [path.as_str(), text]);
    short_hash(texts.chain([config]).collect::<String>().as_bytes())
}

/// Assembles a course's book. It continues after an error where it can, so that the author sees all of them.
struct Loader<'a> {
    config: &'a Config,
    folder: Folder,
    built_in: &'a Markdown,
    errors: Vec<Diagnostic>,
    warnings: Vec<Diagnostic>,
}

impl Loader<'_> {
    fn book(&mut self) -> Option<Book> {
        let included = self.included_lessons();
        let mut summary = self.summary(&included)?;
        let lessons = self.listed_lessons(&mut summary, included);
        let retired = self.superseded_lessons(&summary);
        summary.describe(&lessons, &retired);
        self.add_tracks(&mut summary);
        summary.course = Some(self.course_info());
        let mut book = Book {
            summary,
            glossary: self.own_glossary()?,
            lessons,
            retired,
        };
        self.complete_glossary(&mut book);
        self.check_references(&book);
        book.summary.course.as_mut()?.has_glossary = !book.glossary.terms.is_empty();
        Some(book)
    }

    fn course_info(&self) -> CourseInfo {
        let config = self.config;
        let logo = config.logo.as_ref().map(|logo| logo.path.clone());
        CourseInfo {
            id: config.id.clone(),
            title: config.title.clone(),
            description: config.description.clone(),
            language: config.only_language(),
            logo: logo.unwrap_or_default(),
            has_glossary: false,
        }
    }

    fn add_tracks(&mut self, summary: &mut Summary) {
        for (track, lessons) in &self.config.tracks {
            let mut track = track.clone();
            for (id, line) in lessons {
                let problem = match summary.listed(id) {
                    Some(_) => track.problem_with(id, summary),
                    None => Some(format!("the course has no lesson `{id}`")),
                };
                let problem = problem.map(|problem| at(CONFIG_FILE, *line, problem));
                self.errors.extend(problem);
                track.lessons.push(id.clone());
            }
            summary.tracks.push(track);
        }
    }

    /// Checks the links and prerequisites of the author's lessons. The page shows an included lesson's link as plain
    /// text if the course lacks its target.
    fn check_references(&mut self, book: &Book) {
        for (lesson, file) in self.own_prose(book) {
            let source = self.folder.text(&file).unwrap_or_default();
            self.errors
                .extend(book.check_references(lesson, &file, source));
        }
    }

    /// The author's lessons in each of the course's languages, each with the file that holds its prose.
    fn own_prose<'b>(&self, book: &'b Book) -> Vec<(&'b Lesson, String)> {
        let mut shown = Vec::new();
        for [first, second] in book.lessons.iter().chain(&book.retired) {
            if self.config.includes(&first.id) {
                continue;
            }
            let [main, translation] = self.files_of(&first.id);
            match self.config.only_language() {
                None => shown.extend([(first, main), (second, translation)]),
                Some(lang) => shown.push((first, lang.say(main, translation))),
            }
        }
        shown
    }

    /// Keeps the errors of a step, and returns its value if it has one.
    fn report<T>(&mut self, result: Result<T, Vec<Diagnostic>>) -> Option<T> {
        result.map_err(|errors| self.errors.extend(errors)).ok()
    }

    /// In a course with one language, that language's value twice.
    fn in_languages<T: Clone>(&self, both: [T; 2]) -> [T; 2] {
        match self.config.only_language() {
            Some(lang) => [lang.of(&both).clone(), lang.of(&both).clone()],
            None => both,
        }
    }
}
