//! Autosave, and the loading of saved work and share links. All in effects, after hydration.
//!
//! - Work is saved within 0.4 s of a change or of the last move, and when you leave the page. Another tab with the same
//!   lesson is notified, and asks before it writes.
//! - A link's run is saved only once you work on it.
//! - A failed save is tried again every 5 s. Until one succeeds, an alert floats above the page and the header says "Not
//!   saved" (`lesson_page::saving::save_alert`).
//! - Leaving the page asks first if typed text is not saved (`web/unsaved.js`).
//! - Stored work is read by the optional part `saved_work`. Work that this page has not read yet is never overwritten.
//! - If `replaying.<lesson>` is still set at the next visit, the page opens the texts without the run.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_timers::callback::Timeout;
use gloo_timers::future::TimeoutFuture;
use lesson::{Compatibility, Lesson, Link};
use stage_kit::Listener;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{EventTarget, StorageEvent};
use yew::prelude::*;

use super::files::FileBudget;
use super::save_alert::{SaveFailure, Unsaved};
use super::{handoff, saved_work};
use crate::lesson_page::session::{Session, SharedSession};
use crate::lesson_page::state::{Conflict, Message, NotebookState, Notice};
use crate::lesson_page::timeline::axis::AxisMode;
use crate::site::progress::{self, Progress};
use crate::site::{journal, track};
use crate::{optional, storage};

/// The key of a lesson's work.
fn key(lesson: &str) -> String {
    format!("lockstep.work.{lesson}")
}

/// The key of the work that starting over replaced.
fn before_key(lesson: &str) -> String {
    format!("lockstep.before.{lesson}")
}

/// The key that is set while a lesson's saved run is being replayed. If it is still there at the next visit, the replay crashed or hung.
fn replaying_key(lesson: &str) -> String {
    format!("lockstep.replaying.{lesson}")
}

/// The key of a lesson's view preference.
fn view_key(lesson: &str) -> String {
    format!("lockstep.view.{lesson}")
}

/// The stored value for a timeline spaced by time.
const BY_TIME: &str = "time";

