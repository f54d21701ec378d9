//! A world: what a learner acts on, one line of text at a time.

use std::fmt::{Debug, Display};
use std::ops::Range;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::film::Film;
use crate::lang::{Lang, Localized, Sentence};
use crate::metric::{JudgedRun, Measurement};
use crate::reference::Reference;
use crate::terminal::{Client, ServerLog};

/// A small simulated system around an engine: a store and its clients, five Raft nodes and a network, or an array to
/// shuffle.
///
/// A world is a value. It has no clock, no I/O and no randomness beyond its seed, so replaying the same commands gives
/// the same events and an equal world, natively and in WebAssembly.
///
/// # What a new world needs
///
/// Write the two types, [`NAME`](World::NAME), [`new`](World::new), [`apply`](World::apply) and [`verbs`](World::verbs).
/// A world of this repository also needs [`reference`](World::reference) for its playground, and
/// [`measure`](World::measure) for its challenges. Everything else has a default that suits a small world.
///
/// | Group | Starts at | Override its items if |
/// | --- | --- | --- |
/// | cells and the log | [`LANGUAGE`](World::LANGUAGE) | a command spans lines or only reads, or an event is a hint or is not printed |
/// | long commands and films | [`cost`](World::cost) | a command is slow, or its film needs frames from inside it |
/// | challenges | [`INSPECTIONS`](World::INSPECTIONS) | the world has metrics, or a verb is not the first word of its line |
/// | terminal | [`reference`](World::reference) | the playground has completions, several clients or a guided tour |
/// | clock | [`idle`](World::idle) | time passes by itself in the playground |
/// | stored work | [`stored`](World::stored) | a release changes or renames a command, or a line carries a file |
///
/// # Instead of adding a method
///
/// The author of every world must read each method. Express what only one world needs as
/// its commands and events, or as a method of its own type. Its stage, workshop or laboratory knows that type, and can
/// call the method. Extend this trait only for what generic code must ask of several worlds, and give the item a default.
pub trait World: Clone + PartialEq + Debug + 'static {
    // Required.

    /// A command: one line of the world's language. `Display` gives the canonical spelling, which parses back to the
    /// same command.
    type Command: FromStr<Err = ParseError> + Display + Clone + PartialEq + Debug + 'static;
    /// An event: one effect of a command. It formats as its output in a cell: one or more lines, without a trailing
    /// line break.
    type Event: Localized + Clone + PartialEq + Debug + 'static;

    /// The world's name in front matter and links: `shuffle`, `etcd`, `raft`.
    const NAME: &'static str;

    /// The world before its first command.
    fn new(seed: u64) -> Self;

    /// Applies a command and returns its events.
    ///
    /// The result depends on nothing but `self` and `command`.
    ///
    /// # Errors
    /// The world refuses the command, and is left unchanged.
    fn apply(&mut self, command: &Self::Command) -> Result<Vec<Self::Event>, Refusal>;

    /// The verbs a line can begin with, for completion and help, in the order a learner meets them.
    fn verbs() -> &'static [Verb];

    // Cells and the log.

    /// The name of its language, which marks its cells in a lesson: `etcdctl` for the world `etcd`.
    const LANGUAGE: &'static str = Self::NAME;

    /// The part of this world that a page downloads only when a command needs it.
    const OPTIONAL_PART: Option<crate::OptionalPart> = None;

    /// The maximum number of checkpoints per branch. A seek replays at most `2 / COPIES_MAX` of the log, so raise it
    /// for a world that is cheap to copy and slow to replay.
    const COPIES_MAX: usize = 16;

    /// Splits the text of a cell into commands, and returns their byte ranges in order.
    ///
    /// By default each line is a command; a language may have multi-line ones, such as here-documents. Blank lines and
    /// lines that begin with `#` are skipped.
    fn commands(text: &str) -> Vec<Range<usize>> {
        let start = |line: &str| line.as_ptr() as usize - text.as_ptr() as usize;
        let commands = text
            .lines()
            .map(str::trim)
            .filter(|line| !line.is_empty() && !line.starts_with('#'));
        commands
            .map(|line| start(line)..start(line) + line.len())
            .collect()
    }

    /// Whether a cell prints the event. Events that only serve the stage or the 'why' explanation are logged but not
    /// printed.
    fn is_printed(_event: &Self::Event) -> bool {
        true
    }

    /// The end of an event's output that is only advice, as [`Sentence::with_hint`] marks it.
    ///
    /// A cell prints it, but conditions and recorded outputs match with or without it. So whatever
    /// a release adds to the output of an existing command must be a hint.
    fn hint(_event: &Self::Event) -> Option<&Sentence> {
        None
    }

    /// Whether a command is read-only in every state, so that a replay can skip it.
    fn is_read_only(_command: &Self::Command) -> bool {
        false
    }

    /// The error with which the simulated system answered a command that the world did not refuse, such as Redis's
    /// `(error) ERR unknown command`. `self` is the world after the command.
    fn error_reply(&self, _command: &Self::Command, _events: &[Self::Event]) -> Option<String> {
        None
    }

    // Long commands and films.

    /// The cost of a command, where a cheap one is 1. The player takes a checkpoint after an expensive command, so that
    /// stepping back does not repeat it.
    fn cost(_command: &Self::Command) -> u64 {
        1
    }

    /// Applies one part of a long command, so that the caller can yield in between. Returns true while parts remain.
    ///
    /// `before` is the world before the first part, and `events` accumulates the events since. All parts together equal
    /// [`World::apply`]. Between parts the world is in an intermediate state and must not be read; to cancel, restore
    /// `before`. Only expensive commands are applied this way, and most of them still have a single part.
    ///
    /// # Errors
    /// As for [`World::apply`]. A later part that is refused restores `before`.
    fn apply_part(
        &mut self,
        command: &Self::Command,
        _before: &Self,
        events: &mut Vec<Self::Event>,
    ) -> Result<bool, Refusal> {
        *events = self.apply(command)?;
        Ok(false)
    }

    /// Like [`World::apply_part`], and offers `film` a frame wherever something has happened and the state can be drawn.
    ///
    /// The world and the events must end up the same as without a film. The end of a command is a frame anyway.
    ///
    /// # Errors
    /// As for [`World::apply_part`].
    fn film_part(
        &mut self,
        command: &Self::Command,
        before: &Self,
        events: &mut Vec<Self::Event>,
        _film: &mut Film<Self>,
    ) -> Result<bool, Refusal> {
        self.apply_part(command, before, events)
    }

    /// How far a long command has come, in a few words: `412,000 rows read`. Only this method and the next are called
    /// between two parts.
    fn progress(&self) -> Option<Sentence> {
        None
    }

    /// Whether a long command has taken far longer than its [`World::cost`] can tell. A judge then gives up, because in a
    /// terminal nobody can stop it.
    fn is_overdue(&self) -> bool {
        false
    }

    /// Whether `command`, which has just been applied, paused before its work was done, so that applying it again continues it.
    /// A playground then repeats it until it is done or you stop it.
    fn has_paused(&self, _command: &Self::Command) -> bool {
        false
    }

    /// Spends a few milliseconds precomputing an event's lazily computed output. Returns true while work remains;
    /// formatting the event earlier blocks until the rest is done. Most events have nothing to compute.
    fn precompute(_event: &Self::Event) -> bool {
        false
    }

    // Challenges.

    /// Commands that show the state and are no answer to a challenge, beyond `help`, `show`, `status`, `stats` and those of
    /// [`World::is_read_only`]. Each is a verb in lower case, and optionally the text that must follow it: `member list`.
    const INSPECTIONS: &'static [&'static str] = &[];

    /// Commands that read data, written like [`World::INSPECTIONS`]. They are answers to a challenge whose solution has one.
    const QUERIES: &'static [&'static str] = &["get"];

    /// Verbs that were renamed, as `(former, current)`. A challenge may allow or forbid a verb by either name.
    const RENAMED_VERBS: &'static [(&'static str, &'static str)] = &[];

    /// Measures a run for a challenge's `expect:`, `ever:` and `always:`. `None` means that the world has no such metric,
    /// whatever its state; a metric with nothing to measure gives [`Value::Missing`](crate::Value::Missing).
    fn measure(_metric: &str, _run: &JudgedRun<'_, Self>) -> Option<Measurement> {
        None
    }

    /// Promises that only these metrics will be read from now on, as in an experiment. The world may then skip work, as long
    /// as their values, its refusals and its error replies stay the same.
    fn narrow_to(&mut self, _metrics: &[&str]) {}

    /// A command's verb, one of [`World::verbs`], which challenges can allow or forbid. By default, the first word of
    /// its line.
    fn verb(command: &Self::Command) -> String {
        let line = command.to_string();
        line.split_whitespace()
            .next()
            .unwrap_or_default()
            .to_owned()
    }

    /// The verbs of all commands on a line, if the language can have several. A challenge's `allow:` and `forbid:` apply
    /// to each. If a command can run others that only its run reveals, give the world the metric `called VERB`, which `forbid:` also checks.
    fn all_verbs(command: &Self::Command) -> Vec<String> {
        vec![Self::verb(command)]
    }

    // Terminal.

    /// The introduction, examples and limits for the world's playground and command reference.
    fn reference() -> Reference {
        Reference::default()
    }

    /// Completions for the words after a verb, in display order. Most languages are small enough to need none.
    fn completions() -> &'static [Offer] {
        &[]
    }

    /// The prompt for another line, if the last command of `text` is unfinished: `>` after an open quote, a `\` or the start
    /// of a here-document, or the question of an interactive command. `text` ends with a line break.
    fn continuation(_text: &str) -> Option<&'static str> {
        None
    }

    /// The clients that a terminal has a tab for, the default one first. Empty if the language has no `@name`.
    fn clients(&self) -> Vec<Client> {
        Vec::new()
    }

    /// The client that runs a command. `None` for a command about the whole world, which every tab shows.
    fn client_of(_command: &Self::Command) -> Option<String> {
        None
    }

    /// The client whose tab shows an event, whichever command caused it: the output of a watch, say.
    fn recipient(_event: &Self::Event) -> Option<String> {
        None
    }

    /// Commands that an event suggests running next. A terminal offers them as a button.
    fn suggestion(_event: &Self::Event) -> Option<&str> {
        None
    }

    /// The logs of the world's servers.
    fn server_logs(&self) -> Vec<ServerLog> {
        Vec::new()
    }

    /// The commands that a guided tour runs first, so that `step` works in this world as it does in the lesson's own, `scripted`.
    fn preparation(&self, _scripted: &Self, _step: &[Self::Command]) -> Vec<Self::Command> {
        Vec::new()
    }

    // Clock.

    /// The command that advances time by this many milliseconds, if this world's playground has a running clock.
    fn idle(_ms: u64) -> Option<Self::Command> {
        None
    }

    /// The milliseconds of a command that [`World::idle`] made.
    fn idle_ms(_command: &Self::Command) -> Option<u64> {
        None
    }

    /// While something too quick to watch is about to happen, such as an election: the milliseconds until its next phase, or
    /// `most` if that is further away. A page that lets time pass draws a frame there.
    fn frame_ms(&self, _most: u64) -> Option<u64> {
        None
    }

    /// Whether the playground's clock stops after a command, because you are stepping through time by hand.
    fn pauses_clock(_command: &Self::Command) -> bool {
        false
    }

    /// Whether an event only reports that time has passed.
    fn is_quiet(_event: &Self::Event) -> bool {
        false
    }

    // Stored work.

    /// The initial world of a stored run. `first` is the text of its first command, including the tag that
    /// [`World::tag_variant`] added. Runs stored before tagging was introduced have no tag.
    fn stored(seed: u64, _first: &str) -> Self {
        Self::new(seed)
    }

    /// Tags the first command of a run with this initial world, for links and saved work.
    ///
    /// If a release changes a world's behaviour, the tag records which variant the run used. The tag is a comment, so
    /// every release parses the same command.
    fn tag_variant(&self, first: String) -> String {
        first
    }

    /// For a line that carries the contents of a file, the same command without them, which must parse and is refused.
    /// The page shows this form, and saves it if the file is too large for the browser's storage.
    fn without_file(_line: &str) -> Option<String> {
        None
    }

    /// For a line that carries a file and was accepted, the line that saved work holds if the file does not fit. It must
    /// remove what the file had replaced, so that later commands fail instead of answering from older data. It ends with
    /// [`SavedWork::NOT_SAVED`](crate::SavedWork::NOT_SAVED), by which an export finds it.
    fn with_unsaved_file(line: &str) -> Option<String> {
        Self::without_file(line)
    }
}

