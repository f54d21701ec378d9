//! Everything that can happen to a page. Each group has one function that handles all its variants.

use std::rc::Rc;

use lesson::{Link, SavedWork, Sentence};

use crate::model::Columns;
use crate::session::{
    AxisMode, Clock, Conflict, GuideMessage, Input, Notice, PointRun, ReadingPlace, Recheck,
    RunScript, Variation,
};
use crate::work::versions::Versions;

/// An event for [`Model::update`](crate::model::Model::update).
#[derive(Clone, Debug, PartialEq)]
pub enum PageEvent {
    /// It concerns a run, or the learner's texts and answers.
    Session(SessionEvent),
    /// It changes the figure on the stage.
    Figure(FigureEvent),
    /// It chooses that figure.
    Reader(ReaderEvent),
    /// It concerns the time in a running picture.
    Clock(ClockEvent),
    /// It concerns a practice case.
    Practice(PracticeEvent),
    /// A button gives this block, or this figure, that text. Its own becomes an earlier version.
    Replace(String, String),
    /// A download has ended, with or without success.
    Downloaded,
    /// The work has been saved, as this event required.
    Saved(Box<PageEvent>),
    /// The learner has agreed to what this event discards.
    Agreed(Box<PageEvent>),
}

/// An event for [`Session::update`](crate::session::Session::update).
#[derive(Clone, Debug, PartialEq)]
pub enum SessionEvent {
    /// It changes the position.
    Move(Move),
    /// It changes how the run is shown.
    Player(PlayerEvent),
    /// It changes the run.
    Run(RunEvent),
    /// It concerns a cell.
    Cell(CellEvent),
    /// It concerns a prediction.
    Question(QuestionEvent),
    /// It concerns a challenge or a program.
    Challenge(ChallengeEvent),
    /// Set the fields of the experiment with this ID. Empty ones remove an experiment that you have made.
    Experiment(String, String),
    /// It opens other work, or another run.
    Open(OpenEvent),
    /// It concerns the work as a whole.
    Notice(NoticeEvent),
    /// Only a playground sends it.
    Playground(PlaygroundEvent),
    /// It records what is stored, and must not disturb playback.
    Store(StoreEvent),
    /// The background run has finished, after this many milliseconds.
    Ran(f64),
    /// Parse the cells again, after an optional part has loaded.
    Reparse,
}

/// A move with the player's own controls.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// Go to a position.
    Seek(usize),
    /// Go forward one command.
    Next,
    /// Go back one command.
    Back,
    /// Go to the end of the step.
    NextStep,
    /// Go to the start of the step.
    PreviousStep,
    /// Go to the start of the run.
    First,
    /// Go to the end of the run.
    Last,
    /// Advance playback by one command.
    Tick,
}

/// A change of playback, the timeline or the drawer.
#[derive(Clone, Debug, PartialEq)]
pub enum PlayerEvent {
    /// Start or pause playback.
    PlayOrPause,
    /// Pause playback, and leave the film at its frame.
    Pause,
    /// Pause playback, and end the film.
    Skip,
    /// Set the playback speed, in commands per second.
    Speed(u32),
    /// Set the timeline's axis.
    Axis(AxisMode),
    /// Toggle between the event axis and the time axis.
    TurnAxis,
    /// Show a branch beside the current one, or none.
    Beside(Option<usize>),
    /// Explain an item of the stage in the drawer.
    Explain(String),
    /// Open the trace in the drawer, or close it.
    Trace,
    /// Close the drawer.
    Close,
    /// The page is embedded in another site.
    Embed,
}

/// A change of the run, which stops a background run first.
#[derive(Clone, Debug, PartialEq)]
pub enum RunEvent {
    /// Switch to a branch.
    Switch(usize),
    /// Rename a branch.
    Rename(usize, String),
    /// Undo the last action.
    Undo,
    /// Redo the last undone action.
    Redo,
    /// Return to the lesson's run, at the position where it was left.
    BackToLesson,
    /// Reset everything to the lesson's original state.
    StartOver,
    /// Stop whatever is running.
    Halt,
    /// Run the commands of a tool, one per line.
    Act(String),
}

