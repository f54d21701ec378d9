//! The state of a notebook's page, and the edits that its controls make.

use std::cell::{Cell, OnceCell, RefCell};
use std::rc::Rc;

use gloo::timers::callback::Timeout;
use lesson::experiment::Plan;
use lesson::{Lang, Sentence, WorldType};
use notebook::examples::Kit;
use notebook::{Part, Saved, Writer};
use page_model::{Change, PageEvent};
use yew::prelude::*;

use super::checker::Checker;
use super::shown::Shown;
use crate::lesson_page::context::Sources;
use crate::lesson_page::session::SharedSession;
use crate::page::Page;

/// The pause in typing after which a block is checked, in ms.
const CHECK_DELAY_MS: u32 = 600;

/// Everything on a notebook's page that a lesson's lacks. It lives as long as the page.
pub(super) struct Desk {
    pub shared: SharedSession,
    /// The page with its placeholder.
    pub page: Page,
    pub kit: Kit,
    pub world_type: &'static dyn WorldType,
    /// Whether the notebook is yours. Otherwise nothing edits or saves it.
    pub is_writing: bool,
    pub writer: RefCell<Writer>,
    /// The key of the cell that you are typing in, and the exact text of its field.
    pub typed: RefCell<Option<(usize, String)>>,
    pub shown: RefCell<Rc<Shown>>,
    /// Counts the texts that were to be shown. Playing one ends when there is a later one.
    pub showings: Cell<u32>,
    pub controls: RefCell<Controls>,
    pub checker: RefCell<Checker>,
    pub check_timer: RefCell<Option<Timeout>>,
    pub save_timer: RefCell<Option<Timeout>>,
    pub saved: Cell<Saved>,
    /// Those of the latest render.
    pub sources: RefCell<Option<Rc<Sources>>>,
    /// Renders the toolbar, which changes while you type.
    pub redraw_toolbar: RefCell<Option<UseForceUpdateHandle>>,
}

/// What is open. None of it is saved.
#[derive(Clone, Default)]
pub(super) struct Controls {
    /// The part whose field is open. The fields of cells always are.
    pub editing: Option<Part>,
    pub popup: Option<Popup>,
    /// The index at which a block has just been deleted.
    pub deleted_at: Option<usize>,
    /// The selector of what gets the focus after the next render.
    pub focus: Option<String>,
    /// Why the text cannot be shown at all.
    pub refusal: Option<Sentence>,
}

/// What a button has opened.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Popup {
    /// The menu of the piece with this key.
    Menu(usize),
    /// The experiments to add below that piece, or at the end.
    Experiments(Option<usize>),
    /// The link, and whether it has been copied.
    Share(Rc<str>, bool),
    Versions,
}

thread_local! {
    static DESK: OnceCell<&'static Desk> = const { OnceCell::new() };
}

/// The page's desk.
pub(super) fn desk() -> &'static Desk {
    DESK.with(|it| {
        *it.get()
            .expect("the notebook is opened before its page is rendered")
    })
}

