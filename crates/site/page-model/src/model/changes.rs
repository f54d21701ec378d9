//! What a drag and an action do to the figure on the stage. In a challenge they go to `answer` instead.

use super::board::Gesture;
use super::{Cue, Model};
use crate::effect::{Change, Effect};
use crate::event::{CellEvent, RunEvent, SessionEvent, Slide};
use crate::session::{CellState, Changes, Drawing, Figure, Moment};
use crate::work::versions::Reason;

/// A longer action, such as an imported file, is work of its own, and goes to the learner's run.
const ACTION_MAX: usize = 500;

impl Model {
    /// Makes a figure's changes the learner's work. What they lose by that becomes an earlier version.
    fn remember(&mut self, figure: &Figure) {
        let left = self.own.page_state.changes_of(figure);
        let actions = |changes: &Changes| {
            let mut actions = changes.actions.clone();
            actions.retain(|action| !self.is_time(action));
            actions
        };
        let is_cut = !actions(&figure.changes).starts_with(&actions(&left));
        let is_reset = figure.changes.is_empty() && left.values.iter().any(|it| !it.is_empty());
        if self.link_for(figure).is_some() {
            self.linked = None;
            self.own.page_state.keep_changes(figure, Reason::Replaced);
        } else if is_cut || is_reset {
            self.own.page_state.keep_changes(figure, Reason::Edited);
        }
        self.own.page_state.remember(figure);
    }

    /// Shows a figure with other changes.
    fn change(&mut self, figure: Figure, changes: Changes) {
        let figure = Figure {
            changes,
            frame: None,
            ..figure
        };
        if self.own.page_state.challenge(&figure.block).is_none() {
            self.remember(&figure);
        }
        if self.named_opening() == Some(&figure.block) {
            self.reader.has_changed_preview = self.is_previewing();
        }
        self.release_clock();
        self.show_for_learner(Some(figure));
    }

    /// Gives a figure the changes of an earlier version, and takes the reader there.
    pub(super) fn restore_figure(&mut self, address: &str) {
        let Some(earlier) = self.figure_at(address) else {
            return;
        };
        self.own.page_state.keep_changes(&earlier, Reason::Replaced);
        self.drop_link(&earlier.block);
        self.own.page_state.remember(&earlier);
        self.reader.has_changed_preview = false;
        self.show_for_learner(self.figure_of(&earlier.block, earlier.moment));
        self.reveal();
        self.render(Change::Page);
        self.film(Some(Cue::End), false);
    }

    /// Takes the stage to the slot of its figure, and the reader too.
    pub(super) fn reveal(&mut self) {
        self.enter_staged_slot();
        let block = self.figure().map(|it| it.block.clone());
        let block = block.filter(|_| !self.own.page_state.is_embedded);
        let place = block.map(|block| {
            if self.is_inline() {
                self.live_slot()
            } else {
                block
            }
        });
        self.effects.extend(place.map(Effect::ScrollTo));
    }

    pub(super) fn drag(&mut self, text: &str) {
        let Some(Drawing {
            figure,
            cell: Some((cell, own)),
            ..
        }) = self.staged_drawing()
        else {
            return;
        };
        let mut changes = figure.changes.clone();
        let id = &self.own.page_state.work.cells[cell].id;
        let focus = self.own.staging().of(id);
        let sliders = focus.into_iter().flat_map(|focus| focus.sliders());
        let values = sliders.map(|slider| {
            let value = slider.value_in(text);
            let moved = value.filter(|it| Some(*it) != slider.value_in(&own));
            moved.unwrap_or_default().to_owned()
        });
        changes.values = values.collect();
        // The number may be in a command that an action has cut off.
        if changes.kept.is_some() {
            changes.clear_actions();
        }
        self.change(figure, changes);
    }

    /// Moves a grip of the picture.
    pub(super) fn slide(&mut self, slide: Slide) {
        match self.answered() {
            Some(id) => {
                self.add_to_answer(&id, &slide);
                self.note_gesture(&id, Gesture::Dragging);
            }
            None => {
                self.act(slide);
                self.read_draft();
                self.note_playground_drag();
            }
        }
    }

    pub(super) fn act(&mut self, slide: Slide) {
        let drawing = self.staged_drawing();
        let Some(drawing) = drawing.filter(|_| slide.script.len() <= ACTION_MAX) else {
            // A tool's script replaces an opening that you have only watched, but an action is on what you see.
            if self.own.page_state.lesson.is_blank() {
                let player = &self.own.player;
                let first = player.position().checked_sub(slide.replaces);
                let first = first.and_then(|at| player.branch().entry(at + 1));
                let is_same =
                    first.is_some_and(|it| it.command().to_string().starts_with(&slide.prefix));
                return self.gesture(slide.script, if is_same { slide.replaces } else { 0 });
            }
            return self.update_own(SessionEvent::Run(RunEvent::Act(slide.script)));
        };
        let shown = self.shown();
        // While a figure is being drawn, the stage is still before its latest change.
        let mut changes = if self.is_drawing() {
            drawing.figure.changes.clone()
        } else {
            drawing.changes_up_to(shown.player.position(), shown.world_type())
        };
        let is_replaced = |it: &mut String| slide.replaces > 0 && it.starts_with(&slide.prefix);
        let is_replacing = changes.actions.pop_if(is_replaced).is_some();
        changes
            .actions
            .extend(Some(slide.script).filter(|it| !it.is_empty()));
        if changes.actions.is_empty() {
            changes.clear_actions();
        }
        // A grip's earlier value is not worth a version.
        if is_replacing && !self.shows_link() {
            let changes = changes.clone();
            self.own.page_state.remember(&Figure {
                changes,
                ..drawing.figure.clone()
            });
        }
        self.change(drawing.figure, changes);
    }

