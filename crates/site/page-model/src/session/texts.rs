//! Converts the learner's texts and answers to and from saved work. It does not depend on the world, so it is compiled once.

use std::rc::Rc;

use lesson::{
    Answer, Block, SavedAnswer, SavedAttempt, SavedBranch, SavedCell, SavedSubmission, SavedWork,
};

use super::attempts::Outcome;
use super::cells::{CellState, CommandOutput, Origin};
use super::{Conflict, Figure, Notice, PageState};
use crate::work::figures;
use crate::work::merge::accepted;
use crate::work::place::reached_blocks;
use crate::work::versions::Reason;

impl PageState {
    /// Fills a fresh state with the texts and answers of saved work, and with what outlasts the `old` state.
    pub(super) fn load_texts(&mut self, saved_work: &SavedWork, old: &mut PageState) {
        self.put_texts(saved_work);
        // No other work takes a mark away.
        for (id, earlier) in old.work.attempts.iter() {
            if let Some(attempt) = self
                .work
                .attempts
                .get_mut(id)
                .filter(|it| it.accepted.is_empty())
                && !attempt.solved
            {
                attempt.accepted.clone_from(&earlier.accepted);
            }
        }
        self.work.ever = reached_blocks(saved_work).cloned().collect();
        // Keep the progress already made on this page.
        let here = old.work.ever.iter();
        let more: Vec<_> = here.filter(|id| !saved_work.reached.contains(id)).collect();
        self.work.ever.extend(more.into_iter().cloned());
        self.work.revision = old.work.revision;
        self.playback.axis = old.playback.axis;
        self.terminal.guide.chosen = old.terminal.guide.chosen;
        self.notices.question = old.notices.question.take();
        self.work.before = old.work.before.take();
        self.terminal.typed = old.terminal.typed.clone();
    }

    /// Fills a fresh state with the texts and answers of saved work.
    pub(crate) fn put_texts(&mut self, saved_work: &SavedWork) {
        let addresses = figures::addresses(saved_work);
        self.work.changed_figures = addresses.filter_map(Figure::parse).collect();
        for saved in &saved_work.cells {
            let text = saved.text.trim_end_matches('\n').to_string();
            match &saved.added_after {
                None => {
                    if let Some(cell) = self.work.cells.iter_mut().find(|cell| cell.id == saved.id)
                    {
                        cell.text = text;
                    } else if let Some(program) = self.work.attempts.get_mut(&saved.id) {
                        program.text = text;
                    } else {
                        self.append_orphan_cell(&saved.id, text);
                    }
                }
                Some(_) if self.work.cells.is_empty() => self.append_orphan_cell(&saved.id, text),
                Some(after) => {
                    // Insert after its original predecessor and any cells already added there, or at the end if the
                    // predecessor is gone.
                    let at = self
                        .work
                        .cells
                        .iter()
                        .position(|cell| cell.id == *after)
                        .unwrap_or(self.work.cells.len() - 1);
                    let own = self.work.cells[at + 1..]
                        .iter()
                        .take_while(|cell| matches!(cell.origin, Origin::Learner { .. }))
                        .count();
                    let origin = Origin::Learner {
                        after: self.work.cells[at + own].id.clone(),
                    };
                    self.work
                        .cells
                        .insert(at + own + 1, CellState::new(saved.id.clone(), text, origin));
                }
            }
        }
        for saved in &saved_work.answers {
            match self.is_asked(saved) {
                true => self.answer(saved.id.clone(), saved.answer.clone()),
                false => self.work.homeless.push(saved.clone()),
            }
        }
        for saved in &saved_work.attempts {
            if let Some(attempt) = self.work.attempts.get_mut(&saved.id) {
                attempt.text = saved.text.trim_end_matches('\n').to_string();
                attempt.hints = saved.hints;
                attempt.tries = saved.tries;
                attempt.solved = saved.solved;
                attempt.accepted.clone_from(&saved.accepted);
                attempt.outcome = saved.last.as_ref().map(outcome);
                attempt.find_submitted(self.work.history.versions.of(&saved.id));
            } else if !saved.text.trim().is_empty() {
                self.append_orphan_cell(&saved.id, saved.text.trim_end_matches('\n').to_string());
            }
        }
    }

