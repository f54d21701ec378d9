//! Answers to predictions, and work on challenges.

use lesson::{
    Block, Challenge, ChallengeKind, Grade, Lesson, Program, Sentence, StartingPoint, Verdict,
};

use super::attempt_run::{AttemptRun, Played};
use super::background_run::{PendingWork, Task};
use super::cells::{CommandOutput, ParseFailure};
use super::common_prefix;
use super::{PageState, Session};
use crate::work::merge::same_text;
use crate::work::versions::Version;

/// The message for an attempt that exceeds [`lesson::MAX_ATTEMPT_COST`], in English and Chinese.
const ATTEMPT_TOO_LONG: [&str; 2] = [
    "this takes too long to judge; use a shorter run",
    "耗时太长，无法判题；请缩短运行时间",
];

/// An answered prediction. The first answer counts until the learner chooses to answer again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Prediction {
    /// The answer: a choice's ID, a number as typed, or the name of an item on the stage.
    pub answer: String,
    /// Whether it was right.
    pub right: bool,
}

/// The learner's work on a challenge or a standalone program.
#[derive(Clone, Debug, PartialEq)]
pub struct Attempt {
    /// The current commands or program.
    pub text: String,
    /// The initial text.
    pub start: String,
    /// How many hints were shown.
    pub hints: usize,
    /// The number of attempts that were judged.
    pub tries: usize,
    /// The parse error, if any.
    pub failure: Option<ParseFailure>,
    /// The judge's output so far, while an attempt is being judged. Only a program's judge has any.
    pub judging: Option<Vec<Sentence>>,
    /// Whether the judge was stopped before its verdict.
    pub stopped: bool,
    /// The outcome of the last attempt.
    pub outcome: Option<Outcome>,
    /// Whether the solution is shown.
    pub compared: bool,
    /// Whether it was ever solved.
    pub solved: bool,
    /// The latest answer that solved it; see [`lesson::SavedAttempt::accepted`].
    pub accepted: String,
    /// Whether that answer still passes, once this page knows.
    pub recheck: Option<Recheck>,
    /// The text that was last sent to the judge. The learner can go on typing while it is judged.
    /// `None` for a saved verdict whose text is not known.
    submitted: Option<String>,
    /// Whether it had been solved before its last attempt.
    was_solved: bool,
}

/// The text that an attempt's verdict is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VerdictSubject {
    /// The text in the editor.
    Current,
    /// Another text.
    Earlier,
    /// An earlier release saved the verdict without its text.
    Unknown,
}

/// What today's judge says about an answer that was once accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Recheck {
    /// It still solves the challenge.
    Passes,
    /// It no longer does.
    Fails,
    /// The judge did not load, or gave up. The next visit tries again.
    NotJudged,
}

/// Whether the block with this id is an exercise.
#[must_use]
pub fn is_exercise(lesson: &Lesson, id: &str) -> bool {
    matches!(lesson.block(id), Some(Block::Challenge(challenge)) if lesson::exercise::name_of(challenge).is_some())
}

/// Whether a block is a program, which is judged in a worker instead of by its world.
#[must_use]
pub fn is_program(lesson: &Lesson, id: &str) -> bool {
    match lesson.block(id) {
        Some(Block::Challenge(it)) => matches!(it.work, ChallengeKind::Program { .. }),
        block => matches!(block, Some(Block::Program(_))),
    }
}

/// The outcome of an attempt.
#[derive(Clone, Debug, PartialEq)]
pub struct Outcome {
    /// The verdict; `None` for a standalone program.
    pub verdict: Option<Verdict>,
    /// How many commands were used.
    pub commands: usize,
    /// Their output.
    pub printed: Vec<CommandOutput>,
}

impl Outcome {
    fn solves(&self) -> bool {
        self.verdict.as_ref().is_some_and(|verdict| verdict.solved)
    }

    /// The FNV-1a hash of its output and its result, which is never 0.
    fn fingerprint(&self) -> u32 {
        let mut hash = 0x811c_9dc5 ^ u32::from(self.solves());
        for printed in &self.printed {
            for byte in printed.text().bytes() {
                hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
            }
        }
        hash | 1
    }
}