/// A callback that acts on the desk.
pub(super) fn on<E>(action: impl Fn(&'static Desk) + 'static) -> Callback<E> {
    erased(Rc::new(action))
}

/// It is compiled once for each type of event, and not for each action.
fn erased<E>(action: Rc<dyn Fn(&'static Desk)>) -> Callback<E> {
    Callback::from(move |_| action(desk()))
}

/// The selector of the open field.
pub(super) const FIELD: &str = ".writing > .source textarea";

/// The selector of the button of a piece's menu.
pub(super) fn menu_button(key: usize) -> String {
    format!("[data-piece='{key}'] > button")
}

/// The selector of a cell's field.
pub(super) fn cell_field(key: usize) -> String {
    format!("[data-cell='{key}'] textarea")
}

impl Desk {
    pub(super) fn install(self) -> &'static Desk {
        DESK.with(|it| *it.get_or_init(|| Box::leak(Box::new(self))))
    }

    pub(super) fn lang(&self) -> Lang {
        self.page.lang
    }

    pub(super) fn shown(&self) -> Rc<Shown> {
        self.shown.borrow().clone()
    }

    pub(super) fn controls(&self) -> Controls {
        self.controls.borrow().clone()
    }

    pub(super) fn world_names(&self) -> Vec<&str> {
        self.kit
            .worlds
            .iter()
            .map(|(name, _)| name.as_str())
            .collect()
    }

    /// Changes what is open, and renders the page.
    pub(super) fn change(&self, change: impl FnOnce(&mut Controls)) {
        change(&mut self.controls.borrow_mut());
        self.shared.render(Change::Page);
    }

    pub(super) fn focus(&self, selector: impl Into<String>) {
        self.controls.borrow_mut().focus = Some(selector.into());
    }

    pub(super) fn send(&self, event: impl Into<PageEvent>) {
        let sources = self.sources.borrow().clone();
        sources.inspect(|it| it.send.emit(event));
    }

    /// Closes what is open, makes an edit, and shows and saves the result.
    pub(super) fn edit<T>(&'static self, edit: impl FnOnce(&mut Writer) -> T) -> T {
        self.close();
        let result = edit(&mut self.writer.borrow_mut());
        self.commit(None);
        result
    }

    /// Ends the typing.
    pub(super) fn close(&self) {
        self.writer.borrow_mut().finish();
        self.typed.take();
        let mut controls = self.controls.borrow_mut();
        (controls.editing, controls.popup, controls.deleted_at) = (None, None, None);
    }

    /// Saves the text and shows it, and then does `next`.
    pub(super) fn commit(&'static self, next: Option<Box<dyn FnOnce()>>) {
        self.check_timer.take();
        self.save();
        self.show(next);
        self.shared.render(Change::Page);
    }

    /// Opens the field of a part.
    pub(super) fn open(&'static self, part: Part) {
        self.edit(|_| ());
        self.controls.borrow_mut().editing = Some(part);
        self.focus(FIELD);
    }

    /// Takes in what has been typed. Only the field itself renders for that.
    pub(super) fn type_in(&'static self, part: Part, text: &str) {
        let Controls {
            editing,
            deleted_at,
            ..
        } = self.controls();
        if editing.is_some_and(|open| open != part) || deleted_at.is_some() {
            self.edit(|_| ());
        }
        self.writer.borrow_mut().type_in(part, text);
        self.save_soon();
        if !matches!(part, Part::Commands(_) | Part::Title) {
            self.check_timer
                .replace(Some(Timeout::new(CHECK_DELAY_MS, || self.check())));
        }
    }

    /// Takes the focus to the block after this one. Returns false if there is none.
    pub(super) fn move_on(&self, key: Option<usize>) -> bool {
        let writer = self.writer.borrow();
        let draft = writer.draft();
        let at = key.map_or(Some(0), |key| Some(draft.position(key)? + 1));
        let Some(next) = at.and_then(|at| draft.pieces.get(at)) else {
            self.focus(".add-row button");
            return false;
        };
        match self.cell_of(next).is_some() {
            true => self.focus(cell_field(next.key)),
            false => self.focus(menu_button(next.key)),
        }
        true
    }

    /// A piece's parts, if it is a cell of this world.
    pub(super) fn cell_of(&self, piece: &notebook::Piece) -> Option<lesson::format::FencedText> {
        piece.fence().filter(|it| it.kind == self.kit.language)
    }

    pub(super) fn remove(&'static self, key: usize) {
        let at = self.edit(|writer| {
            let at = writer.draft().position(key);
            writer.remove(key);
            at
        });
        self.controls.borrow_mut().deleted_at = at;
        self.focus(".deleted button");
    }

    /// Moves a piece. Its menu stays open, for the next move.
    pub(super) fn shift(&'static self, key: usize, is_down: bool) {
        self.edit(|writer| writer.shift(key, is_down));
        self.controls.borrow_mut().popup = Some(Popup::Menu(key));
        self.focus(if is_down {
            ".block-menu .down"
        } else {
            ".block-menu .up"
        });
    }

    pub(super) fn edit_experiment(&'static self, id: &str, fields: &str) {
        self.edit(|writer| {
            let mut pieces = writer.draft().pieces.iter();
            let found = pieces.find(|it| it.fence().is_some_and(|fence| fence.id == id));
            if let Some(key) = found.map(|it| it.key) {
                writer.change(key, |fence| {
                    fence.body = format!("{}{fields}\n", fence.fields()[0])
                });
            }
        });
    }

    /// The chart has these results already, so nothing is shown again.
    pub(super) fn record_experiment(&'static self, id: &str, plan: &Plan, table: &str) {
        self.writer.borrow_mut().record(id, plan, table);
        self.save_soon();
    }
}