    /// The work as it is saved. `printed` gives a cell's output, unless `unplayed` work holds it.
    pub(super) fn saved_work(
        &self,
        (branches, branch, position): (Vec<SavedBranch>, usize, usize),
        unplayed: Option<&Rc<SavedWork>>,
        printed: &dyn Fn(usize) -> String,
    ) -> SavedWork {
        let figures = self.work.changed_figures.iter();
        let figures = figures.map(|figure| figures::item(&figure.address()));
        SavedWork {
            lesson: self.lesson.id.clone(),
            version: self.lesson.version.clone(),
            cells: (0..self.work.cells.len())
                .filter_map(|cell| self.saved_cell(cell, unplayed, printed))
                .chain(self.saved_programs())
                .collect(),
            answers: self
                .work
                .predictions
                .iter()
                .map(|(id, prediction)| SavedAnswer {
                    id: id.to_string(),
                    answer: prediction.answer.clone(),
                })
                .chain(self.work.homeless.iter().cloned())
                .collect(),
            attempts: self
                .work
                .attempts
                .iter()
                .filter(|(id, attempt)| attempt.is_touched() && self.challenge(id).is_some())
                .map(|(id, attempt)| SavedAttempt {
                    id: id.to_string(),
                    text: with_final_newline(&attempt.text),
                    hints: attempt.hints,
                    tries: attempt.tries,
                    solved: attempt.solved,
                    accepted: with_final_newline(&attempt.accepted),
                    last: attempt.outcome.as_ref().map(saved_try),
                })
                .collect(),
            branches,
            branch,
            position,
            reached: self.work.ever.iter().cloned().chain(figures).collect(),
        }
    }