/// Persists a lesson's view preference. It is stored in this browser only, not in the notebook, which holds work.
#[hook]
pub fn use_saved_view(notebook_state: &NotebookState, send: Callback<Message>) {
    // Set after hydration. A ref, because state would render the whole page again.
    let opened = use_mut_ref(|| false);
    let lesson = notebook_state.lesson.id.clone();
    use_effect_with(notebook_state.axis, move |&axis| match axis {
        AxisMode::Time => {
            // If storage fails, the next visit uses the default view.
            storage::set(&view_key(&lesson), BY_TIME);
        }
        AxisMode::Events if opened.replace(true) => storage::remove(&view_key(&lesson)),
        AxisMode::Events => {
            if storage::string(&view_key(&lesson)).is_some_and(|saved| saved == BY_TIME) {
                send.emit(Message::Axis(AxisMode::Time));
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
    fn of(session: &dyn Session) -> SavePoint {
        let run = session.outline();
        SavePoint {
            work: session.notebook_state().work,
            branch: run.current,
            position: run.position,
        }
    }
}

/// The autosaver, with its pending write.
struct Autosaver {
    /// The state saved last; `None` until the saved work has been loaded.
    saved: Option<SavePoint>,
    /// Whether the next change comes from loading the saved work.
    opening: bool,
    /// The pending write, and its timer.
    waiting: Option<(SharedSession, Timeout)>,
    /// What the last save lacked.
    failure: Option<SaveFailure>,
    /// Shows that on the page.
    report: UseStateSetter<Option<Unsaved>>,
    /// The space for imported files in the work, and in the work that it replaced.
    files: [FileBudget; 2],
    /// Whether another tab has saved work that waits for the code that reads it.
    has_unread: bool,
}

impl Autosaver {
    /// Records what the last save lacked. Returns the call that shows it, to be made once the autosaver is not borrowed.
    fn set_failure(&mut self, failure: Option<SaveFailure>) -> impl FnOnce() + use<> {
        self.failure = failure;
        let report = self.report.clone();
        move || report.set(failure.map(Unsaved::new))
    }
}

/// The longest delay before a change is saved, in ms. It batches the many changes per second that typing makes.
const SAVE_DELAY_MS: u32 = 400;

/// The delay before a failed save is tried again, in ms.
const RETRY_DELAY_MS: u32 = 5_000;

/// Loads the saved work, then the run in the URL. From then on it saves changes after a short delay and when the page
/// is left. The autosaver lives in a ref, not in state, so that its changes do not re-render the page.
/// Returns what the last save lacked.
#[hook]
pub fn use_autosave(
    shared: &SharedSession,
    send: Callback<Message>,
) -> UseStateHandle<Option<Unsaved>> {
    let unsaved = use_state_eq(|| None);
    let world = shared.borrow().language().world;
    let autosaver = use_mut_ref(|| Autosaver {
        saved: None,
        opening: false,
        waiting: None,
        failure: None,
        report: unsaved.setter(),
        files: [FileBudget::new(), FileBudget::new()],
        has_unread: false,
    });
    {
        let (shared, send, autosaver) = (shared.clone(), send.clone(), autosaver.clone());
        let point = SavePoint::of(&*shared.borrow());
        use_effect_with(point, move |&point| {
            let first = autosaver.borrow().saved.is_none();
            if first {
                autosaver.borrow_mut().saved = Some(point);
                let lesson = shared.borrow().notebook_state().lesson.clone();
                let opening = load_saved(&lesson, world, &send);
                autosaver.borrow_mut().opening = opening;
                clear_replay_marker(&*shared.borrow());
                // Another tab may have saved while this page started.
                if saved_work::code().is_none() && storage::has(&key(&lesson.id)) {
                    read_other_tab(key(&lesson.id), &autosaver, &send);
                }
                return;
            }
            let mut saver = autosaver.borrow_mut();
            if std::mem::replace(&mut saver.opening, false) {
                saver.saved = Some(point);
            }
            if saver.saved == Some(point) || is_held(shared.borrow().notebook_state()) {
                saver.waiting = None;
                return;
            }
            // If only the position changed, wait until seeking ends: little can be lost, and writing a long notebook
            // takes more than a frame.
            let moved = saver.saved.is_some_and(|saved| saved.work == point.work);
            let timer = match saver.waiting.take() {
                Some((_, timer)) if !moved => timer,
                _ => flush_after(SAVE_DELAY_MS, &autosaver),
            };
            saver.waiting = Some((shared.clone(), timer));
        });
    }
    let is_replaying = is_replaying(&*shared.borrow());
    use_effect_with(is_replaying, {
        let shared = shared.clone();
        move |_| clear_replay_marker(&*shared.borrow())
    });
    let lesson = shared.borrow().notebook_state().lesson.id.clone();
    let shared = shared.clone();
    use_effect_with((), move |()| {
        let window: EventTarget = gloo_utils::window().into();
        let document: EventTarget = gloo_utils::document().into();
        let address = {
            let (autosaver, send) = (autosaver.clone(), send.clone());
            move |_| {
                if let Some(message) = message_from_url(world) {
                    flush(&autosaver);
                    send.emit(message);
                }
            }
        };
        // A hidden page may never come back, and on a phone this is the last event that fires.
        let leaving = {
            let autosaver = autosaver.clone();
            move |_| {
                if gloo_utils::document().hidden() {
                    flush(&autosaver);
                }
            }
        };
        let elsewhere = {
            let (autosaver, send, key) = (autosaver.clone(), send.clone(), key(&lesson));
            move |event: Event| {
                let stored = event.unchecked_into::<StorageEvent>().key();
                if stored == Some(storage::stored_key(&key)) {
                    read_other_tab(key.clone(), &autosaver, &send);
                }
            }
        };
        let objection = {
            let (autosaver, shared) = (autosaver.clone(), shared.clone());
            move |event: Event| {
                flush(&autosaver);
                if has_unsaved_text(&autosaver.borrow(), &*shared.borrow()) {
                    event.prevent_default();
                }
            }
        };
        let listeners = [
            Listener::new(window.clone(), "lockstep-leaving", objection),
            // Fires in every tab except the one that wrote to storage.
            Listener::new(window.clone(), "storage", elsewhere),
            Listener::new(window.clone(), "hashchange", address),
            Listener::new(document, "visibilitychange", leaving),
            Listener::new(window, "pagehide", move |_| {
                // Leaving during a long replay is not a crash.
                let has_crashed = gloo_utils::document()
                    .get_element_by_id("failure")
                    .is_some();
                if !has_crashed && shared.borrow().background_run().is_some() {
                    storage::remove(&replaying_key(&lesson));
                }
                flush(&autosaver);
            }),
        ];
        move || drop(listeners)
    });
    unsaved
}

/// Tells the state of the work that another tab has saved under `key`. If the reader must be downloaded first, saving waits.
fn read_other_tab(key: String, autosaver: &Rc<RefCell<Autosaver>>, send: &Callback<Message>) {
    if crate::frame::is_review() {
        return;
    }
    let send = send.clone();
    let read = move || {
        if let Some(notebook) = saved_work::notebook(&key) {
            send.emit(Message::Kept(Rc::new(notebook)));
        }
    };
    if saved_work::code().is_some() {
        return read();
    }
    if std::mem::replace(&mut autosaver.borrow_mut().has_unread, true) {
        return;
    }
    let autosaver = autosaver.clone();
    spawn_local(async move {
        let report = |failure| {
            if autosaver.borrow().failure != failure {
                let show = autosaver.borrow_mut().set_failure(failure);
                show();
            }
        };
        while !optional::load(optional::SAVED_WORK).await {
            report(Some(SaveFailure::OtherTab));
            TimeoutFuture::new(RETRY_DELAY_MS).await;
        }
        autosaver.borrow_mut().has_unread = false;
        report(None);
        read();
    });
}

/// Whether saving would overwrite work that must stay: it awaits the learner's decision, or this page only shows a link's run or a review's question.
fn is_held(notebook_state: &NotebookState) -> bool {
    !notebook_state.is_kept()
        || notebook_state.is_visiting()
        || notebook_state.reviewing.is_some()
        || crate::frame::is_embedded()
}

/// Whether leaving the page now would lose text that the learner has typed.
fn has_unsaved_text(saver: &Autosaver, session: &dyn Session) -> bool {
    let state = session.notebook_state();
    let is_behind = saver.saved.is_some_and(|saved| saved.work != state.work)
        && !state.is_visiting()
        && state.reviewing.is_none()
        && !crate::frame::is_embedded();
    saver.failure == Some(SaveFailure::File)
        || state.has_replaced_text()
        || is_behind && state.has_typed_text(&session.notebook())
}

/// Whether a run is being replayed, or awaits the learner's decision after a crash.
fn is_replaying(session: &dyn Session) -> bool {
    session.background_run().is_some()
        || matches!(
            session.notebook_state().question,
            Some(Conflict::Crashed(_))
        )
}

fn clear_replay_marker(session: &dyn Session) {
    if !is_replaying(session) && !crate::frame::is_review() {
        storage::remove(&replaying_key(&session.notebook_state().lesson.id));
    }
}

/// Loads a lesson's saved work and the run in the URL. Returns whether the page then matches what is saved.
fn load_saved(lesson: &Lesson, world: &str, send: &Callback<Message>) -> bool {
    if crate::frame::is_review() {
        return true;
    }
    let saved = saved_work::notebook(&key(&lesson.id));
    let fits = saved
        .as_ref()
        .is_some_and(|notebook| notebook.fit(lesson) == Compatibility::Same);
    if let Some(notebook) = saved.map(Rc::new) {
        let replaying = replaying_key(&lesson.id);
        let has_crashed = storage::has(&replaying) && !notebook.branches.is_empty();
        storage::set(&replaying, &true);
        send.emit(match has_crashed {
            true => Message::Recover(notebook),
            false => Message::Open(notebook),
        });
    }
    let came = message_from_url(world).or_else(|| handoff::take(lesson));
    let progress = saved_work::progress(&progress::key(&lesson.id));
    if progress.is_some_and(|progress| progress.done) {
        send.emit(Message::WasDone);
    }
    if let Some(before) = saved_work::notebook(&before_key(&lesson.id)) {
        send.emit(Message::Before(Rc::new(before)));
    }
    let as_kept = fits && came.is_none();
    if let Some(message) = came {
        send.emit(message);
    }
    as_kept
}

/// Whether [`load_saved`] will find anything, and so needs the part `saved_work`.
#[cfg(target_arch = "wasm32")]
pub(crate) fn opens_anything(lesson: &Lesson, world: &str) -> bool {
    let keys = [key, before_key, progress::key];
    keys.iter().any(|key| storage::has(&key(&lesson.id)))
        || handoff::is_waiting(lesson)
        // An embedded page shows no notice for a link that opens.
        || !crate::frame::is_embedded() && message_from_url(world).is_some()
}

/// What [`load_saved`] will open, without side effects.
#[cfg(target_arch = "wasm32")]
pub(crate) fn opened_at_start(lesson: &Lesson, world: &str) -> Vec<Message> {
    let saved = saved_work::notebook(&key(&lesson.id));
    let notebooks = saved.into_iter().chain(handoff::peek(lesson));
    let notebooks = notebooks.map(|notebook| Message::Open(Rc::new(notebook)));
    notebooks.chain(message_from_url(world)).collect()
}

fn flush_after(ms: u32, autosaver: &Rc<RefCell<Autosaver>>) -> Timeout {
    let autosaver = autosaver.clone();
    Timeout::new(ms, move || flush(&autosaver))
}

/// Performs the pending write, if any, and reports what it lacks. A write that fails stays pending.
fn flush(autosaver: &Rc<RefCell<Autosaver>>) {
    let mut saver = autosaver.borrow_mut();
    let Some((shared, _)) = saver.waiting.take() else {
        return;
    };
    let session = shared.borrow();
    if is_held(session.notebook_state()) {
        return;
    }
    if saver.has_unread {
        saver.waiting = Some((shared.clone(), flush_after(SAVE_DELAY_MS, autosaver)));
        return;
    }
    let failure = if save_work(&*session, &mut saver.files) {
        saver.saved = Some(SavePoint::of(&*session));
        saver.files[0].has_omitted().then_some(SaveFailure::File)
    } else {
        saver.waiting = Some((shared.clone(), flush_after(RETRY_DELAY_MS, autosaver)));
        Some(SaveFailure::Storage)
    };
    drop(session);
    let has_new_file = failure == Some(SaveFailure::File) && saver.files[0].take_news();
    if has_new_file || failure != saver.failure {
        let show = saver.set_failure(failure);
        drop(saver);
        show();
    }
}

/// Saves the work and returns whether that succeeded. A failure affects only the next visit; the page keeps working.
fn save_work(session: &dyn Session, [files, files_before]: &mut [FileBudget; 2]) -> bool {
    let notebook_state = session.notebook_state();
    let id = &notebook_state.lesson.id;
    let language = session.language();
    let unsaved = |line: &str| session.with_unsaved_file(line);
    let has_answers = journal::save_answers(id);
    let saved = files.store(&key(id), session.notebook(), language, &unsaved);
    match &notebook_state.before {
        // If this cannot be stored, it can still be restored until the page is left.
        Some(before) => {
            files_before.store(&before_key(id), (**before).clone(), language, &unsaved);
        }
        None => storage::remove(&before_key(id)),
    }
    if saved && notebook_state.lesson.laboratory {
        forget_link();
    }
    let (done, all) = notebook_state.progress();
    if all > 0 && (notebook_state.work > 0 || done > 1) {
        track::set_last_lesson(id);
        storage::set(
            &progress::key(id),
            &Progress {
                done: done == all,
                steps_done: done,
                steps: all,
            },
        );
    }
    saved && has_answers
}

/// Removes a share link from the URL once its run is saved as the learner's own, so that a reload does not rewind to
/// it.
fn forget_link() {
    let window = gloo_utils::window();
    let location = window.location();
    if location.hash().is_ok_and(|hash| hash.starts_with("#v1."))
        && let (Ok(history), Ok(path)) = (window.history(), location.pathname())
    {
        // If the link stays in the URL, a reload only moves the position.
        let _ = history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&path));
    }
}

/// The message for the URL's hash, if that is a share link and not an in-page anchor. Notes may follow the run.
fn message_from_url(world: &str) -> Option<Message> {
    let hash = gloo_utils::window().location().hash().ok()?;
    let hash = hash.split('&').next().unwrap_or_default();
    let name = hash.strip_prefix('#').filter(|name| !name.is_empty())?;
    if gloo_utils::document().get_element_by_id(name).is_some() {
        return None;
    }
    Some(match Link::decode(hash, &[world]) {
        Ok(link) => Message::OpenLink(Rc::new(link)),
        Err(error) => Message::Notice(Some(Notice::BadLink(error))),
    })
}
