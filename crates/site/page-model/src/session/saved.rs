//! Saves the learner's work, and restores the page from it.

use std::rc::Rc;

use lesson::{
    AnyReplay, Compatibility, Diagnostic, DynEntry, LinkError, RestoreError, SavedBranch, SavedWork,
};

use super::background_run::PendingWork;
use super::cells::as_error;
use super::changed::ChangedResult;
use super::{Session, Task};
use crate::work::merge;
use crate::work::place::Place;
use crate::work::versions::Reason;

/// A notice about the learner's work as a whole.
#[derive(Clone, Debug, PartialEq)]
pub enum Notice {
    /// The lesson was reset. Holds the previous work.
    StartedOver(Rc<SavedWork>),
    /// Other work was opened. Holds the previous work.
    Replaced(Rc<SavedWork>),
    /// The work belongs to another lesson.
    OtherLesson(String),
    /// The file is not an export.
    BadFile(Vec<Diagnostic>),
    /// The cells were restored, but not the run. Holds the previous work, if any.
    BadRun(RestoreError, Option<Rc<SavedWork>>),
    /// The URL holds a link that cannot be opened.
    BadLink(LinkError),
    /// The link's seed differs from the lesson's.
    OtherSeed(u64),
    /// A link was opened.
    Opened,
    /// A long replay was stopped, and its result discarded.
    Interrupted(Task),
    /// The run is too long for a link, which would have this many bytes.
    TooLong(usize),
    /// A link of this many bytes was copied; some apps truncate such links.
    LongLink(usize),
    /// The browser could not store the work.
    NotKept,
    /// The work was stored, but without an imported file.
    FileNotKept,
    /// The run carries an imported file that is too large for a link.
    FileInLink,
}

/// A choice that only the learner can make about saved work.
#[derive(Clone, Debug, PartialEq)]
pub enum Conflict {
    /// The lesson has changed the commands of a cell that the learner edited. The work is open.
    Updated(Rc<SavedWork>),
    /// Like `Updated`, with both texts shown side by side.
    Compare(Rc<SavedWork>),
    /// Another tab saved it. The page merges such work instead, so only the message `Ask` leads here.
    Elsewhere(Rc<SavedWork>),
    /// Its texts are loaded, but the long replay of its run was stopped.
    Unplayed(Rc<SavedWork>),
    /// Its texts are loaded, but the page crashed or hung when it last replayed the run.
    Crashed(Rc<SavedWork>),
}

impl Session {
    /// All of the learner's work, for storage and export.
    pub fn saved_work(&self) -> SavedWork {
        let printed = |cell| self.saved_output(cell);
        let state = &self.page_state;
        let mut work = state.saved_work(self.saved_run(), self.unplayed(), &printed);
        if work.branches.is_empty() {
            let place = self.place_at(work.position);
            work.reached
                .extend(place.map(|it| it.to_item(work.position)));
        }
        work
    }

    /// The place of a position in the lesson's own run; `None` at its start.
    fn place_at(&self, position: usize) -> Option<Place> {
        let script = self.script.branch();
        let step = script.steps_begun(position).checked_sub(1)?;
        let range = script.step_range(step);
        Some(Place {
            cell: script.steps()[step].name.clone(),
            done: position - range.start,
            of: range.len(),
        })
    }

    /// A cell's output in English. It is formatted at every save, and may have thousands of lines.
    fn saved_output(&self, cell: usize) -> String {
        let text = |entry: &dyn DynEntry| match entry.is_refused() {
            false => entry.printed(),
            true => as_error(&entry.printed()),
        };
        let done = self.player.branch().log().range(self.done(cell));
        let texts: Vec<String> = done.map(text).collect();
        texts.join("\n")
    }

    /// The branches (none if there is only the lesson's script), the current branch and the position. While opened work
    /// awaits its replay, returns that work's run.
    fn saved_run(&self) -> (Vec<SavedBranch>, usize, usize) {
        if let Some(work) = self.unplayed() {
            return (work.branches.clone(), work.branch, work.position);
        }
        let player = &self.player;
        let new_world = || player.world_type().new_world(self.page_state.lesson.seed);
        let only_script = player.branches().count() == 1
            && player.len() == self.script.len()
            && super::runs::is_same_variant(&*player.start(), &*new_world());
        let branches = match only_script {
            true => Vec::new(),
            false => player.save(),
        };
        (branches, player.current(), player.position())
    }

    /// Opened work whose run has not been replayed yet.
    fn unplayed(&self) -> Option<&Rc<SavedWork>> {
        match (self.task(), &self.page_state.notices.question) {
            (Some(Task::Work(work)), _)
            | (None, Some(Conflict::Unplayed(work) | Conflict::Crashed(work))) => Some(work),
            _ => None,
        }
    }

