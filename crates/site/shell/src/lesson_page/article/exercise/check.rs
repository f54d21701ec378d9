//! Sends a program to the judge, and takes in its report.

use std::rc::Rc;

use lesson::exercise::{Outcome, Report, continuations, name_of};
use lesson::{Block, Challenge};
use page_model::{ChallengeEvent, PageState, StoreEvent, calls_ids};
use yew::prelude::*;

use super::{Checked, Checks, TOOLS};
use crate::components;
use crate::lesson_page::article::judges::still_compiling;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::session::SharedSession;
use crate::page::Page;

pub(super) fn start(checks: &Checks, id: &str, shared: &SharedSession, page: &Page, send: &Sender) {
    let Some(Block::Challenge(challenge)) = page.lesson().block(id) else {
        return;
    };
    let Some((tools, name)) = TOOLS.get().zip(name_of(challenge)) else {
        components::show_notice(still_compiling);
        return send.emit(ChallengeEvent::Dismissed(id.to_owned()));
    };
    let program: Rc<str> = shared.own().page_state.work.attempts[id]
        .text
        .as_str()
        .into();
    checks.0.borrow_mut().checked.remove(id);
    let on_report = {
        let (checks, challenge, program) = (checks.clone(), challenge.clone(), program.clone());
        let (shared, send) = (shared.clone(), send.clone());
        Callback::from(move |result: Result<Report, String>| {
            let id = challenge.id.clone();
            checks.dismiss(&id);
            let report = match result {
                Ok(report) => Rc::new(report),
                Err(why) => {
                    components::show_notice(|_| why.clone());
                    return send.emit(ChallengeEvent::Dismissed(id));
                }
            };
            // The verdict replaces the accepted program, which this compares with.
            let mut edits = Vec::new();
            if report.outcome == Outcome::Passed {
                edits = carried_over(&shared.own().page_state, &challenge, &program);
            }
            let case = report.case.trim_end().to_owned();
            let [_, block] = calls_ids(&id);
            let saved = shared.own().page_state.work.attempts[&block].text.clone();
            let is_case_waiting = !case.is_empty() && saved != case && has_focus(&block);
            let checked = Checked {
                program: program.clone(),
                report: report.clone(),
                is_case_waiting,
            };
            checks.0.borrow_mut().checked.insert(id.clone(), checked);
            if !case.is_empty() && !is_case_waiting {
                // Only a case that the learner may have edited is worth an earlier version.
                if saved != case && checks.0.borrow().cases.get(&id) != Some(&saved) {
                    send.emit(StoreEvent::Replacing(block.clone()));
                } else {
                    send.emit(StoreEvent::Discard(block.clone()));
                }
                checks.0.borrow_mut().cases.insert(id.clone(), case.clone());
                send.emit(ChallengeEvent::EditAttempt(block, case));
            }
            send.emit(ChallengeEvent::Judged(id, report.lines()));
            edits.into_iter().for_each(|edit| send.emit(edit));
        })
    };
    let judge = (tools.start_judge)(page.lang, name, &program, on_report);
    checks.keep(id, judge);
}

/// Whether a block's editor has the focus.
fn has_focus(block: &str) -> bool {
    let editor = format!("[id=\"{block}\"] textarea");
    let focused = gloo::utils::document().active_element();
    focused.is_some_and(|element| element.matches(&editor) == Ok(true))
}

/// The text of an exercise that continues `program`, and appends `added`.
pub(super) fn continued(program: &str, added: &str) -> String {
    format!("{}\n{}", program.trim_end(), added.trim_end())
}

/// Puts a program that has just passed into the exercises that continue it, unless the learner has typed there.
fn carried_over(state: &PageState, solved: &Challenge, program: &str) -> Vec<ChallengeEvent> {
    let before = &state.work.attempts[&solved.id].accepted;
    let is_untouched = |(later, added): &(&Challenge, &str)| {
        let attempt = &state.work.attempts[&later.id];
        attempt.text == attempt.start || attempt.text == continued(before, added)
    };
    let later = continuations(&state.lesson, solved).filter(is_untouched);
    later
        .map(|(later, added)| {
            ChallengeEvent::EditAttempt(later.id.clone(), continued(program, added))
        })
        .collect()
}