impl Attempt {
    pub(super) fn of_challenge(challenge: &Challenge) -> Self {
        match &challenge.work {
            ChallengeKind::Commands { draft, .. } => Self::from(draft),
            ChallengeKind::Program { start, .. } => Self::from(start),
        }
    }

    pub(super) fn of_program(program: &Program) -> Self {
        Self::from(&program.text)
    }

    pub(super) fn from(start: &str) -> Self {
        let start = start.trim_end().to_string();
        Attempt {
            text: start.clone(),
            start,
            hints: 0,
            tries: 0,
            failure: None,
            judging: None,
            stopped: false,
            outcome: None,
            compared: false,
            solved: false,
            accepted: String::new(),
            recheck: None,
            submitted: None,
            was_solved: false,
        }
    }

    /// Makes a copy look as it did while it was judged.
    pub fn withhold_verdict(&mut self) {
        let is_current = self.verdict_subject() == Some(VerdictSubject::Current);
        if let Some(outcome) = self.outcome.take_if(|_| is_current) {
            let is_first_success = outcome.solves() && !self.was_solved;
            self.solved &= !is_first_success;
            self.compared &= !is_first_success;
            self.accepted.clear();
            self.tries = self.tries.saturating_sub(1);
            self.judging = Some(Vec::new());
        }
    }

    /// The text that its outcome is about, if it has one.
    pub fn verdict_subject(&self) -> Option<VerdictSubject> {
        self.outcome.as_ref()?;
        Some(match &self.submitted {
            Some(text) if same_text(text, &self.text) => VerdictSubject::Current,
            Some(_) => VerdictSubject::Earlier,
            None => VerdictSubject::Unknown,
        })
    }

    /// Whether this is the text that was last sent to the judge.
    pub fn was_submitted(&self, text: &str) -> bool {
        self.submitted
            .as_ref()
            .is_some_and(|it| same_text(it, text))
    }

    /// Whether its outcome rejects the very answer that was once accepted. Only a judge that has
    /// become stricter does that.
    pub fn rejects_accepted(&self) -> bool {
        let verdict = self.outcome.as_ref().and_then(|it| it.verdict.as_ref());
        verdict.is_some_and(|verdict| !verdict.solved)
            && !self.accepted.is_empty()
            && self.was_submitted(&self.accepted)
    }

    /// Finds the text that a saved outcome is about among the block's versions.
    pub(super) fn find_submitted<'a>(&mut self, versions: impl Iterator<Item = &'a Version>) {
        let Some(outcome) = &self.outcome else {
            return;
        };
        let fingerprint = outcome.fingerprint();
        let judged = versions.filter(|version| version.verdict == fingerprint);
        // The judge is deterministic, so the verdict is true of each of these.
        let best = judged.max_by_key(|version| same_text(&version.text, &self.text));
        let is_accepted = outcome.solves() && !self.accepted.is_empty();
        let accepted = is_accepted.then_some(&self.accepted);
        self.submitted = best.map(|version| &version.text).or(accepted).cloned();
    }

    /// Takes over what is never saved from the attempt that this one replaces.
    pub(super) fn continue_from(&mut self, old: &Attempt) {
        self.compared = old.compared;
        self.recheck = old
            .recheck
            .filter(|_| same_text(&self.accepted, &old.accepted));
        if same_text(&self.text, &old.text) {
            self.text.clone_from(&old.text);
            self.failure.clone_from(&old.failure);
            self.stopped = old.stopped;
        }
        if old.judging.is_some() {
            self.judging.clone_from(&old.judging);
            self.outcome = None;
        }
        if old.judging.is_some() || self.outcome == old.outcome && self.submitted.is_none() {
            self.submitted.clone_from(&old.submitted);
        }
    }

    /// Whether there is anything to save.
    pub(super) fn is_touched(&self) -> bool {
        self.text != self.start || self.tries > 0 || self.hints > 0 || !self.accepted.is_empty()
    }
}

impl PageState {
    /// The challenge with this ID.
    pub fn challenge(&self, id: &str) -> Option<&Challenge> {
        match self.lesson.block(id) {
            Some(Block::Challenge(challenge)) => Some(challenge),
            _ => None,
        }
    }

