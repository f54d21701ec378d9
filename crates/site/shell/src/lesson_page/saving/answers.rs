//! Adds the page's answers to the lesson's log, from which reviews are scheduled.
//!
//! It compares the state with the log instead of following events. So it also records the answers in work that was
//! imported, or saved before there was a log.

use lesson::{Block, Journal, Record, RecordKind};
use page_model::PageState;
use yew::prelude::*;

use crate::lesson_page::context::Context;
use crate::lesson_page::review;
use crate::site::journal;
use crate::site::practice::is_practice;

/// Keeps the log up to date, and tells the page which questions were missed.
#[hook]
pub(crate) fn use_answer_log(context: &Context<'_>) {
    let state = context.page_state;
    let answered: Vec<String> = state
        .work
        .predictions
        .iter()
        .map(|(id, _)| id.to_owned())
        .collect();
    let (done, all) = state.progress();
    let (shared, interface) = (context.shared.clone(), context.interface.clone());
    use_effect_with((answered, done == all), move |&(_, is_finished)| {
        let session = shared.own();
        let state = &session.page_state;
        if state.lesson.laboratory
            || crate::frame::is_embedded()
            || crate::frame::is_writing()
            || is_practice(&state.lesson)
        {
            return;
        }
        if let Some((id, _)) = &state.reviewing {
            let prediction = state.work.predictions.get(id);
            let is_stored = prediction
                .is_none_or(|prediction| review::record(&state.lesson.id, id, prediction));
            drop(session);
            if !is_stored {
                interface.change(|layout| layout.is_answer_unsaved = true);
            }
        } else {
            let missed = record_first_answers(state, is_finished);
            drop(session);
            if interface.layout().missed != missed {
                interface.change(|layout| layout.missed = missed);
            }
        }
    });
}

/// Returns the questions whose first answer was wrong.
fn record_first_answers(state: &PageState, is_finished: bool) -> Vec<String> {
    let lesson = &state.lesson;
    let log = Journal {
        answers: journal::answers(&lesson.id),
        ..Journal::default()
    };
    let mut questions = lesson
        .blocks
        .iter()
        .filter(|block| matches!(block, Block::Predict(_)));
    let mut missed = Vec::new();
    for id in questions.clone().filter_map(Block::id) {
        let is_missed = match (log.first_answer(id), state.work.predictions.get(id)) {
            (Some(first), _) => first.kind == RecordKind::FirstWrong,
            (None, Some(prediction)) => {
                let kind = if prediction.right {
                    RecordKind::FirstRight
                } else {
                    RecordKind::FirstWrong
                };
                // A failure also stops the autosave, which says so and tries again.
                journal::record(&lesson.id, kind, id, &prediction.answer);
                !prediction.right
            }
            (None, None) => false,
        };
        missed.extend(is_missed.then(|| id.to_owned()));
    }
    let mut records = log.answers.iter().filter_map(|line| Record::parse(line));
    let is_known = records.any(|record| record.kind == RecordKind::Finished);
    if is_finished && !is_known && questions.next().is_some() {
        journal::record(&lesson.id, RecordKind::Finished, "", "");
    }
    missed
}
