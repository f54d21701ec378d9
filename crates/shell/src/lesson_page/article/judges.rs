//! Judges the learner's programs, each in its own worker with the script engine, which nothing else on the page needs.
//!
//! That worker belongs to a subject, so the page's program supplies it with [`set_judge`].

use std::cell::{Cell, RefCell};
use std::fmt::Debug;
use std::rc::Rc;

use lesson::{Block, Challenge, ChallengeKind, Lang, Lesson, Sentence};
use yew::prelude::*;

use crate::by_id::ById;
use crate::components;
use crate::lesson_page::session::{Session, SharedSession};
use crate::lesson_page::state::{Message, PrivateMessage};
use crate::page::{Assets, Page};
use crate::site::work::rechecked::Recheck;

/// What a judge tells the page.
pub enum JudgeReport {
    /// The output so far.
    Going(Vec<Sentence>),
    /// The complete output. Its last line is the verdict.
    Verdict(Vec<Sentence>),
    /// An error in the program.
    Wrong {
        /// Its line, from 1.
        line: usize,
        /// Its column, from 1.
        column: usize,
        /// What is wrong, in the page's language.
        message: String,
    },
    /// Why the program was not judged.
    Failed(String),
}

/// A judge at work. Dropping it stops the judge.
pub type RunningJudge = Box<dyn Debug>;

/// Starts a judge on the text of a program.
type Start = fn(&Page, &Assets, &str, Box<dyn Fn(JudgeReport)>) -> RunningJudge;

thread_local! {
    static START: Cell<Option<Start>> = const { Cell::new(None) };
}

/// Declares how this program starts a judge.
pub fn set_judge(start: Start) {
    START.set(Some(start));
}

/// Why nothing runs your code. The first programs of `cargo xtask serve` have no workers.
pub(super) fn still_compiling(lang: Lang) -> &'static str {
    lang.say(
        "This page opened before the judge was compiled. You can keep writing: the page offers a reload when the judge is ready.",
        "打开本页时，判题程序还没有编译完。你可以继续写，就绪后本页会提示你重新载入。",
    )
}

/// The running judges, by block ID. Dropping one terminates its worker.
#[derive(Clone, Debug, Default)]
pub(crate) struct Judges(Rc<RefCell<ById<RunningJudge>>>);

impl PartialEq for Judges {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Judges {
    /// Starts a judge for a block's program, replacing any that is still running for that block.
    pub(crate) fn call(
        &self,
        id: &str,
        text: &str,
        page: &Page,
        assets: &Assets,
        send: Callback<Message>,
    ) {
        let lang = page.lang;
        let block = id.to_string();
        let tell = Box::new(move |judged| {
            let id = block.clone();
            send.emit(match judged {
                JudgeReport::Going(lines) => Message::Judging(id, lines),
                JudgeReport::Verdict(lines) => Message::Judged(id, lines),
                JudgeReport::Failed(why) => {
                    components::show_notice(|_| why.clone());
                    Message::Dismissed(id)
                }
                JudgeReport::Wrong {
                    line,
                    column,
                    message,
                } => Message::Wrong(id, line, column, message),
            });
        });
        let Some(start) = START.get() else {
            return tell(JudgeReport::Failed(still_compiling(lang).to_owned()));
        };
        let judge = start(page, assets, text, tell);
        self.0.borrow_mut().insert(id.to_string(), judge);
    }

    /// Terminates the judge of a block, after its verdict or on a stop.
    pub(crate) fn dismiss(&self, id: &str) {
        self.0.borrow_mut().remove(id);
    }
}

/// Judges an accepted program again, without showing anything. `None` if this page has no judge.
pub(crate) fn recheck(
    challenge: Challenge,
    program: &str,
    page: &Page,
    assets: &Assets,
    done: Callback<Recheck>,
) -> Option<RunningJudge> {
    let solves = move |lines: &[Sentence]| {
        let english: Vec<String> = lines.iter().map(Sentence::to_string).collect();
        challenge.judged(&english).solved
    };
    let tell = move |report| match report {
        JudgeReport::Going(_) => {}
        JudgeReport::Verdict(lines) if solves(&lines) => done.emit(Recheck::Passes),
        JudgeReport::Verdict(_) | JudgeReport::Wrong { .. } => done.emit(Recheck::Fails),
        JudgeReport::Failed(_) => done.emit(Recheck::NotJudged),
    };
    Some(START.get()?(page, assets, program, Box::new(tell)))
}

/// Wraps `send`, so that the stage does not go on showing a wrong program beside a right answer.
pub(crate) fn showing_answer(shared: &SharedSession, send: Callback<Message>) -> Callback<Message> {
    let shared = shared.clone();
    send.reform(move |message| {
        if let Message::Judged(id, lines) = &message {
            let cell = cell_of_answer(&*shared.borrow(), id, lines);
            cell.into_iter()
                .for_each(|it| shared.update_private(PrivateMessage::ShowCell(it)));
        }
        message
    })
}

/// A program cannot run on the stage. So if it passes, and its challenge asks for another picture
/// than the block before, the stage returns to the last cell with that picture.
fn cell_of_answer(session: &dyn Session, id: &str, lines: &[Sentence]) -> Option<String> {
    let lesson = &session.notebook_state().lesson;
    let Block::Challenge(challenge) = lesson.block(id)? else {
        return None;
    };
    let english: Vec<String> = lines.iter().map(Sentence::to_string).collect();
    let blocks = session.staging().blocks();
    let (earlier, [own, ..]) = blocks.split_at(blocks.iter().position(|it| it.block == id)?) else {
        return None;
    };
    let is_cell = |id: &str| matches!(lesson.block(id), Some(Block::Cell(_)));
    let cell = earlier
        .iter()
        .rfind(|it| it.panels == own.panels && is_cell(&it.block))?;
    let is_wanted = earlier.last()?.panels != own.panels && session.background_run().is_none();
    (is_wanted && challenge.judged(&english).solved).then(|| cell.block.clone())
}

/// Whether a block is a program, which is judged in a worker instead of by its world.
#[must_use]
pub fn is_program(lesson: &Lesson, id: &str) -> bool {
    lesson.block(id).is_some_and(needs_judge)
}

fn needs_judge(block: &Block) -> bool {
    match block {
        Block::Program(_) => true,
        Block::Challenge(challenge) => {
            matches!(challenge.work, ChallengeKind::Program { .. })
        }
        _ => false,
    }
}
