//! Opens work with the state of the lesson page, and reads what the page would show.

use std::rc::Rc;

use charts::Description;
use lesson::internal::AnyPlayer;
use lesson::{Answer, Block, Lang, Lesson, Staging};
use stage_kit::{Frame, Painter, Scene, View};
use web::lesson_page::Script;
use web::lesson_page::state::{Conflict, Message, NotebookState, Progress, State, Status};
use web::site::reference::gather::blank;
use web::stages::{Stage, Visitor, with_stage};

use super::Form;
use crate::book::{BOOK, FILES};

/// A page on which work has been opened.
pub(super) struct Page {
    pub lang: Lang,
    pub sheet: NotebookState,
    pub player: AnyPlayer,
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
        let given = self.sheet.predictions.iter();
        let shown = given.filter(|(id, given)| is_shown(id, &given.answer));
        shown.map(|(id, given)| (id, &*given.answer)).collect()
    }

    /// The commands of a branch as its share link spells them, with `!` before a refused one.
    pub(super) fn commands(&self, branch: usize) -> Vec<String> {
        let mut player = self.player.clone();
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

/// Opens each item on a fresh page.
pub(super) fn open(
    lesson: Lesson,
    lang: Lang,
    items: Vec<(Form, Vec<Message>)>,
) -> Vec<(Form, Page)> {
    let lesson = Rc::new(lesson);
    let visitor = Open {
        lesson: lesson.clone(),
        lang,
        items,
    };
    with_stage(&lesson.world, visitor).expect("the world has a stage")
}

struct Open {
    lesson: Rc<Lesson>,
    lang: Lang,
    items: Vec<(Form, Vec<Message>)>,
}

impl Visitor for Open {
    type Out = Vec<(Form, Page)>;

    // This is compiled for every stage, so it uses loops: iterator adapters would be compiled again with it.
    fn run<R: Stage>(self) -> Self::Out {
        let script = Script::<R::World>::of(&self.lesson);
        let mut pages = Vec::new();
        for (form, messages) in self.items {
            let mut state = State::new(self.lesson.clone(), script.clone());
            for message in messages {
                state.update(message);
            }
            let has_asked = state.sheet.question.is_some();
            // "Keep mine", if the lesson has changed a cell that the learner edited.
            if let Some(Conflict::Updated(work)) = state.sheet.question.clone() {
                state.update(Message::Keep(work));
            }
            while let Some(background) = state.errand.clone() {
                while background.advance() == Progress::More {}
                state.update(Message::Ran(0.0));
            }
            pages.push((form, read::<R>(&state, self.lang, has_asked)));
        }
        pages
    }
}

fn read<R: Stage>(state: &State<R::World>, lang: Lang, has_asked: bool) -> Page {
    let world = state.player.world();
    let last = state.player.events();
    let log = &state.player.branch().log()[..state.player.position()];
    let player = AnyPlayer::of(&state.player).clone();
    let view = view(
        &state.sheet.lesson,
        &player,
        R::playground_panel(world, log),
    );
    let scene = Scene {
        world,
        last,
        lang,
        pointed: None,
        on_point: (|_| ()).into(),
        on_act: None,
        id: "a",
    };
    let still = Painter::new(R::draw, R::PANELS).paint(&view, Frame::at_rest(scene, log));
    let mut points = Vec::new();
    for point in R::points(world, lang) {
        points.push(point.id);
    }
    let mut outputs = vec![String::new(); state.sheet.cells.len()];
    for (cell, output) in outputs.iter_mut().enumerate() {
        if state.status(cell) != Status::Edited && state.sheet.cells[cell].failure.is_none() {
            for entry in state.done(cell) {
                *output += &(entry.told(lang) + "\n");
            }
        }
    }
    Page {
        lang,
        sheet: state.sheet.clone(),
        player,
        caption: still.caption,
        description: R::description(world, last, lang),
        points,
        outputs,
        has_asked,
    }
}

/// The panel of a playground, or the panels of the latest step that names any.
fn view(lesson: &Lesson, player: &AnyPlayer, playground_panel: Option<&str>) -> View {
    let mut view = View::default();
    if lesson.is_blank() {
        view.panels.extend(playground_panel.map(str::to_owned));
        return view;
    }
    let staging = Staging::parse(&FILES[&lesson.file]);
    let branch = player.branch();
    let begun = &branch.steps()[..branch.steps_begun(player.position())];
    if let Some(focus) = begun.iter().rev().find_map(|step| staging.of(&step.name)) {
        view.panels.clone_from(&focus.panels);
    }
    view
}
