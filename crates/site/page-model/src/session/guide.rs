//! The state of a laboratory's guide. Its tour and exercises run on the learner's own world, in whatever state that is.
//!
//! Both name a step of the log after their cell, so the run itself records which exercise is in progress, even after an
//! undo or a reload.

use std::collections::VecDeque;
use std::rc::Rc;

use lesson::{
    AnyCommand, Block, Challenge, Focus, Lesson, Prose, SavedAttempt, StartingPoint, Verdict,
    numbered_anchor,
};

use super::sections::{Section, button_of, sections};
use super::{Clock, Session, goals_at_start};

/// Real milliseconds for which the stage shows the result of a command, or a brief phase.
const HOLD_MS: u32 = 1_000;
/// Real and simulated milliseconds between the other frames.
const FRAME_MS: u32 = 200;
/// The most frames after one command.
const FRAMES_MAX: usize = 40;

/// The guide's part of the page's state.
#[derive(Clone, Debug)]
pub struct Guide {
    /// The sections of the guide, in lesson order.
    pub sections: Rc<[Section]>,
    /// The selected section. Until one is selected, the guide follows the run.
    pub chosen: Option<usize>,
    /// The step of the tour that is being played.
    pub playing: Option<TourStep>,
    /// The number of commands that the last step ran first, to set the world up.
    pub prepared: usize,
    /// The exercise that is in progress.
    pub judged: Option<ExerciseVerdict>,
}

/// A step of the tour in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TourStep {
    /// The id of its cell.
    pub cell: String,
    /// Real milliseconds until [`GuideMessage::Advance`] is due.
    pub delay_ms: u32,
    /// The positions in the script of the commands that are left.
    left: VecDeque<usize>,
    /// The frames since the last command.
    frames: usize,
    /// The branch and position after its last frame. If the learner has moved away from there, the step is abandoned.
    position: (usize, usize),
}

/// The verdict on the exercise in progress.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExerciseVerdict {
    /// The id of its challenge.
    pub id: String,
    /// The verdict on the state at the current position.
    pub verdict: Verdict,
}

/// A message for the guide.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum GuideMessage {
    /// Show a section.
    Show(usize),
    /// Show the section with the block or heading of this id.
    Find(String),
    /// Play the cell of this id.
    Play(String),
    /// Show the next frame of the tour step.
    Advance,
    /// Set up the exercise of this id.
    Start(String),
    /// The run has moved: judge the exercise in progress.
    Judge,
}

impl Guide {
    pub(super) fn new(lesson: &Lesson) -> Guide {
        Guide {
            sections: sections(lesson).into(),
            chosen: None,
            playing: None,
            prepared: 0,
            judged: None,
        }
    }

    /// The section with the block or heading of an id.
    fn section_of(&self, lesson: &Lesson, id: &str) -> Option<usize> {
        let at = lesson.blocks.iter().position(|block| match block {
            Block::Prose(Prose::Heading { id: own, .. }) => {
                own == id || numbered_anchor(&lesson.blocks, own).is_some_and(|it| it == id)
            }
            block => block.id() == Some(id),
        })?;
        self.sections.iter().position(|it| it.blocks.contains(&at))
    }

    /// The section that discusses the result of a cell: the next one if a button plays the cell, otherwise its own.
    #[must_use]
    pub fn section_after(&self, lesson: &Lesson, cell: &str) -> Option<usize> {
        let mut buttons = lesson.blocks.iter().filter_map(button_of);
        let has_button = buttons.any(|(id, _)| id == cell);
        let section = self.section_of(lesson, cell)? + usize::from(has_button);
        Some(section.min(self.sections.len() - 1))
    }
}

impl Session {
    pub(super) fn guide(&mut self, message: GuideMessage) {
        let (guide, lesson) = (&mut self.page_state.terminal.guide, &self.page_state.lesson);
        match message {
            GuideMessage::Show(section) => (guide.chosen, guide.prepared) = (Some(section), 0),
            GuideMessage::Find(id) => guide.chosen = guide.section_of(lesson, &id).or(guide.chosen),
            GuideMessage::Play(cell) if guide.playing.is_none() => self.play_step(cell),
            GuideMessage::Play(_) => {}
            GuideMessage::Advance => self.advance_step(),
            GuideMessage::Start(id) => self.start_exercise(&id),
            GuideMessage::Judge => self.judge_exercise(),
        }
    }

    fn position(&self) -> (usize, usize) {
        (self.player.current(), self.player.position())
    }

    /// The positions of a cell's commands in the script.
    fn scripted(&self, cell: &str) -> std::ops::Range<usize> {
        let script = &self.script;
        let step = script.branch().step_named(cell);
        step.map_or(0..0, |step| script.branch().step_range(step))
    }

    fn scripted_commands(&self, cell: &str) -> Vec<AnyCommand> {
        let entries = self.script.branch().log().range(self.scripted(cell));
        entries.map(|entry| entry.command().boxed()).collect()
    }

    /// Runs commands as a step named after a cell. The clock waits for the learner's next command.
    fn run_for_guide(&mut self, cell: &str, commands: Vec<AnyCommand>) {
        self.stop();
        self.page_state.hold_clock();
        self.player.run(cell, commands);
        self.page_state.work.revision += 1;
        self.page_state.terminal.guide.chosen = self
            .page_state
            .terminal
            .guide
            .section_of(&self.page_state.lesson, cell);
        self.page_state.terminal.guide.playing = None;
        self.judge_exercise();
    }

