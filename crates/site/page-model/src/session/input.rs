//! Terminal input: from pasted or typed text to commands in the log.

use std::ops::Range;
use std::rc::Rc;

use lesson::{AnyCommand, DynCommand, WorldType};
use serde::{Deserialize, Serialize};

use super::background_run::{PendingWork, QueuedAction, Steps};
use super::{PageState, ParseFailure, Session, Task};

/// Text that was entered at a terminal.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    /// One or more commands.
    pub text: String,
    /// The client whose tab it was entered in; `None` for the default one.
    pub client: Option<String>,
}

/// A line that did not parse. The terminal shows it where it was entered, but it is not logged.
#[derive(Clone, Debug, PartialEq)]
pub struct RejectedLine {
    /// The position of the run at which it was entered.
    pub position: usize,
    /// The tab it was entered in.
    pub client: Option<String>,
    /// The line.
    pub text: String,
    /// The parse error.
    pub failure: ParseFailure,
}

impl RejectedLine {
    /// The span of a line that parsed, but was stopped: it marks nothing.
    const STOPPED: Range<usize> = usize::MAX..usize::MAX;

    /// Whether the text is no command but something that the world explains, such as a log. That takes several lines.
    pub fn is_answered(&self) -> bool {
        self.failure.message.en().contains("\n\n")
    }

    /// Whether the line parsed, but was stopped or dropped before it took effect.
    pub fn is_stopped(&self) -> bool {
        self.failure.span == Self::STOPPED
    }
}

/// A command as it was typed. The log keeps only its canonical spelling.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Echo {
    /// The position after it.
    pub position: usize,
    /// Its canonical spelling, without the contents of a file.
    pub line: String,
    /// The text to show.
    pub text: String,
}

impl Echo {
    /// The most that a terminal remembers.
    pub(crate) const KEPT_MAX: usize = 500;
    /// A longer command is shown in its canonical spelling.
    const BYTES_MAX: usize = 2_000;

    fn new(
        world_type: &dyn WorldType,
        position: usize,
        command: &dyn DynCommand,
        typed: &str,
    ) -> Echo {
        let line = command.to_string();
        Echo::of_line(
            position,
            world_type.without_file(&line).unwrap_or(line),
            typed,
        )
    }

    fn of_line(position: usize, line: String, typed: &str) -> Echo {
        let typed = typed.strip_prefix("$ ").unwrap_or(typed);
        // A client's tab adds its name to the command.
        let client = line.split_once(' ').map(|it| it.0);
        let client = client.filter(|it| it.starts_with('@') && !typed.starts_with('@'));
        let text = match client {
            _ if typed.is_empty() || typed.len() > Self::BYTES_MAX || has_prompt(typed) => {
                line.clone()
            }
            Some(client) => format!("{client} {typed}"),
            None => typed.to_owned(),
        };
        Echo {
            position,
            line,
            text,
        }
    }
}

/// The most rejected lines that a terminal remembers.
const REJECTED_MAX: usize = 100;

/// The commands in a pasted text. In a transcript, where commands follow a prompt, the other lines are output and are skipped.
fn commands_of<'a>(world_type: &dyn WorldType, text: &'a str) -> Vec<&'a str> {
    let commands: Vec<Range<usize>> = world_type.commands(text);
    let mut commands: Vec<&str> = commands.into_iter().map(|at| &text[at]).collect();
    if commands.first().is_some_and(|first| has_prompt(first)) {
        commands.retain(|command| has_prompt(command));
    }
    commands
}

/// Whether a line begins with the prompt of a shell, `redis-cli` or `zkCli.sh`.
fn has_prompt(line: &str) -> bool {
    let first = line.split_whitespace().next().unwrap_or_default();
    let is_redis = |name: &str| name.starts_with("redis") || name.contains(":63");
    first == "$" || first == "[zk:" || first.strip_suffix('>').is_some_and(is_redis)
}

/// Parses one command and addresses it to `client`, unless it names another client or applies to the whole world.
fn parse(
    world_type: &dyn WorldType,
    text: &str,
    client: Option<&str>,
) -> Result<Vec<AnyCommand>, ParseFailure> {
    let parsed = super::common_prefix::commands(world_type, text);
    let has_no_client = |command: &AnyCommand| world_type.client_of(command.as_ref()).is_none();
    let is_global = parsed.as_ref().is_ok_and(|it| it.iter().all(has_no_client));
    let bare = text.strip_prefix("$ ").unwrap_or(text);
    let client = client.filter(|_| !is_global && !bare.starts_with('@'));
    let addressed =
        client.and_then(|client| world_type.parse_script(&format!("@{client} {bare}")).ok());
    addressed.map_or(parsed, Ok)
}

