//! Where the figures stand in the text of a small screen, and which of those *slots* has the stage.
//!
//! A slot is named after its block. The opening figure has one of its own, below the lead.

use lesson::{Answer, Block, Lesson, Predict, Prose, StartingPoint};

use super::{Cause, Columns, Model, Showing};
use crate::event::SessionEvent;
use crate::properties::Property;
use crate::session::{Changes, Clock, Figure, Moment, Task};

/// The name of the opening figure's slot.
pub const OPENING: &str = "";

/// The index of the block above which the opening figure stands. A second paragraph right before
/// the first cell is the lead's invitation, and stays with it.
pub fn opening_index(lesson: &Lesson) -> usize {
    use Block::Prose as Text;
    use Prose::Paragraph;
    match lesson.blocks[..] {
        [Text(Paragraph(_)), Text(Paragraph(_)), Block::Cell(_), ..] => 2,
        [Text(Paragraph(_)), _, ..] => 1,
        _ => 0,
    }
}

/// The first of some blocks that is neither a paragraph nor the end of a fold.
fn after_paragraphs(blocks: &[Block]) -> Option<&Block> {
    let is_between = |it: &&Block| matches!(it, Block::Prose(Prose::Paragraph(_) | Prose::Rule));
    blocks.iter().find(|it| !is_between(it))
}

impl Model {
    /// The slot that has the stage while the figures are in the text.
    pub fn live_slot(&self) -> String {
        match &self.own.page_state.reviewing {
            Some((question, _)) => question.clone(),
            None if self.own.has_block(&self.reader.slot) => self.reader.slot.clone(),
            None => OPENING.to_owned(),
        }
    }

    /// The slot that shows a block. A cell has none of its own if that would repeat the figure
    /// next to it: the opening above, or a question's or a game's below.
    pub fn slot_of(&self, id: &str) -> String {
        let lesson = &self.own.page_state.lesson;
        let staging = self.own.staging();
        let panels = |id: &str| staging.of(id).map(|focus| &focus.panels);
        let has_slider = staging.of(id).is_some_and(|it| it.slider.is_some());
        let is_repeated = |question: &Predict| panels(id) == panels(&question.id) && !has_slider;
        let at = lesson.blocks.iter().position(|it| it.id() == Some(id));
        match at.map(|at| &lesson.blocks[at..]) {
            Some([Block::Cell(_), ..])
                if at == Some(opening_index(lesson)) && self.block_in(OPENING) == id =>
            {
                OPENING
            }
            _ if let Some(game) = self.game_of(id) => game,
            Some([Block::Cell(_), Block::Predict(question), ..]) if is_repeated(question) => {
                &question.id
            }
            // A question that you answer by pointing needs its figure, so the paragraphs between them share that.
            Some([Block::Cell(_), below @ ..])
                if let Some(Block::Predict(question)) = after_paragraphs(below)
                    && is_repeated(question)
                    && matches!(question.answer, Answer::Point { .. }) =>
            {
                &question.id
            }
            _ => id,
        }
        .to_owned()
    }

    /// The challenge that is played in the picture of a cell, which only sets it up. A move in the cell's own figure would not count,
    /// so it has none, unless the learner has changed that cell or figure already.
    pub(super) fn game_of(&self, cell: &str) -> Option<&str> {
        let state = &self.own.page_state;
        let blocks = &state.lesson.blocks;
        let at = blocks.iter().position(|it| it.id() == Some(cell))?;
        let Block::Challenge(game) = after_paragraphs(&blocks[at + 1..])? else {
            return None;
        };
        let starts_there = match &game.from {
            StartingPoint::Start => false,
            StartingPoint::Cell(id) => id == cell,
            StartingPoint::Here => true,
        };
        let is_untouched = state
            .work
            .cells
            .iter()
            .any(|it| it.id == cell && it.is_original())
            && state
                .changes_of(&Figure::of(cell, Moment::After))
                .is_empty();
        let is_game = self.own.staging().of(&game.id)?.is_played_in_picture();
        (is_game && starts_there && is_untouched && !state.is_embedded).then_some(&game.id)
    }

