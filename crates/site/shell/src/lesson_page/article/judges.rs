//! Judges the learner's programs, each in its own worker with the script engine, which nothing else on the page needs.
//!
//! That worker belongs to a subject, so the page's program supplies it with [`set_judge`].

use std::cell::Cell;
use std::fmt::Debug;
use std::rc::Rc;

use lesson::{Challenge, Lang, Sentence};
use page_model::ChallengeEvent;
use stage_kit::Still;
use yew::prelude::*;

use crate::components;
use crate::lesson_page::dispatch::Sender;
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
    /// The results of a program that was run for their picture.
    Picture(ProgramPicture),
}

/// Draws a program's results, in the compact layout or the wide one.
pub type ProgramPicture = Rc<dyn Fn(bool) -> Still>;

/// Why a program is run.
#[derive(Clone, Copy)]
pub enum Purpose {
    /// To be judged.
    Verdict,
    /// To be drawn.
    Picture,
}

/// A judge at work. Dropping it stops the judge.
pub type RunningJudge = Box<dyn Debug>;

/// Starts a judge on the text of a program.
type Start = fn(&Page, &Assets, &str, Purpose, Box<dyn Fn(JudgeReport)>) -> RunningJudge;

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

/// Runs a program in a worker. `None` if this page has no workers.
pub(crate) fn run(
    program: &str,
    page: &Page,
    assets: &Assets,
    purpose: Purpose,
    tell: Box<dyn Fn(JudgeReport)>,
) -> Option<RunningJudge> {
    let start = START.get()?;
    Some(start(page, assets, program, purpose, tell))
}

/// Starts a judge for a block's program, and sends its reports to the model.
pub(crate) fn start(
    id: &str,
    program: &str,
    page: &Page,
    assets: &Assets,
    send: Sender,
) -> Option<RunningJudge> {
    let block = id.to_string();
    let tell = Box::new(move |judged| {
        let id = block.clone();
        send.emit(match judged {
            JudgeReport::Picture(_) => return,
            JudgeReport::Going(lines) => ChallengeEvent::Judging(id, lines),
            JudgeReport::Verdict(lines) => ChallengeEvent::Judged(id, lines),
            JudgeReport::Failed(why) => {
                components::show_notice(|_| why.clone());
                ChallengeEvent::Dismissed(id)
            }
            JudgeReport::Wrong {
                line,
                column,
                message,
            } => ChallengeEvent::Wrong(id, line, column, message),
        });
    });
    if START.get().is_none() {
        tell(JudgeReport::Failed(still_compiling(page.lang).to_owned()));
    }
    run(program, page, assets, Purpose::Verdict, tell)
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
        JudgeReport::Going(_) | JudgeReport::Picture(_) => {}
        JudgeReport::Verdict(lines) if solves(&lines) => done.emit(Recheck::Passes),
        JudgeReport::Verdict(_) | JudgeReport::Wrong { .. } => done.emit(Recheck::Fails),
        JudgeReport::Failed(_) => done.emit(Recheck::NotJudged),
    };
    run(program, page, assets, Purpose::Verdict, Box::new(tell))
}