    /// The standalone programs that the learner edited.
    fn saved_programs(&self) -> impl Iterator<Item = SavedCell> + '_ {
        let edited =
            self.work.attempts.iter().filter(|(id, attempt)| {
                attempt.text != attempt.start && self.challenge(id).is_none()
            });
        edited.map(|(id, attempt)| SavedCell {
            id: id.to_string(),
            text: with_final_newline(&attempt.text),
            ..SavedCell::default()
        })
    }

    /// A cell, if it differs from the lesson's.
    fn saved_cell(
        &self,
        cell: usize,
        unplayed: Option<&Rc<SavedWork>>,
        printed: &dyn Fn(usize) -> String,
    ) -> Option<SavedCell> {
        let state = &self.work.cells[cell];
        let added_after = match &state.origin {
            Origin::Lesson { .. } if state.is_original() => return None,
            Origin::Lesson { .. } => None,
            Origin::Learner { .. } => {
                let before = self.work.cells[..cell].iter().rev();
                let lessons = before.filter(|cell| matches!(cell.origin, Origin::Lesson { .. }));
                Some(
                    lessons
                        .map(|cell| cell.id.clone())
                        .next()
                        .unwrap_or_default(),
                )
            }
        };
        let mut unplayed = unplayed.into_iter().flat_map(|work| &work.cells);
        let printed = match unplayed.find(|saved| saved.id == state.id) {
            Some(saved) => saved.printed.clone(),
            None => printed(cell),
        };
        Some(SavedCell {
            id: state.id.clone(),
            text: with_final_newline(&state.text),
            printed,
            added_after,
            stopped: state.stopped,
        })
    }

    /// Whether saved work holds more than the accepted answers that starting over kept.
    pub(super) fn has_new_work(&self, work: &SavedWork) -> bool {
        let is_new = |it: &SavedAttempt| {
            let own = self.work.attempts.get(&it.id);
            it.tries + it.hints > 0 || own.is_none_or(|own| own.start != it.text.trim_end())
        };
        work.cells.len() + work.answers.len() + work.branches.len() > 0
            || work.attempts.iter().any(is_new)
    }

    /// Carries the answers that solved challenges over from other work, so that an export still earns their marks.
    pub(super) fn keep_accepted(&mut self, work: &SavedWork) {
        for saved in &work.attempts {
            let attempt = self.work.attempts.get_mut(&saved.id);
            if let Some(attempt) = attempt.filter(|it| it.accepted.is_empty()) {
                attempt.accepted = accepted(saved).to_owned();
            }
        }
    }

    /// The seed of work that was saved in this playground with another seed.
    pub(super) fn other_seed(&self, saved_work: &SavedWork) -> Option<u64> {
        let lesson = &self.lesson;
        let seed = saved_work.playground_seed()?;
        (lesson.is_blank() && seed != lesson.seed).then_some(seed)
    }

    /// Whether the page is asking about cells of this work that the lesson has changed.
    pub(super) fn asks_about(&self, work: &Rc<SavedWork>) -> bool {
        matches!(&self.notices.question, Some(Conflict::Updated(asked) | Conflict::Compare(asked)) if asked == work)
    }

    /// Sets aside work on an older version in favour of the current lesson.
    pub(super) fn use_new_version(&mut self, saved_work: &Rc<SavedWork>) {
        self.drop_question();
        self.work.revision += 1;
        self.keep_accepted(saved_work);
        self.notices.notice = Some(Notice::StartedOver(saved_work.clone()));
    }

    /// Keeps the work of this tab, and saves it from now on.
    pub(super) fn keep_current_work(&mut self) {
        self.work.revision += u64::from(self.notices.question.is_some());
        self.drop_question();
    }

    /// Closes the question about saved work. If that work is not open, it becomes a version.
    pub(super) fn drop_question(&mut self) {
        match self.notices.question.take() {
            Some(Conflict::Elsewhere(work)) => {
                let versions = self.work.history.versions_mut();
                versions.keep_page(&work, &SavedWork::default());
            }
            Some(Conflict::Unplayed(work)) => {
                self.work
                    .history
                    .versions_mut()
                    .add_page(work, Reason::Replaced);
            }
            // That work is open.
            Some(Conflict::Updated(_) | Conflict::Compare(_)) => {}
            // The page has its texts, and its run is what crashed.
            Some(Conflict::Crashed(_)) | None => {}
        }
    }

    /// Puts a text whose block no longer exists into a learner's cell at the end.
    fn append_orphan_cell(&mut self, id: &str, text: String) {
        let after = self.work.cells.last().map(|cell| cell.id.clone());
        let after = after.unwrap_or_default();
        let cell = CellState::new(id.to_string(), text, Origin::Learner { after });
        self.work.cells.push(cell);
    }

    /// Whether the lesson still has an answer's question and, for multiple choice, the chosen option.
    fn is_asked(&self, saved: &SavedAnswer) -> bool {
        match self.lesson.block(&saved.id) {
            Some(Block::Predict(predict)) => match &predict.answer {
                // A choice among numbers may once have taken a typed one.
                Answer::Choice { right, .. } if right.parse::<u32>().is_ok() => true,
                Answer::Choice { choices, .. } => choices
                    .iter()
                    .any(|choice| choice.id == saved.answer.trim()),
                Answer::Number { .. } | Answer::Point { .. } => true,
            },
            _ => false,
        }
    }
}

fn saved_try(outcome: &Outcome) -> SavedSubmission {
    let printed = outcome.printed.iter().map(|printed| match printed {
        CommandOutput::Events(text) => Ok(text.clone()),
        CommandOutput::Refused(refusal) => Err(refusal.clone()),
    });
    SavedSubmission {
        commands: outcome.commands,
        printed: printed.collect(),
        verdict: outcome.verdict.clone(),
    }
}

fn outcome(saved: &SavedSubmission) -> Outcome {
    let printed = saved.printed.iter().map(|printed| match printed {
        Ok(text) => CommandOutput::Events(text.clone()),
        Err(refusal) => CommandOutput::Refused(refusal.clone()),
    });
    Outcome {
        commands: saved.commands,
        printed: printed.collect(),
        verdict: saved.verdict.clone(),
    }
}

/// Appends a newline unless the text is empty or already ends in one, as saved texts do.
fn with_final_newline(text: &str) -> String {
    if text.is_empty() || text.ends_with('\n') {
        text.to_string()
    } else {
        format!("{text}\n")
    }
}