    /// Goes from the picture of a cell that sets up a game to that game.
    pub(super) fn enter_game(&mut self) {
        let staged = self
            .staged()
            .filter(|it| it.branch.is_none() && !self.shows_link());
        let game = staged.and_then(|it| self.game_of(&it.block).map(str::to_owned));
        if let Some(game) = game {
            self.show_for_learner(self.figure_of(&game, Moment::After));
            self.enter_staged_slot();
        }
    }

    /// Whether a question's figure would repeat that of the cell above. Its slot then has only the
    /// outcome, and waits for an answer.
    pub fn repeats_figure(&self, id: &str) -> bool {
        let (state, cell) = (&self.own.page_state, self.own.cell_above(id));
        let panels = |id: &str| self.own.staging().of(id).map(|focus| &focus.panels);
        let is_pointed_at = matches!(
            state.lesson.block(id),
            Some(Block::Predict(question)) if matches!(question.answer, Answer::Point { .. })
        );
        !cell.is_empty()
            && !is_pointed_at
            && state.reviewing.is_none()
            && panels(cell) == panels(id)
            && self.slot_of(cell) != id
    }

    /// The block whose figure a slot shows.
    pub fn block_in(&self, slot: &str) -> String {
        let first = || Some(self.own.page_state.work.cells.first()?.id.as_str());
        let opening = (slot == OPENING).then(|| self.named_opening().or_else(first));
        opening.flatten().unwrap_or(slot).to_owned()
    }

    /// The cell with `opening=yes`. Its figure is a preview of the lesson, so seeing it there is no progress.
    pub fn named_opening(&self) -> Option<&str> {
        let mut blocks = self.own.staging().blocks().iter();
        Some(&blocks.find(|it| it.is_opening())?.block)
    }

    /// Whether the stage shows that preview.
    pub fn is_previewing(&self) -> bool {
        let is_named = |it: &Figure| Some(&*it.block) == self.named_opening();
        self.reader.slot == OPENING && self.figure().is_some_and(is_named)
    }

    /// A slot's figure, as the learner left it.
    pub fn figure_in(&self, slot: &str) -> Option<Figure> {
        self.figure_for(slot, Moment::After)
    }

    /// The same at either moment. What the learner has done to the preview stays out of its cell's
    /// own slot, because the text there describes the original.
    pub(super) fn figure_for(&self, slot: &str, moment: Moment) -> Option<Figure> {
        let mut figure = self.figure_of(&self.block_in(slot), moment)?;
        let is_previewed = self.named_opening() == Some(slot) && self.slot_of(slot) != OPENING;
        if is_previewed && self.reader.has_changed_preview && self.link_for(&figure).is_none() {
            figure.changes = Changes::default();
        }
        Some(figure)
    }

    /// A copy of the page whose stage is in another slot, to draw that while it is not live.
    #[must_use]
    pub fn still(&self, slot: &str, figure: Option<Figure>) -> Model {
        let mut still = self.clone();
        // The copy shares the figure's background run, which showing another must not stop.
        still.showing = Showing::Run;
        still.reader.columns = Columns::One;
        still.reader.cause = Cause::Scrolling;
        still.reader.slot = slot.to_owned();
        // Only the live picture runs.
        still.own.page_state.playback.clock = Clock::Absent;
        still.show(figure);
        still
    }

    /// Takes the stage to the slot of the block that it shows, or that is running.
    pub(super) fn enter_staged_slot(&mut self) {
        let block = match (self.figure(), self.own.task()) {
            (Some(figure), _) => figure.block.clone(),
            (None, Some(Task::Cell(id, _))) => id.clone(),
            (None, _) => self.own.home(),
        };
        if self.block_in(&self.live_slot()) != block {
            self.reader.slot = self.slot_of(&block);
        }
    }

    /// Whether the stage stays in its slot, whatever an event makes it show. In one column it does for
    /// its own controls, which must not leave the learner's finger, and for a run that is no block's.
    pub(super) fn keeps_slot(&self, event: &SessionEvent) -> bool {
        let keeps = match event {
            SessionEvent::Ran(_) => {
                !matches!(self.own.task(), Some(Task::Cell(..) | Task::Work(_)))
            }
            event => event.has(Property::KeepsSlot),
        };
        keeps && self.is_inline()
    }
}
