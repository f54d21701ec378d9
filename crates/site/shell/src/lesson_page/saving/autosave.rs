//! Autosave: when the page reads and writes its [entry](Entry). All in effects, after hydration.
//!
//! - Work is saved within 0.4 s of a change or of the last move, before anything replaces it, and when you leave the page.
//! - What another tab has saved is merged first. A hidden tab does that when it is shown again, as after Back.
//! - If the entry vanishes, the page has the only copy, and saves it again.
//! - A link's run and a playground's opening are saved only once you work on them.
//! - A failed save is tried again every 5 s. Until one succeeds, an alert floats above the page and the header says "Not
//!   saved" (`lesson_page::saving::save_alert`).
//! - Leaving the page asks first if typed text is not saved (`web/js/page/unsaved.js`).
//! - Stored work is read by the optional part `saved_work`. Work that this page has not read yet is never overwritten.

use std::cell::RefCell;
use std::rc::Rc;

use gloo::events::{EventListener, EventListenerOptions};
use gloo::timers::callback::Timeout;
use gloo::timers::future::TimeoutFuture;
use page_model::work::entry::Entry;
use page_model::{OpenEvent, PageEvent, PageState, PlayerEvent, Session, SessionEvent, StoreEvent};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{EventTarget, StorageEvent};
use yew::prelude::*;

use super::save_alert::{SaveFailure, Unsaved};
use super::{opening, saved_work};
use crate::components::show_notice;
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::session::SharedSession;
use crate::lesson_page::timeline::axis::AxisMode;
use crate::site::progress::{self, Progress};
use crate::site::work::{self, Browser, Stored, shelf};
use crate::site::{journal, track};
use crate::{optional, storage};

/// The longest delay before a change is saved, in ms. It batches the many changes per second that typing makes.
const SAVE_DELAY_MS: u32 = 400;

/// The delay before a failed save is tried again, in ms.
const RETRY_DELAY_MS: u32 = 5_000;

/// The event on the window that offers text which was typed before the program started. Its properties are `block` and
/// `text`. It is cancelled if that text must not go into the editor.
pub(crate) const EARLY_TEXT: &str = "lockstep-early";

/// The key of a lesson's view preference.
fn view_key(lesson: &str) -> String {
    format!("lockstep.view.{lesson}")
}

/// The stored value for a timeline spaced by time.
const BY_TIME: &str = "time";

/// Persists a lesson's view preference. It is stored in this browser only, not with the work.
#[hook]
pub fn use_saved_view(page_state: &PageState, send: Sender) {
    // Set after hydration. A ref, because state would render the whole page again.
    let opened = use_mut_ref(|| false);
    let lesson = page_state.lesson.id.clone();
    use_effect_with(page_state.playback.axis, move |&axis| match axis {
        AxisMode::Time => {
            // If storage fails, the next visit uses the default view.
            storage::set(&view_key(&lesson), BY_TIME);
        }
        AxisMode::Events if opened.replace(true) => storage::remove(&view_key(&lesson)),
        AxisMode::Events => {
            if storage::string(&view_key(&lesson)).is_some_and(|saved| saved == BY_TIME) {
                send.emit(PlayerEvent::Axis(AxisMode::Time));
            }
        }
    });
}

/// Identifies a version of the work and the position in it. While it is unchanged, nothing needs saving.
#[derive(Clone, Copy, PartialEq)]
struct SavePoint {
    work: u64,
    branch: usize,
    position: usize,
}

impl SavePoint {
    fn of(session: &Session) -> SavePoint {
        let run = &session.player;
        SavePoint {
            work: session.page_state.work.revision,
            branch: run.current(),
            position: run.position(),
        }
    }
}

/// A handle to the page's autosaver. It is no state, so that its changes do not re-render the page.
#[derive(Clone)]
pub(in crate::lesson_page) struct Autosave {
    shared: SharedSession,
    saver: Rc<RefCell<Saver>>,
}

/// It must not be borrowed while an event is sent, because an event may save.
struct Saver {
    entry: Entry,
    /// Where it sends its events.
    send: Sender,
    /// The state saved last; `None` until the saved work has been loaded.
    saved: Option<SavePoint>,
    /// Whether the next change comes from loading saved work.
    is_opening: bool,
    /// The timer of the pending write.
    timer: Option<Timeout>,
    /// What the last save lacked.
    failure: Option<SaveFailure>,
    /// Shows that on the page.
    report: UseStateSetter<Option<Unsaved>>,
    /// Whether another tab's work waits for the code that opens it.
    is_downloading: bool,
}

