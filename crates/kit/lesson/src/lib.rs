//! The building blocks of every lesson: the [`World`] that a learner acts on, the [`Player`] that navigates the log of
//! commands, and the [`Job`] for long-running work.
//!
//! Text is the only untyped representation. The same line of text serves as a cell, a lesson step, a test, a
//! saved run and part of a link. A world parses it into a command, applies it, and returns printable events.

#![warn(clippy::missing_errors_doc)]

mod lang;
pub use lang::{Lang, Localized, Sentence, noun, plural};

mod world;
pub use world::{Offer, ParseError, Refusal, Verb, World, apply_whole};

mod erased;

mod pace;
mod player;
pub mod practice;
pub use player::{
    AnyBranch, AnyPartialRestore, AnyPlayer, AnyReplay, AnyStepInProgress, Branch, DynBranches,
    Entry, Fork, PartialRestore, Player, Replay, RestoreError, SavedBranch, SavedStep,
    SkippedCommand, Step, StepInProgress,
};

mod film;
pub use film::{Beat, FRAMES_MAX, Film, FilmFrame, Filming, thin};

mod lesson;
pub use lesson::{
    Answer, Block, Callout, CalloutKind, Cell, Challenge, ChallengeKind, Choice, Condition,
    Example, Figure, Lesson, Predict, Probe, Program, SeedQuota, Source, StartingPoint, Test,
    Verbs,
};

pub mod format;
pub use format::{
    Compatibility, Focus, SavedAnswer, SavedAttempt, SavedCell, SavedSubmission, SavedWork,
    Staging, Translation,
};

pub mod prose;
pub use prose::{Align, Inline, Prose, Target};

mod blank;
pub use blank::playground_id;

mod reference;
pub use reference::{Metric, MetricKind, Reference};

mod terminal;
pub use terminal::{Client, ServerLog};

mod optional;
pub use optional::{Deferred, OptionalPart, needs_optional_part};

mod script;
pub use script::{ScriptError, parse_script};

mod answer;
pub use answer::{Grade, parse_float};

mod metric;
pub use metric::{Comparison, Expectation, JudgedRun, Measurement, Value, When};

mod attempt;
pub use attempt::{AnyJudging, Evidence, Finding, Judging, MAX_ATTEMPT_COST, Verdict};

mod goal;

mod outputs;

mod hint;

mod replacement;

mod listing;

mod slider;

mod journal;

pub mod experiment;
pub use experiment::Experiment;

/// Exercises, and the reports of their judge.
pub mod exercise;

mod check;
pub use check::{
    CheckReport, Judge, ProgramError, check, check_report, check_tasks, check_with_metrics, diff,
    no_judge, record, record_tables, unknown_metric, warnings,
};

mod book;
pub use book::{
    Book, CourseInfo, Glossary, LABORATORY_IDS, Part, Playground, RetiredLesson, Summary,
    SummaryEntry, Term, Track,
};

mod link;
pub use link::{
    ACTIONS_MAX, Action, LINK_MAX, Link, LinkError, decode_text, encode_text,
    without_trailing_punctuation,
};

mod pattern;
pub use pattern::Pattern;

mod diagnostic;
pub use diagnostic::Diagnostic;

pub mod text;

mod job;
pub use job::{Job, Progress};

pub use erased::{
    AnyCommand, AnyEntry, AnyWorld, DynCommand, DynEntry, DynJudgedLog, DynLog, DynWorld,
    WorldType, erase_world, world_type,
};
pub use format::digression::{Digression, folds};
pub use format::staging::{NamedOutcome, question_above_opening};
pub use goal::{Goal, GoalKind, Judgement, PlaygroundGoal, Wording, challenge_of};
pub use hint::without_hint;
pub use journal::{Journal, Note, Place, Record, RecordKind};
pub use listing::{Listing, split_comment};
pub use pace::Pace;
pub use prose::anchors::numbered_anchor;
pub use replacement::{is_replaced, mark_of, predecessors};
pub use slider::Slider;

/// An error's text without a last line that repeats an earlier one. etcdctl prints a usage error again as it exits.
#[must_use]
pub fn error_once(error: &str) -> &str {
    match error.trim_end().rsplit_once('\n') {
        Some((earlier, last)) if earlier.lines().any(|line| line == last) => earlier.trim_end(),
        _ => error,
    }
}
