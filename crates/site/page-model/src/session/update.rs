//! The effect of each event on a session.

use std::rc::Rc;

use super::cells::{CellState, LEARNER_CELL_PREFIX, Origin, Status};
use super::deferred::{interaction, playground};
use super::{AxisMode, Clock, Drawer, PageState, SPEEDS, Session};
use crate::event::{
    CellEvent, ChallengeEvent, Move, NoticeEvent, OpenEvent, PlayerEvent, QuestionEvent, RunEvent,
    SessionEvent, StoreEvent,
};
use crate::properties::Property;

impl Session {
    /// Applies an event. A long run is left to go on in the background.
    pub fn update(&mut self, event: SessionEvent) {
        // That work is open already, and the learner may have added to it.
        if let SessionEvent::Open(OpenEvent::Keep(work)) = &event
            && self.page_state.asks_about(work)
        {
            return self.page_state.keep_current_work();
        }
        self.make_way(&event);
        match event {
            // Neither of these two changes a text or a command.
            SessionEvent::Move(event) => return self.on_move(event),
            SessionEvent::Store(event) => return self.page_state.on_store(event),
            SessionEvent::Player(event) => self.on_player(event),
            SessionEvent::Run(event) => self.on_run(event),
            SessionEvent::Cell(event) => self.on_cell(event),
            SessionEvent::Question(event) => self.on_question(event),
            SessionEvent::Challenge(event) => self.on_challenge(event),
            SessionEvent::Experiment(id, text) => self.page_state.edit_attempt(&id, text),
            SessionEvent::Open(event) => (interaction().open)(self, event),
            SessionEvent::Notice(event) => self.page_state.on_notice(event),
            SessionEvent::Playground(event) => (playground().update)(self, event),
            SessionEvent::Ran(ms) => self.on_run_finished(ms),
            SessionEvent::Reparse => self.prefix_cache = Default::default(),
        }
        self.note_reached();
        self.refresh_prefix();
    }

    /// Ends what an event interrupts.
    fn make_way(&mut self, event: &SessionEvent) {
        if event.has(Property::ReplacesOpening) {
            self.drop_opening();
        }
        if !event.has(Property::KeepsPlaying) {
            self.page_state.pause();
        }
        if event.has(Property::ChangesRun) {
            self.stop();
        }
        if event.has(Property::HoldsClock) {
            self.page_state.hold_clock();
        }
    }

    /// A cell runs from the current position, so leaving that stops it. Another run may go on loading.
    fn leave_position(&mut self) {
        if self.is_extending() {
            self.stop();
        }
        self.page_state.hold_clock();
        self.page_state.playback.asking = None;
    }

    fn on_move(&mut self, event: Move) {
        // The timer stops only after the next render, so one more tick may follow a pause.
        if event == Move::Tick && !self.page_state.playback.playing {
            return;
        }
        self.leave_position();
        self.page_state.playback.moves += 1;
        if matches!(event, Move::Next | Move::NextStep | Move::Tick) && self.stops_to_ask() {
            return;
        }
        let player = &mut self.player;
        match event {
            Move::Seek(position) => player.seek(position.min(player.len())),
            Move::Next => drop(player.next()),
            Move::Back => drop(player.back()),
            Move::NextStep => drop(player.next_step()),
            Move::PreviousStep => drop(player.previous_step()),
            Move::First => player.seek(0),
            Move::Last => player.seek(player.len()),
            Move::Tick => {
                self.page_state.playback.playing =
                    player.next() && player.position() < player.len();
            }
        }
        self.note_reached();
    }

    fn on_player(&mut self, event: PlayerEvent) {
        let state = &mut self.page_state;
        match event {
            PlayerEvent::PlayOrPause => self.play_or_pause(),
            // `make_way` has paused.
            PlayerEvent::Pause | PlayerEvent::Skip => {}
            PlayerEvent::Speed(speed) if SPEEDS.contains(&speed) => state.playback.speed = speed,
            PlayerEvent::Speed(_) => {}
            PlayerEvent::Axis(by) => state.playback.axis = by,
            PlayerEvent::TurnAxis if state.playback.axis == AxisMode::Time => {
                state.playback.axis = AxisMode::Events
            }
            PlayerEvent::TurnAxis => state.playback.axis = AxisMode::Time,
            PlayerEvent::Beside(branch) => {
                state.playback.beside =
                    branch.filter(|&branch| branch < self.player.branches().count());
            }
            PlayerEvent::Explain(item) => state.point(item),
            PlayerEvent::Trace if state.playback.drawer != Some(Drawer::Trace) => {
                state.playback.drawer = Some(Drawer::Trace);
            }
            PlayerEvent::Trace | PlayerEvent::Close => state.playback.drawer = None,
            PlayerEvent::Embed => {
                state.is_embedded = true;
                // An embedded page shows a recorded run.
                state.playback.clock = Clock::Absent;
            }
        }
    }

