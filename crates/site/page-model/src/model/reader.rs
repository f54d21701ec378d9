//! Makes the stage follow the reader. In two columns it shows the block that they are reading, and
//! in one column it moves from slot to slot.

use lesson::Block;

use super::{Cue, Model, OPENING};
use crate::effect::{Change, Effect};
use crate::event::ReaderEvent;
use crate::session::{Figure, Moment, ReadingPlace};

/// The layout of the window.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Columns {
    /// The figures are in the text.
    One,
    /// The stage is beside the text.
    #[default]
    Two,
}

/// What has brought the stage to its picture.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Cause {
    /// Something that the learner has done, if only opening the page.
    #[default]
    Learner,
    /// Their scrolling.
    Scrolling,
    /// Their saved work.
    SavedWork,
    /// A link, to whose block the page has yet to scroll.
    Link,
}

/// Where the reader is, and how the stage has followed them.
#[derive(Clone, Debug, Default)]
pub struct Reader {
    /// The layout of their window.
    pub columns: Columns,
    /// What has last moved the stage.
    pub cause: Cause,
    /// How many cells they have scrolled to.
    pub cells_read: usize,
    /// How often they have moved the stage themselves.
    pub touches: u32,
    /// The place in the text that has the stage, or would have it in one column.
    pub(super) slot: String,
    /// The cell whose heading or listing they have reached. Its film waits until they get to it.
    awaited_cell: Option<String>,
    /// Whether the latest change to the opening cell's figure was made to its preview.
    pub(super) has_changed_preview: bool,
    /// The address of the picture that they last worked on, once their scrolling has replaced it.
    pub(super) left_picture: Option<String>,
    /// The block at which their saved work has opened.
    pub stopped_at: Option<String>,
}

impl Reader {
    pub(super) fn note_touch(&mut self) {
        self.touches = self.touches.wrapping_add(1);
        self.cause = Cause::Learner;
    }
}

impl Model {
    /// Where you are reading.
    pub fn reader(&self) -> &Reader {
        &self.reader
    }

    /// Whether the figures are in the text, and not beside it.
    pub fn is_inline(&self) -> bool {
        self.reader.columns == Columns::One
    }

    pub(super) fn on_reader(&mut self, event: ReaderEvent) {
        match event {
            ReaderEvent::Resized(columns) => {
                let is_new = std::mem::replace(&mut self.reader.columns, columns) != columns;
                // Beside the text, the stage may have been at a cell's first frame.
                let is_ahead = self.figure().is_some_and(|it| it.moment == Moment::Before);
                if is_new && self.is_inline() && self.reader.cause == Cause::Scrolling && is_ahead {
                    self.enter(&self.live_slot());
                }
                self.cut(false);
            }
            ReaderEvent::Scrolled(place, plays) => self.scroll_to(&place, plays),
            ReaderEvent::Entered(slot, plays) => {
                if self.live_slot() != slot {
                    self.enter(&slot);
                    self.cut(false);
                }
                if plays && self.has_film(&slot) && self.reader.cause == Cause::Scrolling {
                    self.cut(true);
                }
            }
            ReaderEvent::Returned(address) => {
                self.follow(self.figure_at(&address), false);
                if !self.is_inline() {
                    self.enter_staged_slot();
                }
            }
            ReaderEvent::Show(slot) => {
                // The lead's link names the cell, and means its preview.
                let live = self.live_slot();
                let is_live = self.block_in(&live) == slot;
                self.show_for_learner(self.figure_in(if is_live { &live } else { &slot }));
                if slot == OPENING {
                    self.reader.slot = slot;
                }
                self.enter_staged_slot();
                self.render(Change::Page);
                self.film(Some(Cue::End), false);
            }
            ReaderEvent::ShowOwn => {
                self.show_for_learner(None);
                if !self.is_inline() {
                    self.enter_staged_slot();
                }
                self.render(Change::Page);
                self.film(Some(Cue::End), false);
            }
        }
    }

    fn cut(&mut self, plays: bool) {
        self.awaited_film = None;
        self.effects.push(Effect::Cut(plays));
    }

    /// What the stage should show at a place. `None` stands for the learner's run.
    pub fn choose(&self, place: &ReadingPlace) -> Option<Figure> {
        let place = &self.past_setup(place);
        let slot = &place.block;
        let place = ReadingPlace {
            block: self.block_in(slot),
            ..place.clone()
        };
        let is_touched = self.reader.cause != Cause::Scrolling;
        match self.own.choose(&place, self.figure(), is_touched) {
            Some(moment) => self.figure_for(slot, moment),
            None => self.figure().cloned(),
        }
    }