/// The page's autosaver, which [`use_autosave`] starts, and what its last save lacked.
#[hook]
pub(in crate::lesson_page) fn use_autosaver(
    shared: &SharedSession,
) -> (Autosave, UseStateHandle<Option<Unsaved>>) {
    let unsaved = use_state_eq(|| None);
    let saver = use_mut_ref(|| {
        let session = shared.own();
        let lesson = &session.page_state.lesson.id;
        Saver {
            entry: Entry::new(lesson, session.setup.language.without_file),
            send: Sender::default(),
            saved: None,
            is_opening: false,
            timer: None,
            failure: None,
            report: unsaved.setter(),
            is_downloading: false,
        }
    });
    let shared = shared.clone();
    (Autosave { shared, saver }, unsaved)
}

/// Loads the saved work, then the run in the URL. From then on it saves changes after a short delay and when the page
/// is left.
#[hook]
pub(in crate::lesson_page) fn use_autosave(autosave: &Autosave, send: Sender) {
    let mut point = SavePoint::of(&autosave.shared.own());
    // Time alone starts no write. It is saved with the next change, a pause, or when you leave.
    let model = autosave.shared.model();
    if model.own().page_state.lesson.laboratory && model.clock().is_running() {
        point.position = 0;
    }
    let is_replaying = opening::is_replaying(&autosave.shared.own());
    let this = autosave.clone();
    use_effect_with(point, move |_| {
        if this.saver.borrow().saved.is_none() {
            this.start(send);
        } else {
            this.schedule();
        }
    });
    let this = autosave.clone();
    use_effect_with(is_replaying, move |_| this.clear_replay_marker());
    let this = autosave.clone();
    use_effect_with((), move |()| {
        let listeners = this.listen();
        move || drop(listeners)
    });
}

impl Autosave {
    fn lesson(&self) -> String {
        self.shared.own().page_state.lesson.id.clone()
    }

    fn send(&self, message: impl Into<PageEvent>) {
        let send = self.saver.borrow().send.clone();
        send.emit(message);
    }

    fn start(&self, send: Sender) {
        {
            let mut saver = self.saver.borrow_mut();
            saver.saved = Some(SavePoint::of(&self.shared.own()));
            saver.send = send.clone();
        }
        if crate::frame::keeps_no_work() {
            return;
        }
        let visit = js_sys::Date::now() as u64;
        self.send(StoreEvent::Visit(visit));
        if let Some(code) = saved_work::code() {
            (code.adopt_before)(&Browser, &self.lesson(), journal::now());
        }
        // A part is missing only if another tab has saved while this page started.
        let stored = self.read().unwrap_or_default();
        let matches = opening::open(stored, &self.shared, &send);
        self.saver.borrow_mut().is_opening = matches;
        self.clear_replay_marker();
        self.pull();
    }

    fn clear_replay_marker(&self) {
        let session = self.shared.own();
        if !opening::is_replaying(&session) {
            opening::clear_replay_marker(&session);
        }
    }

    fn listen(&self) -> Vec<EventListener> {
        let on = |target: EventTarget, name, handle: fn(&Autosave, &Event)| {
            let this = self.clone();
            EventListener::new_with_options(
                &target,
                name,
                EventListenerOptions::enable_prevent_default(),
                move |event| handle(&this, event),
            )
        };
        let window = || gloo::utils::window().into();
        vec![
            on(window(), "lockstep-leaving", Autosave::object_to_leaving),
            on(window(), EARLY_TEXT, Autosave::protect_from_early_text),
            // Fires in every tab except the one that wrote to storage.
            on(window(), "storage", |this, event| {
                let event: &StorageEvent = event.unchecked_ref();
                let own = storage::stored_key(&work::key(&this.lesson()));
                // Clearing the storage names no key.
                if event.key().is_none_or(|key| key == own) {
                    // A new entry may lack this tab's work, so even a hidden tab merges it.
                    this.catch_up(!gloo::utils::document().hidden() || event.old_value().is_none());
                }
            }),
            // A page in the back/forward cache gets no storage events.
            on(window(), "pageshow", |this, _| this.catch_up(true)),
            on(window(), "hashchange", |this, _| {
                let world = this.shared.own().setup.language.world;
                if let Some(message) = opening::message_from_url(world) {
                    this.flush();
                    this.send(message);
                }
            }),
            // A hidden page may never come back, and on a phone this is the last event that fires.
            on(
                gloo::utils::document().into(),
                "visibilitychange",
                |this, _| {
                    if gloo::utils::document().hidden() {
                        this.flush();
                    } else {
                        this.catch_up(true);
                    }
                },
            ),
            on(window(), "pagehide", |this, _| {
                // Leaving during a long replay is not a crash.
                let failure = gloo::utils::document().get_element_by_id("failure");
                if failure.is_none() && this.shared.own().background_run.is_some() {
                    opening::clear_replay_marker(&this.shared.own());
                }
                this.flush();
            }),
        ]
    }