    fn on_run(&mut self, event: RunEvent) {
        match event {
            RunEvent::Switch(branch) => self.switch(branch),
            RunEvent::Rename(branch, name) => {
                self.page_state.work.revision += u64::from(self.player.rename(branch, name.trim()));
            }
            RunEvent::Undo => self.undo(),
            RunEvent::Redo => self.redo(),
            RunEvent::BackToLesson => self.back_to_lesson(),
            RunEvent::StartOver => self.start_over(),
            // `make_way` has stopped it.
            RunEvent::Halt => {}
            RunEvent::Act(script) => self.act(&script),
        }
    }

    fn on_cell(&mut self, event: CellEvent) {
        let state = &mut self.page_state;
        match event {
            CellEvent::Edit(cell, text) => state.edit(cell, text),
            CellEvent::Run(cell) => {
                state.work.revision += 1;
                state.clear_selection();
                self.run_cell(cell);
            }
            CellEvent::Stop(cell) => self.stop_cell(cell),
            CellEvent::Fix(cell, command, lines) => self.fix(cell, command, &lines),
            CellEvent::Took(cell, ms) => {
                if !matches!(self.status(cell), Status::Running | Status::Queued) {
                    self.page_state.work.cells[cell].took_ms = Some(ms);
                }
            }
            CellEvent::Whole(cell) => state.work.cells[cell].whole = !state.work.cells[cell].whole,
            CellEvent::Restore(cell) => state.restore(cell),
            CellEvent::Unrestore(cell) => state.unrestore(cell),
            CellEvent::Add(after) => self.add_cell(after),
            CellEvent::Remove(cell) => self.remove_cell(cell),
        }
    }

    fn on_question(&mut self, event: QuestionEvent) {
        let state = &mut self.page_state;
        match event {
            QuestionEvent::Answer(id, answer) => state.answer(id, answer),
            QuestionEvent::Forget(id) => {
                state.work.revision += 1;
                state.playback.marked = None;
                state.work.predictions.remove(&id);
                state.work.revealed.retain(|other| *other != id);
            }
            QuestionEvent::Reveal(id) => {
                state.clear_selection();
                state.playback.skipped.push(id.clone());
                state.work.revealed.push(id);
            }
            QuestionEvent::Skip(id) => state.playback.skipped.push(id),
            QuestionEvent::Pointing(id) => {
                state.playback.pointing = id;
                state.playback.picked = None;
            }
            QuestionEvent::Review(id) => {
                self.show_question(&id);
                self.page_state.reviewing = Some((id, self.player.position()));
            }
        }
    }

    fn on_challenge(&mut self, event: ChallengeEvent) {
        let state = &mut self.page_state;
        match event {
            ChallengeEvent::EditAttempt(id, text) => {
                self.work_on(&id);
                self.page_state.edit_attempt(&id, text);
            }
            ChallengeEvent::RestoreAttempt(id) => state.restore_attempt(&id),
            ChallengeEvent::WorkOn(id) => {
                state.working = None;
                self.show_question(&id);
                self.work_on(&id);
            }
            ChallengeEvent::Try(id) => (interaction().try_challenge)(self, &id),
            ChallengeEvent::Hint(id) => state.hint(&id),
            ChallengeEvent::Compare(id) => {
                if let Some(attempt) = state.work.attempts.get_mut(&id) {
                    attempt.compared = !attempt.compared;
                }
            }
            ChallengeEvent::Judging(id, lines) => state.judging(&id, lines),
            ChallengeEvent::Judged(id, lines) => state.judged_program(&id, &lines),
            ChallengeEvent::Wrong(id, line, column, message) => {
                state.program_error(&id, line, column, message);
            }
            ChallengeEvent::Dismissed(id) => {
                if let Some(attempt) = state.work.attempts.get_mut(&id) {
                    attempt.stopped = attempt.judging.take().is_some();
                }
            }
        }
    }

    pub(super) fn on_open(&mut self, event: OpenEvent) {
        match event {
            OpenEvent::Open(work) => self.open(&work),
            OpenEvent::Import(file) => self.import(&file),
            OpenEvent::Keep(work) => self.open_migrated(&work),
            OpenEvent::TakeNew(work) => self.take_new(&work),
            OpenEvent::Kept(work) => self.on_saved_elsewhere(&work),
            OpenEvent::Replay(work) => {
                self.page_state.notices.question = None;
                self.replay_saved_run(&work);
            }
            OpenEvent::Recover(work) => self.recover(&work),
            OpenEvent::BringBack => self.restore_previous_work(),
            OpenEvent::OpenLink(link) => self.open_link(&link),
            OpenEvent::OpenRun(run) => self.open_run(&run),
            OpenEvent::Vary(variation) => self.open_run(&Rc::new(self.varied(variation))),
        }
    }

    fn play_or_pause(&mut self) {
        self.leave_position();
        if self.page_state.playback.playing {
            self.page_state.playback.playing = false;
            return;
        }
        if self.player.position() == self.player.len() {
            self.player.seek(0);
        }
        self.page_state.playback.playing = !self.player.is_empty();
    }