    /// Sets the world up for a step, and runs the step's first command.
    fn play_step(&mut self, cell: String) {
        self.stop();
        let (range, step) = (self.scripted(&cell), self.scripted_commands(&cell));
        let scripted = self.script.world_at(0, range.start);
        let mut commands = self.player.world().preparation(&*scripted, step.clone());
        self.page_state.terminal.guide.prepared = commands.len();
        commands.extend(step.into_iter().take(1));
        self.run_for_guide(&cell, commands);
        self.page_state.terminal.guide.playing = Some(TourStep {
            cell,
            delay_ms: HOLD_MS,
            left: range.skip(1).collect(),
            frames: 0,
            position: self.position(),
        });
    }

    /// Shows the next frame of the last command's effects, or runs the next command, or ends the step.
    fn advance_step(&mut self) {
        let playing = self.page_state.terminal.guide.playing.take();
        let is_disturbed = self.background_run.is_some()
            || matches!(self.page_state.playback.clock, Clock::Running(_));
        let Some(mut playing) =
            playing.filter(|it| it.position == self.position() && !is_disturbed)
        else {
            return;
        };
        let frame = self.player.world().frame_ms(FRAME_MS.into());
        if let Some(ms) = frame.filter(|_| playing.frames < FRAMES_MAX) {
            self.log_idle(ms);
            playing.frames += 1;
            playing.delay_ms = if ms < FRAME_MS.into() {
                HOLD_MS
            } else {
                FRAME_MS
            };
        } else if let Some(next) = playing.left.pop_front() {
            self.player
                .act(self.script.branch().log()[next].command().boxed());
            self.page_state.work.revision += 1;
            playing.frames = 0;
            playing.delay_ms = if playing.left.is_empty() {
                FRAME_MS
            } else {
                HOLD_MS
            };
        } else {
            let (guide, lesson) = (&mut self.page_state.terminal.guide, &self.page_state.lesson);
            if guide.chosen == guide.section_of(lesson, &playing.cell) {
                guide.chosen = guide.section_after(lesson, &playing.cell);
            }
            return;
        }
        playing.position = self.position();
        self.page_state.terminal.guide.playing = Some(playing);
    }

    fn start_exercise(&mut self, id: &str) {
        let Some(StartingPoint::Cell(cell)) =
            self.page_state.challenge(id).map(|it| it.from.clone())
        else {
            return;
        };
        if let Some(attempt) = self.page_state.work.attempts.get_mut(id) {
            attempt.tries += 1;
        }
        self.page_state.terminal.guide.prepared = 0;
        self.run_for_guide(&cell, self.scripted_commands(&cell));
    }

    /// The exercise whose cell the guide ran last, and the position after that cell.
    fn exercise(&self) -> Option<(&Challenge, usize)> {
        let (branch, position) = (self.player.branch(), self.player.position());
        let begun = &branch.steps()[..branch.steps_begun(position)];
        let is_cell = |name: &str| {
            self.page_state
                .work
                .cells
                .iter()
                .any(|cell| cell.id == name)
        };
        let step = begun.iter().rposition(|step| is_cell(&step.name))?;
        let from = StartingPoint::Cell(begun[step].name.clone());
        let challenge = self
            .page_state
            .lesson
            .blocks
            .iter()
            .find_map(|block| match block {
                Block::Challenge(challenge) if challenge.from == from => Some(challenge),
                _ => None,
            })?;
        Some((challenge, branch.step_range(step).end)).filter(|(_, start)| *start <= position)
    }

    /// The commands since the setup of the exercise in progress, as a script. Refused ones changed nothing and are left out.
    fn exercise_run(&self) -> Option<String> {
        let (_, start) = self.exercise()?;
        let mut run = String::new();
        for at in start..self.player.position() {
            let entry = &self.player.branch().log()[at];
            if !entry.is_refused() {
                if self.is_idle(at + 1) {
                    run.push_str(SavedAttempt::CLOCK_MARK);
                }
                run.push_str(&format!("{}\n", entry.command()));
            }
        }
        Some(run)
    }

    /// Judges the state on the stage.
    fn judge_exercise(&mut self) {
        let judged = self.exercise().and_then(|(challenge, position)| {
            let start = self.player.branch().world_at(position);
            let wording = self
                .staging()
                .of(&challenge.id)
                .map_or(&[][..], Focus::wording);
            let first = goals_at_start(challenge, &start, wording);
            let now = self.judge_state(challenge, (position, start), wording)?;
            let (id, verdict) = (challenge.id.clone(), now.verdict);
            Some((ExerciseVerdict { id, verdict }, [first, now.goals]))
        });
        let (judged, goals) = judged.unzip();
        self.page_state.terminal.exercise_goals = goals.unwrap_or_default();
        let solved = judged.as_ref().filter(|judged| judged.verdict.solved);
        // The clock runs on after a repair, so the run is recorded only at the moment that it becomes a solution.
        let before = self.page_state.terminal.guide.judged.as_ref();
        let solved =
            solved.filter(|now| !before.is_some_and(|it| it.id == now.id && it.verdict.solved));
        if let Some(judged) = solved
            && let Some(run) = self.exercise_run()
            && let Some(attempt) = self.page_state.work.attempts.get_mut(&judged.id)
        {
            self.page_state.work.revision += u64::from(!attempt.solved || attempt.accepted != run);
            attempt.accepted = run;
            attempt.solved = true;
            attempt.tries = attempt.tries.max(1);
        }
        self.page_state.terminal.guide.judged = judged;
    }
}
