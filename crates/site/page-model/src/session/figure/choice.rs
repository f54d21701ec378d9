//! Decides which figure belongs beside the text. `None` stands for the learner's own run, where they left it.

use lesson::experiment::PLOT_SUFFIX;
use lesson::{Block, ChallengeKind};

use super::plan::first_frame;
use super::{Figure, Moment};
use crate::session::runs::is_same_variant;
use crate::session::{CellState, EARLIER, Origin, RunOrigin, Session, Status, VerdictSubject};

/// Where the reader is.
#[derive(Clone, Debug, PartialEq)]
pub struct ReadingPlace {
    /// The block at the reading line, or the open question that holds the stage back.
    pub block: String,
    /// Whether that is a cell, and the reader has got only as far as its heading or its listing.
    pub is_ahead: bool,
    /// The IDs of the blocks on the screen, one per line.
    pub visible: String,
    /// Whether the block has changed since the stage last moved.
    pub has_moved: bool,
}

impl Session {
    /// The moment of a place's block that the stage shows; `None` if it keeps the figure that is
    /// `shown`. `is_touched` says whether the learner has put that there.
    pub(crate) fn choose(
        &self,
        place: &ReadingPlace,
        shown: Option<&Figure>,
        is_touched: bool,
    ) -> Option<Moment> {
        let home = Figure::of(&self.home(), Moment::After);
        let staged = shown.unwrap_or(&home);
        let is_task = matches!(
            self.page_state.lesson.block(&place.block),
            Some(Block::Predict(_) | Block::Challenge(_))
        );
        let moment = if is_task || place.is_ahead && self.continues_picture(&place.block) {
            Moment::Before
        } else {
            Moment::After
        };
        let is_passed =
            (self.rank(&staged.block), staged.moment) < (self.rank(&place.block), moment);
        let is_visible = place.visible.lines().any(|id| id == staged.block);
        // What you have touched stays while it is on the screen, until you read on to a later block.
        let stays = match (is_touched, place.has_moved) {
            (false, has_moved) => !has_moved,
            (true, false) => is_passed || is_visible || staged.block == place.block,
            (true, true) => is_visible && !is_passed,
        };
        (!stays).then_some(moment)
    }

    /// Whether a cell starts from the picture of the cell above it. Any other has nothing of its
    /// own to show until it has run: its first frame is empty, or belongs to an earlier section.
    fn continues_picture(&self, id: &str) -> bool {
        let [above, own] = [self.cell_above(id), id].map(|id| self.staging().of(id));
        // A cell that the learner has added keeps the panels.
        let Some(own) = own else { return true };
        let step = self.script.branch().step_named(id);
        let step = step.map(|step| self.script.branch().step_range(step));
        above.is_some_and(|above| above.panels == own.panels)
            && step.is_some_and(|step| first_frame(step.clone(), Some(own)) == step.start)
    }

    /// A block's figure, as the learner left it. The moment matters only for a cell.
    pub fn figure_of(&self, block: &str, moment: Moment) -> Option<Figure> {
        let state = &self.page_state;
        let mut figure = match state.lesson.block(block) {
            Some(Block::Challenge(_)) => return self.figure_of_challenge(block),
            Some(Block::Predict(_)) if self.is_explained(block) => Figure::of(block, Moment::After),
            Some(Block::Predict(_)) => Figure::of(block, Moment::Before),
            _ => self.figure_of_cell(block, moment),
        };
        figure.changes = state.changes_of(&figure);
        let is_at_end = || {
            let step = self.range_of(&figure.block);
            step.is_some_and(|step| step.end == self.player.position())
        };
        let is_own = figure.moment == Moment::After
            && figure.changes.is_empty()
            && figure.block == self.home()
            && (self.has_own_picture() || is_at_end());
        (!is_own).then_some(figure)
    }

    /// Whether a prediction shows its explanation.
    pub fn is_explained(&self, id: &str) -> bool {
        let state = &self.page_state;
        state.work.predictions.get(id).is_some() || state.work.revealed.iter().any(|it| it == id)
    }

    /// It is in the learner's run if they have run that far themselves.
    fn figure_of_cell(&self, id: &str, moment: Moment) -> Figure {
        let cells = &self.page_state.work.cells;
        let index = cells.iter().position(|cell| cell.id == id);
        let branch = index.and_then(|at| {
            let has_run = matches!(self.status(at), Status::Done | Status::Failed)
                && matches!(self.whose(), RunOrigin::Own(fork) if self.range_of(id).is_some_and(|step| step.end > fork));
            match has_run {
                true => Some(self.player.current()),
                false => self.fork_at(&cells[at]),
            }
        });
        // The lesson's run has none of the learner's cells.
        let above = &cells[..index.map_or(0, |at| at + 1)];
        let has_step =
            |cell: &&CellState| branch.is_some() || matches!(cell.origin, Origin::Lesson { .. });
        let cell = above.iter().rfind(has_step).map_or("", |cell| &cell.id);
        Figure {
            branch,
            ..Figure::of(cell, if cell == id { moment } else { Moment::After })
        }
    }