    fn switch(&mut self, branch: usize) {
        if branch < self.player.branches().count() {
            let was = self.player.current();
            self.player.switch(branch);
            if self.page_state.playback.beside == Some(branch) {
                self.page_state.playback.beside = Some(was);
            }
        }
    }

    fn fix(&mut self, cell: usize, command: usize, lines: &str) {
        let mut text = self.page_state.work.cells[cell].text.clone();
        if let Some(range) = self.world_type().commands(&text).get(command).cloned() {
            text.replace_range(range, lines);
            self.page_state.edit(cell, text);
            self.page_state.clear_selection();
            self.run_cell(cell);
        }
    }

    fn add_cell(&mut self, after: usize) {
        self.page_state.work.revision += 1;
        // A removed cell leaves its step in the run, so a new cell must not reuse its ID.
        let is_taken = |id: &str| {
            let branches = self.player.branches();
            self.page_state.work.cells.iter().any(|cell| cell.id == id)
                || branches
                    .iter()
                    .any(|branch| branch.step_named(id).is_some())
        };
        // Each visit counts from another number, so that a merge can tell their cells apart.
        let id = (self.page_state.work.history.visit % 10_000 + 1..)
            .map(|n| format!("{LEARNER_CELL_PREFIX}{n}"))
            .find(|id| !is_taken(id))
            .expect("there are more numbers than cells");
        let origin = Origin::Learner {
            after: self.page_state.work.cells[after].id.clone(),
        };
        let mut cell = CellState::new(id, String::new(), origin);
        cell.fresh = true;
        self.page_state.work.cells.insert(after + 1, cell);
    }

    fn remove_cell(&mut self, cell: usize) {
        if let Origin::Learner { after } = self.page_state.work.cells[cell].origin.clone() {
            self.stop_cell(cell);
            self.page_state.work.revision += 1;
            let gone = self.page_state.work.cells.remove(cell);
            self.page_state.work.history.release(&gone.id);
            for other in &mut self.page_state.work.cells {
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

impl PageState {
    fn on_notice(&mut self, event: NoticeEvent) {
        match event {
            NoticeEvent::Notice(notice) => self.notices.notice = notice,
            NoticeEvent::Ask(question) => self.notices.question = Some(question),
            NoticeEvent::Stay => self.keep_current_work(),
            NoticeEvent::Seen => self.notices.seen = true,
            NoticeEvent::WasDone => self.was_done(),
            NoticeEvent::Before(work) => self.work.before = Some(work),
        }
    }

    fn on_store(&mut self, event: StoreEvent) {
        match event {
            StoreEvent::Visit(number) => self.work.history.visit = number,
            StoreEvent::Versions(stored) => self.take_stored(stored),
            StoreEvent::Stored(work, versions) => self.note_stored(work, versions),
            StoreEvent::Vanished => self.note_vanished(),
            StoreEvent::Discard(block) => self.discard(&block),
            StoreEvent::Replacing(block) => {
                self.work.history.is_replacing = true;
                self.before_replacing(&block);
            }
            StoreEvent::Early(block, text) => self.keep_early(&block, &text),
            StoreEvent::ClearVersions => self.clear_versions(),
            StoreEvent::Rechecked(id, recheck) => self.rechecked(&id, recheck),
        }
    }

    /// Ends playback, also one that waits at a question.
    pub(crate) fn pause(&mut self) {
        self.playback.playing = false;
        self.playback.asking = None;
    }

    pub(super) fn edit(&mut self, cell: usize, text: String) {
        self.work.revision += 1;
        self.before_editing(&self.work.cells[cell].id.clone(), &text);
        let state = &mut self.work.cells[cell];
        state.failure = None;
        state.replaced = None;
        state.stopped = false;
        state.text = text;
    }

    pub(super) fn restore(&mut self, cell: usize) {
        if let Origin::Lesson { input, .. } = self.work.cells[cell].origin.clone() {
            self.work.revision += 1;
            self.replace_text(cell, input);
        }
    }

    fn unrestore(&mut self, cell: usize) {
        if let Some(text) = self.work.cells[cell].replaced.take() {
            self.work.revision += 1;
            self.before_replacing(&self.work.cells[cell].id.clone());
            self.work.cells[cell].stopped = false;
            self.work.cells[cell].text = text;
        }
    }

    /// A selection changes what some pictures show, so it must not outlive the step that it was made in.
    pub(super) fn clear_selection(&mut self) {
        self.playback
            .drawer
            .take_if(|drawer| matches!(drawer, Drawer::Why(_)));
        self.playback.marked = None;
        self.playback.pointing = None;
        self.playback.picked = None;
    }

    /// While a prediction is waiting for a pick, the item becomes its draft answer. Otherwise the drawer explains it.
    fn point(&mut self, thing: String) {
        match self.playback.pointing {
            Some(_) => self.playback.picked = Some(thing),
            None => self.playback.drawer = Some(Drawer::Why(thing)),
        }
    }
}