    fn object_to_leaving(&self, event: &Event) {
        self.flush();
        let lacks_file = self.saver.borrow().failure == Some(SaveFailure::File);
        if lacks_file
            || shelf::is_writing()
            || self.shared.own().has_unsaved_text() && !crate::frame::is_writing()
        {
            event.prevent_default();
        }
    }

    /// Text that was typed over a block's starter text never replaces its saved text.
    fn protect_from_early_text(&self, event: &Event) {
        let property = |name: &str| js_sys::Reflect::get(event, &name.into()).ok()?.as_string();
        let Some((block, text)) = property("block").zip(property("text")) else {
            return;
        };
        if self.shared.own().page_state.own_text(&block).is_none() {
            return;
        }
        event.prevent_default();
        self.send(StoreEvent::Early(block, text));
        self.send(SessionEvent::Reparse);
        show_notice(|lang| {
            lang.say(
                "You typed before your saved text had loaded. The editor now has your saved text, and what you typed is under “Earlier versions”.",
                "你保存的内容载入之前，你就开始输入了。编辑器里现在是保存的内容，刚才输入的在“历史版本”里。",
            )
        });
    }

    /// Starts the timer of a write, if there is anything to write.
    fn schedule(&self) {
        let mut saver = self.saver.borrow_mut();
        let session = self.shared.own();
        let point = SavePoint::of(&session);
        if std::mem::take(&mut saver.is_opening) && !session.page_state.has_changes() {
            saver.saved = Some(point);
        }
        if saver.saved == Some(point) || is_held(&session) {
            saver.timer = None;
            return;
        }
        // If only the position changed, wait until seeking ends: little can be lost, and writing long work
        // takes more than a frame.
        let has_only_moved = saver.saved.is_some_and(|saved| saved.work == point.work);
        if has_only_moved || saver.timer.is_none() {
            saver.timer = Some(self.flush_after(SAVE_DELAY_MS));
        }
    }

    fn flush_after(&self, ms: u32) -> Timeout {
        let this = self.clone();
        Timeout::new(ms, move || this.flush())
    }