    /// At a cell that sets up a game, the reader is at the game.
    fn past_setup(&self, place: &ReadingPlace) -> ReadingPlace {
        let mut place = place.clone();
        if let Some(game) = self.game_of(&place.block) {
            (place.block, place.is_ahead) = (game.to_owned(), false);
        }
        place
    }

    fn scroll_to(&mut self, place: &ReadingPlace, plays: bool) {
        let place = &self.past_setup(place);
        // That scroll is no reading on, even if it ends with a later block at the reading line.
        let is_linked = |id: &str| self.figure().is_some_and(|it| it.block == id);
        if self.reader.cause == Cause::Link && place.visible.lines().any(is_linked) {
            self.reader.cause = Cause::Learner;
            return;
        }
        let was_previewing = self.is_previewing();
        self.reader.slot = self.slot_of(&place.block);
        let ahead = place.is_ahead.then(|| place.block.clone());
        let awaited = std::mem::replace(&mut self.reader.awaited_cell, ahead);
        let figure = self.choose(place);
        let has_arrived = !place.is_ahead && awaited.as_ref() == Some(&place.block);
        let is_shown = figure.as_ref() == self.figure() && self.reader.cause == Cause::Scrolling;
        if has_arrived && is_shown && plays && self.has_film(&place.block) {
            self.cut(true);
        }
        self.follow(figure, plays && !place.is_ahead);
        self.enter_staged_slot();
        if self.is_previewing() != was_previewing {
            self.render(Change::Frame);
        }
    }

    /// Shows a figure because the reader has scrolled. With `plays`, a later result plays its film.
    fn follow(&mut self, figure: Option<Figure>, plays: bool) {
        // What the learner has started keeps the stage.
        let is_busy = self.own.page_state.playback.playing || self.own.background_run.is_some();
        let is_shown = figure.as_ref() == self.figure() && self.reader.cause != Cause::SavedWork;
        if is_busy || is_shown {
            return;
        }
        let before = self.cell_shown();
        self.leave_picture();
        self.show(figure);
        self.cut(plays && self.cell_shown() > before && self.shows_result());
    }

    /// Takes the stage to a slot that the reader has scrolled to, or is about to touch.
    fn enter(&mut self, slot: &str) {
        self.own.page_state.pause();
        self.own.page_state.playback.drawer = None;
        self.leave_picture();
        self.reader.slot = slot.to_owned();
        self.show(self.figure_in(slot));
    }

    /// The reader's scrolling is about to replace the picture.
    fn leave_picture(&mut self) {
        if self.reader.cause != Cause::Scrolling && self.reader.touches > 0 {
            self.reader.left_picture = Some(self.address());
        }
        self.reader.cause = Cause::Scrolling;
    }

    /// Whether the slot on the stage shows the unchanged result of a cell, perhaps for the question below that.
    fn has_film(&self, slot: &str) -> bool {
        self.staged().is_some_and(|figure| {
            let stands_for_cell = figure.moment == Moment::Before
                && self.slot_of(self.own.cell_above(slot)) == slot
                && self.staged_challenge().is_none();
            figure.changes.is_empty() && (self.shows_result() || stands_for_cell)
        })
    }

    /// The number of the last cell whose result is on the stage, or behind what is.
    fn cell_shown(&self) -> usize {
        let Some(figure) = self.figure() else {
            return self.own.step().0;
        };
        if self.is_previewing() {
            return 0;
        }
        let blocks = self.own.page_state.lesson.blocks.iter();
        let above = blocks.take_while(|block| block.id() != Some(&figure.block));
        let cells = above.filter(|block| matches!(block, Block::Cell(_)));
        cells.count() + usize::from(self.shows_result())
    }

    /// Whether the stage shows the end of a cell, as the text describes it.
    fn shows_result(&self) -> bool {
        let cells = &self.own.page_state.work.cells;
        self.staged().is_some_and(|figure| {
            figure.moment == Moment::After && cells.iter().any(|cell| cell.id == figure.block)
        })
    }

    /// The number of the cell above the challenge on the stage, whose run may start far earlier.
    fn cell_above_challenge(&self) -> Option<usize> {
        let above = self.own.cell_above(&self.staged_challenge()?);
        let mut cells = self.own.page_state.work.cells.iter();
        Some(cells.position(|cell| cell.id == above)? + 1)
    }

    /// Counts the cells up to the figure on the stage as read.
    pub(super) fn note_read(&mut self) {
        let cell = self.drawing().and_then(|it| Some(it.cell.as_ref()?.0 + 1));
        // You may have jumped to a challenge, past the cells above it.
        let read = cell.or_else(|| self.cell_above_challenge());
        let read = read.filter(|_| !self.is_previewing()).unwrap_or(0);
        self.reader.cells_read = self.reader.cells_read.max(read);
    }
}
