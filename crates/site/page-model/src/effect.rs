//! What the page must do after an event, in the order of the list that it gets.

use lesson::Sentence;

use crate::event::PageEvent;
use crate::model::Cue;

/// Something that only the browser can do.
#[derive(Clone, Debug, PartialEq)]
pub enum Effect {
    /// Render what has changed.
    Render(Change),
    /// End the film in progress, and play that of the cue.
    Film {
        /// The commands to film.
        cue: Cue,
        /// Whether they are an attempt or a move, whose verdict and goals wait for the last frame.
        is_judged: bool,
    },
    /// The stage shows another picture. Play the film of its step, if the flag is set.
    Cut(bool),
    /// Move the objects to where a beat has left them, within this many milliseconds.
    Beat(u32),
    /// Scroll to a block, or to the slot that shows it.
    ScrollTo(String),
    /// Respond to a click on this object, which depends on what is on the screen.
    Offer(String),
    /// The drawer has other content than the numbers.
    CloseNumbers,
    /// Show the timeline.
    OpenTimeline,

    /// Send this event next.
    Send(PageEvent),
    /// Send this event after that many milliseconds, unless another such effect comes first.
    Debounce(PageEvent, u32),
    /// Send this event once the browser has had a turn, unless another such effect comes first.
    Yield(PageEvent),
    /// Ask this question, and send the event if the learner agrees.
    Confirm(Sentence, PageEvent),
    /// Try to download an optional part, and then send [`PageEvent::Downloaded`].
    Download(&'static str),

    /// Merge what other tabs have stored, and write the work now.
    Save,
    /// Ask the browser not to evict the storage.
    Persist,
    /// Keep a practice case's moves in the page's address.
    KeepMoves(String),
    /// Add those moves to the journal. The flag says whether they solve the case; `None` if its answer was shown.
    RecordCase(String, Option<bool>),

    /// Judge the program of this block in a worker.
    StartJudge(String),
    /// End that worker.
    StopJudge(String),
    /// Other work has taken the place of the programs that were checked.
    ForgetChecks,
}

/// How much of the page an event has changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Change {
    /// The position or the figure, which only the stage, the player and the cells show.
    Frame,
    /// Anything else.
    Page,
}
