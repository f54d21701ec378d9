//! What the player's button and scrubber do. Both work on one *moment*: a position of the run, with a fraction for the part of
//! its command's film that has played.

use gloo::timers::future::TimeoutFuture;
use page_model::{Clock, ClockEvent, Move, PlayerEvent};
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;
use yew::prelude::*;

use super::{Action, Film, Projector};
use crate::lesson_page::host::now;
use crate::lesson_page::player::controls::Playback;
use crate::lesson_page::player::track::Track;

/// A share from 0 to 1 as an SVG length. It is never 0, which would hide the element's content.
pub(in crate::lesson_page) fn percent(share: f64) -> String {
    let hundredths = ((share * 10_000.0) as u32).max(1);
    format!("{}.{:02}%", hundredths / 100, hundredths % 100)
}

impl Projector {
    pub(in crate::lesson_page) fn playback(&self) -> Playback {
        let model = self.0.session.model();
        let session = model.shown();
        if model.is_live() {
            match model.clock().is_running() {
                true => Playback::Playing,
                false => Playback::Paused,
            }
        } else if self.is_playing() || session.page_state.playback.playing {
            Playback::Playing
        } else if session.page_state.playback.asking.is_some()
            || self.paused_at().is_some()
            || session.player.position() < self.end()
        {
            Playback::Paused
        } else {
            Playback::Ended
        }
    }

    /// The position up to which Play goes on. A figure in the text plays no later cell.
    fn end(&self) -> usize {
        let session = self.0.session.shown();
        let position = session.player.position().max(1);
        let step_end = || session.step_ends().into_iter().find(|end| *end >= position);
        let end = self.0.session.model().is_inline().then(step_end).flatten();
        end.unwrap_or_else(|| session.reached())
    }

    /// Pauses, plays on to the end of what has run, or replays the current step. At the end of a run with a clock, it stops or starts that.
    pub(in crate::lesson_page) fn toggle(&self) {
        if self.0.session.model().is_live() {
            self.skip();
            let clock = match self.0.session.model().clock().is_running() {
                true => Clock::Paused,
                false => Clock::Running(0),
            };
            return self.send().emit(ClockEvent::Set(clock));
        }
        match self.playback() {
            Playback::Playing => self.pause(),
            Playback::Paused => {
                if self.paused_at().is_some() {
                    self.act(Action::Resume);
                }
                self.play_on();
            }
            Playback::Ended if self.replays_step() => self.act(Action::Play),
            Playback::Ended if self.0.session.model().is_inline() => {}
            Playback::Ended => {
                self.send().emit(Move::First);
                self.play_on();
            }
        }
    }

    fn pause(&self) {
        self.drop_film_if(|film| film.pending.is_some());
        if let Some(film) = &mut self.0.state.borrow_mut().film {
            film.playback = None;
        }
        self.send().emit(PlayerEvent::Pause);
    }

    /// Plays command by command, as far as the cells that have run.
    fn play_on(&self) {
        let session = self.0.session.shown();
        // A playback that a question has stopped goes on to the end.
        let reached = match session.page_state.playback.asking {
            Some(_) => session.player.len(),
            None => self.end(),
        };
        let is_behind = session.player.position() < reached;
        drop(session);
        if is_behind {
            let mut state = self.0.state.borrow_mut();
            state.stop = Some(reached);
            state.next_command_at = 0.0;
            drop(state);
            self.send().emit(PlayerEvent::PlayOrPause);
            self.tick();
        }
    }

    /// Advances playback, unless that waits for a film or for a caption to be read.
    pub(in crate::lesson_page) fn tick(&self) {
        let is_on = self.0.session.shown().page_state.playback.playing;
        let waits = self.is_playing() || now() < self.0.state.borrow().next_command_at;
        if is_on && !waits && !self.stops() {
            self.send().emit(Move::Tick);
        }
    }

    /// Whether Replay shows the current step again, and not the whole run. An embedded run has no cells to tell apart.
    fn replays_step(&self) -> bool {
        let model = self.0.session.model();
        self.has_film() && !model.own().page_state.is_embedded && model.clock() == Clock::Absent
    }

    /// Whether the current step can be stepped through frame by frame.
    pub(in crate::lesson_page) fn has_film(&self) -> bool {
        self.0.session.shown().current_step().is_some()
    }

    pub(in crate::lesson_page) fn step_frame(&self, is_forward: bool) {
        // The scrubber films single commands, and a step would end at their edge.
        let step = self.0.session.shown().current_step();
        self.drop_film_if(|film| film.is_over() && Some(&film.range) != step.as_ref());
        self.act(match is_forward {
            true => Action::NextFrame,
            false => Action::PreviousFrame,
        });
    }

