//! What an event does to the page besides its own work. One exhaustive match says that, so a new
//! event does not compile until you have decided.

use crate::event::{
    CellEvent, ChallengeEvent, Move, NoticeEvent, OpenEvent, PlayerEvent, PlaygroundEvent,
    QuestionEvent, RunEvent, SessionEvent,
};
use crate::session::GuideMessage;

/// A property of an event.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Property {
    /// Playback goes on through it. Most of what a learner does pauses that.
    KeepsPlaying,
    /// It replaces or extends the run, so a background run must stop.
    ChangesRun,
    /// It stops a playground's clock, because it does not add to the present.
    HoldsClock,
    /// It opens a run other than the lesson's: an attempt, saved work, a link, or a generated run.
    OpensRun,
    /// It brings a run that expects an empty world, and not a playground's opening.
    ReplacesOpening,
    /// It goes on from the picture, so the learner's run is first brought there.
    StartsFromPicture,
    /// In a paused film it goes on from the frame, which is not the run's position.
    StartsFromFrame,
    /// The figure on the stage gets it too.
    ReachesFigure,
    /// In one column the stage stays in its slot: under the learner's finger, or with a run that is
    /// no block's.
    KeepsSlot,
    /// It may bring a verdict on commands.
    Judges,
}

impl SessionEvent {
    pub(crate) fn has(&self, property: Property) -> bool {
        self.properties().contains(&property)
    }

    fn properties(&self) -> &'static [Property] {
        use Property::*;
        match self {
            Self::Move(event) => match event {
                Move::Next | Move::Back | Move::NextStep | Move::PreviousStep => {
                    &[StartsFromPicture, StartsFromFrame, KeepsSlot]
                }
                Move::Seek(_) | Move::First | Move::Last => &[StartsFromPicture, KeepsSlot],
                Move::Tick => &[KeepsPlaying, StartsFromPicture, KeepsSlot],
            },
            Self::Player(event) => match event {
                PlayerEvent::PlayOrPause => &[KeepsPlaying, StartsFromPicture, KeepsSlot],
                PlayerEvent::Speed(_) => &[KeepsPlaying, ReachesFigure, KeepsSlot],
                PlayerEvent::Pause
                | PlayerEvent::Skip
                | PlayerEvent::Axis(_)
                | PlayerEvent::TurnAxis
                | PlayerEvent::Embed => &[ReachesFigure, KeepsSlot],
                PlayerEvent::Beside(_) => &[StartsFromPicture, KeepsSlot],
                PlayerEvent::Explain(_) => &[KeepsSlot],
                PlayerEvent::Trace | PlayerEvent::Close => &[KeepsPlaying, KeepsSlot],
            },
            Self::Run(event) => match event {
                RunEvent::Switch(_) | RunEvent::Rename(..) | RunEvent::Undo | RunEvent::Redo => {
                    &[ChangesRun, HoldsClock, KeepsSlot]
                }
                RunEvent::BackToLesson => &[ChangesRun, HoldsClock],
                RunEvent::StartOver => &[ChangesRun, HoldsClock, ReplacesOpening],
                RunEvent::Halt => &[ChangesRun],
                RunEvent::Act(_) => &[
                    ChangesRun,
                    ReplacesOpening,
                    StartsFromPicture,
                    StartsFromFrame,
                    KeepsSlot,
                ],
            },
            Self::Cell(event) => match event {
                CellEvent::Run(_) => &[HoldsClock],
                CellEvent::Fix(..) => &[ChangesRun, HoldsClock],
                CellEvent::Took(..) => &[KeepsPlaying],
                CellEvent::Whole(_) => &[ReachesFigure],
                CellEvent::Edit(..)
                | CellEvent::Stop(_)
                | CellEvent::Restore(_)
                | CellEvent::Unrestore(_)
                | CellEvent::Add(_)
                | CellEvent::Remove(_) => &[],
            },
            Self::Question(event) => match event {
                QuestionEvent::Pointing(Some(_)) => &[StartsFromPicture],
                QuestionEvent::Pointing(None)
                | QuestionEvent::Answer(..)
                | QuestionEvent::Forget(_)
                | QuestionEvent::Reveal(_)
                | QuestionEvent::Skip(_)
                | QuestionEvent::Review(_) => &[],
            },
            Self::Challenge(event) => match event {
                ChallengeEvent::Try(_) => {
                    &[ChangesRun, HoldsClock, OpensRun, ReplacesOpening, Judges]
                }
                ChallengeEvent::WorkOn(_) => &[ChangesRun, HoldsClock],
                ChallengeEvent::Judging(..) | ChallengeEvent::Judged(..) => &[KeepsPlaying],
                ChallengeEvent::EditAttempt(..)
                | ChallengeEvent::RestoreAttempt(_)
                | ChallengeEvent::Hint(_)
                | ChallengeEvent::Compare(_)
                | ChallengeEvent::Wrong(..)
                | ChallengeEvent::Dismissed(_) => &[],
            },
            Self::Open(event) => match event {
                OpenEvent::Open(_)
                | OpenEvent::Import(_)
                | OpenEvent::Keep(_)
                | OpenEvent::Replay(_)
                | OpenEvent::BringBack => &[ChangesRun, HoldsClock, OpensRun, ReplacesOpening],
                OpenEvent::OpenRun(_) => {
                    &[ChangesRun, HoldsClock, OpensRun, ReplacesOpening, KeepsSlot]
                }
                OpenEvent::Vary(_) => &[
                    ChangesRun,
                    HoldsClock,
                    OpensRun,
                    StartsFromPicture,
                    KeepsSlot,
                ],
                OpenEvent::OpenLink(_) => &[OpensRun, ReplacesOpening, KeepsSlot],
                OpenEvent::Kept(_) => &[KeepsPlaying, OpensRun, ReplacesOpening],
                OpenEvent::TakeNew(_) | OpenEvent::Recover(_) => &[OpensRun, ReplacesOpening],
            },
            Self::Notice(event) => match event {
                NoticeEvent::Notice(_) => &[KeepsPlaying],
                NoticeEvent::Ask(_)
                | NoticeEvent::Stay
                | NoticeEvent::Seen
                | NoticeEvent::WasDone
                | NoticeEvent::Before(_) => &[],
            },
            Self::Playground(event) => match event {
                PlaygroundEvent::Gesture(..) => &[ChangesRun, StartsFromFrame],
                PlaygroundEvent::KeepPanels(_) | PlaygroundEvent::Guide(GuideMessage::Judge) => {
                    &[KeepsPlaying]
                }
                PlaygroundEvent::Enter(_)
                | PlaygroundEvent::Return(_)
                | PlaygroundEvent::Arrive(..)
                | PlaygroundEvent::DropOpening
                | PlaygroundEvent::Guide(_) => &[],
            },
            Self::Experiment(..) | Self::Store(_) => &[KeepsPlaying],
            Self::Ran(_) => &[Judges],
            Self::Reparse => &[],
        }
    }
}
