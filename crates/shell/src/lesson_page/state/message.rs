//! The page's messages, and their effect on the state.

use std::rc::Rc;

use lesson::{Link, Notebook, Sentence};

use super::cells::{CellState, LEARNER_CELL_PREFIX, Origin, Status};
use super::deferred::{interaction, playground};
use super::{
    Clock, Conflict, Drawer, GuideMessage, Input, NotebookState, Notice, SPEEDS, Spot, StateMut,
};
use crate::lesson_page::timeline::axis::AxisMode;
use crate::site::work::rechecked::Recheck;
use crate::site::work::versions::Versions;
use crate::workshop::{RunScript, Variation};

/// A user action or other event that updates the state.
#[derive(Clone, Debug, PartialEq)]
pub enum Message {
    /// Go to a position.
    Seek(usize),
    /// Go forward one command.
    Next,
    /// Go back one command.
    Back,
    /// Go to the end of the step.
    NextStep,
    /// Go to the start of the step.
    PreviousStep,
    /// Go to the start of the run.
    First,
    /// Go to the end of the run.
    Last,
    /// Start or pause playback.
    PlayOrPause,
    /// Pause playback, for example because the page is hidden.
    Pause,
    /// Advance playback by one command.
    Tick,
    /// Set the playback speed, in commands per second.
    Speed(u32),
    /// Set the timeline's axis.
    Axis(AxisMode),
    /// Toggle between the event axis and the time axis.
    TurnAxis,
    /// Switch to a branch.
    Switch(usize),
    /// Show a branch beside the current one, or none.
    Beside(Option<usize>),
    /// Rename a branch.
    Rename(usize, String),
    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// Set the text of a cell.
    Edit(usize, String),
    /// Bring the run to the end of a cell.
    Run(usize),
    /// Stop a running cell, or remove it from the queue.
    Stop(usize),
    /// Stop whatever is running.
    Halt,
    /// The background run finished, after this many milliseconds.
    Ran(f64),
    /// Replace a cell's command, given by its index, with these lines, and run the cell.
    Fix(usize, usize, String),
    /// A cell's run took this many milliseconds.
    Took(usize, f64),
    /// Toggle between a cell's full output and one line per command.
    Whole(usize),
    /// Restore the lesson's text of a cell.
    Restore(usize),
    /// Undo `Restore`, bringing back the learner's text.
    Unrestore(usize),
    /// Add a learner's cell after this one.
    Add(usize),
    /// Remove a learner's cell.
    Remove(usize),
    /// Answer a prediction.
    Answer(String, String),
    /// Clear a prediction's answer, so that it can be answered again.
    Forget(String),
    /// Start picking a prediction's answer on the stage, or cancel with `None`.
    Pointing(Option<String>),
    /// Reveal a challenge's next hint, or skip a prediction, which reveals the text after it.
    Hint(String),
    /// Set the text of an attempt.
    EditAttempt(String, String),
    /// Show a challenge's starting state, or the moment that a prediction is about.
    WorkOn(String),
    /// Return to the lesson's run, at the position where it was left.
    BackToLesson,
    /// The lesson was completed on an earlier visit.
    WasDone,
    /// The work that starting over replaced on an earlier visit.
    Before(Rc<Notebook>),
    /// Restore that work.
    BringBack,
    /// Run an attempt at a challenge.
    Try(String),
    /// The output so far of a program's judge.
    Judging(String, Vec<Sentence>),
    /// The judge's final output.
    Judged(String, Vec<Sentence>),
    /// The program has an error: its ID, the 1-based line and column, and the message.
    Wrong(String, usize, usize, String),
    /// The judge was stopped.
    Dismissed(String),
    /// Restore the initial text of a challenge or a program.
    RestoreAttempt(String),
    /// Show or hide the solution.
    Compare(String),
    /// Open saved work.
    Open(Rc<Notebook>),
    /// Open work saved with another version of the lesson, keeping what still applies.
    Keep(Rc<Notebook>),
    /// Prefer the current lesson to work on an older version. If the page is asking about that
    /// work, only the cells that both have changed give way.
    TakeNew(Rc<Notebook>),
    /// Another tab has saved this work on the lesson. It is merged with the page's.
    Kept(Rc<Notebook>),
    /// Show a different question about saved work.
    Ask(Conflict),
    /// Keep the page's current work instead of the saved work.
    Stay,
    /// Replay the run of saved work whose texts are already loaded.
    Replay(Rc<Notebook>),
    /// Reset everything to the lesson's original state.
    StartOver,
    /// Open a shared run.
    OpenLink(Rc<Link>),
    /// Open a run, on a branch of its own.
    OpenRun(Rc<RunScript>),
    /// Open a copy of the current run with one line changed, side by side with it.
    Vary(Variation),
    /// Dismiss the notice about changed results.
    Seen,
    /// Show a notice about the work as a whole, or clear it.
    Notice(Option<Notice>),
    /// The commands of a control on the stage, one per line.
    Act(String),
    /// Text from the terminal.
    Enter(Rc<Input>),
    /// Put input that could not run back on the terminal's command line.
    Return(Rc<Input>),
    /// Parse the cells again, after an optional part has loaded.
    Reparse,
    /// This many milliseconds have passed on a playground's clock.
    Elapse(u64),
    /// Pause or start the playground's clock.
    ToggleClock,
    /// A message for a laboratory's guide.
    Guide(GuideMessage),
    /// Open the texts of saved work without its run, because the last replay never finished.
    Recover(Rc<Notebook>),
    /// An item on the stage was clicked.
    Point(String),
    /// Open the trace in the drawer, or close it.
    Trace,
    /// Close the drawer.
    Close,
    /// The page is embedded in another site.
    Embed,
}

