//! Exercises: challenges in which the learner writes Go, and which a worker judges.
//!
//! ```text
//!   Check ──> Checks::start ──> worker ──Report──┬──> its lines and its case, to the model, which saves them
//!                                                └──> Checks: its marks and diagrams, which are not saved
//! ```
//!
//! An exercise is one element that either stands in the article or fills the window as the
//! *workbench* (`bench`). The editor stays the same text area, so it keeps its undo history.
//!
//! Everything but this file is the optional part `exercise`, which a lesson with an exercise loads
//! before it starts. The workbench's right side is the part `workbench`, which `web` supplies.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use lesson::exercise::{Outcome, Report};
use lesson::{Challenge, Deferred, Lang, Lesson};
use yew::prelude::*;

use super::judges::RunningJudge;
use crate::lesson_page::context::Context;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::session::SharedSession;
use crate::page::Page;
use crate::site::work::rechecked::Recheck;
use page_model::ById;

mod bench;
mod check;
pub(crate) mod editor;
pub(crate) mod pane;
mod rules;
mod saved;
mod skipping;
mod verdict;
mod view;
mod window;

/// Starts a judge, given the exercise's name and the program. The callback gets the report, or why the judge failed.
pub type StartJudge = fn(Lang, &str, &str, Callback<Result<Report, String>>) -> RunningJudge;

/// What needs the worker, which the shell does not know.
#[derive(Clone, Copy)]
pub struct ExerciseTools {
    /// Starts the judge.
    pub start_judge: StartJudge,
    /// Renders the calls and their run. It needs the part `workbench`.
    pub pane: fn(pane::PaneProps) -> Html,
    /// Downloads a program with its tests, given the exercise's name. It needs that part too.
    pub download: fn(Lang, &str, &str),
}

thread_local! {
    static TOOLS: Cell<Option<ExerciseTools>> = const { Cell::new(None) };
}

/// Declares how this program judges and runs exercises.
pub fn set_exercise_tools(tools: ExerciseTools) {
    TOOLS.set(Some(tools));
}

#[derive(Clone, Copy)]
struct Functions {
    view: fn(&Challenge, &Context) -> Html,
    start: fn(&Checks, &str, &SharedSession, &Page, &Sender),
}

const FUNCTIONS: Functions = Functions {
    view: view::view,
    start: check::start,
};

static PART: Deferred<Functions> = Deferred::new(FUNCTIONS);

/// The shell's share of the entry point of the optional part `exercise`.
pub fn link_exercise() {
    PART.link(FUNCTIONS);
}

fn part() -> Functions {
    PART.get()
        .expect("a lesson with an exercise loads the part before it starts")
}

pub(in crate::lesson_page) fn view(challenge: &Challenge, context: &Context) -> Html {
    (part().view)(challenge, context)
}

/// Judges an accepted program again, without showing anything. `None` if this page has no judge.
pub(in crate::lesson_page) fn recheck(
    name: &str,
    program: &str,
    lang: Lang,
    done: Callback<Recheck>,
) -> Option<RunningJudge> {
    let done = done.reform(
        |report: Result<Report, String>| match report.map(|it| it.outcome) {
            Ok(Outcome::Passed) => Recheck::Passes,
            Ok(Outcome::NotJudged) | Err(_) => Recheck::NotJudged,
            Ok(_) => Recheck::Fails,
        },
    );
    Some((TOOLS.get()?.start_judge)(lang, name, program, done))
}

/// The checks of this visit. Clones share them.
#[derive(Clone, Default)]
pub(crate) struct Checks(Rc<RefCell<State>>);

#[derive(Default)]
struct State {
    /// The judges of exercises and of other programs, by block ID. Dropping one stops it.
    running: ById<RunningJudge>,
    checked: ById<Checked>,
    /// The failing case that a check last saved for each exercise.
    cases: ById<String>,
}

/// A program and its report.
#[derive(Clone)]
struct Checked {
    program: Rc<str>,
    report: Rc<Report>,
    /// Whether its failing case stayed out of its editor, because that had the focus.
    is_case_waiting: bool,
}

impl Checks {
    /// Checks the exercise with this id.
    pub(crate) fn start(&self, id: &str, shared: &SharedSession, page: &Page, send: &Sender) {
        (part().start)(self, id, shared, page, send);
    }

    /// Keeps a block's judge running, in place of any earlier one.
    pub(crate) fn keep(&self, id: &str, judge: RunningJudge) {
        self.0.borrow_mut().running.insert(id.to_owned(), judge);
    }

    /// Ends the judge of a block.
    pub(crate) fn dismiss(&self, id: &str) {
        self.0.borrow_mut().running.remove(id);
    }

    /// Ends the judge of every exercise, and forgets the reports.
    pub(crate) fn clear(&self, lesson: &Lesson) {
        let mut state = self.0.borrow_mut();
        for exercise in lesson::exercise::all(lesson) {
            state.running.remove(&exercise.id);
            state.checked.remove(&exercise.id);
            state.cases.remove(&exercise.id);
        }
    }

    /// Ends every judge, and forgets every report.
    pub(crate) fn forget_all(&self) {
        self.0.take();
    }

    fn checked(&self, id: &str) -> Option<Checked> {
        self.0.borrow().checked.get(id).cloned()
    }
}
