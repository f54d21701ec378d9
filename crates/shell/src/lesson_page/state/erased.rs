//! A [`State`](super::State) without its world's type. The page's logic is written for these two views, so it is compiled once.
//!
//! A method without docs is that of `State`.

use std::rc::Rc;

use lesson::Lesson;
use lesson::internal::{AnyPlayer, AnyWorld, WorldType};

use super::{Clock, NotebookState, PrefixCache, QueuedAction, RunDriver, Task};
use crate::lesson_page::script::AnyScript;

/// The fields of a state, for reading.
pub(crate) struct StateRef<'a> {
    pub(crate) notebook_state: &'a NotebookState,
    pub(crate) player: &'a AnyPlayer,
    pub(super) script: &'a AnyScript,
    /// The task of the background run.
    pub(crate) task: Option<&'a Task>,
    pub(super) queue: &'a [QueuedAction],
    pub(super) prefix_cache: &'a PrefixCache,
}

/// The fields of a state, for changing.
pub(super) struct StateMut<'a> {
    pub notebook_state: &'a mut NotebookState,
    pub player: &'a mut AnyPlayer,
    pub script: &'a mut AnyScript,
    pub background_run: &'a mut Option<RunDriver>,
    pub queue: &'a mut Vec<QueuedAction>,
    pub prefix_cache: &'a mut PrefixCache,
}

impl StateMut<'_> {
    pub(super) fn read(&self) -> StateRef<'_> {
        StateRef {
            notebook_state: self.notebook_state,
            player: self.player,
            script: self.script,
            task: self
                .background_run
                .as_ref()
                .map(|background| &background.task),
            queue: self.queue,
            prefix_cache: self.prefix_cache,
        }
    }

    pub(super) fn world_type(&self) -> &'static dyn WorldType {
        self.player.world_type()
    }

    /// Takes a new notebook state and a player at the script's start to the lesson's initial state.
    pub(super) fn begin(&mut self) {
        self.player.next_step();
        if self.notebook_state.lesson.laboratory && self.world_type().idle(1).is_some() {
            self.notebook_state.clock = Clock::Held;
        }
        self.note_reached();
        self.refresh_prefix();
    }

    /// Returns to the initial state of a lesson, whose script is the current one. Returns the
    /// previous notebook state.
    pub(super) fn reset(&mut self, lesson: Rc<Lesson>) -> NotebookState {
        let mut old = std::mem::replace(self.notebook_state, NotebookState::new(lesson));
        self.notebook_state.history = std::mem::take(&mut old.history);
        *self.player = self.script.run().clone();
        *self.background_run = None;
        self.queue.clear();
        *self.prefix_cache = PrefixCache::default();
        self.begin();
        old
    }
}

impl StateRef<'_> {
    pub(crate) fn step(&self) -> (usize, usize) {
        let branch = self.player.branch();
        let begun = branch.steps()[..branch.steps_begun(self.player.position())]
            .iter()
            .rev();
        let here = begun
            .filter_map(|step| {
                self.notebook_state
                    .lesson
                    .cells()
                    .position(|cell| cell.id == step.name)
            })
            .next();
        (
            here.map_or(0, |cell| cell + 1),
            self.notebook_state.lesson.cells().count(),
        )
    }

    pub(crate) fn neighbour(&self) -> Option<(usize, usize, AnyWorld)> {
        let branch = self.notebook_state.beside?;
        let position = self
            .player
            .position()
            .min(self.player.branches()[branch].len());
        Some((branch, position, self.player.world_at(branch, position)))
    }

    pub(crate) fn difference(&self) -> Option<usize> {
        self.player
            .first_difference(self.player.current(), self.notebook_state.beside?)
    }

    pub(crate) fn consequence(&self) -> Option<usize> {
        self.player
            .first_consequence(self.player.current(), self.notebook_state.beside?)
    }

    /// The seed of the run on the stage.
    pub(crate) fn seed(&self) -> u64 {
        self.player
            .branch()
            .seed()
            .unwrap_or(self.notebook_state.lesson.seed)
    }

    /// The end of what has run: in a lesson's own run, of the furthest cell that has. Later cells would answer its questions.
    pub(crate) fn reached(&self) -> usize {
        if self.player.current() != 0
            || self.notebook_state.is_embedded
            || self.notebook_state.lesson.laboratory
        {
            return self.player.len();
        }
        let branch = self.player.branch();
        let position = self.player.position();
        let has_run = |step: &usize| {
            let step = &branch.steps()[*step];
            let cell = self
                .notebook_state
                .cells
                .iter()
                .find(|cell| cell.id == step.name);
            step.start < position || cell.is_none_or(|cell| cell.reached)
        };
        let last = (0..branch.steps().len()).rfind(has_run);
        last.map_or(0, |step| branch.step_range(step).end)
    }

    /// The line to save for a command whose file does not fit; `None` if the command was refused.
    pub(crate) fn with_unsaved_file(&self, line: &str) -> Option<String> {
        let branches = self.player.branches().iter();
        let entries = branches.flat_map(|branch| branch.log().iter());
        let mut refused = entries.filter(|entry| entry.is_refused());
        let is_refused = refused.any(|entry| entry.command().to_string() == line);
        let unsaved = self.player.world_type().with_unsaved_file(line);
        unsaved.filter(|_| !is_refused)
    }

    pub(crate) fn step_ends(&self) -> Vec<usize> {
        let branch = self.player.branch();
        (0..branch.steps().len())
            .map(|step| branch.step_range(step).end)
            .collect()
    }
}
