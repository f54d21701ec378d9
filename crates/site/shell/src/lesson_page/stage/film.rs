//! Plays on the stage how the run got to its position.
//!
//! The state moves at once, so output and saved work never wait for a film. The [`Projector`] then shows earlier
//! frames instead of the present one, until the film ends or the learner does anything else.
//!
//! ```text
//!   event ──> Model::update ──> cue ──> build the reel, in slices ──> one clock ──> the stage renders once per frame
//!                                                                          └─────> travel.js moves objects in between
//! ```
//!
//! While a film plays or is paused, everything around the picture shows the frame's position
//! (`Context::shown`), although the run is already further on.

use std::cell::{Ref, RefCell};
use std::ops::Range;
use std::rc::Rc;

use charts::Description;
use gloo::timers::future::TimeoutFuture;
use page_model::{Change, Cue};
use stage_kit::{Playhead, Reel, Still, View};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

use super::focus::{self, Choice};
use crate::lesson_page::any_stage::{BuildReel, Canvas};
use crate::lesson_page::dispatch::Sender;
use crate::lesson_page::host::{SLICE_MS, now};
use crate::lesson_page::log_entry::LogEntry;
use crate::lesson_page::session::SharedSession;
use crate::strings::Lang;
use crate::travel;

mod beat;
mod browser;
mod dimming;
mod playback;
use dimming::Baseline;
pub(super) use dimming::untouched;
pub(in crate::lesson_page) use playback::percent;

/// A film that starts by itself waits this long for its replay. It then goes straight from its first frame to its last.
const PATIENCE_MS: f64 = 2_000.0;

/// What the player's controls ask of a film.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Action {
    Play,
    Resume,
    PreviousFrame,
    NextFrame,
    /// Go to this moment of a single command's film.
    Scrub(f64),
}

/// The view and the film of the stage. Clones share them.
#[derive(Clone)]
pub(crate) struct Projector(Rc<Shared>);

struct Shared {
    session: SharedSession,
    lang: Lang,
    /// The components that render for each frame.
    viewers: RefCell<Vec<Rc<UseForceUpdateHandle>>>,
    played: [NodeRef; 2],
    state: RefCell<State>,
}

#[derive(Default)]
struct State {
    /// Where the player and the controls in a still send their events; `None` until the page has been hydrated.
    send: Option<Sender>,
    choice: Choice,
    is_compact: bool,
    film: Option<Film>,
    /// Whether that is the first showing of a judged run.
    is_judged: bool,
    baseline: Option<Baseline>,
    is_slowed: bool,
    /// The position at which playback ends, if that is before the end of the run.
    stop: Option<usize>,
    /// The time until which playback waits for a caption to be read.
    next_command_at: f64,
    /// The number of films and playbacks started. It tells a task that it was superseded.
    serial: u32,
}

struct Film {
    serial: u32,
    /// The positions that it leads from and to.
    range: Range<usize>,
    subject: Subject,
    /// Only the first still, while an action is pending.
    reel: Reel,
    /// It keeps the frames' worlds, which the numbers describe.
    builder: Rc<RefCell<Box<dyn BuildReel>>>,
    /// The moment that the scrubber was dragged to, until anything else moves the film.
    scrubbed: Option<f64>,
    /// What to do once the reel is built.
    pending: Option<Action>,
    /// In milliseconds.
    time: u32,
    /// The serial number of the playback in progress.
    playback: Option<u32>,
    /// Whether objects travel between frames. With reduced motion they do not.
    travels: bool,
    /// Whether it shows a beat of a running picture. The next beat does not wait for it.
    is_beat: bool,
}

/// What a film leads up to. The film is dropped when this changes.
#[derive(PartialEq)]
struct Subject {
    branch: usize,
    entry: Option<LogEntry>,
    beside: Option<usize>,
    view: View,
}

/// What the stage shows instead of the present.
pub(crate) struct Projection {
    pub still: Still,
    /// The previous still, while objects travel from it, with a key that is new for each travel.
    pub previous: Option<(String, Html)>,
    /// The still's index, and the number of stills.
    pub frame: (usize, usize),
    /// The position after the still's command.
    pub position: usize,
    /// The caption while the film plays. It arrives with its still, and only if that stays long enough to read it.
    pub caption: String,
}

/// Connects the projector to the rendered page. `send` is the callback of the page's controls.
#[hook]
pub(crate) fn use_projection(projector: &Projector, send: Sender, has_own_stage: bool) {
    let this = projector.clone();
    // An embedded page, a review and a change of layout replace the stage's element, whose size is watched.
    let is_inline = this.0.session.model().is_inline();
    use_effect_with((has_own_stage, is_inline), move |_| {
        this.0.state.borrow_mut().send = Some(send);
        let watching = browser::watch(&this);
        move || drop(watching)
    });
}