/// Applies all parts of a command. Implements [`World::apply`] for a world that overrides [`World::apply_part`].
///
/// # Errors
/// As [`World::apply`].
pub fn apply_whole<W: World>(
    world: &mut W,
    command: &W::Command,
) -> Result<Vec<W::Event>, Refusal> {
    let before = world.clone();
    let mut events = Vec::new();
    while world.apply_part(command, &before, &mut events)? {}
    Ok(events)
}

/// One verb of a world's language.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Verb {
    /// The verb as typed.
    pub name: &'static str,
    /// Its usage: `swap <a> <b>`.
    pub usage: &'static str,
    /// Its help text, one sentence in English and one in Chinese.
    pub about: [&'static str; 2],
}

impl Verb {
    /// A verb with its usage and its help text in English and in Chinese.
    #[must_use]
    pub const fn new(
        name: &'static str,
        usage: &'static str,
        en: &'static str,
        zh: &'static str,
    ) -> Verb {
        Verb {
            name,
            usage,
            about: [en, zh],
        }
    }
}

/// A completion that can follow a verb: a flag or a subcommand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Offer {
    /// The verbs that it can follow, with their subcommand if any: `get`, `lease grant`.
    pub behind: &'static [&'static str],
    /// The word as typed: `--prefix`, `--rev=` where a value follows, `grant`.
    pub word: &'static str,
    /// Its help text, a few words in English and in Chinese.
    pub about: [&'static str; 2],
}

