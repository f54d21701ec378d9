//! Judges the learner's programs, each in its own worker with the script engine, which nothing else on the page needs.
//!
//! The page's side of that worker is the optional part `judge`, which a lesson with a program loads before it starts.

use std::cell::RefCell;
use std::rc::Rc;

use lesson::{Block, ChallengeKind, Deferred, Lesson};
use yew::prelude::*;

use super::state::Message;
use crate::by_id::ById;
use crate::components;
use crate::page::{Assets, Page};
use crate::worker::{Judge, JudgeUpdate};

type Start = fn(&Page, &Assets, &str, Box<dyn Fn(JudgeUpdate)>) -> Judge;

static START: Deferred<Start> = Deferred::new(Judge::start);

/// The entry point of the optional part `judge`.
pub fn link_judge() {
    START.link(Judge::start);
}

/// The running judges, by block ID. Dropping one terminates its worker.
#[derive(Clone, Debug, Default)]
pub struct Judges(Rc<RefCell<ById<Judge>>>);

impl PartialEq for Judges {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl Judges {
    /// Starts a judge for a block's program, replacing any that is still running for that block.
    pub fn call(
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
                JudgeUpdate::Going(lines, _) => Message::Judging(id, lines),
                JudgeUpdate::Verdict(lines) => Message::Judged(id, lines),
                JudgeUpdate::Unheard(why) => {
                    components::show_notice(|_| why.clone());
                    Message::Dismissed(id)
                }
                JudgeUpdate::Wrong(error) => {
                    Message::Wrong(id, error.line, error.column, lang.say(error.en, error.zh))
                }
            });
        });
        let start = START
            .get()
            .expect("a lesson with a program loads the part before it starts");
        let judge = start(page, assets, text, tell);
        self.0.borrow_mut().insert(id.to_string(), judge);
    }

    /// Terminates the judge of a block, after its verdict or on a stop.
    pub fn dismiss(&self, id: &str) {
        self.0.borrow_mut().remove(id);
    }
}

/// Whether a block is a program, which is judged in a worker instead of by its world.
#[must_use]
pub fn is_program(lesson: &Lesson, id: &str) -> bool {
    lesson.block(id).is_some_and(needs_judge)
}

/// Whether a lesson has such a block.
#[cfg(all(feature = "ssr", not(target_arch = "wasm32")))]
pub fn has_program(lesson: &Lesson) -> bool {
    lesson.blocks.iter().any(needs_judge)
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