    /// The judged attempt while the editor has its text, and otherwise that text.
    fn figure_of_challenge(&self, id: &str) -> Option<Figure> {
        let state = &self.page_state;
        let attempt = &state.work.attempts[id];
        let mut figure = Figure::of(id, Moment::Before);
        let challenge = state.challenge(id).expect("the caller has found it");
        if matches!(challenge.work, ChallengeKind::Program { .. }) {
            return Some(figure);
        }
        let is_judged = attempt.verdict_subject() == Some(VerdictSubject::Current)
            && attempt
                .outcome
                .as_ref()
                .is_some_and(|it| it.verdict.is_some());
        let name = format!("{id} {}", attempt.tries);
        let branch = self
            .player
            .branches()
            .iter()
            .position(|it| it.name() == name);
        if is_judged && branch.is_some() {
            let is_own = branch == Some(self.player.current())
                && self.whose() == RunOrigin::Try(id.to_owned());
            return (!is_own).then(|| Figure {
                branch,
                ..Figure::of(id, Moment::After)
            });
        }
        if !attempt.text.is_empty() && self.can_preview(id) {
            figure.changes.actions.push(attempt.text.clone());
        }
        Some(figure)
    }

    /// Whether the answer to a challenge parses, and is short enough to be judged.
    pub(crate) fn can_preview(&self, id: &str) -> bool {
        let (state, world_type) = (&self.page_state, self.player.world_type());
        let commands = world_type.parse_script(&state.work.attempts[id].text);
        state
            .challenge(id)
            .zip(commands.ok())
            .is_some_and(|(challenge, commands)| {
                world_type.first_over_budget(challenge, &commands).is_none()
            })
    }

    /// The latest fork that ends at a cell, unless the learner has gone back to the lesson.
    fn fork_at(&self, cell: &CellState) -> Option<usize> {
        if cell.is_original() && self.whose() == RunOrigin::Lesson {
            return None;
        }
        let branches = self.player.branches();
        (1..branches.count()).rfind(|&index| {
            let last = branches[index]
                .steps()
                .iter()
                .rfind(|step| !step.name.is_empty());
            index != self.player.current()
                && !branches[index].name().starts_with(EARLIER)
                && last.is_some_and(|step| step.name == cell.id)
        })
    }

    /// The learner's own picture as a figure, without its frame; `None` if its run is no block's.
    pub(crate) fn own_figure(&self) -> Option<Figure> {
        let state = &self.page_state;
        if state.lesson.laboratory || state.playback.beside.is_some() {
            return None;
        }
        let current = Some(self.player.current());
        let here = (self.player.current(), self.player.position());
        let marked = state
            .playback
            .marked
            .as_ref()
            .filter(|(_, place)| *place == here);
        let reviewed = state.reviewing.as_ref().filter(|(_, at)| (0, *at) == here);
        let question = marked.map(|it| &it.0).or(reviewed.map(|it| &it.0));
        let (block, moment, branch) = match (self.whose(), question) {
            (RunOrigin::Shared | RunOrigin::Earlier, _) => return None,
            (RunOrigin::Start(id), _) => (id, Moment::Before, None),
            (RunOrigin::Try(id), _) => (id, Moment::After, current),
            (RunOrigin::Lesson, Some(id)) => (id.clone(), Moment::Before, None),
            (RunOrigin::Lesson, None) => (self.home(), Moment::After, None),
            (RunOrigin::Own(_), _) => (self.home(), Moment::After, current),
        };
        // A run of an earlier release may have started in another variant of the world.
        let is_rerun = branch.is_some() || self.has_lessons_start();
        let figure = Figure {
            branch,
            ..Figure::of(&block, moment)
        };
        (is_rerun && self.has_block(&block)).then_some(figure)
    }

    fn has_lessons_start(&self) -> bool {
        let starts = [&self.player, &*self.script].map(|player| player.start());
        is_same_variant(&*starts[0], &*starts[1])
    }

    /// Whether a block of this page has figures.
    pub fn has_block(&self, id: &str) -> bool {
        let state = &self.page_state;
        let is_task = matches!(
            state.lesson.block(id),
            Some(Block::Predict(_) | Block::Challenge(_))
        );
        let is_cell = state.work.cells.iter().any(|cell| cell.id == id);
        !state.lesson.laboratory && (is_task || is_cell) || state.is_experiment(id)
    }

    /// The block that the learner's own picture belongs to.
    pub(crate) fn home(&self) -> String {
        let state = &self.page_state;
        if let Some(question) = &state.playback.pointing {
            return question.clone();
        }
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(self.player.position())];
        let is_block = |id: &&String| {
            state.work.attempts.get(id).is_some()
                || state.work.cells.iter().any(|cell| cell.id == **id)
        };
        let latest = match self.whose() {
            RunOrigin::Start(id) | RunOrigin::Try(id) => return id,
            // A link opens at the top of the page.
            RunOrigin::Shared => None,
            _ => begun.iter().map(|step| &step.name).rfind(is_block),
        };
        let first = state.work.cells.first().map(|cell| &cell.id);
        latest.or(first).cloned().unwrap_or_default()
    }

    /// Whether the learner's picture is more than a position of the lesson's run.
    pub fn has_own_picture(&self) -> bool {
        let state = &self.page_state;
        !matches!(self.whose(), RunOrigin::Lesson | RunOrigin::Start(_))
            || state.playback.pointing.is_some()
            || state.playback.beside.is_some()
    }

    /// Orders the blocks from the top of the page. A learner's cell follows the lesson's cell above it.
    fn rank(&self, id: &str) -> (Option<usize>, Option<usize>) {
        let state = &self.page_state;
        let id = id.strip_suffix(PLOT_SUFFIX).unwrap_or(id);
        let cell = state.work.cells.iter().position(|cell| cell.id == id);
        let mut above = state.work.cells[..cell.map_or(0, |at| at + 1)].iter();
        let lessons = above.rfind(|cell| matches!(cell.origin, Origin::Lesson { .. }));
        let id = lessons.map_or(id, |cell| &cell.id);
        let mut blocks = state.lesson.blocks.iter();
        (blocks.position(|block| block.id() == Some(id)), cell)
    }
}