    /// The solved challenges that the page judges again. The exercises of a laboratory's guide are
    /// judged on its terminal's run, so they are left out.
    pub fn marks(&self) -> impl Iterator<Item = (&str, &Attempt)> {
        let is_rechecked = !self.lesson.laboratory && !self.is_embedded;
        let attempts = self.work.attempts.iter();
        attempts.filter(move |(_, it)| is_rechecked && (it.solved || !it.accepted.is_empty()))
    }

    pub(super) fn rechecked(&mut self, id: &str, recheck: Recheck) {
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.recheck.get_or_insert(recheck);
        }
    }

    pub(super) fn answer(&mut self, id: String, answer: String) {
        let Some(Block::Predict(predict)) = self.lesson.block(&id) else {
            return;
        };
        let grade = predict.grade(&answer);
        if grade != Grade::NoNumber {
            self.work.revision += 1;
            (self.playback.pointing, self.playback.picked) = (None, None);
            if self.work.predictions.get(&id).is_none() {
                let right = grade == Grade::Right;
                self.work
                    .predictions
                    .insert(id, Prediction { answer, right });
            }
        }
    }

    pub(super) fn edit_attempt(&mut self, id: &str, text: String) {
        self.work.revision += 1;
        self.before_editing(id, &text);
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.failure = None;
            attempt.text = text;
        }
    }

    pub(super) fn restore_attempt(&mut self, id: &str) {
        self.work.revision += 1;
        self.before_replacing(id);
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.failure = None;
            attempt.text.clone_from(&attempt.start);
        }
    }

    pub(super) fn hint(&mut self, id: &str) {
        let most = self
            .challenge(id)
            .map_or(0, |challenge| challenge.hints.len());
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            self.work.revision += 1;
            attempt.hints = (attempt.hints + 1).min(most);
        }
    }

    /// Records the judge's output so far.
    pub(super) fn judging(&mut self, id: &str, lines: Vec<Sentence>) {
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.judging = Some(lines);
        }
    }

    /// Records the judge's final output and the verdict.
    pub(super) fn judged_program(&mut self, id: &str, lines: &[Sentence]) {
        self.work.revision += 1;
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.tries += 1;
        }
        let english: Vec<String> = lines.iter().map(Sentence::to_string).collect();
        let verdict = self
            .challenge(id)
            .map(|challenge| challenge.judged(&english));
        let chinese: Vec<&str> = lines.iter().map(Sentence::zh).collect();
        let printed = Sentence::new(english.join("\n"), chinese.join("\n"));
        let printed = vec![CommandOutput::Events(printed)];
        self.record_outcome(
            id,
            Outcome {
                verdict,
                commands: 0,
                printed,
            },
        );
    }

    /// Records an error in a program, at a 1-based line and column.
    pub(super) fn program_error(&mut self, id: &str, line: usize, column: usize, message: String) {
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            let start = byte_at(&attempt.text, line, column);
            self.work.revision += 1;
            attempt.tries += 1;
            attempt.judging = None;
            attempt.failure = Some(ParseFailure {
                span: start..start,
                message: message.into(),
            });
        }
    }

    fn record_outcome(&mut self, id: &str, outcome: Outcome) {
        if let Some(attempt) = self.work.attempts.get_mut(id) {
            attempt.judging = None;
            let solves = outcome.solves();
            let fingerprint = outcome.fingerprint();
            let submitted = attempt.submitted.clone().unwrap_or_default();
            // Show the sample solution when the challenge is first solved.
            attempt.compared |= solves && !attempt.solved;
            attempt.was_solved = attempt.solved;
            attempt.solved |= solves;
            if solves {
                attempt.accepted.clone_from(&submitted);
                attempt.recheck = Some(Recheck::Passes);
            }
            attempt.outcome = Some(outcome);
            self.keep_checked(id, &submitted, solves, fingerprint);
        }
    }
}

impl Session {
    /// The position of the lesson's own script at which a challenge starts.
    pub fn start_of(&self, challenge: &Challenge) -> usize {
        match &challenge.from {
            StartingPoint::Start => 0,
            StartingPoint::Cell(id) => self.end_of(id),
            StartingPoint::Here => {
                let before = self
                    .page_state
                    .lesson
                    .cells()
                    .take_while(|cell| cell.line < challenge.line);
                before.last().map_or(0, |cell| self.end_of(&cell.id))
            }
        }
    }