/// An event of the cell with this index.
#[derive(Clone, Debug, PartialEq)]
pub enum CellEvent {
    /// Set its text.
    Edit(usize, String),
    /// Bring the run to its end.
    Run(usize),
    /// Stop it, or remove it from the queue.
    Stop(usize),
    /// Replace one of its commands, given by its index, with these lines, and run it.
    Fix(usize, usize, String),
    /// Its run took this many milliseconds.
    Took(usize, f64),
    /// Toggle between its full output and one line per command.
    Whole(usize),
    /// Restore the lesson's text.
    Restore(usize),
    /// Undo `Restore`, bringing back the learner's text.
    Unrestore(usize),
    /// Add a learner's cell after it.
    Add(usize),
    /// Remove it, if it is the learner's.
    Remove(usize),
}

/// An event of the prediction with this ID.
#[derive(Clone, Debug, PartialEq)]
pub enum QuestionEvent {
    /// Answer it.
    Answer(String, String),
    /// Clear its answer, so that it can be answered again.
    Forget(String),
    /// Explain it without an answer.
    Reveal(String),
    /// Skip it, which reveals the text after it.
    Skip(String),
    /// Start picking its answer on the stage, or cancel with `None`.
    Pointing(Option<String>),
    /// Show only this prediction, at its moment of the run.
    Review(String),
}

/// An event of the challenge or the program with this ID.
#[derive(Clone, Debug, PartialEq)]
pub enum ChallengeEvent {
    /// Set the text of its attempt.
    EditAttempt(String, String),
    /// Restore its initial text.
    RestoreAttempt(String),
    /// Show its starting state, or the moment that a prediction is about.
    WorkOn(String),
    /// Judge the attempt.
    Try(String),
    /// Reveal its next hint.
    Hint(String),
    /// Show or hide its solution.
    Compare(String),
    /// The output so far of a program's judge.
    Judging(String, Vec<Sentence>),
    /// The judge's final output.
    Judged(String, Vec<Sentence>),
    /// The program has an error: its 1-based line and column, and the message.
    Wrong(String, usize, usize, String),
    /// The judge was stopped.
    Dismissed(String),
}

/// An event that opens work or a run. It needs the optional part `interaction`.
#[derive(Clone, Debug, PartialEq)]
pub enum OpenEvent {
    /// Open saved work.
    Open(Rc<SavedWork>),
    /// Open a file's work, merged with the page's.
    Import(Rc<SavedWork>),
    /// Open work saved with another version of the lesson, keeping what still applies.
    Keep(Rc<SavedWork>),
    /// Prefer the current lesson to work on an older version. If the page is asking about that
    /// work, only the cells that both have changed give way.
    TakeNew(Rc<SavedWork>),
    /// Another tab has saved this work on the lesson. It is merged with the page's.
    Kept(Rc<SavedWork>),
    /// Replay the run of saved work whose texts are already loaded.
    Replay(Rc<SavedWork>),
    /// Open the texts of saved work without its run, because the last replay never finished.
    Recover(Rc<SavedWork>),
    /// Restore the work that was set aside.
    BringBack,
    /// Open a shared run.
    OpenLink(Rc<Link>),
    /// Open a run, on a branch of its own.
    OpenRun(Rc<RunScript>),
    /// Open a copy of the current run with one line changed, side by side with it.
    Vary(Variation),
}

/// A notice or a question about the work as a whole, or the answer to one.
#[derive(Clone, Debug, PartialEq)]
pub enum NoticeEvent {
    /// Show a notice, or clear it.
    Notice(Option<Notice>),
    /// Show a different question about saved work.
    Ask(Conflict),
    /// Keep the page's current work instead of the saved work.
    Stay,
    /// Dismiss the notice about changed results.
    Seen,
    /// The lesson was completed on an earlier visit.
    WasDone,
    /// Offer this work, which was set aside on an earlier visit.
    Before(Rc<SavedWork>),
}

/// An event that needs the optional part `playground`.
#[derive(Clone, Debug, PartialEq)]
pub enum PlaygroundEvent {
    /// Run text from the terminal.
    Enter(Rc<Input>),
    /// Put input that could not run back on the terminal's command line.
    Return(Rc<Input>),
    /// Run the playground's opening, and then set its clock.
    Arrive(String, Clock),
    /// Return to the empty world, if the learner has only watched the opening.
    DropOpening,
    /// Run the commands of a control or of the picture, in place of this many of the last ones.
    Gesture(String, usize),
    /// Show these panels, or else the ones that suit the run.
    KeepPanels(Option<Vec<String>>),
    /// A message for a laboratory's guide.
    Guide(GuideMessage),
}