    /// Opens work on this lesson, or shows why it cannot be opened.
    pub(super) fn open(&mut self, saved_work: &Rc<SavedWork>) {
        match saved_work.fit(&self.page_state.lesson) {
            Compatibility::Other => {
                self.page_state.notices.notice =
                    Some(Notice::OtherLesson(saved_work.lesson.clone()))
            }
            Compatibility::Updated if let Some(seed) = self.page_state.other_seed(saved_work) => {
                self.page_state
                    .work
                    .before
                    .take_if(|it| it.is_same_work(saved_work));
                let replaced = self.reseed(seed);
                self.open(saved_work);
                self.page_state.notices.notice = self
                    .page_state
                    .notices
                    .notice
                    .take()
                    .or(replaced.map(Notice::Replaced));
            }
            Compatibility::Updated => {
                self.open(&Rc::new(self.migrated(saved_work)));
                self.explain_update(saved_work);
                if !self.conflicts(saved_work).is_empty() {
                    self.page_state.notices.question = Some(Conflict::Updated(saved_work.clone()));
                }
            }
            Compatibility::Same => {
                let restored = self
                    .page_state
                    .work
                    .before
                    .take_if(|it| it.is_same_work(saved_work));
                let before = self.set_work_aside(Some(saved_work));
                self.page_state.drop_question();
                self.page_state.work.revision += 1;
                self.load_texts(saved_work);
                self.replay_saved_run(saved_work);
                let is_imported = before.is_some() && restored.is_none();
                self.page_state.work.imported =
                    is_imported.then_some(self.page_state.work.revision);
                match &mut self.page_state.notices.notice {
                    Some(Notice::BadRun(_, there)) => *there = before,
                    notice => *notice = notice.take().or(before.map(Notice::Replaced)),
                }
            }
        }
    }

    /// Opens a file's work, merged with the page's. What the merge lacks of it becomes a version.
    pub(super) fn import(&mut self, file: &Rc<SavedWork>) {
        let state = &self.page_state;
        if file.lesson != state.lesson.id {
            return self.open(file);
        }
        let is_starter = |id: &str, text: &str| state.is_starter(id, text);
        let merged = merge::imported(
            file,
            &self.saved_work(),
            &state.work.history.versions,
            &is_starter,
        );
        let versions = self.page_state.work.history.versions_mut();
        versions.keep_displaced(file, &merged, Reason::Imported);
        self.open(&Rc::new(merged));
    }

    /// Keeps the current work as [`PageState::before`](super::PageState::before) and returns it, unless there
    /// is none or `coming` is the same. A file that was only viewed does not displace the work that it had
    /// replaced.
    fn set_work_aside(&mut self, coming: Option<&SavedWork>) -> Option<Rc<SavedWork>> {
        let work = Rc::new(self.saved_work());
        let nothing = SavedWork::default();
        let versions = self.page_state.work.history.versions_mut();
        versions.keep_figures(&work, coming.unwrap_or(&nothing), Reason::Replaced);
        if !self.page_state.has_new_work(&work)
            || coming.is_some_and(|coming| coming.is_same_work(&work))
        {
            return None;
        }
        self.page_state
            .before_replacing_all(&work, coming.unwrap_or(&nothing));
        if self.page_state.work.imported != Some(self.page_state.work.revision)
            || self.page_state.work.before.is_none()
        {
            self.page_state.work.before = Some(work);
        }
        self.page_state.work.before.clone()
    }

    /// Empties a playground and gives it another seed. Returns the work that it set aside.
    pub(super) fn reseed(&mut self, seed: u64) -> Option<Rc<SavedWork>> {
        let replaced = self.set_work_aside(None);
        self.change_seed(seed);
        replaced
    }

    pub(super) fn change_seed(&mut self, seed: u64) {
        let lesson = Rc::new(self.page_state.lesson.with_seed(seed));
        self.script = Rc::new(super::rehearse(self.world_type(), &lesson).finish());
        let old = self.reset(lesson);
        (
            self.page_state.work.revision,
            self.page_state.playback.axis,
            self.page_state.work.before,
        ) = (old.work.revision, old.playback.axis, old.work.before);
        self.page_state.work.ever = old.work.ever;
    }

    /// Opens the texts of saved work, and asks the learner whether to replay its run.
    pub(super) fn recover(&mut self, saved_work: &Rc<SavedWork>) {
        if let Some(seed) = self.page_state.other_seed(saved_work) {
            self.reseed(seed);
        }
        let saved_work = match saved_work.fit(&self.page_state.lesson) {
            Compatibility::Updated => Rc::new(self.migrated(saved_work)),
            Compatibility::Same | Compatibility::Other => saved_work.clone(),
        };
        self.load_texts(&saved_work);
        self.page_state.notices.question = Some(Conflict::Crashed(saved_work));
    }

