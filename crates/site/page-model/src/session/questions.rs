//! Makes a question come before its result: playback pauses once at each unanswered prediction, and the text after an open one
//! is veiled. An embedded page shows no questions, so it neither pauses nor hides anything.

use lesson::{Answer, Block, Predict};

use super::Session;

impl Session {
    /// The position at which the lesson's run would reveal the answer to the next unanswered prediction. The timeline
    /// hides everything from there on.
    pub fn unseen(&self) -> Option<usize> {
        let branch = self.player.branch();
        if self.player.current() != 0 || self.page_state.is_embedded {
            return None;
        }
        let mut is_open = false;
        self.page_state
            .lesson
            .blocks
            .iter()
            .find_map(|block| match block {
                Block::Predict(predict) => {
                    is_open |= self.page_state.work.predictions.get(&predict.id).is_none();
                    None
                }
                Block::Cell(cell) => {
                    let asked = std::mem::take(&mut is_open);
                    let start = branch.step_range(branch.step_named(&cell.id)?).start;
                    (asked && start >= self.player.position()).then_some(start)
                }
                _ => None,
            })
    }

    /// The IDs of the learner's current question and of the item on the stage that it is about.
    pub fn looks_at(&self) -> Option<(String, String)> {
        let mut open = self.open_here();
        let predict = open.find(|predict| match &self.page_state.playback.asking {
            Some(asking) => predict.id == *asking,
            None => true,
        })?;
        let thing = match &predict.answer {
            Answer::Point { thing } => Some(thing),
            _ => None,
        };
        let thing = predict.look.as_ref().or(thing)?;
        Some((predict.id.clone(), thing.clone()))
    }

    /// Skips every question, so that none veils the text or pauses the run.
    pub(crate) fn skip_questions(&mut self) {
        let state = &mut self.page_state;
        for block in &state.lesson.blocks {
            if let Block::Predict(question) = block {
                state.playback.skipped.push(question.id.clone());
            }
        }
    }

    /// The predictions that the learner has never answered, has not skipped, and has not run past.
    pub fn awaited_questions(&self) -> Vec<&str> {
        let page_state = &self.page_state;
        let mut awaited = Vec::new();
        if page_state.lesson.laboratory || page_state.is_embedded || page_state.reviewing.is_some()
        {
            return awaited;
        }
        for block in &page_state.lesson.blocks {
            match block {
                Block::Predict(Predict { id, .. })
                    if !page_state.work.ever.contains(id)
                        && !page_state.playback.skipped.contains(id) =>
                {
                    awaited.push(id.as_str());
                }
                Block::Cell(cell) if !awaited.is_empty() => {
                    let range = self.range_of(&cell.id);
                    let is_begun = range.is_some_and(|range| range.start < self.player.position());
                    if is_begun || page_state.work.ever.contains(&cell.id) {
                        awaited.clear();
                    }
                }
                _ => {}
            }
        }
        awaited
    }

    /// The IDs of the predictions that the learner can answer at this position.
    pub fn open_questions(&self) -> Vec<String> {
        let is_lesson = self.whose() == super::RunOrigin::Lesson;
        let open = self.open_here().filter(|_| is_lesson);
        open.map(|predict| predict.id.clone()).collect()
    }

    /// The unanswered predictions between the current position and the next cell, or the end.
    fn open_here(&self) -> impl Iterator<Item = &Predict> {
        let (branch, position) = (self.player.branch(), self.player.position());
        let blocks = &self.page_state.lesson.blocks;
        let cell = |block: &Block| matches!(block, Block::Cell(_));
        let next = branch.steps().iter().find(|step| step.start == position);
        let end = match next {
            Some(next) => blocks
                .iter()
                .position(|block| cell(block) && block.id() == Some(&next.name)),
            None => (position == branch.len()).then_some(blocks.len()),
        };
        let end = end.filter(|_| !self.page_state.is_embedded).unwrap_or(0);
        let start = blocks[..end].iter().rposition(cell).map_or(0, |at| at + 1);
        let reviewing = self.page_state.reviewing.as_ref();
        blocks[start..end]
            .iter()
            .filter_map(move |block| match block {
                Block::Predict(predict) if reviewing.is_some_and(|(id, _)| *id != predict.id) => {
                    None
                }
                Block::Predict(predict)
                    if self.page_state.work.predictions.get(&predict.id).is_none() =>
                {
                    Some(predict)
                }
                _ => None,
            })
    }

    /// Pauses before an unanswered prediction, the first time the run would pass it. Returns whether it paused.
    pub(super) fn stops_to_ask(&mut self) -> bool {
        let Some(id) = self.question_ahead() else {
            return false;
        };
        // The learner has gone on from the earlier ones, whose veil would cover this one.
        self.page_state
            .playback
            .skipped
            .extend(self.page_state.playback.asked.last().cloned());
        self.page_state.playback.asked.push(id.clone());
        self.page_state.playback.asking = Some(id);
        self.page_state.playback.playing = false;
        true
    }

    /// The unanswered prediction between the current position and the next cell, unless playback has already paused at
    /// it.
    fn question_ahead(&self) -> Option<String> {
        let (branch, position) = (self.player.branch(), self.player.position());
        let mut open = self.open_here().filter(|_| position < branch.len());
        open.find(|predict| !self.page_state.playback.asked.contains(&predict.id))
            .map(|predict| predict.id.clone())
    }
}
