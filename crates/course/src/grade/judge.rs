//! Judges saved work's answer to one challenge, by the same rules as the page.

use labs::worlds::{self, Task};
use lesson::exercise::{self, Outcome};
use lesson::{
    Challenge, ChallengeKind, Entry, Lesson, MAX_ATTEMPT_COST, SavedAttempt, SavedWork,
    StartingPoint, Verdict, World, parse_script,
};

use super::Mark;
use super::report::shortened;

/// The cost limit of an exercise. The page has none, since it judges a run that has already been played. This allows for two
/// days on the playground's clock.
const MAX_EXERCISE_COST: u64 = 10 * MAX_ATTEMPT_COST;

/// A mark, and a note if it may surprise the teacher or the student.
pub(super) type Judgement = (Mark, Option<String>);

pub(super) fn mark(lesson: &Lesson, challenge: &Challenge, saved_work: &SavedWork) -> Judgement {
    let work = Work {
        lesson,
        challenge,
        saved_work,
    };
    let no_world = || {
        (
            Mark::Failed,
            Some(format!("there is no world `{}`", lesson.world)),
        )
    };
    worlds::visit(&lesson.world, work).unwrap_or_else(no_world)
}

struct Work<'a> {
    lesson: &'a Lesson,
    challenge: &'a Challenge,
    saved_work: &'a SavedWork,
}

/// Why an answer earns nothing.
enum Rejection {
    /// With the reason.
    Wrong(String),
    /// The answer may be right. With the judge's reason.
    NotJudged(String),
    OverBudget,
    /// A cell or a probe of the lesson does not parse.
    BrokenLesson,
}

impl Task for Work<'_> {
    type Output = Judgement;

    fn run<W: World>(self) -> Self::Output {
        let id = &self.challenge.id;
        let attempt = self.saved_work.attempts.iter().find(|it| it.id == *id);
        let mut rejections = Vec::new();
        for answer in attempt.map(|it| self.answers::<W>(it)).unwrap_or_default() {
            let is_accepted = attempt.is_some_and(|it| it.accepted == answer);
            match self.judge::<W>(&answer, is_accepted) {
                Ok(note) => return (Mark::Solved, note),
                Err(why) => rejections.push(why),
            }
        }
        let is_claimed = is_claimed(self.saved_work, id);
        let Some((first, later)) = rejections.split_first() else {
            let note = "marked as solved, but the file has no answer";
            return (Mark::Unanswered, is_claimed.then(|| note.to_owned()));
        };
        let mut notes = Vec::new();
        if is_claimed {
            notes.push(lost_mark_note(
                self.lesson,
                self.saved_work,
                &first.reason(),
            ));
        } else if !matches!(first, Rejection::Wrong(_)) {
            notes.push(first.reason());
        }
        if let Some(draft @ Rejection::NotJudged(_)) = later.first()
            && !matches!(first, Rejection::NotJudged(_))
        {
            notes.push(format!("its later draft: {}", draft.reason()));
        }
        (Mark::Failed, (!notes.is_empty()).then(|| notes.join("; ")))
    }
}

impl Rejection {
    fn reason(&self) -> String {
        match self {
            Rejection::Wrong(why) => why.clone(),
            Rejection::NotJudged(why) => format!("{why} Grade it by hand."),
            Rejection::OverBudget => "over budget: the answer takes too long to judge".to_owned(),
            Rejection::BrokenLesson => "the lesson has an error; run `lockstep check`".to_owned(),
        }
    }
}

/// Whether a file says that the page accepted an answer to a challenge.
pub(super) fn is_claimed(saved_work: &SavedWork, id: &String) -> bool {
    let mut attempts = saved_work
        .attempts
        .iter()
        .filter(|attempt| attempt.id == *id);
    attempts.any(|attempt| attempt.solved || !attempt.accepted.is_empty())
        || saved_work.reached.contains(id)
}

/// The note on an answer that the page accepted, and that earns nothing now.
pub(super) fn lost_mark_note(lesson: &Lesson, saved_work: &SavedWork, reason: &str) -> String {
    let version = if saved_work.version == lesson.version {
        ""
    } else {
        " in another version of the lesson"
    };
    format!(
        "marked as solved{version}: the page had accepted it, but it does not pass now: {reason}"
    )
}

