//! A timer on its way into the hierarchical wheel: it tries each level's reach, and then drops into its slot.

use lesson::{Lang, say};
use timers::wheel::SlotPosition;
use timers_world::timers::{Command, LEVEL_BEATS, Placement, SIFT_BEATS};

use super::{Frame, Line, beat_among, fired};

/// How far a frame has come in the listing `place`.
pub(super) struct Placing {
    pub(super) placement: Placement,
    /// The level that the timer is trying; `None` once it is in its slot.
    pub(super) trying: Option<usize>,
}

impl Placing {
    pub(super) fn of(frame: &Frame) -> Option<Placing> {
        let is_news = frame.refusal().is_none() && !matches!(frame.command(), Some(Command::Show));
        let placement = Placement::latest(frame.world).filter(|_| is_news)?;
        // The heap's frames come first, and must not show a new timer in its slot already.
        let early = beat_among(frame, SIFT_BEATS).filter(|_| !placement.is_cascade);
        let trying = beat_among(frame, LEVEL_BEATS).or(early.and(Some(0)));
        let has_fired = fired(frame).any(|timer| timer.deadline == frame.world.now());
        (trying.is_some() || !has_fired).then_some(Placing {
            placement,
            trying: trying.map(|index| index + 1),
        })
    }

    /// Whether the timer has just been added, and is in its slot.
    pub(super) fn is_new_and_placed(&self) -> bool {
        self.trying.is_none() && !self.placement.is_cascade
    }

    /// The latest deadline that a level can take.
    pub(super) fn last_tick(&self, level: usize) -> u64 {
        self.placement.next + Placement::span(level + 1) - 1
    }

    /// The delay beside a level's reach.
    pub(super) fn comparison(&self, level: usize) -> String {
        let delay = self.placement.timer.deadline - self.placement.next;
        let reach = Placement::span(level + 1);
        let sign = if delay < reach { "<" } else { "≥" };
        format!("{delay} {sign} {reach}")
    }

    pub(super) fn line(&self) -> Line {
        let (due, next) = (self.placement.timer.deadline, self.placement.next);
        let SlotPosition { level, slot } = self.placement.position;
        let span = Placement::span(level);
        match self.trying {
            Some(level) => (
                "for due-next",
                format!("{due} - {next} = {}", self.comparison(level)),
            ),
            None => ("slot = due", format!("{due} / {span} % 8 = {slot}")),
        }
    }

    /// `None` at the end of a cascade, which may have moved other timers too.
    pub(super) fn caption(&self, lang: Lang) -> Option<String> {
        let due = self.placement.timer.deadline;
        let SlotPosition { level, slot } = self.placement.position;
        Some(match self.trying {
            Some(tried) if tried < level => say!(
                lang,
                "{due} is too far for level {tried}.",
                "{due} 超出第 {tried} 级的范围。"
            ),
            Some(_) => say!(
                lang,
                "Level {level} reaches {due}.",
                "第 {level} 级能覆盖 {due}。"
            ),
            None if self.placement.is_cascade => return None,
            None => say!(
                lang,
                "{due} goes into slot {slot} of level {level}.",
                "{due} 放进第 {level} 级的 {slot} 号槽。"
            ),
        })
    }
}
