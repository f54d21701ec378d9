//! A playground that you play by hand: the run that it opens with, and your gestures.
//!
//! The opening is an ordinary run, so a typed command acts on what you see. While you have only watched, it is no work: nothing is
//! saved, and anything that brings a run of its own replaces it without asking.

use std::rc::Rc;

use lesson::AnyPlayer;

use super::common_prefix::matching;
use super::run_origin::SHARED;
use super::{Clock, IDLE, Session};
use crate::event::PlaygroundEvent;

/// The name of the steps of a playground's opening, which have one command each.
const OPENING: &str = "opening";
/// The name of a step that a control or the picture has added.
const GESTURE: &str = "by-hand";

/// Where a command of a playground came from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Source {
    /// The script that the playground opens with.
    Opening,
    /// The running clock.
    Clock,
    /// A control, or a click on the picture.
    Gesture,
    /// A link, which does not say how its commands were given.
    Link,
    /// The terminal.
    Typed,
}

impl Session {
    /// The source of the command that leads to a position.
    pub fn source(&self, position: usize) -> Source {
        let branch = self.player.branch();
        let begun = &branch.steps()[..branch.steps_begun(position)];
        match begun.last().map(|step| step.name.as_str()) {
            Some(OPENING) => Source::Opening,
            Some(IDLE) => Source::Clock,
            Some(GESTURE) => Source::Gesture,
            Some(SHARED) => Source::Link,
            _ => Source::Typed,
        }
    }

    /// Whether the run has gone on from an opening. A link's has if it begins with the commands of this one.
    pub fn has_opening(&self) -> bool {
        let commands = || {
            self.player
                .world_type()
                .parse_script(self.setup.opening?)
                .ok()
        };
        match self.source(self.player.len().min(1)) {
            Source::Opening => true,
            Source::Link => commands()
                .is_some_and(|it| matching(self.player.branch().log().iter(), &it) == it.len()),
            _ => false,
        }
    }

    /// Whether this is a playground whose run is played by hand, and not a script that expects a still world.
    pub fn is_by_hand(&self) -> bool {
        let latest = self.source(self.player.position());
        self.page_state.lesson.is_blank()
            && (matches!(latest, Source::Gesture | Source::Clock) || self.has_opening())
    }

    /// Whether the run is only the opening, and the time since.
    pub fn is_untouched(&self) -> bool {
        let mut names = self.player.branch().steps().iter().map(|step| &step.name);
        self.player.branches().count() == 1
            && names.next().is_some_and(|name| name == OPENING)
            && names.all(|name| name == OPENING || name == IDLE)
    }

    pub(super) fn on_playground(&mut self, event: PlaygroundEvent) {
        match event {
            PlaygroundEvent::Enter(input) => self.enter(&input),
            PlaygroundEvent::Return(input) => self.page_state.terminal.returned = Some(input),
            PlaygroundEvent::Arrive(opening, clock) => self.arrive(&opening, clock),
            PlaygroundEvent::DropOpening => self.drop_opening(),
            PlaygroundEvent::Gesture(script, replaces) => self.gesture(&script, replaces),
            PlaygroundEvent::KeepPanels(panels) => self.page_state.playback.kept_panels = panels,
            PlaygroundEvent::Guide(message) => self.guide(message),
        }
    }

    /// Runs the opening, unless there is a run already.
    pub(super) fn arrive(&mut self, opening: &str, clock: Clock) {
        let state = &self.page_state;
        if !self.player.is_empty()
            || self.background_run.is_some()
            || state.notices.question.is_some()
        {
            return;
        }
        let is_watching = state.work.before.is_none() || !state.has_changes();
        let commands = self.world_type().parse_script(opening);
        let commands = commands.expect("a stage's tests run its opening");
        self.run_own(
            commands.into_iter().map(|it| (it, "")).collect(),
            OPENING,
            false,
        );
        self.page_state.playback.clock = clock;
        self.page_state.playback.is_watching = is_watching;
    }

    /// Returns to the empty world, if you have only watched.
    pub(super) fn drop_opening(&mut self) {
        if self.is_untouched() {
            self.stop();
            self.player = AnyPlayer::clone(&self.script);
            let state = &mut self.page_state;
            (state.terminal.typed, state.playback.kept_panels) = (Rc::default(), None);
            state.terminal.rejected.clear();
            state.clear_selection();
            state.playback.clock = Clock::Absent;
            self.begin();
        }
    }

    /// Runs the commands of a gesture as one step. It takes the place of the last one if that has `replaces` commands.
    pub(super) fn gesture(&mut self, script: &str, replaces: usize) {
        let (position, branch) = (self.player.position(), self.player.branch());
        let last = branch.steps().last().map_or(0, |step| step.start);
        let is_own = matches!(self.source(position), Source::Gesture | Source::Clock);
        if is_own && replaces > 0 && last + replaces == position && self.player.retract_to(last) {
            self.page_state.work.revision += 1;
        }
        self.run_script(script, GESTURE);
    }
}