    /// Starts an attempt. Commands are judged here, in the background if that takes long. A program is judged in a worker.
    pub(super) fn try_challenge(&mut self, id: &str) {
        self.page_state.work.revision += 1;
        self.page_state.clear_selection();
        let world_type = self.world_type();
        let Some(attempt) = self.page_state.work.attempts.get_mut(id) else {
            return;
        };
        attempt.failure = None;
        attempt.stopped = false;
        attempt.outcome = None;
        attempt.submitted = Some(attempt.text.clone());
        let challenge = match self.page_state.lesson.block(id) {
            Some(Block::Challenge(challenge))
                if matches!(challenge.work, ChallengeKind::Commands { .. }) =>
            {
                challenge.clone()
            }
            _ => {
                attempt.judging = Some(Vec::new());
                return;
            }
        };
        let commands = match common_prefix::commands(world_type, &attempt.text) {
            Ok(commands) => commands,
            Err(failure) => {
                attempt.failure = Some(failure);
                return;
            }
        };
        if let Some(command) = world_type.first_over_budget(&challenge, &commands) {
            let span = world_type.commands(&attempt.text)[command].clone();
            let message = ATTEMPT_TOO_LONG.into();
            attempt.failure = Some(ParseFailure { span, message });
            return;
        }
        attempt.judging = Some(Vec::new());
        let task = Task::Cell(id.to_owned(), attempt.text.clone());
        let mut player = self.player.clone();
        player.switch(0);
        player.seek(self.start_of(&challenge));
        let run = AttemptRun::new(self.page_state.lesson.clone(), challenge, commands, player);
        self.start_run(task, PendingWork::Attempt(Box::new(run)));
    }

    /// Records that the answer in the editor has won in the picture. That adds no run, since the figure shows it.
    pub(crate) fn accept(&mut self, id: &str, verdict: Verdict) {
        let (world_type, state) = (self.world_type(), &mut self.page_state);
        let attempt = state.work.attempts.get_mut(id).expect("it has been judged");
        attempt.tries += 1;
        attempt.submitted = Some(attempt.text.clone());
        let was_compared = attempt.compared;
        let outcome = Outcome {
            verdict: Some(verdict),
            commands: world_type.commands(&attempt.text).len(),
            printed: Vec::new(),
        };
        state.work.revision += 1;
        state.record_outcome(id, outcome);
        // You have typed no commands to compare the solution with.
        state
            .work
            .attempts
            .get_mut(id)
            .expect("it is there")
            .compared = was_compared;
        state.note_done();
    }

    /// Shows the result of an attempt whose run has ended. There is none if it was stopped, or if the judge gave up.
    pub(super) fn end_attempt(&mut self, id: &str, played: Option<Played>, was_stopped: bool) {
        let Some(attempt) = self.page_state.work.attempts.get_mut(id) else {
            return;
        };
        (attempt.judging, attempt.stopped) = (None, was_stopped);
        let Some(played) = played else {
            let (span, message) = (0..0, ATTEMPT_TOO_LONG.into());
            attempt.failure = (!was_stopped).then_some(ParseFailure { span, message });
            return;
        };
        self.player = played.player;
        self.page_state.work.revision += 1;
        if played.verdict.is_none() {
            self.page_state.working = Some(id.to_owned());
        } else {
            attempt.tries += 1;
            if let branch @ 1.. = self.player.current() {
                // If the name is taken, this branch keeps its default name.
                let name = format!("{id} {}", attempt.tries);
                self.player.rename(branch, &name);
            }
        }
        let outcome = Outcome {
            verdict: played.verdict,
            commands: played.commands,
            printed: played.printed,
        };
        self.page_state.record_outcome(id, outcome);
    }
}

/// The byte offset of a 1-based line and column, clamped to the end of the line or text.
fn byte_at(text: &str, line: usize, column: usize) -> usize {
    let start: usize = text
        .split_inclusive('\n')
        .take(line.saturating_sub(1))
        .map(str::len)
        .sum();
    let rest = text[start..].lines().next().unwrap_or_default();
    start
        + rest
            .char_indices()
            .nth(column.saturating_sub(1))
            .map_or(rest.len(), |(at, _)| at)
}