    /// Goes to a moment, but not beyond what has run.
    pub(in crate::lesson_page) fn scrub(&self, moment: f64) {
        let session = self.0.session.shown();
        let moment = moment.min(session.reached() as f64);
        let position = moment.ceil() as usize;
        let has_to_move =
            session.player.position() != position || session.page_state.playback.playing;
        drop(session);
        if has_to_move {
            self.skip();
            self.send().emit(Move::Seek(position));
        }
        if moment == position as f64 || !self.has_film() {
            return self.skip();
        }
        let range = position - 1..position;
        self.drop_film_if(|film| film.range != range);
        self.act_on(Some(range), Action::Scrub(moment));
    }

    /// Ends the film. A paused one ends with the command that it shows, so that what follows starts from what the learner sees.
    pub(in crate::lesson_page) fn settle(&self) {
        let paused = self.paused_at();
        self.skip();
        let position = self.0.session.shown().player.position();
        if let Some(shown) = paused.filter(|shown| *shown != position) {
            self.send().emit(Move::Seek(shown));
        }
    }

    /// The position after the command that a paused film shows.
    fn paused_at(&self) -> Option<usize> {
        let film = self.film()?;
        (!film.is_over() && !film.is_playing()).then(|| film.position())
    }

    /// The moment that the stage shows.
    pub(in crate::lesson_page) fn moment(&self) -> f64 {
        match self.film() {
            Some(film) if let Some(moment) = film.scrubbed => moment,
            Some(film) if !film.is_over() => film.moment(),
            _ => self.0.session.shown().player.position() as f64,
        }
    }

    /// The parts of the scrubber whose width is the moment.
    pub(in crate::lesson_page) fn played(&self) -> [NodeRef; 2] {
        self.0.played.clone()
    }

    pub(super) fn move_thumb(&self) {
        let width = percent(Track::of(&self.0.session.shown()).share(self.moment()));
        for part in self.0.played.iter().filter_map(NodeRef::cast::<Element>) {
            // Setting an attribute fails only for an invalid name.
            let _ = part.set_attribute("width", &width);
        }
    }

    pub(in crate::lesson_page) fn is_slowed(&self) -> bool {
        self.0.state.borrow().is_slowed
    }

    /// Halves the speed, or restores it.
    pub(in crate::lesson_page) fn slow_down(&self, is_slowed: bool) {
        self.0.state.borrow_mut().is_slowed = is_slowed;
    }

    pub(in crate::lesson_page) fn speed(&self) -> f64 {
        let speed = f64::from(self.0.session.shown().page_state.playback.speed);
        if self.is_slowed() { speed / 2.0 } else { speed }
    }

    /// Ends playback at its last command, once that command's film is over. Returns whether it has ended.
    pub(super) fn stops(&self) -> bool {
        let session = self.0.session.shown();
        let is_reached = |stop: usize| session.player.position() >= stop;
        let has_arrived = self.0.state.borrow().stop.is_some_and(is_reached);
        let stops = has_arrived && session.page_state.playback.playing && !self.is_playing();
        drop(session);
        if stops {
            self.send().emit(PlayerEvent::Pause);
        }
        stops
    }

    /// During playback, goes on to the next command as soon as a film's last caption has been read.
    pub(super) fn after_film(&self, afterword_ms: u32) {
        if self.stops() || !self.0.session.shown().page_state.playback.playing {
            return;
        }
        let wait = f64::from(afterword_ms) / self.speed();
        self.0.state.borrow_mut().next_command_at = now() + wait;
        let this = self.clone();
        spawn_local(async move {
            TimeoutFuture::new(wait as u32 + 2).await;
            this.tick();
        });
    }
}

impl Film {
    /// The position after the command of the still that is shown.
    pub(super) fn position(&self) -> usize {
        self.reel.positions()[self.playhead().index]
    }

    /// The stills of a command share the way from the previous command by their times.
    fn moment(&self) -> f64 {
        let positions = self.reel.positions();
        let position = self.position();
        let first = positions.partition_point(|earlier| *earlier < position);
        let Some(before) = first.checked_sub(1) else {
            return position as f64;
        };
        let last = positions.partition_point(|earlier| *earlier <= position) - 1;
        let ends = self.reel.ends();
        let share = f64::from(self.time - ends[before]) / f64::from(ends[last] - ends[before]);
        positions[before] as f64 + share * (position - positions[before]) as f64
    }
}