impl Session {
    /// Runs each command of the input, after any background run. Like a shell, it continues past a line that does not
    /// parse. If a multi-line command such as a program does not parse, it runs nothing, so that the learner can fix
    /// the text.
    pub(super) fn enter(&mut self, input: &Rc<Input>) {
        if self.background_run.is_some() {
            self.queue.push(QueuedAction::Input(input.clone()));
            return;
        }
        let start = self.player.position();
        let mut rejected = Vec::new();
        let mut steps = Vec::new();
        for text in commands_of(self.world_type(), &input.text) {
            match parse(self.world_type(), text, input.client.as_deref()) {
                Ok(commands) => {
                    let typed = if commands.len() == 1 { text } else { "" };
                    steps.extend(commands.into_iter().map(|it| (it, typed)));
                }
                Err(failure) => rejected.push(RejectedLine {
                    position: start + steps.len(),
                    client: input.client.clone(),
                    text: text.to_owned(),
                    failure,
                }),
            }
        }
        if let Some(at) = rejected
            .iter()
            .position(|line| line.text.contains('\n') && !line.is_answered())
        {
            rejected = vec![rejected.swap_remove(at)];
            rejected[0].position = start;
            steps.clear();
            self.page_state.terminal.returned = Some(input.clone());
        }
        rejected.truncate(REJECTED_MAX);
        let shown = &mut self.page_state.terminal.rejected;
        shown.retain(|earlier| earlier.position <= start);
        shown.extend(rejected.into_iter().map(Rc::new));
        shown.drain(..shown.len().saturating_sub(REJECTED_MAX));
        self.page_state.playback.kept_panels = None;
        self.run_own(steps, "", false);
    }

    /// Runs the commands of a control on the stage as one step, which one Undo takes back. It belongs to no cell, so it stays
    /// when cells are run again.
    pub(super) fn act(&mut self, script: &str) {
        self.page_state.playback.kept_panels = None;
        self.run_script(script, "");
    }

    pub(super) fn run_script(&mut self, script: &str, name: &str) {
        let world_type = self.world_type();
        let commands = match script.contains('\n') {
            true => world_type.parse_script(script).ok(),
            false => None,
        };
        // A stage emits only lines that parse. Any refusal is recorded in the log.
        let commands = commands.or_else(|| Some(vec![world_type.parse(script).ok()?]));
        let commands = commands.into_iter().flatten().map(|command| (command, ""));
        self.run_own(commands.collect(), name, true);
    }

    /// In a playground, continues the latest command if it has paused.
    pub(super) fn continue_paused(&mut self) {
        let Some(command) = self.player.last().map(|entry| entry.command().boxed()) else {
            return;
        };
        if self.page_state.lesson.is_blank() && self.player.world().has_paused(&*command) {
            let position = self.player.position() + 1;
            self.page_state.terminal.running =
                vec![Echo::new(self.world_type(), position, &*command, "")];
            let going = PendingWork::repeating(self.player.clone(), command);
            self.start_run(Task::Input, going);
        }
    }

    /// Runs commands, each with the text that was typed for it, if any. `name` is that of their steps.
    pub(super) fn run_own(
        &mut self,
        commands: Vec<(AnyCommand, &str)>,
        name: &str,
        is_one_step: bool,
    ) {
        let Some((last, _)) = commands.last() else {
            return;
        };
        self.release_clock(last.as_ref());
        self.page_state.playback.is_watching = false;
        let world_type = self.world_type();
        let positions = (self.player.position() + 1..).zip(&commands);
        let echoes = positions
            .map(|(at, (command, typed))| Echo::new(world_type, at, command.as_ref(), typed));
        self.page_state.terminal.running = echoes.collect();
        let commands = commands.into_iter().map(|(command, _)| command);
        let steps = match is_one_step {
            true => vec![(name.to_owned(), commands.collect())],
            false => commands
                .map(|command| (name.to_owned(), vec![command]))
                .collect(),
        };
        // An attempt stays as it was judged, so an action on it forks.
        let last_step = self.player.branch().steps().last();
        let is_attempt =
            last_step.is_some_and(|step| self.page_state.challenge(&step.name).is_some());
        let steps = Steps::new(self.player.clone(), steps, is_one_step && is_attempt);
        self.start_run(Task::Input, PendingWork::Steps(Box::new(steps)));
    }
}

impl PageState {
    /// Ends the input that was running, which has come as far as `position`. Says so if that was not its end.
    pub(super) fn end_input(&mut self, position: usize) {
        let mut done = std::mem::take(&mut self.terminal.running);
        let left = done.split_off(done.partition_point(|it| it.position <= position));
        let typed = Rc::make_mut(&mut self.terminal.typed);
        typed.extend(done);
        typed.drain(..typed.len().saturating_sub(Echo::KEPT_MAX));
        if let Some((stopped, later)) = left.split_first() {
            let message = match later {
                [] => [
                    "Stopped. This command changed nothing.",
                    "已停止。这条命令没有作任何改动。",
                ],
                _ => [
                    "Stopped. This command changed nothing, and the commands after it did not run.",
                    "已停止。这条命令没有作任何改动，它后面的命令也没有运行。",
                ],
            };
            self.note_stopped(position, &stopped.text, message);
        }
    }

    /// Shows input that was waiting behind a run that was stopped.
    pub(super) fn drop_input(&mut self, position: usize, input: &Input) {
        let message = [
            "Not run, because the run before it was stopped.",
            "没有运行：排在它前面的运行已停止。",
        ];
        self.note_stopped(position, input.text.trim_end(), message);
    }

    fn note_stopped(&mut self, position: usize, text: &str, message: [&'static str; 2]) {
        let client = text.strip_prefix('@').and_then(|it| it.split(' ').next());
        self.terminal.rejected.retain(|it| it.position <= position);
        self.terminal.rejected.push(Rc::new(RejectedLine {
            position,
            client: client.map(str::to_owned),
            text: text[..text.floor_char_boundary(Echo::BYTES_MAX)].to_owned(),
            failure: ParseFailure {
                span: RejectedLine::STOPPED,
                message: message.into(),
            },
        }));
    }
}