    /// Migrates saved work to the current lesson and opens it, together with its run.
    pub(super) fn open_migrated(&mut self, saved: &Rc<SavedWork>) {
        let saved_work = &Rc::new(self.migrated(saved));
        self.set_work_aside(Some(saved_work));
        self.page_state.drop_question();
        self.load_texts(saved_work);
        self.replay_saved_run(saved_work);
        if saved.version != saved_work.version {
            self.explain_update(saved);
        }
        self.page_state.work.revision += 1;
    }

    pub(super) fn load_texts(&mut self, saved_work: &SavedWork) {
        let mut old = self.reset(self.page_state.lesson.clone());
        self.page_state.load_texts(saved_work, &mut old);
    }

    /// Replays the run of saved work whose texts are already loaded.
    pub(super) fn replay_saved_run(&mut self, saved_work: &Rc<SavedWork>) {
        self.page_state.notices.notice = None;
        if saved_work.branches.is_empty() {
            self.restore_position(saved_work);
            return;
        }
        let start = self
            .world_type()
            .saved_start(saved_work, self.page_state.lesson.seed);
        match AnyReplay::of_kept(start, &saved_work.branches) {
            Ok(kept) => {
                let stood = saved_work.position;
                self.page_state.notices.missing = stood - kept.position(saved_work.branch, stood);
                let left_out = kept.left_out.into_iter();
                self.page_state.notices.changed = left_out.map(ChangedResult::left_out).collect();
                let task = Task::Work(saved_work.clone());
                self.start_run(task, PendingWork::Saved(Box::new(kept.rehearsal)));
            }
            Err(error) => {
                // The next save lacks this run, which another release may be able to replay.
                let versions = self.page_state.work.history.versions_mut();
                versions.add_page(saved_work.clone(), Reason::Replaced);
                self.page_state.notices.notice = Some(Notice::BadRun(error, None));
            }
        }
    }

    /// Restores the saved branch and position, once saved work's run has been replayed.
    pub(super) fn restore_position(&mut self, saved_work: &SavedWork) {
        if saved_work.branch < self.player.branches().count() {
            self.player.switch(saved_work.branch);
        }
        let position = saved_work.position - self.page_state.notices.missing;
        self.player.seek(position.min(self.player.len()));
        for cell in &mut self.page_state.work.cells {
            let mut saved = saved_work.cells.iter();
            cell.stopped = saved.any(|saved| saved.stopped && saved.id == cell.id);
        }
        self.compare_outputs(saved_work);
        self.note_reached();
    }

    /// Resets the page to the lesson's original state. Accepted answers are kept, and the previous work is set aside and can
    /// be restored.
    pub(super) fn start_over(&mut self) {
        let saved_work = Rc::new(self.saved_work());
        let versions = self.page_state.work.history.versions_mut();
        versions.keep_figures(&saved_work, &SavedWork::default(), Reason::Replaced);
        if self.page_state.has_new_work(&saved_work) {
            self.page_state
                .before_replacing_all(&saved_work, &SavedWork::default());
        }
        // Starting over twice in a row does not displace the work that the first time set aside.
        let earlier = self
            .page_state
            .work
            .before
            .take()
            .filter(|_| !self.page_state.has_new_work(&saved_work));
        let ever = std::mem::take(&mut self.page_state.work.ever);
        // A question about overwriting saved work stays open. A run that awaited its replay is already in the saved work.
        let question = self
            .page_state
            .notices
            .question
            .clone()
            .filter(|_| !self.page_state.is_kept());
        let (work, axis) = (self.page_state.work.revision, self.page_state.playback.axis);
        self.reset(self.page_state.lesson.clone());
        self.page_state.playback.axis = axis;
        self.page_state.work.revision = work + 1;
        self.page_state.notices.question = question;
        self.page_state.work.ever = ever;
        self.page_state.keep_accepted(&saved_work);
        self.page_state.work.before = earlier.or(Some(saved_work));
    }

    /// Restores the work that starting over set aside.
    pub(super) fn restore_previous_work(&mut self) {
        let Some(saved_work) = self.page_state.work.before.clone() else {
            return;
        };
        match saved_work.fit(&self.page_state.lesson) {
            Compatibility::Updated if !self.page_state.lesson.is_blank() => {
                self.page_state.work.before = None;
                self.open_migrated(&saved_work);
            }
            _ => self.open(&saved_work),
        }
    }
}
