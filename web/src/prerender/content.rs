//! Computes the data of a planned page.

use std::rc::Rc;

use lesson::{Lang, Summary};
use shell::{notebooks, practice, taught_by, titled};

use super::{PlannedPage, Site, renderer};
use crate::lab::load::state::Results;
use crate::page::{Content, PageData, SiteContent, StageContent};
use crate::site::algorithm::Overview;
use crate::site::play::Playgrounds;
use crate::site::reference::gather as reference;
use crate::site::review::Catalogue;
use crate::site::six;

impl Site {
    /// `None` for the page for printing, which the program does not hydrate.
    pub(super) fn page_data(&self, lang: Lang, planned: PlannedPage) -> Option<PageData> {
        let content = match planned {
            PlannedPage::Print | PlannedPage::Offline => return None,
            PlannedPage::Home => Content::Site(SiteContent::Home(Rc::new(self.ready_swatches()))),
            PlannedPage::Curriculum => Content::Site(SiteContent::Curriculum),
            PlannedPage::Review => {
                let catalogue = Catalogue::of(&self.book, lang);
                Content::Site(SiteContent::Review(Rc::new(catalogue)))
            }
            PlannedPage::Practice => Content::Site(SiteContent::Practice),
            PlannedPage::Cases(subject) => {
                let (world, name) = (practice::KINDS[2 * subject].world, six::name(subject, lang));
                Content::Stage(StageContent::Lesson(Rc::new(practice::placeholder(
                    world, name, lang,
                ))))
            }
            PlannedPage::Notebooks => Content::Site(SiteContent::Notebooks),
            PlannedPage::NotebookAddress => Content::Site(SiteContent::NotebookAddress),
            PlannedPage::Notebook(world) => {
                let title = titled(&reference::reference(world), lang, ["notebook", "笔记本"]);
                Content::Stage(StageContent::Lesson(Rc::new(notebooks::placeholder(
                    world, title, lang,
                ))))
            }
            PlannedPage::Glossary => {
                Content::Site(SiteContent::Glossary(Rc::new(self.book.glossary.clone())))
            }
            PlannedPage::Reference(world) => {
                let manual = reference::manual(world, lang);
                Content::Site(SiteContent::Reference(Rc::new(manual)))
            }
            PlannedPage::Laboratories => Content::Site(SiteContent::Laboratories),
            PlannedPage::Play => Content::Site(SiteContent::Play(Rc::new(Playgrounds::of(
                &self.book, lang,
            )))),
            PlannedPage::Algorithm(index) => {
                let overview = Overview::of(index, &self.book, lang);
                Content::Site(SiteContent::Algorithm(Rc::new(overview)))
            }
            PlannedPage::NotFound => Content::Site(SiteContent::NotFound),
            PlannedPage::Lesson(position) => Content::Stage(self.lesson_content(position, lang)),
            PlannedPage::Playground(world) => {
                let lesson = reference::blank(world, lang);
                Content::Stage(reference::playground_content(lesson, lang))
            }
            PlannedPage::ShuffleLaboratory => Content::ShuffleLaboratory,
            PlannedPage::LoadLaboratory => {
                Content::LoadLaboratory(DEFAULT_LOAD_RESULTS.with(Rc::clone))
            }
            PlannedPage::TraceLaboratory => Content::TraceLaboratory,
            PlannedPage::HistoryLaboratory => Content::HistoryLaboratory,
            PlannedPage::RaftLaboratory => Content::RaftLaboratory,
            PlannedPage::ClientLaboratory => {
                let snippets = crate::lab::clients::snippets(|id| {
                    let file = format!("{id}/{}", lang.say("en.md", "zh.md"));
                    self.sources.get(&file).map(String::as_str)
                });
                Content::ClientLaboratory(Rc::new(snippets))
            }
        };
        Some(PageData {
            lang,
            summary: Rc::new(self.summary_for(planned)),
            content,
        })
    }

    fn lesson_content(&self, position: usize, lang: Lang) -> StageContent {
        let [english, chinese] = self.lessons().nth(position).expect("it was counted");
        let lesson = match lang {
            Lang::En => english.clone(),
            Lang::Zh => renderer(&chinese.world).map_or_else(
                || chinese.clone(),
                |stage| (stage.with_chinese_output)(chinese),
            ),
        };
        if lesson.laboratory {
            reference::playground_content(lesson, lang)
        } else {
            StageContent::Lesson(Rc::new(lesson))
        }
    }

    /// The curriculum, with only the descriptions that the page shows.
    fn summary_for(&self, planned: PlannedPage) -> Summary {
        let with_playgrounds = |summary: &Summary| Summary {
            playgrounds: reference::playgrounds_of(&self.book),
            ..summary.clone()
        };
        match planned {
            // Only a course's home page lists the lessons.
            PlannedPage::Home if self.summary.course.is_none() => Summary {
                tracks: self.book.summary.tracks.clone(),
                ..with_playgrounds(&self.summary)
            },
            PlannedPage::Home | PlannedPage::Curriculum => with_playgrounds(&self.book.summary),
            PlannedPage::Algorithm(index) => self.summary_of_algorithm(index),
            PlannedPage::Laboratories if self.summary.course.is_none() => self.summary.clone(),
            PlannedPage::Laboratories | PlannedPage::Play | PlannedPage::Notebooks => {
                with_playgrounds(&self.summary)
            }
            _ => self.summary.clone(),
        }
    }

    /// The curriculum, with the summaries of one algorithm's lessons.
    fn summary_of_algorithm(&self, index: usize) -> Summary {
        let mut summary = self.summary.clone();
        let lessons = summary.parts.iter_mut().flat_map(|part| &mut part.lessons);
        for (listed, whole) in lessons.zip(self.book.summary.lessons()) {
            let id = listed.id.as_deref().unwrap_or_default();
            if taught_by(id, &self.summary) == Some(index) {
                listed.summary.clone_from(&whole.summary);
            }
        }
        summary
    }
}

thread_local! {
    /// Cached: it takes a second to compute and is the same for both languages.
    static DEFAULT_LOAD_RESULTS: Rc<Results> = Rc::new(Results::at_first());
}
