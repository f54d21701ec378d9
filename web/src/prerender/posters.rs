//! The pictures that are files of their own: thumbnails, cards, examples, and cells for paper. The lists of metrics and the copies of lessons go with them.

use lesson::{Lang, Lesson};
use shell::{example_path, has_thumbnail, metrics_file, metrics_path, notebooks};

use super::{PlannedPage, Site, print, renderer};
use crate::page;
use crate::site::reference::gather as reference;
use crate::site::six;

/// A panel to draw as an SVG file, or the pictures of a lesson for paper.
#[derive(Clone, Copy)]
pub(super) enum PlannedPoster<'a> {
    Thumbnail(&'a Lesson),
    Example(&'static str, Lang),
    /// A lesson, and the cell whose picture stands for a core algorithm.
    Card(&'a Lesson, &'static str, Lang),
    CardFilm(&'a Lesson, &'static str, Lang),
    Cells(&'a Lesson),
    /// Not a picture, but the list of a world's metrics, which experiments fetch.
    Metrics(&'static str),
    /// Nor is this: a lesson as the notebook that **Edit a copy** opens.
    Copy(&'a Lesson, Lang),
}

impl Site {
    /// Every poster, with its path.
    pub(super) fn posters(&self) -> impl Iterator<Item = (String, PlannedPoster<'_>)> {
        let lessons = self.book.lessons.iter().map(|[lesson, _]| lesson);
        let thumbnails = lessons.filter(|lesson| self.has_thumbnail(lesson));
        let thumbnails =
            thumbnails.map(|it| (page::thumbnail_path(&it.id), PlannedPoster::Thumbnail(it)));
        let examples = self.plan().filter_map(|(lang, page)| {
            let PlannedPage::Playground(world) = page else {
                return None;
            };
            let language = page::language_folder(&self.summary, lang);
            let path = format!("{language}{}", example_path(world));
            Some((path, PlannedPoster::Example(world, lang)))
        });
        let homes = self.plan().filter(|(_, page)| *page == PlannedPage::Home);
        let cards = homes.flat_map(move |(lang, _)| {
            six::pictures(&self.summary).filter_map(move |(id, cell)| {
                let [lesson, _] = self.lessons().find(|[lesson, _]| lesson.id == id)?;
                let language = page::language_folder(&self.summary, lang);
                let still = format!("{language}{}", page::card_picture_path(id));
                let film = format!("{language}{}", page::card_film_path(id));
                self.has_thumbnail(lesson).then_some([
                    (still, PlannedPoster::Card(lesson, cell, lang)),
                    (film, PlannedPoster::CardFilm(lesson, cell, lang)),
                ])
            })
        });
        let lessons = self.book.lessons.iter().map(|[lesson, _]| lesson);
        let tracks = &self.summary.tracks;
        let printed = lessons.filter(|lesson| tracks.iter().any(|track| track.has(&lesson.id)));
        let printed = printed.map(|lesson| {
            (
                print::pictures_path(&lesson.id),
                PlannedPoster::Cells(lesson),
            )
        });
        let lists = reference::worlds_of(&self.book)
            .into_iter()
            .map(|world| (metrics_path(world), PlannedPoster::Metrics(world)));
        let copied = self
            .lessons()
            .filter(|[it, _]| self.summary.course.is_none() && !it.laboratory);
        let copies = copied.flat_map(move |[lesson, _]| {
            Lang::ALL.map(|lang| {
                let language = page::language_folder(&self.summary, lang);
                (
                    language.to_owned() + notebooks::copy_path(&lesson.id).as_str(),
                    PlannedPoster::Copy(lesson, lang),
                )
            })
        });
        thumbnails
            .chain(copies)
            .chain(lists)
            .chain(examples)
            .chain(cards.flatten())
            .chain(printed)
    }

    /// Whether a poster shows the lesson or the playground of this page.
    pub(super) fn is_poster_of(&self, poster: PlannedPoster, page: PlannedPage) -> bool {
        use PlannedPoster::*;
        match poster {
            Example(world, _) | Metrics(world) => page == PlannedPage::Playground(world),
            Thumbnail(lesson)
            | Card(lesson, ..)
            | CardFilm(lesson, ..)
            | Cells(lesson)
            | Copy(lesson, _) => {
                let PlannedPage::Lesson(position) = page else {
                    return false;
                };
                let shown = self.lessons().nth(position);
                shown.is_some_and(|[shown, _]| shown.id == lesson.id)
            }
        }
    }

    pub(super) fn draw_poster(&self, planned: PlannedPoster) -> Option<String> {
        Some(match planned {
            PlannedPoster::Thumbnail(lesson) => {
                (renderer(&lesson.world)?.thumbnail)(lesson, &self.staging(lesson))
            }
            PlannedPoster::Card(lesson, cell, lang) => {
                (renderer(&lesson.world)?.after_cell)(lesson, &self.staging(lesson), cell, lang)?
            }
            PlannedPoster::CardFilm(lesson, cell, lang) => {
                (renderer(&lesson.world)?.film_of_cell)(lesson, &self.staging(lesson), cell, lang)?
            }
            PlannedPoster::Cells(lesson) => renderer(&lesson.world)?.cell_pictures(
                lesson,
                &self.staging(lesson),
                &self.languages(),
            ),
            PlannedPoster::Copy(lesson, lang) => {
                let translation = self
                    .sources
                    .get(&format!("{}/zh.md", lesson.id))
                    .filter(|_| lang == Lang::Zh);
                notebook::copy::of_lesson(
                    lesson,
                    self.sources.get(&lesson.file)?,
                    translation.map(String::as_str),
                )
                .text()
            }
            PlannedPoster::Metrics(world) => metrics_file(&super::metrics(world)),
            PlannedPoster::Example(world, lang) => {
                (renderer(world)?.example)(&reference::blank(world, lang), lang)
            }
        })
    }

    pub(super) fn has_thumbnail(&self, lesson: &Lesson) -> bool {
        !lesson.laboratory && has_thumbnail(lesson, &self.staging(lesson))
    }
}
