//! Which pages a site has, and the file of each.

use lesson::Lang;
use shell::{ALGORITHM_PATHS, PLAY_PATH, notebooks, practice};

use super::Site;
use super::publishing::Indexing;
use crate::page;
use crate::site::footer::OFFLINE_PATH;
use crate::site::reference::gather as reference;
use crate::site::tracks::PRINT_PATH;

/// A page to render, without its content, which may take as long to compute as to render.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum PlannedPage {
    Home,
    Curriculum,
    Review,
    Practice,
    Play,
    Notebooks,
    NotebookAddress,
    /// By the name of its world.
    Notebook(&'static str),
    /// By its index.
    Algorithm(usize),
    /// The cases of a core subject, by its index.
    Cases(usize),
    ShuffleLaboratory,
    LoadLaboratory,
    TraceLaboratory,
    HistoryLaboratory,
    RaftLaboratory,
    ClientLaboratory,
    Laboratories,
    Glossary,
    /// The page on which any track is printed.
    Print,
    Offline,
    NotFound,
    /// By its index among the lessons, with retired lessons last.
    Lesson(usize),
    /// By the name of its world.
    Playground(&'static str),
    Reference(&'static str),
}

impl Site {
    /// Every page, in each of the site's languages.
    pub(super) fn plan(&self) -> impl Iterator<Item = (Lang, PlannedPage)> + use<> {
        let planned = self.planned_pages();
        let in_language = move |lang| planned.clone().into_iter().map(move |page| (lang, page));
        self.languages().into_iter().flat_map(in_language)
    }

    /// The pages of one language.
    pub(super) fn planned_pages(&self) -> Vec<PlannedPage> {
        use PlannedPage::*;
        let course = self.summary.course.as_ref();
        let mut planned = vec![Home, Review];
        if course.is_none() {
            planned.extend([
                Curriculum,
                ShuffleLaboratory,
                LoadLaboratory,
                TraceLaboratory,
                HistoryLaboratory,
                RaftLaboratory,
                ClientLaboratory,
                Practice,
                Play,
                Notebooks,
                NotebookAddress,
            ]);
            planned.extend(labs::worlds::NAMES.map(Notebook));
            planned.extend((0..ALGORITHM_PATHS.len()).map(Algorithm));
            planned.extend((0..practice::KINDS.chunks(2).len()).map(Cases));
        }
        planned.push(Laboratories);
        planned.extend(course.is_none_or(|it| it.has_glossary).then_some(Glossary));
        planned.extend((!self.summary.tracks.is_empty()).then_some(Print));
        planned.extend([Offline, NotFound]);
        planned.extend((0..self.lessons().count()).map(Lesson));
        let worlds = reference::worlds_of(&self.book).into_iter();
        planned.extend(worlds.flat_map(|world| [Playground(world), Reference(world)]));
        planned
    }

    pub(super) fn languages(&self) -> Vec<Lang> {
        let only = self.summary.only_language();
        only.map_or(Lang::ALL.to_vec(), |lang| vec![lang])
    }

    pub(super) fn indexing(&self, planned: PlannedPage) -> Indexing {
        match planned {
            PlannedPage::NotFound => Indexing::NotFound,
            PlannedPage::Print
            | PlannedPage::Offline
            | PlannedPage::Cases(_)
            | PlannedPage::Notebook(_) => Indexing::Unlisted,
            PlannedPage::Lesson(position) if position >= self.book.lessons.len() => {
                Indexing::Unlisted
            }
            _ => Indexing::Listed,
        }
    }

    /// The sitemap and robots.txt, as far as the site has them.
    pub(super) fn crawler_files(&self) -> Vec<(String, String)> {
        let pages = self.plan();
        let listed = pages.filter(|(_, page)| self.indexing(*page) == Indexing::Listed);
        let files = listed.map(|(lang, page)| self.file_of(lang, page));
        let folders = files.map(|file| file.trim_end_matches("index.html").to_owned());
        self.publishing.crawler_files(folders)
    }

    pub(super) fn file_of(&self, lang: Lang, planned: PlannedPage) -> String {
        let language = page::language_folder(&self.summary, lang);
        let folder = match planned {
            PlannedPage::NotFound => return format!("{language}404.html"),
            PlannedPage::Home => String::new(),
            PlannedPage::Curriculum => page::CURRICULUM_PATH.to_owned(),
            PlannedPage::Review => page::REVIEW_PATH.to_owned(),
            PlannedPage::Practice => practice::PATH.to_owned(),
            PlannedPage::Notebooks => notebooks::PATH.to_owned(),
            PlannedPage::NotebookAddress => notebooks::OPEN_PATH.to_owned(),
            PlannedPage::Notebook(world) => notebooks::path_of(world),
            PlannedPage::Play => PLAY_PATH.to_owned(),
            PlannedPage::Algorithm(index) => ALGORITHM_PATHS[index].to_owned(),
            PlannedPage::Cases(subject) => practice::KINDS[2 * subject].page(),
            PlannedPage::ShuffleLaboratory => page::SHUFFLE_PATH.to_owned(),
            PlannedPage::LoadLaboratory => page::LOAD_PATH.to_owned(),
            PlannedPage::TraceLaboratory => page::TRACE_PATH.to_owned(),
            PlannedPage::HistoryLaboratory => page::HISTORY_PATH.to_owned(),
            PlannedPage::RaftLaboratory => page::RAFT_PATH.to_owned(),
            PlannedPage::ClientLaboratory => page::CLIENTS_PATH.to_owned(),
            PlannedPage::Laboratories => page::LABORATORIES_PATH.to_owned(),
            PlannedPage::Glossary => page::GLOSSARY_PATH.to_owned(),
            PlannedPage::Offline => OFFLINE_PATH.to_owned(),
            PlannedPage::Print => PRINT_PATH.to_owned(),
            PlannedPage::Lesson(position) => {
                match self.lessons().nth(position).expect("it was counted") {
                    [guide, _] if guide.laboratory => format!("lab/{}/", guide.id),
                    [lesson, _] => page::lesson_path(&lesson.id),
                }
            }
            PlannedPage::Playground(world) => page::playground_path(world),
            PlannedPage::Reference(world) => page::reference_path(world),
        };
        format!("{language}{folder}index.html")
    }
}
