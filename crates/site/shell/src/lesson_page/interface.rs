//! What is open around the picture. None of it is the learner's work, so it is neither saved nor undone.

use std::cell::RefCell;
use std::rc::Rc;

use page_model::{Change, PointRun};
use yew::prelude::*;

use super::article::judges::ProgramPicture;
use super::session::SharedSession;
use super::stage::touch::Offer;
use crate::page::Page;
use crate::site::{track, work};

/// The state of the controls, and what effects have read from the storage.
#[derive(Clone, Default)]
pub(super) struct Layout {
    pub popup: Option<PopupKind>,
    pub has_timeline: bool,
    /// Whether the drawer shows the numbers.
    pub has_numbers: bool,
    /// The cell whose slider or invited object a link has asked for, which then takes the focus.
    pub wanted_slider: Option<String>,
    /// Whether the export menu is open.
    pub has_exports: bool,
    /// Whether the learner's notes are loaded and shown.
    pub has_notes: bool,
    /// Whether the learner has asked for a new note, and has yet to say where.
    pub is_adding_note: bool,
    /// The id of the track that the learner follows.
    pub track: Option<String>,
    /// The index of the retired lesson that this one continues, if the learner has work there.
    pub predecessor: Option<usize>,
    /// The predictions whose first answer was wrong.
    pub missed: Vec<String>,
    /// Whether the storage refused the answer of a review.
    pub is_answer_unsaved: bool,
    /// Whether the learner has touched an object of the picture, and so needs no hint.
    pub has_touched: bool,
    /// Whether the experiments have what they need, and take the place of their pre-rendered stills.
    pub has_experiments: bool,
    /// The experiment that the page's link has brought.
    pub linked_experiment: Option<LinkedExperiment>,
    /// The ID of the experiment that a button or a link has asked for, which then comes into view.
    pub wanted_experiment: Option<String>,
    /// The latest run that a chart has put on the stage, and what it is.
    pub run_title: Option<(Rc<PointRun>, String)>,
    /// The latest results of a program, after the ID of its challenge.
    pub program: Option<(String, ProgramPicture)>,
}

/// An experiment in a link.
#[derive(Clone, PartialEq)]
pub(super) struct LinkedExperiment {
    pub id: String,
    /// Its first seed, which in a playground may not be the page's.
    pub seed: u64,
    /// Its fields.
    pub text: Rc<str>,
}

/// The popups, of which one is open at a time.
#[derive(Clone, PartialEq)]
pub(super) enum PopupKind {
    Menu,
    Shortcuts,
    /// What you can do to an element of the picture.
    Actions(Rc<Offer>),
}

/// A handle to the page's [`Layout`].
#[derive(Clone)]
pub(super) struct Interface {
    layout: Rc<RefCell<Layout>>,
    session: SharedSession,
    /// The element of a practice case's question.
    pub question: NodeRef,
}

impl Interface {
    pub(super) fn layout(&self) -> Layout {
        self.layout.borrow().clone()
    }

    /// `change` must not touch the page: moving the focus, for one, would call this again.
    pub(super) fn change(&self, change: impl FnOnce(&mut Layout)) {
        change(&mut self.layout.borrow_mut());
        self.session.render(Change::Page);
    }

    /// Ends the hint, from the next render on.
    pub(super) fn note_touch(&self) {
        self.layout.borrow_mut().has_touched = true;
    }

    /// Opens a menu of actions.
    pub(super) fn offer(&self, offer: Offer) {
        self.change(|layout| layout.popup = Some(PopupKind::Actions(Rc::new(offer))));
    }

    /// Whether such a menu is open. The world holds still while you choose what to do to it.
    pub(super) fn has_offer(&self) -> bool {
        matches!(self.layout.borrow().popup, Some(PopupKind::Actions(_)))
    }

    /// A callback that makes a change.
    pub(super) fn on<E>(&self, change: fn(&mut Layout)) -> Callback<E> {
        let this = self.clone();
        Callback::from(move |_| this.change(change))
    }
}

impl Layout {
    /// Opens a popup, or closes it if it is open.
    pub(super) fn toggle(&mut self, popup: PopupKind) {
        self.popup = (self.popup.as_ref() != Some(&popup)).then_some(popup);
    }
}

/// The page's interface.
#[hook]
pub(super) fn use_interface(session: &SharedSession, page: &Page) -> Interface {
    let lesson = session.own().page_state.lesson.clone();
    let layout = use_mut_ref(|| Layout {
        // A guided tour points at the lanes of its cluster.
        has_timeline: lesson.laboratory && !lesson.is_blank(),
        ..Layout::default()
    });
    let interface = Interface {
        layout,
        session: session.clone(),
        question: use_node_ref(),
    };
    use_effect_with((), {
        let interface = interface.clone();
        let summary = page.summary.clone();
        move |()| {
            let has_work = |id: &str| crate::storage::has(&work::key(id));
            let mut retired = summary.retired.iter();
            let followed = crate::storage::string(&work::slot_key("followed", &lesson.id));
            let is_predecessor = |retired: &lesson::RetiredLesson| {
                let mut lines = followed.iter().flat_map(|lines| lines.lines());
                retired.heir == lesson.id
                    || lines.any(|line| line.split(' ').next() == Some(&retired.id))
            };
            if let Some(at) = retired.position(|it| is_predecessor(it) && has_work(&it.id)) {
                interface.change(|layout| layout.predecessor = Some(at));
            }
            if let Some(track) = track::chosen() {
                interface.change(|layout| layout.track = Some(track));
            }
        }
    });
    interface
}