impl Work<'_> {
    /// The answer that the page accepted, then the latest draft, which is all that files from earlier releases have.
    fn answers<W: World>(&self, attempt: &SavedAttempt) -> Vec<String> {
        let mut answers = vec![attempt.accepted.clone(), attempt.text.clone()];
        // An exercise is answered in the terminal. In earlier releases it had a text like any other challenge.
        if self.lesson.laboratory {
            answers.extend(self.latest_run::<W>());
        }
        answers.retain(|answer| !answer.trim().is_empty());
        answers.dedup();
        answers
    }

    /// An answer that earns its mark may have a note.
    fn judge<W: World>(
        &self,
        answer: &str,
        is_accepted: bool,
    ) -> Result<Option<String>, Rejection> {
        // The judges limit a program's operations themselves.
        if let Some(name) = exercise::name_of(self.challenge) {
            let report = worlds::judge_exercise(name, answer);
            let texts = [&report.headline].into_iter().chain(report.details.first());
            let texts: Vec<String> = texts.map(|text| shortened(text.en())).collect();
            return match report.outcome {
                Outcome::Passed => Ok(None),
                _ if is_accepted && report.has_reached_long_runs => Ok(Some(format!(
                    "keeps its mark: the page had accepted it, and only the long runs do not: {}",
                    texts.join(" ")
                ))),
                Outcome::NotJudged => Err(Rejection::NotJudged(texts.join(" "))),
                _ => Err(Rejection::Wrong(texts.join(" "))),
            };
        }
        let wrong = |why: &str| Rejection::Wrong(shortened(why));
        let verdict = if let ChallengeKind::Program { .. } = self.challenge.work {
            let lines = worlds::judge(answer).map_err(|error| wrong(&error.message))?;
            Ok(self.challenge.judged(&lines))
        } else {
            let commands = parse_script::<W>(answer).map_err(|error| wrong(&error.to_string()))?;
            if self.is_over_budget::<W>(&commands) {
                return Err(Rejection::OverBudget);
            }
            match self.lesson.laboratory {
                true => self.judge_exercise::<W>(answer, commands),
                false => self.challenge.attempt::<W>(self.lesson, &commands),
            }
        };
        let verdict = verdict.map_err(|_| Rejection::BrokenLesson)?;
        if verdict.solved {
            return Ok(None);
        }
        Err(wrong(&self.unmet(&verdict)))
    }

    /// Why a verdict is negative, in the lesson's words if it has any.
    fn unmet(&self, verdict: &Verdict) -> String {
        let Some(at) = self.challenge.first_unmet(verdict) else {
            return "it uses too many commands".to_owned();
        };
        let miss = lesson::prose::plain_all(&self.challenge.conditions[at].miss);
        format!("it misses condition {}. {miss}", at + 1)
            .trim_end()
            .to_owned()
    }

    fn is_over_budget<W: World>(&self, commands: &[W::Command]) -> bool {
        match self.lesson.laboratory {
            true => commands.iter().map(W::cost).fold(0, u64::saturating_add) > MAX_EXERCISE_COST,
            false => self.challenge.first_over_budget::<W>(commands).is_some(),
        }
    }

    /// Judges a guide's exercise by the state that its run reaches. As on the page, the clock's waits and refused commands do
    /// not count as the student's commands.
    fn judge_exercise<W: World>(
        &self,
        run: &str,
        commands: Vec<W::Command>,
    ) -> Result<Verdict, lesson::ScriptError> {
        let start: W = self.challenge.world(self.lesson, self.lesson.seed)?;
        let (mut world, mut log) = (start.clone(), Vec::new());
        for (command, at) in commands.into_iter().zip(W::commands(run)) {
            let is_marked = run[..at.start].ends_with(SavedAttempt::CLOCK_MARK);
            let is_clock = is_marked && W::idle_ms(&command).is_some();
            let outcome = world.apply(&command);
            if outcome.is_ok() && !is_clock {
                log.push(Entry { command, outcome });
            }
        }
        self.challenge.judge_state(start, world, log)
    }

    /// The draft of an exercise: what follows its last setup on the saved branch, up to the guide's next cell.
    fn latest_run<W: World>(&self) -> Option<String> {
        let StartingPoint::Cell(setup) = &self.challenge.from else {
            return None;
        };
        let commands = current_branch::<W>(self.saved_work)?;
        let start = commands.iter().rposition(|(step, _)| step == setup)? + 1;
        let is_own = |(step, _): &&(&str, &str)| self.lesson.cells().all(|cell| cell.id != *step);
        let line = |&(step, command): &(&str, &str)| match step {
            page_model::IDLE => format!("{}{command}\n", SavedAttempt::CLOCK_MARK),
            _ => format!("{command}\n"),
        };
        Some(
            commands[start..]
                .iter()
                .take_while(is_own)
                .map(line)
                .collect(),
        )
    }
}

/// Each command on saved work's current branch, with the name of its step. A fork holds only what follows its fork point.
fn current_branch<W: World>(saved_work: &SavedWork) -> Option<Vec<(&str, &str)>> {
    let mut at = saved_work.branch;
    let mut lineage = vec![saved_work.branches.get(at)?];
    while let Some(fork) = saved_work.branches[at].from.filter(|fork| fork.branch < at) {
        at = fork.branch;
        lineage.push(&saved_work.branches[at]);
    }
    let mut commands = Vec::new();
    for branch in lineage.into_iter().rev() {
        commands.truncate(branch.from.map_or(0, |fork| fork.position));
        for step in &branch.steps {
            let ranges = W::commands(&step.script).into_iter();
            commands.extend(ranges.map(|at| (step.name.as_str(), &step.script[at])));
        }
    }
    Some(commands)
}
