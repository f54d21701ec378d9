//! Determines where the run on the stage came from, so that the page can tell the learner.

use lesson::{Block, Cell, ChallengeKind, DynEntry};

use super::{EARLIER, Session};

/// The origin of the run on the stage, at the current position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum RunOrigin {
    /// The lesson's.
    Lesson,
    /// The starting state of the challenge that the learner is working on.
    Start(String),
    /// An attempt at a challenge.
    Try(String),
    /// A shared run.
    Shared,
    /// The lesson's run as it was when the learner saved their work.
    Earlier,
    /// The learner's own, which diverges from the lesson's after this many commands.
    Own(usize),
}

/// The name of the step that a link adds.
pub(super) const SHARED: &str = "shared";

impl Session {
    /// Whether a link has brought some of a playground's run.
    pub fn goes_on_from_link(&self) -> bool {
        self.player.branch().step_named(SHARED).is_some()
    }

    /// The origin of the run on the stage.
    pub fn whose(&self) -> RunOrigin {
        let (branch, position) = (self.player.branch(), self.player.position());
        if let Some(id) = self
            .page_state
            .working
            .as_ref()
            .filter(|id| self.is_at_start_of(id))
        {
            return RunOrigin::Start(id.clone());
        }
        let tried = self.page_state.work.attempts.iter().find_map(|(id, _)| {
            let number = branch.name().strip_prefix(id)?.strip_prefix(' ')?;
            number.parse::<usize>().ok().map(|_| id.to_string())
        });
        // In the work of earlier releases an action may extend an attempt, and what follows was not judged.
        let is_judged = |id: &String| self.range_of(id).is_some_and(|it| position <= it.end);
        if let Some(id) = tried.filter(is_judged) {
            return RunOrigin::Try(id);
        }
        // A lesson may have a cell of that name.
        if branch.step_named(SHARED).is_some() && self.end_of(SHARED) == 0 {
            return RunOrigin::Shared;
        }
        if branch.name().starts_with(EARLIER) {
            return RunOrigin::Earlier;
        }
        let left = self.fork_position();
        match position > left {
            true => RunOrigin::Own(left),
            false => RunOrigin::Lesson,
        }
    }

    /// Whether a cell is the one that the stage shows, and an action on the picture came before it.
    pub fn follows_action(&self, cell: usize) -> bool {
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(self.player.position())];
        let Some((latest, earlier)) = begun.split_last() else {
            return false;
        };
        !self.page_state.lesson.laboratory
            && latest.name == self.page_state.work.cells[cell].id
            && earlier.iter().any(|step| step.name.is_empty())
            && matches!(self.whose(), RunOrigin::Own(_))
    }

    /// The number of leading commands that the current run shares with the lesson's.
    fn fork_position(&self) -> usize {
        if self.player.branch().seed().is_some() {
            return 0;
        }
        let log = self.player.branch().log().iter();
        let same = |(entry, script): &(&dyn DynEntry, &dyn DynEntry)| {
            entry.is_shared_with(*script) || entry.command() == script.command()
        };
        log.zip(self.script.branch().log().iter())
            .take_while(same)
            .count()
    }

    /// The position of the lesson's run after a cell; 0 if it has none of that name.
    pub fn end_of(&self, cell: &str) -> usize {
        let script = &self.player.branches()[0];
        script
            .step_named(cell)
            .filter(|_| !cell.is_empty())
            .map_or(0, |step| script.step_range(step).end)
    }

    /// The last of the lesson's cells above a block; empty if there is none.
    pub(crate) fn cell_above(&self, id: &str) -> &str {
        let blocks = self.page_state.lesson.blocks.iter();
        let above = blocks.take_while(|block| block.id() != Some(id));
        let cells = above.filter_map(|block| match block {
            Block::Cell(Cell { id, .. }) => Some(id.as_str()),
            _ => None,
        });
        cells.last().unwrap_or_default()
    }

    fn is_at_start_of(&self, id: &str) -> bool {
        let start = self
            .page_state
            .challenge(id)
            .map(|challenge| self.start_of(challenge));
        self.player.current() == 0 && start == Some(self.player.position())
    }

    /// Returns to the lesson's run, at the position where it was left.
    pub(super) fn back_to_lesson(&mut self) {
        let at = match self.whose() {
            RunOrigin::Start(id) | RunOrigin::Try(id) => self.end_before(&id),
            RunOrigin::Lesson | RunOrigin::Shared | RunOrigin::Own(_) => self.fork_position(),
            RunOrigin::Earlier => self.fork_position().min(self.player.position()),
        };
        self.page_state.working = None;
        self.player.switch(0);
        self.player.seek(at.min(self.player.len()));
    }

    /// Undoes the newest run if it is an attempt and on the stage, and returns whether it was. An attempt is several edits, and
    /// may have started far from the learner's place in the lesson.
    pub(super) fn undo_attempt(&mut self) -> bool {
        let branch = self.player.current();
        let RunOrigin::Try(id) = self.whose() else {
            return false;
        };
        if branch == 0 || self.player.branches().count() > branch + 1 {
            return false;
        }
        while self.player.current() == branch && self.player.undo() {}
        if self.player.branches().count() == branch && self.player.current() == 0 {
            let at = self.end_before(&id);
            self.player.seek(at.min(self.player.len()));
        }
        true
    }

    /// Returns to the lesson's run if the stage shows an attempt or a run that continues one, so that no cell runs on top of it.
    pub(super) fn leave_attempt(&mut self) {
        let branch = self.player.branch();
        let mut ids = self.page_state.work.attempts.iter().map(|(id, _)| id);
        if branch.seed().is_some() || ids.any(|id| branch.step_named(id).is_some()) {
            self.player.switch(0);
            self.page_state.playback.beside =
                self.page_state.playback.beside.filter(|&other| other != 0);
        }
        self.page_state.working = None;
    }

    /// Returns to the moment of the lesson's run that a prediction is about.
    pub(super) fn show_question(&mut self, id: &str) {
        if let Some(Block::Predict(_)) = self.page_state.lesson.block(id) {
            self.player.switch(0);
            self.player.seek(self.end_before(id));
            self.page_state.playback.beside = None;
        }
    }

    /// The position of the lesson's run after the last cell above a block.
    fn end_before(&self, id: &str) -> usize {
        self.end_of(self.cell_above(id))
    }

    /// Shows a challenge's starting state when the learner starts working on it, unless the stage shows an attempt at
    /// it.
    pub(super) fn work_on(&mut self, id: &str) {
        let is_new = self.page_state.working.as_deref() != Some(id);
        let Some(challenge) = self.page_state.challenge(id).filter(|_| is_new).cloned() else {
            return;
        };
        if self.background_run.is_some() || matches!(challenge.work, ChallengeKind::Program { .. })
        {
            return;
        }
        self.page_state.working = Some(id.to_string());
        if self.whose() != RunOrigin::Try(id.to_string()) {
            let start = self.start_of(&challenge);
            self.player.switch(0);
            self.player.seek(start);
        }
    }
}