    /// The entry's work, if it has changed. The error names a part that opening it needs, perhaps with its files.
    fn read(&self) -> Result<Option<Stored>, &'static str> {
        let (entry, lesson) = (&mut self.saver.borrow_mut().entry, self.lesson());
        if !entry.has_news(&Browser) {
            return Ok(None);
        }
        let code = saved_work::code().filter(|_| shelf::unloaded(&lesson).is_empty());
        let code = code.ok_or(optional::SAVED_WORK)?;
        shelf::prune(&lesson);
        let Some(news) = entry.news(&Browser, code.parse) else {
            return Ok(None);
        };
        let work = news.stored.as_ref().map(|it| it.work.clone());
        let event = work.map(|work| OpenEvent::Kept(work).into());
        match event.and_then(|event| self.shared.model().missing_part(&event, &[])) {
            Some(part) => Err(part),
            None => Ok(entry.accept(news)),
        }
    }

    /// Follows what has happened to the entry outside this page.
    fn catch_up(&self, merges: bool) {
        if self.note_vanished() {
            self.flush();
        } else if merges {
            self.pull();
        }
    }

    /// Tells the state if the entry has vanished, and returns whether it has.
    fn note_vanished(&self) -> bool {
        // After a crash, `web/js/page/start.js` removes it on purpose.
        let has_vanished = gloo::utils::document()
            .get_element_by_id("failure")
            .is_none()
            && self.saver.borrow_mut().entry.take_vanished(&Browser);
        if has_vanished {
            shelf::prune(&self.lesson());
            self.send(StoreEvent::Vanished);
        }
        has_vanished
    }

    /// Merges what another tab has saved. Returns `false` if that must wait.
    fn pull(&self) -> bool {
        let (is_kept, had_changes, conflicts) = {
            let session = self.shared.own();
            let state = &session.page_state;
            (
                state.is_kept(),
                state.has_changes(),
                state.work.history.conflicts,
            )
        };
        if !is_kept || crate::frame::keeps_no_work() {
            return false;
        }
        let Stored { work, versions } = match self.read() {
            Ok(Some(stored)) => stored,
            Ok(None) => return true,
            Err(part) => {
                self.download(part);
                return false;
            }
        };
        if let Some(versions) = versions {
            self.send(StoreEvent::Versions(versions));
        }
        self.send(OpenEvent::Kept(work));
        let session = self.shared.own();
        let state = &session.page_state;
        if !had_changes && !state.has_changes() {
            let mut saver = self.saver.borrow_mut();
            saver.saved = Some(SavePoint::of(&session));
            saver.is_opening = session.background_run.is_some();
        }
        if state.work.history.conflicts > conflicts {
            show_notice(|lang| {
                lang.say(
                    "You changed the same part of this page in another tab. This tab keeps its own version, and the other is under “Earlier versions”.",
                    "你在另一个标签页里改动了本页的同一处。这里保留自己的版本，另一个版本在“历史版本”里。",
                )
            });
        }
        true
    }

    /// Downloads a part that another tab's work needs. Nothing is saved meanwhile.
    fn download(&self, part: &'static str) {
        if std::mem::replace(&mut self.saver.borrow_mut().is_downloading, true) {
            return;
        }
        let this = self.clone();
        spawn_local(async move {
            while !optional::load(part).await {
                this.report(Some(SaveFailure::OtherTab));
                TimeoutFuture::new(RETRY_DELAY_MS).await;
            }
            shelf::load(&this.lesson()).await;
            this.saver.borrow_mut().is_downloading = false;
            this.report(None);
            this.pull();
            this.flush();
        });
    }

    /// Writes what is not saved yet, and reports what that lacks. A write that fails is tried again.
    pub(in crate::lesson_page) fn flush(&self) {
        self.saver.borrow_mut().timer = None;
        self.note_vanished();
        let is_due = {
            let session = self.shared.own();
            let saver = self.saver.borrow();
            let state = &session.page_state;
            let is_loading = saver.is_opening && !state.has_changes();
            let has_moved_on = saver.saved.is_some_and(|it| it != SavePoint::of(&session));
            has_moved_on && !is_loading && !is_held(&session)
        };
        if !is_due || !self.pull() {
            return;
        }
        let is_saved = self.write();
        let mut saver = self.saver.borrow_mut();
        let failure = if is_saved {
            saver.saved = Some(SavePoint::of(&self.shared.own()));
            let file = saver.entry.files.has_omitted().then_some(SaveFailure::File);
            file.or(saver.entry.lacks_versions.then_some(SaveFailure::Versions))
        } else {
            saver.timer = Some(self.flush_after(RETRY_DELAY_MS));
            Some(SaveFailure::Storage)
        };
        if failure == Some(SaveFailure::File) && saver.entry.files.take_news() {
            // So that an alert which was closed opens again.
            saver.failure = None;
        }
        drop(saver);
        self.report(failure);
    }

    /// Saves the work and returns whether that succeeded. A failure affects only the next visit; the page keeps working.
    fn write(&self) -> bool {
        let has_answers = journal::save_answers(&self.lesson());
        let written = {
            let entry = &mut self.saver.borrow_mut().entry;
            entry.write(&Browser, &self.shared.own(), journal::now())
        };
        let Some(stored) = written else {
            return false;
        };
        self.send(stored);
        shelf::prune(&self.lesson());
        self.await_files();
        let session = self.shared.own();
        opening::forget_link(&session.page_state.lesson);
        save_progress(&session.page_state);
        has_answers
    }

    /// If the browser refuses a file that is being written, saves the work again without it, which says so.
    fn await_files(&self) {
        if !shelf::is_writing() {
            return;
        }
        let this = self.clone();
        spawn_local(async move {
            if !shelf::settle().await {
                this.saver
                    .borrow_mut()
                    .saved
                    .iter_mut()
                    .for_each(|it| it.work = u64::MAX);
                this.flush();
            }
        });
    }

    /// Shows what the last save lacked, if that has changed.
    fn report(&self, failure: Option<SaveFailure>) {
        let mut saver = self.saver.borrow_mut();
        if std::mem::replace(&mut saver.failure, failure) != failure {
            let report = saver.report.clone();
            drop(saver);
            report.set(failure.map(Unsaved::new));
        }
    }
}

/// Whether the page must not save now.
fn is_held(session: &Session) -> bool {
    session.holds_saving() || crate::frame::is_embedded() || crate::frame::keeps_no_work()
}

fn save_progress(page_state: &PageState) {
    let id = &page_state.lesson.id;
    let (done, all) = page_state.progress();
    if all > 0 && (page_state.work.revision > 0 || done > 1) {
        if !page_state.lesson.is_notebook() {
            track::set_last_lesson(id);
        }
        let progress = Progress {
            done: done == all,
            steps_done: done,
            steps: all,
        };
        storage::set(&progress::key(id), &progress);
    }
}