/// The messages that [`Message`] cannot have, because a new variant would break other crates' matches.
pub(in crate::lesson_page) enum PrivateMessage {
    /// Set the text of a cell whose number is being dragged, and run it.
    Drag(usize, String),
    /// Show only this prediction, at its moment of the run.
    Review(String),
    /// Show the end of this cell in the lesson's own run, without scrolling to it.
    ShowCell(String),
    /// Bring the run to the spot that the stage has followed the reader to.
    CatchUp(Spot),
    /// Begin a visit with this number.
    Visit(u64),
    /// These are the stored versions.
    Versions(Versions),
    /// The storage holds this work, and these versions if they were just written.
    Stored(Rc<Notebook>, Option<Rc<Versions>>),
    /// The entry that this page has read or written is gone.
    Vanished,
    /// The next edit of this block replaces a text that is not worth a version.
    Discard(String),
    /// The next edit of this block replaces its text as a whole.
    Replacing(String),
    /// This text was typed into a block before its saved text had loaded.
    Early(String, String),
    /// The work of this file is about to be opened, as part of that merged work.
    Importing(Rc<Notebook>, Rc<Notebook>),
    /// Delete all earlier versions.
    ClearVersions,
    /// The accepted answer of this challenge was judged again.
    Rechecked(String, Recheck),
}

impl Message {
    /// Whether it comes from the player's own controls.
    pub(in crate::lesson_page) fn is_move(&self) -> bool {
        use Message::{Back, First, Last, Next, NextStep, PreviousStep, Seek, Tick};
        matches!(
            self,
            Seek(_) | Next | Back | NextStep | PreviousStep | First | Last | Tick
        )
    }

    /// Whether the message pauses playback, as most learner actions do. Messages from the clock, a judge or another tab
    /// do not.
    fn stops_playing(&self) -> bool {
        !matches!(
            self,
            Message::Tick
                | Message::Speed(_)
                | Message::PlayOrPause
                | Message::Close
                | Message::Trace
                | Message::Took(..)
                | Message::Elapse(_)
                | Message::Guide(GuideMessage::Judge)
                | Message::Judging(..)
                | Message::Judged(..)
                | Message::Kept(_)
                | Message::Notice(_)
        )
    }

    /// Whether it moves or extends the run, so that a background run must stop.
    fn changes_the_run(&self) -> bool {
        use Message::{
            Act, BackToLesson, BringBack, Fix, Halt, Keep, Open, OpenRun, PlayOrPause, Redo,
            Rename, Replay, StartOver, Switch, Try, Undo, Vary, WorkOn,
        };
        self.is_move()
            || matches!(
                self,
                PlayOrPause
                    | Switch(_)
                    | Rename(..)
                    | Undo
                    | Redo
                    | Fix(..)
                    | Try(_)
                    | Open(_)
                    | Keep(_)
                    | Replay(_)
                    | StartOver
                    | OpenRun(_)
                    | Vary(_)
                    | Halt
                    | Act(_)
                    | WorkOn(_)
                    | BackToLesson
                    | BringBack
            )
    }
}