/// Renders the calling component for each frame of a film, while `is_viewing`.
#[hook]
pub(crate) fn use_frames(projector: &Projector, is_viewing: bool) {
    let viewer = Rc::new(use_force_update());
    let shared = projector.0.clone();
    use_effect_with(is_viewing, move |is_viewing| {
        shared
            .viewers
            .borrow_mut()
            .extend(is_viewing.then(|| viewer.clone()));
        move || {
            shared
                .viewers
                .borrow_mut()
                .retain(|other| !Rc::ptr_eq(other, &viewer))
        }
    });
}

impl Projector {
    pub(in crate::lesson_page) fn new(session: &SharedSession, lang: Lang) -> Projector {
        Projector(Rc::new(Shared {
            session: session.clone(),
            lang,
            viewers: RefCell::default(),
            played: Default::default(),
            state: RefCell::default(),
        }))
    }

    /// The projector of a still, which never plays.
    pub(in crate::lesson_page) fn of_still(&self, session: &SharedSession) -> Projector {
        let still = Projector::new(session, self.0.lang);
        still.0.state.borrow_mut().send = self.0.state.borrow().send.clone();
        still
    }

    fn send(&self) -> Sender {
        self.0.state.borrow().send.clone().unwrap_or_default()
    }

    fn film(&self) -> Option<Ref<'_, Film>> {
        Ref::filter_map(self.0.state.borrow(), |state| state.film.as_ref()).ok()
    }

    fn drop_film_if(&self, is_unwanted: impl FnOnce(&Film) -> bool) {
        if self.film().is_some_and(|film| is_unwanted(&film)) {
            self.0.state.borrow_mut().film = None;
        }
    }

    /// Prepares the film of a range of the run on the stage.
    fn builder(&self, range: Range<usize>, view: View) -> Box<dyn BuildReel> {
        let (shared, canvas) = (&self.0.session, Canvas::new(self.0.lang, &self.send()));
        shared.stage().film(&shared.shown(), range, view, canvas)
    }

    /// What the stage shows at the current position.
    pub(crate) fn view(&self) -> View {
        let (session, state) = (self.0.session.shown(), self.0.state.borrow());
        let mut view = focus::view(self.0.session.stage(), &session, state.choice);
        let model = self.0.session.model();
        view.targets.extend_from_slice(model.targets());
        let is_shared = session.page_state.playback.beside.is_some();
        view.is_compact =
            !view.panels.is_empty() && (state.is_compact || is_shared || model.is_inline());
        view
    }

    /// The frame to show, unless that is the present.
    pub(crate) fn projection(&self) -> Option<Projection> {
        let film = self.film().filter(|film| !film.is_over())?;
        let (stills, Playhead { index, travel, .. }) = (film.reel.stills(), film.playhead());
        let previous = travel.map(|_| (film.travel_key(), stills[index - 1].html.clone()));
        let arrived = Some(index - usize::from(travel.is_some()));
        let arrived = arrived.filter(|it| film.is_beat || film.reel.is_captioned(*it));
        Some(Projection {
            still: stills[index].clone(),
            previous,
            frame: (index, stills.len()),
            position: film.position(),
            caption: arrived.map_or(String::new(), |it| stills[it].caption.clone()),
        })
    }

    /// The description of what the stage shows.
    pub(crate) fn description(&self) -> Description {
        let lang = self.0.lang;
        match self.film().filter(|film| !film.is_over()) {
            Some(film) => {
                let builder = film.builder.borrow();
                builder.description(&film.reel, film.playhead().index, lang)
            }
            None => self.0.session.description(lang),
        }
    }

    /// Whether the page runs in a browser, and has been hydrated.
    pub(crate) fn is_connected(&self) -> bool {
        self.0.state.borrow().send.is_some()
    }

    /// Whether a film is playing, or is about to.
    pub(crate) fn is_playing(&self) -> bool {
        self.film().is_some_and(|film| film.is_playing())
    }

    pub(crate) fn choice(&self) -> Choice {
        self.0.state.borrow().choice
    }

    pub(crate) fn choose(&self, choice: Choice) {
        self.change(|state| state.choice = choice);
        // The view may be the same, but a playground's example gives way to any choice.
        self.redraw();
    }

    /// Renders the stage, and the cell whose button shows whether its film is playing.
    fn redraw(&self) {
        self.0.session.render(Change::Frame);
    }

    /// Shows another session's picture, with or without the film of its step.
    pub(crate) fn cut(&self, plays: bool) {
        let mut state = self.0.state.borrow_mut();
        state.film = None;
        state.is_judged = false;
        drop(state);
        let step = self.0.session.shown().current_step();
        match step.filter(|step| plays && !step.is_empty() && travel::allows_motion()) {
            Some(step) => self.load(step, Action::Play, PATIENCE_MS),
            None => self.redraw(),
        }
    }

    /// Ends the film at once.
    pub(crate) fn skip(&self) {
        let mut state = self.0.state.borrow_mut();
        match &mut state.film {
            Some(film) if film.pending.is_some() => state.film = None,
            Some(film) if !film.is_over() || film.scrubbed.is_some() => {
                film.time = film.reel.duration();
                film.playback = None;
                film.scrubbed = None;
            }
            _ => return,
        }
        self.redraw();
    }

    /// Whether a running picture must wait for a film. The learner's input never does.
    pub(crate) fn holds_clock(&self) -> bool {
        self.film()
            .is_some_and(|film| film.is_watched() && !film.is_beat)
    }

    /// Ends the film, and plays that of a cue.
    pub(crate) fn play_cue(&self, cue: Cue, is_judged: bool) {
        self.skip();
        self.0.state.borrow_mut().is_judged = is_judged;
        let has_panel = !self.view().panels.is_empty();
        let range = self.0.session.model().filmed(cue, has_panel);
        if let Some(range) = range.filter(|_| travel::allows_motion()) {
            self.load(range, Action::Play, PATIENCE_MS);
        }
        self.stops();
    }

    /// Whether the film of an attempt is playing, whose verdict arrives with its last frame.
    pub(crate) fn holds_verdict(&self) -> bool {
        self.0.state.borrow().is_judged && self.is_playing()
    }

    fn subject(&self) -> Subject {
        let session = self.0.session.shown();
        let stage = self.0.session.stage();
        let run = &session.player;
        Subject {
            branch: run.current(),
            entry: stage.entry(&session, run.current(), run.position()),
            beside: session.page_state.playback.beside,
            view: self.view(),
        }
    }

    pub(crate) fn drop_outdated_film(&self) {
        self.drop_film_if(|film| film.subject != self.subject());
    }

    /// Changes the view. A film that is playing starts again in the new one.
    fn change(&self, change: impl FnOnce(&mut State)) {
        let before = self.view();
        change(&mut self.0.state.borrow_mut());
        if self.view() != before {
            self.draw_again();
        }
    }

    /// Discards every still that it has drawn.
    pub(super) fn draw_again(&self) {
        let is_playing = self.is_playing();
        self.0.state.borrow_mut().baseline = None;
        let film = self.0.state.borrow_mut().film.take();
        if let Some(film) = film.filter(|_| is_playing) {
            self.load(film.range, Action::Play, PATIENCE_MS);
        }
        self.redraw();
    }

    /// Applies an action to the film, which is that of the current step if there is none yet.
    fn act(&self, action: Action) {
        let step = self.0.session.shown().current_step();
        if action == Action::Play {
            self.drop_film_if(|film| Some(&film.range) != step.as_ref());
        }
        self.act_on(step, action);
    }

    /// Applies an action to the film, which is that of `range` if there is none yet.
    fn act_on(&self, range: Option<Range<usize>>, action: Action) {
        self.0.state.borrow_mut().is_judged = false;
        let is_built = self.film().map(|film| film.pending.is_none());
        match (is_built, range) {
            (Some(true), _) => self.perform(action),
            (None, Some(range)) => self.load(range, action, f64::INFINITY),
            _ => {}
        }
        if let Some(film) = &mut self.0.state.borrow_mut().film {
            // A film that is still being built does the latest action only.
            film.pending = film.pending.and(Some(action));
            film.scrubbed = match action {
                Action::Scrub(moment) => Some(moment),
                _ => None,
            };
        }
        self.redraw();
    }

    /// Builds the reel of a range, then performs the action.
    fn load(&self, range: Range<usize>, action: Action, patience: f64) {
        let (subject, start) = (self.subject(), now());
        let builder = self.builder(range.clone(), subject.view.clone());
        let mut state = self.0.state.borrow_mut();
        let reel = builder.opening();
        let builder = Rc::new(RefCell::new(builder));
        state.serial += 1;
        let serial = state.serial;
        state.film = Some(Film {
            serial,
            range,
            subject,
            reel,
            builder: builder.clone(),
            scrubbed: None,
            pending: Some(action),
            time: 0,
            playback: None,
            travels: travel::allows_motion(),
            is_beat: false,
        });
        drop(state);
        self.redraw();
        let this = self.clone();
        spawn_local(async move {
            loop {
                // The page paints the output first.
                TimeoutFuture::new(0).await;
                if this.film().is_none_or(|film| film.serial != serial) {
                    return;
                }
                let reel = build_for_a_slice(&mut **builder.borrow_mut(), now() - start > patience);
                if let Some(reel) = reel {
                    return this.install(reel);
                }
            }
        });
    }

    fn install(&self, reel: Reel) {
        let action = self.0.state.borrow_mut().film.as_mut().and_then(|film| {
            (film.time, film.reel) = (reel.duration(), reel);
            film.pending.take()
        });
        action.into_iter().for_each(|action| self.perform(action));
    }

    fn perform(&self, action: Action) {
        let mut guard = self.0.state.borrow_mut();
        let state = &mut *guard;
        let Some(film) = &mut state.film else {
            return;
        };
        let (time, duration) = (film.time, film.reel.duration());
        let mut ends = film.reel.ends().iter().copied();
        let (from, to) = match action {
            Action::Play => (0, duration),
            Action::Resume => (time, duration),
            Action::NextFrame => {
                let next = ends.find(|end| *end > time).unwrap_or(time);
                (if film.travels { time } else { next }, next)
            }
            Action::PreviousFrame => {
                let previous = ends.rfind(|end| *end < time).unwrap_or(0);
                (previous, previous)
            }
            Action::Scrub(moment) => (
                ((moment.fract() * f64::from(duration)) as u32)
                    .max(1)
                    .min(duration),
                0,
            ),
        };
        state.serial += 1;
        (film.time, film.playback) = (from, (from < to).then_some(state.serial));
        if from < to {
            spawn_local(self.clone().play(state.serial, from..to));
        }
        drop(guard);
        self.redraw();
        if action == Action::Play && duration == 0 {
            self.after_film(0);
        }
    }

    /// The clock. A hidden tab has no animation frames, so its film is over when it returns.
    async fn play(self, serial: u32, times: Range<u32>) {
        let mut elapsed = 0.0;
        let mut last = now();
        loop {
            travel::animation_frame().await;
            let previous = std::mem::replace(&mut last, now());
            elapsed += (last - previous) * self.speed();
            let mut state = self.0.state.borrow_mut();
            let Some(film) = state.film.as_mut().filter(|it| it.playback == Some(serial)) else {
                return;
            };
            let before = film.playhead();
            film.time = times.start.saturating_add(elapsed as u32).min(times.end);
            film.playback = film.playback.filter(|_| film.time < times.end);
            let (after, is_playing) = (film.playhead(), film.playback.is_some());
            let afterword = film.is_over().then(|| film.reel.afterword_ms());
            drop(state);
            if !is_playing {
                self.redraw();
            } else if (before.index, before.travel) == (after.index, after.travel) {
                self.pose();
            } else {
                let viewers = self.0.viewers.borrow().clone();
                viewers.iter().for_each(|viewer| viewer.force_update());
            }
            if let Some(ms) = afterword {
                self.after_film(ms);
            }
        }
    }

    /// Sets the travelling objects and the scrubber to the film's time.
    pub(super) fn pose(&self) {
        if let Some(film) = self.film()
            && let Some(ms) = film.playhead().travel
        {
            travel::pose(&film.travel_key(), ms, film.playhead().elapsed);
        }
        self.move_thumb();
    }
}

impl Film {
    fn is_playing(&self) -> bool {
        self.playback.is_some() || self.pending == Some(Action::Play)
    }

    /// Whether the stage shows the present.
    fn is_over(&self) -> bool {
        match self.pending {
            Some(action) => action != Action::Play,
            None => self.time >= self.reel.duration(),
        }
    }

    /// Whether it is playing, paused before its end, or being built.
    fn is_watched(&self) -> bool {
        self.pending.is_some() || !self.is_over()
    }

    fn travel_key(&self) -> String {
        format!("{}-{}", self.serial, self.playhead().index)
    }

    fn playhead(&self) -> Playhead {
        let mut playhead = self.reel.at(self.time);
        playhead.travel = playhead.travel.filter(|_| self.travels);
        playhead
    }
}

fn build_for_a_slice(builder: &mut dyn BuildReel, hurry: bool) -> Option<Reel> {
    let start = now();
    loop {
        let reel = builder.advance(hurry);
        if reel.is_some() || now() - start > SLICE_MS {
            return reel;
        }
    }
}
