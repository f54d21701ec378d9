//! Pre-renders the subject's lessons and playgrounds, in both languages.

use std::fs;
use std::io;
use std::path::Path;
use std::rc::Rc;

use lesson::{Lang, Lesson, Staging, Summary};
use shell::internal::{
    Crumb, Manifest, Page, Route, StageRenderer, Template, blank_lesson, example_path,
    language_folder, lesson_entries, markdown, no_workshop, offline, read_book, read_text,
    search_path, starters, without_descriptions,
};
use shell::page_data;
use shell::site::search::index::Index;
use stage_kit::Stage;

use crate::stages::{Visitor, visit_all};

/// Writes the pages into `out`. `manifest` lists the assets that they load.
pub(crate) fn write_site(manifest: &Path, out: &Path) -> io::Result<()> {
    let files: Manifest = serde_json::from_str(&read_text(manifest)?)?;
    let sources = markdown(Path::new("lessons"))?;
    let book = read_book(&sources)?;
    let entries = book
        .lessons
        .iter()
        .flat_map(|both| lesson_entries(&book, both));
    let search = page_data::write(&Index {
        entries: entries.collect(),
    });
    let site = Site {
        template: Template {
            html: read_text(Path::new("index.html"))?,
            assets: files.of_page(search_path(&search)),
            files,
        },
        summary: Rc::new(without_descriptions(book.summary.clone())),
        out,
    };
    site.write(&site.template.assets.search, &search)?;
    site.write("sw.js", offline::NO_CACHE_WORKER)?;

    let mut stages = Vec::new();
    visit_all(&mut stages);
    for stage in &stages {
        let lessons = book.lessons.iter();
        for [english, chinese] in lessons.filter(|[lesson, _]| lesson.world == stage.world) {
            let staging = Staging::parse(&sources[&english.file]);
            let chinese = (stage.with_chinese_output)(chinese);
            site.write_lesson(stage, english.clone(), Lang::En, staging.clone())?;
            site.write_lesson(stage, chinese, Lang::Zh, staging)?;
        }
        for lang in Lang::ALL {
            site.write_playground(stage, lang)?;
        }
    }
    Ok(())
}

impl Visitor for Vec<StageRenderer> {
    fn visit<R: Stage>(&mut self) {
        self.push(StageRenderer::of::<R>(no_workshop));
    }
}

struct Site<'a> {
    template: Template,
    summary: Rc<Summary>,
    out: &'a Path,
}

impl Site<'_> {
    fn write_lesson(
        &self,
        stage: &StageRenderer,
        lesson: Lesson,
        lang: Lang,
        staging: Staging,
    ) -> io::Result<()> {
        let page = Page {
            lang,
            summary: self.summary.clone(),
            crumb: Crumb::of_lesson(&lesson.id, &self.summary, lang).map(Rc::new),
            place: Route::Lesson {
                lesson: Rc::new(lesson),
            },
        };
        self.write_page(stage, &page, staging)
    }

    fn write_playground(&self, stage: &StageRenderer, lang: Lang) -> io::Result<()> {
        let reference = (stage.reference)();
        let blank = blank_lesson(stage.world, &reference, lang);
        let example = [
            language_folder(&self.summary, lang),
            &example_path(stage.world),
        ]
        .concat();
        self.write(&example, &(stage.example)(&blank, lang))?;
        let page = Page {
            lang,
            summary: self.summary.clone(),
            crumb: Some(Rc::new(Crumb::of_laboratory(
                &blank.title,
                &self.summary,
                lang,
            ))),
            place: Route::Playground {
                lesson: Rc::new(blank),
                starters: starters(reference, lang),
                has_workshop: false,
            },
        };
        self.write_page(stage, &page, Staging::default())
    }

    fn write_page(&self, stage: &StageRenderer, page: &Page, staging: Staging) -> io::Result<()> {
        let document = stage.document(page, &self.template.assets, staging);
        let html = self
            .template
            .render(page, &document, &page_data::write(page));
        self.write(&(page.path() + "index.html"), &html)
    }

    fn write(&self, path: &str, text: &str) -> io::Result<()> {
        let file = self.out.join(path);
        fs::create_dir_all(file.parent().expect("a file is in a folder"))?;
        fs::write(file, text)
    }
}
