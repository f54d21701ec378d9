//! What a page opens when it starts: the stored work, then the run in its address or from a lesson.
//!
//! If `replaying.<lesson>` is still set at the next visit, the replay crashed or hung, and the page
//! opens the texts without the run.

use std::rc::Rc;

use lesson::{Compatibility, LINK_MAX, Lesson, Link, SavedWork};
use page_model::{
    Conflict, FigureEvent, Notice, NoticeEvent, OpenEvent, PageEvent, Session, StoreEvent,
};

use super::{handoff, saved_work};
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::session::SharedSession;
use crate::site::journal::notes;
use crate::site::progress;
use crate::site::work::{Stored, slot_key};
use crate::{address, storage};

/// Separates a figure's address from the run in a share link. A run has no `&`.
const FIGURE: &str = "&figure=";

/// A share link's hash, followed by its figure's address if that fits.
pub(in crate::lesson_page) fn with_figure(hash: String, figure: Option<String>) -> String {
    let figure = figure.filter(|it| hash.len() + FIGURE.len() + it.len() <= LINK_MAX);
    figure.map_or(hash.clone(), |figure| format!("{hash}{FIGURE}{figure}"))
}

/// Opens the stored work, if any, and the run in the URL. Returns whether the page then matches what is stored.
pub(super) fn open(stored: Option<Stored>, shared: &SharedSession, send: &Sender) -> bool {
    let lesson = shared.own().page_state.lesson.clone();
    let world = shared.own().setup.language.world;
    let mut fits = false;
    // An earlier release's slot is still there only if the storage had no space to adopt it.
    let mut before = saved_work::saved_work(&slot_key("before", &lesson.id)).map(Rc::new);
    if let Some(Stored { work, versions }) = stored {
        fits = work.fit(&lesson) == Compatibility::Same;
        let versions = versions.unwrap_or_default();
        let latest = versions.pages.last().map(|page| page.work.clone());
        before = before.or(latest.filter(|latest| !latest.is_same_work(&work)));
        send.emit(StoreEvent::Versions(versions));
        send.emit(opening(&lesson, work.clone()));
        send.emit(StoreEvent::Stored(work, None));
    }
    let came = match message_from_url(world) {
        Some(message) => vec![message],
        None => Vec::from_iter(handoff::take(&lesson).into_iter().flatten()),
    };
    let progress = saved_work::progress(&progress::key(&lesson.id));
    if progress.is_some_and(|progress| progress.done) {
        send.emit(NoticeEvent::WasDone);
    }
    if let Some(before) = before {
        send.emit(NoticeEvent::Before(before));
    }
    let matches = fits && came.is_empty();
    for message in came {
        send.emit(message);
    }
    matches
}

/// The message that opens stored work. Marks its replay as begun.
fn opening(lesson: &Lesson, work: Rc<SavedWork>) -> OpenEvent {
    let replaying = slot_key("replaying", &lesson.id);
    let has_crashed = storage::has(&replaying) && !work.branches.is_empty();
    storage::set(&replaying, &true);
    if has_crashed {
        OpenEvent::Recover(work)
    } else {
        OpenEvent::Open(work)
    }
}

/// Whether a run is being replayed, or awaits the learner's decision after a crash.
pub(super) fn is_replaying(session: &Session) -> bool {
    session.background_run.is_some()
        || matches!(
            session.page_state.notices.question,
            Some(Conflict::Crashed(_))
        )
}

pub(super) fn clear_replay_marker(session: &Session) {
    if !crate::frame::is_review() {
        storage::remove(&slot_key("replaying", &session.page_state.lesson.id));
    }
}

/// Whether [`open`] will find anything, and so needs the part `saved_work`.
pub(crate) fn opens_anything(lesson: &Lesson, world: &str) -> bool {
    let slots = ["work", "before", "progress"];
    slots.iter().any(|slot| storage::has(&slot_key(slot, &lesson.id)))
        || handoff::is_waiting(lesson)
        // An embedded page shows no notice for a link that opens.
        || !crate::frame::is_embedded() && message_from_url(world).is_some()
}

/// What [`open`] will open, without side effects.
pub(crate) fn opened_at_start(lesson: &Lesson, world: &str) -> Vec<PageEvent> {
    let saved = saved_work::saved_work(&crate::site::work::key(&lesson.id));
    let works = saved.into_iter().chain(handoff::peek(lesson));
    let works = works.map(|saved_work| OpenEvent::Open(Rc::new(saved_work)).into());
    works.chain(message_from_url(world)).collect()
}

/// Removes a share link from the URL once the learner's work has gone on from it, so that a reload does not rewind to it.
/// A lesson keeps a shared run, which has a branch of its own, and shared notes.
pub(super) fn forget_link(lesson: &Lesson) {
    let window = gloo::utils::window();
    let location = window.location();
    let is_outdated =
        |hash: &str| lesson.laboratory || hash.contains(FIGURE) && !hash.contains(notes::IN_LINK);
    if location
        .hash()
        .is_ok_and(|hash| hash.starts_with("#v1.") && is_outdated(&hash))
        && let (Ok(history), Ok(path)) = (window.history(), location.pathname())
    {
        // If the link stays in the URL, a reload only moves the position.
        let address = path + location.search().unwrap_or_default().as_str();
        let _ = history.replace_state_with_url(&wasm_bindgen::JsValue::NULL, "", Some(&address));
    }
}

/// The message for the URL's hash, if that is a share link.
pub(super) fn message_from_url(world: &str) -> Option<PageEvent> {
    let hash = address::without_tracking(&gloo::utils::window().location().hash().ok()?);
    let run = hash.split('&').next().unwrap_or_default();
    // Anything else is an anchor. For one that the page lacks, the browser shows its top.
    let version = run.strip_prefix("#v")?.split('.').next()?;
    let is_element = gloo::utils::document()
        .get_element_by_id(&run[1..])
        .is_some();
    if is_element || version.parse::<u32>().is_err() {
        return None;
    }
    Some(message_from_link(&hash, world))
}

/// The message that opens a share link's hash. A figure and notes may follow the run.
pub(crate) fn message_from_link(hash: &str, world: &str) -> PageEvent {
    let figure = hash
        .split_once(FIGURE)
        .and_then(|(_, rest)| rest.split('&').next());
    let run = hash.split('&').next().unwrap_or_default();
    match Link::decode(run, &[world]) {
        Ok(link) => match figure {
            Some(figure) => FigureEvent::OpenFigure(Rc::new(link), figure.to_owned()).into(),
            None => OpenEvent::OpenLink(Rc::new(link)).into(),
        },
        Err(error) => NoticeEvent::Notice(Some(Notice::BadLink(error))).into(),
    }
}
