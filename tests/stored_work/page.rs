//! Opens work with the lesson page's own model, and reads what the page would show.

use std::rc::Rc;

use charts::Description;
use lesson::{Answer, AnyPlayer, Block, Lang, Lesson, SavedWork, Staging};
use page_model::{Conflict, OpenEvent, PageState, PlayerEvent, Session, Status};
use web::site::reference::gather::blank;

use super::Item;
use crate::book::{BOOK, FILES};

/// A page on which work has been opened.
pub(super) struct Page {
    pub lang: Lang,
    pub sheet: PageState,
    /// The run on the stage, which may be a figure's.
    pub player: AnyPlayer,
    /// The learner's run, with its forks.
    pub own_player: AnyPlayer,
    /// What the page would save.
    pub own_work: SavedWork,
    pub caption: String,
    pub description: Description,
    /// The IDs of the items on the stage.
    points: Vec<String>,
    /// The output under each cell.
    pub outputs: Vec<String>,
    /// Whether it asked which version of an edited cell to keep.
    pub has_asked: bool,
}

impl Page {
    /// The answers that their questions show, by ID. An item of the picture is offered only while it is on the stage.
    pub(super) fn answers(&self) -> Vec<(&str, &str)> {
        let is_shown = |id: &str, answer: &String| match self.sheet.lesson.block(id) {
            Some(Block::Predict(predict)) => {
                !matches!(predict.answer, Answer::Point { .. }) || self.points.contains(answer)
            }
            _ => false,
        };
        let given = self.sheet.work.predictions.iter();
        let shown = given.filter(|(id, given)| is_shown(id, &given.answer));
        shown.map(|(id, given)| (id, &*given.answer)).collect()
    }

    /// The commands of a branch as its share link spells them, with `!` before a refused one.
    pub(super) fn commands(&self, player: &AnyPlayer, branch: usize) -> Vec<String> {
        let mut player = player.clone();
        player.switch(branch);
        let actions = player.link(self.sheet.lesson.seed).actions.into_iter();
        let mark = |is_refused| if is_refused { "!" } else { "" };
        actions
            .map(|action| format!("{}{}", mark(action.refused), action.command))
            .collect()
    }
}

/// The lesson, guide or playground at an address, and its language.
pub(super) fn at(address: &str) -> (Lesson, Lang) {
    let (path, lang) = match address.strip_prefix("zh/") {
        Some(path) => (path, Lang::Zh),
        None => (address, Lang::En),
    };
    let lessons = BOOK.lessons.iter().chain(&BOOK.retired);
    let lessons = lessons.map(|both| lang.of(both));
    let (folder, id) = path.trim_end_matches('/').split_once('/').unwrap();
    if folder == "play" {
        return (blank(id, lang), lang);
    }
    let mut found = lessons.filter(|lesson| lesson.id == id);
    let lesson = found.find(|lesson| lesson.laboratory == (folder == "lab"));
    (lesson.expect("the address still has a page").clone(), lang)
}

/// Opens an item on a fresh page.
pub(super) fn open(lesson: &Rc<Lesson>, lang: Lang, item: Item) -> Page {
    let renderer = web::prerender::renderer(&lesson.world).expect("the world has a stage");
    // A playground has no file.
    let staging = FILES.get(&lesson.file).map(|source| Staging::parse(source));
    let page = renderer.open(lesson, &staging.unwrap_or_default());
    match item {
        Item::Link(hash) => page.open_link(hash),
        Item::Embed(hash) => {
            page.open_link(hash);
            page.send(PlayerEvent::Embed);
        }
        Item::Storage(work) => page.send(OpenEvent::Open(Rc::new(work))),
        Item::SavedWork(work) => page.send(OpenEvent::Import(Rc::new(work))),
    }
    let question = page.model().own().page_state.notices.question.clone();
    let has_asked = question.is_some();
    // "Keep mine", if the lesson has changed a cell that the learner edited.
    if let Some(Conflict::Updated(work)) = question {
        page.send(OpenEvent::Keep(work));
    }
    let model = page.model();
    let own = model.own();
    let cells = 0..own.page_state.work.cells.len();
    Page {
        lang,
        sheet: own.page_state.clone(),
        player: model.shown().player.clone(),
        own_player: own.player.clone(),
        own_work: own.saved_work(),
        caption: page.picture(lang).caption,
        description: page.description(lang),
        points: page.points(lang),
        outputs: cells.map(|cell| output(own, cell, lang)).collect(),
        has_asked,
    }
}

/// The output under a cell.
fn output(session: &Session, cell: usize, lang: Lang) -> String {
    let has_failed = session.page_state.work.cells[cell].failure.is_some();
    if has_failed || session.status(cell) == Status::Edited {
        return String::new();
    }
    let entries = session.player.branch().log().range(session.done(cell));
    entries.map(|entry| entry.output(lang) + "\n").collect()
}