    /// Whether Undo takes back an action on the picture or a drag, and not an edit of the learner's run.
    pub fn can_undo(&self) -> bool {
        match self.answered() {
            Some(id) => {
                self.latest_addition(&id).is_some() || self.before_saved_move(&id).is_some()
            }
            None => !self.own_changes().is_empty(),
        }
    }

    pub(super) fn undo(&mut self) {
        if let Some(id) = self.answered() {
            return self.undo_addition(&id);
        }
        let mut figure = self.figure().expect("`can_undo` has seen it").clone();
        figure.changes = self.own_changes();
        if figure.changes.actions.pop().is_none() {
            figure.changes.values.clear();
        }
        if figure.changes.actions.is_empty() {
            figure.changes.clear_actions();
        }
        // Undo is itself a way back, so it leaves no earlier version.
        if !self.shows_link() {
            self.own.page_state.remember(&figure);
        }
        self.change(figure.clone(), figure.changes);
    }

    /// Takes back the figure's changes. Those of a link give way to the learner's own.
    pub(super) fn reset(&mut self) {
        let Some(figure) = self.figure().cloned() else {
            return;
        };
        if self.shows_link() {
            self.linked = None;
            self.show_for_learner(self.figure_of(&figure.block, figure.moment));
        } else {
            self.change(figure, Changes::default());
        }
    }

    /// The index of the cell that shows the figure's dragged values, and its text with them.
    pub fn dragged_cell(&self) -> Option<(usize, &str)> {
        let (cell, text) = self.drawing()?.cell.as_ref()?;
        let dragged = &self.shown().page_state.work.cells[*cell].text;
        let is_shown = self.own.page_state.work.cells.get(*cell)?.text == *text;
        (is_shown && dragged != text).then_some((*cell, dragged))
    }

    fn is_dragged(&self, cell: usize) -> bool {
        self.dragged_cell().is_some_and(|it| it.0 == cell)
    }

    /// Run shows what a cell's text does. So it takes back the figure's actions, and keeps a drag that the cell shows.
    /// Returns whether it has kept one, and so must leave the learner's run alone.
    pub(super) fn runs_figure(&mut self, cell: usize) -> bool {
        let Some(figure) = self.figure().filter(|_| self.is_dragged(cell)).cloned() else {
            let id = &self.own.page_state.work.cells[cell].id;
            self.remember(&Figure::of(id, Moment::After));
            return false;
        };
        let mut changes = figure.changes.clone();
        changes.clear_actions();
        self.change(figure, changes);
        true
    }

    /// An edit starts from the text that the cell shows, so the drag becomes part of it.
    pub(super) fn forget_drag(&mut self, cell: usize) {
        if let Some(figure) = self.figure().filter(|_| self.is_dragged(cell)) {
            self.change(figure.clone(), Changes::default());
        }
    }

    /// Whether the figure's changes can be written as cells.
    pub fn can_continue(&self) -> bool {
        let Some(Drawing {
            figure,
            cell: Some((cell, text)),
            ..
        }) = self.drawing()
        else {
            return false;
        };
        let state = &self.own.page_state;
        // The lesson's run leaves out the edits above, which a run of these cells would not.
        let is_same_run =
            figure.branch.is_some() || state.work.cells[..*cell].iter().all(CellState::is_original);
        !self.own_changes().is_empty()
            && figure.changes.kept.is_none()
            && state.work.cells[*cell].text == *text
            && is_same_run
            && !state.is_embedded
            && state.reviewing.is_none()
    }

    /// A drag becomes an edit of the cell, and the actions a cell of the learner's own below it.
    pub(super) fn continue_figure(&mut self) {
        let Some(Drawing {
            figure,
            cell: Some((mut cell, _)),
            ..
        }) = self.drawing().filter(|_| self.can_continue()).cloned()
        else {
            return;
        };
        let dragged = self.dragged_cell().map(|(_, text)| text.to_owned());
        self.remember(&Figure::of(&figure.block, figure.moment));
        self.own.catch_up(&figure, 0);
        let mut send = |event| self.own.update(SessionEvent::Cell(event));
        if let Some(text) = dragged {
            send(CellEvent::Edit(cell, text));
        }
        if !figure.changes.actions.is_empty() {
            send(CellEvent::Add(cell));
            cell += 1;
            send(CellEvent::Edit(cell, figure.changes.actions.join("\n")));
        }
        send(CellEvent::Run(cell));
        self.show_for_learner(None);
        self.enter_staged_slot();
    }
}