/// A fact about the storage, or about a text that must be kept.
#[derive(Clone, Debug, PartialEq)]
pub enum StoreEvent {
    /// A visit with this number begins.
    Visit(u64),
    /// These are the stored versions.
    Versions(Versions),
    /// The storage holds this work, and these versions if they were just written.
    Stored(Rc<SavedWork>, Option<Rc<Versions>>),
    /// The entry that this page has read or written is gone.
    Vanished,
    /// The next edit of this block replaces a text that is not worth a version.
    Discard(String),
    /// The next edit of this block replaces its text as a whole.
    Replacing(String),
    /// This text was typed into a block before its saved text had loaded.
    Early(String, String),
    /// Delete all earlier versions.
    ClearVersions,
    /// The accepted answer of this challenge was judged again.
    Rechecked(String, Recheck),
}

/// A gesture on the picture, or a change of what it shows.
#[derive(Clone, Debug, PartialEq)]
pub enum FigureEvent {
    /// The object with this ID was clicked.
    Point(String),
    /// Run the commands of an action, one per line.
    Touch(String),
    /// A grip of the picture has moved.
    Slide(Slide),
    /// The text of the figure's cell, with a dragged value.
    Drag(String),
    /// Set the answer to a challenge from a slider, and play it.
    DragAnswer(String, String),
    /// Play the answer to this challenge as it is written, if its figure is on the stage.
    Preview(String),
    /// Take back what was dragged and done in the figure, or what a link has brought.
    ResetFigure,
    /// Make the figure's changes part of the learner's cells and run.
    ContinueFigure,
    /// Open a share link that has the address of a figure.
    OpenFigure(Rc<Link>, String),
    /// Play the run behind a point of the experiment with this ID.
    ShowRun(String, Rc<PointRun>),
    /// The figure's background run has finished.
    Drawn,
    /// The drag that has written the answer to this challenge is over. A playground has no ID.
    Rested(String),
    /// Go on judging the picture.
    Judge,
    /// Judge the playground's goal with this index.
    ChooseGoal(usize),
    /// Play the run with which you have reached that goal.
    ReplayGoal(Rc<Link>),
}

/// The commands of a grip's value.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Slide {
    /// One per line.
    pub script: String,
    /// They take the place of this many of the learner's last commands..
    pub replaces: usize,
    /// ..if the first of those begins like this.
    pub prefix: String,
}

/// Where the reader is, or wants to be.
#[derive(Clone, Debug, PartialEq)]
pub enum ReaderEvent {
    /// The window has this layout.
    Resized(Columns),
    /// In two columns, they have scrolled to a place. With the flag, a new result plays its film.
    Scrolled(ReadingPlace, bool),
    /// In one column, they have reached or touched a slot. With the flag, it plays its film.
    Entered(String, bool),
    /// They are back at the figure with this address, after a reload.
    Returned(String),
    /// Show the figure of this block or slot, wherever they are.
    Show(String),
    /// Show their run, where they left it.
    ShowOwn,
}

/// An event of the clock.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ClockEvent {
    /// The timer has fired. It runs at this speed.
    Pass(f64),
    /// Let one beat pass, and pause. A rewound picture goes forward one command instead.
    Step,
    /// Start or stop the clock.
    Set(Clock),
}

/// A move in a practice case. It needs the optional part `review`.
#[derive(Clone, Debug, PartialEq)]
pub enum PracticeEvent {
    /// Ask the first step, and repeat the moves that the page's address holds.
    Begin(String),
    /// Pick the item with this index, or drop it. In a run of small moves, that is the move.
    Pick(usize),
    /// Set the number of an item, as it is typed.
    Type(usize, String),
    /// Submit what has been picked or typed, if that is complete.
    Check,
    /// Explain the step without an answer, which ends the case.
    ShowMe,
    /// Take back the wrong answer that the picture has carried out. The case has counted already.
    Retry,
    /// Play the right answer instead of that one.
    ShowRight,
}

/// Lets a group's event stand for the event that contains it.
macro_rules! groups {
    ($parent:ident: $($variant:ident($group:ty)),+) => {
        $(impl From<$group> for PageEvent {
            fn from(event: $group) -> Self {
                $parent::$variant(event).into()
            }
        })+
    };
}

groups!(PageEvent: Session(SessionEvent), Figure(FigureEvent), Reader(ReaderEvent));
groups!(PageEvent: Clock(ClockEvent), Practice(PracticeEvent));
groups!(SessionEvent: Move(Move), Player(PlayerEvent), Run(RunEvent), Cell(CellEvent));
groups!(SessionEvent: Question(QuestionEvent), Challenge(ChallengeEvent), Open(OpenEvent));
groups!(SessionEvent: Notice(NoticeEvent), Playground(PlaygroundEvent), Store(StoreEvent));