impl NotebookState {
    /// Applies a message that neither reads nor changes the run.
    fn update(&mut self, message: Message) {
        match message {
            Message::Pause => {}
            Message::Speed(speed) => {
                if SPEEDS.contains(&speed) {
                    self.speed = speed;
                }
            }
            Message::Axis(by) => self.axis = by,
            Message::TurnAxis => {
                self.axis = match self.axis {
                    AxisMode::Events => AxisMode::Time,
                    AxisMode::Time => AxisMode::Events,
                }
            }
            Message::Edit(cell, text) => self.edit(cell, text),
            Message::Whole(cell) => self.cells[cell].whole = !self.cells[cell].whole,
            Message::Restore(cell) => self.restore(cell),
            Message::Unrestore(cell) => self.unrestore(cell),
            Message::Forget(id) => {
                self.work += 1;
                self.marked = None;
                self.predictions.remove(&id);
            }
            Message::Pointing(id) => (self.pointing, self.picked) = (id, None),
            Message::Hint(id) if self.challenge(&id).is_none() => self.skipped.push(id),
            Message::Hint(id) => self.hint(&id),
            Message::WasDone => self.was_done(),
            Message::Before(notebook) => self.before = Some(notebook),
            Message::Judging(id, lines) => self.judging(&id, lines),
            Message::Judged(id, lines) => {
                self.work += 1;
                self.judged_program(&id, &lines);
            }
            Message::Wrong(id, line, column, message) => {
                self.program_error(&id, line, column, message)
            }
            Message::Dismissed(id) => {
                if let Some(attempt) = self.attempts.get_mut(&id) {
                    attempt.stopped = attempt.judging.take().is_some();
                }
            }
            Message::RestoreAttempt(id) => {
                self.work += 1;
                self.before_replacing(&id);
                if let Some(attempt) = self.attempts.get_mut(&id) {
                    attempt.failure = None;
                    attempt.text.clone_from(&attempt.start);
                }
            }
            Message::Compare(id) => {
                if let Some(attempt) = self.attempts.get_mut(&id) {
                    attempt.compared = !attempt.compared;
                }
            }
            Message::Ask(question) => self.question = Some(question),
            Message::Stay => self.keep_current_work(),
            Message::Seen => self.seen = true,
            Message::Notice(notice) => self.notice = notice,
            Message::Return(input) => self.returned = Some(input),
            Message::ToggleClock => self.toggle_clock(),
            Message::Point(thing) => self.point(thing),
            Message::Trace => {
                self.drawer = if self.drawer == Some(Drawer::Trace) {
                    None
                } else {
                    Some(Drawer::Trace)
                };
            }
            Message::Close => self.drawer = None,
            // The clock's pause button is in the terminal, which an embedded page does not show.
            Message::Embed => (self.is_embedded, self.clock) = (true, Clock::Absent),
            _ => unreachable!("`StateMut::dispatch` handles the messages about the run"),
        }
    }

    pub(super) fn edit(&mut self, cell: usize, text: String) {
        self.work += 1;
        self.before_editing(&self.cells[cell].id.clone(), &text);
        let state = &mut self.cells[cell];
        state.failure = None;
        state.replaced = None;
        state.stopped = false;
        state.text = text;
    }

    pub(super) fn restore(&mut self, cell: usize) {
        if let Origin::Lesson { input, .. } = self.cells[cell].origin.clone() {
            self.work += 1;
            self.replace_text(cell, input);
        }
    }

    fn unrestore(&mut self, cell: usize) {
        if let Some(text) = self.cells[cell].replaced.take() {
            self.work += 1;
            self.before_replacing(&self.cells[cell].id.clone());
            self.cells[cell].stopped = false;
            self.cells[cell].text = text;
        }
    }

    /// A selection changes what some pictures show, so it must not outlive the step that it was made in.
    pub(super) fn clear_selection(&mut self) {
        self.drawer
            .take_if(|drawer| matches!(drawer, Drawer::Why(_)));
        self.marked = None;
        self.pointing = None;
        self.picked = None;
    }

    /// While a prediction is waiting for a pick, the item becomes its draft answer. Otherwise the drawer explains it.
    fn point(&mut self, thing: String) {
        match self.pointing {
            Some(_) => self.picked = Some(thing),
            None => self.drawer = Some(Drawer::Why(thing)),
        }
    }
}

