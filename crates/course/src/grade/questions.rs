//! How many students missed each prediction. It earns no marks, but shows a teacher which question or explanation is unclear.

use std::sync::Arc;

use lesson::{Block, Grade, Lesson};
use world_kit::columns;

use super::files::Export;
use super::moves::Moves;
use super::report;

/// A student's first answer to a prediction.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct FirstAnswer {
    /// `lesson/prediction`.
    question: String,
    is_missed: bool,
}

/// The first answers in a file, graded against the course's own questions. A file from before there were journals has only the
/// latest answers.
pub(super) fn first_answers(
    lessons: &[Arc<Lesson>],
    moves: &Moves,
    export: &Export,
) -> Vec<FirstAnswer> {
    let mut answers: Vec<FirstAnswer> = Vec::new();
    for (work, journal) in export.works.iter().zip(&export.journals) {
        let lesson = lessons.iter().find(|lesson| lesson.id == work.lesson);
        for block in lesson.iter().flat_map(|lesson| &lesson.blocks) {
            let Block::Predict(predict) = block else {
                continue;
            };
            let latest = work.answers.iter().find(|saved| saved.id == predict.id);
            let first = journal
                .first_answer(&predict.id)
                .map(|record| record.answer);
            let answer = first.or(latest.map(|saved| saved.answer.as_str()));
            let Some(answer) = answer else {
                continue;
            };
            let home = moves.home(&work.lesson, &predict.id);
            let question = report::name_in(home, &predict.id);
            let is_missed = predict.grade(answer) != Grade::Right;
            match answers.iter_mut().find(|known| known.question == question) {
                // The lesson that was split asked it first.
                Some(known) if home != work.lesson => known.is_missed = is_missed,
                Some(_) => {}
                None => answers.push(FirstAnswer {
                    question,
                    is_missed,
                }),
            }
        }
    }
    answers
}

/// The table of a class's first answers, with the most missed question first.
pub(super) fn table(answers: &[FirstAnswer]) -> String {
    if answers.is_empty() {
        return "No file has an answer to a prediction.".to_owned();
    }
    let mut answers: Vec<&FirstAnswer> = answers.iter().collect();
    answers.sort_by_key(|answer| &answer.question);
    let missed = |same: &[&FirstAnswer]| same.iter().filter(|answer| answer.is_missed).count();
    let mut questions: Vec<_> = answers.chunk_by(|a, b| a.question == b.question).collect();
    questions.sort_by_key(|same| std::cmp::Reverse(missed(same)));
    let mut lines = vec![
        ["question", "missed", "answered"]
            .map(String::from)
            .to_vec(),
    ];
    for same in questions {
        lines.push(vec![
            same[0].question.clone(),
            missed(same).to_string(),
            same.len().to_string(),
        ]);
    }
    columns::table(&lines).join("\n") + "\n"
}