/// A syntax error in a command line: its location and what was expected.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The byte range in the line that the caret marks. If something is missing, an empty range at the end of the line.
    pub span: Range<usize>,
    /// The message: what is wrong and what was expected, one sentence without a full stop.
    pub message: Sentence,
}

impl ParseError {
    /// An error at this byte range of the line.
    #[must_use]
    pub fn new(span: Range<usize>, message: impl Into<Sentence>) -> Self {
        let message = message.into();
        ParseError { span, message }
    }
}

impl Display for ParseError {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.message.en())
    }
}

impl std::error::Error for ParseError {}

/// The rejection of a command: the error as the real system prints it, and an explanation for the current state.
///
/// A refusal leaves the world unchanged, and stays in the log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refusal {
    /// The engine's own message: `etcdserver: mvcc: required revision has been compacted`.
    pub message: Sentence,
    /// The explanation for the current state, with concrete values; empty if the message is enough.
    pub why: Sentence,
    /// A clickable suggestion that would work instead: one or more commands, one per line.
    pub fix: Option<String>,
}

impl Refusal {
    /// A refusal with only a message.
    #[must_use]
    pub fn new(message: impl Into<Sentence>) -> Self {
        Refusal {
            message: message.into(),
            why: Sentence::default(),
            fix: None,
        }
    }

    /// Adds an explanation.
    #[must_use]
    pub fn why(self, why: impl Into<Sentence>) -> Self {
        let why = why.into();
        Refusal { why, ..self }
    }

    /// Adds a suggested fix.
    #[must_use]
    pub fn fix(self, fix: impl Into<String>) -> Self {
        let fix = Some(fix.into());
        Refusal { fix, ..self }
    }

    /// Its output in a cell: the message, then the explanation on its own line.
    #[must_use]
    pub fn printed(&self, lang: Lang) -> String {
        let (message, why) = (self.message.in_lang(lang), self.why.in_lang(lang));
        match why {
            "" => message.to_owned(),
            why => format!("{message}\n{}{why}", lang.say("why: ", "原因：")),
        }
    }
}

impl Display for Refusal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.message.en())
    }
}

impl std::error::Error for Refusal {}