impl StateMut<'_> {
    /// Applies a message. A long attempt is left to run in the background.
    pub(super) fn dispatch(&mut self, message: Message) {
        // The timer stops only after the next render, so one more tick may follow a pause.
        if matches!(message, Message::Tick) && !self.notebook_state.playing {
            return;
        }
        // That work is open already, and the learner may have added to it.
        if matches!(&message, Message::Keep(work) if self.notebook_state.asks_about(work)) {
            return self.notebook_state.keep_current_work();
        }
        let keeps_drag = self.prepare_drag_for(&message);
        self.notebook_state.playing &= !message.stops_playing();
        let is_move = message.is_move();
        // A cell runs from the current position, so seeking stops it. Seeking is allowed while another run is loading.
        let looks = is_move || message == Message::PlayOrPause;
        if message.changes_the_run() && (!looks || self.is_extending()) {
            self.stop();
        }
        let is_own = matches!(message, Message::Act(_) | Message::Halt);
        if message.changes_the_run() && !is_own || matches!(message, Message::Run(_)) {
            self.notebook_state.hold_clock();
        }
        self.notebook_state.moves += u64::from(is_move);
        let goes_on = matches!(message, Message::Next | Message::NextStep | Message::Tick);
        if message.stops_playing() || goes_on || message == Message::PlayOrPause {
            self.notebook_state.asking = None;
        }
        if goes_on && self.stops_to_ask() {
            return;
        }
        match message {
            Message::Seek(position) => self.player.seek(position.min(self.player.len())),
            Message::Next => drop(self.player.next()),
            Message::Back => drop(self.player.back()),
            Message::NextStep => drop(self.player.next_step()),
            Message::PreviousStep => drop(self.player.previous_step()),
            Message::First => self.player.seek(0),
            Message::Last => self.player.seek(self.player.len()),
            Message::PlayOrPause => self.play_or_pause(),
            Message::Tick => {
                self.notebook_state.playing &=
                    self.player.next() && self.player.position() < self.player.len()
            }
            Message::Switch(branch) => self.switch(branch),
            Message::Beside(branch) => {
                self.notebook_state.beside =
                    branch.filter(|&branch| branch < self.player.branches().count())
            }
            Message::Rename(branch, name) => {
                self.notebook_state.work += u64::from(self.player.rename(branch, name.trim()));
            }
            Message::Undo => self.undo(),
            Message::Redo => self.redo(),
            Message::Run(cell) => {
                self.notebook_state.work += 1;
                self.notebook_state.clear_selection();
                self.run_cell(cell);
            }
            Message::Stop(cell) => self.stop_cell(cell),
            // Already stopped above.
            Message::Halt => {}
            Message::Ran(ms) => self.on_run_finished(ms),
            Message::Fix(cell, command, lines) => self.fix(cell, command, &lines),
            Message::Took(cell, ms) => {
                if !matches!(self.read().status(cell), Status::Running | Status::Queued) {
                    self.notebook_state.cells[cell].took_ms = Some(ms);
                }
            }
            Message::Add(after) => self.add_cell(after),
            Message::Remove(cell) => self.remove_cell(cell),
            Message::Answer(id, answer) => {
                let location = (self.player.current(), self.player.position());
                self.notebook_state.marked = Some((id.clone(), location));
                self.notebook_state.answer(id, answer);
            }
            Message::WorkOn(id) => {
                self.notebook_state.working = None;
                self.show_question(&id);
                self.work_on(&id);
            }
            Message::BackToLesson => self.back_to_lesson(),
            Message::EditAttempt(id, text) => {
                self.work_on(&id);
                self.notebook_state.work += 1;
                self.notebook_state.before_editing(&id, &text);
                if let Some(attempt) = self.notebook_state.attempts.get_mut(&id) {
                    attempt.failure = None;
                    attempt.text = text;
                }
            }
            Message::Try(_)
            | Message::Open(_)
            | Message::Keep(_)
            | Message::TakeNew(_)
            | Message::Replay(_)
            | Message::Recover(_)
            | Message::BringBack
            | Message::OpenLink(_)
            | Message::OpenRun(_)
            | Message::Kept(_)
            | Message::Vary(_) => (interaction().open)(self, message),
            Message::StartOver => self.start_over(),
            Message::Act(line) => self.act(&line),
            Message::Enter(input) => (playground().enter)(self, &input),
            Message::Reparse => *self.prefix_cache = Default::default(),
            Message::Elapse(ms) => (playground().elapse)(self, ms),
            Message::Guide(message) => (playground().guide)(self, message),
            Message::Pause
            | Message::Speed(_)
            | Message::Axis(_)
            | Message::TurnAxis
            | Message::Edit(..)
            | Message::Whole(_)
            | Message::Restore(_)
            | Message::Unrestore(_)
            | Message::Forget(_)
            | Message::Pointing(_)
            | Message::Hint(_)
            | Message::WasDone
            | Message::Before(_)
            | Message::Judging(..)
            | Message::Judged(..)
            | Message::Wrong(..)
            | Message::Dismissed(_)
            | Message::RestoreAttempt(_)
            | Message::Compare(_)
            | Message::Ask(_)
            | Message::Stay
            | Message::Seen
            | Message::Notice(_)
            | Message::Return(_)
            | Message::ToggleClock
            | Message::Point(_)
            | Message::Trace
            | Message::Close
            | Message::Embed => self.notebook_state.update(message),
        }
        if keeps_drag {
            self.extend_drag();
        }
        self.note_reached();
        if !is_move {
            self.refresh_prefix();
        }
    }

    pub(super) fn dispatch_private(&mut self, message: PrivateMessage) {
        let state = &mut *self.notebook_state;
        match message {
            PrivateMessage::Visit(number) => return state.history.visit = number,
            PrivateMessage::Versions(stored) => return state.take_stored(stored),
            PrivateMessage::Vanished => return state.note_vanished(),
            PrivateMessage::Discard(block) => return state.discard(&block),
            PrivateMessage::Stored(work, versions) => return state.note_stored(work, versions),
            PrivateMessage::Replacing(block) => {
                state.history.is_replacing = true;
                return state.before_replacing(&block);
            }
            PrivateMessage::Early(block, text) => return state.keep_early(&block, &text),
            PrivateMessage::Importing(file, merged) => return state.keep_imported(&file, &merged),
            PrivateMessage::ClearVersions => return state.clear_versions(),
            PrivateMessage::Rechecked(id, recheck) => return state.rechecked(&id, recheck),
            PrivateMessage::Drag(cell, text) => self.drag(cell, text),
            PrivateMessage::ShowCell(cell) => {
                let end = self.read().end_of(&cell);
                self.player.switch(0);
                self.player.seek(end.min(self.player.len()));
            }
            PrivateMessage::CatchUp(spot) => self.catch_up(&spot),
            PrivateMessage::Review(id) => {
                self.show_question(&id);
                self.notebook_state.reviewing = Some((id, self.player.position()));
            }
        }
        self.note_reached();
        self.refresh_prefix();
    }

    fn play_or_pause(&mut self) {
        if self.notebook_state.playing {
            self.notebook_state.playing = false;
            return;
        }
        if self.player.position() == self.player.len() {
            self.player.seek(0);
        }
        self.notebook_state.playing = !self.player.is_empty();
    }

    fn switch(&mut self, branch: usize) {
        if branch < self.player.branches().count() {
            let was = self.player.current();
            self.player.switch(branch);
            if self.notebook_state.beside == Some(branch) {
                self.notebook_state.beside = Some(was);
            }
        }
    }

    fn fix(&mut self, cell: usize, command: usize, lines: &str) {
        let mut text = self.notebook_state.cells[cell].text.clone();
        if let Some(range) = self.world_type().commands(&text).get(command).cloned() {
            text.replace_range(range, lines);
            self.notebook_state.edit(cell, text);
            self.notebook_state.clear_selection();
            self.run_cell(cell);
        }
    }

    fn add_cell(&mut self, after: usize) {
        self.notebook_state.work += 1;
        // A removed cell leaves its step in the run, so a new cell must not reuse its ID.
        let is_taken = |id: &str| {
            let branches = self.player.branches();
            self.notebook_state.cells.iter().any(|cell| cell.id == id)
                || branches
                    .iter()
                    .any(|branch| branch.step_named(id).is_some())
        };
        // Each visit counts from another number, so that a merge can tell their cells apart.
        let id = (self.notebook_state.history.visit % 10_000 + 1..)
            .map(|n| format!("{LEARNER_CELL_PREFIX}{n}"))
            .find(|id| !is_taken(id))
            .expect("there are more numbers than cells");
        let origin = Origin::Learner {
            after: self.notebook_state.cells[after].id.clone(),
        };
        let mut cell = CellState::new(id, String::new(), origin);
        cell.fresh = true;
        self.notebook_state.cells.insert(after + 1, cell);
    }

    fn remove_cell(&mut self, cell: usize) {
        if let Origin::Learner { after } = self.notebook_state.cells[cell].origin.clone() {
            self.stop_cell(cell);
            self.notebook_state.work += 1;
            let gone = self.notebook_state.cells.remove(cell);
            self.notebook_state.history.release(&gone.id);
            for other in &mut self.notebook_state.cells {
                if other.origin
                    == (Origin::Learner {
                        after: gone.id.clone(),
                    })
                {
                    other.origin = Origin::Learner {
                        after: after.clone(),
                    };
                }
            }
        }
    }
}
