//! Dragging a cell's number. Each value replaces the one before, so a drag leaves one fork and is undone as one edit.

use lesson::internal::AnyPlayer;

use super::background_run::{PendingWork, Task};
use super::cells::RunPlan;
use super::{StateMut, StateRef};

/// A drag. It lasts, over any number of gestures and key presses, until the learner does other work.
#[derive(Clone, Debug)]
pub(super) struct Drag {
    cell: usize,
    /// The run before the first value.
    base: AnyPlayer,
    /// The length of the cell's history then.
    history: usize,
    /// The revision of the work once the latest value has run.
    work: u64,
}

impl StateRef<'_> {
    /// Whether the background run is that of a dragged value, which gets no film.
    pub(crate) fn is_dragging(&self) -> bool {
        self.drag.is_some_and(|drag| drag.work > self.sheet.work)
    }
}

impl StateMut<'_> {
    /// Gives a cell the text with the dragged value, and runs it. The stage keeps the previous value until that is done.
    pub(super) fn drag(&mut self, cell: usize, text: String) {
        if self.errand.is_some() {
            return;
        }
        let earlier = self.drag.take();
        let earlier = earlier.filter(|drag| drag.cell == cell && drag.work == self.sheet.work);
        let mut drag = earlier.unwrap_or_else(|| Drag {
            cell,
            base: self.player.clone(),
            history: self.sheet.cells[cell].history.len(),
            work: 0,
        });
        self.sheet.edit(cell, text.clone());
        self.sheet.cells[cell].history.truncate(drag.history);
        let branches = drag.base.branches().count();
        self.sheet.beside = self.sheet.beside.filter(|&branch| branch < branches);
        let shown = std::mem::replace(self.player, drag.base.clone());
        let plan = self.plan_run_to(cell);
        let base = std::mem::replace(self.player, shown);
        if let Some(RunPlan { start, steps }) = plan {
            let task = Task::Cell(self.sheet.cells[cell].id.clone(), text);
            self.start_run(task, PendingWork::steps(base, start, steps));
        }
        // The end of a background run is one more revision.
        drag.work = self.sheet.work + u64::from(self.errand.is_some());
        *self.drag = Some(drag);
    }

    /// Undoes the drag if it is the latest edit, and returns whether it was. The stage stays at the end of the cell, where its
    /// slider is.
    pub(super) fn undo_drag(&mut self) -> bool {
        let (work, current) = (self.sheet.work, self.player.current());
        let is_shown =
            |drag: &mut Drag| drag.work == work && current >= drag.base.branches().count();
        let Some(Drag { cell, base, .. }) = self.drag.take_if(is_shown) else {
            return false;
        };
        self.player.undo();
        self.player.seek(base.position().min(self.player.len()));
        self.sheet.beside = None;
        self.follow_run();
        // The value is one drag away, so there is no text to offer back.
        self.sheet.cells[cell].replaced = None;
        true
    }
}
