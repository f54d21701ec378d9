//! Renders a page's data as an HTML file.

use std::rc::Rc;

use lesson::{Lang, Staging};
use shell::{Document, Route, Succession, rendered};
use shuffle_stage::ShuffleStage;

use super::publishing::Indexing;
use super::{PlannedPage, Renderer, Site, head, offline_page, print, renderer};
use crate::app::views::{self, Layout, LayoutProps};
use crate::page::data_block::DataBlock;
use crate::page::{Assets, Content, PageData, SiteContent, StageContent, lesson_path};
use crate::page_data;
use crate::site::footer::OFFLINE_PATH;
use crate::site::notebooks::kit::kit;
use crate::site::tracks::PRINT_PATH;
use crate::stages::Visitor;

impl Site {
    pub(super) fn html_file(&self, data: PageData, indexing: Indexing) -> String {
        let staging = match &data.content {
            Content::Stage(StageContent::Lesson(lesson)) if !lesson.is_blank() => {
                self.staging(lesson)
            }
            _ => Staging::default(),
        };
        let mut document = Document {
            title: head::title(&data),
            description: head::description(&data),
            worker: head::worker(&data.content),
            successions: self.successions(&data.content),
            stills: self.stills(&data.content),
            has_sandbox: matches!(data.content, Content::ShuffleLaboratory),
            kit: self.kit(&data),
            fetches_elsewhere: matches!(data.content, Content::Site(SiteContent::NotebookAddress)),
            ..document(&data, &self.template.assets, staging)
        };
        if document.kit.is_some() {
            // A notebook's experiments may use any world.
            let worlds = &mut document.experiment_worlds;
            let others = labs::worlds::NAMES
                .into_iter()
                .filter(|it| *it != document.part);
            worlds.extend(others.map(str::to_owned));
        }
        let page = data.for_shell();
        let block = page_data::write(&DataBlock::from(data));
        let html = self.template.render(&page, &document, &block);
        self.publishing
            .finish(html, &page, &document, indexing, &self.template.files)
    }

    /// One of the two pages that have a script of their own instead of the program.
    pub(super) fn plain_page(&self, lang: Lang, planned: PlannedPage) -> String {
        let is_print = planned == PlannedPage::Print;
        let path = if is_print { PRINT_PATH } else { OFFLINE_PATH };
        let page = shell::Page {
            lang,
            place: Route::Other { path: path.into() },
            summary: Rc::new(self.summary.clone()),
            crumb: None,
        };
        let document = match is_print {
            true => print::document(&page, &self.book.summary),
            false => offline_page::document(&page, self.publishing.is_offline_by_use()),
        };
        let script = path.trim_end_matches('/');
        let html = self.template.render_plain(&page, &document, script);
        let indexing = self.indexing(planned);
        self.publishing
            .finish(html, &page, &document, indexing, &self.template.files)
    }

    fn kit(&self, data: &PageData) -> Option<notebook::examples::Kit> {
        let Content::Stage(stage) = &data.content else {
            return None;
        };
        let lesson = stage.lesson();
        shell::notebooks::is_placeholder(lesson).then(|| kit(&lesson.world, &self.book, data.lang))
    }

    /// The path of a lesson's printed pictures. Only a lesson of a track has them.
    fn stills(&self, content: &Content) -> Option<String> {
        let Content::Stage(StageContent::Lesson(lesson)) = content else {
            return None;
        };
        let is_printed = self
            .summary
            .tracks
            .iter()
            .any(|track| track.has(&lesson.id));
        is_printed.then(|| print::pictures_path(&lesson.id))
    }

    /// What a page needs to know about the lessons that were split.
    fn successions(&self, content: &Content) -> Vec<Succession> {
        let shows_progress = matches!(
            content,
            Content::Site(
                SiteContent::Home(_)
                    | SiteContent::Curriculum
                    | SiteContent::Review(_)
                    | SiteContent::Algorithm(_)
            )
        );
        let mut all = Succession::all(&self.book);
        all.retain(|succession| shows_progress || content.path() == lesson_path(&succession.to));
        all
    }
}

fn document(data: &PageData, assets: &Assets, staging: Staging) -> Document {
    let Content::Stage(content) = &data.content else {
        return without_stage(data, assets);
    };
    // With no matching stage, any stage renders the error page.
    let stage = renderer(&content.lesson().world).unwrap_or_else(|| Renderer.run::<ShuffleStage>());
    stage.document(&data.for_shell(), assets, staging, &super::metrics)
}

/// Unit tests call this, because a test that reaches `renderer` compiles every stage again.
pub(crate) fn without_stage(data: &PageData, assets: &Assets) -> Document {
    let page = data.for_shell();
    let main = match &data.content {
        Content::Stage(_) => unreachable!("{} has a stage", page.path()),
        Content::Site(content) => views::site(&page, assets, content),
        Content::ShuffleLaboratory => views::shuffle_laboratory(&page, assets),
        Content::LoadLaboratory(known) => views::load_laboratory(&page, assets, known),
        Content::TraceLaboratory => views::trace_laboratory(&page, assets),
        Content::HistoryLaboratory => views::history_laboratory(&page),
        Content::RaftLaboratory => views::raft_laboratory(&page),
        Content::ClientLaboratory(snippets) => views::client_laboratory(&page, snippets),
    };
    let assets = assets.clone();
    Document {
        styles: head::styles(data).iter().map(ToString::to_string).collect(),
        part: data.content.part(),
        body: rendered::<Layout>(LayoutProps { page, assets, main }),
        ..Document::default()
    }
}
